/* See vote_words.h. */
#include "voting/vote_words.h"

#include <string.h>
#include <strings.h>

#include "common/base/memory.h"
#include "arguments/nearest.h"
#include "frame/session.h"
#include "frame/warnings.h"
#include "common/json/convert.h"
#include "voting/only_question.h"
#include "voting/reason_file.h"
#include "voting/reasons.h"

#define BRIEF_MS    1000u
#define NAMES_BYTES 300u

/* --- The poll --- */

const json_t *vote_words_poll(struct vote_words *words, int *status)
{
    ASSERT(words != NULL && status != NULL);
    *status = 0;
    if (words->poll == NULL) {
        struct body params;
        body_init(&params);
        body_text(&params, "id", words->draft->poll);
        words->poll = session_query(words->cli, "poll.get", &params, status);
    }
    return words->poll;
}

static enum conclave_code ask_poll(struct vote_words *words, bool stale)
{
    enum conclave_code code;
    struct body params;
    body_init(&params);
    body_text(&params, "id", words->draft->poll);
    if (stale) {
        body_bool(&params, "stale", true);
    }
    words->poll = session_try(words->cli, "poll.get", &params, &code);
    return code;
}

/* Reads the poll from any node, waits only briefly, and prints nothing if that fails. */
static int try_poll(struct vote_words *words)
{
    struct cli *cli = words->cli;
    int status = words->poll == NULL ? session_load_key(cli) : 0;
    status = status == 0 ? session_connect(cli) : status;
    if (words->poll != NULL || status != 0) {
        return status;
    }
    conclave_set_timeout(cli->client, cli->timeout_ms < BRIEF_MS ? cli->timeout_ms : BRIEF_MS);
    if (ask_poll(words, true) == CONCLAVE_UNKNOWN_POLL) {
        (void)ask_poll(words, false); /* a follower learns of a new poll with the next heartbeat */
    }
    conclave_set_timeout(cli->client, cli->timeout_ms);
    return 0;
}

/* Returns whether a text such as "lgo=fox" begins with a misspelt id of the question. Returns false
 * if the word before "=" is an option. */
static bool is_misspelt(const json_t *question, const char *text, size_t size)
{
    const char *id = convert_text(question, "question");
    char word[LIMIT_ID_BYTES + 1] = "";
    const json_t *options = json_object_get(question, "options");
    if (text[size] != '=' || size >= sizeof word) {
        return false;
    }
    memcpy(word, text, size);
    for (size_t i = 0; i < json_array_size(options); i++) {
        if (strcasecmp(convert_text(json_array_get(options, i), "id"), word) == 0) {
            return false;
        }
    }
    return nearest_word(word, &id, 1) != NULL;
}

/* Finds the question in "QUESTION=VALUE", and sets `value`. If the text does not begin with a
 * question, the whole text is about the only question of the poll, if that has options: "fox=owl".
 * Returns NULL if there is no such question. */
static const json_t *find_question(const json_t *poll, const char *text, const char **value)
{
    const json_t *questions = json_object_get(poll, "questions");
    const json_t *only = json_array_size(questions) == 1 ? json_array_get(questions, 0) : NULL;
    size_t size = strcspn(text, "=");
    for (size_t i = 0; text[size] == '=' && i < json_array_size(questions); i++) {
        const char *id = convert_text(json_array_get(questions, i), "question");
        if (strlen(id) == size && memcmp(id, text, size) == 0) {
            *value = text + size + 1;
            return json_array_get(questions, i);
        }
    }
    *value = text;
    return only != NULL && option_question(only) && !is_misspelt(only, text, size) ? only : NULL;
}

/* --- Answers --- */

/* Returns whether a question without options can have this answer. */
static bool is_plain(const char *text)
{
    return strcasecmp(text, "yes") == 0 || strcasecmp(text, "no") == 0 ||
           strcasecmp(text, "abstain") == 0 || text[strspn(text, "0123456789.")] == '\0';
}

static int fail_options(struct vote_words *words, const json_t *question, const char *problem)
{
    return cli_usage(words->cli, "%s: %s", convert_text(question, "question"), problem);
}

