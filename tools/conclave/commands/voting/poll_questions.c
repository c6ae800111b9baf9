/* See poll_questions.h. */
#include "commands/voting/poll_questions.h"

#include <string.h>

#include "common/base/decimal.h"
#include "common/codec/envelope.h"
#include "shell/files/map_file.h"
#include "shell/frame/warnings.h"
#include "client/words/hidden.h"
#include "shared/session/member_id.h"
#include "shared/session/poll_id.h"
#include "shared/session/session.h"
#include "common/json/convert.h"
#include "commands/voting/question.h"

#define DEFAULT_POLICY         "simple-majority"
#define DEFAULT_OPTIONS_POLICY "approval"

static const char *const names[] = {"question", "proposal", "option",    "winners",
                                    "none",     "order",    "candidate", NULL};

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

/* Parses "ID" or "ID=TITLE" into an empty object. Returns 0 or the exit status. */
static int parse_option(struct cli *cli, const char *text, json_t *option)
{
    size_t size = strcspn(text, "=");
    if (!envelope_id_valid(slice_of(text, size))) {
        return cli_usage(cli,
                         "--option %s: it must begin with an id (letters, digits and . _ - : +),"
                         " such as fox='A red fox'",
                         text);
    }
    (void)json_object_set_new(option, "id", json_stringn(text, size));
    if (text[size] == '=' && text[size + 1] != '\0' &&
        json_object_set_new(option, "title", json_string(text + size + 1)) != 0) {
        return cli_usage(cli, "--option %s: it is not valid UTF-8", text);
    }
    return 0;
}

/* Makes an option without a title stand for the proposal with its id. If there is none, the id
 * becomes the title. Returns 0 or the exit status. */
