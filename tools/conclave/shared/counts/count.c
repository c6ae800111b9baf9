/* Prints the count of a question, so that people can check it. */
#include "shared/counts/count.h"

#include <inttypes.h>
#include <string.h>

#include "client/words/account.h"
#include "client/words/count.h"
#include "client/words/delegation.h"
#include "client/words/effect.h"
#include "client/words/figures.h"
#include "client/words/formula.h"
#include "client/words/hidden.h"
#include "client/words/outcome.h"
#include "client/words/result.h"
#include "shell/terminal/text.h"
#include "shared/counts/count_draw.h"

#define BAR_MIN 10u
#define BAR_MAX 40u

enum output_style count_outcome_style(const char *outcome)
{
    ASSERT(outcome != NULL);
    return strcmp(outcome, "passed") == 0        ? OUTPUT_GOOD
           : strcmp(outcome, "to_revision") == 0 ? OUTPUT_NOTICE
           : strcmp(outcome, "tied") == 0        ? OUTPUT_NOTICE
           : strcmp(outcome, "cancelled") == 0   ? OUTPUT_DIM
                                                 : OUTPUT_BAD;
}

/* Adds the weight to a text about `heads` voters, unless each voter has the weight 1. */
static const char *with_weight(const char *text, uint64_t heads, struct answer weight)
{
    return answer_u64(weight, "") == heads ? text
                                           : words_say(weight.scope, "count.weight", "text", text,
                                                       "weight", answer_format(weight, "{|0}"));
}

static const char *amount_of(struct answer voters)
{
    return with_weight(answer_format(voters, "{0|0}"), answer_u64(voters, "0"),
                       answer_at(voters, "1"));
}

/* Prints the number of voters and their weight. `carried` counts the voters for whom a delegate
 * voted. */
static void print_amount(const struct output *output, struct answer voters, struct answer carried)
{
    struct scope *scope = voters.scope;
    const char *text = amount_of(voters);
    if (answer_u64(carried, "0") > 0) {
        text = words_say(scope, "count.and", "text", text, "more",
                         words_say(scope, "count.by_delegates", "votes", amount_of(carried)));
    }
    output_print(output, OUTPUT_PLAIN, "%s\n", text);
}

/* Returns the width of the bars. They are shorter if the number of delegated votes is printed
 * beside them. */
static size_t bar_columns(const struct output *output, struct answer tally)
{
    size_t width = output_prose_width(output);
    size_t columns = !answer_has(tally, "carried") ? width / 2 : width / 3;
    return columns < BAR_MIN ? BAR_MIN : columns > BAR_MAX ? BAR_MAX : columns;
}

static void print_bar(const struct output *output, const char *name, struct answer tally,
                      const char *key, enum output_style style)
{
    struct answer voters = answer_field(tally, key);
    struct answer carried = answer_field(answer_at(tally, "carried"), key);
    count_name(output, name);
    output_bar(output, answer_u64(voters, "1") + answer_u64(carried, "1"),
               answer_u64(tally, "roll.weight"), bar_columns(output, tally), style);
    print_amount(output, voters, carried);
}

static void print_answers(const struct output *output, struct answer tally)
{
    if (answer_is(tally, "method", "score")) {
        print_bar(output, "scored", tally, "scored", OUTPUT_ACCENT);
        print_bar(output, "abstain", tally, "abstain", OUTPUT_DIM);
        struct answer support = answer_at(tally, "verdict.support");
        uint64_t sum = answer_u64(tally, "score_sum") + answer_u64(tally, "carried.score_sum");
        count_name(output, "sum");
        output_bar(output, sum, answer_u64(support, "1"), bar_columns(output, tally), OUTPUT_GOOD);
        output_print(output, OUTPUT_PLAIN, "%s\n",
                     words_say(tally.scope, "count.of", "have",
                               scope_format(tally.scope, "%" PRIu64, sum), "of",
                               answer_format(support, "{1|0}")));
    } else {
        print_bar(output, "yes", tally, "yes", OUTPUT_GOOD);
        print_bar(output, "no", tally, "no", OUTPUT_BAD);
        print_bar(output, "abstain", tally, "abstain", OUTPUT_DIM);
    }
    count_name(output, "answers");
    const char *text = words_say(
        tally.scope, "count.answers", "answers", answer_format(tally, "{answers|0}"), "ballots",
        answer_format(tally, "{ballots|0}"), "left_out", answer_format(tally, "{left_out|0}"),
        "roll", answer_format(tally, "{roll.heads|0}"));
    output_words(
        output, COUNT_TEXT,
        with_weight(text, answer_u64(tally, "roll.heads"), answer_at(tally, "roll.weight")));
}

