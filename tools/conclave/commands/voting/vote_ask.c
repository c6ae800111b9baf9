/* Asks for a ballot at the terminal. */
#include "commands/voting/vote_ask.h"

#include <string.h>
#include <strings.h>

#include "client/words/account.h"
#include "client/words/ballot.h"
#include "client/words/hidden.h"
#include "client/words/outcome.h"
#include "client/words/rule.h"
#include "common/base/decimal.h"
#include "shell/files/editor.h"
#include "shell/terminal/prompt.h"
#include "shared/ballots/rationale.h"
#include "commands/voting/vote_ask_options.h"
#include "commands/voting/vote_summary.h"

static bool is_score(struct answer question)
{
    return answer_is(question, "method", "score");
}

/* Sets the choice to the typed answer, with "y", "n" and "a" expanded. Returns false after a
 * message if the answer is invalid. */
static bool accept_choice(const struct prompt *prompt, struct answer question,
                          struct draft_answer *answer)
{
    const char *line = prompt_answer(prompt);
    static const char *const words[][2] = {{"y", "yes"}, {"yes", "yes"},   {"n", "no"},
                                           {"no", "no"}, {"a", "abstain"}, {"abstain", "abstain"}};
    struct answer rule = answer_at(question, "rule");
    uint64_t score;
    for (size_t i = is_score(question) ? 4 : 0; i < sizeof words / sizeof words[0]; i++) {
        if (strcasecmp(line, words[i][0]) == 0) {
            answer->choice = words[i][1];
            return true;
        }
    }
    if (is_score(question) && decimal_parse_u64(line, &score) && score >= answer_u64(rule, "min") &&
        score <= answer_u64(rule, "max")) {
        answer->choice = scope_number(question.scope, score);
        return true;
    }
    output_print(prompt->output, OUTPUT_NOTICE, "    please enter one of the answers\n");
    return false;
}

/* Asks for the answer to a question. Returns false at the end of input. An empty answer skips the
 * question. */
