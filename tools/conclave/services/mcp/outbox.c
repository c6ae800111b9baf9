/* See outbox.h. */
#include "services/mcp/outbox.h"

#include <errno.h>
#include <string.h>

#include "services/mcp/outbox_settle.h"
#include "services/mcp/quote.h"
#include "common/base/sha256.h"
#include "common/codec/envelope.h"
#include "shared/session/session.h"
#include "common/json/convert.h"

#define SLOT_BYTES_MAX (LIMIT_ID_BYTES + 31u)

/* --- Contents --- */

const char *outbox_hash(struct answer contents)
{
    uint8_t digest[SHA256_BYTES];
    sha256(slice_of_text(quote_dump(contents, JSON_SORT_KEYS)), digest);
    return scope_hex(contents.scope, slice_of(digest, sizeof digest));
}

/* Fails the call if memory has run out, because a text or a check may then be incomplete. */
static bool check_memory(const struct agent *agent, struct mcp_result *result)
{
    if (agent_scope(agent)->failed) {
        agent_fail(result, "%s", conclave_code_text(CONCLAVE_NO_MEMORY));
    }
    return !agent_scope(agent)->failed;
}

bool outbox_begin(struct agent *agent, struct outbox_call *call, const char *topic,
                  const char *about, const struct param *fields, struct mcp_result *result)
{
    ASSERT(call != NULL && call->kind != NULL && topic != NULL && result != NULL);
    struct scope *scope = agent_scope(agent);
    struct body *body = body_new(scope);
    call->context = call->context == NULL ? "" : call->context;
    call->packed = scope_buffer(scope, LIMIT_FRAME_BYTES);
    call->command = scope_buffer(scope, LIMIT_FRAME_BYTES);
    if (!check_memory(agent, result)) {
        return false;
    }
    params_write(fields, body);
    enum conclave_code code = body_finish(body, call->packed);
    if (code != CONCLAVE_OK) {
        agent_fail(result, "the arguments cannot be sent: %s",
                   body->problem == NULL ? conclave_code_text(code) : body->problem);
        return false;
    }
    call->body = answer_own(scope, convert_packed_to_json(buffer_slice(call->packed)));
    (void)json_object_del(call->body.json, "claimed_at");
    about = about == NULL ? outbox_hash(call->body) : about;
    call->slot = scope_format(scope, "%s.%s", topic, about);
    if (strlen(call->slot) > SLOT_BYTES_MAX || strchr(call->slot, '/') != NULL) {
        agent_fail(result, "`%.80s` is not a valid id", about);
        return false;
    }
    return check_memory(agent, result);
}

/* --- The last command of the slot --- */

/* Returns whether the last command of the slot has the same contents as this call. */
static bool is_same(const struct outbox_call *call, const struct outbox_entry *entry)
{
    struct envelope envelope;
    struct codec_error error;
    if (strcmp(entry->context, call->context) != 0 ||
        envelope_decode(&envelope, buffer_slice(&entry->command), &error) != CONCLAVE_OK) {
        return false;
    }
    json_t *contents = scope_json(call->body.scope, convert_to_json(envelope.body));
    (void)json_object_del(contents, "claimed_at");
    if (slice_is_text(envelope.kind, "ballot.cast")) {
        (void)json_object_del(contents, "replaces"); /* added when the ballot is signed */
    }
    bool is_equal =
        slice_is_text(envelope.kind, call->kind) &&
        (call->is_encrypted || call->is_rebuilt || json_equal(contents, call->body.json) == 1);
    envelope_close(&envelope);
    return is_equal;
}

/* Sets the result to an error: the outcome of a command is unknown. Includes the reason that
 * `result` has already. `is_same_call` is true if that command has the contents of this call. */
static void fail_unsettled(const struct outbox_call *call, bool is_same_call,
                           struct mcp_result *result)
{
    if (is_same_call) {
        agent_fail(
            result,
            "it is not known yet whether your command took effect: %.1000s. Call the tool again "
            "with the same arguments, which cannot make it count twice",
            result->problem);
    } else {
        agent_fail(result,
                   "your command was not sent, because it is not known yet whether your last one "
                   "about the same (%s) took effect: %.1000s. Call the tool again",
                   call->slot, result->problem);
    }
}

/* Applies the rate limit. Counts each call once, even if it signs two commands. */
static bool count(struct agent *agent, struct outbox_call *call, struct mcp_result *result)
{
    call->is_counted = call->is_counted || agent_check_rate(agent, result);
    return call->is_counted;
}

/* Sets the result to an error: the call may be a late repetition of a call whose effect was
 * replaced since. If the agent calls again, a new command is signed. */
static void fail_late(const struct outbox_call *call, struct mcp_result *result)
{
    agent_fail(
        result,
        "nothing was sent, because something newer about the same (%s) took effect after your "
        "earlier call with the same arguments. Read it, and call the tool again if yours is "
        "to replace it",
        call->slot);
}