static int complete_option(struct cli *cli, json_t *option)
{
    const char *id = convert_text(option, "id");
    if (json_object_get(option, "title") != NULL || json_object_get(option, "proposal") != NULL) {
        return 0;
    }
    TRY(session_connect(cli));
    /* Frees the answer early, because a proposal can be large. */
    struct scope scope = {.parent = &cli->scope};
    bool exists = cli_ask(cli, "proposal.get", PARAMS(param_text("id", id)), .scope = &scope,
                          .is_quiet = true, .is_fresh = true)
                      .json != NULL;
    scope_clear(&scope);
    if (!exists && cli_source(cli)->code != CONCLAVE_UNKNOWN_PROPOSAL) {
        return cli_query_failure(cli, cli_source(cli)->code);
    }
    (void)json_object_set_new(option, exists ? "proposal" : "title", json_string(id));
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

/* Adds one --option to a question. Returns 0 or the exit status. */
static int add_option(struct cli *cli, json_t *question, const char *text)
{
    json_t *option = scope_json(&cli->scope, json_object());
    int status = parse_option(cli, text, option);
    if (json_object_get(question, "options") == NULL) {
        (void)json_object_set_new(question, "options", json_array());
    }
    (void)json_array_append(json_object_get(question, "options"), option);
    return status == 0 ? complete_option(cli, option) : status;
}

/* Adds one --candidate: an option with the member's id and name. Returns 0 or the exit status. */
static int add_candidate(struct cli *cli, json_t *question, const char *id)
{
    TRY(member_id_resolve_to_sign(cli, &id));
    struct answer member = cli_ask(cli, "member.get", PARAMS(param_text("id", id)));
    if (member.json == NULL) {
        return cli->status;
    }
    if (answer_is(member, "status", "retired") || answer_is(member, "status", "revoked")) {
        warnings_now(cli, "the candidate %s is no longer a member, but can win this poll", id);
    }
    int status = add_option(cli, question, answer_format(member, "{id}={name}"));
    json_t *options = json_object_get(question, "options");
    (void)json_object_set_new(json_array_get(options, json_array_size(options) - 1), "member",
                              json_string(id));
    return status;
}

/* Lets a proposal's id stand for the decision that a question supersedes. */
static int resolve_superseded(struct cli *cli, json_t *question)
{
    const char *id = json_string_value(json_object_get(question, "supersedes"));
    if (id == NULL) {
        return 0;
    }
    TRY(poll_id_resolve(cli, POLL_ID_DECISION, &id));
    return json_object_set_new(question, "supersedes", json_string(id)) == 0 ? 0
                                                                             : cli_no_memory(cli);
}

/* Adds one --question or --proposal. Returns 0 or the exit status. */
static int add_question(struct cli *cli, json_t *questions, const struct args_value *given)
{
    const char *problem = "it is not valid UTF-8";
    json_t *question = strcmp(given->option->name, "question") == 0
                           ? question_parse(given->value, NULL, &problem)
                           : question_of_proposal(given->value, NULL);
    if (question == NULL) {
        return cli_usage(cli, "--%s %s: %s", given->option->name, given->value, problem);
    }
    if (json_array_append_new(questions, question) != 0) {
        return cli_no_memory(cli);
    }
    return resolve_superseded(cli, question);
}

/* Adds an option, or a field about the options, to the last question. If there is none, first adds
 * a question with the poll's id and title. Returns 0 or the exit status. */
static int add_to_question(struct cli *cli, json_t *questions, const char *poll, const char *title,
                           const struct args_value *given)
{
    if (json_array_size(questions) == 0 &&
        json_array_append_new(questions, json_pack("{s:s, s:s*}", "id", poll, "title", title)) !=
            0) {
        return 0; /* the id is not UTF-8, so the caller reports that there is no question */
    }
    json_t *question = json_array_get(questions, json_array_size(questions) - 1);
    const char *proposal = json_string_value(json_object_get(question, "proposal"));
    if (proposal != NULL) {
        return cli_usage(cli,
                         "--%s %s: the question before it is only about proposal %s: write "
                         "--option %s to choose among several proposals",
                         given->option->name, given->value, proposal, proposal);
    }
    if (strcmp(given->option->name, "candidate") == 0) {
        return add_candidate(cli, question, given->value);
    }
    return strcmp(given->option->name, "option") == 0 ? add_option(cli, question, given->value)
                                                      : set_once(cli, question, given);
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

/* Returns the default policy. If a constitution has ended that, takes the first of the plainest
 * policies that suit the question. */
static const char *default_policy(struct cli *cli, bool has_options)
{
    const char *usual = has_options ? DEFAULT_OPTIONS_POLICY : DEFAULT_POLICY;
    int best = 0;
    const char *id = usual;
    /* After a failure the default stays, and the submission reports what is wrong. */
    struct pager policies = pager_open(cli_source(cli), "id", "policy.list", .is_quiet = true);
    pager_foreach (item, &policies) {
        struct answer policy = answer_at(item, "policy");
        int rank = 1 + (2 * answer_u64(policy, "pass.0") == answer_u64(policy, "pass.1")) +
                   answer_is(policy, "base", "decisive") + !answer_has(policy, "conditions") +
                   !answer_has(policy, "veto") + !answer_has(policy, "experts") +
                   !answer_has(policy, "hidden");
        if (answer_is(item, "id", usual)) {
            return usual;
        }
        if (answer_is(policy, "method", "yesno") != has_options && rank > best) {
            best = rank;
            id = scope_copy(&cli->scope, slice_of_text(answer_text(item, "id")));
        }
    }
    return id;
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
        policy = policy != NULL ? policy : default_policy(cli, options != NULL);
        (void)json_object_set_new(question, "policy", json_string(policy));
    }
    if (json_object_get(question, "order") == NULL && has_numbers(options)) {
        (void)json_object_set_new(question, "order", json_string("fixed"));
    }
    return 0;
}

int poll_questions_read(struct cli *cli, const char *poll, const char *title, json_t *questions)
{
    for (size_t i = 0; i < cli->args.value_count; i++) {
        const struct args_value *given = &cli->args.values[i];
        const char *name = given->option->name;
        if (strcmp(name, "question") == 0 || strcmp(name, "proposal") == 0) {
            TRY(add_question(cli, questions, given));
        } else if (strcmp(name, "option") == 0 || strcmp(name, "winners") == 0 ||
                   strcmp(name, "none") == 0 || strcmp(name, "order") == 0 ||
                   strcmp(name, "candidate") == 0) {
            TRY(add_to_question(cli, questions, poll, title, given));
        }
    }
    if (json_array_size(questions) == 0) {
        (void)json_array_append_new(questions, json_pack("{s:s}", "id", poll));
    }
    json_t *first = json_array_get(questions, 0);
    if (json_array_size(questions) == 1 && title != NULL &&
        json_object_get(first, "title") == NULL && json_object_get(first, "proposal") == NULL) {
        (void)json_object_set_new(first, "title", json_string(title));
    }
    for (size_t i = 0; i < json_array_size(questions); i++) {
        TRY(complete_question(cli, json_array_get(questions, i)));
    }
    if (json_array_size(questions) == 0) {
        return cli_usage(cli, "the poll has no questions: use --question, --option, --proposal "
                              "or --file");
    }
    return 0;
}

/* --- Files --- */

/* Appends the options of a list, or of a map from ids to titles, to `full` in their long form.
 * Returns 0 or the exit status. */
static int expand_options(struct cli *cli, json_t *options, json_t *full)
{
    int status = 0;
    size_t i;
    const char *id;
    json_t *value;
    json_object_foreach(options, id, value)
    {
        (void)json_array_append_new(full, json_pack("{s:s, s:O}", "id", id, "title", value));
    }
    json_array_foreach(options, i, value)
    {
        json_t *option = value;
        if (json_is_string(value)) {
            option = scope_json(&cli->scope, json_object());
            map_file_point(cli, value, NULL);
            int parsed = parse_option(cli, json_string_value(value), option);
            /* Continue after an error, to report every invalid option. */
            status = parsed == 0 ? status : parsed;
            map_file_point(cli, NULL, NULL);
        }
        if (status == 0 && json_is_object(option)) {
            status = complete_option(cli, option);
        }
        (void)json_array_append(full, option);
    }
    return status;
}

int poll_questions_expand(struct cli *cli, json_t *questions)
{
    answer_foreach (question, answer_borrow(&cli->scope, questions), "") {
        json_t *options = answer_at(question, "options").json;
        if (options != NULL) {
            json_t *full = scope_json(&cli->scope, json_array());
            TRY(expand_options(cli, options, full));
            (void)json_object_set(question.json, "options", full);
        }
    }
    return 0;
}

/* --- Afterwards --- */

/* Returns an example of an answer to a question, as people type it, and sets its meaning. */
static const char *example_of(struct answer question, const char **meaning)
{
    bool is_score = answer_is(question, "rule.method", "score");
    if (answer_count(question, "options") == 0) {
        *meaning = is_score ? "the highest score" : "yes, no or abstain";
        return is_score ? answer_text(question, "rule.max") : "yes";
    }
    if (is_score) {
        *meaning = "a score for each option";
        return answer_format(question, "{options.0.id}:{rule.max},...");
    }
    uint64_t most = answer_u64(question, "rule.most");
    if (most == 1) {
        *meaning = "one option, or none";
        return answer_text(question, "options.0.id");
    }
    *meaning = !answer_is(question, "rule.method", "approval") ? "the best first"
               : most > 0 ? answer_format(question, "at most {rule.most} that you approve, or none")
                          : "all that you approve, or none";
    return answer_format(question, "{options.0.id}[,{options.1.id}]");
}

void poll_questions_explain(struct cli *cli, const char *id)
{
    const struct output *output = &cli->output;
    if (output->json || output->quiet) {
        return;
    }
    struct answer poll =
        cli_ask(cli, "poll.get", PARAMS(param_text("id", id)), .is_quiet = true, .is_fresh = true);
    if (answer_has(poll, "hidden")) {
        output_field(output, "ballots", words_hidden_kind(poll));
        output_field(output, "voters read", words_hidden_who(poll));
    }
    const char *meaning = "asks for each answer";
    const char *example = answer_count(poll, "questions") == 1
                              ? example_of(answer_at(poll, "questions.0"), &meaning)
                              : "";
    output_print(output, OUTPUT_PLAIN, "vote with: conclave vote %s",
                 scope_join(&cli->scope, " ", id, example));
    output_print(output, OUTPUT_DIM, "  (%s)\n", meaning);
}
