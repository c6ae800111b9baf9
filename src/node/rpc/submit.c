/* Admits commands: checks form, limits, cluster, author's key and signature, and submits them to
 * the replica.
 *
 * The state machine decides whether the author is authorised and whether `not_after` has passed, at
 * the command's place in the log. A command refused here is not in the log.
 *
 * The commands of two kinds of author are screened first (machine_screen): authors who are not
 * active members, and authors who have used much of their share of the disk. So inactive members
 * cannot fill the log with commands that their status forbids. And nobody can use up the share of
 * another member by sending copies of that member's commands, which everybody can read in the
 * log. Commands that name their signer are always screened, because that key has no role.
 * hidden.h has the checks for sealed and secret polls. */
#include "node/rpc/submit.h"

#include <inttypes.h>

#include "node/rpc/answer.h"
#include "node/rpc/author.h"
#include "node/rpc/hidden.h"
#include "node/rpc/pending.h"
#include "node/rpc/rate_limit.h"
#include "node/rpc/request.h"
#include "node/rpc/view.h"
#include "common/codec/reply.h"
#include "common/schema/schema.h"

#define PROVEN_MIN_MS 500u

struct submit_params {
    struct slice command;
};

static const struct codec_field submit_fields[] = {
    {"command", CODEC_BYTES, true, offsetof(struct submit_params, command), 0, 0},
};

static void refuse_large(struct rpc_request *request, const char *text, size_t limit)
{
    struct answer_error error;
    answer_error_set(&error, CONCLAVE_TOO_LARGE, "%s", text);
    answer_error_add_u64(&error, "limit", limit);
    answer_refuse(request, &error);
}

/* Checks the form of the command, and everything that does not need the state. Stores slices of the
 * request's own copy of the message for later steps. */
static bool admit_form(struct rpc_request *request, struct slice command)
{
    struct envelope envelope;
    struct codec_error error;
    enum conclave_code rv = envelope_decode(&envelope, command, &error);
    if (rv == CONCLAVE_TOO_LARGE) {
        refuse_large(request, error.text, LIMIT_COMMAND_BYTES);
        return false;
    }
    if (rv != CONCLAVE_OK) {
        answer_refuse_code(request, rv, error.text);
        return false;
    }
    request->command = command;
    request->envelope = envelope.bytes;
    request->signature = envelope.signature;
    request->author = envelope.author;
    request->nonce = envelope.nonce;
    request->named_key = schema_named_key(&envelope);
    struct slice cluster = envelope.cluster;
    request->is_ballot = slice_is_text(envelope.kind, "ballot.cast");
    hidden_note(request, &envelope);
    envelope_close(&envelope);

    if (request->is_ballot && request->envelope.size > LIMIT_BALLOT_BYTES) {
        codec_error_set(&error, "the envelope of a ballot has %zu bytes, at most %u are allowed",
                        request->envelope.size, LIMIT_BALLOT_BYTES);
        refuse_large(request, error.text, LIMIT_BALLOT_BYTES);
        return false;
    }
    const uint8_t *own = view_cluster_id(request->rpc);
    if (!slice_equal(cluster, slice_of(own, AUTH_CLUSTER_ID_BYTES))) {
        struct answer_error refusal;
        view_wrong_cluster(request->rpc, &refusal, "the command is signed for", cluster);
        answer_refuse(request, &refusal);
        return false;
    }
    return true;
}

static void refuse_late(struct rpc_request *request)
{
    struct answer_error error;
    answer_error_set(&error, CONCLAVE_BUSY,
                     "the node could not check the command within %" PRIu64
                     " ms; it is not in the log: send it again",
                     request->timeout_ms);
    answer_error_add_u64(&error, "timeout_ms", request->timeout_ms);
    answer_refuse(request, &error);
}

/* Answers a request that failed before the replica accepted the command or the read. */
void submit_failed(struct rpc_request *request, enum conclave_code code)
{
    ASSERT(code != CONCLAVE_OK);
    struct answer_error error;
    if (code == CONCLAVE_DISK_FULL) {
        view_disk_full(request->rpc, &error, "the command is not in the log");
    } else if (code == CONCLAVE_HALTED) {
        /* Do not say that the command is not in the log: an earlier attempt may be there, and may
         * even have caused the halt. */
        view_halted(request->rpc, &error, "they accept no command");
    } else {
        answer_error_set(&error, code, "%s; the command is not in the log: send it again",
                         conclave_code_text(code));
    }
    answer_refuse(request, &error);
}

void submit_handle(struct rpc_request *request)
{
    ASSERT(request != NULL && request->stage == REQUEST_NEW);
    struct submit_params params = {0};
    struct codec_error error;
    if (codec_decode_map(request->params, submit_fields, 1, false, &params, &error) !=
        CONCLAVE_OK) {
        answer_refuse_code(request, CONCLAVE_BAD_REQUEST, error.text);
        return;
    }
    if (!request_decode_wait(request, NULL) || !admit_form(request, params.command) ||
        !request_check_part(request)) {
        return;
    }
    /* Free the parsed tree, because the slices of the message suffice. That keeps waiting requests
     * small. */
    codec_tree_close(&request->tree);
    request->params = NULL;

    author_check(request);
}

