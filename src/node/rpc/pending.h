/* Requests in progress, from their arrival to their answer, found by token. */
#ifndef API_PENDING_H
#define API_PENDING_H

#include "node/rpc/state.h"

/* Creates a request on a connection, with a parsed copy of the message, which must be complete
 * (codec_scan). The request is not counted yet. Errors: NO_MEMORY, BAD_REQUEST (malformed). */
enum conclave_code request_open(struct api *api, struct api_connection *connection,
                                struct slice message, struct api_request **request) MUST_USE;

/* Frees a request and everything it holds. It must not be in the queue of ready requests. */
void request_close(struct api_request *request);

/* Frees the memory kept for new requests. All requests must have ended. */
void requests_close(struct api *api);

/* Detaches a request from a closing connection. The request ends when its pending operation
 * returns. */
void request_detach(struct api_request *request);

/* Moves a request to a stage that waits. The first call gives it a token. Returns BUSY, without
 * changes, if too many requests wait. */
enum conclave_code request_wait(struct api_request *request, enum request_stage stage) MUST_USE;

/* Sets the outcome of the operation that a request waits for, and queues the request for
 * api_run. */
void request_ready(struct api_request *request, enum conclave_code outcome);

/* Removes the first request from the queue of ready requests. Returns NULL if the queue is
 * empty. */
struct api_request *request_next_ready(struct api *api);

/* Returns the request with this token, or NULL. */
struct api_request *request_find(struct api *api, uint64_t token);

#endif
