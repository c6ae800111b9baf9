/* The tools that show and prove the outcome of a signed command. See reading.h. */
#include <string.h>

#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "common/base/clock.h"
#include "common/codec/envelope.h"
#include "shared/session/session.h"
#include "common/json/convert.h"
#include "shared/receipts/receipt_print.h"
#include "shared/receipts/receipts.h"
#include "shared/receipts/present.h"

/* --- The outcome of a command --- */

/* Returns the message of a refusal, with texts of members as quotes. The reply's `details` identify
 * these texts. Replies of the state machine versions 2 and 3 have no details. For these, returns a
 * fixed text for the code instead of the message. */
static json_t *show_refusal(struct answer reply)
{
    struct answer details = answer_at(reply, "details");
    const char *name = answer_text(reply, "code");
    enum conclave_code code = conclave_code_from_name(name, strlen(name));
    if (details.json == NULL) {
        return json_string(
            conclave_code_text(code == CONCLAVE_CODE_COUNT ? CONCLAVE_INTERNAL : code));
    }
    return json_string(quote_message(answer_text(reply, "message"), details));
}

void reading_request_status(struct agent *agent, const struct agent_tool *tool,
                            const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    struct body *params = body_new(agent_scope(agent));
    if (params == NULL) {
        return;
    }
    if (session_parse_request(agent->cli, convert_text(call->arguments, "request"), params) != 0) {
        agent_read_error(agent, result);
        return;
    }
    struct answer answer = agent_ask(agent, result, "request", PARAMS(param_body(params)));
    if (answer.json == NULL) {
        return;
    }
    struct answer reply = answer_at(answer, "reply");
    result->value = json_object();
    quote_words(result->value, answer, "state");
    quote_words(result->value, reply, "code");
    quote_times(result->value, reply, "time");
    if (answer_text(reply, "message")[0] != '\0') {
        (void)json_object_set_new(result->value, "message", show_refusal(reply));
    }
    struct answer outcome = answer_at(reply, "result");
    (void)json_object_del(outcome.json, "sha256"); /* the hash is of no use to an agent */
    if (answer_count(outcome, "") > 0) {
        (void)json_object_set_new(result->value, "result", quote_answer(outcome, QUOTE_SOMEBODY));
    }
}

/* --- Receipts --- */

/* Requests the receipt of the agent's ballot in a poll, and writes it to `text`. On failure returns
 * false and sets `result` to the error. */
static bool get_receipt(struct agent *agent, const char *poll,
                        const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES], struct buffer *text,
                        struct mcp_result *result)
{
    struct codec_error error = {.text = ""};
    const char *member = agent_member(agent, result);
    struct body params;
    if (member == NULL) {
        return false;
    }
    body_init(&params);
    body_text(&params, "poll", poll);
    body_text(&params, "member", member);
    enum conclave_code code = receipts_ask(
        agent->cli, &params, cluster_id, monotonic_now_ms() + agent->cli->timeout_ms, text, &error);
    body_close(&params);
    if (code == CONCLAVE_NOT_PROVEN) {
        agent_fail(result,
                   "the cluster's receipt does not prove your ballot: %s. Tell the person "
                   "for whom you work",
                   error.text);
    } else if (code == CONCLAVE_NOT_FOUND) {
        agent_fail(result, "you have no ballot in the poll %s", poll);
    } else if (code != CONCLAVE_OK) {
        agent_fail(result, "there is no receipt of your ballot in %s now: %s", poll,
                   conclave_code_text(code));
    }
    return code == CONCLAVE_OK;
}

/* Describes the command in a receipt. A refused command can have any text as its kind, so the
 * description is then a quote of the author. */
static json_t *show_command(struct scope *scope, const struct audit_receipt *proven)
{
    const char *what = receipt_what(scope, proven);
    if (!proven->has_command || envelope_label_valid(proven->envelope.kind)) {
        return json_string(what);
    }
    return quote_text(scope, what, scope_copy(scope, proven->envelope.author));
}

/* Returns what a receipt proves, for the agent. Leaves out the answers of a refused ballot, because
 * the cluster did not accept them and they can be any text. */
static json_t *show_receipt(struct scope *scope, const struct audit_receipt *proven)
{
    json_t *shown = json_pack("{s:b, s:o}", "proven", 1, "command", show_command(scope, proven));
    struct answer facts = answer_own(
        scope, json_pack("{s:s%, s:I, s:I}", "code", (const char *)proven->leaf.code.data,
                         proven->leaf.code.size, "time", (json_int_t)proven->leaf.time_ms, "index",
                         (json_int_t)proven->leaf.index));
    quote_words(shown, facts, "code");
    quote_times(shown, facts, "time");
    quote_numbers(shown, facts, "index");
    const char *poll = receipt_poll(scope, proven);
    if (poll != NULL) {
        (void)json_object_set_new(shown, "poll", json_string(poll));
        if (slice_is_text(proven->leaf.code, "ok")) {
            struct answer ballot = answer_own(scope, convert_to_json(proven->envelope.body));
            (void)json_object_set_new(shown, "answers",
                                      answer_has(ballot, "hidden")
                                          ? json_string("encrypted")
                                          : quote_choices(answer_at(ballot, "answers")));
        }
    }
    return shown;
}

/* Verifies a receipt. Sets `result` to what it proves, or to an error. */
static void verify(struct agent *agent, struct slice text, struct mcp_result *result)
{
    struct audit_receipt proven;
    struct codec_error error = {.text = "out of memory"};
    if (present_open(agent->cli, &proven, text, &error) != CONCLAVE_OK) {
        agent_fail(result, "the receipt proves nothing: %s", error.text);
        return;
    }
    const char *poll = receipt_poll(agent_scope(agent), &proven);
    if (present_prove(agent->cli, &proven, NULL, "the receipt", nullptr) != 0) {
        agent_read_error(agent, result);
    } else if (poll == NULL || reading_may_see(agent, poll, result)) {
        result->value = show_receipt(agent_scope(agent), &proven);
    }
    audit_receipt_close(&proven);
}

void reading_receipt_verify(struct agent *agent, const struct agent_tool *tool,
                            const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    const char *poll = convert_text(call->arguments, "poll");
    const char *given = convert_text(call->arguments, "receipt");
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    if ((poll[0] == '\0') == (given[0] == '\0')) {
        agent_fail(result, "give either `poll`, for the receipt of your own ballot, or `receipt`");
        return;
    }
    if (poll[0] != '\0' && !reading_may_see(agent, poll, result)) {
        return;
    }
    if (tlog_cluster(agent->cli, cluster_id) != 0) {
        agent_read_error(agent, result);
        return;
    }
    struct buffer *text = scope_buffer(agent_scope(agent), RECEIPT_BYTES_MAX);
    if (text == NULL) {
        return;
    }
    if (given[0] != '\0') {
        buffer_append(text, given, strlen(given));
    }
    if (given[0] != '\0' || get_receipt(agent, poll, cluster_id, text, result)) {
        verify(agent, buffer_slice(text), result);
    }
}