static void refuse_unknown_outcome(struct rpc_request *request, const char *why)
{
    struct answer_error error;
    answer_error_set(&error, CONCLAVE_UNKNOWN_OUTCOME,
                     "%s: the command may or may not be decided; ask `request` with its author and "
                     "nonce, or send the same command again, which is safe",
                     why);
    answer_error_add_text(&error, "author", request->author);
    answer_error_add_bytes(&error, "nonce", request->nonce);
    answer_refuse(request, &error);
}

void submit_answer(struct rpc_request *request, struct slice reply)
{
    struct buffer *answer = answer_start(request);
    enum conclave_code code = reply_write_answer(answer, reply);
    if (answer->status == CONCLAVE_OK) {
        answer_finish_decided(request, code);
        return;
    }
    refuse_unknown_outcome(request, "the node had no memory for the reply");
}

/* Answers a command signed with a key that is no longer in force. New commands are refused, but a
 * repeated command gets its stored reply. This node has that reply, because it has already applied
 * the later command that ended the key. */
static void answer_old_key(struct rpc_request *request)
{
    struct rpc *rpc = request->rpc;
    struct buffer reply;
    buffer_init(&reply, LIMIT_FRAME_BYTES);
    enum conclave_code rv = rpc->operations->reply(rpc->replica, request->author, request->nonce,
                                                   request->envelope, &reply);
    if (rv == CONCLAVE_OK) {
        submit_answer(request, buffer_slice(&reply));
    } else if (rv == CONCLAVE_NOT_FOUND) {
        author_refuse_old_key(request);
    } else {
        submit_failed(request, rv);
    }
    buffer_close(&reply);
}

/* Returns true if the command is to be submitted. Otherwise answers it, or checks it again after a
 * linearizable read, because this node may lag behind a change of the author's status. */
static bool passes_screen(struct rpc_request *request)
{
    struct rpc *rpc = request->rpc;
    if ((request->keys.roles & ROLES_MEMBERS) != 0 && !rate_limit_writes_much(request)) {
        return true;
    }
    struct buffer reply;
    buffer_init(&reply, LIMIT_FRAME_BYTES);
    enum conclave_code rv = rpc->operations->screen(rpc->replica, request->command, &reply);
    bool passes = rv == CONCLAVE_OK && reply.size == 0;
    if (rv != CONCLAVE_OK) {
        submit_failed(request, rv);
    } else if (!passes && !request->author_read) {
        author_check_again(request);
    } else if (!passes) {
        if (request->named_key != NULL) {
            rate_limit_charge(request, RATE_LIMIT_COST_BAD_SIGNATURE); /* anybody can make a key */
        }
        submit_answer(request, buffer_slice(&reply));
    }
    buffer_close(&reply);
    return passes;
}

static void pass_on(struct rpc_request *request, uint64_t left_ms)
{
    struct rpc *rpc = request->rpc;
    enum conclave_code rv = request_wait(request, REQUEST_DECIDE);
    ASSERT(rv == CONCLAVE_OK); /* the request already has a place in the table */
    rv = rpc->operations->submit(rpc->replica, request->command, request->token, left_ms);
    if (rv != CONCLAVE_OK) {
        submit_failed(request, rv);
    }
}

void submit_checked(struct rpc_request *request, enum author_key key)
{
    ASSERT(request != NULL);
    ASSERT(request->stage == REQUEST_VERIFY || key == AUTHOR_KEY_NONE);
    if (key == AUTHOR_KEY_NONE) {
        author_refuse_signature(request);
        return;
    }
    if (key == AUTHOR_KEY_OLD) {
        answer_old_key(request);
        return;
    }
    if (!passes_screen(request) || !hidden_passes(request) || !rate_limit_admit_member(request)) {
        return;
    }
    uint64_t left_ms = rpc_time_left_ms(request);
    if (left_ms == 0) {
        refuse_late(request);
    } else if (request->proofs_us > 0) {
        hidden_check_proofs(request);
    } else {
        pass_on(request, left_ms);
    }
}

void submit_proven(struct rpc_request *request)
{
    ASSERT(request != NULL && request->stage == REQUEST_PROOFS);
    /* A ballot is submitted even if its time is over. Otherwise an overloaded node could check the
     * same ballots again and again, and accept none. */
    uint64_t left_ms = rpc_time_left_ms(request);
    pass_on(request, left_ms > PROVEN_MIN_MS ? left_ms : PROVEN_MIN_MS);
}

void submit_decided(struct rpc_request *request)
{
    ASSERT(request != NULL && request->stage == REQUEST_DECIDE);
    if (request->outcome == CONCLAVE_UNKNOWN_OUTCOME) {
        refuse_unknown_outcome(request, "the cluster did not answer in time");
        return;
    }
    if (request->outcome == CONCLAVE_NOT_SUPPORTED && request->reply != NULL) {
        struct answer_error error;
        answer_error_set(&error, request->outcome, "%.*s", (int)request->reply_size,
                         (const char *)request->reply);
        answer_refuse(request, &error);
        return;
    }
    if (request->outcome != CONCLAVE_OK) {
        submit_failed(request, request->outcome);
        return;
    }
    if (request->reply_lost) {
        refuse_unknown_outcome(request, "the node had no memory for the reply");
        return;
    }
    submit_answer(request, slice_of(request->reply, request->reply_size));
}
