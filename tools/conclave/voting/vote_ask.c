/* Asks for a ballot at the terminal. */
#include "voting/vote_ask.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "terminal/editor.h"
#include "client/answer/format.h"
#include "terminal/prompt.h"
#include "common/json/convert.h"
#include "proposals/rule.h"
#include "voting/rationale.h"
#include "voting/vote_ask_options.h"
#include "voting/vote_summary.h"

#define RATIONALE_TEXT_BYTES 65536u

static bool is_score(const json_t *question)
{
    return strcmp(convert_text(question, "method"), "score") == 0;
}

/* Sets the choice to the typed answer, with "y", "n" and "a" expanded. Returns false after a
 * message if the answer is invalid. */
static bool accept_choice(const struct prompt *prompt, const json_t *question,
                          struct draft_answer *answer)
{
    const char *line = prompt_answer(prompt);
    static const char *const words[][2] = {{"y", "yes"}, {"yes", "yes"},   {"n", "no"},
                                           {"no", "no"}, {"a", "abstain"}, {"abstain", "abstain"}};
    const json_t *rule = json_object_get(question, "rule");
    uint64_t score;
    for (size_t i = is_score(question) ? 4 : 0; i < sizeof words / sizeof words[0]; i++) {
        if (strcasecmp(line, words[i][0]) == 0) {
            snprintf(answer->choice, sizeof answer->choice, "%s", words[i][1]);
            return true;
        }
    }
    if (is_score(question) && decimal_parse_u64(line, &score) &&
        score >= convert_u64(rule, "min") && score <= convert_u64(rule, "max")) {
        snprintf(answer->choice, sizeof answer->choice, "%llu", (unsigned long long)score);
        return true;
    }
    output_print(prompt->output, OUTPUT_NOTICE, "    please enter one of the answers\n");
    return false;
}

/* Asks for the answer to a question. Returns false at the end of input. An empty answer skips the
 * question. */
static bool ask_choice(struct prompt *prompt, const json_t *question, struct draft_answer *answer)
{
    const json_t *rule = json_object_get(question, "rule");
    char text[128];
    if (option_question(question)) {
        return vote_ask_options(prompt, question, answer);
    }
    if (is_score(question)) {
        snprintf(text, sizeof text,
                 "  %s to %s, or abstain [Enter: leave it out]: ", convert_text(rule, "min"),
                 convert_text(rule, "max"));
    } else {
        snprintf(text, sizeof text, "  yes, no or abstain [Enter: leave it out]: ");
    }
    for (;;) {
        if (!prompt_line(prompt, text)) {
            return false;
        }
        if (prompt_answer(prompt)[0] == '\0' || accept_choice(prompt, question, answer)) {
            return true;
        }
    }
}

/* Returns whether the voter may add a veto to this answer. A yes cannot have one. An answer about
 * options can have vetoes against some of them. */
static bool may_veto(const json_t *question, const json_t *voter, const char *choice)
{
    const json_t *veto = json_object_get(json_object_get(question, "rule"), "veto");
    return strcmp(convert_text(veto, "trigger"), "explicit") == 0 && choice[0] != '\0' &&
           strcmp(choice, "yes") != 0 &&
           convert_has_text(json_object_get(voter, "classes"), convert_text(veto, "class"));
}

/* Tells the voter if the score is a veto, or becomes one with a long enough rationale. Returns
 * whether it is such a score. */
static bool say_score_veto(const struct output *output, const json_t *question, const json_t *voter,
                           const char *choice)
{
    const json_t *veto = json_object_get(json_object_get(question, "rule"), "veto");
    const json_t *trigger = json_object_get(veto, "trigger");
    uint64_t score;
    uint64_t highest;
    if (!json_is_array(trigger) || !decimal_parse_u64(choice, &score) ||
        !decimal_parse_u64(convert_item_text(trigger, 1), &highest) || score > highest ||
        !convert_has_text(json_object_get(voter, "classes"), convert_text(veto, "class"))) {
        return false;
    }
    if (convert_u64(veto, "justification") == 0) {
        output_print(output, OUTPUT_DIM, "  this score is a veto\n");
    } else {
        output_print(output, OUTPUT_DIM,
                     "  this score is a veto if your justification has %s bytes or more\n",
                     convert_text(veto, "justification"));
    }
    return true;
}

