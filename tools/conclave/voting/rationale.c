/* See rationale.h. */
#include "voting/rationale.h"

#include <conclave/limits.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "common/codec/utf8.h"
#include "common/json/convert.h"

static const char scissors[] = "------------------------ >8 ------------------------\n";

struct rationale rationale_of(const json_t *question, bool voted, bool vetoed)
{
    const json_t *rule = json_object_get(question, "rule");
    const json_t *policy = json_object_get(rule, "rationale");
    const char *mode = convert_text(policy, "mode");
    struct rationale rationale = {.taken = true, .max = LIMIT_RATIONALE_BYTES};
    rationale.required = vetoed || (voted && strcmp(mode, "required") == 0);
    if (strcmp(mode, "none") == 0) {
        rationale.taken = vetoed;
    } else {
        rationale.min = convert_u64(policy, "min");
        rationale.sections = json_object_get(policy, "sections");
        if (!convert_is_null(policy, "max")) {
            rationale.max = convert_u64(policy, "max");
        }
    }
    uint64_t justification = vetoed ? convert_u64(json_object_get(rule, "veto"), "justification")
                                    : 0;
    rationale.min = justification > rationale.min ? justification : rationale.min;
    return rationale;
}

static void add(struct buffer *text, const char *format, ...) __attribute__((format(printf, 2, 3)));

static void add(struct buffer *text, const char *format, ...)
{
    char piece[1024];
    va_list arguments;
    va_start(arguments, format);
    int size = vsnprintf(piece, sizeof piece, format, arguments);
    va_end(arguments);
    ASSERT(size >= 0);
    buffer_append(text, piece, (size_t)size < sizeof piece ? (size_t)size : sizeof piece - 1);
}

void rationale_describe(const struct rationale *rationale, struct buffer *text)
{
    ASSERT(rationale != NULL && text != NULL);
    size_t count = json_array_size(rationale->sections);
    bool bounded = rationale->max < LIMIT_RATIONALE_BYTES;
    if (rationale->min > 0 && bounded) {
        add(text, "%" PRIu64 " to %" PRIu64 " bytes", rationale->min, rationale->max);
    } else if (rationale->min > 0 || bounded) {
        add(text, "at %s %" PRIu64 " bytes", bounded ? "most" : "least",
            bounded ? rationale->max : rationale->min);
    }
    for (size_t i = 0; i < count; i++) {
        const char *before = i > 0                           ? (i + 1 == count ? " and " : ", ")
                             : rationale->min > 0 || bounded ? ", with "
                                                             : "";
        add(text, "%s%s\"%s\"", before,
            i > 0        ? ""
            : count == 1 ? "the section "
                         : "the sections ",
            convert_item_text(rationale->sections, i));
    }
}

bool rationale_check(const struct rationale *rationale, const char *why,
                     char problem[RATIONALE_PROBLEM_BYTES])
{
    ASSERT(rationale != NULL && why != NULL && problem != NULL);
    size_t size = strlen(why);
    problem[0] = '\0';
    if (size == 0) {
        snprintf(problem, RATIONALE_PROBLEM_BYTES, "%s",
                 rationale->required ? "a rationale is required here" : "");
        return !rationale->required;
    }
    if (!codec_utf8_valid(slice_of_text(why))) {
        snprintf(problem, RATIONALE_PROBLEM_BYTES, "the text is not valid UTF-8");
    } else if (size < rationale->min) {
        snprintf(problem, RATIONALE_PROBLEM_BYTES,
                 "the text is too short: it has %zu bytes, and at least %" PRIu64 " are required",
                 size, rationale->min);
    } else if (size > rationale->max) {
        snprintf(problem, RATIONALE_PROBLEM_BYTES,
                 "the text is too long: it has %zu bytes, and at most %" PRIu64 " are allowed",
                 size, rationale->max);
    }
    for (size_t i = 0; problem[0] == '\0' && i < json_array_size(rationale->sections); i++) {
        const char *section = convert_item_text(rationale->sections, i);
        if (strstr(why, section) == NULL) {
            snprintf(problem, RATIONALE_PROBLEM_BYTES, "the section \"%.200s\" is missing",
                     section);
        }
    }
    return problem[0] == '\0';
}

static void add_headings(const struct rationale *rationale, struct buffer *text)
{
    for (size_t i = 0; i < json_array_size(rationale->sections); i++) {
        add(text, "%s\n\n", convert_item_text(rationale->sections, i));
    }
}

void rationale_write_template(const struct rationale *rationale, const char *why, const char *about,
                              struct buffer *text)
{
    ASSERT(rationale != NULL && why != NULL && about != NULL && text != NULL);
    buffer_append(text, why, strlen(why));
    if (why[0] == '\0') {
        add_headings(rationale, text);
    }
    add(text,
        "\n"
        "%sWrite your reasons above this line. The line and everything below it are ignored.\n"
        "%s\n",
        scissors, about);
    struct buffer wanted;
    buffer_init(&wanted, text->limit);
    rationale_describe(rationale, &wanted);
    if (wanted.size > 0) {
        add(text, "Required: ");
        buffer_append(text, wanted.data, wanted.size);
        add(text, "\n");
    }
    buffer_close(&wanted);
}

static void trim(struct buffer *text)
{
    while (text->size > 0 && strchr(" \t\r\n", text->data[text->size - 1]) != NULL) {
        text->size--;
    }
}

void rationale_read_template(const struct rationale *rationale, struct buffer *text)
{
    ASSERT(rationale != NULL && text != NULL);
    const uint8_t *cut =
        text->size == 0 ? NULL : memmem(text->data, text->size, scissors, strlen(scissors));
    if (cut != NULL) {
        text->size = (size_t)(cut - text->data);
    }
    trim(text);
    struct buffer headings;
    buffer_init(&headings, text->limit);
    add_headings(rationale, &headings);
    trim(&headings);
    if (slice_equal(buffer_slice(text), buffer_slice(&headings))) {
        text->size = 0;
    }
    buffer_close(&headings);
    buffer_append(text, "", 1);
}
