/* Parses the text of a condition (condition.h) by recursive descent.
 *
 * A token is a word, a comparison, or any other single byte. A word consists of the bytes that are
 * allowed in the name of a group. Spaces between tokens are skipped. */
#include <conclave/limits.h>

#include "governance/tally/condition.h"

struct parser {
    struct slice text;
    enum condition_scope scope;
    size_t start;       /* of `token` in the text */
    struct slice token; /* empty at the end of the text */
    struct condition_fault *fault;
};

static bool is_digit(uint8_t byte)
{
    return byte >= '0' && byte <= '9';
}

static bool is_in_word(uint8_t byte)
{
    uint8_t letter = slice_lower_case(byte);
    return (letter >= 'a' && letter <= 'z') || is_digit(byte) || byte == '_' || byte == '-' ||
           byte == '.' || byte == ':';
}

static void advance(struct parser *parser)
{
    const uint8_t *bytes = parser->text.data;
    size_t size = parser->text.size;
    size_t start = parser->start + parser->token.size;
    while (start < size && bytes[start] == ' ') {
        start++;
    }
    size_t end = start;
    while (end < size && is_in_word(bytes[end])) {
        end++;
    }
    if (end == start && start < size) {
        bool compares = bytes[start] == '<' || bytes[start] == '>';
        end += compares && start + 1 < size && bytes[start + 1] == '=' ? 2 : 1;
    }
    parser->start = start;
    parser->token = end > start ? slice_of(bytes + start, end - start) : (struct slice){0};
}

/* Consumes the token if it is this word. */
static bool take(struct parser *parser, const char *word)
{
    bool matches = slice_is_text(parser->token, word);
    if (matches) {
        advance(parser);
    }
    return matches;
}

static bool fail_at(struct parser *parser, size_t start, const char *cause)
{
    *parser->fault = (struct condition_fault){.position = (uint32_t)start + 1, .cause = cause};
    return false;
}

static bool fail(struct parser *parser, const char *cause)
{
    return fail_at(parser, parser->start, cause);
}

static bool parse_measure(struct parser *parser, enum condition_measure *measure)
{
    bool of_vote = parser->scope == CONDITION_OF_VOTE;
    enum condition_measure last = of_vote ? MEASURE_SEATS : MEASURE_OBJECT;
    for (*measure = of_vote ? MEASURE_YES : MEASURE_MISSING; *measure <= last; (*measure)++) {
        if (take(parser, condition_measure_name(*measure))) {
            return true;
        }
    }
    return fail(parser, of_vote ? "expected a measure, such as yes, no, abstain, veto or roll"
                                : "expected approve, object, missing, roll or seats");
}

static bool parse_term(struct parser *parser, struct condition_term *term)
{
    if (!parse_measure(parser, &term->measure)) {
        return false;
    }
    if (!take(parser, "in")) {
        return true;
    }
    term->group = parser->token;
    if (term->group.size == 0 || term->group.size > LIMIT_LABEL_BYTES ||
        !is_in_word(term->group.data[0])) {
        return fail(parser, "expected the name of a group");
    }
    advance(parser);
    return true;
}

static bool parse_sum(struct parser *parser, struct condition_sum *sum)
{
    do {
        if (sum->count == CONDITION_TERMS) {
            return fail(parser, "a sum has at most 4 measures");
        }
        if (!parse_term(parser, &sum->terms[sum->count++])) {
            return false;
        }
    } while (take(parser, "+"));
    return true;
}

static bool parse_comparison(struct parser *parser, enum condition_comparison *comparison)
{
    for (*comparison = CONDITION_GREATER; *comparison <= CONDITION_AT_MOST; (*comparison)++) {
        if (take(parser, condition_comparison_name(*comparison))) {
            return true;
        }
    }
    return fail(parser, "expected +, <, <=, > or >=");
}

