/* See vote_ask_options.h. */
#include "voting/vote_ask_options.h"

#include <string.h>
#include <strings.h>

#include "common/base/decimal.h"
#include "common/json/convert.h"
#include "voting/option_words.h"

/* Prints the options with their numbers and ids. */
static void print_options(const struct output *output, const json_t *question)
{
    const json_t *shown = json_object_get(question, "shown");
    bool numbered = option_numbered(question);
    for (size_t i = 0; i < json_array_size(shown); i++) {
        const json_t *option = json_array_get(shown, i);
        const char *id = convert_text(option, "id");
        const char *title = convert_text(option, "title");
        bool same = strcasecmp(id, title) == 0 || (numbered && strcmp(id, "none") == 0);
        char line[LIMIT_TITLE_BYTES + LIMIT_ID_BYTES + 8];
        (void)snprintf(line, sizeof line, same ? "%s" : "%s (%s)", title, id);
        if (numbered) {
            output_print(output, OUTPUT_ACCENT, "  %3zu  ", i + 1);
        } else {
            output_print(output, OUTPUT_PLAIN, "    - ");
        }
        output_words(output, numbered ? 7 : 6, line);
    }
}

/* Writes how to name a few options, the last one first: "3 1 2", or their ids. */
static void write_example(const json_t *question, const char *separator, bool equal, char text[256])
{
    const json_t *shown = json_object_get(question, "shown");
    size_t count = json_array_size(shown) < 3 ? json_array_size(shown) : 3;
    bool numbered = option_numbered(question);
    int used = 0;
    text[0] = '\0';
    for (size_t i = 0; i < count; i++) {
        size_t place = i == 0 ? count - 1 : i - 1;
        const char *between = i == 0 ? "" : equal && i + 1 == count ? "=" : separator;
        used += numbered ? snprintf(text + used, 256 - (size_t)used, "%s%zu", between, place + 1)
                         : snprintf(text + used, 256 - (size_t)used, "%s%s", between,
                                    convert_text(json_array_get(shown, place), "id"));
    }
}

/* Explains how to answer, and how options that an answer leaves out are counted. */
static void explain(const struct output *output, const json_t *question)
{
    const json_t *rule = json_object_get(question, "rule");
    const char *method = convert_text(question, "method");
    const char *names = option_numbered(question) ? "numbers" : "ids";
    char example[256];
    if (strcmp(method, "approval") == 0) {
        const char *most = convert_text(rule, "most");
        bool limited = convert_u64(rule, "most") > 0;
        output_print(output, OUTPUT_DIM, "  Type the %s of all that you approve%s%s%s.\n", names,
                     limited ? " (at most " : "", limited ? most : "", limited ? ")" : "");
        return;
    }
    write_example(question, " ", false, example);
    output_print(output, OUTPUT_DIM, "  Type the %s, best first: %s", names, example);
    if (strcmp(method, "ranked") == 0 && json_array_size(json_object_get(question, "shown")) > 1) {
        write_example(question, " ", true, example);
        output_print(output, OUTPUT_DIM, ", or %s if two are equal", example);
    }
    struct buffer unranked;
    buffer_init(&unranked, 64);
    option_words_unranked(question, false, &unranked);
    output_print(output, OUTPUT_DIM, ".\n  Those that you leave out %.*s.\n", (int)unranked.size,
                 (const char *)unranked.data);
    buffer_close(&unranked);
}

static void print_problem(const struct prompt *prompt, const char *problem)
{
    output_print(prompt->output, OUTPUT_NOTICE, "    ");
    output_styled_words(prompt->output, OUTPUT_NOTICE, 4, problem);
}

/* A function that sets a part of the answer: draft_set_options, draft_set_vetoes or
 * draft_set_reviews. */
typedef bool set_part(struct draft_answer *answer, const json_t *question, const json_t *shown,
                      const char *text, char problem[OPTION_PROBLEM_BYTES]);

/* Asks until the answer is valid or empty. "none" is an empty list of vetoes or reviews, but an
 * answer to the question itself. Returns false at the end of input. */
static bool ask(struct prompt *prompt, const char *text, const json_t *question, set_part *set,
                struct draft_answer *answer)
{
    char problem[OPTION_PROBLEM_BYTES];
    while (prompt_line(prompt, text)) {
        const char *line = prompt_answer(prompt);
        if (line[0] == '\0' || (set != draft_set_options && strcasecmp(line, "none") == 0) ||
            set(answer, question, json_object_get(question, "shown"), line, problem)) {
            return true;
        }
        print_problem(prompt, problem);
    }
    return false;
}

