/* See derived_key.h. Debian's libsodium has HMAC but no HKDF, whose first block is two HMACs. */
#include "common/auth/derived_key.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

void auth_key_derive(struct auth_key *key, const char *purpose, struct slice secret)
{
    static const uint8_t no_salt[crypto_auth_hmacsha256_KEYBYTES];
    uint8_t extracted[crypto_auth_hmacsha256_BYTES];
    uint8_t seed[crypto_auth_hmacsha256_BYTES];
    char info[32];
    int size = snprintf(info, sizeof info, "conclave %s v1\x01", purpose); /* 1: the first block */
    ASSERT(size > 0 && (size_t)size < sizeof info && secret.size > 0);
    crypto_auth_hmacsha256(extracted, secret.data, secret.size, no_salt);
    crypto_auth_hmacsha256(seed, (const uint8_t *)info, strlen(info), extracted);
    auth_key_from_seed(key, seed);
    sodium_memzero(extracted, sizeof extracted);
    sodium_memzero(seed, sizeof seed);
}
