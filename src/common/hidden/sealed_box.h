/* libsodium's sealed boxes, addressed to a point and opened with its logarithm. */
#ifndef HIDDEN_SEALED_BOX_H
#define HIDDEN_SEALED_BOX_H

#include "common/hidden/curve.h"

#define SEALED_BOX_EXTRA_BYTES 48u /* a box is this much larger than its contents */

/* An X25519 key pair. */
struct sealed_box_key {
    uint8_t public_key[CURVE_WORD_BYTES];
    uint8_t secret_key[CURVE_WORD_BYTES];
};

/* Derives the pair that opens boxes to curve_base(*secret). Returns false for a scalar that is not
 * reduced, for 0, and for the one scalar in about 2^126 that X25519 cannot represent. */
bool sealed_box_key_of(struct sealed_box_key *key, const struct scalar *secret) MUST_USE;

/* Writes plain.size + SEALED_BOX_EXTRA_BYTES bytes. Returns false if `to` is not in the group. */
bool sealed_box_make(uint8_t *box, struct slice plain, struct point to) MUST_USE;

/* Writes box.size - SEALED_BOX_EXTRA_BYTES bytes. Returns false if the box does not open. */
bool sealed_box_open(uint8_t *plain, struct slice box, const struct sealed_box_key *key) MUST_USE;

#endif