static bool may_review(const json_t *question, const json_t *voter)
{
    const json_t *experts = json_object_get(json_object_get(question, "rule"), "experts");
    return json_is_object(experts) &&
           convert_has_text(json_object_get(voter, "domains"), convert_text(experts, "domain"));
}

static void say_rationale(const struct output *output, const struct rationale *rationale)
{
    struct buffer text;
    buffer_init(&text, RATIONALE_TEXT_BYTES);
    rationale_describe(rationale, &text);
    if (text.size > 0) {
        buffer_append(&text, "", 1);
        output_print(output, OUTPUT_DIM, "  a rationale here has ");
        output_safe(output, OUTPUT_DIM,
                    text.status == CONCLAVE_OK ? (const char *)text.data
                                               : conclave_code_text(text.status));
        output_print(output, OUTPUT_PLAIN, "\n");
    }
    buffer_close(&text);
}

/* Opens the voter's editor with the existing rationale. Returns false with `problem` set on
 * failure. */
static bool edit_why(const struct rationale *rationale, const json_t *question,
                     const struct draft_answer *answer, struct buffer *text,
                     char problem[EDITOR_PROBLEM_BYTES])
{
    char about[512 + OPTION_ANSWER_BYTES];
    snprintf(about, sizeof about, "Question %s, %.300s: your answer is %s%s.", answer->question,
             convert_text(question, "title"),
             answer->choice[0] == '\0' ? "left out" : answer->choice,
             answer->veto ? ", with a veto" : "");
    rationale_write_template(rationale, answer->why == NULL ? "" : answer->why, about, text);
    if (text->status != CONCLAVE_OK) {
        snprintf(problem, EDITOR_PROBLEM_BYTES, "%s", conclave_code_text(text->status));
        return false;
    }
    if (!editor_edit(text, problem)) {
        return false;
    }
    for (size_t i = 0; i < text->size; i++) { /* a zero byte would end the text */
        text->data[i] = text->data[i] == '\0' ? ' ' : text->data[i];
    }
    rationale_read_template(rationale, text);
    if (text->status != CONCLAVE_OK) {
        snprintf(problem, EDITOR_PROBLEM_BYTES, "%s", conclave_code_text(text->status));
    } else if (text->data[0] == '\0') {
        snprintf(problem, EDITOR_PROBLEM_BYTES, "the text is empty");
    }
    return problem[0] == '\0';
}

/* Stores the rationale in the draft even if it is invalid, because the editor opens it again, and
 * an unsent ballot is saved. An empty rationale removes the stored one if `is_answer` is true. */
static bool take_why(struct draft *draft, struct draft_answer *answer, const char *why,
                     bool is_answer)
{
    if (why[0] != '\0') {
        return draft_set_why(draft, answer, why);
    }
    if (is_answer) {
        memory_free(answer->why);
        answer->why = NULL;
    }
    return true;
}

/* Shows a hint on the rationale, if there is one, and asks whether the voter wants to change it.
 * Returns false at the end of input. */
static bool ask_again(struct prompt *prompt, struct reasons *reasons, const struct draft *draft,
                      const struct draft_answer *answer, bool *again)
{
    struct reason_measures measures;
    char hint[REASONS_HINT_BYTES] = "";
    *again = false;
    if (reasons != NULL && answer->why != NULL &&
        reasons_measure(reasons, draft->poll, answer, &measures)) {
        reasons_hint(&measures, hint);
    }
    if (hint[0] == '\0') {
        return true;
    }
    output_print(prompt->output, OUTPUT_DIM, "    ");
    output_safe(prompt->output, OUTPUT_DIM, hint);
    output_print(prompt->output, OUTPUT_PLAIN, "\n");
    return prompt_confirm(prompt, "  change it in your editor? [y/N]: ", again);
}

/* Asks for the rationale until it is valid. `justifies`: the rationale makes the score a veto, so
 * it is allowed even if the policy takes no other rationales. */
