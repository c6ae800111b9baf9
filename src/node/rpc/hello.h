/* Answers `hello`: identifies this node, and checks that it belongs to the cluster that the client
 * expects. */
#ifndef RPC_HELLO_H
#define RPC_HELLO_H

#include "node/rpc/state.h"

void hello_handle(struct rpc_request *request);

#endif
