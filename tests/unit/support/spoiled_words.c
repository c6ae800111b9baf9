/* See spoiled_words.h. */
#include "unit/support/spoiled_words.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>
#include <sodium.h>

#define VARIANTS 8u

struct point spoiled_order_two(void)
{
    struct point point; /* y = 2^255 - 20 */
    memset(point.bytes, 0xff, sizeof point.bytes);
    point.bytes[0] = 0xec;
    point.bytes[31] = 0x7f;
    return point;
}

static void make_variants(struct point word, struct point variants[VARIANTS])
{
    struct scalar other = scalar_random(), order = scalar_of(-1);
    sodium_increment(order.bytes, sizeof order.bytes);
    variants[0] = CURVE_IDENTITY;
    memset(&variants[1], 0, sizeof word);
    memset(&variants[2], 0xff, sizeof word);
    variants[3] = curve_base(other);
    memcpy(&variants[4], &other, sizeof other);
    variants[5] = curve_add(curve_is_on_curve(word) ? word : variants[3], spoiled_order_two());
    variants[6] = variants[7] = word;
    variants[6].bytes[31] ^= 0x80;
    sodium_add(variants[7].bytes, order.bytes, sizeof order.bytes);
}

void spoiled_words_expect_refusal(struct slice words, size_t count,
                                  bool (*accepts)(struct slice words, void *context), void *context)
{
    assert_true(count > 0 && count * CURVE_WORD_BYTES <= words.size);
    assert_true(accepts(words, context));
    assert_false(accepts(slice_of(words.data, words.size - 1), context));
    struct point *copy = test_malloc(words.size);
    memcpy(copy, words.data, words.size);
    for (size_t i = 0; i < count; i++) {
        struct point word = copy[i], variants[VARIANTS];
        make_variants(word, variants);
        for (uint32_t variant = 0; variant < VARIANTS; variant++) {
            copy[i] = variants[variant];
            if (!curve_equal(copy[i], word) && accepts(slice_of(copy, words.size), context)) {
                fail_msg("variant %u of word %zu was accepted", variant, i);
            }
        }
        copy[i] = word;
    }
    test_free(copy);
}
