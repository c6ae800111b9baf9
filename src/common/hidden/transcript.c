/* See transcript.h. */
#include "common/hidden/transcript.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>

static void reverse(uint8_t target[CURVE_WORD_BYTES], const uint8_t source[CURVE_WORD_BYTES])
{
    for (size_t i = 0; i < CURVE_WORD_BYTES; i++) {
        target[i] = source[CURVE_WORD_BYTES - 1 - i];
    }
}

void transcript_format_point(struct point point, char text[TRANSCRIPT_HEX_BYTES])
{
    uint8_t big_endian[CURVE_WORD_BYTES];
    reverse(big_endian, point.bytes);
    sodium_bin2hex(text, TRANSCRIPT_HEX_BYTES, big_endian, sizeof big_endian);
}

void transcript_format_scalar(struct scalar scalar, char text[TRANSCRIPT_DECIMAL_BYTES])
{
    size_t first = TRANSCRIPT_DECIMAL_BYTES - 1;
    text[first] = '\0';
    do {
        unsigned rest = 0;
        for (size_t i = CURVE_WORD_BYTES; i-- > 0;) {
            rest = rest * 256 + scalar.bytes[i];
            scalar.bytes[i] = (uint8_t)(rest / 10);
            rest %= 10;
        }
        text[--first] = (char)('0' + rest);
    } while (!sodium_is_zero(scalar.bytes, CURVE_WORD_BYTES));
    memmove(text, text + first, TRANSCRIPT_DECIMAL_BYTES - first);
}

struct transcript transcript_begin(const char *text)
{
    struct transcript transcript;
    crypto_hash_sha256_init(&transcript.state);
    transcript_text(&transcript, text);
    return transcript;
}

void transcript_bytes(struct transcript *transcript, struct slice bytes)
{
    crypto_hash_sha256_update(&transcript->state, bytes.data, bytes.size);
}

void transcript_text(struct transcript *transcript, const char *text)
{
    transcript_bytes(transcript, slice_of_text(text));
}

void transcript_number(struct transcript *transcript, int64_t number, const char *after)
{
    char text[sizeof "-9223372036854775808"];
    int size = snprintf(text, sizeof text, "%" PRId64, number);
    ASSERT(size > 0 && (size_t)size < sizeof text);
    transcript_text(transcript, text);
    transcript_text(transcript, after);
}

void transcript_point(struct transcript *transcript, struct point point, const char *after)
{
    char text[TRANSCRIPT_HEX_BYTES];
    transcript_format_point(point, text);
    transcript_text(transcript, text);
    transcript_text(transcript, after);
}

void transcript_scalar(struct transcript *transcript, struct scalar scalar, const char *after)
{
    char text[TRANSCRIPT_DECIMAL_BYTES];
    transcript_format_scalar(scalar, text);
    transcript_text(transcript, text);
    transcript_text(transcript, after);
}

void transcript_ciphertext(struct transcript *transcript, struct ciphertext ciphertext,
                           const char *after)
{
    transcript_point(transcript, ciphertext.alpha, ",");
    transcript_point(transcript, ciphertext.beta, after);
}

void transcript_digest(struct transcript transcript, uint8_t digest[CURVE_WORD_BYTES])
{
    crypto_hash_sha256_final(&transcript.state, digest);
}

void transcript_hex(struct transcript transcript, char text[TRANSCRIPT_HEX_BYTES])
{
    uint8_t digest[CURVE_WORD_BYTES];
    transcript_digest(transcript, digest);
    sodium_bin2hex(text, TRANSCRIPT_HEX_BYTES, digest, sizeof digest);
}

void transcript_base64(struct transcript transcript, char text[TRANSCRIPT_BASE64_BYTES])
{
    uint8_t digest[CURVE_WORD_BYTES];
    transcript_digest(transcript, digest);
    sodium_bin2base64(text, TRANSCRIPT_BASE64_BYTES, digest, sizeof digest,
                      sodium_base64_VARIANT_ORIGINAL_NO_PADDING);
}

struct scalar transcript_challenge(struct transcript transcript)
{
    uint8_t digest[CURVE_WORD_BYTES], little_endian[CURVE_WORD_BYTES];
    transcript_digest(transcript, digest);
    reverse(little_endian, digest);
    return scalar_reduce(slice_of(little_endian, sizeof little_endian));
}
