/* Answers `hello`: identifies this node, and checks that it belongs to the cluster that the client
 * expects. */
#ifndef API_HELLO_H
#define API_HELLO_H

#include "node/rpc/state.h"

void hello_handle(struct api_request *request);

#endif
