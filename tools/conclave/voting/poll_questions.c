/* See poll_questions.h. */
#include "voting/poll_questions.h"

#include <stdio.h>
#include <string.h>

#include "common/base/decimal.h"
#include "common/codec/envelope.h"
#include "files/map_file.h"
#include "frame/session.h"
#include "common/json/convert.h"
#include "voting/question.h"

#define DEFAULT_POLICY         "simple-majority"
#define DEFAULT_OPTIONS_POLICY "approval"

static const char *const names[] = {"question", "proposal", "option", "winners",
                                    "none",     "order",    NULL};

bool poll_questions_given(const struct args *args)
{
    for (size_t i = 0; names[i] != NULL; i++) {
        if (args_given(args, names[i])) {
            return true;
        }
    }
    return false;
}

/* --- Options --- */

/* Parses "ID" or "ID=TITLE". Returns NULL after an error message. */
static json_t *parse_option(struct cli *cli, const char *text, int *status)
{
    size_t size = strcspn(text, "=");
    if (!envelope_id_valid(slice_of(text, size))) {
        *status = cli_usage(cli,
                            "--option %s: it must begin with an id (letters, digits and . _ - : +),"
                            " such as fox='A red fox'",
                            text);
        return NULL;
    }
    json_t *option = json_object();
    (void)json_object_set_new(option, "id", json_stringn(text, size));
    if (text[size] == '=' && text[size + 1] != '\0' &&
        json_object_set_new(option, "title", json_string(text + size + 1)) != 0) {
        *status = cli_usage(cli, "--option %s: it is not valid UTF-8", text);
        json_decref(option);
        return NULL;
    }
    return option;
}

/* Makes an option without a title stand for the proposal with its id. If there is none, the id
 * becomes the title. Returns 0 or the exit status. */
static int complete_option(struct cli *cli, json_t *option)
{
    const char *id = convert_text(option, "id");
    struct body params;
    enum conclave_code code;
    if (json_object_get(option, "title") != NULL || json_object_get(option, "proposal") != NULL) {
        return 0;
    }
    int status = session_connect(cli);
    if (status != 0) {
        return status;
    }
    body_init(&params);
    body_text(&params, "id", id);
    json_t *proposal = session_try(cli, "proposal.get", &params, &code);
    if (proposal == NULL && code != CONCLAVE_UNKNOWN_PROPOSAL) {
        return cli_failure(cli, NULL);
    }
    (void)json_object_set_new(option, proposal == NULL ? "title" : "proposal", json_string(id));
    json_decref(proposal);
    return 0;
}

/* --- The command line --- */

/* Sets a field that a question can have only once. Returns 0 or the exit status. */
static int set_once(struct cli *cli, json_t *question, const struct args_value *given)
{
    const char *name = given->option->name;
    uint64_t winners = 0;
    if (json_object_get(question, name) != NULL) {
        return cli_usage(cli, "--%s is given twice for question %s", name,
                         convert_text(question, "id"));
    }
    if (strcmp(name, "winners") == 0) {
        if (!decimal_parse_u64(given->value, &winners) || winners < 1 || winners > LIMIT_OPTIONS) {
            return cli_usage(cli, "--winners %s: not a whole number from 1 to %u", given->value,
                             LIMIT_OPTIONS);
        }
        (void)json_object_set_new(question, name, json_integer((json_int_t)winners));
    } else if (json_object_set_new(question, name, json_string(given->value)) != 0) {
        return cli_usage(cli, "--%s %s: it is not valid UTF-8", name, given->value);
    }
    return 0;
}

/* Adds an option, or a field about the options, to a question. Returns 0 or the exit status. */
static int add_to_question(struct cli *cli, json_t *question, const struct args_value *given)
{
    int status = 0;
    if (strcmp(given->option->name, "option") != 0) {
        return set_once(cli, question, given);
    }
    json_t *option = parse_option(cli, given->value, &status);
    if (status == 0) {
        status = complete_option(cli, option);
    }
    if (status != 0) {
        json_decref(option);
        return status;
    }
    if (json_object_get(question, "options") == NULL) {
        (void)json_object_set_new(question, "options", json_array());
    }
    (void)json_array_append_new(json_object_get(question, "options"), option);
    return 0;
}

