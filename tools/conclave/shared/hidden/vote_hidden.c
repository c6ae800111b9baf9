/* See vote_hidden.h. */
#include "shared/hidden/vote_hidden.h"

#include <string.h>
#include <unistd.h>

#include "client/library/ballot_body.h"
#include "common/json/convert.h"
#include "shared/session/session.h"
#include "shared/proposals/consent.h"

/* The shortest wait for a key, unless --timeout is given. If a trustee is down, the others need a
 * second attempt, which begins after 10 s. */
#define KEY_WAIT_MS 30000u

/* Connects, and finds the least that the poll must hide. */
static int find_least(struct vote_hidden *hidden, struct poll_view *least)
{
    TRY(trustees_known_open(&hidden->known, hidden->cli));
    *least = trustees_known_poll(&hidden->known, hidden->poll);
    least->mode = least->mode < hidden->least ? hidden->least : least->mode;
    return 0;
}

static int fail(struct cli *cli, const char *poll)
{
    enum conclave_code code = conclave_last_failure(cli->client)->code;
    const char *hint =
        code == CONCLAVE_PREPARING
            ? scope_format(&cli->scope, "`conclave poll show %s` says which trustees are missing",
                           poll)
        : code == CONCLAVE_NOT_PROVEN ? "check the poll at another node with --endpoint, and tell "
                                        "the operators if the nodes disagree"
                                      : NULL;
    return cli_failure_hinted(cli, hint, NULL);
}

int vote_hidden_rule_out(struct vote_hidden *hidden)
{
    struct cli *cli = hidden->cli;
    struct poll_view least;
    TRY(find_least(hidden, &least));
    if (hidden->accepted != NULL && least.mode == POLL_MODE_ORDINARY) {
        least.mode = POLL_MODE_SEALED; /* a voter who names trustees expects encryption */
    }
    return poll_view_confirm_ordinary(cli->client, hidden->poll, least) != CONCLAVE_OK
               ? fail(cli, hidden->poll)
               : 0;
}

/* --- Trustees --- */

/* Lets the user decide about trustees that differ from the remembered ones. */
static int accept_change(const struct vote_hidden *hidden)
{
    struct cli *cli = hidden->cli;
    const char *fingerprint = hidden->vote->trustees;
    const char *text = scope_format(
        &cli->scope,
        "the trustees have changed since this machine's last hidden vote: they are now %s, with "
        "the fingerprint %s",
        trustees_known_list(&cli->scope, &hidden->vote->terms), fingerprint);
    if (cli->asks_nobody) {
        return cli_error(cli, CONCLAVE_TRUSTEES_CHANGED, "",
                         "%s. Ask the person who runs this server whether that is right. If so, "
                         "call the tool again with this fingerprint as `trustees`",
                         text);
    }
    if (hidden->accepted != NULL || cli->output.json || !cli->output.terminal ||
        isatty(STDIN_FILENO) != 1) {
        return cli_error(cli, CONCLAVE_TRUSTEES_CHANGED,
                         scope_format(&cli->scope,
                                      "if you know of this change, vote again with --trustees %s",
                                      fingerprint),
                         "no ballot was sent, because %s", text);
    }
    output_styled_words(
        &cli->output, OUTPUT_NOTICE, 0,
        scope_format(&cli->scope, "T%s. A majority of them could read your ballot.", text + 1));
    return consent_confirm(cli, "Do you know of this change, and trust them?");
}

static int trust(const struct vote_hidden *hidden)
{
    const char *fingerprint = hidden->vote->trustees;
    enum trustees_trust found = trustees_known_find(&hidden->known, fingerprint);
    bool is_accepted = hidden->accepted != NULL && strcmp(hidden->accepted, fingerprint) == 0;
    if (hidden->accepted != NULL && !is_accepted) {
        return cli_error(hidden->cli, CONCLAVE_TRUSTEES_CHANGED, "",
                         "no ballot was sent, because the poll's trustees have the fingerprint %s, "
                         "not the given one",
                         fingerprint);
    }
    if (found == TRUSTEES_CHANGED && !is_accepted) {
        TRY(accept_change(hidden));
    }
    /* Known trustees need the proof too. They may have been replaced because they were stolen, or
     * have published this key in a restored copy of the cluster. */
    TRY(trustees_known_prove(&hidden->known, hidden->vote));
    if (found != TRUSTEES_KNOWN && !hidden->is_trial) {
        trustees_known_add(&hidden->known, hidden->vote);
    }
    return 0;
}

/* --- The ballot --- */

static void release_vote(void *vote)
{
    hidden_vote_close(vote);
}

