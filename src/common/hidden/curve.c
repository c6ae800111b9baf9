/* See curve.h. */
#include "common/hidden/curve.h"

#include <sodium.h>
#include <stdatomic.h>

/* More than any function of this folder uses, with libsodium's frames and without optimization. */
#define WIPED_STACK_BYTES (48u * 1024u)

const struct point CURVE_IDENTITY = {{1}};
const struct point CURVE_BASE = {
    {0x58, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66,
     0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66,
     0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66, 0x66}}; /* RFC 8032, 5.1 */

/* Returns whether libsodium refuses the base point plus each point of small order, both in its
 * check and in a multiplication. */
static bool run_self_test(void)
{
    static const struct point order_8 = {{0xc7, 0x17, 0x6a, 0x70, 0x3d, 0x4d, 0xd8, 0x4f,
                                          0xba, 0x3c, 0x0b, 0x76, 0x0d, 0x10, 0x67, 0x0f,
                                          0x2a, 0x20, 0x53, 0xfa, 0x2c, 0x39, 0xcc, 0xc6,
                                          0x4e, 0xc7, 0xfd, 0x77, 0x92, 0xac, 0x03, 0x7a}};
    struct point point = curve_base(scalar_of(1));
    for (int i = 1; i < 8; i++) {
        point = curve_add(point, order_8);
        struct point product;
        if (crypto_core_ed25519_is_valid_point(point.bytes) == 1 ||
            crypto_scalarmult_ed25519_noclamp(product.bytes, scalar_of(1).bytes, point.bytes) ==
                0) {
            return false;
        }
    }
    return true;
}

static bool library_checks_order(void)
{
    enum {
        UNKNOWN,
        CORRECT,
        FAULTY
    };
    static atomic_int known; /* threads that race store the same value */
    if (atomic_load(&known) == UNKNOWN) {
        atomic_store(&known, run_self_test() ? CORRECT : FAULTY);
    }
    return atomic_load(&known) == CORRECT;
}

bool curve_is_on_curve(struct point point)
{
    struct point twice;
    return crypto_core_ed25519_add(twice.bytes, point.bytes, point.bytes) == 0;
}

struct point curve_clear_cofactor(struct point point)
{
    for (int doublings = 0; doublings < 3; doublings++) {
        point = curve_add(point, point);
    }
    return point;
}

/* Multiplying by 8 removes any part of small order, and dividing by 8 does not bring it back. */
bool curve_is_in_subgroup(struct point point)
{
    static const struct scalar eighth = {{0x79, 0x2f, 0xdc, 0xe2, 0x29, 0xe5, 0x06, 0x61, 0xd0,
                                          0xda, 0x1c, 0x7d, 0xb3, 0x9d, 0xd3, 0x07, [31] = 0x06}};
    return curve_equal(curve_multiply(eighth, curve_clear_cofactor(point)), point);
}

bool curve_is_point(struct point point)
{
    return crypto_core_ed25519_is_valid_point(point.bytes) == 1 &&
           (library_checks_order() || curve_is_in_subgroup(point));
}

bool curve_is_scalar(struct scalar scalar)
{
    return scalar_equal(scalar, scalar_reduce(slice_of(scalar.bytes, sizeof scalar.bytes)));
}

bool curve_equal(struct point a, struct point b)
{
    return sodium_memcmp(a.bytes, b.bytes, CURVE_WORD_BYTES) == 0;
}

/* The callers add a random scalar to each small secret. So only public scalars are ever 0 in the
 * next two functions, and their branches show nothing. */
struct point curve_base(struct scalar scalar)
{
    struct point product = CURVE_IDENTITY;
    if (!sodium_is_zero(scalar.bytes, CURVE_WORD_BYTES)) {
        int failed = crypto_scalarmult_ed25519_base_noclamp(product.bytes, scalar.bytes);
        ASSERT(failed == 0);
    }
    return product;
}

