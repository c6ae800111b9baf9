/* See condition.h. */
#include "client/words/condition.h"

#include "client/words/name.h"
#include "client/words/share.h"
#include "governance/tally/condition.h"

#define SEVERAL 3u /* selects the plural form where the text shows no number */

static json_t *sum_map(struct scope *scope, const struct condition_sum *sum)
{
    json_t *terms = sum->count > 0 ? json_array() : NULL;
    for (const struct condition_term *term = sum->terms; term < sum->terms + sum->count; term++) {
        (void)json_array_append_new(
            terms,
            json_pack("{s:s, s:s*}", "measure", condition_measure_name(term->measure), "group",
                      term->group.size > 0 ? scope_copy(scope, term->group) : NULL));
    }
    return terms;
}

/* Parses a condition that is a text from a file, and returns the map that an answer would have.
 * Returns the argument if it is a map already, or cannot be parsed. */
static struct answer as_map(struct answer text)
{
    struct scope *scope = text.scope;
    struct condition parsed;
    struct condition_fault fault;
    struct slice written = slice_of_text(answer_text(text, ""));
    if (!json_is_string(text.json) ||
        (!condition_parse(written, CONDITION_OF_VOTE, &parsed, &fault) &&
         !condition_parse(written, CONDITION_OF_REVIEW, &parsed, &fault))) {
        return text;
    }
    return answer_own(
        scope, json_pack("{s:o, s:o*, s:s, s:[s,s], s:s, s:s, s:s}", "left",
                         sum_map(scope, &parsed.left), "right", sum_map(scope, &parsed.right),
                         "comparison", condition_comparison_name(parsed.comparison), "fraction",
                         scope_number(scope, parsed.fraction.numerator),
                         scope_number(scope, parsed.fraction.denominator), "number",
                         scope_number(scope, parsed.number), "by", condition_unit_name(parsed.unit),
                         "else", tally_outcome_name(parsed.outcome)));
}

static bool has_term(struct answer sum, const char *measure)
{
    answer_foreach (term, sum, "") {
        if (answer_is(term, "measure", measure) && !answer_has(term, "group")) {
            return true;
        }
    }
    return false;
}

/* Names the measures of a sum, in the plural form for `count`: "yes and abstentions". Some
 * languages decline them after "a third of", which `follows_share` selects. */
static const char *measures(struct answer sum, uint64_t count, bool follows_share)
{
    struct scope *scope = sum.scope;
    if (answer_count(sum, "") == 3 && has_term(sum, "yes") && has_term(sum, "no") &&
        has_term(sum, "abstain")) {
        return words_count(scope, "measure.ballots", count);
    }
    struct answer names = words_list(scope);
    answer_foreach (term, sum, "") {
        const char *measure = words_label(answer_text(term, "measure"));
        const char *id = follows_share ? words_id(scope, "measure.of.", measure) : NULL;
        id = id != NULL ? id : words_id(scope, "measure.", measure);
        const char *name = id == NULL ? measure : words_count(scope, id, count);
        if (answer_has(term, "group")) {
            name = words_say(scope, "condition.in_group", "measure", name, "group",
                             words_name(scope, WORDS_GROUP, answer_text(term, "group")));
        }
        words_add(names, name);
    }
    return words_and(names);
}

static const char *left_side(struct answer condition, uint64_t count)
{
    const char *text = measures(answer_at(condition, "left"), count, false);
    const char *id = words_id(condition.scope, "condition.by.", answer_text(condition, "by"));
    return id == NULL ? text : words_say(condition.scope, id, "measures", text);
}

static const char *counted(struct scope *scope, uint64_t count, const char *text)
{
    return words_say(scope, "condition.counted", "number", words_figure(scope, count), "measures",
                     text);
}

/* Describes the right side of a condition: "at least two thirds of yes and no". `with_figure` adds
 * its present value: "at least two thirds of 6 yes and no". */
