/* Passes a message to its method: checks shape and limits, and continues the request after each
 * wait. */
#ifndef API_REQUEST_H
#define API_REQUEST_H

#include "node/rpc/state.h"

/* Checks a new request and passes it to its method. The request is then answered or waits. A wrong
 * shape ends its connection. */
void request_handle(struct api_request *request);

/* Continues a request after a wait. `outcome` and the results must be set. */
void request_resume(struct api_request *request);

/* Returns the method with this name, or NULL. */
const struct api_method *request_method(struct slice name);

/* Refuses a request that needs other nodes if they refuse this node (api_security), and returns
 * false. Such a request would get no answer. */
bool request_check_part(struct api_request *request) MUST_USE;

/* Decodes the parameters that all waiting methods share, and sets the deadline. If they are wrong,
 * refuses and frees the request, and returns false. `stale` may be NULL. */
bool request_decode_wait(struct api_request *request, bool *stale) MUST_USE;

#endif
