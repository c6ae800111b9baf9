/* Answers queries: after a linearizable read, or directly if the client asks for stale data.
 * docs/reference/PROTOCOL.md, "Methods", describes them. */
#ifndef API_QUERY_H
#define API_QUERY_H

#include "node/rpc/state.h"

void query_handle(struct api_request *request);

/* Continues after the linearizable read. */
void query_readable(struct api_request *request);

/* Continues when a final checkpoint exists, or the wait has failed. */
void query_final(struct api_request *request);

#endif
