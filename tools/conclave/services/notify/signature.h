/* Signs webhooks as Standard Webhooks 1.0.0 says, section "Signature scheme":
 * https://github.com/standard-webhooks/standard-webhooks/blob/main/spec/standard-webhooks.md */
#ifndef NOTIFY_SIGNATURE_H
#define NOTIFY_SIGNATURE_H

#include <stdint.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

#define SIGNATURE_SECRET_MIN 24u
#define SIGNATURE_SECRET_MAX 64u
#define SIGNATURE_BYTES      48u /* "v1,", 44 characters of base64, and a NUL */

struct signature_secret {
    uint8_t bytes[SIGNATURE_SECRET_MAX];
    size_t size;
};

/* Parses a secret: "whsec_" and 24 to 64 bytes in base64. Ignores white space at the end. */
bool signature_parse_secret(struct slice text, struct signature_secret *secret) MUST_USE;

/* Signs an attempt to deliver `body` at `seconds` since 1970. */
void signature_make(const struct signature_secret *secret, const char *id, uint64_t seconds,
                    struct slice body, char signature[SIGNATURE_BYTES]);

#endif