/* Gets and checks the key. `member` is NULL if nobody votes. */
static int open_key(struct vote_hidden *hidden, const char *member)
{
    struct cli *cli = hidden->cli;
    struct hidden_request request = {.poll = hidden->poll, .member = member};
    struct hidden_vote *vote;
    TRY(find_least(hidden, &request.least));
    request.wait_ms = args_given(&cli->args, "timeout") || cli->timeout_ms > KEY_WAIT_MS
                          ? cli->timeout_ms
                          : KEY_WAIT_MS;
    if (hidden_vote_open(cli->client, &request, &vote) != CONCLAVE_OK) {
        return fail(cli, hidden->poll);
    }
    hidden->vote = scope_own(&cli->scope, vote, release_vote);
    return hidden->vote == NULL ? cli_no_memory(cli) : 0;
}

int vote_hidden_open(struct vote_hidden *hidden)
{
    TRY(session_load_key(hidden->cli));
    TRY(open_key(hidden, hidden->cli->author));
    TRY(trust(hidden));
    trustees_known_add_poll(&hidden->known, hidden->vote);
    return 0;
}

struct answer vote_hidden_poll(const struct vote_hidden *hidden)
{
    return answer_own(&hidden->cli->scope, convert_to_json(&hidden->vote->poll.tree.root));
}

static int fail_ballot(const struct vote_hidden *hidden)
{
    enum conclave_code code = conclave_last_failure(hidden->cli->client)->code;
    bool has_reason = code == CONCLAVE_RATIONALE_NOT_WANTED;
    return cli_failure_hinted(
        hidden->cli,
        hidden->vote->terms.secret && has_reason
            ? "a secret ballot has no reasons, because they could betray the voter"
            : NULL,
        NULL);
}

int vote_hidden_encrypt(const struct vote_hidden *hidden, const struct draft *draft,
                        struct buffer *body)
{
    struct cli *cli = hidden->cli;
    struct body fields;
    struct buffer plain;
    int status = 0;
    body_init(&fields);
    buffer_init(&plain, LIMIT_FRAME_BYTES);
    draft_write(draft, 0, NULL, &fields);
    enum conclave_code code = cli->scope.failed ? CONCLAVE_NO_MEMORY : body_finish(&fields, &plain);
    if (code != CONCLAVE_OK) {
        status = cli_error(cli, code, NULL, "%s", conclave_code_text(code));
    } else if (hidden_vote_encrypt(hidden->vote, buffer_slice(&plain), body) != CONCLAVE_OK) {
        status = fail_ballot(hidden);
    }
    ballot_body_wipe(&plain);
    ballot_body_wipe(&fields.pairs);
    return status;
}

/* --- conclave poll key --- */

int vote_hidden_run_key(struct cli *cli)
{
    static const char *const trusts[] = {
        [TRUSTEES_FIRST] = "none", [TRUSTEES_KNOWN] = "same", [TRUSTEES_CHANGED] = "others"};
    static const char *const texts[] = {
        [TRUSTEES_FIRST] = "knows no trustees of this cluster yet",
        [TRUSTEES_KNOWN] = "trusts these trustees",
        [TRUSTEES_CHANGED] = "knows only other trustees, and will ask before it votes"};
    struct vote_hidden hidden = {.cli = cli, .poll = args_word(&cli->args, 0)};
    TRY(open_key(&hidden, NULL));
    if (hidden.vote == NULL) {
        return 0;
    }
    const struct hidden_vote *vote = hidden.vote;
    enum trustees_trust found = trustees_known_find(&hidden.known, vote->trustees);
    struct answer shown = answer_own(
        &cli->scope, json_pack("{s:s, s:s, s:s, s:s, s:s, s:s}", "poll", hidden.poll, "mode",
                               poll_mode_name(vote->view.mode), "round",
                               scope_number(&cli->scope, vote->view.round), "key",
                               scope_hex(&cli->scope, slice_of(vote->terms.key.bytes,
                                                               sizeof vote->terms.key.bytes)),
                               "fingerprint", vote->trustees, "known", trusts[found]));
    if (shown.json == NULL) {
        return cli_no_memory(cli);
    }
    if (!cli_printed(cli, "poll_key", shown)) {
        output_field(&cli->output, "poll", answer_format(shown, "{poll} ({mode}, round {round})"));
        output_field(&cli->output, "key", answer_text(shown, "key"));
        output_field(&cli->output, "trustees", trustees_known_list(&cli->scope, &vote->terms));
        output_field(&cli->output, "fingerprint", vote->trustees);
        output_field(&cli->output, "this machine", texts[found]);
    }
    return 0;
}
