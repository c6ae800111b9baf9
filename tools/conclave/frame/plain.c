/* See plain.h. */
#include "frame/plain.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "common/base/decimal.h"
#include "client/answer/format.h"
#include "frame/listing.h"
#include "frame/member_id.h"
#include "terminal/text.h"
#include "common/json/convert.h"
#include "common/schema/schema.h"

#define PLAIN_MAX     64u
#define NAME_BYTES    32u
#define SUMMARY_BYTES 160u
#define USAGE_BYTES   256u
#define EXAMPLE_BYTES 512u
#define DONE_BYTES    4096u

/* The texts of one command. */
struct plain {
    char summary[SUMMARY_BYTES];
    char usage[USAGE_BYTES];
    char example[EXAMPLE_BYTES];
    char names[SCHEMA_FIELDS_MAX][NAME_BYTES];         /* of the options */
    struct args_option options[SCHEMA_FIELDS_MAX + 1]; /* the last one ends the table */
};

static struct plain made[PLAIN_MAX];
static size_t made_count;

/* Appends to a text that always fits into `size` bytes. */
__attribute__((format(printf, 3, 4))) static void append(char *text, size_t size,
                                                         const char *format, ...)
{
    size_t used = strlen(text);
    va_list arguments;
    va_start(arguments, format);
    int written = vsnprintf(text + used, size - used, format, arguments);
    va_end(arguments);
    ASSERT(written >= 0 && (size_t)written < size - used);
}

/* Returns whether the field is an argument of the command, not an option. */
static bool is_word(const struct schema_field *fields, const struct schema_field *field)
{
    return field == fields && field->needed == SCHEMA_REQUIRED;
}

/* --- Help --- */

static const char *who_may(role_set roles)
{
    return roles == ROLES_CHAIRS    ? " (chairs only)"
           : roles == ROLES_EDITORS ? " (its author or a chair)"
                                    : "";
}

/* Writes the options, and the usage after the command's name: "ID --reason TEXT [--force]". */
static void write_options(struct plain *plain, const struct schema_field *fields)
{
    size_t count = 0;
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        const char *space = field == fields ? "" : " ";
        const char *argument = schema_type_argument(field->type);
        if (is_word(fields, field)) {
            append(plain->usage, USAGE_BYTES, "%s", argument);
            continue;
        }
        ASSERT(argument != NULL || field->type == SCHEMA_FLAG);
        char *name = plain->names[count];
        append(name, NAME_BYTES, "%s", field->name);
        for (char *at = name; *at != '\0'; at++) {
            *at = *at == '_' ? '-' : *at;
        }
        plain->options[count++] =
            (struct args_option){.name = name, .argument = argument, .help = field->help};
        bool optional = field->needed == SCHEMA_OPTIONAL;
        append(plain->usage, USAGE_BYTES, "%s%s--%s%s%s%s", space, optional ? "[" : "", name,
               argument == NULL ? "" : " ", argument == NULL ? "" : argument, optional ? "]" : "");
    }
}

/* Parses the example of a description, which is JSON with ' instead of ". */
static json_t *read_example(const char *example)
{
    char text[EXAMPLE_BYTES] = "";
    append(text, EXAMPLE_BYTES, "%s", example);
    for (char *at = text; *at != '\0'; at++) {
        *at = *at == '\'' ? '"' : *at;
    }
    json_t *value = json_loads(text, 0, NULL);
    ASSERT(json_is_object(value)); /* a test parses every example */
    return value;
}

