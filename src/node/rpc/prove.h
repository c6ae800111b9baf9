/* Answers `prove`, by which a member signs the challenge of `hello` to get a session.
 * docs/reference/PROTOCOL.md, "Sessions", describes it. */
#ifndef API_PROVE_H
#define API_PROVE_H

#include "node/rpc/state.h"

void prove_handle(struct api_request *request);

/* Continue after the signature check (author.h). */
void prove_checked(struct api_request *request, enum author_key key);
void prove_failed(struct api_request *request, enum conclave_code code);

#endif
