/* See signature.h. */
#include "services/notify/signature.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

bool signature_parse_secret(struct slice text, struct signature_secret *secret)
{
    ASSERT(secret != NULL);
    static const char prefix[] = "whsec_";
    const size_t prefix_size = sizeof prefix - 1;
    *secret = (struct signature_secret){.size = 0};
    while (text.size > 0 && strchr(" \t\r\n", text.data[text.size - 1]) != NULL) {
        text.size--;
    }
    if (text.size <= prefix_size || memcmp(text.data, prefix, prefix_size) != 0) {
        return false;
    }
    size_t size = 0;
    bool valid = sodium_base642bin(secret->bytes, sizeof secret->bytes,
                                   (const char *)text.data + prefix_size, text.size - prefix_size,
                                   NULL, &size, NULL, sodium_base64_VARIANT_ORIGINAL) == 0 &&
                 size >= SIGNATURE_SECRET_MIN;
    secret->size = valid ? size : 0;
    return valid;
}

void signature_make(const struct signature_secret *secret, const char *id, uint64_t seconds,
                    struct slice body, char signature[SIGNATURE_BYTES])
{
    ASSERT(secret->size > 0 && id != NULL);
    crypto_auth_hmacsha256_state state;
    uint8_t hash[crypto_auth_hmacsha256_BYTES];
    char stamp[32];
    (void)snprintf(stamp, sizeof stamp, ".%" PRIu64 ".", seconds);
    crypto_auth_hmacsha256_init(&state, secret->bytes, secret->size);
    crypto_auth_hmacsha256_update(&state, (const uint8_t *)id, strlen(id));
    crypto_auth_hmacsha256_update(&state, (const uint8_t *)stamp, strlen(stamp));
    crypto_auth_hmacsha256_update(&state, body.data, body.size);
    crypto_auth_hmacsha256_final(&state, hash);
    memcpy(signature, "v1,", 3);
    (void)sodium_bin2base64(signature + 3, SIGNATURE_BYTES - 3, hash, sizeof hash,
                            sodium_base64_VARIANT_ORIGINAL);
}
