/* SHA-256 (FIPS 180-4), with the CPU's own instructions if possible, because the transparency log
 * needs many hashes. */
#ifndef BASE_SHA256_H
#define BASE_SHA256_H

#include <sodium/crypto_hash_sha256.h>
#include <stddef.h>
#include <stdint.h>

#include "common/base/slice.h"

#define SHA256_BYTES 32u

void sha256(struct slice message, uint8_t digest[SHA256_BYTES]);

/* Hashes the concatenated parts. */
void sha256_parts(const struct slice *parts, size_t count, uint8_t digest[SHA256_BYTES]);

/* Hashes a message that arrives in pieces. */
struct sha256_stream {
    struct evp_md_ctx_st *context; /* OpenSSL's; NULL: `portable` is used */
    crypto_hash_sha256_state portable;
};
void sha256_stream_begin(struct sha256_stream *stream);
void sha256_stream_add(struct sha256_stream *stream, struct slice piece);

/* Returns the digest and closes the stream. */
void sha256_stream_end(struct sha256_stream *stream, uint8_t digest[SHA256_BYTES]);

/* Frees the stream's memory. Does nothing if the stream is closed, or is all zeros. */
void sha256_stream_close(struct sha256_stream *stream);

#endif
