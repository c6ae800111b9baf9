/* See plain.h. */
#include "commands/plain.h"

#include <inttypes.h>
#include <string.h>

#include "common/base/decimal.h"
#include "common/schema/schema.h"
#include "shared/session/listing.h"
#include "shared/session/member_id.h"

/* Owns the texts and options of all plain commands until the program ends. */
static struct scope table_scope;

/* Returns a copy of `text` in which each character of `from` is replaced by that of `to`. */
static const char *translate(struct scope *scope, const char *text, const char *from,
                             const char *to)
{
    char *copy = scope_allocate(scope, strlen(text) + 1, 1);
    for (size_t i = 0; copy != NULL && text[i] != '\0'; i++) {
        const char *found = strchr(from, text[i]);
        copy[i] = found == NULL ? text[i] : to[found - from];
    }
    return copy == NULL ? "" : copy;
}

/* Returns whether the field is an argument of the command, not an option. */
static bool is_word(const struct schema_field *fields, const struct schema_field *field)
{
    return field == fields && field->needed == SCHEMA_REQUIRED;
}

/* --- Help --- */

static const char *who_may(const struct role_rule *rule)
{
    /* Who takes the place of the chairs under a constitution, by the beginning of the kind. */
    static const char *const bound[][2] = {
        {"cluster.", "power nodes"},    {"comment.", "power moderate"},
        {"meeting.", "power meetings"}, {"member.revoke", "by a vote"},
        {"poll.", "power polls"},       {"proposal.", "manager"}};
    for (size_t i = 0; rule->allowed == ROLES_CHAIRS && i < sizeof bound / sizeof bound[0]; i++) {
        if (strncmp(rule->name, bound[i][0], strlen(bound[i][0])) == 0) {
            return scope_format(&table_scope, " (chair, or %s)", bound[i][1]);
        }
    }
    if (strcmp(rule->name, "comment.resolve") == 0 ||
        strcmp(rule->name, "proposal.transfer") == 0) {
        return " (its author, a chair or a manager)";
    }
    return rule->allowed == ROLES_CHAIRS    ? " (chair)"
           : rule->allowed == ROLES_EDITORS ? " (its author or a chair)"
                                            : "";
}

static const char *option_name(const struct schema_field *field)
{
    return translate(&table_scope, field->name, "_", "-");
}

/* Returns the table of options, or NULL if there are none. */
static const struct args_option *make_options(const struct schema_field *fields)
{
    struct args_option *options =
        scope_allocate(&table_scope, SCHEMA_FIELDS_MAX + 1, sizeof *options);
    size_t count = 0;
    for (const struct schema_field *field = fields; options != NULL && field->name != NULL;
         field++) {
        const char *argument = schema_type_argument(field->type);
        if (!is_word(fields, field)) {
            ASSERT(argument != NULL || field->type == SCHEMA_FLAG);
            options[count++] = (struct args_option){
                .name = option_name(field), .argument = argument, .help = field->help};
        }
    }
    return count == 0 ? NULL : options;
}

/* Returns the usage after the command's name: "ID --reason TEXT [--force]". */
static const char *make_usage(const struct schema_field *fields)
{
    struct builder usage = builder_begin(&table_scope);
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        const char *argument = schema_type_argument(field->type);
        bool optional = field->needed == SCHEMA_OPTIONAL;
        if (is_word(fields, field)) {
            builder_add(&usage, argument);
            continue;
        }
        builder_format(&usage, "%s%s--%s%s%s%s", field == fields ? "" : " ", optional ? "[" : "",
                       option_name(field), argument == NULL ? "" : " ",
                       argument == NULL ? "" : argument, optional ? "]" : "");
    }
    return usage.text;
}

/* Returns the example as a command line: "conclave proposal withdraw P-001 --reason 'too late'".
 * The example of a description is JSON with ' instead of ". */
static const char *make_example(const char *group, const char *verb,
                                const struct schema_field *fields, const char *example)
{
    struct scope scope = {.parent = &table_scope};
    struct answer values =
        answer_own(&scope, json_loads(translate(&scope, example, "'", "\""), 0, NULL));
    struct builder line = builder_begin(&table_scope);
    builder_format(&line, "conclave %s %s", group, verb);
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        struct answer value = answer_field(values, field->name);
        if (value.json != NULL && !is_word(fields, field)) {
            builder_format(&line, " --%s", option_name(field));
        }
        bool has_space = strchr(answer_text(value, ""), ' ') != NULL;
        builder_add(&line, answer_format(value, has_space ? " '{}'" : "[ {}]"));
    }
    builder_add(&line, "\n");
    scope_clear(&scope);
    return line.text;
}

