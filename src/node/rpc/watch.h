/* Watchers: connections that receive events. docs/reference/PROTOCOL.md, `watch` and "Events",
 * describes them. */
#ifndef RPC_WATCH_H
#define RPC_WATCH_H

#include "node/rpc/state.h"

void watch_handle(struct rpc_request *request);

/* Ends the watch of a connection, if it has one. */
void watch_leave(struct rpc *rpc, struct rpc_connection *connection);

/* Queues an event, a packed map, for the current watchers. If there is no memory, the next
 * watch_flush disconnects them, because they could not notice a missing event. */
void watch_event(struct rpc *rpc, struct slice event);

/* Sends the queued events to every watcher. */
void watch_flush(struct rpc *rpc);

#endif