static bool ask_choice(struct prompt *prompt, struct answer question, struct draft_answer *answer)
{
    if (option_question(question)) {
        return vote_ask_options(prompt, question, answer);
    }
    const char *text = scope_format(
        question.scope, "  %s or abstain [Enter: leave it out]: ",
        is_score(question) ? answer_format(question, "{rule.min} to {rule.max},") : "yes, no");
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
static bool may_veto(struct answer question, struct answer voter, const char *choice)
{
    struct answer veto = answer_at(question, "rule.veto");
    return answer_is(veto, "trigger", "explicit") && choice[0] != '\0' &&
           strcmp(choice, "yes") != 0 &&
           answer_contains(voter, "classes", answer_text(veto, "class"));
}

/* Tells the voter if the score is a veto, or becomes one with a long enough rationale. Returns
 * whether it is such a score. */
static bool say_score_veto(const struct output *output, struct answer question, struct answer voter,
                           const char *choice)
{
    struct answer veto = answer_at(question, "rule.veto");
    struct answer trigger = answer_at(veto, "trigger");
    uint64_t score;
    uint64_t highest;
    if (!json_is_array(trigger.json) || !decimal_parse_u64(choice, &score) ||
        !decimal_parse_u64(answer_text(trigger, "1"), &highest) || score > highest ||
        !answer_contains(voter, "classes", answer_text(veto, "class"))) {
        return false;
    }
    output_print(output, OUTPUT_DIM, "  %s\n", words_veto_warning(answer_at(question, "rule")));
    return true;
}

static bool may_review(struct answer question, struct answer voter)
{
    struct answer experts = answer_at(question, "rule.experts");
    return answer_has(experts, "") &&
           answer_contains(voter, "domains", answer_text(experts, "domain"));
}

static void say_rationale(const struct output *output, const struct rationale *rationale)
{
    const char *rules = rationale_describe(rationale);
    if (rules[0] != '\0') {
        output_print(output, OUTPUT_DIM, "  a rationale here has ");
        output_safe(output, OUTPUT_DIM, rules);
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

/* Opens the voter's editor with the existing rationale. Returns the problem, or "" if `text` has
 * the new rationale. */
static const char *edit_why(const struct rationale *rationale, struct answer question,
                            const struct draft_answer *answer, bool is_private, struct buffer *text)
{
    const char *problem = NULL;
    const char *about = scope_format(question.scope, "Question %s, %.300s: your answer is %s%s.",
                                     answer->question, answer_text(question, "title"),
                                     answer->choice[0] == '\0' ? "left out" : answer->choice,
                                     answer->veto ? ", with a veto" : "");
    const char *template =
        rationale_template(rationale, answer->why == NULL ? "" : answer->why, about);
    buffer_append(text, template, strlen(template));
    if (text->status != CONCLAVE_OK) {
        return conclave_code_text(text->status);
    }
    if (!(is_private ? editor_edit_private : editor_edit)(question.scope, text, &problem)) {
        return problem;
    }
    /* Replace zero bytes by spaces, because they would cut the text short. */
    for (size_t i = 0; i < text->size; i++) {
        text->data[i] = text->data[i] == '\0' ? ' ' : text->data[i];
    }
    rationale_read_template(rationale, text);
    if (text->status != CONCLAVE_OK) {
        return conclave_code_text(text->status);
    }
    return text->data[0] == '\0' ? "the text is empty" : "";
}

/* Stores the rationale in the draft even if it is invalid, because the editor opens it again, and
 * an unsent ballot is saved. An empty rationale removes the stored one if `is_answer` is true. */
static void store_why(struct draft *draft, struct draft_answer *answer, const char *why,
                      bool is_answer)
{
    if (why[0] != '\0') {
        draft_set_why(draft, answer, why);
    } else if (is_answer) {
        answer->why = NULL;
    }
}

/* Shows a hint on the rationale, if there is one, and asks whether the voter wants to change it.
 * Returns false at the end of input. */
static bool ask_again(struct prompt *prompt, struct reasons *reasons, const struct draft *draft,
                      const struct draft_answer *answer, bool *again)
{
    struct reason_measures measures;
    const char *hint = "";
    *again = false;
    if (reasons != NULL && answer->why != NULL &&
        reasons_measure(reasons, draft->poll, answer, &measures)) {
        hint = reasons_hint(draft->scope, &measures);
    }
    if (hint[0] == '\0') {
        return true;
    }
    output_print(prompt->output, OUTPUT_DIM, "    ");
    output_safe(prompt->output, OUTPUT_DIM, hint);
    output_print(prompt->output, OUTPUT_PLAIN, "\n");
    return prompt_confirm(prompt, "  change it in your editor? [y/N]: ", again);
}

/* Asks for the rationale until it is valid. `justifies` means that the rationale makes the score a
 * veto, so it is allowed even if the policy accepts no other rationales. */
static enum vote_ask_result ask_why(struct prompt *prompt, struct answer question,
                                    struct reasons *reasons, struct draft *draft,
                                    struct draft_answer *answer, bool justifies)
{
    struct rationale rationale = rationale_of(question, answer->choice[0] != '\0', answer->veto);
    if (!rationale.is_allowed && justifies) {
        rationale.is_allowed = true;
        rationale.min = answer_u64(question, "rule.veto.justification");
    }
    if (!rationale.is_allowed) {
        return VOTE_ASK_SEND;
    }
    say_rationale(prompt->output, &rationale);
    for (bool again = false;;) {
        const char *problem = "";
        enum prompt_result result =
            again ? PROMPT_ANSWERED
                  : prompt_text(prompt, rationale.required
                                            ? "  why? [e: in your editor]: "
                                            : "  why? [Enter: none; e: in your editor]: ");
        const char *why = again ? "e" : prompt_answer(prompt);
        struct buffer edited;
        buffer_init(&edited, PROMPT_TEXT_BYTES);
        if (result == PROMPT_ANSWERED && strcmp(why, "e") == 0) {
            problem = edit_why(&rationale, question, answer, draft->is_private, &edited);
            why = (const char *)edited.data;
        }
        if (problem[0] == '\0' && !draft->scope->failed) {
            store_why(draft, answer, why, result == PROMPT_ANSWERED && !rationale.required);
            problem = rationale_problem(&rationale, why);
        }
        buffer_close(&edited);
        if (draft->scope->failed) {
            draft->problem = "out of memory";
            return VOTE_ASK_FAILED;
        }
        if (result == PROMPT_ENDED) {
            return VOTE_ASK_STOP;
        }
        again = false;
        if (result == PROMPT_ANSWERED && problem[0] == '\0') {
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

static bool ask_review(struct prompt *prompt, struct answer question, struct draft_answer *answer)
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
            answer->review = line[0] == '\0'                   ? ""
                             : strcasecmp(line, "object") == 0 ? "object"
                                                               : "approve";
            return true;
        }
        output_print(prompt->output, OUTPUT_NOTICE, "    please enter approve or object\n");
    }
}

static bool ask_veto(struct prompt *prompt, struct answer question, struct draft_answer *answer)
{
    return option_question(question) ? vote_ask_vetoes(prompt, question, answer)
                                     : prompt_confirm(prompt, "  veto it? [y/N]: ", &answer->veto);
}

static void introduce(const struct output *output, struct answer question, size_t i, size_t count)
{
    const char *rule = words_rule_text(words_question(question, false));
    const char *about =
        scope_join(question.scope, " ", answer_format(question, "[Proposal {proposal}.]"), rule);
    output_print(output, OUTPUT_PLAIN, "\n");
    output_print(output, OUTPUT_DIM, "%zu of %zu  ", i + 1, count);
    output_safe(output, OUTPUT_BOLD, answer_text(question, "question"));
    output_print(output, OUTPUT_PLAIN, "  ");
    output_safe(output, OUTPUT_BOLD, answer_text(question, "title"));
    output_print(output, OUTPUT_PLAIN, "\n  ");
    output_styled_words(output, OUTPUT_DIM, 2, about);
}

static enum vote_ask_result ask_question(struct prompt *prompt, struct answer question,
                                         struct answer voter, bool is_secret,
                                         struct reasons *reasons, struct draft *draft)
{
    struct draft_answer given = {.choice = "", .review = ""};
    bool asked = !answer_has(voter, "elector") || ask_choice(prompt, question, &given);
    while (asked && is_secret && given.choice[0] == '\0') {
        output_print(prompt->output, OUTPUT_NOTICE,
                     "    a secret ballot answers every question, but you can abstain\n");
        asked = ask_choice(prompt, question, &given);
    }
    if (asked && may_veto(question, voter, given.choice)) {
        asked = ask_veto(prompt, question, &given);
        given.withdraws_veto = !given.veto && answer_has(voter, "voted");
    }
    asked = asked && (!may_review(question, voter) || ask_review(prompt, question, &given));
    if (!asked || (given.choice[0] == '\0' && given.review[0] == '\0')) {
        return asked ? VOTE_ASK_SEND : VOTE_ASK_STOP; /* skip the question */
    }
    struct draft_answer *answer =
        draft_answer(draft, slice_of_text(answer_text(question, "question")));
    if (answer == NULL) {
        return VOTE_ASK_FAILED;
    }
    given.question = answer->question;
    *answer = given;
    if (is_secret) {
        return VOTE_ASK_SEND; /* a reason could betray the voter */
    }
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

static bool is_final(struct answer question)
{
    return answer_is(question, "rule.revote", "final");
}

bool vote_ask_has_final(struct answer poll, const char *question)
{
    answer_foreach (one, poll, "questions") {
        if (is_final(one) && (question == NULL || answer_is(one, "question", question))) {
            return true;
        }
    }
    return false;
}

static enum vote_ask_result ask_all(struct prompt *prompt, struct answer poll, struct answer voter,
                                    bool confirmed, struct reasons *reasons, struct draft *draft)
{
    const struct output *output = prompt->output;
    answer_foreach (question, poll, "questions") {
        if (is_answered(draft, answer_text(question, "question")) ||
            (!answer_has(voter, "elector") && !may_review(question, voter))) {
            continue;
        }
        introduce(output, question, question_index, answer_count(poll, "questions"));
        if (answer_has(voter, "voted") && is_final(question) && !answer_has(poll, "hidden")) {
            output_print(output, OUTPUT_NOTICE,
                         "  only a member's first ballot can answer this question: left out\n");
            continue;
        }
        enum vote_ask_result result = ask_question(
            prompt, question, voter, answer_is(poll, "hidden.mode", "secret"), reasons, draft);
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

enum vote_ask_result vote_ask(const struct output *output, FILE *input, struct answer cluster,
                              struct answer poll, struct answer voter, bool confirmed,
                              struct reasons *reasons, struct draft *draft, int *signal_number)
{
    ASSERT(output != NULL && input != NULL && draft != NULL && signal_number != NULL);
    output_safe(output, OUTPUT_BOLD,
                words_note(poll.scope, answer_text(poll, "title"), account_notes_of(poll)));
    output_print(output, OUTPUT_DIM, "\nNothing is sent before you confirm; Ctrl-C stops.\n");
    output_styled_words(
        output, OUTPUT_NOTICE, 0,
        words_sentences(poll.scope, words_binding(poll), words_represented(poll, voter)));
    output_styled_words(output, OUTPUT_NOTICE, 0, words_readers(poll, cluster));
    if (!answer_has(voter, "elector")) {
        output_print(
            output, OUTPUT_DIM,
            "You are on the roll as an expert: you can review the questions, but not vote.\n");
    }
    if (answer_has(voter, "voted")) {
        const char *text =
            scope_format(poll.scope,
                         "You have already voted (`conclave ballot show %s %s`). The new ballot "
                         "replaces your whole earlier ballot, so repeat the answers that you want "
                         "to keep.",
                         answer_text(poll, "id"), answer_text(voter, "member"));
        output_styled_words(output, OUTPUT_NOTICE, 0, text);
    }
    struct prompt prompt;
    prompt_open(&prompt, output, input);
    enum vote_ask_result result = ask_all(&prompt, poll, voter, confirmed, reasons, draft);
    *signal_number = prompt_close(&prompt);
    return *signal_number == 0 ? result : VOTE_ASK_STOP;
}
