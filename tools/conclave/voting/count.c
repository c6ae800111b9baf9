/* Prints the count of a question, so that people can check it. */
#include "voting/count.h"

#include <conclave/limits.h>
#include <inttypes.h>
#include <string.h>

#include "terminal/text.h"
#include "common/json/convert.h"
#include "proposals/rule.h"
#include "client/report/conditions.h"
#include "client/report/result/result.h"
#include "client/report/result/words.h"
#include "voting/count_draw.h"

#define BAR_LEAST 10u
#define BAR_MOST  40u

enum output_style count_outcome_style(const char *outcome)
{
    ASSERT(outcome != NULL);
    return strcmp(outcome, "passed") == 0        ? OUTPUT_GOOD
           : strcmp(outcome, "to_revision") == 0 ? OUTPUT_NOTICE
           : strcmp(outcome, "tied") == 0        ? OUTPUT_NOTICE
           : strcmp(outcome, "cancelled") == 0   ? OUTPUT_DIM
                                                 : OUTPUT_BAD;
}

/* Prints the number of voters and their weight, or one number if both are equal because each voter
 * has the weight 1. `carried` are those for whom a delegate voted. */
static void print_amount(const struct output *output, const json_t *voters, const json_t *carried)
{
    const json_t *parts[] = {voters, carried};
    for (size_t i = 0; i < 2; i++) {
        uint64_t heads = convert_item_u64(parts[i], 0);
        uint64_t weight = convert_item_u64(parts[i], 1);
        if (i == 0 || heads > 0) {
            output_print(output, OUTPUT_PLAIN, "%s%" PRIu64, i == 0 ? "" : ", and ", heads);
            if (heads != weight) {
                output_print(output, OUTPUT_PLAIN, " (weight %" PRIu64 ")", weight);
            }
            output_print(output, OUTPUT_PLAIN, "%s", i == 0 ? "" : " by delegates");
        }
    }
    output_print(output, OUTPUT_PLAIN, "\n");
}

/* Returns the width of bars. They are shorter beside numbers of carried votes. */
static size_t bar_columns(const struct output *output, const json_t *tally)
{
    size_t width = output_prose_width(output);
    size_t columns = convert_is_null(tally, "carried") ? width / 2 : width / 3;
    return columns < BAR_LEAST ? BAR_LEAST : columns > BAR_MOST ? BAR_MOST : columns;
}

static void print_bar(const struct output *output, const char *name, const json_t *tally,
                      const char *key, enum output_style style)
{
    const json_t *voters = json_object_get(tally, key);
    const json_t *carried = json_object_get(json_object_get(tally, "carried"), key);
    count_name(output, name);
    output_bar(output, convert_item_u64(voters, 1) + convert_item_u64(carried, 1),
               convert_u64(json_object_get(tally, "roll"), "weight"), bar_columns(output, tally),
               style);
    print_amount(output, voters, carried);
}

static void print_answers(const struct output *output, const json_t *tally)
{
    if (strcmp(convert_text(tally, "method"), "score") == 0) {
        print_bar(output, "scored", tally, "scored", OUTPUT_ACCENT);
        print_bar(output, "abstain", tally, "abstain", OUTPUT_DIM);
        const json_t *support = json_object_get(json_object_get(tally, "verdict"), "support");
        uint64_t sum = convert_u64(tally, "score_sum") +
                       convert_u64(json_object_get(tally, "carried"), "score_sum");
        count_name(output, "sum");
        output_bar(output, sum, convert_item_u64(support, 1), bar_columns(output, tally),
                   OUTPUT_GOOD);
        output_print(output, OUTPUT_PLAIN, "%" PRIu64 " of %" PRIu64 "\n", sum,
                     convert_item_u64(support, 1));
    } else {
        print_bar(output, "yes", tally, "yes", OUTPUT_GOOD);
        print_bar(output, "no", tally, "no", OUTPUT_BAD);
        print_bar(output, "abstain", tally, "abstain", OUTPUT_DIM);
    }
    const json_t *roll = json_object_get(tally, "roll");
    uint64_t heads = convert_u64(roll, "heads");
    uint64_t weight = convert_u64(roll, "weight");
    char text[256];
    int size = snprintf(text, sizeof text,
                        "%" PRIu64 " of %" PRIu64 " ballots answer this question; %" PRIu64
                        " leave it out; %" PRIu64 " members are on the roll",
                        convert_u64(tally, "answers"), convert_u64(tally, "ballots"),
                        convert_u64(tally, "left_out"), heads);
    if (weight != heads) {
        (void)snprintf(text + size, sizeof text - (size_t)size, " (weight %" PRIu64 ")", weight);
    }
    count_name(output, "answers");
    output_words(output, COUNT_TEXT, text);
}