/* Writes the example as a command line: "conclave proposal withdraw P-001 --reason 'too late'". */
static void write_example(struct plain *plain, const char *group, const char *verb,
                          const struct schema_field *fields, const char *example)
{
    json_t *values = read_example(example);
    append(plain->example, EXAMPLE_BYTES, "conclave %s %s", group, verb);
    size_t option = 0;
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        const char *name = is_word(fields, field) ? NULL : plain->names[option++];
        const json_t *value = json_object_get(values, field->name);
        if (value == NULL) {
            continue;
        }
        if (name != NULL) {
            append(plain->example, EXAMPLE_BYTES, " --%s", name);
        }
        if (json_is_integer(value)) {
            append(plain->example, EXAMPLE_BYTES, " %" PRIu64, (uint64_t)json_integer_value(value));
        } else if (json_is_string(value)) {
            const char *text = json_string_value(value);
            const char *quote = strchr(text, ' ') == NULL ? "" : "'";
            append(plain->example, EXAMPLE_BYTES, " %s%s%s", quote, text, quote);
        }
    }
    append(plain->example, EXAMPLE_BYTES, "\n");
    json_decref(values);
}

/* --- Running --- */

static struct slice name_of(const struct cli *cli, char name[2 * NAME_BYTES])
{
    name[0] = '\0';
    append(name, 2 * NAME_BYTES, "%s.%s", cli->group->name, cli->command->verb);
    return slice_of_text(name);
}

/* Replaces the id of a member on the command line by its spelling in the cluster. */
static int resolve_member(struct cli *cli, const struct schema_field *field, const char *option)
{
    char source[2 * NAME_BYTES];
    bool signs = schema_find_command(name_of(cli, source)) != NULL;
    if (!member_id_is_field(source, field->name) ||
        (option != NULL && !args_given(&cli->args, option))) {
        return 0;
    }
    int status = signs ? session_load_key(cli) : 0; /* as member_id_resolve_to_sign does */
    if (status != 0) {
        return status;
    }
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
    int status = 0;
    body_init(body);
    for (const struct schema_field *field = fields; field->name != NULL && status == 0; field++) {
        const char *name = is_word(fields, field) ? NULL : (option++)->name;
        size_t i = 0;
        while (but[i] != NULL && strcmp(but[i], field->name) != 0) {
            i++;
        }
        if (but[i] == NULL) {
            status = resolve_member(cli, field, name);
            status = status == 0 ? write_field(cli, field, name, body) : status;
        }
    }
    if (status != 0) {
        body_close(body);
    }
    return status;
}

/* Writes `done` with the values of its {fields}, from the command line or from the reply. */
static void write_done(const struct cli *cli, const char *done, const json_t *reply,
                       struct buffer *line)
{
    while (*done != '\0') {
        size_t size = strcspn(done, "{");
        buffer_append(line, done, size);
        done += size;
        if (*done == '{') {
            char name[NAME_BYTES] = "";
            size = strcspn(done, "}");
            ASSERT(done[size] == '}');
            append(name, NAME_BYTES, "%.*s", (int)size - 1, done + 1);
            const char *value = convert_text(json_object_get(reply, "result"), name);
            value = value[0] != '\0'                   ? value
                    : args_given(&cli->args, name)     ? args_text(&cli->args, name)
                    : args_word(&cli->args, 0) != NULL ? args_word(&cli->args, 0)
                                                       : "";
            text_safe(line, slice_of_text(value), TEXT_ONE_LINE);
            done += size + 1;
        }
    }
    buffer_append(line, "", 1);
}

static int run_command(struct cli *cli)
{
    static const char *const none[] = {NULL};
    char name[2 * NAME_BYTES];
    const struct schema_command *schema = schema_find_command(name_of(cli, name));
    ASSERT(schema != NULL && schema->done != NULL);
    struct body body;
    json_t *reply;
    int status = write_fields(cli, schema->fields(), none, &body);
    if (status == 0) {
        status = session_submit(cli, name, &body, &reply);
    }
    if (status != 0) {
        return status;
    }
    struct buffer line;
    buffer_init(&line, DONE_BYTES);
    write_done(cli, schema->done, reply, &line);
    status = session_done(cli, reply, "%s",
                          line.status == CONCLAVE_OK ? (const char *)line.data : "done");
    buffer_close(&line);
    return status;
}