/* Parses one --question or --proposal. Returns NULL with `status` set if it is invalid. */
static json_t *take_question(struct cli *cli, const struct args_value *given, int *status)
{
    const char *problem = "it is not valid UTF-8";
    json_t *question = strcmp(given->option->name, "question") == 0
                           ? question_parse(given->value, NULL, &problem)
                           : question_of_proposal(given->value, NULL);
    if (question == NULL) {
        *status = cli_usage(cli, "--%s %s: %s", given->option->name, given->value, problem);
    }
    return question;
}

/* Returns the question to which the next option of the command line belongs. Adds the poll's own
 * question if there is none. Returns NULL with `status` set after a question about a proposal. */
static json_t *current_question(struct cli *cli, json_t *questions, const char *poll,
                                const char *title, const struct args_value *given, int *status)
{
    size_t count = json_array_size(questions);
    json_t *question = json_array_get(questions, count == 0 ? 0 : count - 1);
    if (question == NULL) {
        question = json_pack("{s:s}", "id", poll);
        if (title != NULL) {
            (void)json_object_set_new(question, "title", json_string(title));
        }
        (void)json_array_append_new(questions, question);
    } else if (json_object_get(question, "proposal") != NULL) {
        *status = cli_usage(cli,
                            "--%s %s: the question before it is only about proposal %s: write "
                            "--option %s to choose among several proposals",
                            given->option->name, given->value, convert_text(question, "proposal"),
                            convert_text(question, "proposal"));
        return NULL;
    }
    return question;
}

/* Returns whether the options are dates or amounts, which have a natural order. */
static bool has_numbers(const json_t *options)
{
    size_t i;
    const json_t *option;
    json_array_foreach(options, i, option)
    {
        char first = convert_text(option, "id")[0];
        if (first < '0' || first > '9') {
            return false;
        }
    }
    return i > 0;
}

/* Adds the policy and the order if they were not given. Returns 0 or the exit status. */
static int complete_question(struct cli *cli, json_t *question)
{
    static const char *const needs[] = {"winners", "none", "order"};
    const char *policy = args_text(&cli->args, "policy");
    const json_t *options = json_object_get(question, "options");
    for (size_t i = 0; options == NULL && i < sizeof needs / sizeof needs[0]; i++) {
        if (json_object_get(question, needs[i]) != NULL) {
            return cli_usage(cli, "--%s is for a question with options: add them with --option",
                             needs[i]);
        }
    }
    if (json_object_get(question, "policy") == NULL) {
        policy = policy != NULL    ? policy
                 : options == NULL ? DEFAULT_POLICY
                                   : DEFAULT_OPTIONS_POLICY;
        (void)json_object_set_new(question, "policy", json_string(policy));
    }
    if (json_object_get(question, "order") == NULL && has_numbers(options)) {
        (void)json_object_set_new(question, "order", json_string("fixed"));
    }
    return 0;
}

json_t *poll_questions_take(struct cli *cli, const char *poll, const char *title, int *status)
{
    json_t *questions = json_array();
    *status = 0;
    for (size_t i = 0; *status == 0 && i < cli->args.value_count; i++) {
        const struct args_value *given = &cli->args.values[i];
        const char *name = given->option->name;
        if (strcmp(name, "question") == 0 || strcmp(name, "proposal") == 0) {
            json_t *question = take_question(cli, given, status);
            if (question != NULL) {
                (void)json_array_append_new(questions, question);
            }
        } else if (strcmp(name, "option") == 0 || strcmp(name, "winners") == 0 ||
                   strcmp(name, "none") == 0 || strcmp(name, "order") == 0) {
            json_t *question = current_question(cli, questions, poll, title, given, status);
            *status = question == NULL ? *status : add_to_question(cli, question, given);
        }
    }
    for (size_t i = 0; *status == 0 && i < json_array_size(questions); i++) {
        *status = complete_question(cli, json_array_get(questions, i));
    }
    if (*status == 0 && json_array_size(questions) == 0) {
        *status = cli_usage(cli, "the poll has no questions: use --question, --option, --proposal "
                                 "or --file");
    }
    if (*status != 0) {
        json_decref(questions);
        return NULL;
    }
    return questions;
}

