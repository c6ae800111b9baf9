/* See closes.h. */
#include "shared/receipts/closes.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "client/library/identity.h"
#include "client/words/words.h"
#include "common/base/clock.h"
#include "common/json/convert.h"
#include "shell/files/kept_file.h"
#include "shell/frame/warnings.h"
#include "shared/session/receipts_guard.h"

static bool is_accepted(const struct audit_receipt *proven, const char *kind)
{
    return proven->has_command && slice_is_text(proven->envelope.kind, kind) &&
           slice_is_text(proven->leaf.code, "ok");
}

bool closes_is_certain(const struct audit_receipt *proven)
{
    return is_accepted(proven, "poll.close");
}

struct answer closes_polls(struct scope *scope, const struct audit_receipt *proven)
{
    struct answer polls = words_list(scope);
    for (uint32_t i = 0; proven->leaf.kind == LEAF_CLOSING && i < proven->leaf.close_count; i++) {
        (void)json_array_append_new(polls.json, convert_to_json(&proven->leaf.closes[i]));
    }
    bool is_count = is_accepted(proven, "trustee.result");
    if (is_count || closes_is_certain(proven)) {
        struct answer body = answer_own(scope, convert_to_json(proven->envelope.body));
        words_add(polls, answer_text(body, is_count ? "poll" : "id"));
    }
    return polls;
}

/* Adds "QUESTION: OUTCOME (WINNERS)". */
static void add_outcome(struct answer lines, const char *question, const char *outcome,
                        struct answer winners)
{
    struct answer ids = words_list(lines.scope);
    answer_foreach (winner, winners, "") {
        words_add(ids, words_label(answer_text(winner, "")));
    }
    const char *line = scope_join(lines.scope, ": ", words_label(question), words_label(outcome));
    words_add(lines, words_note(lines.scope, line, words_list_join(ids, ", ")));
}

static const char *outcome_path(struct scope *scope, const char *directory, const char *poll)
{
    return scope_format(scope, "%s/%s.outcome", directory, poll);
}

const char *closes_outcome(struct scope *scope, const struct audit_receipt *proven,
                           const char *directory, const char *poll)
{
    struct answer lines = words_list(scope);
    if (proven->receipt.reply.size > 0) {
        struct answer reply = answer_own(scope, convert_packed_to_json(proven->receipt.reply));
        answer_foreach (pair, reply, "result.decisions") {
            add_outcome(lines, answer_text(pair, "0"), answer_text(pair, "1"), words_list(scope));
        }
    }
    const char *certain = words_list_join(lines, ", ");
    struct buffer *note = scope_buffer(scope, LIMIT_ANSWER_BYTES);
    bool has_more = note != NULL &&
                    kept_file_read(outcome_path(scope, directory, poll), note) == CONCLAVE_OK &&
                    !slice_is_text(buffer_slice(note), certain);
    return scope_join(scope, "; ",
                      certain[0] == '\0' ? "" : words_say(scope, "lost.proven", "outcome", certain),
                      has_more ? words_say(scope, "lost.reported", "outcome",
                                           scope_copy(scope, buffer_slice(note)))
                               : "");
}

/* Searches the leaves of an entry for the close. Without a position the node proves the first leaf,
 * which is the leader's closing if there is one. */
static bool find_receipt(struct cli *cli, const char *poll, uint64_t index, struct buffer *text)
{
    const uint8_t *id = client_identity(cli->client)->id;
    uint64_t deadline_ms = monotonic_now_ms() + RECEIPTS_WAIT_MS;
    bool found = false;
    for (uint64_t i = 0; !found && monotonic_now_ms() < deadline_ms; i++) {
        struct body params;
        struct audit_receipt proven;
        struct codec_error error;
        body_init(&params);
        body_u64(&params, "index", index);
        if (i > 0) {
            body_u64(&params, "position", i - 1);
        }
        enum conclave_code code = receipts_ask(cli, &params, id, deadline_ms, text, &error);
        body_close(&params);
        if (code == CONCLAVE_OK && audit_receipt_open_with(&proven, buffer_slice(text), id,
                                                           cli->chair_key, &error) == CONCLAVE_OK) {
            found = answer_contains(closes_polls(&cli->scope, &proven), "", poll);
            audit_receipt_close(&proven);
        } else {
            break;
        }
    }
    return found;
}

void closes_keep(struct cli *cli, const char *poll)
{
    struct scope *scope = &cli->scope;
    uint8_t id[AUTH_CLUSTER_ID_BYTES];
    const char *why;
    if (cli->stale || !envelope_id_valid(slice_of_text(poll)) ||
        receipts_root(scope, &why) == NULL || conclave_cluster_id(cli->client, id) != CONCLAVE_OK) {
        return;
    }
    const char *parent = receipts_directory(scope, id, &why);
    const char *directory = scope_join(scope, "/", parent, CLOSES_FOLDER);
    const char *note = outcome_path(scope, directory, poll);
    /* A reader without a writable home keeps nothing. */
    if (parent == NULL || access(note, F_OK) == 0 ||
        kept_directory_make(directory) != CONCLAVE_OK) {
        return;
    }
    struct answer closed =
        cli_ask(cli, "poll.get", PARAMS(param_text("id", poll)), .is_quiet = true);
    if (!answer_is(closed, "state", "closed") || answer_has(closed, "imported")) {
        return;
    }
    struct answer decision =
        cli_ask(cli, "decision.get",
                PARAMS(param_text("poll", poll),
                       param_text("question", answer_text(closed, "questions.0.question"))),
                .is_quiet = true);
    uint64_t index = answer_u64(decision, "index");
    struct buffer *text = scope_buffer(scope, RECEIPT_BYTES_MAX);
    if (index == 0 || text == NULL || !find_receipt(cli, poll, index, text)) {
        return;
    }
    struct answer lines = words_list(scope);
    answer_foreach (tally, closed, "questions") {
        add_outcome(lines, answer_text(tally, "question"), answer_text(tally, "verdict.outcome"),
                    answer_at(tally, "result.winners"));
    }
    const char *path =
        scope_format(scope, "%s/%s.%" PRIu64 "-0" RECEIPTS_SUFFIX, directory, poll, index);
    if (kept_file_write(path, buffer_slice(text)) != CONCLAVE_OK ||
        kept_file_write(note, slice_of_text(words_list_join(lines, ", "))) != CONCLAVE_OK) {
        warnings_now(cli, "%s cannot be written: %s", path, strerror(errno));
    }
}
