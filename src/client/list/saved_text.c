/* See saved_text.h. */
#include "client/list/saved_text.h"

#include <errno.h>
#include <iconv.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "common/codec/utf8.h"

static void set_problem(struct saved_text_problem *problem, int line, int column,
                        const char *format, ...) __attribute__((format(printf, 4, 5)));

static void set_problem(struct saved_text_problem *problem, int line, int column,
                        const char *format, ...)
{
    problem->line = line;
    problem->column = column;
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(problem->text, sizeof problem->text, format, arguments);
    va_end(arguments);
}

static int line_of(const struct buffer *contents, size_t position)
{
    int line = 1;
    for (size_t i = 0; i < position; i++) {
        line += contents->data[i] == '\n';
    }
    return line;
}

const char *saved_text_utf16_form(struct slice start)
{
    if (start.size < 2) {
        return NULL;
    }
    uint8_t first = start.data[0];
    uint8_t second = start.data[1];
    if ((first == 0xff && second == 0xfe) || (first != 0 && second == 0)) {
        return "UTF-16LE";
    }
    return (first == 0xfe && second == 0xff) || (first == 0 && second != 0) ? "UTF-16BE" : NULL;
}

bool saved_text_is_workbook(struct slice start)
{
    return start.size >= 4 && (memcmp(start.data, "PK\x03\x04", 4) == 0 ||
                               memcmp(start.data, "\xd0\xcf\x11\xe0", 4) == 0);
}

bool saved_text_convert(struct buffer *contents, const char *form,
                        struct saved_text_problem *problem)
{
    const char *name = strncmp(form, "UTF-16", 6) == 0 ? "UTF-16" : form;
    iconv_t converter = iconv_open("UTF-8", form);
    if (converter == (iconv_t)-1) {
        set_problem(problem, 0, 0, "this system cannot convert %s: save the file as UTF-8", name);
        return false;
    }
    struct buffer converted;
    buffer_init(&converted, contents->limit);
    char *from = (char *)contents->data;
    size_t left = contents->size;
    bool good = true;
    while (good && left > 0) {
        uint8_t piece[4096];
        char *to = (char *)piece;
        size_t space = sizeof piece;
        good = iconv(converter, &from, &left, &to, &space) != (size_t)-1 || errno == E2BIG;
        buffer_append(&converted, piece, sizeof piece - space);
    }
    (void)iconv_close(converter);
    if (!good) {
        set_problem(problem, line_of(&converted, converted.size), 0,
                    "the file is %s and damaged here: save it again as UTF-8", name);
    } else if (converted.status != CONCLAVE_OK) {
        set_problem(problem, 0, 0, "the file is too large when converted to UTF-8");
        good = false;
    }
    if (!good) {
        buffer_close(&converted);
        return false;
    }
    buffer_close(contents);
    *contents = converted;
    return true;
}

static void drop_byte_order_mark(struct buffer *contents)
{
    if (contents->size >= 3 && memcmp(contents->data, "\xef\xbb\xbf", 3) == 0) {
        buffer_consume(contents, 3);
    }
}

static bool check_utf8(const struct buffer *contents, struct saved_text_problem *problem)
{
    struct slice rest = buffer_slice(contents);
    while (rest.size > 0) {
        uint32_t code_point;
        size_t size = rest.data[0] < 0x80 ? 1 : codec_utf8_decode(rest, &code_point);
        if (size == 0) {
            set_problem(problem, line_of(contents, contents->size - rest.size), 0,
                        "byte 0x%02x is not valid UTF-8: save the file as UTF-8 (it may use an "
                        "older encoding, such as Windows-1252)",
                        (unsigned)rest.data[0]);
            return false;
        }
        rest = slice_of(rest.data + size, rest.size - size);
    }
    return true;
}

