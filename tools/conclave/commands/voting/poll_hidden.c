/* See poll_hidden.h. */
#include "commands/voting/poll_hidden.h"

#include <inttypes.h>
#include <poll.h>

#include "shell/arguments/until.h"
#include "client/words/hidden.h"
#include "client/words/time.h"
#include "common/base/clock.h"
#include "shell/files/map_file.h"
#include "shared/session/health.h"
#include "shared/session/session.h"

#define PAUSE_FIRST_MS 25u /* between two looks at a poll that is opening */
#define PAUSE_MAX_MS   500u

/* --- poll open --- */

/* Returns whether the option --MODE, or `MODE: true` in the file, asks for this mode. */
static bool read_mode(struct cli *cli, json_t *poll, const char *mode)
{
    bool is_given = args_given(&cli->args, mode) || json_is_true(json_object_get(poll, mode));
    (void)json_object_del(poll, mode);
    return is_given;
}

/* Reads a duration from an option, or else from a key of the file. Sets `ms` to 0 if there is
 * none. Returns 0 or the exit status. */
static int read_duration(struct cli *cli, json_t *poll, const char *option, const char *key,
                         uint64_t *ms)
{
    const char *text = args_text(&cli->args, option);
    bool is_option = text != NULL;
    text = is_option ? text : json_string_value(json_object_get(poll, key));
    *ms = 0;
    if (text == NULL) {
        return 0;
    }
    if (!until_parse_duration(text, ms) || *ms == 0 || *ms > INT64_MAX) {
        map_file_point(cli, is_option ? NULL : poll, key);
        return cli_usage(cli, "%s%s %s: not a duration such as 90s, 1h30m or 2d",
                         is_option ? "--" : "", is_option ? option : key, text);
    }
    (void)json_object_del(poll, key);
    return 0;
}

int poll_hidden_read(struct cli *cli, json_t *poll)
{
    bool is_sealed = read_mode(cli, poll, "sealed");
    bool is_secret = read_mode(cli, poll, "secret");
    const char *mode = is_secret ? "secret" : "sealed";
    const char *written = json_string_value(json_object_get(poll, "hidden"));
    uint64_t second_ms = 0, within_ms = 0, least = 0;
    if ((is_sealed && is_secret) || (is_sealed && written != NULL && strcmp(written, mode) != 0)) {
        return cli_usage(cli, "a poll is either sealed or secret, not both");
    }
    TRY(read_duration(cli, poll, "second", "second", &second_ms));
    TRY(read_duration(cli, poll, "open-within", "open_within", &within_ms));
    TRY(cli_number(cli, "least", LIMIT_SECRET_LEAST, LIMIT_HIDDEN_ROLL, 0, &least));
    if (is_sealed || is_secret || (second_ms > 0 && written == NULL)) {
        (void)json_object_set_new(poll, "hidden", json_string(mode));
    }
    if (second_ms > 0) {
        (void)json_object_set_new(poll, "second",
                                  json_pack("{s:I}", "for_ms", (json_int_t)second_ms));
    }
    if (within_ms > 0) {
        (void)json_object_set_new(poll, "open_within_ms", json_integer((json_int_t)within_ms));
    }
    if (least > 0) {
        (void)json_object_set_new(poll, "least", json_integer((json_int_t)least));
    }
    return 0;
}

/* --- poll show --- */

const char *poll_hidden_state(struct answer poll)
{
    if (!answer_is(poll, "state", "open") || !answer_has(poll, "hidden")) {
        return answer_text(poll, "state");
    }
    return answer_format(poll, answer_u64(poll, "hidden.round") > 1 ? "{hidden.phase}, round 2"
                                                                    : "{hidden.phase}");
}

static const char *list_trustees(struct answer poll, struct answer health)
{
    struct answer list = words_list(poll.scope);
    uint64_t may_lose = answer_u64(poll, "hidden.may_lose");
    uint64_t silent = 0;
    answer_foreach (trustee, poll, "hidden.trustees") {
        const char *state = trouble_trustee_state(health, answer_text(trustee, "id"));
        bool is_seated = answer_has(trustee, "seated");
        bool is_silent = is_seated && strcmp(state, "silent") == 0;
        silent += is_silent;
        words_add(list, answer_format(trustee, is_silent   ? "{id} (run by {operator}; silent)"
                                               : is_seated ? "{id} (run by {operator})"
                                                           : "{id} (run by {operator}; left out)"));
    }
    if (!answer_is(poll, "hidden.phase", "open")) {
        return words_and(list);
    }
    /* Only the trustee itself knows whether it still has the seed of a secret poll. */
    const char *proviso = answer_is(poll, "hidden.mode", "secret") && may_lose > silent
                              ? ", counting any whose disk was rolled back"
                              : "";
    return silent > may_lose
               ? scope_format(poll.scope,
                              "%s; it cannot be counted without %" PRIu64 " of the silent ones",
                              words_and(list), silent - may_lose)
               : scope_format(poll.scope, "%s; %" PRIu64 "%s may be lost%s", words_and(list),
                              may_lose - silent, silent > 0 ? " more" : "", proviso);
}

void poll_hidden_print(struct cli *cli, struct answer poll)
{
    const struct output *output = &cli->output;
    if (!answer_has(poll, "hidden")) {
        output_field(output, "secrecy", words_not_yet_secret(poll));
        return;
    }
    answer_foreach (line, words_hidden_progress(poll), "") {
        output_field(output, line_index == 0 ? "progress" : "", answer_text(line, ""));
    }
    if (answer_u64(poll, "hidden.round") > 1) {
        output_field(output, "second round", answer_format(poll, "{hidden.revisions} voted again"));
    } else if (answer_has(poll, "hidden.second_for_ms")) {
        output_field(output, "second round",
                     words_length(poll.scope, answer_u64(poll, "hidden.second_for_ms")));
    }
    struct answer health = answer_is(poll, "state", "open") ? health_glance(cli)
                                                            : answer_borrow(poll.scope, NULL);
    output_field(output, "trustees", list_trustees(poll, health));
    output_field(output, "secrecy", words_hidden_who(poll));
}

void poll_hidden_print_progress(const struct output *output, struct answer poll)
{
    answer_foreach (line, words_hidden_progress(poll), "") {
        output_words(output, 0, words_sentence(poll.scope, answer_text(line, "")));
    }
}

/* --- poll close --- */

struct answer poll_hidden_await(struct cli *cli, const char *id)
{
    uint64_t deadline_ms = monotonic_now_ms() + cli->timeout_ms;
    for (uint64_t pause_ms = PAUSE_FIRST_MS;; pause_ms += pause_ms / 2) {
        struct scope round = {.parent = &cli->scope};
        struct answer found = cli_ask(cli, "poll.get", PARAMS(param_text("id", id)),
                                      .scope = &round, .is_quiet = true, .is_fresh = true);
        pause_ms = pause_ms < PAUSE_MAX_MS ? pause_ms : PAUSE_MAX_MS;
        bool is_busy = answer_is(found, "hidden.phase", "opening") ||
                       answer_is(found, "hidden.phase", "preparing");
        bool is_over = !is_busy || monotonic_now_ms() + pause_ms > deadline_ms;
        found = is_over ? answer_keep(&cli->scope, found) : found;
        scope_clear(&round);
        if (is_over) {
            return found;
        }
        (void)poll(NULL, 0, (int)pause_ms);
    }
}
