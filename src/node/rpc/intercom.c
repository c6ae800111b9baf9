/* See intercom.h. */
#include "node/rpc/intercom.h"

#include "common/auth/node_author.h"
#include "common/auth/node_trustee.h"
#include "common/codec/writer.h"
#include "common/schema/session.h"
#include "node/rpc/answer.h"
#include "node/rpc/listed_nodes.h"
#include "node/rpc/pending.h"
#include "node/rpc/request.h"
#include "node/rpc/session.h"

static struct intercom_line *find_line(struct intercom_board *board, struct slice service)
{
    for (size_t i = 0; i < board->line_count; i++) {
        struct intercom_line *line = &board->lines[i];
        if (slice_equal(slice_of(line->service, line->service_size), service)) {
            return line;
        }
    }
    return NULL;
}

static void remove_call(struct intercom_board *board, size_t index)
{
    board->call_count--;
    memmove(&board->calls[index], &board->calls[index + 1],
            (board->call_count - index) * sizeof board->calls[0]);
}

/* Answers either method. `caller` is 0 in all answers but that which hands a call over. */
static void answer(struct rpc_request *request, uint64_t caller, const struct slice *body)
{
    if (request->connection == NULL) {
        request_close(request);
        return;
    }
    struct buffer *buffer = answer_start(request);
    struct codec_map map = codec_map_begin(buffer);
    if (caller != 0) {
        codec_write_text(buffer, "caller");
        codec_write_u64(buffer, caller);
    }
    if (body != NULL) {
        codec_write_text(buffer, "body");
        codec_write_bytes(buffer, *body);
    }
    codec_map_end(map);
    answer_finish(request);
}

/* --- Requests --- */

/* Decodes the params. Otherwise refuses the request, and returns false. */
static bool decode(struct rpc_request *request, void *params)
{
    const struct schema_query *schema = schema_find_query(slice_of_text(request->method->name));
    struct codec_error error;
    if (!request_decode_wait(request, NULL)) {
        return false;
    }
    if (schema_decode(schema->fields(), request->params, false, params, &error) != CONCLAVE_OK) {
        answer_refuse_code(request, CONCLAVE_BAD_REQUEST, error.text);
        return false;
    }
    return true;
}

/* Returns the sender's host. Otherwise refuses the request, and returns 0. */
static uint64_t find_host(struct rpc_request *request, bool *is_own)
{
    uint64_t host = 0;
    enum conclave_code rv =
        listed_nodes_find_host(request->rpc, request->connection, &host, is_own);
    if (rv != CONCLAVE_OK || host == 0) {
        answer_refuse_code(request, rv == CONCLAVE_OK ? CONCLAVE_PROOF_NEEDED : rv, "");
        return 0;
    }
    return host;
}

static size_t count_calls_of(const struct intercom_board *board, uint64_t caller)
{
    size_t count = 0;
    for (size_t i = 0; i < board->call_count; i++) {
        count += board->calls[i].caller == caller;
    }
    return count;
}

void intercom_handle_call(struct rpc_request *request)
{
    struct intercom_board *board = &request->rpc->intercom;
    struct host_call_params params = {.node = 0};
    struct replica_status status;
    bool is_own;
    uint64_t caller = decode(request, &params) ? find_host(request, &is_own) : 0;
    if (caller == 0) {
        return;
    }
    request->rpc->operations->status(request->rpc->replica, &status);
    if (params.node != status.node_id) {
        answer_refuse_code(request, CONCLAVE_UNAUTHORISED, "another node has this address now");
    } else if (params.body.size > LIMIT_HOST_CALL_BYTES) {
        answer_refuse_code(request, CONCLAVE_TOO_LARGE, "the body is too large");
    } else if (board->call_count == INTERCOM_CALLS_MAX ||
               count_calls_of(board, caller) == INTERCOM_CALLS_OF_HOST_MAX ||
               request_wait(request, REQUEST_HOST) != CONCLAVE_OK) {
        answer_refuse_code(request, CONCLAVE_BUSY, "too many calls wait");
    } else {
        board->calls[board->call_count++] = (struct intercom_waiting_call){
            .request = request, .service = params.service, .body = params.body, .caller = caller};
    }
}

/* Answers the call that the service has worked on, if that still waits. */
static void pass_reply(const struct rpc_request *request, const struct host_serve_params *params)
{
    struct intercom_board *board = &request->rpc->intercom;
    for (size_t i = 0; i < board->call_count; i++) {
        const struct intercom_waiting_call call = board->calls[i];
        if (call.is_handed_over && call.served_by == request->connection->id &&
            slice_equal(call.service, params->service)) {
            remove_call(board, i);
            if (params->reply.data == NULL || params->reply.size > LIMIT_HOST_CALL_BYTES) {
                answer_refuse_code(call.request, CONCLAVE_UNKNOWN_OUTCOME,
                                   "the service gave no answer");
            } else {
                answer(call.request, 0, &params->reply);
            }
            return;
        }
    }
}