/* --- Running --- */

/* Returns the running command's name in src/common/schema: "proposal.withdraw". */
static const char *name_of(struct cli *cli)
{
    return scope_format(&cli->scope, "%s.%s", cli->group->name, cli->command->verb);
}

/* Replaces the id of a member on the command line by its spelling in the cluster. */
static int resolve_member(struct cli *cli, const struct schema_field *field, const char *option)
{
    const char *name = name_of(cli);
    bool signs = schema_find_command(slice_of_text(name)) != NULL;
    if (!member_id_is_field(name, field->name) ||
        (option != NULL && !args_given(&cli->args, option))) {
        return 0;
    }
    if (signs) {
        TRY(session_load_key(cli));
    } /* as member_id_resolve_to_sign does */
    return option == NULL ? member_id_word(cli, 0) : member_id_option(cli, option);
}

/* Writes the value of a field, as given on the command line. Returns 0 or the exit status. */
static int write_field(struct cli *cli, const struct schema_field *field, const char *option,
                       struct body *body)
{
    const char *text = option == NULL ? args_word(&cli->args, 0) : args_text(&cli->args, option);
    if (option != NULL && !args_given(&cli->args, option)) {
        return field->needed == SCHEMA_OPTIONAL
                   ? 0
                   : cli_usage(cli, "--%s %s is needed", option, schema_type_argument(field->type));
    }
    if (field->type == SCHEMA_FLAG) {
        body_bool(body, field->name, true);
        return 0;
    }
    if (!schema_is_number(field->type)) {
        body_text(body, field->name, text);
        return 0;
    }
    uint64_t number;
    uint64_t most = field->max == 0 ? SCHEMA_ABSENT - 1 : field->max;
    if (!decimal_parse_u64(text, &number) || number < field->min || number > most) {
        return cli_usage(cli, "%s%s %s: not a number from %" PRIu64 " to %" PRIu64,
                         option == NULL ? "" : "--", option == NULL ? field->name : option, text,
                         field->min, most);
    }
    body_u64(body, field->name, number);
    return 0;
}

/* Writes all fields except those in `but`, a list that ends with NULL. Returns 0 or the exit
 * status. */
static int write_fields(struct cli *cli, const struct schema_field *fields, const char *const *but,
                        struct body *body)
{
    const struct args_option *option = cli->command->options;
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        const char *name = is_word(fields, field) ? NULL : (option++)->name;
        size_t i = 0;
        while (but[i] != NULL && strcmp(but[i], field->name) != 0) {
            i++;
        }
        if (but[i] == NULL) {
            TRY(resolve_member(cli, field, name));
            TRY(write_field(cli, field, name, body));
        }
    }
    return 0;
}

/* Returns the template `done` with its {fields} filled in from the reply or the command line. */
static const char *done_line(struct cli *cli, const char *done, struct answer reply)
{
    struct builder line = builder_begin(&cli->scope);
    for (const char *open; (open = strchr(done, '{')) != NULL; done = strchr(open, '}') + 1) {
        const char *name = scope_copy(&cli->scope, slice_of(open + 1, strcspn(open + 1, "}")));
        const char *value = answer_text(answer_at(reply, "result"), name);
        value = value[0] != '\0'                   ? value
                : args_given(&cli->args, name)     ? args_text(&cli->args, name)
                : args_word(&cli->args, 0) != NULL ? args_word(&cli->args, 0)
                                                   : "";
        builder_add_slice(&line, slice_of(done, (size_t)(open - done)));
        builder_add(&line, scope_safe(&cli->scope, value));
    }
    builder_add(&line, done);
    return line.text;
}

static int run_command(struct cli *cli)
{
    static const char *const none[] = {NULL};
    const struct schema_command *schema = schema_find_command(slice_of_text(name_of(cli)));
    struct body *body = body_new(&cli->scope);
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    ASSERT(schema != NULL && schema->done != NULL);
    TRY(write_fields(cli, schema->fields(), none, body));
    struct answer reply = cli_submit(cli, schema->rule.name, PARAMS(param_body(body)));
    return cli_done(cli, reply, done_line(cli, schema->done, reply));
}