static enum vote_ask_result ask_why(struct prompt *prompt, const json_t *question,
                                    struct reasons *reasons, struct draft *draft,
                                    struct draft_answer *answer, bool justifies)
{
    struct rationale rationale = rationale_of(question, answer->choice[0] != '\0', answer->veto);
    if (!rationale.taken && justifies) {
        const json_t *veto = json_object_get(json_object_get(question, "rule"), "veto");
        rationale = (struct rationale){
            .taken = true, .min = convert_u64(veto, "justification"), .max = LIMIT_RATIONALE_BYTES};
    }
    if (!rationale.taken) {
        return VOTE_ASK_SEND;
    }
    say_rationale(prompt->output, &rationale);
    for (bool again = false;;) {
        char problem[EDITOR_PROBLEM_BYTES] = "";
        enum prompt_result result =
            again ? PROMPT_ANSWERED
                  : prompt_text(prompt, rationale.required
                                            ? "  why? [e: in your editor]: "
                                            : "  why? [Enter: none; e: in your editor]: ");
        const char *why = again ? "e" : prompt_answer(prompt);
        struct buffer edited;
        buffer_init(&edited, PROMPT_TEXT_BYTES);
        if (result == PROMPT_ANSWERED && strcmp(why, "e") == 0) {
            bool done = edit_why(&rationale, question, answer, &edited, problem);
            why = done ? (const char *)edited.data : "";
        }
        bool taken = problem[0] != '\0' ||
                     take_why(draft, answer, why, result == PROMPT_ANSWERED && !rationale.required);
        bool valid = problem[0] == '\0' && rationale_check(&rationale, why, problem);
        buffer_close(&edited);
        if (!taken) {
            return VOTE_ASK_FAILED;
        }
        if (result == PROMPT_ENDED) {
            return VOTE_ASK_STOP;
        }
        again = false;
        if (result == PROMPT_ANSWERED && valid) {
            if (!ask_again(prompt, reasons, draft, answer, &again)) {
                return VOTE_ASK_STOP;
            }
            if (!again) {
                return VOTE_ASK_SEND;
            }
            continue;
        }
        output_print(prompt->output, OUTPUT_NOTICE, "    ");
        output_safe(prompt->output, OUTPUT_NOTICE,
                    result == PROMPT_TOO_LARGE ? "the text is too long" : problem);
        output_print(prompt->output, OUTPUT_PLAIN, "\n");
    }
}

static bool ask_review(struct prompt *prompt, const json_t *question, struct draft_answer *answer)
{
    if (option_question(question)) {
        return vote_ask_reviews(prompt, question, answer);
    }
    for (;;) {
        if (!prompt_line(prompt, "  your review as an expert: approve or object [Enter: none]: ")) {
            return false;
        }
        const char *line = prompt_answer(prompt);
        if (line[0] == '\0' || strcasecmp(line, "approve") == 0 ||
            strcasecmp(line, "object") == 0) {
            snprintf(answer->review, sizeof answer->review, "%s",
                     line[0] == '\0'                   ? ""
                     : strcasecmp(line, "object") == 0 ? "object"
                                                       : "approve");
            return true;
        }
        output_print(prompt->output, OUTPUT_NOTICE, "    please enter approve or object\n");
    }
}

static bool ask_veto(struct prompt *prompt, const json_t *question, struct draft_answer *answer)
{
    return option_question(question) ? vote_ask_vetoes(prompt, question, answer)
                                     : prompt_confirm(prompt, "  veto it? [y/N]: ", &answer->veto);
}

static void introduce(const struct output *output, const json_t *question, size_t i, size_t count)
{
    char rule[RULE_TEXT_BYTES];
    char about[LIMIT_ID_BYTES + RULE_TEXT_BYTES + 16];
    const char *proposal = convert_text(question, "proposal");
    rule_summary(json_object_get(question, "rule"), rule);
    (void)snprintf(about, sizeof about, "%s%s%s%s", proposal[0] == '\0' ? "" : "proposal ",
                   proposal, proposal[0] == '\0' ? "" : "; ", rule);
    output_print(output, OUTPUT_PLAIN, "\n");
    output_print(output, OUTPUT_DIM, "%zu of %zu  ", i + 1, count);
    output_safe(output, OUTPUT_BOLD, convert_text(question, "question"));
    output_print(output, OUTPUT_PLAIN, "  ");
    output_safe(output, OUTPUT_BOLD, convert_text(question, "title"));
    output_print(output, OUTPUT_PLAIN, "\n  ");
    output_styled_words(output, OUTPUT_DIM, 2, about);
}