static void write_cell(struct output_table *table, const struct schema_field *column,
                       const json_t *item)
{
    char time[FORMAT_TIME_BYTES];
    if (column->type == SCHEMA_TIME) {
        format_time(convert_u64(item, column->name), time);
        output_table_cell(table, time);
    } else if (column->type == SCHEMA_FLAG) {
        output_table_cell(table, convert_bool(item, column->name) ? "yes" : "no");
    } else {
        output_table_cell(table, convert_text(item, column->name));
    }
}

/* The table of a query, which has a column for each field of its items. */
struct plain_table {
    const struct schema_field *fields;
    char headers[OUTPUT_COLUMNS_MAX][NAME_BYTES];
    struct listing_column columns[OUTPUT_COLUMNS_MAX + 1];
};

static void make_columns(struct plain_table *plain)
{
    for (size_t i = 0; plain->fields[i].name != NULL; i++) {
        const struct schema_field *field = &plain->fields[i];
        ASSERT(i < OUTPUT_COLUMNS_MAX);
        append(plain->headers[i], NAME_BYTES, "%s", field->name);
        for (char *at = plain->headers[i]; *at != '\0'; at++) {
            *at = *at == '_' ? ' ' : (char)(*at >= 'a' && *at <= 'z' ? *at - 'a' + 'A' : *at);
        }
        bool is_last = field[1].name == NULL;
        unsigned spare = i == 0 ? 0 : OUTPUT_SPARE;
        plain->columns[i].header = plain->headers[i];
        plain->columns[i].flags = field->type == SCHEMA_NUMBER ? OUTPUT_RIGHT | spare
                                  : field->type == SCHEMA_TIME ? spare
                                  : field->type != SCHEMA_TEXT ? OUTPUT_LEFT
                                  : is_last                    ? OUTPUT_WRAP
                                                               : OUTPUT_SHRINK;
    }
}

/* `context` is the struct plain_table. */
static void add_row(struct output_table *table, const json_t *item, void *context)
{
    const struct plain_table *plain = context;
    for (const struct schema_field *field = plain->fields; field->name != NULL; field++) {
        write_cell(table, field, item);
    }
}

static int run_query(struct cli *cli)
{
    static const char *const paged[] = {"after", "limit", NULL}; /* listing_run adds them */
    char name[2 * NAME_BYTES];
    const struct schema_query *schema = schema_find_query(name_of(cli, name));
    ASSERT(schema != NULL && schema->items != NULL);
    struct body params;
    int status = write_fields(cli, schema->fields(), paged, &params);
    if (status != 0) {
        return status;
    }
    const char *verb = cli->command->verb;
    bool is_noun = verb[strlen(verb) - 1] == 's'; /* a plural, such as "steps", names the items */
    char nothing[NAME_BYTES] = "";
    append(nothing, NAME_BYTES, "%s%s", is_noun ? "no " : "none", is_noun ? verb : "");
    struct plain_table plain = {.fields = schema->items()};
    make_columns(&plain);
    const struct listing listing = {.method = name,
                                    .cursor = plain.fields->name,
                                    .schema = name,
                                    .nothing = nothing,
                                    .columns = plain.columns,
                                    .add_row = add_row,
                                    .context = &plain};
    return listing_run(cli, &listing, &params);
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
    ASSERT(made_count < PLAIN_MAX);
    struct plain *plain = &made[made_count++];
    unsigned words = fields->name != NULL && is_word(fields, fields) ? 1 : 0;
    append(plain->summary, SUMMARY_BYTES, "%s%s", summary, may);
    write_options(plain, fields);
    write_example(plain, group, verb, fields, example);
    return (struct command){.verb = verb,
                            .summary = plain->summary,
                            .usage = plain->usage,
                            .details = details,
                            .examples = plain->example,
                            .options = plain->options[0].name == NULL ? NULL : plain->options,
                            .words_min = words,
                            .words_max = words,
                            .run = run};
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
                                     schema->summary, who_may(schema->rule.allowed),
                                     schema->details, run_command);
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