/* Returns the column for a field of a query's items. */
static struct listing_column make_column(struct scope *scope, const struct schema_field *fields,
                                         const struct schema_field *field, bool is_last)
{
    unsigned spare = field == fields ? 0 : OUTPUT_SPARE;
    const char *form = field->type == SCHEMA_TIME   ? ":time|-"
                       : field->type == SCHEMA_FLAG ? ":yes|no"
                                                    : "";
    return (struct listing_column){.header = translate(scope, field->name,
                                                       "_abcdefghijklmnopqrstuvwxyz",
                                                       " ABCDEFGHIJKLMNOPQRSTUVWXYZ"),
                                   .flags = field->type == SCHEMA_NUMBER ? OUTPUT_RIGHT | spare
                                            : field->type == SCHEMA_TIME ? spare
                                            : field->type != SCHEMA_TEXT ? OUTPUT_LEFT
                                            : is_last                    ? OUTPUT_WRAP
                                                                         : OUTPUT_SHRINK,
                                   .template = scope_format(scope, "{%s%s}", field->name, form)};
}

static int run_query(struct cli *cli)
{
    static const char *const paged[] = {"after", "limit", NULL}; /* listing_show adds them */
    const struct schema_query *schema = schema_find_query(slice_of_text(name_of(cli)));
    struct body *params = body_new(&cli->scope);
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    ASSERT(schema != NULL && schema->items != NULL);
    TRY(write_fields(cli, schema->fields(), paged, params));
    const struct schema_field *fields = schema->items();
    struct listing_column columns[OUTPUT_COLUMNS_MAX + 1] = {{.header = NULL}};
    bool is_last = false;
    for (size_t i = 0; !is_last; i++) {
        ASSERT(i < OUTPUT_COLUMNS_MAX);
        is_last = fields[i + 1].name == NULL ||
                  (schema->last_column != NULL && strcmp(fields[i].name, schema->last_column) == 0);
        columns[i] = make_column(&cli->scope, fields, &fields[i], is_last);
    }
    const char *verb = cli->command->verb;
    bool is_noun = verb[strlen(verb) - 1] == 's'; /* a plural such as "steps" gives "no steps" */
    const struct listing listing = {.method = schema->rule.name,
                                    .cursor = fields->name,
                                    .schema = schema->rule.name,
                                    .nothing = is_noun ? scope_format(&cli->scope, "no %s", verb)
                                                       : "none",
                                    .columns = columns};
    return listing_show(cli, &listing, PARAMS(param_body(params)));
}

/* --- The table --- */

/* Returns the part of `name` after "GROUP.", or NULL if the name belongs to another group. */
static const char *verb_of(const char *name, const char *group)
{
    size_t size = strlen(group);
    return strncmp(name, group, size) == 0 && name[size] == '.' ? name + size + 1 : NULL;
}

static struct command make(const char *group, const char *verb, const struct schema_field *fields,
                           const char *example, const char *summary, const char *may,
                           const char *details, int (*run)(struct cli *cli))
{
    unsigned words = fields->name != NULL && is_word(fields, fields) ? 1 : 0;
    struct command command = {.verb = verb,
                              .summary = scope_format(&table_scope, "%s%s", summary, may),
                              .usage = make_usage(fields),
                              .details = details,
                              .examples = make_example(group, verb, fields, example),
                              .options = make_options(fields),
                              .words_min = words,
                              .words_max = words,
                              .run = run};
    /* The table takes only a few KB at startup, and a test checks that each example parses. */
    ASSERT(!table_scope.failed);
    return command;
}

size_t plain_commands(const char *group, struct command *commands, size_t most)
{
    size_t total;
    size_t count = 0;
    const struct schema_command *described = schema_commands(&total);
    for (size_t i = 0; i < total; i++) {
        const struct schema_command *schema = &described[i];
        const char *verb = verb_of(schema->rule.name, group);
        if (verb != NULL && schema->done != NULL) {
            ASSERT(count < most);
            commands[count++] = make(group, verb, schema->fields(), schema->example,
                                     schema->summary, who_may(&schema->rule), schema->details,
                                     run_command);
        }
    }
    const struct schema_query *queries = schema_queries(&total);
    for (size_t i = 0; i < total; i++) {
        const struct schema_query *schema = &queries[i];
        const char *verb = verb_of(schema->rule.name, group);
        if (verb != NULL && schema->items != NULL) {
            ASSERT(count < most);
            commands[count++] = make(group, verb, schema->fields(), schema->example,
                                     schema->summary, "", schema->details, run_query);
        }
    }
    return count;
}
