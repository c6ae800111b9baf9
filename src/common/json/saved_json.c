/* See saved_json.h. */
#include "common/json/saved_json.h"

#include <string.h>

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
        saved_text_set_problem(problem, saved_text_line(buffer_slice(contents), before), 0,
                               "remove the comma before '%c': nothing follows it",
                               contents->data[token]);
        return;
    }
    if (json_error_code(error) == json_error_null_character) {
        saved_text_set_problem(problem, error->line, 0,
                               "a text has the character \\u0000, which is not allowed: remove it");
        return;
    }
    if (json_error_code(error) == json_error_premature_end_of_input) {
        saved_text_set_problem(problem, error->line, error->column,
                               "the file ends in the middle of the JSON");
        return;
    }
    if (json_error_code(error) == json_error_end_of_input_expected) {
        saved_text_set_problem(
            problem, error->line, error->column,
            "more text follows the end of the JSON: remove it or, if these are several "
            "values, put them into one list: [..., ...]");
        return;
    }
    saved_text_set_problem(problem, error->line, error->column, "not valid JSON: %s", error->text);
}

json_t *saved_text_json_within(struct buffer *contents, const struct bounds_limits *limits,
                               struct saved_text_problem *problem)
{
    if (!saved_text_decode(contents, NULL, problem)) {
        return NULL;
    }
    if (last_visible(contents, contents->size) == contents->size) {
        saved_text_set_problem(problem, 0, 0, "the file is empty");
        return NULL;
    }
    struct bounds bounds;
    bounds_init(&bounds, limits);
    if (!bounds_scan_json(&bounds, buffer_slice(contents))) {
        char text[BOUNDS_PROBLEM_BYTES];
        saved_text_set_problem(problem, (int)bounds.line, 0, "%s", bounds_problem(&bounds, text));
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
