/* Tests reading text files in the encodings that common programs use. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "client/list/saved_text.h"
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

/* Expects {"a":"é🗳"} to be read from every encoding, with and without a byte-order mark. The
 * code units are from the Unicode tables. */
static void every_encoding_is_the_same_text(void **state)
{
    (void)state;
    static const struct slice files[] = {
        BYTES("{\"a\":\"\xc3\xa9\xf0\x9f\x97\xb3\"}"),
        BYTES("\xef\xbb\xbf{\"a\":\"\xc3\xa9\xf0\x9f\x97\xb3\"}"),
        BYTES("\xff\xfe{\0\"\0a\0\"\0:\0\"\0\xe9\0\x3d\xd8\xf3\xdd\"\0}\0"),
        BYTES("\xfe\xff\0{\0\"\0a\0\"\0:\0\"\0\xe9\xd8\x3d\xdd\xf3\0\"\0}"),
        BYTES("{\0\"\0a\0\"\0:\0\"\0\xe9\0\x3d\xd8\xf3\xdd\"\0}\0"),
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
        {BYTES("\xff\xfe{\0\"\0a"), 1, "the file is UTF-16 and damaged here"},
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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_encoding_is_the_same_text),
        cmocka_unit_test(a_mistake_is_named_with_its_line),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
