/* POST rpc: carries one request of the nodes' protocol (docs/reference/PROTOCOL.md) and its
 * response, so that libconclave needs only the gateway's URL.
 *
 * The happy path is: decode the request -> `submit` goes to commands.h, and any other method passes
 * the access check of its rule and goes to rpc_read.h. Of the permitted methods, none has an answer
 * that depends on who asks, so the gateway's own session reveals nothing that the caller's would
 * not. The failure modes are: a body that is no request (400), a method that belongs to a
 * connection to a node (`not_supported`), and the refusals of access.h. */
#ifndef WEB_API_RPC_H
#define WEB_API_RPC_H

#include "server/gateway.h"

void rpc_answer(struct gateway *gateway, struct http_request *request);

#endif
