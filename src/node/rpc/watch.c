/* Sends events to watchers. Each event is packed once into a shared buffer, which is sent to all
 * watchers. */
#include "node/rpc/watch.h"

#include "node/rpc/access.h"
#include "node/rpc/answer.h"
#include "node/rpc/session.h"
#include "common/base/logger.h"
#include "common/codec/writer.h"

#define WATCH_TYPE_NOTIFICATION 2u

static void watch_join(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(!connection->watching && !connection->closing);
    connection->watching = true;
    connection->watch_previous = NULL;
    connection->watch_next = rpc->watchers;
    if (rpc->watchers != NULL) {
        rpc->watchers->watch_previous = connection;
    }
    rpc->watchers = connection;
    rpc->watcher_count++;
}

void watch_leave(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(rpc != NULL && connection != NULL);
    if (!connection->watching) {
        return;
    }
    if (connection->watch_previous != NULL) {
        connection->watch_previous->watch_next = connection->watch_next;
    } else {
        ASSERT(rpc->watchers == connection);
        rpc->watchers = connection->watch_next;
    }
    if (connection->watch_next != NULL) {
        connection->watch_next->watch_previous = connection->watch_previous;
    }
    connection->watching = false;
    ASSERT(rpc->watcher_count > 0);
    rpc->watcher_count--;
}

void watch_handle(struct rpc_request *request)
{
    ASSERT(request != NULL && request->connection != NULL);
    struct rpc *rpc = request->rpc;
    struct rpc_connection *connection = request->connection;
    if (!connection->watching && rpc->watcher_count >= LIMIT_WATCHERS) {
        struct answer_error error;
        answer_error_set(&error, CONCLAVE_BUSY,
                         "%u connections watch this node already: watch another node",
                         LIMIT_WATCHERS);
        answer_error_add_u64(&error, "limit", LIMIT_WATCHERS);
        answer_refuse(request, &error);
        return;
    }
    /* Send earlier events first, because the new watcher must not get them. */
    watch_flush(rpc);
    struct replica_status status;
    rpc->operations->status(rpc->replica, &status);
    struct buffer *answer = answer_start(request);
    struct codec_map map = codec_map_begin(answer);
    codec_write_text(answer, "index");
    codec_write_u64(answer, status.applied_index);
    codec_map_end(map);
    if (answer->status == CONCLAVE_OK && !connection->closing && !connection->watching) {
        watch_join(rpc, connection);
    }
    answer_finish(request);
}

void watch_event(struct rpc *rpc, struct slice event)
{
    ASSERT(rpc != NULL && event.size > 0);
    if (rpc->watcher_count == 0 || rpc->events_lost) {
        return;
    }
    struct buffer *events = &rpc->events;
    codec_write_array(events, 3);
    codec_write_u64(events, WATCH_TYPE_NOTIFICATION);
    codec_write_text(events, "event");
    codec_write_array(events, 1);
    codec_write_raw(events, event);
    rpc->events_lost = events->status != CONCLAVE_OK;
}

static void cut_off_watchers(struct rpc *rpc)
{
    LOG_WARN("events lost: watchers are disconnected", FIELD_U64("watchers", rpc->watcher_count));
    while (rpc->watchers != NULL) {
        session_end(rpc, rpc->watchers); /* also removes it from the list */
    }
}

void watch_flush(struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    access_check_watchers(rpc);
    if (rpc->events_lost) {
        cut_off_watchers(rpc);
    } else if (rpc->events.size > 0) {
        for (struct rpc_connection *watcher = rpc->watchers; watcher != NULL;
             watcher = watcher->watch_next) {
            rpc->host->send(rpc->host->context, watcher->id, buffer_slice(&rpc->events));
        }
    }
    rpc->events_lost = false;
    buffer_clear(&rpc->events);
}