/* Adds an answer about options. */
static int take_options(struct vote_words *words, const json_t *question, const char *value)
{
    struct draft *draft = words->draft;
    char problem[OPTION_PROBLEM_BYTES];
    struct draft_answer *answer =
        draft_answer(draft, slice_of_text(convert_text(question, "question")));
    if (answer == NULL) {
        return cli_usage(words->cli, "%s", draft->problem);
    }
    if (answer->choice[0] != '\0') {
        return cli_usage(words->cli, "%s is answered twice", answer->question);
    }
    return draft_set_options(answer, question, NULL, value, problem)
               ? 0
               : fail_options(words, question, problem);
}

/* Refuses an answer to a question that the poll does not have. */
static int refuse_unknown(struct vote_words *words, const char *text)
{
    char names[NAMES_BYTES];
    only_question_names(json_object_get(words->poll, "questions"), names, sizeof names);
    return cli_usage(words->cli, "the poll %s has no question \"%.*s\": it asks about %s",
                     words->draft->poll, (int)strcspn(text, "="), text, names);
}

static int take_answer(struct vote_words *words, const char *text)
{
    struct draft *draft = words->draft;
    const char *value = strchr(text, '=');
    int status = 0;
    if (value != NULL && is_plain(value + 1)) {
        return draft_take_answer(draft, text) ? 0 : cli_usage(words->cli, "%s", draft->problem);
    }
    const json_t *poll = vote_words_poll(words, &status);
    if (poll == NULL) {
        return status;
    }
    const json_t *question = find_question(poll, text, &value);
    if (question != NULL && option_question(question)) {
        return take_options(words, question, value);
    }
    if (question == NULL && strchr(text, '=') != NULL) {
        return refuse_unknown(words, text);
    }
    char *answer = only_question_add(words->cli, poll, text, &status);
    if (answer != NULL && !draft_take_answer(draft, answer)) {
        status = cli_usage(words->cli, "%s", draft->problem);
    }
    memory_free(answer);
    return status;
}

/* --- Reasons --- */

/* Replaces the rationale by the contents of a file if `given` is "QUESTION=@FILE". Returns 0, or
 * the exit status. */
static int take_why_file(struct vote_words *words, const char *given)
{
    struct cli *cli = words->cli;
    struct draft *draft = words->draft;
    size_t id_size = strcspn(given, "=");
    const char *text = given + id_size + 1;
    char near[REASON_NEAR_BYTES];
    char meant[REASON_NEAR_BYTES + 32] = "";
    struct buffer contents;
    int status = 0;
    buffer_init(&contents, LIMIT_FRAME_BYTES + 1);
    switch (reason_kind_of(text, near)) {
    case REASON_TEXT:
        if (text[0] == '@' && text[1] != '\0') {
            warnings_add(
                &words->warnings,
                "there is no file with this name, so the rationale is the text \"%.100s\" itself",
                text);
        }
        break;
    case REASON_MISTAKE:
        if (near[0] != '\0') {
            snprintf(meant, sizeof meant, " (did you mean %s?)", near);
        }
        return cli_usage(cli,
                         "--why %.*s: there is no file %.500s%s; to use a text that begins with @, "
                         "pass it on standard input: --why %.*s=@-",
                         (int)id_size, given, text + 1, meant, (int)id_size, given);
    case REASON_INPUT:
    case REASON_FILE:
        status = reason_read(cli, text + 1, &contents);
        if (status == 0 && !draft_set_why(draft, draft_answer(draft, slice_of(given, id_size)),
                                          (const char *)contents.data)) {
            status = cli_error(cli, CONCLAVE_NO_MEMORY, "", "%s", draft->problem);
        }
        break;
    }
    buffer_close(&contents);
    return status;
}

static int take_why(struct vote_words *words, const char *text)
{
    int status = 0;
    const json_t *poll = strchr(text, '=') == NULL ? vote_words_poll(words, &status) : NULL;
    char *why = status == 0 ? only_question_add(words->cli, poll, text, &status) : NULL;
    if (why != NULL && !draft_take_why(words->draft, why)) {
        status = cli_usage(words->cli, "%s", words->draft->problem);
    } else if (why != NULL) {
        status = take_why_file(words, why);
    }
    memory_free(why);
    return status;
}

/* --- Vetoes and reviews --- */