void saved_text_use_line_feeds(struct buffer *contents)
{
    ASSERT(contents != NULL);
    size_t size = 0;
    for (size_t i = 0; i < contents->size; i++) {
        bool is_pair = i + 1 < contents->size && memcmp(contents->data + i, "\r\n", 2) == 0;
        if (!is_pair) {
            contents->data[size++] = contents->data[i] == '\r' ? '\n' : contents->data[i];
        }
    }
    contents->size = size;
}

bool saved_text_decode(struct buffer *contents, struct saved_text_problem *problem)
{
    ASSERT(contents != NULL && problem != NULL);
    *problem = (struct saved_text_problem){0};
    const char *form = saved_text_utf16_form(buffer_slice(contents));
    if (form != NULL && !saved_text_convert(contents, form, problem)) {
        return false;
    }
    drop_byte_order_mark(contents);
    if (contents->size > 0 && memchr(contents->data, '\n', contents->size) == NULL) {
        /* The text has no LF at all, so it may be from an old Mac program that ends lines with
         * CR. */
        saved_text_use_line_feeds(contents);
    }
    return check_utf8(contents, problem);
}

/* Returns the position of the last character before `end` that is not white space, or `end`. */
static size_t last_visible(const struct buffer *contents, size_t end)
{
    for (size_t i = end; i > 0; i--) {
        if (memchr(" \t\r\n", contents->data[i - 1], 4) == NULL) {
            return i - 1;
        }
    }
    return end;
}

/* Explains common mistakes in plain words, and other errors in the parser's words.
 * `error->position` is after the token that the parser did not expect. */
static void explain(const struct buffer *contents, const json_error_t *error,
                    struct saved_text_problem *problem)
{
    size_t size = contents->size;
    size_t behind = error->position > 0 && (size_t)error->position <= size ? (size_t)error->position
                                                                           : size;
    size_t token = last_visible(contents, behind);
    size_t before = last_visible(contents, token);
    bool closes = token < size && memchr("}]", contents->data[token], 2) != NULL;
    if (closes && before < token && contents->data[before] == ',') {
        set_problem(problem, line_of(contents, before), 0,
                    "remove the comma before '%c': nothing follows it", contents->data[token]);
        return;
    }
    if (json_error_code(error) == json_error_null_character) {
        set_problem(problem, error->line, 0,
                    "a text has the character \\u0000, which is not allowed: remove it");
        return;
    }
    if (json_error_code(error) == json_error_premature_end_of_input) {
        set_problem(problem, error->line, error->column, "the file ends in the middle of the JSON");
        return;
    }
    if (json_error_code(error) == json_error_end_of_input_expected) {
        set_problem(problem, error->line, error->column,
                    "more text follows the end of the JSON: remove it or, if these are several "
                    "values, put them into one list: [..., ...]");
        return;
    }
    set_problem(problem, error->line, error->column, "not valid JSON: %s", error->text);
}

json_t *saved_text_json_within(struct buffer *contents, const struct bounds_limits *limits,
                               struct saved_text_problem *problem)
{
    if (!saved_text_decode(contents, problem)) {
        return NULL;
    }
    if (last_visible(contents, contents->size) == contents->size) {
        set_problem(problem, 0, 0, "the file is empty");
        return NULL;
    }
    struct bounds bounds;
    bounds_init(&bounds, limits);
    if (!bounds_scan_json(&bounds, buffer_slice(contents))) {
        char text[BOUNDS_PROBLEM_BYTES];
        set_problem(problem, (int)bounds.line, 0, "%s", bounds_problem(&bounds, text));
        return NULL;
    }
    json_error_t error;
    json_t *value =
        json_loadb((const char *)contents->data, contents->size, JSON_REJECT_DUPLICATES, &error);
    if (value == NULL) {
        explain(contents, &error, problem);
    }
    return value;
}

json_t *saved_text_json(struct buffer *contents, struct saved_text_problem *problem)
{
    const struct bounds_limits limits = {SIZE_MAX, SIZE_MAX, SIZE_MAX};
    return saved_text_json_within(contents, &limits, problem);
}
