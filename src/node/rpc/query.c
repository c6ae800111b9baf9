/* Answers queries. */
#include "node/rpc/query.h"

#include <inttypes.h>
#include <string.h>

#include "node/rpc/access.h"
#include "node/rpc/answer.h"
#include "node/rpc/pending.h"
#include "node/rpc/rate_limit.h"
#include "node/rpc/request.h"
#include "node/rpc/view.h"
#include "common/schema/record.h"

/* Waits for a final checkpoint that covers the receipt, at most until the request's deadline. */
static void await_final(struct rpc_request *request)
{
    struct rpc *rpc = request->rpc;
    struct codec_error error = {.text = ""};
    uint64_t now_ms = rpc_now_ms(rpc);
    uint64_t left_ms = request->deadline_ms > now_ms ? request->deadline_ms - now_ms : 0;
    enum conclave_code rv = request_wait(request, REQUEST_FINAL);
    if (rv == CONCLAVE_OK) {
        rv = rpc->operations->await_receipt(rpc->replica, request->params, request->token, left_ms,
                                            &error);
    }
    if (rv != CONCLAVE_OK) {
        answer_refuse_code(request, rv, error.text);
    }
}

static void answer_now(struct rpc_request *request)
{
    struct rpc *rpc = request->rpc;
    struct codec_error error = {.text = ""};
    uint64_t since_us = rpc_now_us(rpc);
    struct buffer *answer = answer_start(request);
    enum conclave_code rv = rpc->operations->query(
        rpc->replica, slice_of_text(request->method->name), request->params, answer, &error);
    rate_limit_charge_answer(request, answer->size, since_us);
    if (rv == CONCLAVE_BAD_SIGNATURE) { /* key.whose */
        rate_limit_charge(request, RATE_LIMIT_COST_BAD_SIGNATURE);
    }
    if (rv == CONCLAVE_OK || answer->status != CONCLAVE_OK) {
        answer_finish(request);
    } else if (rv == CONCLAVE_NOT_FINAL && request->stage != REQUEST_FINAL) {
        await_final(request);
    } else {
        answer_refuse_code(request, rv, error.text);
    }
}

static void refuse_unread(struct rpc_request *request, enum conclave_code code)
{
    ASSERT(code != CONCLAVE_OK);
    struct answer_error error;
    if (code == CONCLAVE_UNKNOWN_OUTCOME || code == CONCLAVE_NO_LEADER) {
        /* Report a timeout as NO_LEADER. A read has no effect, so UNKNOWN_OUTCOME would mislead. */
        answer_error_set(&error, CONCLAVE_NO_LEADER,
                         "no leader confirmed the read within %" PRIu64
                         " ms: the cluster may have no quorum; `stale: true` reads what this node "
                         "has",
                         request->timeout_ms);
        answer_error_add_u64(&error, "timeout_ms", request->timeout_ms);
    } else if (code == CONCLAVE_HALTED) {
        view_halted(request->rpc, &error, "`stale: true` reads the state before that entry");
    } else if (code == CONCLAVE_DISK_FULL) {
        view_disk_full(
            request->rpc, &error,
            "committed entries cannot be applied (`stale: true` reads the current state)");
    } else {
        answer_error_set(&error, code, "%s", conclave_code_text(code));
    }
    answer_refuse(request, &error);
}

static void refuse_large(struct rpc_request *request, uint32_t limit_bytes)
{
    struct answer_error error;
    answer_error_set(&error, CONCLAVE_TOO_LARGE, "a request to read has at most %u bytes",
                     limit_bytes);
    answer_error_add_u64(&error, "limit", limit_bytes);
    answer_refuse(request, &error);
}

void query_handle(struct rpc_request *request)
{
    ASSERT(request != NULL && request->stage == REQUEST_NEW);
    struct rpc *rpc = request->rpc;
    bool stale;
    /* A trial pays in advance, because a connection could queue many before the first answer. */
    bool is_trial = schema_is_trial(request->method->name);
    uint32_t limit_bytes = is_trial ? LIMIT_COMMAND_BYTES : LIMIT_QUERY_BYTES;
    if (request->message_size > limit_bytes) {
        refuse_large(request, limit_bytes);
        return;
    }
    if (is_trial) {
        rate_limit_charge(request, RATE_LIMIT_COST_FILE_CHECK);
    }
    if (!request_decode_wait(request, &stale)) {
        return;
    }
    if ((stale && request->method->answer == NULL) || !request->method->linearizable) {
        answer_now(request);
        return;
    }
    if (!request_check_part(request)) {
        return;
    }
    enum conclave_code rv = request_wait(request, REQUEST_READ);
    if (rv == CONCLAVE_OK) {
        rv = rpc->operations->read(rpc->replica, request->token, request->timeout_ms);
    }
    if (rv != CONCLAVE_OK) {
        refuse_unread(request, rv);
    }
}

void query_readable(struct rpc_request *request)
{
    ASSERT(request != NULL && request->stage == REQUEST_READ);
    if (request->outcome != CONCLAVE_OK) {
        refuse_unread(request, request->outcome);
        return;
    }
    /* Check the access again, because the state now has every change that was acknowledged before
     * the request. */
    if (!access_check(request)) {
        return;
    }
    if (request->method->answer != NULL) {
        request->method->answer(request);
    } else {
        answer_now(request);
    }
}

void query_final(struct rpc_request *request)
{
    ASSERT(request != NULL && request->stage == REQUEST_FINAL);
    if (request->outcome == CONCLAVE_OK || request->outcome == CONCLAVE_NOT_FINAL) {
        answer_now(request); /* the query itself reports NOT_FINAL */
    } else {
        answer_refuse_code(request, request->outcome, "");
    }
}