/* Adds "QUESTION", or the options to veto: "QUESTION=OPTION,OPTION". */
static int take_veto(struct vote_words *words, const char *text)
{
    const char *value;
    char problem[OPTION_PROBLEM_BYTES];
    int status = 0;
    if (strchr(text, '=') == NULL) {
        status = try_poll(words);
    } else if (vote_words_poll(words, &status) == NULL) {
        return status;
    }
    if (status != 0) {
        return status;
    }
    const json_t *question = find_question(words->poll, text, &value);
    bool is_id = question != NULL && strcmp(convert_text(question, "question"), text) == 0;
    if (question == NULL || is_id || !option_question(question)) {
        return draft_take_veto(words->draft, text)
                   ? 0
                   : cli_usage(words->cli, "%s", words->draft->problem);
    }
    struct draft_answer *answer =
        draft_answer(words->draft, slice_of_text(convert_text(question, "question")));
    if (answer == NULL) {
        return cli_usage(words->cli, "%s", words->draft->problem);
    }
    return draft_set_vetoes(answer, question, NULL, value, problem)
               ? 0
               : fail_options(words, question, problem);
}

/* Adds "QUESTION=approve", or the reviews of options: "QUESTION=OPTION:approve". */
static int take_review(struct vote_words *words, const char *text)
{
    struct draft *draft = words->draft;
    const char *value = strchr(text, '=');
    char problem[OPTION_PROBLEM_BYTES];
    int status = 0;
    if (value != NULL && (strcmp(value, "=approve") == 0 || strcmp(value, "=object") == 0)) {
        return draft_take_review(draft, text) ? 0 : cli_usage(words->cli, "%s", draft->problem);
    }
    const json_t *poll = vote_words_poll(words, &status);
    if (poll == NULL) {
        return status;
    }
    const json_t *question = find_question(poll, text, &value);
    if (question == NULL || !option_question(question)) {
        char *review = only_question_add(words->cli, poll, text, &status);
        if (review != NULL && !draft_take_review(draft, review)) {
            status = cli_usage(words->cli, "%s", draft->problem);
        }
        memory_free(review);
        return status;
    }
    struct draft_answer *answer =
        draft_answer(draft, slice_of_text(convert_text(question, "question")));
    if (answer == NULL) {
        return cli_usage(words->cli, "%s", draft->problem);
    }
    return draft_set_reviews(answer, question, NULL, value, problem)
               ? 0
               : fail_options(words, question, problem);
}

/* --- The whole ballot --- */

/* If the question has options, converts a plain answer such as "3" or "yes" to the option with this
 * name. Returns 0, or the exit status. */
static int check_options(struct vote_words *words, struct draft_answer *answer)
{
    const json_t *question = reasons_question(words->poll, answer->question);
    char problem[OPTION_PROBLEM_BYTES];
    if (question == NULL || !option_question(question)) {
        return 0;
    }
    if (answer->veto && answer->vetoes == NULL) {
        return cli_usage(
            words->cli, "--veto %s: name the options that you veto, as in --veto %s=%s",
            answer->question, answer->question,
            convert_text(json_array_get(json_object_get(question, "options"), 0), "id"));
    }
    if (answer->review[0] != '\0' && answer->reviews == NULL) {
        return cli_usage(
            words->cli, "--review %s: review single options, as in --review %s=%s:%s",
            answer->question, answer->question,
            convert_text(json_array_get(json_object_get(question, "options"), 0), "id"),
            answer->review);
    }
    char typed[sizeof answer->choice];
    memcpy(typed, answer->choice, sizeof typed);
    return typed[0] == '\0' || answer->options != NULL ||
                   draft_set_options(answer, question, NULL, typed, problem)
               ? 0
               : fail_options(words, question, problem);
}

int vote_words_take(struct vote_words *words)
{
    ASSERT(words != NULL && words->cli != NULL && words->draft != NULL);
    static const struct {
        const char *option; /* NULL: the words after the poll */
        int (*take)(struct vote_words *words, const char *text);
    } parts[] = {
        {NULL, take_answer}, {"why", take_why}, {"veto", take_veto}, {"review", take_review}};
    const struct args *args = &words->cli->args;
    int status = 0;
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        const char *option = parts[i].option;
        size_t j = option == NULL ? 1 : 0;
        const char *text = option == NULL ? args_word(args, j) : args_nth(args, option, j);
        while (status == 0 && text != NULL) {
            status = parts[i].take(words, text);
            j++;
            text = option == NULL ? args_word(args, j) : args_nth(args, option, j);
        }
    }
    if (status == 0 && words->draft->answer_count > 0) {
        status = try_poll(words);
    }
    for (size_t i = 0; status == 0 && i < words->draft->answer_count; i++) {
        status = check_options(words, &words->draft->answers[i]);
    }
    return status;
}