static enum vote_ask_result ask_question(struct prompt *prompt, const json_t *question,
                                         const json_t *voter, struct reasons *reasons,
                                         struct draft *draft)
{
    struct draft_answer given = {.veto = false};
    bool asked = !convert_bool(voter, "elector") || ask_choice(prompt, question, &given);
    asked = asked &&
            (!may_veto(question, voter, given.choice) || ask_veto(prompt, question, &given));
    asked = asked && (!may_review(question, voter) || ask_review(prompt, question, &given));
    if (!asked || (given.choice[0] == '\0' && given.review[0] == '\0')) {
        draft_answer_close(&given);
        return asked ? VOTE_ASK_SEND : VOTE_ASK_STOP; /* skip the question */
    }
    struct draft_answer *answer =
        draft_answer(draft, slice_of_text(convert_text(question, "question")));
    if (answer == NULL) {
        draft_answer_close(&given);
        return VOTE_ASK_FAILED;
    }
    memcpy(given.question, answer->question, sizeof given.question);
    *answer = given;
    bool justifies = say_score_veto(prompt->output, question, voter, answer->choice);
    return ask_why(prompt, question, reasons, draft, answer, justifies);
}

static bool is_answered(const struct draft *draft, const char *question)
{
    for (size_t i = 0; i < draft->answer_count; i++) {
        if (strcmp(draft->answers[i].question, question) == 0) {
            return true;
        }
    }
    return false;
}

static bool is_final(const json_t *question)
{
    return strcmp(convert_text(json_object_get(question, "rule"), "revote"), "final") == 0;
}

bool vote_ask_has_final(const json_t *poll, const char *question)
{
    const json_t *questions = json_object_get(poll, "questions");
    for (size_t i = 0; i < json_array_size(questions); i++) {
        const json_t *one = json_array_get(questions, i);
        if (is_final(one) &&
            (question == NULL || strcmp(convert_text(one, "question"), question) == 0)) {
            return true;
        }
    }
    return false;
}

static enum vote_ask_result ask_all(struct prompt *prompt, const json_t *poll, const json_t *voter,
                                    bool confirmed, struct reasons *reasons, struct draft *draft)
{
    const struct output *output = prompt->output;
    const json_t *questions = json_object_get(poll, "questions");
    size_t count = json_array_size(questions);
    for (size_t i = 0; i < count; i++) {
        const json_t *question = json_array_get(questions, i);
        if (is_answered(draft, convert_text(question, "question")) ||
            (!convert_bool(voter, "elector") && !may_review(question, voter))) {
            continue;
        }
        introduce(output, question, i, count);
        if (convert_bool(voter, "voted") && is_final(question)) {
            output_print(output, OUTPUT_NOTICE,
                         "  only a member's first ballot can answer this question: left out\n");
            continue;
        }
        enum vote_ask_result result = ask_question(prompt, question, voter, reasons, draft);
        if (result != VOTE_ASK_SEND) {
            return result;
        }
    }
    if (draft->answer_count == 0) {
        output_print(output, OUTPUT_NOTICE,
                     "\n"
                     "You have not answered any question.\n");
        return VOTE_ASK_STOP;
    }
    vote_summary(output, draft, poll);
    return confirmed ||
                   (prompt_confirm(prompt, "Send this ballot? [y/N]: ", &confirmed) && confirmed)
               ? VOTE_ASK_SEND
               : VOTE_ASK_STOP;
}

enum vote_ask_result vote_ask(const struct output *output, FILE *input, const json_t *poll,
                              const json_t *voter, bool confirmed, struct reasons *reasons,
                              struct draft *draft, int *signal_number)
{
    ASSERT(output != NULL && input != NULL && draft != NULL && signal_number != NULL);
    output_safe(output, OUTPUT_BOLD, convert_text(poll, "title"));
    output_print(output, OUTPUT_DIM, "\nNothing is sent before you confirm; Ctrl-C stops.\n");
    if (!convert_bool(voter, "elector")) {
        output_print(
            output, OUTPUT_DIM,
            "You are on the roll as an expert: you can review the questions, but not vote.\n");
    }
    if (convert_bool(voter, "voted")) {
        char text[2 * LIMIT_ID_BYTES + 256];
        (void)snprintf(text, sizeof text,
                       "You have already voted (`conclave ballot show %s %s`). The new ballot "
                       "replaces your whole earlier ballot, so repeat the answers that you want "
                       "to keep.",
                       convert_text(poll, "id"), convert_text(voter, "member"));
        output_styled_words(output, OUTPUT_NOTICE, 0, text);
    }
    struct prompt prompt;
    prompt_open(&prompt, output, input);
    enum vote_ask_result result = ask_all(&prompt, poll, voter, confirmed, reasons, draft);
    *signal_number = prompt_close(&prompt);
    return *signal_number == 0 ? result : VOTE_ASK_STOP;
}
