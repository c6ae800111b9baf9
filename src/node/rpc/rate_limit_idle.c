/* Implements the handling of idle connections described in rate_limit.h. */
#include "node/rpc/answer.h"
#include "node/rpc/rate_limit.h"
#include "common/codec/rpc_message.h"
#include "node/rpc/session.h"
#include "common/base/logger.h"

#define SWEEP_MS          1000u
#define INPUT_USUAL_BYTES 65536u
/* Number of connections by which the limit may be exceeded while evicted ones are still closing. */
#define CLOSING_MAX         48u
#define LOOKED_AT_FOR_SPACE 64u

static void unlink_idle(struct rpc *rpc, struct rpc_connection *connection)
{
    if (connection->idle_previous != NULL) {
        connection->idle_previous->idle_next = connection->idle_next;
    } else {
        rpc->idle_first = connection->idle_next;
    }
    if (connection->idle_next != NULL) {
        connection->idle_next->idle_previous = connection->idle_previous;
    } else {
        rpc->idle_last = connection->idle_previous;
    }
    connection->idle_next = connection->idle_previous = NULL;
}

static void link_idle(struct rpc *rpc, struct rpc_connection *connection)
{
    connection->idle_previous = rpc->idle_last;
    if (rpc->idle_last != NULL) {
        rpc->idle_last->idle_next = connection;
    } else {
        rpc->idle_first = connection;
    }
    rpc->idle_last = connection;
}

/* Returns true if the connection has no request in progress, does not watch, and is not held. */
static bool is_idle(const struct rpc_connection *connection)
{
    return connection->under_way == 0 && !connection->watching && connection->hold == HOLD_NONE;
}

static void end(struct rpc *rpc, struct rpc_connection *connection, const char *why)
{
    LOG_DEBUG("a client's connection is closed", FIELD_U64("connection", connection->id),
              FIELD_TEXT("why", why));
    session_end(rpc, connection);
}

/* Closes the connection that was idle longest. */
static bool close_longest_idle(struct rpc *rpc, uint64_t now_ms)
{
    struct rpc_connection *at = rpc->idle_first;
    for (unsigned i = 0; at != NULL && i < LOOKED_AT_FOR_SPACE; i++) {
        if (now_ms - at->active_ms < LIMIT_IDLE_LEAST_MS) {
            return false; /* the following ones were active even later */
        }
        if (is_idle(at)) {
            end(rpc, at, "closed for a new connection");
            return true;
        }
        at = at->idle_next;
    }
    return false;
}

/* Closes the oldest connection that never sent a request. */
static void close_oldest_silent(struct rpc *rpc)
{
    for (struct rpc_connection *at = rpc->idle_first; at != NULL; at = at->idle_next) {
        if (!at->asked) {
            end(rpc, at, "too many connections without a request");
            return;
        }
    }
}

enum conclave_code rate_limit_enter(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(rpc != NULL && connection != NULL);
    uint64_t now_ms = rpc_now_ms(rpc);
    ASSERT(rpc->connection_count >= rpc->closing_count);
    if (rpc->connection_count - rpc->closing_count >= rpc->limits.connections &&
        (rpc->closing_count >= CLOSING_MAX || rpc->limits.idle_ms == 0 ||
         !close_longest_idle(rpc, now_ms))) {
        return CONCLAVE_BUSY;
    }
    if (rpc->limits.silent_ms > 0 && rpc->silent_count >= LIMIT_SILENT) {
        close_oldest_silent(rpc);
    }
    connection->active_ms = now_ms;
    link_idle(rpc, connection);
    rpc->silent_count++;
    return CONCLAVE_OK;
}

void rate_limit_leave(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(rpc != NULL && connection != NULL);
    unlink_idle(rpc, connection);
    if (!connection->asked) {
        ASSERT(rpc->silent_count > 0);
        rpc->silent_count--;
    }
}

void rate_limit_received(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(rpc != NULL && connection != NULL && !connection->closing);
    if (!connection->asked) {
        connection->asked = true;
        rpc->silent_count--;
    }
    connection->active_ms = rpc_now_ms(rpc);
    if (rpc->idle_last != connection) {
        unlink_idle(rpc, connection);
        link_idle(rpc, connection);
    }
}

bool rate_limit_count_input(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(rpc != NULL && connection != NULL);
    size_t capacity = connection->input.capacity;
    size_t counted = capacity > INPUT_USUAL_BYTES ? capacity : 0;
    ASSERT(rpc->input_bytes >= connection->input_counted);
    rpc->input_bytes = rpc->input_bytes - connection->input_counted + counted;
    connection->input_counted = counted;
    return counted == 0 || rpc->input_bytes <= LIMIT_INPUT_BYTES;
}

static void end_slow(struct rpc *rpc, struct rpc_connection *connection)
{
    uint32_t message_id;
    if (rpc_message_peek_id(buffer_slice(&connection->input), &message_id)) {
        struct answer_error error;
        answer_error_set(&error, CONCLAVE_BAD_REQUEST,
                         "the message was not complete within %u ms: the connection is closed",
                         (unsigned)rpc->limits.message_ms);
        answer_error_add_u64(&error, "limit", rpc->limits.message_ms);
        answer_refusal(rpc, connection, message_id, &error);
    }
    end(rpc, connection, "incomplete message");
}

static void check_timeouts(struct rpc *rpc, struct rpc_connection *connection, uint64_t now_ms)
{
    const struct rpc_limits *limits = &rpc->limits;
    uint64_t idle_ms = now_ms - connection->active_ms;
    if (limits->message_ms > 0 && connection->input.size > 0 && connection->hold == HOLD_NONE &&
        now_ms - connection->message_ms >= limits->message_ms) {
        end_slow(rpc, connection);
    } else if (limits->silent_ms > 0 && !connection->asked && connection->input.size == 0 &&
               connection->hold == HOLD_NONE && idle_ms >= limits->silent_ms) {
        end(rpc, connection, "it said nothing");
    } else if (limits->idle_ms > 0 && is_idle(connection) && idle_ms >= limits->idle_ms) {
        end(rpc, connection, "it was idle");
    }
}

void rate_limit_sweep(struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    uint64_t now_ms = rpc_now_ms(rpc);
    if (now_ms - rpc->swept_ms < SWEEP_MS) {
        return;
    }
    rpc->swept_ms = now_ms;
    struct rpc_connection *at = rpc->idle_first;
    while (at != NULL) {
        struct rpc_connection *next = at->idle_next;
        check_timeouts(rpc, at, now_ms);
        at = next;
    }
}
