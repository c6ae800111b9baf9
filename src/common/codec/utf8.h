/* Validates and decodes UTF-8 (RFC 3629, section 4): no overlong forms, no surrogates, nothing
 * above U+10FFFF. */
#ifndef CODEC_UTF8_H
#define CODEC_UTF8_H

#include "common/base/slice.h"

bool codec_utf8_valid(struct slice text);

/* Removes an incomplete character from the end of valid UTF-8 that was cut at any byte. */
struct slice codec_utf8_whole(struct slice text);

/* Decodes the first character of `text`. Returns its size in bytes, or 0 if there is none. */
size_t codec_utf8_decode(struct slice text, uint32_t *code_point);

/* Returns whether every byte is below 0x80. Check this before libsodium decodes base64, because it
 * accepts some other bytes as digits. One value would then have several encodings. */
bool codec_ascii_valid(struct slice text);

#endif
