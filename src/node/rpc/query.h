/* Answers queries: after a linearizable read, or directly if the client asks for stale data.
 * docs/reference/PROTOCOL.md, "Methods", describes them. */
#ifndef RPC_QUERY_H
#define RPC_QUERY_H

#include "node/rpc/state.h"

void query_handle(struct rpc_request *request);

/* Continues after the linearizable read. */
void query_readable(struct rpc_request *request);

/* Continues when a final checkpoint exists, or the wait has failed. */
void query_final(struct rpc_request *request);

#endif
