/* A dummy public key, which keeps the time of a signature check the same for unknown authors. */
#ifndef AUTH_DUMMY_KEY_H
#define AUTH_DUMMY_KEY_H

#include "common/auth/auth.h"

/* A public key without a known secret key: the point to which edwards25519_XMD:SHA-512_ELL2_RO_
 * hashes the empty string (RFC 9380, J.5.1). A check with it takes as long as one with a member's
 * key. So it stands in for missing keys where strangers must not learn who is a member. */
extern const uint8_t auth_dummy_key[AUTH_PUBLIC_KEY_BYTES];

#endif
