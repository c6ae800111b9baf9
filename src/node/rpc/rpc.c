/* The functions of the RPC server that its host calls. */
#include "node/rpc/rpc.h"

#include "node/rpc/access.h"
#include "node/rpc/answer.h"
#include "node/rpc/pending.h"
#include "node/rpc/rate_limit.h"
#include "node/rpc/request.h"
#include "node/rpc/session.h"
#include "node/rpc/watch.h"
#include "common/base/memory.h"

static const struct rpc_replica_operations replica_operations = {
    .status = replica_status,
    .submit = replica_submit,
    .read = replica_read,
    .query = replica_query,
    .await_receipt = replica_await_receipt,
    .author = replica_author,
    .reply = replica_reply,
    .screen = replica_screen,
    .screen_hidden = replica_screen_hidden,
    .reads_public = replica_reads_public,
    .gateway_reported = replica_gateway_reported,
};

enum conclave_code rpc_open(const struct rpc_config *config, struct rpc **rpc)
{
    ASSERT(config != NULL && rpc != NULL);
    ASSERT(config->clock != NULL && config->host != NULL && config->version != NULL);
    struct rpc *opened = memory_allocate_zeroed(1, sizeof *opened);
    if (opened == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    opened->replica = config->replica;
    opened->operations = config->operations != NULL ? config->operations : &replica_operations;
    opened->clock = config->clock;
    opened->host = config->host;
    opened->version = config->version;
    opened->data_dir = config->data_dir != NULL ? config->data_dir : "its data";
    rpc_metrics_init(&opened->metrics);
    opened->access_generation = 1; /* invalidates everything cached, which is generation 0 */
    opened->opened_at_ms = rpc_look_us(opened) / 1000;
    (void)reports_expect(&opened->reports, config->services != NULL ? config->services : "",
                         opened->opened_at_ms);
    buffer_init(&opened->answer, LIMIT_ANSWER_BYTES);
    buffer_init(&opened->events, LIMIT_CONNECTION_OUTPUT_BYTES);
    buffer_init(&opened->refusal, ANSWER_REFUSAL_BYTES);
    if (buffer_reserve(&opened->refusal, ANSWER_REFUSAL_BYTES) == NULL ||
        rate_limit_open(opened, &config->limits) != CONCLAVE_OK) {
        buffer_close(&opened->refusal);
        memory_free(opened);
        return CONCLAVE_NO_MEMORY;
    }
    *rpc = opened;
    return CONCLAVE_OK;
}

void rpc_close(struct rpc *rpc)
{
    if (rpc == NULL) {
        return;
    }
    while (request_next_ready(rpc) != NULL) {
        /* only empty the queue; the table still has the request */
    }
    for (size_t i = 0; i < STATE_CONNECTION_BUCKETS; i++) {
        while (rpc->connections[i] != NULL) {
            session_close(rpc, rpc->connections[i]);
        }
    }
    for (size_t i = 0; i < STATE_REQUEST_BUCKETS; i++) {
        while (rpc->requests[i] != NULL) {
            request_close(rpc->requests[i]);
        }
    }
    requests_close(rpc);
    ASSERT(rpc->connection_count == 0 && rpc_requests_in_flight(rpc) == 0);
    buffer_close(&rpc->refusal);
    buffer_close(&rpc->events);
    buffer_close(&rpc->answer);
    rate_limit_close(rpc);
    memory_free(rpc);
}

enum conclave_code rpc_connection_opened(struct rpc *rpc, uint64_t connection_id)
{
    ASSERT(rpc != NULL);
    (void)rpc_look_us(rpc);
    return session_open(rpc, connection_id);
}

void rpc_connection_received(struct rpc *rpc, uint64_t connection_id, struct slice bytes)
{
    struct rpc_connection *connection = session_find(rpc, connection_id);
    ASSERT(connection != NULL);
    (void)rpc_look_us(rpc);
    session_receive(rpc, connection, bytes);
}

void rpc_connection_closed(struct rpc *rpc, uint64_t connection_id)
{
    struct rpc_connection *connection = session_find(rpc, connection_id);
    ASSERT(connection != NULL);
    session_close(rpc, connection);
}

void rpc_verified(struct rpc *rpc, struct auth_verification *verification)
{
    ASSERT(rpc != NULL && verification != NULL);
    struct rpc_request *request =
        (struct rpc_request *)((char *)verification - offsetof(struct rpc_request, verification));
    ASSERT(request->rpc == rpc && request->stage == REQUEST_VERIFY);
    request_ready(request, CONCLAVE_OK);
}

void rpc_decided(struct rpc *rpc, uint64_t token, enum conclave_code code, struct slice reply)
{
    struct rpc_request *request = request_find(rpc, token);
    ASSERT(request != NULL && request->stage == REQUEST_DECIDE);
    ASSERT(code != CONCLAVE_OK || reply.size > 0);
    bool told = code == CONCLAVE_OK || (code == CONCLAVE_NOT_SUPPORTED && reply.size > 0);
    if (told && request->connection != NULL) {
        request->reply = memory_allocate(reply.size);
        if (request->reply != NULL) {
            memcpy(request->reply, reply.data, reply.size);
            request->reply_size = reply.size;
        } else {
            request->reply_lost = true;
        }
    }
    request_ready(request, code);
}

void rpc_readable(struct rpc *rpc, uint64_t token, enum conclave_code code)
{
    struct rpc_request *request = request_find(rpc, token);
    ASSERT(request != NULL);
    ASSERT(request->stage == REQUEST_AUTHOR || request->stage == REQUEST_READ ||
           request->stage == REQUEST_FINAL);
    request_ready(request, code);
}

void rpc_event(struct rpc *rpc, struct slice event)
{
    access_event(rpc, event);
    watch_event(rpc, event);
}

void rpc_run(struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    (void)rpc_look_us(rpc);
    rate_limit_end_turn(rpc); /* received data may have begun a turn; the work below gets its own */
    rate_limit_sweep(rpc);
    rate_limit_release(rpc);
    /* The loop ends, because a request returns at most once for each stage, and new requests come
     * only from the connections' bounded input. */
    bool both = true;
    while (both && !rate_limit_turn_is_over(rpc)) {
        struct rpc_request *request = request_next_ready(rpc);
        struct rpc_connection *connection = rate_limit_next(rpc);
        if (request != NULL) {
            request_resume(request);
        }
        if (connection != NULL) {
            session_resume(rpc, connection);
        }
        both = request != NULL || connection != NULL;
        (void)rpc_look_us(rpc);
    }
    rate_limit_end_work(rpc);
    intercom_run(rpc);
    watch_flush(rpc);
}

void rpc_stop(struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    rpc->stopping = true;
}

const struct rpc_metrics *rpc_metrics(const struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    return &rpc->metrics;
}

uint64_t rpc_connection_count(const struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    return rpc->connection_count;
}

uint64_t rpc_commands_in_flight(const struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    return rpc->commands_under_way;
}

uint64_t rpc_requests_in_flight(const struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    return rpc->commands_under_way + rpc->reads_under_way;
}

uint64_t rpc_time_left_ms(const struct rpc_request *request)
{
    ASSERT(request != NULL);
    uint64_t now_ms = rpc_now_ms(request->rpc);
    return request->deadline_ms > now_ms ? request->deadline_ms - now_ms : 0;
}
