/* See sealed_box.h. */
#include "common/hidden/sealed_box.h"

#include <sodium.h>

static_assert(SEALED_BOX_EXTRA_BYTES == crypto_box_SEALBYTES, "the size of a sealed box");

/* X25519 clamps its key to the form 2^254 + 8 k with k < 2^251, and cannot tell x from -x. Modulo
 * the order of the group, almost every x or its negative has this form. */
static CURVE_OWN_FRAME bool derive(struct sealed_box_key *key, const struct scalar *secret)
{
    static const struct scalar two_to_251 = {{[31] = 8}};
    if (!curve_is_scalar(*secret)) {
        return false;
    }
    struct scalar eighth = scalar_multiply(*secret, scalar_invert(scalar_of(8)));
    struct scalar k = scalar_subtract(eighth, two_to_251);
    struct scalar negative = scalar_subtract(scalar_subtract(scalar_of(0), eighth), two_to_251);
    curve_copy_if(k.bytes[31] >= 8, &k, &negative, sizeof k);
    for (size_t i = 0; i < CURVE_WORD_BYTES; i++) {
        key->secret_key[i] = (uint8_t)(k.bytes[i] << 3 | (i > 0 ? k.bytes[i - 1] >> 5 : 0));
    }
    key->secret_key[31] |= 64;

    uint8_t expected[CURVE_WORD_BYTES];
    struct point point = curve_base(*secret);
    return crypto_scalarmult_base(key->public_key, key->secret_key) == 0 &&
           crypto_sign_ed25519_pk_to_curve25519(expected, point.bytes) == 0 &&
           memcmp(expected, key->public_key, sizeof expected) == 0;
}

bool sealed_box_key_of(struct sealed_box_key *key, const struct scalar *secret)
{
    bool derived = derive(key, secret);
    curve_wipe_stack();
    if (!derived) {
        sodium_memzero(key, sizeof *key);
    }
    return derived;
}

bool sealed_box_make(uint8_t *box, struct slice plain, struct point to)
{
    uint8_t public_key[CURVE_WORD_BYTES];
    bool made = curve_is_point(to) &&
                crypto_sign_ed25519_pk_to_curve25519(public_key, to.bytes) == 0 &&
                crypto_box_seal(box, plain.data, plain.size, public_key) == 0;
    curve_wipe_stack();
    return made;
}

bool sealed_box_open(uint8_t *plain, struct slice box, const struct sealed_box_key *key)
{
    return box.size >= SEALED_BOX_EXTRA_BYTES &&
           crypto_box_seal_open(plain, box.data, box.size, key->public_key, key->secret_key) == 0;
}
