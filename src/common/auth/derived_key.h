/* Derives the key of a link, a passkey or a recovery code from its secret
 * (docs/reference/PROTOCOL.md, "Keys"). */
#ifndef AUTH_DERIVED_KEY_H
#define AUTH_DERIVED_KEY_H

#include "common/auth/auth.h"

/* Creates the key with the seed HKDF-SHA-256(secret, no salt, "conclave PURPOSE v1") of RFC 5869.
 * `purpose` is "link", "passkey" or "code". */
void auth_key_derive(struct auth_key *key, const char *purpose, struct slice secret);

#endif
