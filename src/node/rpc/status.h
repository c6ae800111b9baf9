/* Answers `status`, this node's own view. docs/reference/PROTOCOL.md, "Shapes", describes it. */
#ifndef RPC_STATUS_H
#define RPC_STATUS_H

#include "node/rpc/state.h"

void status_handle(struct rpc_request *request);

#endif