struct point curve_multiply(struct scalar scalar, struct point point)
{
    struct point product = CURVE_IDENTITY;
    if (!sodium_is_zero(scalar.bytes, CURVE_WORD_BYTES) && !curve_equal(point, CURVE_IDENTITY)) {
        int failed = crypto_scalarmult_ed25519_noclamp(product.bytes, scalar.bytes, point.bytes);
        ASSERT(failed == 0);
    }
    return product;
}

bool curve_check_and_multiply(struct scalar scalar, struct point point, struct point *product)
{
    if (library_checks_order() && !sodium_is_zero(scalar.bytes, CURVE_WORD_BYTES)) {
        return crypto_scalarmult_ed25519_noclamp(product->bytes, scalar.bytes, point.bytes) == 0;
    }
    if (!curve_is_point(point)) {
        return false;
    }
    *product = curve_multiply(scalar, point);
    return true;
}

struct point curve_add(struct point a, struct point b)
{
    struct point sum;
    int failed = crypto_core_ed25519_add(sum.bytes, a.bytes, b.bytes);
    ASSERT(failed == 0);
    return sum;
}

struct point curve_subtract(struct point a, struct point b)
{
    struct point difference;
    int failed = crypto_core_ed25519_sub(difference.bytes, a.bytes, b.bytes);
    ASSERT(failed == 0);
    return difference;
}

struct ciphertext curve_add_ciphertexts(struct ciphertext a, struct ciphertext b)
{
    return (struct ciphertext){curve_add(a.alpha, b.alpha), curve_add(a.beta, b.beta)};
}

bool scalar_equal(struct scalar a, struct scalar b)
{
    return sodium_memcmp(a.bytes, b.bytes, CURVE_WORD_BYTES) == 0;
}

/* Adds 2^31 to avoid the sign, and subtracts it again as a scalar. */
struct scalar scalar_of(int32_t number)
{
    static const struct scalar offset = {{[3] = 0x80}};
    uint32_t shifted = (uint32_t)number ^ 0x80000000u;
    struct scalar scalar = {{(uint8_t)shifted, (uint8_t)(shifted >> 8), (uint8_t)(shifted >> 16),
                             (uint8_t)(shifted >> 24)}};
    return scalar_subtract(scalar, offset);
}

struct scalar scalar_random(void)
{
    struct scalar scalar;
    crypto_core_ed25519_scalar_random(scalar.bytes);
    return scalar;
}

struct scalar scalar_reduce(struct slice little_endian)
{
    uint8_t wide[crypto_core_ed25519_NONREDUCEDSCALARBYTES] = {0};
    ASSERT(little_endian.size > 0 && little_endian.size <= sizeof wide);
    memcpy(wide, little_endian.data, little_endian.size);
    struct scalar scalar;
    crypto_core_ed25519_scalar_reduce(scalar.bytes, wide);
    return scalar;
}

struct scalar scalar_add(struct scalar a, struct scalar b)
{
    struct scalar sum;
    crypto_core_ed25519_scalar_add(sum.bytes, a.bytes, b.bytes);
    return sum;
}

struct scalar scalar_subtract(struct scalar a, struct scalar b)
{
    struct scalar difference;
    crypto_core_ed25519_scalar_sub(difference.bytes, a.bytes, b.bytes);
    return difference;
}

struct scalar scalar_multiply(struct scalar a, struct scalar b)
{
    struct scalar product;
    crypto_core_ed25519_scalar_mul(product.bytes, a.bytes, b.bytes);
    return product;
}

struct scalar scalar_invert(struct scalar nonzero)
{
    struct scalar inverse;
    int failed = crypto_core_ed25519_scalar_invert(inverse.bytes, nonzero.bytes);
    ASSERT(failed == 0);
    return inverse;
}

void curve_copy_if(bool condition, void *target, const void *source, size_t size)
{
    /* The compiler must not know that the mask has only two values, or it could branch. */
    volatile uint8_t opaque = (uint8_t)(0u - (unsigned)condition);
    uint8_t mask = opaque;
    uint8_t *to = target;
    const uint8_t *from = source;
    for (size_t i = 0; i < size; i++) {
        to[i] ^= mask & (to[i] ^ from[i]);
    }
}

void curve_wipe_stack(void)
{
    sodium_stackzero(WIPED_STACK_BYTES);
}
