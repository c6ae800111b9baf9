/* See outbox.h. */
#include "agents/outbox.h"

#include <errno.h>
#include <string.h>

#include "agents/outbox_settle.h"
#include "common/base/memory.h"
#include "common/base/sha256.h"
#include "common/codec/envelope.h"
#include "frame/session.h"
#include "common/json/convert.h"

/* --- Contents --- */

/* Returns the body of a command as JSON without `claimed_at`, which differs in each call. */
static json_t *contents_of(struct slice body)
{
    json_t *contents = convert_packed_to_json(body);
    (void)json_object_del(contents, "claimed_at");
    return contents;
}

/* Writes the hash of the contents in hexadecimal. */
static void hash_contents(const struct outbox_call *call, char text[2 * SHA256_BYTES + 1])
{
    uint8_t digest[SHA256_BYTES];
    char *contents = json_dumps(call->body, JSON_COMPACT | JSON_SORT_KEYS);
    sha256(slice_of_text(contents == NULL ? "" : contents), digest);
    free(contents);
    for (size_t i = 0; i < sizeof digest; i++) {
        (void)snprintf(text + 2 * i, 3, "%02x", digest[i]);
    }
}

bool outbox_begin(struct outbox_call *call, const char *kind, const char *topic, const char *about,
                  struct body *body, outbox_stands *stands, struct mcp_result *result)
{
    ASSERT(call != NULL && kind != NULL && topic != NULL && body != NULL && result != NULL);
    *call = (struct outbox_call){.kind = kind, .context = "", .stands = stands};
    buffer_init(&call->packed, LIMIT_FRAME_BYTES);
    buffer_init(&call->command, LIMIT_FRAME_BYTES);
    enum conclave_code code = body_finish(body, &call->packed);
    const char *problem = body->problem;
    body_close(body);
    if (code == CONCLAVE_OK) {
        call->body = contents_of(buffer_slice(&call->packed));
        code = call->body == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
    }
    if (code != CONCLAVE_OK) {
        agent_fail(result, "the arguments cannot be sent: %s",
                   problem == NULL ? conclave_code_text(code) : problem);
        return false;
    }
    char hash[2 * SHA256_BYTES + 1];
    if (about == NULL) {
        hash_contents(call, hash);
        about = hash;
    }
    int size = snprintf(call->slot, sizeof call->slot, "%s.%s", topic, about);
    ASSERT(size > 0);
    if ((size_t)size >= sizeof call->slot || strchr(call->slot, '/') != NULL) {
        agent_fail(result, "`%.80s` is not a valid id", about);
        return false;
    }
    return true;
}

void outbox_end(struct outbox_call *call)
{
    ASSERT(call != NULL);
    json_decref(call->body);
    buffer_close(&call->packed);
    buffer_close(&call->command);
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
    json_t *contents = convert_to_json(envelope.body);
    (void)json_object_del(contents, "claimed_at");
    bool is_equal = slice_is_text(envelope.kind, call->kind) &&
                    json_equal(contents, call->body) == 1;
    json_decref(contents);
    envelope_close(&envelope);
    return is_equal;
}

/* Sets the result to an error: the outcome of a command is unknown. Includes the reason that
 * `result` has already. `is_same_call` is true if that command has the contents of this call. */
static void fail_unsettled(const struct outbox_call *call, bool is_same_call,
                           struct mcp_result *result)
{
    char why[MCP_PROBLEM_BYTES / 2];
    (void)snprintf(why, sizeof why, "%.1000s", result->problem);
    if (is_same_call) {
        agent_fail(result,
                   "it is not known yet whether your command took effect: %s. Call the tool again "
                   "with the same arguments, which cannot make it count twice",
                   why);
    } else {
        agent_fail(result,
                   "your command was not sent, because it is not known yet whether your last one "
                   "about the same (%s) took effect: %s. Call the tool again",
                   call->slot, why);
    }
}