/* Prints the conditions of the rule, such as "57/100 >= 60/100: no", one a line. */
static void print_conditions(const struct output *output, struct answer tally)
{
    struct formula_test conditions[FORMULA_TESTS];
    size_t count = words_conditions(tally, conditions);
    for (size_t i = 0; i < count; i++) {
        const struct formula_test *condition = &conditions[i];
        size_t column = COUNT_TEXT;
        count_name(output, condition->name);
        for (size_t j = 0; j < condition->part_count; j++) {
            const struct formula_part *part = &condition->parts[j];
            const char *verdict =
                words_say(tally.scope, part->holds ? "count.holds" : "count.fails");
            column += text_width(part->text) + strlen("; : ") + text_width(verdict);
            output_print(output, OUTPUT_PLAIN, "%s%s: ", j == 0 ? "" : "; ", part->text);
            output_print(output, part->good ? OUTPUT_GOOD : OUTPUT_BAD, "%s", verdict);
        }
        if (condition->note[0] != '\0') {
            bool fits = output->width == 0 || column + text_width(condition->note) <= output->width;
            output_print(output, OUTPUT_PLAIN, "%s%*s", fits ? "" : "\n", fits ? 2 : COUNT_TEXT,
                         "");
            output_safe(output, OUTPUT_DIM, condition->note);
        }
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

/* Prints a row with one text, unless it is "". */
static void print_row(const struct output *output, const char *name, const char *text)
{
    if (text[0] != '\0') {
        count_name(output, name);
        output_safe(output, OUTPUT_PLAIN, text);
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

/* Prints the outcome, and the calculation behind it. */
static void print_outcome(const struct output *output, struct answer tally, bool final,
                          const char *label)
{
    const char *outcome = answer_text(tally, "verdict.outcome");
    bool is_counted = final || !result_has_options(tally) || !result_is(tally, "stv");
    count_name(output, label);
    output_safe(output, is_counted ? count_outcome_style(outcome) : OUTPUT_DIM,
                is_counted ? words_verdict(tally, outcome)
                           : words_say(tally.scope, "outcome.not_counted"));
    output_print(output, OUTPUT_PLAIN, "\n");
    if (result_has_options(tally)) {
        count_texts(output, "why", words_result(words_question(tally, final)));
    } else {
        count_name(output, "why");
        output_words(output, COUNT_TEXT, words_reason(words_question(tally, final)));
    }
}

/* `label` names the row with the outcome. */
static void print_count(const struct output *output, struct answer tally, bool final,
                        const char *label, const char *notes)
{
    ASSERT(output != NULL);
    struct scope texts = {.parent = tally.scope};
    tally.scope = &texts;
    const char *rule = words_formula(answer_at(tally, "rule"));
    output_safe(output, OUTPUT_BOLD, answer_text(tally, "question"));
    output_print(output, OUTPUT_PLAIN, "  ");
    output_words(output, text_width(answer_text(tally, "question")) + 2,
                 words_note(&texts, answer_text(tally, "title"), notes));
    print_row(output, "proposal",
              answer_format(tally, "[{proposal}, revision {proposal_revision|0}]"));
    print_row(output, "replaces", answer_format(tally, "{replaces:list}"));
    answer_foreach (effect, tally, "effects") {
        count_name(output, effect_index == 0 ? "effects" : "");
        output_words(output, COUNT_TEXT, words_effect(effect));
    }
    /* The policy's id comes first, except in a recount, which has none. */
    count_name(output, "rule");
    output_words(output, COUNT_TEXT,
                 scope_join(&texts, ": ",
                            answer_format(tally, "[{policy} version {policy_version|0}]"), rule));
    if (words_uncounted(tally)[0] != '\0') {
        print_row(
            output, "turnout",
            words_voted(&texts, answer_u64(tally, "ballots"), answer_u64(tally, "roll.heads")));
    } else if (result_has_options(tally)) {
        count_options(output, tally, final);
        print_conditions(output, tally);
    } else {
        print_answers(output, tally);
        print_conditions(output, tally);
    }
    const char *electorate = words_electorate(tally, false);
    if (final && electorate[0] != '\0' && !answer_is(tally, "policy", "")) { /* no recount */
        count_name(output, "members");
        output_words(output, COUNT_TEXT, electorate);
    }
    if (!answer_is(tally, "verdict.outcome", "hidden")) {
        print_outcome(output, tally, final, label);
    }
    print_row(output, "supersedes", answer_text(tally, "supersedes"));
    scope_clear(&texts);
}

void count_print(const struct output *output, struct answer tally, bool final)
{
    print_count(output, tally, final, final ? "outcome" : "as of now", "");
}

void count_print_noted(const struct output *output, struct answer tally, const char *notes)
{
    print_count(output, tally, true, "outcome", notes);
}

void count_print_in(const struct output *output, struct answer tally, struct answer poll,
                    bool final)
{
    if (!final && answer_is(poll, "hidden.round", "2") && words_uncounted(tally)[0] == '\0') {
        print_count(output, tally, true, "first round", account_notes_of(poll));
    } else {
        print_count(output, tally, final, final ? "outcome" : "as of now", account_notes_of(poll));
    }
}

void count_delegation(const struct output *output, struct answer object, bool final)
{
    struct answer delegation = answer_at(object, "delegation");
    if (answer_has(delegation, "")) {
        output_print(output, OUTPUT_PLAIN, "\n");
        count_texts(output, "delegations", words_delegation(delegation, final));
    }
}
