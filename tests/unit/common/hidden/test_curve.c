/* Tests the group and its texts, with values from RFC 8032, FIPS 180-4 and plain integers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <sodium.h>

#include "common/hidden/sealed_box.h"
#include "common/hidden/transcript.h"
#include "common/json/convert.h"
#include "unit/support/spoiled_words.h"

static struct point point_of(const char *hex)
{
    struct point point = {{0}};
    assert_true(convert_hex_parse(hex, point.bytes, sizeof point.bytes));
    return point;
}

static void values_are_written_as_belenios_does(void **state)
{
    (void)state;
    char text[TRANSCRIPT_DECIMAL_BYTES];
    transcript_format_point(curve_base(scalar_of(1)), text); /* y = 4/5 */
    assert_string_equal(text, "6666666666666666666666666666666666666666666666666666666666666658");
    transcript_format_scalar(scalar_of(-1), text); /* the order of the group, less 1 */
    assert_string_equal(
        text, "7237005577332262213973186563042994240857116359379907606001950938285454250988");
    transcript_format_scalar(scalar_of(0), text);
    assert_string_equal(text, "0");
    transcript_format_scalar(scalar_of(INT32_MAX), text);
    assert_string_equal(text, "2147483647");
    struct scalar largest;
    memset(&largest, 0xff, sizeof largest);
    transcript_format_scalar(largest, text);
    assert_string_equal(
        text, "115792089237316195423570985008687907853269984665640564039457584007913129639935");
}

static void hashes_are_big_endian(void **state)
{
    (void)state;
    char text[TRANSCRIPT_DECIMAL_BYTES];
    transcript_hex(transcript_begin("abc"), text);
    assert_string_equal(text, "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    transcript_base64(transcript_begin("abc"), text);
    assert_string_equal(text, "ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0");
    transcript_format_scalar(transcript_challenge(transcript_begin("abc")), text);
    assert_string_equal(
        text, "4735307136435916012818782734669327010676603741837530711441525508576820329086");
}

static void the_identity_and_zero_are_ordinary_values(void **state)
{
    (void)state;
    struct point base = curve_base(scalar_of(1));
    assert_true(curve_equal(base, CURVE_BASE));
    assert_true(curve_equal(curve_base(scalar_of(0)), CURVE_IDENTITY));
    assert_true(curve_equal(curve_multiply(scalar_of(0), base), CURVE_IDENTITY));
    assert_true(curve_equal(curve_multiply(scalar_of(5), CURVE_IDENTITY), CURVE_IDENTITY));
    assert_true(curve_equal(curve_add(base, curve_base(scalar_of(-1))), CURVE_IDENTITY));
    assert_false(curve_is_point(CURVE_IDENTITY));
}

/* Expects the same verdict on the point with any scalar, and a product if it is valid. */
static void expect_checked_products(struct point point, bool is_valid)
{
    for (int32_t number = 0; number <= 8; number++) {
        struct point product, expected = CURVE_IDENTITY;
        assert_int_equal(curve_check_and_multiply(scalar_of(number), point, &product), is_valid);
        for (int32_t i = 0; is_valid && i < number; i++) {
            expected = curve_add(expected, point);
        }
        assert_true(!is_valid || curve_equal(product, expected));
    }
}

/* An unpatched libsodium accepts the fourth of these sums (CVE-2025-69277). */
static void points_with_a_part_of_small_order_are_refused(void **state)
{
    (void)state;
    struct point order_8 =
        point_of("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05");
    struct point sum = point_of("d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a");
    struct point small = CURVE_IDENTITY;
    for (int i = 1; i <= 8; i++) {
        sum = curve_add(sum, order_8);
        small = curve_add(small, order_8);
        assert_int_equal(curve_is_point(sum), i == 8);
        assert_int_equal(curve_is_in_subgroup(sum), i == 8);
        assert_int_equal(curve_is_in_subgroup(small), i == 8);
        assert_int_equal(curve_equal(small, spoiled_order_two()), i == 4);
        assert_false(curve_is_point(small));
        expect_checked_products(sum, i == 8);
        expect_checked_products(small, false);
    }
    expect_checked_products((struct point){{2}}, false);
    assert_false(curve_is_on_curve((struct point){{2}}));
    assert_false(curve_is_point((struct point){{2}}));
}

static void scalars_must_be_reduced(void **state)
{
    (void)state;
    struct scalar scalar = scalar_of(-1);
    assert_true(curve_is_scalar(scalar));
    sodium_increment(scalar.bytes, sizeof scalar.bytes);
    assert_false(curve_is_scalar(scalar));
}

/* Half of all keys need the negative of their scalar, because X25519 clamps. */
static void a_box_opens_only_with_the_logarithm_of_its_point(void **state)
{
    (void)state;
    struct sealed_box_key key, other;
    struct scalar zero = scalar_of(0), unrelated = scalar_random();
    assert_false(sealed_box_key_of(&key, &zero));
    assert_true(sealed_box_key_of(&other, &unrelated));
    uint8_t box[3 + SEALED_BOX_EXTRA_BYTES], plain[3];
    for (int i = 0; i < 64; i++) {
        struct scalar secret = scalar_random();
        assert_true(sealed_box_key_of(&key, &secret));
        assert_true(sealed_box_make(box, slice_of_text("yes"), curve_base(secret)));
        assert_false(sealed_box_open(plain, slice_of(box, sizeof box), &other));
        assert_true(sealed_box_open(plain, slice_of(box, sizeof box), &key));
        assert_memory_equal(plain, "yes", 3);
    }
    assert_false(sealed_box_open(plain, slice_of(box, SEALED_BOX_EXTRA_BYTES - 1), &key));
    assert_false(sealed_box_make(box, slice_of_text("yes"),
                                 curve_add(curve_base(unrelated), spoiled_order_two())));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(values_are_written_as_belenios_does),
        cmocka_unit_test(hashes_are_big_endian),
        cmocka_unit_test(the_identity_and_zero_are_ordinary_values),
        cmocka_unit_test(points_with_a_part_of_small_order_are_refused),
        cmocka_unit_test(scalars_must_be_reduced),
        cmocka_unit_test(a_box_opens_only_with_the_logarithm_of_its_point),
    };
    return sodium_init() >= 0 ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
