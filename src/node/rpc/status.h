/* Answers `status`, this node's own view. docs/reference/PROTOCOL.md, "Shapes", describes it. */
#ifndef API_STATUS_H
#define API_STATUS_H

#include "node/rpc/state.h"

void status_handle(struct api_request *request);

#endif
