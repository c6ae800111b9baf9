/* Decodes base64url without padding (RFC 4648, section 5), for public data in bulk. libsodium's
 * decoder is for secrets: it takes constant time, and is much slower. */
#ifndef JSON_BASE64URL_H
#define JSON_BASE64URL_H

#include "common/base/buffer.h"

/* Appends the decoded bytes. Accepts only the canonical encoding. Returns false for any other text,
 * or if appending fails, which sets bytes->status. */
bool base64url_decode(struct slice text, struct buffer *bytes) MUST_USE;

#endif
