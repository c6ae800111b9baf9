/* See vote_ask_options.h. */
#include "commands/voting/vote_ask_options.h"

#include <string.h>
#include <strings.h>

#include "common/base/decimal.h"
#include "commands/voting/option_words.h"

/* Prints the options with their numbers and ids. */
static void print_options(const struct output *output, struct answer question)
{
    bool numbered = option_numbered(question);
    answer_foreach (option, question, "shown") {
        const char *id = answer_text(option, "id");
        const char *title = answer_text(option, "title");
        bool same = strcasecmp(id, title) == 0 || (numbered && strcmp(id, "none") == 0);
        if (numbered) {
            output_print(output, OUTPUT_ACCENT, "  %3zu  ", option_index + 1);
        } else {
            output_print(output, OUTPUT_PLAIN, "    - ");
        }
        output_words(
            output, numbered ? 7 : 6,
            scope_join(option.scope, ": ", same ? title : answer_format(option, "{title} ({id})"),
                       answer_has(option, "withdrawn") ? "withdrawn, cannot win"
                                                       : answer_text(option, "description")));
    }
}

/* Returns an example that names a few options, the last one first: "3 1 2", or their ids. */
static const char *example_of(struct answer question, bool equal)
{
    struct answer shown = answer_at(question, "shown");
    size_t count = answer_count(shown, "") < 3 ? answer_count(shown, "") : 3;
    struct builder text = builder_begin(question.scope);
    for (size_t i = 0; i < count; i++) {
        size_t place = i == 0 ? count - 1 : i - 1;
        builder_add_item(&text, equal && i + 1 == count ? "=" : " ",
                         option_numbered(question) ? scope_number(question.scope, place + 1)
                                                   : answer_text(answer_item(shown, place), "id"));
    }
    return text.text;
}

/* Explains how to answer, and how options that an answer leaves out are counted. */
static void explain(const struct output *output, struct answer question)
{
    const char *names = option_numbered(question) ? "numbers" : "ids";
    if (answer_is(question, "method", "approval")) {
        output_print(output, OUTPUT_DIM, "  Type the %s of all that you approve%s.\n", names,
                     answer_u64(question, "rule.most") > 0
                         ? answer_format(question, " (at most {rule.most})")
                         : "");
        return;
    }
    output_print(output, OUTPUT_DIM, "  Type the %s, best first: %s", names,
                 example_of(question, false));
    if (answer_is(question, "method", "ranked") && answer_count(question, "shown") > 1) {
        output_print(output, OUTPUT_DIM, ", or %s if two are equal", example_of(question, true));
    }
    output_print(output, OUTPUT_DIM, ".\n  Those that you leave out %s.\n",
                 option_words_unranked(question, 2));
}

static void print_problem(const struct prompt *prompt, const char *problem)
{
    output_print(prompt->output, OUTPUT_NOTICE, "    ");
    output_styled_words(prompt->output, OUTPUT_NOTICE, 4, problem);
}

/* Asks until the answer is valid or empty. "none" is an empty list of reviews, but an answer to the
 * question itself. Returns false at the end of input. */
static bool ask(struct prompt *prompt, const char *text, struct answer question, draft_setter *set,
                struct draft_answer *answer)
{
    const char *problem;
    while (prompt_line(prompt, text)) {
        const char *line = prompt_answer(prompt);
        if (line[0] == '\0' || (set == draft_set_reviews && strcasecmp(line, "none") == 0) ||
            set(answer, question, answer_at(question, "shown").json, line, &problem)) {
            return true;
        }
        print_problem(prompt, problem);
    }
    return false;
}

/* --- Scores --- */

enum score_result {
    SCORE_GIVEN,
    SCORE_WHOLE, /* the typed line answers or skips the whole question, not one option */
    SCORE_ENDED
};

/* Asks for the score of one option, and appends it to `text`. Enter at the first option skips the
 * question. */
static enum score_result ask_score(struct prompt *prompt, struct answer question, const char *id,
                                   struct builder *text)
{
    struct answer rule = answer_at(question, "rule");
    bool first = text->size == 0;
    const char *line = scope_format(question.scope, "  %s, %s to %s%s: ", id,
                                    answer_text(rule, "min"), answer_text(rule, "max"),
                                    first ? ", or abstain [Enter: leave it out]" : "");
    while (prompt_line(prompt, line)) {
        const char *typed = prompt_answer(prompt);
        uint64_t score;
        if (first && (typed[0] == '\0' || strcasecmp(typed, "abstain") == 0)) {
            builder_add(text, typed[0] == '\0' ? "" : "@abstain");
            return SCORE_WHOLE;
        }
        if (decimal_parse_u64(typed, &score) && score >= answer_u64(rule, "min") &&
            score <= answer_u64(rule, "max")) {
            builder_format(text, "%s%s:%u", first ? "" : ",", id, (unsigned)score);
            return SCORE_GIVEN;
        }
        print_problem(
            prompt,
            answer_format(
                rule, "please enter a whole number from {min} to {max}; every option needs one"));
    }
    return SCORE_ENDED;
}

/* Asks for the score of each option. */
static bool ask_scores(struct prompt *prompt, struct answer question, struct draft_answer *answer)
{
    struct answer shown = answer_at(question, "shown");
    struct builder text = builder_begin(question.scope);
    const char *problem;
    enum score_result result = SCORE_GIVEN;
    for (size_t i = 0; result == SCORE_GIVEN && i < answer_count(shown, ""); i++) {
        result = ask_score(prompt, question, answer_text(answer_item(shown, i), "id"), &text);
    }
    if (result == SCORE_ENDED || text.size == 0) {
        return result != SCORE_ENDED;
    }
    bool set = draft_set_options(answer, question, NULL, text.text, &problem);
    ASSERT(set || question.scope->failed); /* every option has a valid score */
    return set;
}

/* --- The question --- */

bool vote_ask_options(struct prompt *prompt, struct answer question, struct draft_answer *answer)
{
    ASSERT(prompt != NULL && question.json != NULL && answer != NULL);
    const struct output *output = prompt->output;
    bool answered;
    print_options(output, question);
    if (answer_is(question, "method", "score")) {
        answered = ask_scores(prompt, question, answer);
    } else {
        explain(output, question);
        answered = ask(prompt, "  your answer, or abstain [Enter: leave it out]: ", question,
                       draft_set_options, answer);
    }
    if (answered && answer->choice[0] != '\0') {
        output_print(output, OUTPUT_DIM, "  = ");
        output_words(output, 4, option_words(question, answer->options));
    }
    return answered;
}

bool vote_ask_vetoes(struct prompt *prompt, struct answer question, struct draft_answer *answer)
{
    ASSERT(prompt != NULL && question.json != NULL && answer != NULL);
    return ask(prompt, "  options that you veto [Enter: none]: ", question, draft_set_vetoes,
               answer);
}

bool vote_ask_reviews(struct prompt *prompt, struct answer question, struct draft_answer *answer)
{
    ASSERT(prompt != NULL && question.json != NULL && answer != NULL);
    const char *text = scope_format(
        question.scope, "  your review as an expert, such as %s:approve [Enter: none]: ",
        option_numbered(question) ? "1" : answer_text(question, "shown.0.id"));
    return ask(prompt, text, question, draft_set_reviews, answer);
}