/* --- Files --- */

/* Returns the options of a list, or of a map from ids to titles, in their long form. Returns NULL
 * after an error message. */
static json_t *expand_options(struct cli *cli, const json_t *options, int *status)
{
    json_t *full = json_array();
    size_t i;
    const char *id;
    json_t *value;
    json_object_foreach((json_t *)(uintptr_t)options, id, value)
    {
        (void)json_array_append_new(full, json_pack("{s:s, s:O}", "id", id, "title", value));
    }
    json_array_foreach(options, i, value)
    {
        const char *text = json_string_value(value);
        map_file_point(cli, value, NULL);
        json_t *option = text == NULL ? json_incref(value) : parse_option(cli, text, status);
        map_file_point(cli, NULL, NULL);
        if (*status == 0 && json_is_object(option)) {
            *status = complete_option(cli, option);
        }
        (void)json_array_append_new(full, option);
    }
    if (*status != 0) {
        json_decref(full);
        return NULL;
    }
    return full;
}

int poll_questions_expand(struct cli *cli, json_t *questions)
{
    size_t i;
    json_t *question;
    int status = 0;
    json_array_foreach(questions, i, question)
    {
        const json_t *options = json_object_get(question, "options");
        json_t *full = options == NULL ? NULL : expand_options(cli, options, &status);
        if (status != 0) {
            return status;
        }
        if (full != NULL) {
            (void)json_object_set_new(question, "options", full);
        }
    }
    return 0;
}

/* --- Afterwards --- */

/* Writes an example of an answer to a question, as people type it. Returns its meaning. */
static const char *write_example(const json_t *question, char *text, size_t size)
{
    const json_t *options = json_object_get(question, "options");
    const json_t *rule = json_object_get(question, "rule");
    const char *method = convert_text(rule, "method");
    const char *first = convert_text(json_array_get(options, 0), "id");
    const char *second = convert_text(json_array_get(options, 1), "id");
    const char *max = convert_text(rule, "max");
    bool is_score = strcmp(method, "score") == 0;
    if (json_array_size(options) == 0) {
        (void)snprintf(text, size, "%s", is_score ? max : "yes");
        return is_score ? "the highest score" : "yes, no or abstain";
    }
    if (is_score) {
        (void)snprintf(text, size, "%s:%s,...", first, max);
        return "a score for each option";
    }
    (void)snprintf(text, size, "%s%s%s", first, second[0] == '\0' ? "" : ",", second);
    return strcmp(method, "approval") == 0 ? "all that you approve, or none" : "the best first";
}

void poll_questions_explain(struct cli *cli, const char *poll)
{
    const struct output *output = &cli->output;
    struct body params;
    enum conclave_code code;
    char example[2 * LIMIT_ID_BYTES + 64];
    if (output->json || output->quiet) {
        return;
    }
    body_init(&params);
    body_text(&params, "id", poll);
    json_t *answer = session_try(cli, "poll.get", &params, &code);
    const json_t *questions = json_object_get(answer, "questions");
    if (json_array_size(questions) == 1) {
        const char *meaning = write_example(json_array_get(questions, 0), example, sizeof example);
        output_print(output, OUTPUT_PLAIN, "vote with: conclave vote %s %s", poll, example);
        output_print(output, OUTPUT_DIM, "  (%s)\n", meaning);
    } else {
        output_print(output, OUTPUT_PLAIN, "vote with: conclave vote %s", poll);
        output_print(output, OUTPUT_DIM, "  (asks for each answer)\n");
    }
    json_decref(answer);
}
