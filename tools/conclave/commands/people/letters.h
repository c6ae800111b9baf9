/* Values that people read aloud or type, in Crockford's base 32: recovery codes, the check letters
 * of a key, and ids that nobody chose. The web pages have the same (lib/letters.ts). */
#ifndef CONCLAVE_LETTERS_H
#define CONCLAVE_LETTERS_H

#include "client/answer/scope.h"
#include "common/auth/auth.h"

#define LETTERS_SECRET_BYTES 16u /* of a recovery code, and of a link */

/* Returns the secret and 12 check bits, as seven groups of four characters. */
const char *letters_code(struct scope *scope, const uint8_t secret[LETTERS_SECRET_BYTES]);

/* Reads a code in either case, with any hyphens and spaces. Returns NULL, or what is wrong. */
const char *letters_read_code(const char *text, uint8_t secret[LETTERS_SECRET_BYTES]) MUST_USE;

/* Returns the first 80 bits of a public key's hash, as four groups of four characters. */
const char *letters_check(struct scope *scope, const uint8_t key[AUTH_PUBLIC_KEY_BYTES]);

/* Returns true if `text` has the check letters of the key. It is read like a code. */
bool letters_match(const char *text, const uint8_t key[AUTH_PUBLIC_KEY_BYTES]);

/* Returns a random id for a member. */
const char *letters_new_id(struct scope *scope);

#endif
