/* Hashes the texts from which Belenios derives its challenges and fingerprints (SHA-256).
 *
 * Some of these texts look like JSON. They are fixed templates whose only variable parts are
 * hexadecimal points, decimal numbers and an id, and they are hashed, never stored or parsed. So
 * they need no JSON library. A transcript owns no memory, and a copy continues from the same text.
 */
#ifndef HIDDEN_TRANSCRIPT_H
#define HIDDEN_TRANSCRIPT_H

#include <sodium/crypto_hash_sha256.h>

#include "common/hidden/curve.h"

/* The sizes of texts, with their NUL. */
#define TRANSCRIPT_HEX_BYTES     65u
#define TRANSCRIPT_DECIMAL_BYTES 79u
#define TRANSCRIPT_BASE64_BYTES  44u

struct transcript {
    crypto_hash_sha256_state state;
};

struct transcript transcript_begin(const char *text);
void transcript_bytes(struct transcript *transcript, struct slice bytes);
void transcript_text(struct transcript *transcript, const char *text);

/* These add a value, and then the text `after`. */
void transcript_number(struct transcript *transcript, int64_t number, const char *after);
void transcript_point(struct transcript *transcript, struct point point, const char *after);
void transcript_scalar(struct transcript *transcript, struct scalar scalar, const char *after);
void transcript_ciphertext(struct transcript *transcript, struct ciphertext ciphertext,
                           const char *after); /* "alpha,beta" */

/* These return the hash of the text so far. The challenge is the hash as a big-endian number. */
void transcript_digest(struct transcript transcript, uint8_t digest[CURVE_WORD_BYTES]);
void transcript_hex(struct transcript transcript, char text[TRANSCRIPT_HEX_BYTES]);
void transcript_base64(struct transcript transcript, char text[TRANSCRIPT_BASE64_BYTES]);
struct scalar transcript_challenge(struct transcript transcript);

/* Write public values as Belenios does: a point in big-endian hexadecimal, which is the reverse of
 * libsodium's bytes, and a scalar in decimal. */
void transcript_format_point(struct point point, char text[TRANSCRIPT_HEX_BYTES]);
void transcript_format_scalar(struct scalar scalar, char text[TRANSCRIPT_DECIMAL_BYTES]);

#endif