/* A service that connects again takes its line over, because its old connection may be dead. */
static void open_line(struct rpc_request *request, struct slice service)
{
    struct intercom_board *board = &request->rpc->intercom;
    struct intercom_line *line = find_line(board, service);
    if ((line == NULL && board->line_count == INTERCOM_SERVICES_MAX) ||
        request_wait(request, REQUEST_HOST) != CONCLAVE_OK) {
        answer_refuse_code(request, CONCLAVE_BUSY, "too many services wait");
        return;
    }
    if (line == NULL) {
        line = &board->lines[board->line_count++];
    } else if (line->waiting != NULL) {
        answer_refuse_code(line->waiting, CONCLAVE_BUSY, "another connection has this service now");
    }
    *line = (struct intercom_line){
        .service_size = service.size, .connection_id = request->connection->id, .waiting = request};
    memcpy(line->service, service.data, service.size);
}

void intercom_handle_serve(struct rpc_request *request)
{
    struct host_serve_params params = {.timeout_ms = 0};
    bool is_own;
    if (!decode(request, &params)) {
        return;
    }
    /* A trustee has only this service, and nobody else may pose as it. */
    if (slice_is_text(params.service, TRUSTEE_SHARES_SERVICE)) {
        enum conclave_code rv =
            listed_nodes_find_trustee(request->rpc, request->connection, &is_own);
        if (rv != CONCLAVE_OK) {
            answer_refuse_code(request, rv, "");
            return;
        }
    } else if (find_host(request, &is_own) == 0) {
        return;
    }
    if (!is_own) {
        answer_refuse_code(request, CONCLAVE_UNAUTHORISED,
                           "a service waits at the node of its own host");
    } else if (!envelope_id_valid(params.service)) {
        answer_refuse_code(request, CONCLAVE_BAD_REQUEST, "service: not a valid id");
    } else {
        pass_reply(request, &params);
        open_line(request, params.service);
    }
}

/* --- Waiting --- */

/* A node that stops waits for its open requests. */
static bool is_over(const struct rpc_request *request)
{
    return rpc_time_left_ms(request) == 0 || request->rpc->stopping;
}

static void close_dead_lines(struct rpc *rpc)
{
    struct intercom_board *board = &rpc->intercom;
    for (size_t i = board->line_count; i-- > 0;) {
        struct intercom_line *line = &board->lines[i];
        const struct rpc_connection *connection = session_find(rpc, line->connection_id);
        if (connection == NULL || connection->closing) {
            if (line->waiting != NULL) {
                request_close(line->waiting);
            }
            *line = board->lines[--board->line_count];
        }
    }
}

/* Returns whether the call still waits. */
static bool advance(struct intercom_board *board, struct intercom_waiting_call *call)
{
    struct intercom_line *line = find_line(board, call->service);
    if (line == NULL && !call->is_handed_over) {
        answer_refuse_code(call->request, CONCLAVE_NOT_FOUND,
                           "this host does not run that service");
        return false;
    }
    if (line == NULL || (call->is_handed_over && call->served_by != line->connection_id) ||
        call->request->connection == NULL || is_over(call->request)) {
        answer_refuse_code(call->request, CONCLAVE_UNKNOWN_OUTCOME,
                           "the service gave no answer in time");
        return false;
    }
    if (!call->is_handed_over && line->waiting != NULL) {
        call->is_handed_over = true;
        call->served_by = line->connection_id;
        answer(line->waiting, call->caller, &call->body);
        line->waiting = NULL;
    }
    return true;
}

void intercom_run(struct rpc *rpc)
{
    struct intercom_board *board = &rpc->intercom;
    close_dead_lines(rpc);
    for (size_t i = 0; i < board->call_count;) {
        if (advance(board, &board->calls[i])) {
            i++;
        } else {
            remove_call(board, i);
        }
    }
    for (size_t i = 0; i < board->line_count; i++) {
        struct intercom_line *line = &board->lines[i];
        if (line->waiting != NULL && is_over(line->waiting)) {
            answer(line->waiting, 0, NULL);
            line->waiting = NULL;
        }
    }
}

static uint64_t earlier(uint64_t deadline_ms, const struct rpc_request *request)
{
    return request != NULL && request->deadline_ms < deadline_ms ? request->deadline_ms
                                                                 : deadline_ms;
}

uint64_t intercom_deadline_ms(const struct rpc *rpc)
{
    const struct intercom_board *board = &rpc->intercom;
    uint64_t deadline_ms = UINT64_MAX;
    for (size_t i = 0; i < board->line_count; i++) {
        deadline_ms = earlier(deadline_ms, board->lines[i].waiting);
    }
    for (size_t i = 0; i < board->call_count; i++) {
        deadline_ms = earlier(deadline_ms, board->calls[i].request);
    }
    return deadline_ms;
}
