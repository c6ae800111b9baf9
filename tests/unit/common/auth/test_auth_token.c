/* Tests the text of join tokens. The example was computed with Python's hashlib and base64 from the
 * format in common/auth/token.h. The tests of the pages use the same file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>
#include <jansson.h>
#include <sodium.h>
#include <conclave_source_dir.h>

#include "common/auth/token.h"

static struct token example;
static char example_text[TOKEN_TEXT_BYTES];

static void read_hex(const json_t *vector, const char *name, uint8_t *bytes, size_t size)
{
    const char *hex = json_string_value(json_object_get(vector, name));
    assert_int_equal(sodium_hex2bin(bytes, size, hex, 2 * size, NULL, NULL, NULL), 0);
}

static int load_example(void **state)
{
    (void)state;
    json_t *vector =
        json_load_file(CONCLAVE_SOURCE_DIR "/tests/unit/support/token_vector.json", 0, NULL);
    assert_non_null(vector);
    read_hex(vector, "cluster", example.cluster_id, sizeof example.cluster_id);
    read_hex(vector, "ca_hash", example.ca_hash, sizeof example.ca_hash);
    read_hex(vector, "seed", example.seed, sizeof example.seed);
    const json_t *addresses = json_object_get(vector, "addresses");
    example.address_count = (unsigned)json_array_size(addresses);
    for (unsigned i = 0; i < example.address_count; i++) {
        snprintf(example.addresses[i], sizeof example.addresses[i], "%s",
                 json_string_value(json_array_get(addresses, i)));
    }
    snprintf(example_text, sizeof example_text, "%s",
             json_string_value(json_object_get(vector, "text")));
    json_decref(vector);
    return 0;
}

static void assert_parses_as(const char *text, const struct token *expected)
{
    struct token token;
    char why[TOKEN_WHY_BYTES];
    assert_int_equal(token_parse(slice_of_text(text), &token, why), CONCLAVE_OK);
    assert_memory_equal(&token, expected, sizeof token);
}

static void assert_refused(struct slice text, const char *cause)
{
    struct token token;
    char why[TOKEN_WHY_BYTES];
    assert_int_equal(token_parse(text, &token, why), CONCLAVE_BAD_VALUE);
    if (strstr(why, cause) == NULL) {
        fail_msg("expected \"%s\" in \"%s\"", cause, why);
    }
}

static void test_example(void **state)
{
    (void)state;
    char text[TOKEN_TEXT_BYTES];
    assert_int_equal(token_write(&example, text), CONCLAVE_OK);
    assert_string_equal(text, example_text);
    assert_parses_as(example_text, &example);
}

static void test_white_space_is_ignored(void **state)
{
    (void)state;
    char text[2 * TOKEN_TEXT_BYTES];
    snprintf(text, sizeof text, " \t%.72s\r\n  %s\r\n\r\n", example_text, example_text + 72);
    assert_parses_as(text, &example);
}

static void test_every_truncation_is_named(void **state)
{
    (void)state;
    for (size_t size = strlen("conclave1_"); size < strlen(example_text); size++) {
        assert_refused(slice_of(example_text, size), "is cut off after");
    }
    assert_refused(slice_of(example_text, 80), "after 80 of 200 characters");
}

static void test_every_wrong_character_is_named(void **state)
{
    (void)state;
    for (size_t at = strlen("conclave1_"); at < strlen(example_text); at++) {
        char text[TOKEN_TEXT_BYTES];
        memcpy(text, example_text, sizeof text);
        text[at] = text[at] == 'x' ? 'y' : 'x';
        /* The third character has bits of both the size and the cluster id. */
        bool is_shared = at == strlen("conclave1_") + 2;
        assert_refused(slice_of_text(text), is_shared ? "copy" : "has a wrong character");
    }
}

static void test_other_texts(void **state)
{
    (void)state;
    char text[5 * TOKEN_TEXT_BYTES];
    assert_refused(slice_of_text(" \n"), "is empty");
    assert_refused(slice_of_text("https://vote.example.org/#key"), "not a join token");
    assert_refused(slice_of_text("conclave2_AAAA"), "later release");
    snprintf(text, sizeof text, "%s | sudo conclave host join", example_text);
    assert_refused(slice_of_text(text), "character 201 cannot be part of a token");
    snprintf(text, sizeof text, "%s\n%s\n%s\n%s\n", example_text, example_text, example_text,
             example_text);
    assert_refused(slice_of_text(text), "800 characters instead of 200");
    /* This token has a right checksum, and the addresses "a:1,". */
    assert_refused(slice_of_text("conclave1_AAQAAQIDBAUGBwgJCgsMDQ4PICEiIyQlJicoKSorLC0uLzAxMjM0NT"
                                 "Y3ODk6Ozw9Pj_g4eLj5OXm5-jp6uvs7e7v8PHy8_T19vf4-fr7_P3-_2E6MSygFD"
                                 "AM"),
                   "no valid list of addresses");
}

static void test_limits_of_addresses(void **state)
{
    (void)state;
    char text[TOKEN_TEXT_BYTES];
    struct token token = {.address_count = 0};
    assert_int_equal(token_write(&token, text), CONCLAVE_BAD_VALUE);
    for (; token.address_count < LIMIT_NODES; token.address_count++) {
        memset(token.addresses[token.address_count], 'a', LIMIT_ADDRESS_BYTES);
    }
    assert_int_equal(token_write(&token, text), CONCLAVE_OK);
    assert_parses_as(text, &token);
    token.addresses[3][5] = ',';
    assert_int_equal(token_write(&token, text), CONCLAVE_BAD_VALUE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_example),
        cmocka_unit_test(test_white_space_is_ignored),
        cmocka_unit_test(test_every_truncation_is_named),
        cmocka_unit_test(test_every_wrong_character_is_named),
        cmocka_unit_test(test_other_texts),
        cmocka_unit_test(test_limits_of_addresses),
    };
    return cmocka_run_group_tests(tests, load_example, NULL);
}
