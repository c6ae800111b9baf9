/* See outbox_settle.h. */
#include "services/mcp/outbox_settle.h"

#include <string.h>

#include "common/auth/auth.h"
#include "common/codec/envelope.h"
#include "common/codec/reply.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"

/* Decodes the command in a file. On failure returns false and sets `result` to the error. */
static bool decode(const struct outbox_entry *entry, struct envelope *envelope,
                   struct mcp_result *result)
{
    struct codec_error error;
    if (envelope_decode(envelope, buffer_slice(&entry->command), &error) != CONCLAVE_OK) {
        agent_fail(result, "the file %.1000s is damaged: a person must remove it", entry->path);
        return false;
    }
    return true;
}

/* Queries the outcome of the member's command with this nonce. A failure sets `result`. */
static struct answer ask_request(struct agent *agent, struct slice nonce, struct mcp_result *result)
{
    return agent_ask_fresh(
        agent, result, "request",
        PARAMS(param_text("author", agent->cli->author), param_bytes("nonce", nonce)));
}

/* Determines the outcome of a command whose last attempt was refused with `code`. An earlier
 * attempt may have succeeded, so queries its reply. */
static enum outbox_settled ask_reply(struct agent *agent, struct outbox_entry *entry,
                                     enum conclave_code code, struct mcp_result *result)
{
    struct envelope envelope;
    if (!decode(entry, &envelope, result)) {
        return OUTBOX_UNKNOWN;
    }
    struct answer answer = ask_request(agent, envelope.nonce, result);
    envelope_close(&envelope);
    if (result->outcome != MCP_DONE) {
        return OUTBOX_UNKNOWN;
    }
    const char *state = answer_text(answer, "state");
    enum outbox_settled settled = strcmp(state, "unknown") == 0 ? OUTBOX_LOST : OUTBOX_NOTHING;
    if (strcmp(state, "committed") == 0) {
        if (answer_is(answer, "reply.code", "ok")) {
            entry->reply = answer_at(answer, "reply").json;
            settled = OUTBOX_ACCEPTED;
        }
    } else if (!reply_is_permanent(code)) {
        agent_fail(result, "%s", conclave_code_text(code));
        settled = OUTBOX_UNKNOWN;
    }
    return settled;
}

enum outbox_settled outbox_settle(struct agent *agent, struct outbox_entry *entry,
                                  struct mcp_result *result)
{
    ASSERT(agent != NULL && entry != NULL && entry->reply == NULL && result != NULL);
    struct conclave_bytes reply;
    enum conclave_code code = conclave_submit_signed(agent->cli->client, entry->command.data,
                                                     entry->command.size, &reply);
    if (code == CONCLAVE_OK) {
        entry->reply =
            scope_json(entry->scope, convert_packed_to_json(slice_of(reply.data, reply.size)));
        if (entry->reply == NULL) {
            agent_fail(result, "%s", conclave_code_text(CONCLAVE_NO_MEMORY));
            return OUTBOX_UNKNOWN;
        }
        return OUTBOX_ACCEPTED;
    }
    if (reply.size > 0 && reply_is_provisional(slice_of(reply.data, reply.size))) {
        return outbox_withdraw(agent, entry, result) ? ask_reply(agent, entry, code, result)
                                                     : OUTBOX_UNKNOWN;
    }
    /* Any other refusal in a reply is final, except `expired`: the cluster checks the expiry before
     * it looks for a stored reply, so an earlier attempt may have succeeded. */
    if (reply.size > 0 && code != CONCLAVE_EXPIRED) {
        return OUTBOX_NOTHING;
    }
    if (code == CONCLAVE_UNKNOWN_OUTCOME || conclave_code_exit_status(code) <= 1 ||
        conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_UNREACHABLE)) {
        agent_fail_client(agent, NULL, result);
        return OUTBOX_UNKNOWN;
    }
    return ask_reply(agent, entry, code, result);
}

/* Writes and signs a command with the nonce of `envelope` and an empty body, which the cluster
 * refuses. Among the kinds that tools send, only delegation.end accepts an empty body: it would end
 * the delegation for all polls. So that kind is replaced. */
static void write_empty(const struct auth_key *key, const struct envelope *envelope,
                        struct buffer *command)
{
    struct buffer bytes;
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    struct envelope head = *envelope;
    if (slice_is_text(head.kind, "delegation.end")) {
        head.kind = slice_of_text("delegation.set");
    }
    buffer_init(&bytes, LIMIT_COMMAND_BYTES);
    envelope_write_head(&bytes, &head);
    codec_write_map(&bytes, 0);
    auth_sign(key, buffer_slice(&bytes), signature);
    envelope_write_command(command, buffer_slice(&bytes), slice_of(signature, sizeof signature));
    buffer_close(&bytes);
}

bool outbox_withdraw(struct agent *agent, const struct outbox_entry *entry,
                     struct mcp_result *result)
{
    ASSERT(agent != NULL && entry != NULL && entry->reply == NULL && result != NULL);
    struct envelope envelope;
    struct buffer command;
    struct conclave_bytes reply = {0};
    if (!decode(entry, &envelope, result)) {
        return false;
    }
    buffer_init(&command, LIMIT_COMMAND_BYTES);
    write_empty(&agent->cli->key, &envelope, &command);
    envelope_close(&envelope);
    enum conclave_code code = command.status;
    if (code == CONCLAVE_OK) {
        code = conclave_submit_signed(agent->cli->client, command.data, command.size, &reply);
    }
    buffer_close(&command);
    /* If the cluster refuses the key, the nonce stays unused, and the original command could still
     * take effect. */
    if (reply.size > 0 && (code == CONCLAVE_EXPIRED || !reply_is_permanent(code))) {
        return true;
    }
    agent_fail(result, "%s", conclave_code_text(code));
    return false;
}

uint64_t outbox_undecided_since(struct agent *agent, const struct outbox_entry *entry,
                                struct mcp_result *result)
{
    ASSERT(agent != NULL && entry != NULL && result != NULL);
    struct envelope envelope;
    uint64_t signed_ms = 0;
    if (!decode(entry, &envelope, result)) {
        return 0;
    }
    struct answer answer = ask_request(agent, envelope.nonce, result);
    /* The nonce begins with the time of signing (docs/reference/PROTOCOL.md, "Commands"). */
    for (size_t i = 0; i < sizeof signed_ms; i++) {
        signed_ms = signed_ms << 8u | envelope.nonce.data[i];
    }
    envelope_close(&envelope);
    bool is_undecided = answer_is(answer, "state", "absent");
    return is_undecided ? signed_ms : 0;
}
