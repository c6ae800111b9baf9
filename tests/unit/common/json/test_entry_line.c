/* Tests the recognition of an entry's line against the code that writes such lines with Jansson,
 * and the decoder of base64url against RFC 4648 and libsodium. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>
#include <jansson.h>
#include <sodium.h>

#include "common/codec/utf8.h"
#include "common/json/base64url.h"
#include "common/json/convert.h"
#include "common/json/entry_json.h"
#include "common/json/entry_line.h"
#include "support/actors.h"

#define PACKED(bytes) slice_of((bytes), sizeof(bytes) - 1)

static struct entry_line line;

/* Returns the line of an entry with this command twice. The caller frees it. */
static char *write_line(struct slice command)
{
    char *base64 = convert_base64(command);
    json_t *entry = json_pack("{s:s, s:s, s:s, s:s, s:s, s:[], s:[{s:s, s:s}, {s:s, s:s}]}",
                              "schema", "conclave.entry.v1", "index", "7", "term", "3", "type",
                              "batch", "time", "1000", "closes", "commands", "command", base64,
                              "code", "ok", "command", base64, "code", "poll_closed");
    entry_json_expand(entry);
    char *json = json_dumps(entry, JSON_COMPACT);
    char *text;
    assert_true(asprintf(&text, "%s\n", json) > 0);
    free(json);
    json_decref(entry);
    free(base64);
    return text;
}

static char *line_with_body(struct slice body)
{
    static const uint8_t cluster_id[16];
    struct actor actor;
    struct buffer command;
    actor_init(&actor, "ada");
    buffer_init(&command, LIMIT_COMMAND_BYTES);
    actor_command(&actor, &command, cluster_id, 2000, "some.kind", body);
    char *text = write_line(buffer_slice(&command));
    buffer_close(&command);
    return text;
}

static bool is_recognised(struct slice body)
{
    char *text = line_with_body(body);
    bool recognised = entry_line_recognise(&line, slice_of_text(text));
    free(text);
    return recognised;
}

static void usual_lines_are_recognised(void **state)
{
    (void)state;
    assert_true(is_recognised(PACKED("\x80")));
    assert_int_equal(line.index, 7);
    assert_int_equal(line.term, 3);
    assert_int_equal(line.time_ms, 1000);
    assert_int_equal(line.command_count, 2);
    assert_int_equal(line.codes[0], CONCLAVE_OK);
    assert_int_equal(line.codes[1], CONCLAVE_POLL_CLOSED);
    assert_true(slice_equal(line.commands[0], line.commands[1]));
    assert_false(line.has_log_time || line.with_internal_commands);
    assert_true(is_recognised(PACKED("\x82\xa1k\x96\xc0\xc2\xc3\x00\x90\xc4\x02\xab\xcd\xa0\x80")));
    assert_true(is_recognised(PACKED("\x81\xa1k\xa7\xc3\xa4\xf0\x9f\x97\xb3/")));
    for (uint8_t letter = 0; letter < 0x80; letter++) {
        const uint8_t body[] = {0x81, 0xa1, 'k', 0xa1, letter};
        assert_true(is_recognised(slice_of(body, sizeof body)));
    }
}

static void special_cases_are_left_to_the_parser(void **state)
{
    (void)state;
    assert_false(is_recognised(PACKED("\x81\xa1k\xa1\xff")));             /* invalid UTF-8 */
    assert_false(is_recognised(PACKED("\x81\x01\x01")));                  /* a number as key */
    assert_false(is_recognised(PACKED("\x81\xa2k\x00\x01")));             /* NUL in a key */
    assert_false(is_recognised(PACKED("\x81\xa5links\x91\xc4\x01\x00"))); /* base64url */
    char *text = write_line(PACKED("no command"));
    assert_false(entry_line_recognise(&line, slice_of_text(text)));
    free(text);
}

/* A parser refuses a line that shows both values of a repeated key. */
static void repeated_keys_are_not_recognised(void **state)
{
    (void)state;
    char *text = line_with_body(PACKED("\x82\xa1k\x01\xa1k\x02"));
    struct buffer both;
    const char *rest = text;
    buffer_init(&both, 4096);
    for (const char *at; (at = strstr(rest, "\"k\":\"2\"")) != NULL; rest = at + 1) {
        buffer_append(&both, rest, (size_t)(at - rest));
        buffer_append(&both, "\"k\":\"1\",\"", 9);
    }
    buffer_append(&both, rest, strlen(rest));
    assert_int_equal(both.size, strlen(text) + 16);
    assert_false(entry_line_recognise(&line, buffer_slice(&both)));
    assert_false(entry_line_recognise(&line, slice_of_text(text)));
    buffer_close(&both);
    free(text);
}

