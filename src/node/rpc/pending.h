/* Requests in progress, from their arrival to their answer, found by token. */
#ifndef RPC_PENDING_H
#define RPC_PENDING_H

#include "node/rpc/state.h"

/* Creates a request on a connection, with a parsed copy of the message, which must be complete
 * (codec_scan). The request does not count against the limits of waiting requests until
 * request_wait. Errors: NO_MEMORY, BAD_REQUEST (malformed). */
enum conclave_code request_open(struct rpc *rpc, struct rpc_connection *connection,
                                struct slice message, struct rpc_request **request) MUST_USE;

/* Frees a request and everything it holds. It must not be in the queue of ready requests. */
void request_close(struct rpc_request *request);

/* Frees the memory kept for new requests. All requests must have ended. */
void requests_close(struct rpc *rpc);

/* Detaches a request from a closing connection. The request ends when its pending operation
 * returns. */
void request_detach(struct rpc_request *request);

/* Moves a request to a stage that waits. The first call gives it a token. Returns BUSY, without
 * changes, if too many requests wait. */
enum conclave_code request_wait(struct rpc_request *request, enum request_stage stage) MUST_USE;

/* Sets the outcome of the operation that a request waits for, and queues the request for
 * rpc_run. */
void request_ready(struct rpc_request *request, enum conclave_code outcome);

/* Removes the first request from the queue of ready requests. Returns NULL if the queue is
 * empty. */
struct rpc_request *request_next_ready(struct rpc *rpc);

/* Returns the request with this token, or NULL. */
struct rpc_request *request_find(struct rpc *rpc, uint64_t token);

#endif
