/* Tests reading text files in the encodings that common programs use. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "common/json/saved_json.h"
#include "common/base/numbers.h"

#define BYTES(text)                               \
    {                                             \
        (const uint8_t *)(text), sizeof(text) - 1 \
    }

static void fill(struct buffer *buffer, struct slice bytes)
{
    buffer_init(buffer, 4096);
    buffer_append(buffer, bytes.data, bytes.size);
    assert_int_equal(buffer->status, CONCLAVE_OK);
}

/* Expects {"a":"é🗳"} to be read from every encoding that a byte order mark declares. The
 * code units are from the Unicode tables. */
static void every_encoding_is_the_same_text(void **state)
{
    (void)state;
    static const struct slice files[] = {
        BYTES("{\"a\":\"\xc3\xa9\xf0\x9f\x97\xb3\"}"),
        BYTES("\xef\xbb\xbf{\"a\":\"\xc3\xa9\xf0\x9f\x97\xb3\"}"),
        BYTES("\xff\xfe{\0\"\0a\0\"\0:\0\"\0\xe9\0\x3d\xd8\xf3\xdd\"\0}\0"),
        BYTES("\xfe\xff\0{\0\"\0a\0\"\0:\0\"\0\xe9\xd8\x3d\xdd\xf3\0\"\0}"),
        BYTES("{\"a\":\r\n\"\xc3\xa9\xf0\x9f\x97\xb3\"}\r\n"),
    };
    for (size_t i = 0; i < COUNT_OF(files); i++) {
        struct buffer contents;
        fill(&contents, files[i]);
        struct saved_text_problem problem;
        json_t *json = saved_text_json(&contents, &problem);
        assert_non_null(json);
        assert_string_equal(json_string_value(json_object_get(json, "a")),
                            "\xc3\xa9\xf0\x9f\x97\xb3");
        json_decref(json);
        buffer_close(&contents);
    }
}

static void a_mistake_is_named_with_its_line(void **state)
{
    (void)state;
    static const struct {
        struct slice file;
        int line;
        const char *says;
    } cases[] = {
        {BYTES("{\"a\": 1,\n \"b\": 2,\n}"), 2, "remove the comma before '}'"},
        {BYTES("{\"a\": [1, 2,]}"), 1, "remove the comma before ']'"},
        {BYTES("{\"a\": \"caf\xe9\"}"), 1, "byte 0xe9 is not valid UTF-8: save the file as UTF-8"},
        {BYTES("{\n\"a\": 1"), 2, "the file ends in the middle of the JSON"},
        {BYTES("{\"a\": 1, \"a\": 2}"), 1, "duplicate object key"},
        {BYTES("{\"a\" 1}"), 1, "not valid JSON"},
        {BYTES("{\"a\": 1}\n{\"a\": 2}\n"), 2, "put them into one list"},
        {BYTES("{\r\"a\": 1,\r}\r"), 2, "remove the comma before '}'"}, /* old Mac line ends */
        {BYTES("{\r\"a\":\r\"caf\xe9\"}\r"), 3, "byte 0xe9 is not valid UTF-8"},
        {BYTES("{\"a\":\n\"b\\u0000\"}"), 2,
         "the character \\u0000, which is not allowed: remove it"},
        {BYTES("\xff\xfe{\0\"\0a"), 1, "the file is not valid UTF-16LE here"},
        {BYTES(" \r\n"), 0, "the file is empty"},
        {BYTES(""), 0, "the file is empty"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct buffer contents;
        fill(&contents, cases[i].file);
        struct saved_text_problem problem;
        assert_null(saved_text_json(&contents, &problem));
        if (strstr(problem.text, cases[i].says) == NULL || problem.line != cases[i].line) {
            fail_msg("case %zu: line %d: %s", i, problem.line, problem.text);
        }
        buffer_close(&contents);
    }
}

/* The bytes are from the Unicode consortium's tables of the code pages. */
static void only_a_declared_encoding_is_converted(void **state)
{
    (void)state;
    static const struct {
        struct slice file;
        const char *encoding, *text, *refusal;
    } cases[] = {
        {BYTES("Wei\xe1"), "cp850", "Weiß", nullptr},
        {BYTES("Wei\xdf"), "windows-1252", "Weiß", nullptr},
        {BYTES("Weiß"), "cp850", "Weiß", nullptr},
        {BYTES("\xff\xfeW\0\xdf\0"), "cp850", "Wß", nullptr},
        {BYTES("\xff\xfe\0\0W\0\0\0"), nullptr, "W", nullptr},
        {BYTES("W\0e\0"), "UTF-16LE", "We", nullptr},
        {BYTES("W\0e\0"), nullptr, nullptr, "byte 0x00 is not text"},
        {BYTES("W\0e\0"), "cp850", nullptr, "byte 0x00 is not text"},
        {BYTES("Wei\xe1"), nullptr, nullptr, "byte 0xe1 is not valid UTF-8"},
        {BYTES("\xef\xbb\xbfWei\xe1"), "cp850", nullptr, "byte 0xe1 is not valid UTF-8"},
        {BYTES("Wei\x81"), "windows-1252", nullptr, "not valid windows-1252"},
        {BYTES("Wei\xe1"), "ASCII//IGNORE", nullptr, "knows no encoding"},
        {BYTES("Wei\xe1"), "", nullptr, "knows no encoding"},
        {BYTES("PK\x03\x04\xe1"), "cp850", nullptr, "spreadsheet"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        [[gnu::cleanup(buffer_close)]] struct buffer contents;
        fill(&contents, cases[i].file);
        struct saved_text_problem problem;
        bool is_text = saved_text_decode(&contents, cases[i].encoding, &problem);
        assert_int_equal(is_text, cases[i].text != nullptr);
        assert_true(slice_equal(buffer_slice(&contents),
                                is_text ? slice_of_text(cases[i].text) : cases[i].file));
        assert_true(is_text || strstr(problem.text, cases[i].refusal) != nullptr);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_encoding_is_the_same_text),
        cmocka_unit_test(only_a_declared_encoding_is_converted),
        cmocka_unit_test(a_mistake_is_named_with_its_line),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