/* Returns whether the last command is still undecided, but a newer change has taken effect. */
static bool is_outdated(struct agent *agent, const struct outbox_call *call,
                        const struct outbox_entry *entry, struct mcp_result *result)
{
    if (entry->reply != NULL || call->changed == NULL) {
        return false;
    }
    uint64_t signed_ms = outbox_undecided_since(agent, entry, result);
    return signed_ms > 0 && call->changed(agent, call, result) > signed_ms;
}

/* Withdraws the last command, whose outcome is unknown, and removes its file. */
static void withdraw(struct agent *agent, struct outbox_call *call, struct outbox_entry *entry,
                     struct mcp_result *result)
{
    if (!count(agent, call, result)) {
        return;
    }
    if (outbox_withdraw(agent, entry, result)) {
        outbox_entry_remove(entry);
    } else {
        fail_unsettled(call, false, result);
    }
}

/* Settles the last command, which has the same contents as this call. Returns its reply if it is in
 * force. Returns NULL if a new command must be signed, or on failure with `result` set. */
static json_t *repeat_same(struct agent *agent, struct outbox_call *call,
                           struct outbox_entry *entry, struct mcp_result *result)
{
    bool was_decided = entry->reply != NULL;
    enum outbox_settled settled = was_decided ? OUTBOX_ACCEPTED
                                              : outbox_settle(agent, entry, result);
    if (settled == OUTBOX_UNKNOWN) {
        fail_unsettled(call, true, result);
        return NULL;
    }
    if (settled != OUTBOX_ACCEPTED) {
        outbox_entry_remove(entry);
        if (settled == OUTBOX_LOST) {
            agent_fail(result, "you sent the same command more than a day ago, and the cluster no "
                               "longer knows its outcome: read whether it took effect. If it did "
                               "not, call the tool again");
        }
        return NULL;
    }
    if (!was_decided) {
        outbox_entry_add_reply(entry);
    }
    struct answer reply = answer_borrow(agent_scope(agent), entry->reply);
    bool stands = call->stands == NULL ? !was_decided : call->stands(agent, call, reply, result);
    bool is_late = !stands && result->outcome == MCP_DONE && call->changed != NULL &&
                   call->changed(agent, call, result) > answer_u64(reply, "time");
    if (!stands && result->outcome != MCP_DONE) {
        fail_unsettled(call, true, result);
    } else if (is_late) {
        outbox_entry_remove(entry);
        fail_late(call, result);
    }
    if (!stands || result->outcome != MCP_DONE) {
        return NULL;
    }
    buffer_clear(call->command);
    buffer_append(call->command, entry->command.data, entry->command.size);
    call->is_repeated = true;
    return reply.json;
}

/* Does steps 1 and 2 of outbox.h while the directory is locked. Reads the last command of the slot
 * to `last`, which the caller closes. Returns its reply if the call repeats it. */
static json_t *repeat(struct agent *agent, struct outbox_call *call,
                      const struct outbox_place *place, struct outbox_entry *last,
                      struct mcp_result *result)
{
    if (!outbox_entry_read(place, call->slot, last, result) || last->command.size == 0) {
        return NULL;
    }
    bool repeats = is_same(call, last);
    if (!check_memory(agent, result)) {
        return NULL;
    }
    bool is_late = repeats && is_outdated(agent, call, last, result);
    if (result->outcome != MCP_DONE) {
        fail_unsettled(call, true, result);
        return NULL;
    }
    if (repeats && !is_late) {
        return repeat_same(agent, call, last, result);
    }
    if (last->reply == NULL) {
        withdraw(agent, call, last, result);
    }
    if (is_late && result->outcome == MCP_DONE) {
        fail_late(call, result);
    }
    return NULL;
}

/* --- New commands --- */

/* Signs the command of this call. Fails if the rate limit is exceeded. */
static bool sign(struct agent *agent, struct outbox_call *call, struct mcp_result *result)
{
    uint8_t nonce[CONCLAVE_NONCE_BYTES];
    struct conclave_bytes command;
    const struct cli *cli = agent->cli;
    if (!check_memory(agent, result) || !count(agent, call, result)) {
        return false;
    }
    if (conclave_sign(cli->client, cli->author, cli->key.secret_key, call->kind, call->packed->data,
                      call->packed->size, nonce, &command) != CONCLAVE_OK) {
        agent_fail_client(agent, NULL, result);
        return false;
    }
    buffer_clear(call->command);
    buffer_append(call->command, command.data, command.size);
    if (call->command->status != CONCLAVE_OK) {
        scope_fail(agent_scope(agent));
    }
    return check_memory(agent, result);
}

/* Writes the signed command to the file of its slot, and sends it. If it is refused, restores
 * `last`, the command that the file had before. Returns the reply if the command is accepted. */
