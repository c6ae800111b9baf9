/* Passes a message to its method: checks shape and limits, and continues the request after each
 * wait. */
#ifndef RPC_REQUEST_H
#define RPC_REQUEST_H

#include "node/rpc/state.h"

/* Checks a new request and passes it to its method. The request is then answered or waits. A wrong
 * shape ends its connection. */
void request_handle(struct rpc_request *request);

/* Continues a request after a wait. `outcome` and the results must be set. */
void request_resume(struct rpc_request *request);

/* Returns the method with this name, or NULL. */
const struct rpc_method *request_method(struct slice name);

/* Returns true if the other nodes accept this node (rpc_security). Otherwise refuses the request
 * and returns false, because the request needs the other nodes and would never be answered. */
bool request_check_part(struct rpc_request *request) MUST_USE;

/* Decodes the parameters that all waiting methods share, and sets the deadline. If they are wrong,
 * refuses and frees the request, and returns false. `stale` may be NULL. */
bool request_decode_wait(struct rpc_request *request, bool *stale) MUST_USE;

#endif