static bool parse_number(struct parser *parser, uint64_t *number)
{
    *number = 0;
    size_t digits = 0;
    for (; digits < parser->token.size && is_digit(parser->token.data[digits]); digits++) {
        *number = *number * 10 + (uint64_t)(parser->token.data[digits] - '0');
        if (*number > CONDITION_NUMBER_MAX) {
            return fail(parser, "a number is at most 10^18");
        }
    }
    if (digits == 0 || digits < parser->token.size) {
        return fail(parser, "expected a whole number; write a share as in 2/3 of roll");
    }
    advance(parser);
    return true;
}

static bool parse_right(struct parser *parser, struct condition *condition)
{
    size_t start = parser->start;
    uint64_t numerator;
    uint64_t denominator;
    if (parser->token.size == 0 || !is_digit(parser->token.data[0])) {
        return parse_sum(parser, &condition->right);
    }
    if (!parse_number(parser, &numerator)) {
        return false;
    }
    if (slice_is_text(parser->token, "%")) {
        return fail(parser, "write a share as a fraction, as in 60/100 of roll");
    }
    if (!take(parser, "/")) {
        condition->number = numerator;
        return true;
    }
    if (!parse_number(parser, &denominator)) {
        return false;
    }
    if (denominator == 0 || denominator > LIMIT_FRACTION || numerator > denominator) {
        return fail_at(parser, start,
                       "a fraction is at most 1, with a denominator of 1 to 1000000");
    }
    condition->fraction = (struct tally_fraction){(uint32_t)numerator, (uint32_t)denominator};
    return take(parser, "of") ? parse_sum(parser, &condition->right)
                              : fail(parser, "expected \"of\", as in 2/3 of roll");
}

/* Returns why the condition cannot be counted in its unit, or NULL. */
static const char *unit_fault(const struct condition *condition)
{
    if (condition_counts(condition, MEASURE_SEATS)) {
        return "seats have neither weight nor affiliation";
    }
    if (condition->unit != CONDITION_AFFILIATIONS) {
        return NULL;
    }
    if (condition_counts(condition, MEASURE_SCORE) ||
        condition_counts(condition, MEASURE_MAX_SCORE)) {
        return "scores cannot be counted by affiliation";
    }
    return condition->left.count > 1 || condition->right.count > 1
               ? "a sum could count an affiliation twice: use one measure"
               : NULL;
}

static bool parse_unit(struct parser *parser, struct condition *condition)
{
    size_t start = parser->start;
    if (!take(parser, "by")) {
        return true;
    }
    if (take(parser, "weight")) {
        condition->unit = CONDITION_WEIGHT;
    } else if (take(parser, "affiliation")) {
        condition->unit = CONDITION_AFFILIATIONS;
    } else {
        return fail(parser, "expected weight or affiliation");
    }
    const char *cause = unit_fault(condition);
    return cause == NULL || fail_at(parser, start, cause);
}

static bool parse_outcome(struct parser *parser, enum tally_outcome *outcome)
{
    if (parser->scope == CONDITION_OF_REVIEW && slice_is_text(parser->token, "else")) {
        return fail(parser, "a review has no \"else\": use the routes of its step");
    }
    if (!take(parser, "else")) {
        return true;
    }
    for (*outcome = TALLY_FAILED; *outcome <= TALLY_TO_REVISION; (*outcome)++) {
        if (take(parser, tally_outcome_name(*outcome))) {
            return true;
        }
    }
    return fail(parser, "expected failed, no_quorum, rejected_by_veto or to_revision");
}

bool condition_parse(struct slice text, enum condition_scope scope, struct condition *condition,
                     struct condition_fault *fault)
{
    struct parser parser = {.text = text, .scope = scope, .fault = fault};
    *condition = (struct condition){.text = text, .outcome = TALLY_FAILED};
    if (text.size > CONDITION_TEXT_BYTES) {
        return fail_at(&parser, CONDITION_TEXT_BYTES, "a condition has at most 256 bytes");
    }
    advance(&parser);
    return parse_sum(&parser, &condition->left) &&
           parse_comparison(&parser, &condition->comparison) && parse_right(&parser, condition) &&
           parse_unit(&parser, condition) && parse_outcome(&parser, &condition->outcome) &&
           (parser.token.size == 0 ||
            fail(&parser, "expected the end, or \"by\" and then \"else\""));
}
