/* Keys and signatures (Ed25519, RFC 8032) and SHA-256, with libsodium. key_file.h has the key
 * files. */
#ifndef AUTH_AUTH_H
#define AUTH_AUTH_H

#include <conclave/codes.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

#define AUTH_PUBLIC_KEY_BYTES 32u
#define AUTH_SECRET_KEY_BYTES 64u /* in libsodium's form: seed and public key */
#define AUTH_SIGNATURE_BYTES  64u
#define AUTH_SHA256_BYTES     32u
#define AUTH_CLUSTER_ID_BYTES 16u

/* A member's key pair. Call auth_key_wipe before it goes out of scope. */
struct auth_key {
    uint8_t public_key[AUTH_PUBLIC_KEY_BYTES];
    uint8_t secret_key[AUTH_SECRET_KEY_BYTES];
};

/* Initialises libsodium. Call it once for each process, before all other functions. Returns
 * INTERNAL on failure. */
enum conclave_code auth_init(void) MUST_USE;

/* Create a key from random numbers of the system, or from a 32-byte seed. */
void auth_key_generate(struct auth_key *key);
void auth_key_from_seed(struct auth_key *key, const uint8_t seed[32]);
void auth_key_wipe(struct auth_key *key);

void auth_sign(const struct auth_key *key, struct slice message,
               uint8_t signature[AUTH_SIGNATURE_BYTES]);

/* Returns true if libsodium accepts the signature. Other libraries judge edge cases differently, so
 * that an accepted ballot could fail in an audit. fast_verify.h explains the one shortcut. */
bool auth_verify(const uint8_t public_key[AUTH_PUBLIC_KEY_BYTES], struct slice message,
                 const uint8_t signature[AUTH_SIGNATURE_BYTES]);

void auth_sha256(struct slice message, uint8_t digest[AUTH_SHA256_BYTES]);

/* Computes the cluster id: the first bytes of the SHA-256 of the genesis envelope. */
void auth_cluster_id(struct slice genesis_envelope, uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES]);

/* Returns the public key with which a secret key ends. */
static inline struct slice auth_public_key_in(const uint8_t secret_key[AUTH_SECRET_KEY_BYTES])
{
    return slice_of(secret_key + AUTH_SECRET_KEY_BYTES - AUTH_PUBLIC_KEY_BYTES,
                    AUTH_PUBLIC_KEY_BYTES);
}

/* Convert public keys to text and back: "ed25519:" and base64url without padding (51 bytes and a
 * NUL). auth_public_key_parse returns BAD_REQUEST for any other form. */
#define AUTH_PUBLIC_KEY_TEXT_BYTES 52u
void auth_public_key_text(const uint8_t public_key[AUTH_PUBLIC_KEY_BYTES],
                          char text[AUTH_PUBLIC_KEY_TEXT_BYTES]);
/* Decodes exactly 32 bytes of base64url without padding. */
bool auth_decode_32_bytes(const char *text, size_t size, uint8_t bytes[32]);

enum conclave_code auth_public_key_parse(const char *text,
                                         uint8_t public_key[AUTH_PUBLIC_KEY_BYTES]) MUST_USE;

#endif
