/* The table of methods, and their common code. */
#include "node/rpc/request.h"

#include "node/rpc/access.h"
#include "node/rpc/answer.h"
#include "node/rpc/author.h"
#include "node/rpc/credentials.h"
#include "node/rpc/hello.h"
#include "node/rpc/hidden.h"
#include "node/rpc/pending.h"
#include "node/rpc/prove.h"
#include "node/rpc/query.h"
#include "node/rpc/rate_limit.h"
#include "common/codec/rpc_message.h"
#include "node/rpc/session.h"
#include "node/rpc/status.h"
#include "node/rpc/submit.h"
#include "node/rpc/view.h"
#include "node/rpc/watch.h"
#include "common/schema/all.h"

/* The methods of common/schema/session.h have handlers of their own, all others are queries. */
#define QUERY(name_, FIELDS_, method_, ...) \
    {.name = (method_), .handle = query_handle, .linearizable = true},
static const struct rpc_method methods[] = {
    {.name = "hello", .handle = hello_handle},
    {.name = "submit", .handle = submit_handle, .checked = submit_checked, .failed = submit_failed},
    {.name = "prove", .handle = prove_handle, .checked = prove_checked, .failed = prove_failed},
    {.name = "status", .handle = status_handle},
    {.name = "watch", .handle = watch_handle},
    {.name = "record.checkpoint", .handle = query_handle},
    {.name = "key.whose", .handle = query_handle, .linearizable = true},
    {.name = "log.original", .handle = query_handle, .linearizable = true},
    {.name = "text.original", .handle = query_handle, .linearizable = true},
    {.name = "node.credentials",
     .handle = query_handle,
     .linearizable = true,
     .answer = credentials_answer},
    {.name = "host.call", .handle = intercom_handle_call},
    {.name = "host.serve", .handle = intercom_handle_serve},
    {.name = "host.report", .handle = reports_handle_report},
    {.name = "host.reports", .handle = reports_handle_list},
    SCHEMA_QUERIES(QUERY)};
#undef QUERY

const struct rpc_method *request_method(struct slice name)
{
    for (size_t i = 0; i < sizeof methods / sizeof methods[0]; i++) {
        if (slice_is_text(name, methods[i].name)) {
            return &methods[i];
        }
    }
    return NULL;
}

/* Returns true if a name from a client can be shown in an error: only short printable ones can. */
static bool is_plain(struct slice name)
{
    if (name.size == 0 || name.size > LIMIT_ID_BYTES) {
        return false;
    }
    for (size_t i = 0; i < name.size; i++) {
        if (name.data[i] <= ' ' || name.data[i] > '~') {
            return false;
        }
    }
    return true;
}

static void refuse_method(struct rpc_request *request, struct slice name)
{
    struct answer_error error;
    answer_error_set(
        &error, CONCLAVE_UNKNOWN_METHOD,
        "there is no method \"%.*s\" here: see \"Methods\" in docs/reference/PROTOCOL.md",
        is_plain(name) ? (int)name.size : 3, is_plain(name) ? (const char *)name.data : "...");
    if (is_plain(name)) {
        answer_error_add_text(&error, "method", name);
    }
    answer_refuse(request, &error);
}

/* Limits the requests in progress on a connection, including this one. If there are too many,
 * answers the request and returns false. */
static bool check_queue(struct rpc_request *request)
{
    struct answer_error error;
    const struct rpc_connection *connection = request->connection;
    if (connection->under_way > LIMIT_CONNECTION_QUEUE) {
        answer_error_set(&error, CONCLAVE_BUSY,
                         "%u requests are under way on this connection already: wait for answers",
                         LIMIT_CONNECTION_QUEUE);
        answer_error_add_u64(&error, "limit", LIMIT_CONNECTION_QUEUE);
    } else if (connection->queue_bytes > LIMIT_CONNECTION_QUEUE_BYTES) {
        answer_error_set(&error, CONCLAVE_BUSY,
                         "requests of %u bytes are under way on this connection already: wait for "
                         "answers",
                         LIMIT_CONNECTION_QUEUE_BYTES);
        answer_error_add_u64(&error, "limit", LIMIT_CONNECTION_QUEUE_BYTES);
    } else {
        return true;
    }
    answer_refuse(request, &error);
    return false;
}

/* Handles a message of a wrong shape. Closes the connection, because the client seems to use
 * another protocol. */
static void refuse_shape(struct rpc_request *request, const struct codec_error *error)
{
    struct rpc *rpc = request->rpc;
    struct rpc_connection *connection = request->connection;
    struct slice message = slice_of(request->message, request->message_size);
    struct answer_error refusal;
    answer_error_set(&refusal, CONCLAVE_BAD_REQUEST, "%s: the connection is closed", error->text);
    uint32_t message_id;
    if (rpc_message_peek_id(message, &message_id)) {
        answer_refusal(rpc, connection, message_id, &refusal);
    }
    request_close(request);
    session_end(rpc, connection);
}