/* Checks that a parser reads the recognised values from the text, and derives the same fields. */
static void expect_as_parsed(struct slice text)
{
    json_t *shown = json_loadb((const char *)text.data, text.size, JSON_REJECT_DUPLICATES, NULL);
    json_t *commands = json_array();
    for (uint32_t i = 0; i < line.command_count; i++) {
        char *base64 = convert_base64(line.commands[i]);
        json_array_append_new(commands, json_pack("{s:s, s:s}", "command", base64, "code",
                                                  conclave_code_name(line.codes[i])));
        free(base64);
    }
    json_t *derived = json_pack(
        "{s:s, s:o, s:o, s:s, s:o, s:[], s:o}", "schema", "conclave.entry.v1", "index",
        json_sprintf("%llu", (unsigned long long)line.index), "term",
        json_sprintf("%llu", (unsigned long long)line.term), "type", "batch", "time",
        json_sprintf("%llu", (unsigned long long)line.time_ms), "closes", "commands", commands);
    entry_json_expand(derived);
    assert_true(json_equal(shown, derived));
    json_decref(derived);
    json_decref(shown);
}

static void a_changed_line_is_recognised_only_if_it_is_right(void **state)
{
    (void)state;
    static const char bytes[] = "\0\n \"\\,:[]{}019Aa_\xc3";
    char *text = line_with_body(PACKED("\x82\xa1k\x92\xa2x\n\x05\xa1m\xc4\x01\xab"));
    struct slice whole = slice_of_text(text);
    unsigned recognised = 0;
    for (size_t at = 0; at < whole.size; at++) {
        char original = text[at];
        assert_false(entry_line_recognise(&line, slice_of(text, at)));
        for (size_t i = 0; i < sizeof bytes - 1; i++) {
            text[at] = bytes[i];
            if (bytes[i] != original && entry_line_recognise(&line, whole)) {
                expect_as_parsed(whole);
                recognised++;
            }
        }
        text[at] = original;
    }
    assert_true(recognised > 0); /* other numbers and signatures */
    free(text);
}

static void base64url_is_decoded_strictly(void **state)
{
    (void)state;
    static const char *const vectors[] = {"", "Zg", "Zm8", "Zm9v", "Zm9vYg", "Zm9vYmE", "Zm9vYmFy"};
    struct buffer bytes;
    buffer_init(&bytes, 64);
    for (size_t size = 0; size < sizeof vectors / sizeof vectors[0]; size++) {
        buffer_clear(&bytes);
        assert_true(base64url_decode(slice_of_text(vectors[size]), &bytes));
        assert_true(slice_equal(buffer_slice(&bytes), slice_of("foobar", size)));
    }
    for (size_t size = 1; size <= 8; size++) {
        for (unsigned change = 0; change < size * 256; change++) {
            char text[] = "AQAwAQAw";
            uint8_t expected[8];
            size_t count = 0;
            text[change / 256] = (char)(change % 256);
            bool valid = codec_ascii_valid(slice_of(text, size)) &&
                         sodium_base642bin(expected, sizeof expected, text, size, NULL, &count,
                                           NULL, sodium_base64_VARIANT_URLSAFE_NO_PADDING) == 0;
            buffer_clear(&bytes);
            assert_int_equal(base64url_decode(slice_of(text, size), &bytes), valid);
            assert_true(slice_equal(buffer_slice(&bytes), slice_of(expected, valid ? count : 0)));
        }
    }
    buffer_close(&bytes);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(usual_lines_are_recognised),
        cmocka_unit_test(special_cases_are_left_to_the_parser),
        cmocka_unit_test(repeated_keys_are_not_recognised),
        cmocka_unit_test(a_changed_line_is_recognised_only_if_it_is_right),
        cmocka_unit_test(base64url_is_decoded_strictly),
    };
    entry_line_open(&line);
    int failed = auth_init() == CONCLAVE_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
    entry_line_close(&line);
    return failed;
}
