/* A dummy public key, which keeps the time of a signature check the same for unknown authors. */
#ifndef AUTH_DUMMY_KEY_H
#define AUTH_DUMMY_KEY_H

#include "common/auth/auth.h"

/* A public key whose secret key nobody knows: the point to which edwards25519_XMD:SHA-512_ELL2_RO_
 * hashes the empty string (RFC 9380, J.5.1). A signature by an unknown author is verified against
 * it, which takes as long as with a member's key. So strangers cannot tell from the response time
 * who is a member. */
extern const uint8_t auth_dummy_key[AUTH_PUBLIC_KEY_BYTES];

#endif