bool request_check_part(struct rpc_request *request)
{
    const char *refusal = view_refusal(request->rpc);
    if (refusal[0] == '\0') {
        return true;
    }
    struct answer_error error;
    answer_error_set(&error, CONCLAVE_NO_LEADER,
                     "this node takes no part in the cluster (%s): ask another one", refusal);
    answer_refuse(request, &error);
    return false;
}

void request_handle(struct rpc_request *request)
{
    ASSERT(request != NULL && request->connection != NULL);
    struct rpc *rpc = request->rpc;
    struct rpc_message message;
    struct codec_error error;
    if (rpc_message_decode(&request->tree.root, &message, &error) != CONCLAVE_OK) {
        refuse_shape(request, &error);
        return;
    }
    request->message_id = message.message_id;
    if (!rate_limit_admit(request) || !check_queue(request)) {
        return;
    }
    if (rpc->stopping) {
        answer_refuse_code(request, CONCLAVE_SHUTTING_DOWN,
                           "the node is stopping: send the request to another node");
        return;
    }
    const msgpack_object *items;
    uint32_t count;
    if (codec_get_array(message.params, 1, 1, &items, &count) != CONCLAVE_OK ||
        items[0].type != MSGPACK_OBJECT_MAP) {
        answer_refuse_code(request, CONCLAVE_BAD_REQUEST,
                           "params must be an array with exactly one map (it may be empty)");
        return;
    }
    request->params = &items[0];
    request->method = request_method(message.method);
    if (request->method == NULL) {
        refuse_method(request, message.method);
        return;
    }
    if (access_check(request)) {
        request->method->handle(request);
    }
}

/* Measures how long the request has waited in its stage. */
static void count_stage(struct rpc_request *request)
{
    static const enum rpc_stage stages[REQUEST_STAGES] = {[REQUEST_AUTHOR] = RPC_STAGE_AUTHOR,
                                                          [REQUEST_VERIFY] = RPC_STAGE_VERIFY,
                                                          [REQUEST_DECIDE] = RPC_STAGE_DECIDE,
                                                          [REQUEST_READ] = RPC_STAGE_READ};
    struct rpc *rpc = request->rpc;
    if (request->stage == REQUEST_FINAL || request->stage == REQUEST_PROOFS) {
        return; /* these waits have no histogram */
    }
    metric_observe(&rpc->metrics.stage_us[stages[request->stage]],
                   rpc_now_us(rpc) - request->stage_us);
}

void request_resume(struct rpc_request *request)
{
    ASSERT(request != NULL);
    count_stage(request);
    if (request->connection == NULL) {
        request_close(request); /* the connection is closed */
        return;
    }
    switch (request->stage) {
    case REQUEST_AUTHOR:
        author_readable(request);
        return;
    case REQUEST_VERIFY:
        author_verified(request);
        return;
    case REQUEST_PROOFS:
        hidden_proofs_checked(request);
        return;
    case REQUEST_DECIDE:
        submit_decided(request);
        return;
    case REQUEST_READ:
        query_readable(request);
        return;
    case REQUEST_FINAL:
        query_final(request);
        return;
    case REQUEST_NEW:
    case REQUEST_HOST:
    case REQUEST_STAGES:
        break;
    }
    UNREACHABLE("stage of a request that waited");
}

bool request_decode_wait(struct rpc_request *request, bool *stale)
{
    ASSERT(request != NULL && request->params != NULL);
    struct wait_params {
        uint64_t timeout_ms;
        bool stale;
    } params = {.timeout_ms = STATE_TIMEOUT_DEFAULT_MS};
    static const struct codec_field fields[] = {
        {"timeout_ms", CODEC_U64, false, offsetof(struct wait_params, timeout_ms), 1,
         LIMIT_REQUEST_TIMEOUT_MS},
        {"stale", CODEC_BOOL, false, offsetof(struct wait_params, stale), 0, 0},
    };
    struct codec_error error;
    /* `stale` is last, so that methods without it can skip it */
    size_t field_count = stale != NULL ? 2 : 1;
    if (codec_decode_map(request->params, fields, field_count, false, &params, &error) !=
        CONCLAVE_OK) {
        answer_refuse_code(request, CONCLAVE_BAD_REQUEST, error.text);
        return false;
    }
    request->timeout_ms = params.timeout_ms;
    request->deadline_ms = rpc_now_ms(request->rpc) + params.timeout_ms;
    if (stale != NULL) {
        *stale = params.stale;
    }
    return true;
}