/* Applies the rate limit. Counts each call once, even if it signs two commands. */
static bool count(struct agent *agent, struct outbox_call *call, struct mcp_result *result)
{
    call->is_counted = call->is_counted || agent_take_turn(agent, result);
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
    bool stands = call->stands == NULL ? !was_decided
                                       : call->stands(agent, call, entry->reply, result);
    bool is_late = !stands && result->outcome == MCP_DONE && call->changed != NULL &&
                   call->changed(agent, call, result) > convert_u64(entry->reply, "time");
    if (!stands && result->outcome != MCP_DONE) {
        fail_unsettled(call, true, result);
    } else if (is_late) {
        outbox_entry_remove(entry);
        fail_late(call, result);
    }
    if (!stands || result->outcome != MCP_DONE) {
        return NULL;
    }
    buffer_clear(&call->command);
    buffer_append(&call->command, entry->command.data, entry->command.size);
    call->is_repeated = true;
    return json_incref(entry->reply);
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
    if (!count(agent, call, result)) {
        return false;
    }
    if (conclave_sign(cli->client, cli->author, cli->key.secret_key, call->kind, call->packed.data,
                      call->packed.size, nonce, &command) != CONCLAVE_OK) {
        agent_fail_client(agent, NULL, result);
        return false;
    }
    buffer_clear(&call->command);
    buffer_append(&call->command, command.data, command.size);
    return true;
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
    if (!outbox_entry_new(place, call->slot, call->context, buffer_slice(&call->command), &entry,
                          result)) {
        goto done;
    }
    enum conclave_code code =
        conclave_submit_signed(agent->cli->client, entry.command.data, entry.command.size, &packed);
    json_t *answer = packed.size == 0 ? NULL
                                      : convert_packed_to_json(slice_of(packed.data, packed.size));
    if (code == CONCLAVE_OK) {
        entry.reply = answer;
        outbox_entry_add_reply(&entry);
        reply = json_incref(answer);
        goto done;
    }
    agent_fail_client(agent, answer, result);
    json_decref(answer);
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
        agent_take_error(agent, result);
        return false;
    }
    if (conclave_cluster_id(agent->cli->client, cluster_id) != CONCLAVE_OK) {
        agent_fail_client(agent, NULL, result);
        return false;
    }
    struct conclave_time time;
    conclave_time(agent->cli->client, &time);
    place->cluster_ms = time.known ? time.now_ms : 0;
    return outbox_place_open(place, cluster_id, agent->cli->author, agent->cli->timeout_ms, result);
}

json_t *outbox_repeat(struct agent *agent, struct outbox_call *call, struct mcp_result *result)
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
    return reply;
}

json_t *outbox_send(struct agent *agent, struct outbox_call *call, struct mcp_result *result)
{
    ASSERT(agent != NULL && call != NULL && result != NULL);
    struct outbox_place place;
    json_t *reply = NULL;
    if (open_place(agent, &place, result)) {
        struct outbox_entry last;
        reply = repeat(agent, call, &place, &last, result);
        if (reply == NULL && result->outcome == MCP_DONE &&
            (call->check == NULL || call->check(agent, call->check_context, result)) &&
            sign(agent, call, result)) {
            reply = send_new(agent, call, &place, &last, result);
        }
        outbox_entry_close(&last);
    }
    outbox_place_close(&place);
    return reply;
}

json_t *outbox_request(const struct agent *agent, const struct outbox_call *call)
{
    ASSERT(agent != NULL && call != NULL);
    struct envelope envelope;
    struct codec_error error;
    if (envelope_decode(&envelope, buffer_slice(&call->command), &error) != CONCLAVE_OK) {
        return json_null();
    }
    char *nonce = convert_hex(envelope.nonce);
    json_t *request = json_sprintf("%s:%s", agent->cli->author, nonce == NULL ? "" : nonce);
    memory_free(nonce);
    envelope_close(&envelope);
    return request;
}