/* --- Scores --- */

enum score_result {
    SCORE_GIVEN,
    SCORE_WHOLE, /* the line answers or skips the whole question */
    SCORE_ENDED
};

/* Asks for the score of one option, and appends it to `text`. Enter at the first option skips the
 * question. */
static enum score_result ask_score(struct prompt *prompt, const json_t *question, const char *id,
                                   char text[OPTION_ANSWER_BYTES])
{
    const json_t *rule = json_object_get(question, "rule");
    bool first = text[0] == '\0';
    char line[LIMIT_ID_BYTES + 96];
    (void)snprintf(line, sizeof line, "  %s, %s to %s%s: ", id, convert_text(rule, "min"),
                   convert_text(rule, "max"), first ? ", or abstain [Enter: leave it out]" : "");
    while (prompt_line(prompt, line)) {
        const char *typed = prompt_answer(prompt);
        uint64_t score;
        if (first && (typed[0] == '\0' || strcasecmp(typed, "abstain") == 0)) {
            (void)snprintf(text, OPTION_ANSWER_BYTES, "%s", typed);
            return SCORE_WHOLE;
        }
        if (decimal_parse_u64(typed, &score) && score >= convert_u64(rule, "min") &&
            score <= convert_u64(rule, "max")) {
            size_t used = strlen(text);
            (void)snprintf(text + used, OPTION_ANSWER_BYTES - used, "%s%s:%u", first ? "" : ",", id,
                           (unsigned)score);
            return SCORE_GIVEN;
        }
        char problem[OPTION_PROBLEM_BYTES];
        (void)snprintf(problem, sizeof problem,
                       "please enter a whole number from %s to %s; every option needs one",
                       convert_text(rule, "min"), convert_text(rule, "max"));
        print_problem(prompt, problem);
    }
    return SCORE_ENDED;
}

/* Asks for the score of each option. */
static bool ask_scores(struct prompt *prompt, const json_t *question, struct draft_answer *answer)
{
    const json_t *shown = json_object_get(question, "shown");
    char text[OPTION_ANSWER_BYTES] = "";
    char problem[OPTION_PROBLEM_BYTES];
    enum score_result result = SCORE_GIVEN;
    for (size_t i = 0; result == SCORE_GIVEN && i < json_array_size(shown); i++) {
        result = ask_score(prompt, question, convert_text(json_array_get(shown, i), "id"), text);
    }
    if (result == SCORE_ENDED || text[0] == '\0') {
        return result != SCORE_ENDED;
    }
    bool set = draft_set_options(answer, question, NULL, text, problem);
    ASSERT(set); /* every option has a valid score */
    return true;
}

/* --- The question --- */

bool vote_ask_options(struct prompt *prompt, const json_t *question, struct draft_answer *answer)
{
    ASSERT(prompt != NULL && question != NULL && answer != NULL);
    const struct output *output = prompt->output;
    bool answered;
    print_options(output, question);
    if (strcmp(convert_text(question, "method"), "score") == 0) {
        answered = ask_scores(prompt, question, answer);
    } else {
        explain(output, question);
        answered = ask(prompt, "  your answer, or abstain [Enter: leave it out]: ", question,
                       draft_set_options, answer);
    }
    if (answered && answer->choice[0] != '\0') {
        output_print(output, OUTPUT_DIM, "  = ");
        option_words_print(output, 4, question, answer->options);
    }
    return answered;
}

bool vote_ask_vetoes(struct prompt *prompt, const json_t *question, struct draft_answer *answer)
{
    ASSERT(prompt != NULL && question != NULL && answer != NULL);
    return ask(prompt, "  options that you veto [Enter: none]: ", question, draft_set_vetoes,
               answer);
}

bool vote_ask_reviews(struct prompt *prompt, const json_t *question, struct draft_answer *answer)
{
    ASSERT(prompt != NULL && question != NULL && answer != NULL);
    const json_t *first = json_array_get(json_object_get(question, "shown"), 0);
    char text[LIMIT_ID_BYTES + 96];
    (void)snprintf(text, sizeof text,
                   "  your review as an expert, such as %s:approve [Enter: none]: ",
                   option_numbered(question) ? "1" : convert_text(first, "id"));
    return ask(prompt, text, question, draft_set_reviews, answer);
}
