/* A request to check the proofs of a secret ballot. The RPC server passes it to its host, which may
 * run it on any thread. */
#ifndef RPC_PROOF_CHECK_H
#define RPC_PROOF_CHECK_H

#include <conclave/codes.h>

#include "common/base/slice.h"

/* The requester owns all memory. */
struct proof_check {
    struct slice terms; /* of the poll, packed (common/hidden/terms.h) */
    struct slice member;
    struct slice ballot;
    enum conclave_code code; /* the result: OK, NOT_PROVEN, or a failure such as NO_MEMORY */
};

/* Checks the proofs, and sets `code`. */
void proof_check_run(struct proof_check *check);

#endif