/* Prints the conditions of the rule, such as "57/100 >= 60/100: no", one a line. */
static void print_conditions(const struct output *output, const json_t *tally)
{
    struct condition conditions[CONDITIONS_MAX];
    size_t count = conditions_read(tally, conditions);
    for (size_t i = 0; i < count; i++) {
        const struct condition *condition = &conditions[i];
        size_t column = COUNT_TEXT;
        count_name(output, condition->name);
        for (size_t j = 0; j < condition->part_count; j++) {
            const struct condition_part *part = &condition->parts[j];
            column += strlen(part->text) + strlen(part->holds ? "; : yes" : "; : no");
            output_print(output, OUTPUT_PLAIN, "%s%s: ", j == 0 ? "" : "; ", part->text);
            output_print(output, part->good ? OUTPUT_GOOD : OUTPUT_BAD, "%s",
                         part->holds ? "yes" : "no");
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

/* Prints the proposals that are superseded if the question passes. */
static void print_replaces(const struct output *output, const json_t *replaces)
{
    size_t count = json_array_size(replaces);
    for (size_t i = 0; i < count; i++) {
        if (i == 0) {
            count_name(output, "replaces");
        }
        output_safe(output, OUTPUT_PLAIN, convert_item_text(replaces, i));
        output_print(output, OUTPUT_PLAIN, i + 1 < count ? ", " : "\n");
    }
}

/* Prints the outcome, and the calculation behind it. */
static void print_outcome(const struct output *output, const json_t *tally, bool final)
{
    const json_t *verdict = json_object_get(tally, "verdict");
    const char *outcome = convert_text(verdict, "outcome");
    const char *reason = convert_text(verdict, "text");
    bool is_counted = final || !result_has_options(tally) || !result_is(tally, "stv");
    count_name(output, final ? "outcome" : "as of now");
    output_safe(output, is_counted ? count_outcome_style(outcome) : OUTPUT_DIM,
                is_counted ? outcome : "not counted yet");
    if (result_has_options(tally)) {
        output_print(output, OUTPUT_PLAIN, "\n");
        count_texts(output, "why", words_result(tally, final));
        return;
    }
    if (reason[0] != '\0') {
        output_print(output, OUTPUT_PLAIN, " (");
        output_safe(output, OUTPUT_PLAIN, reason);
        output_print(output, OUTPUT_PLAIN, ")");
    }
    output_print(output, OUTPUT_PLAIN, "\n");
}

void count_print(const struct output *output, const json_t *tally, bool final)
{
    ASSERT(output != NULL);
    char rule[RULE_TEXT_BYTES];
    char text[RULE_TEXT_BYTES + LIMIT_ID_BYTES + 32];
    rule_summary(json_object_get(tally, "rule"), rule);
    output_safe(output, OUTPUT_BOLD, convert_text(tally, "question"));
    output_print(output, OUTPUT_PLAIN, "  ");
    output_words(output, text_width(convert_text(tally, "question")) + 2,
                 convert_text(tally, "title"));
    if (!convert_is_null(tally, "proposal")) {
        count_name(output, "proposal");
        output_safe(output, OUTPUT_PLAIN, convert_text(tally, "proposal"));
        output_print(output, OUTPUT_PLAIN, ", revision %" PRIu64 "\n",
                     convert_u64(tally, "proposal_revision"));
    }
    print_replaces(output, json_object_get(tally, "replaces"));
    count_name(output, "rule");
    snprintf(text, sizeof text, "%.*s version %" PRIu64 ": %s", (int)LIMIT_ID_BYTES,
             convert_text(tally, "policy"), convert_u64(tally, "policy_version"), rule);
    bool has_policy = convert_text(tally, "policy")[0] != '\0'; /* not in a recount */
    output_words(output, COUNT_TEXT, has_policy ? text : rule);
    if (result_has_options(tally)) {
        count_options(output, tally, final);
    } else {
        print_answers(output, tally);
    }
    print_conditions(output, tally);
    print_outcome(output, tally, final);
    if (!convert_is_null(tally, "supersedes")) {
        count_name(output, "supersedes");
        output_safe(output, OUTPUT_PLAIN, convert_text(tally, "supersedes"));
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

void count_delegation(const struct output *output, const json_t *object, bool final)
{
    const json_t *delegation = json_object_get(object, "delegation");
    if (json_is_object(delegation)) {
        output_print(output, OUTPUT_PLAIN, "\n");
        count_texts(output, "delegations", words_delegation(delegation, final));
    }
}
