/* A request to verify a signature. The RPC layer or the replica passes it to its host (the daemon
 * or the simulator), which may verify it on any thread. */
#ifndef AUTH_VERIFICATION_H
#define AUTH_VERIFICATION_H

#include "common/auth/auth.h"

/* The host calls auth_verify(public_key, message, signature), stores `valid`, and returns the
 * struct on the event loop. The requester owns the memory. */
struct auth_verification {
    uint8_t public_key[AUTH_PUBLIC_KEY_BYTES];
    struct slice message;
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    bool valid;
    struct auth_verification *next; /* links the requests in the host's queue */
};

#endif
