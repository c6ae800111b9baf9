/* Embeds a ranking into a point, as Belenios' of_ints and to_ints do for Ed25519.
 *
 * The bytes, the first one highest, stand above a counter of 14 bits. The counter is the smallest
 * one that gives a point of the group. All zeros give the identity.
 */
#ifndef HIDDEN_EMBEDDING_H
#define HIDDEN_EMBEDDING_H

#include "common/hidden/curve.h"

/* Both take 1 to LIMIT_SECRET_RANKED bytes. */
struct point embedding_make(const uint8_t *bytes, uint32_t count);

/* Writes the lowest `count` bytes. Returns false if the point has more. */
bool embedding_read(struct point point, uint8_t *bytes, uint32_t count);

#endif
