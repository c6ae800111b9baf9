/* Answers `prove`, by which a member signs the challenge of `hello` to get a session.
 * docs/reference/PROTOCOL.md, "Sessions", describes it. */
#ifndef RPC_PROVE_H
#define RPC_PROVE_H

#include "node/rpc/state.h"

void prove_handle(struct rpc_request *request);

/* Continue after the signature check (author.h). */
void prove_checked(struct rpc_request *request, enum author_key key);
void prove_failed(struct rpc_request *request, enum conclave_code code);

#endif