static json_t *send_new(struct agent *agent, struct outbox_call *call,
                        const struct outbox_place *place, const struct outbox_entry *last,
                        struct mcp_result *result)
{
    struct outbox_entry entry;
    struct conclave_bytes packed;
    json_t *reply = NULL;
    if (!outbox_entry_new(place, call->slot, call->context, buffer_slice(call->command), &entry,
                          result)) {
        goto done;
    }
    enum conclave_code code =
        conclave_submit_signed(agent->cli->client, entry.command.data, entry.command.size, &packed);
    json_t *answer = packed.size == 0
                         ? NULL
                         : scope_json(agent_scope(agent),
                                      convert_packed_to_json(slice_of(packed.data, packed.size)));
    if (code == CONCLAVE_OK) {
        entry.reply = answer;
        if (answer != NULL) { /* if the reply cannot be stored, the next call fetches it again */
            outbox_entry_add_reply(&entry);
        }
        reply = answer;
        goto done;
    }
    agent_fail_client(agent, answer, result);
    if (packed.size == 0 && (code == CONCLAVE_UNKNOWN_OUTCOME || code == CONCLAVE_NO_MEMORY)) {
        fail_unsettled(call, true, result);
    } else if (last->reply != NULL) {
        outbox_entry_add_reply(last); /* restores the file, because `last` is still in force */
    } else {
        outbox_entry_remove(&entry);
    }
done:
    outbox_entry_close(&entry);
    return reply;
}

/* Loads the key, connects to the cluster, and locks the member's directory. */
static bool open_place(struct agent *agent, struct outbox_place *place, struct mcp_result *result)
{
    uint8_t cluster_id[CONCLAVE_CLUSTER_ID_BYTES];
    *place = (struct outbox_place){.lock = -1};
    if (agent_signer(agent, result) == NULL) {
        return false;
    }
    if (session_connect(agent->cli) != 0) {
        agent_read_error(agent, result);
        return false;
    }
    if (conclave_cluster_id(agent->cli->client, cluster_id) != CONCLAVE_OK) {
        agent_fail_client(agent, NULL, result);
        return false;
    }
    struct conclave_time time;
    conclave_time(agent->cli->client, &time);
    place->scope = agent_scope(agent);
    place->cluster_ms = time.known ? time.now_ms : 0;
    return outbox_place_open(place, cluster_id, agent->cli->author, agent->cli->timeout_ms, result);
}

struct answer outbox_repeat(struct agent *agent, struct outbox_call *call,
                            struct mcp_result *result)
{
    ASSERT(agent != NULL && call != NULL && result != NULL);
    struct outbox_place place;
    json_t *reply = NULL;
    if (open_place(agent, &place, result)) {
        struct outbox_entry last;
        reply = repeat(agent, call, &place, &last, result);
        outbox_entry_close(&last);
    }
    outbox_place_close(&place);
    return answer_borrow(agent_scope(agent), reply);
}

struct answer outbox_send(struct agent *agent, struct outbox_call *call, struct mcp_result *result)
{
    ASSERT(agent != NULL && call != NULL && result != NULL);
    struct outbox_place place;
    json_t *reply = NULL;
    if (open_place(agent, &place, result)) {
        struct outbox_entry last;
        call->directory = place.path;
        reply = repeat(agent, call, &place, &last, result);
        if (reply == NULL && result->outcome == MCP_DONE &&
            (call->check == NULL || call->check(agent, call, result)) &&
            sign(agent, call, result)) {
            reply = send_new(agent, call, &place, &last, result);
        }
        outbox_entry_close(&last);
    }
    outbox_place_close(&place);
    return answer_borrow(agent_scope(agent), reply);
}

bool outbox_try(struct agent *agent, const struct outbox_call *call, struct mcp_result *result)
{
    if (cli_check_packed(agent->cli, call->kind, buffer_slice(call->packed)) != 0) {
        agent_read_error(agent, result);
    }
    return result->outcome == MCP_DONE;
}

const char *outbox_path(struct agent *agent, const char *name, struct mcp_result *result)
{
    struct outbox_place place;
    bool is_open = open_place(agent, &place, result);
    outbox_place_close(&place);
    return is_open ? scope_format(place.scope, "%s/%s", place.path, name) : NULL;
}

json_t *outbox_request(const struct agent *agent, const struct outbox_call *call)
{
    ASSERT(agent != NULL && call != NULL);
    struct envelope envelope;
    struct codec_error error;
    if (envelope_decode(&envelope, buffer_slice(call->command), &error) != CONCLAVE_OK) {
        return json_null();
    }
    json_t *request =
        json_sprintf("%s:%s", agent->cli->author, scope_hex(agent_scope(agent), envelope.nonce));
    envelope_close(&envelope);
    return request;
}