static const char *bound(struct answer condition, bool with_figure)
{
    struct scope *scope = condition.scope;
    struct answer fraction = answer_at(condition, "fraction");
    bool is_share = answer_u64(fraction, "0") < answer_u64(fraction, "1");
    uint64_t of = answer_u64(condition, "of");
    const char *value = words_number(condition, "number");
    if (answer_has(condition, "right")) {
        value = measures(answer_at(condition, "right"), with_figure ? of : SEVERAL, is_share);
        value = with_figure ? counted(scope, of, value) : value;
    }
    if (is_share) {
        value = words_say(scope, "share.of", "share", words_share(fraction), "max", value);
    }
    const char *id = answer_is(condition, "comparison", ">")    ? "share.above"
                     : answer_is(condition, "comparison", ">=") ? "share.least"
                     : answer_is(condition, "comparison", "<")  ? "share.below"
                                                                : "share.most";
    return words_say(scope, id, "share", value);
}

const char *words_condition_rules(struct answer conditions)
{
    struct answer rules = words_list(conditions.scope);
    answer_foreach (condition, conditions, "") {
        words_add(rules, words_condition_rule(condition));
    }
    return words_list_join(rules, "; ");
}

const char *words_condition_rule(struct answer condition)
{
    condition = as_map(condition);
    if (!answer_has(condition, "left")) {
        return answer_text(condition, "");
    }
    if (answer_count(condition, "left") == 1 && answer_is(condition, "left.0.measure", "missing") &&
        !answer_has(condition, "left.0.group") && !answer_has(condition, "right") &&
        answer_is(condition, "comparison", "<") && answer_u64(condition, "number") == 1) {
        return words_say(condition.scope, "condition.all_answered");
    }
    return words_say(condition.scope, "condition.rule", "measures", left_side(condition, SEVERAL),
                     "bound", bound(condition, false));
}

const char *words_condition(struct answer condition)
{
    struct scope *scope = condition.scope;
    uint64_t have = answer_u64(condition, "have");
    uint64_t needs = answer_u64(condition, "needs");
    bool is_least = answer_text(condition, "comparison")[0] == '>';
    if (!answer_has(condition, "have")) {
        return words_condition_rule(condition);
    }
    bool reaches = is_least ? have >= needs : have <= needs;
    if (reaches && !answer_has(condition, "met")) { /* a share of zero is never met */
        return words_say(scope, "condition.of_nothing", "rule", words_condition_rule(condition));
    }
    const char *amount = counted(scope, needs, left_side(condition, needs));
    if (answer_has(condition, "right")) {
        amount = words_note(scope, amount, bound(condition, true));
    }
    const char *text = words_say(scope, is_least ? "condition.needs" : "condition.allows", "amount",
                                 amount, "have", words_figure(scope, have));
    /* Only in a further call of an amendment can a condition be met although its figures fail. */
    return !reaches && answer_has(condition, "met")
               ? words_say(scope, "condition.waived", "text", text)
               : text;
}

struct answer words_first_unmet(struct answer conditions)
{
    answer_foreach (condition, conditions, "") {
        if (answer_has(condition, "have") && !answer_has(condition, "met")) {
            return condition;
        }
    }
    return answer_borrow(conditions.scope, NULL);
}

const char *words_condition_sentence(struct answer condition)
{
    condition = as_map(condition);
    struct scope *scope = condition.scope;
    const char *text = words_condition_rule(condition);
    const char *id = words_id(scope, "condition.else.", answer_text(condition, "else"));
    return words_sentence(scope, id == NULL ? text : words_say(scope, id, "rule", text));
}

/* --- Tallies --- */

struct answer words_tally_conditions(struct answer tally)
{
    struct answer list = words_list(tally.scope);
    answer_foreach (condition, tally, "conditions") {
        words_add(list, words_condition(condition));
    }
    return list;
}

const char *words_conditions_reason(struct answer tally)
{
    const char *outcome = answer_text(tally, "verdict.outcome");
    answer_foreach (condition, tally, "conditions") {
        if (answer_is(condition, "else", outcome) && answer_has(condition, "have") &&
            !answer_has(condition, "met")) {
            return words_condition(condition);
        }
    }
    if (!answer_has(tally, "conditions") || answer_has(tally, "rule.pass")) {
        return "";
    }
    if (answer_is(tally, "verdict.outcome", "passed")) {
        return words_list_join(words_tally_conditions(tally), "; ");
    }
    return answer_is(tally, "verdict.outcome", "failed")
               ? words_say(tally.scope, "condition.no_support")
               : "";
}
