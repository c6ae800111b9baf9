/* The group of sealed and secret polls: the subgroup of prime order of Ed25519, from libsodium.
 *
 * Points and scalars are *words* of 32 bytes in libsodium's encoding, and every proof is an array
 * of words. The group is written additively: curve_base(r) is g^r in Belenios' specification.
 * libsodium treats the identity and the scalar 0 as errors. These functions accept both, because
 * they occur in a count of 0 and in an empty ranking.
 *
 * Check each word from outside with curve_is_point or curve_is_scalar before you calculate with it.
 * Values are passed by copy, so a function that handles secrets ends with curve_wipe_stack.
 */
#ifndef HIDDEN_CURVE_H
#define HIDDEN_CURVE_H

#include "common/base/assert.h"
#include "common/base/slice.h"

#define CURVE_WORD_BYTES 32u

struct point {
    uint8_t bytes[CURVE_WORD_BYTES];
};
struct scalar {
    uint8_t bytes[CURVE_WORD_BYTES];
};

/* An ElGamal ciphertext under the key Y: alpha = r G, and beta = r Y + the message. */
struct ciphertext {
    struct point alpha, beta;
};

extern const struct point CURVE_IDENTITY;
extern const struct point CURVE_BASE; /* the base point, G */

/* Returns whether the point is canonical, in the subgroup, and not the identity. The answer is the
 * same with every libsodium: if its check has the fault CVE-2025-69277, curve_is_in_subgroup is
 * called as well. */
bool curve_is_point(struct point point) MUST_USE;

/* The whole curve has 8 times as many points as the subgroup. The first function takes untrusted
 * bytes, and the other two need a point of the curve. They do not rely on libsodium's check. */
bool curve_is_on_curve(struct point point) MUST_USE;
bool curve_is_in_subgroup(struct point point) MUST_USE;
struct point curve_clear_cofactor(struct point point); /* multiplies by 8 */

/* Returns whether the scalar is less than the order of the group. */
bool curve_is_scalar(struct scalar scalar) MUST_USE;

bool curve_equal(struct point a, struct point b);
struct point curve_base(struct scalar scalar);
struct point curve_multiply(struct scalar scalar, struct point point);

/* Multiplies a point from outside by a public, reduced scalar. Returns false if the point
 * fails curve_is_point. This is a third faster than checking first, because libsodium's
 * multiplication makes the same checks. */
bool curve_check_and_multiply(struct scalar scalar, struct point point, struct point *product)
    MUST_USE;

struct point curve_add(struct point a, struct point b);
struct point curve_subtract(struct point a, struct point b);
struct ciphertext curve_add_ciphertexts(struct ciphertext a, struct ciphertext b);

bool scalar_equal(struct scalar a, struct scalar b);
struct scalar scalar_of(int32_t number); /* does not branch on the number */
struct scalar scalar_random(void);
struct scalar scalar_reduce(struct slice little_endian); /* at most 64 bytes */
struct scalar scalar_add(struct scalar a, struct scalar b);
struct scalar scalar_subtract(struct scalar a, struct scalar b);
struct scalar scalar_multiply(struct scalar a, struct scalar b);
struct scalar scalar_invert(struct scalar nonzero);

/* Copies the bytes if `condition` is true, with the same memory accesses in both cases. */
void curve_copy_if(bool condition, void *target, const void *source, size_t size);

/* Overwrites the stack that the functions called by the caller have used. Mark those that handle
 * secrets with CURVE_OWN_FRAME, so that their variables are not in the caller's frame. */
void curve_wipe_stack(void);
#define CURVE_OWN_FRAME __attribute__((noinline))

#endif
