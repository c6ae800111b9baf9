/* See rationale.h. */
#include "shared/ballots/rationale.h"

#include <conclave/limits.h>
#include <inttypes.h>
#include <string.h>

#include "common/codec/utf8.h"

static const char scissors[] = "------------------------ >8 ------------------------\n";

struct rationale rationale_of(struct answer question, bool voted, bool vetoed)
{
    struct answer policy = answer_at(question, "rule.rationale");
    struct rationale rationale = {.is_allowed = true,
                                  .max = LIMIT_RATIONALE_BYTES,
                                  .sections = answer_borrow(question.scope, NULL)};
    rationale.required = vetoed || (voted && answer_is(policy, "mode", "required"));
    if (answer_is(policy, "mode", "none")) {
        rationale.is_allowed = vetoed;
    } else {
        rationale.min = answer_u64(policy, "min");
        rationale.sections = answer_at(policy, "sections");
        if (answer_has(policy, "max")) {
            rationale.max = answer_u64(policy, "max");
        }
    }
    uint64_t justification = vetoed ? answer_u64(question, "rule.veto.justification") : 0;
    rationale.min = justification > rationale.min ? justification : rationale.min;
    return rationale;
}

const char *rationale_describe(const struct rationale *rationale)
{
    ASSERT(rationale != NULL);
    struct builder text = builder_begin(rationale->sections.scope);
    size_t count = answer_count(rationale->sections, "");
    bool bounded = rationale->max < LIMIT_RATIONALE_BYTES;
    if (rationale->min > 0 && bounded) {
        builder_format(&text, "%" PRIu64 " to %" PRIu64 " bytes", rationale->min, rationale->max);
    } else if (rationale->min > 0 || bounded) {
        builder_format(&text, "at %s %" PRIu64 " bytes", bounded ? "most" : "least",
                       bounded ? rationale->max : rationale->min);
    }
    answer_foreach (section, rationale->sections, "") {
        if (section_index == 0) {
            builder_add_item(&text, ", with ", count == 1 ? "the section " : "the sections ");
        } else {
            builder_add(&text, section_index + 1 == count ? " and " : ", ");
        }
        builder_format(&text, "\"%s\"", answer_text(section, ""));
    }
    return text.text;
}

const char *rationale_problem(const struct rationale *rationale, const char *why)
{
    ASSERT(rationale != NULL && why != NULL);
    struct scope *scope = rationale->sections.scope;
    size_t size = strlen(why);
    if (size == 0) {
        return rationale->required ? "a rationale is required here" : "";
    }
    if (!codec_utf8_valid(slice_of_text(why))) {
        return "the text is not valid UTF-8";
    }
    if (size < rationale->min) {
        return scope_format(
            scope, "the text is too short: it has %zu bytes, and at least %" PRIu64 " are required",
            size, rationale->min);
    }
    if (size > rationale->max) {
        return scope_format(
            scope, "the text is too long: it has %zu bytes, and at most %" PRIu64 " are allowed",
            size, rationale->max);
    }
    answer_foreach (section, rationale->sections, "") {
        if (strstr(why, answer_text(section, "")) == NULL) {
            return scope_format(scope, "the section \"%.200s\" is missing",
                                answer_text(section, ""));
        }
    }
    return "";
}

static const char *headings_of(const struct rationale *rationale)
{
    struct builder text = builder_begin(rationale->sections.scope);
    answer_foreach (section, rationale->sections, "") {
        builder_format(&text, "%s\n\n", answer_text(section, ""));
    }
    return text.text;
}

const char *rationale_template(const struct rationale *rationale, const char *why,
                               const char *about)
{
    ASSERT(rationale != NULL && why != NULL && about != NULL);
    struct builder text = builder_begin(rationale->sections.scope);
    const char *rules = rationale_describe(rationale);
    builder_format(
        &text,
        "%s\n"
        "%sWrite your reasons above this line. The line and everything below it are ignored.\n"
        "%s\n",
        why[0] == '\0' ? headings_of(rationale) : why, scissors, about);
    if (rules[0] != '\0') {
        builder_format(&text, "Required: %s\n", rules);
    }
    return text.text;
}

/* Returns the text without the white space at its end. */
static struct slice trim(struct slice text)
{
    while (text.size > 0 && strchr(" \t\r\n", text.data[text.size - 1]) != NULL) {
        text.size--;
    }
    return text;
}

void rationale_read_template(const struct rationale *rationale, struct buffer *text)
{
    ASSERT(rationale != NULL && text != NULL);
    const uint8_t *cut =
        text->size == 0 ? NULL : memmem(text->data, text->size, scissors, strlen(scissors));
    struct slice why =
        trim(slice_of(text->data, cut == NULL ? text->size : (size_t)(cut - text->data)));
    text->size = slice_equal(why, trim(slice_of_text(headings_of(rationale)))) ? 0 : why.size;
    buffer_append(text, "", 1);
}
