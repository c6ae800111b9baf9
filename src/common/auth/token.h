/* A join token: one word with which a host finds a cluster, recognizes it, and adds a node to it.
 *
 * The text is "conclave1_" and these bytes as base64url without padding (RFC 4648, section 5), so a
 * shell needs no quotes for it:
 *
 *    2  the size of the addresses in bytes, most significant byte first
 *   16  the cluster id
 *   32  the SHA-256 of the CA's public key (of its SubjectPublicKeyInfo, in DER)
 *   32  the seed of the token's Ed25519 key; the log has only the public key
 *    n  the client addresses of 1 to LIMIT_NODES nodes, separated by commas
 *    4  the first bytes of the SHA-256 of the cluster id, the hash, the seed and the addresses
 *
 * The size tells a truncated token from a mistyped one. tests/unit/support/token_vector.json has
 * an example.
 */
#ifndef AUTH_TOKEN_H
#define AUTH_TOKEN_H

#include <conclave/limits.h>

#include "common/auth/auth.h"

#define TOKEN_SEED_BYTES 32u
#define TOKEN_TEXT_BYTES 768u /* enough for the longest token and a NUL */
#define TOKEN_WHY_BYTES  160u

/* Call token_wipe before a token goes out of scope, because the seed is secret. */
struct token {
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    uint8_t ca_hash[AUTH_SHA256_BYTES];
    uint8_t seed[TOKEN_SEED_BYTES];
    unsigned address_count;
    char addresses[LIMIT_NODES][LIMIT_ADDRESS_BYTES + 1];
};

/* Writes the text. Returns BAD_VALUE if the token has no address, or if an address is empty or has
 * a comma, a space or a character that is not printable ASCII. */
enum conclave_code token_write(const struct token *token, char text[TOKEN_TEXT_BYTES]) MUST_USE;

/* Parses a token. Ignores white space anywhere, because mail programs
 * break long lines. Does not check that the addresses are HOST:PORT. Returns BAD_VALUE with a
 * sentence in `why` that names the cause and quotes nothing of the text. */
enum conclave_code token_parse(struct slice text, struct token *token, char why[TOKEN_WHY_BYTES])
    MUST_USE;

void token_wipe(struct token *token);

#endif
