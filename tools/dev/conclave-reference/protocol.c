/* The tables of docs/reference/PROTOCOL.md, in Markdown. */
#include "reference.h"

#include <inttypes.h>
#include <string.h>

#include "common/schema/schema.h"

#define COUNT_OF(array) (sizeof(array) / sizeof((array)[0]))

/* --- Fields: {id, name?: str, weight?: 1..1000000000} --- */

/* Prints the words of a WORD, which its help lists, with quotes: "public" or "members". */
static void print_words(FILE *file, const char *help)
{
    static const char separators[] = ", ";
    while (*help != '\0') {
        size_t size = strcspn(help, separators);
        const char *quote = size == 2 && strncmp(help, "or", 2) == 0 ? "" : "\"";
        (void)fprintf(file, "%s%.*s%s", quote, (int)size, help, quote);
        help += size;
        size = strspn(help, separators);
        (void)fprintf(file, "%.*s", (int)size, help);
        help += size;
    }
}

static void print_type(FILE *file, const struct schema_field *field)
{
    const char *notation = schema_type_notation(field->type);
    if (field->type == SCHEMA_WORD) {
        print_words(file, field->help);
    } else if (field->type == SCHEMA_LIST || field->type == SCHEMA_MAP) {
        (void)fprintf(file, "%s", field->help);
    } else if (field->type == SCHEMA_NUMBER && field->max > 0) {
        (void)fprintf(file, "%" PRIu64 "..%" PRIu64, field->min, field->max);
    } else if (field->type == SCHEMA_BYTES && field->min > 0 && field->min == field->max) {
        (void)fprintf(file, "%s %" PRIu64, notation, field->min);
    } else {
        (void)fprintf(file, "%s", notation);
    }
}

static void print_fields(FILE *file, const struct schema_field *fields)
{
    (void)fprintf(file, "{");
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        (void)fprintf(file, "%s%s%s", field == fields ? "" : ", ", field->name,
                      field->needed == SCHEMA_OPTIONAL ? "?" : "");
        if (strcmp(field->name, schema_type_notation(field->type)) != 0) { /* not "id: id" */
            (void)fprintf(file, ": ");
            print_type(file, field);
        }
    }
    (void)fprintf(file, "}");
}

/* --- Commands --- */

static const char *who_may(role_set roles)
{
    static const struct {
        role_set roles;
        const char *text;
    } names[] = {
        {ROLES_NONE, "-"},
        {ROLES_CHAIRS, "chair"},
        {ROLES_EDITORS, "author, chair"},
        {ROLES_MEMBERS, "member"},
        {ROLES_CONTRIBUTORS, "member, applicant"},
        {ROLES_VOTERS, "on the roll"},
        {ROLES_KEY_HOLDERS, "the member, unless historic or revoked"},
    };
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        if (names[i].roles == roles) {
            return names[i].text;
        }
    }
    UNREACHABLE("roles without a name");
}

static void print_commands(FILE *file)
{
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    (void)fprintf(file, "| kind | who | body | result |\n| --- | --- | --- | --- |\n");
    for (size_t i = 0; i < count; i++) {
        const struct schema_command *command = &commands[i];
        (void)fprintf(file, "| `%s` | %s | `", command->rule.name, who_may(command->rule.allowed));
        print_fields(file, command->fields());
        (void)fprintf(file, "` %s.", command->summary);
        if (command->since > STATE_VERSION_2) {
            (void)fprintf(file, " From version %" PRIu32 " on.", command->since);
        }
        (void)fprintf(file, "%s%s | `%s` |\n", command->details == NULL ? "" : " ",
                      command->details == NULL ? "" : command->details,
                      command->result == NULL ? "{}" : command->result);
    }
}

/* --- Methods --- */

static void print_methods(FILE *file)
{
    size_t count;
    const struct schema_query *queries = schema_queries(&count);
    (void)fprintf(file, "| method | params | result |\n| --- | --- | --- |\n");
    for (size_t i = 0; i < count; i++) {
        const struct schema_query *query = &queries[i];
        (void)fprintf(file, "| `%s` | `", query->rule.name);
        print_fields(file, query->fields());
        (void)fprintf(file, "` | ");
        if (query->items != NULL) {
            (void)fprintf(file, "`{items: [");
            print_fields(file, query->items());
            (void)fprintf(file, "], more}`");
        } else {
            const char *quote = query->result[0] == '{' ? "`" : "";
            (void)fprintf(file, "%s%s%s", quote, query->result, quote);
        }
        (void)fprintf(file, "%s%s |\n", query->details == NULL ? "" : ". ",
                      query->details == NULL ? "" : query->details);
    }
}

/* --- Shapes --- */

static void print_shapes(FILE *file)
{
    size_t count;
    const struct schema_shape *shapes = schema_shapes(&count);
    (void)fprintf(file, "| shape | |\n| --- | --- |\n");
    for (size_t i = 0; i < count; i++) {
        (void)fprintf(file, "| %s | ", shapes[i].name);
        for (const char *at = shapes[i].text; *at != '\0'; at++) {
            (void)fprintf(file, "%s%c", *at == '|' ? "\\" : "", *at);
        }
        (void)fprintf(file, " |\n");
    }
}

/* --- Events --- */

static void print_events(FILE *file)
{
    size_t count;
    const struct schema_event *events = schema_events(&count);
    (void)fprintf(file, "| event | fields | when |\n| --- | --- | --- |\n");
    for (size_t i = 0; i < count; i++) {
        (void)fprintf(file, "| `%s` | `", events[i].type);
        print_fields(file, events[i].fields());
        (void)fprintf(file, "` | %s |\n", events[i].when);
    }
}

/* --- Who may do what --- */

/* A column of the table: somebody with just these roles. */
static const struct {
    const char *title;
    role_set held;
} columns[] = {
    {"nobody", ROLE_SET(ROLE_NOBODY)},
    {"revoked", ROLE_SET(ROLE_REVOKED)},
    {"suspended", ROLE_SET(ROLE_SUSPENDED)},
    {"retired", ROLE_SET(ROLE_RETIRED)},
    {"historic", ROLE_SET(ROLE_HISTORIC)},
    {"applicant", ROLE_SET(ROLE_APPLICANT)},
    {"member", ROLES_MEMBERS},
    {"voter", ROLES_MEMBERS | ROLE_SET(ROLE_VOTER)},
    {"expert", ROLES_MEMBERS | ROLE_SET(ROLE_EXPERT)},
    {"author", ROLES_MEMBERS | ROLE_SET(ROLE_AUTHOR)},
    {"chair", ROLES_MEMBERS | ROLE_SET(ROLE_CHAIR)},
};

static void print_head(FILE *file, const char *title)
{
    (void)fprintf(file, "| %s |", title);
    for (size_t i = 0; i < COUNT_OF(columns); i++) {
        (void)fprintf(file, " %s |", columns[i].title);
    }
    (void)fprintf(file, "\n|");
    for (size_t i = 0; i <= COUNT_OF(columns); i++) {
        (void)fprintf(file, " --- |");
    }
    (void)fprintf(file, "\n");
}

static void print_rule(FILE *file, const struct role_rule *rule)
{
    (void)fprintf(file, "| `%s` |", rule->name);
    for (size_t i = 0; i < COUNT_OF(columns); i++) {
        (void)fprintf(file, " %s |",
                      role_allows(rule, columns[i].held, false)  ? "yes"
                      : role_allows(rule, columns[i].held, true) ? "public"
                                                                 : "-");
    }
    (void)fprintf(file, "\n");
}

static void print_roles(FILE *file)
{
    size_t count;
    const struct schema_query *queries = schema_queries(&count);
    print_head(file, "method");
    for (size_t i = 0; i < count; i++) {
        print_rule(file, &queries[i].rule);
    }
    (void)fprintf(file, "\n");
    const struct schema_command *commands = schema_commands(&count);
    print_head(file, "command");
    for (size_t i = 0; i < count; i++) {
        print_rule(file, &commands[i].rule);
    }
}

void protocol_print(FILE *file, const char *table)
{
    static const struct {
        const char *name;
        void (*print)(FILE *file);
    } tables[] = {{"commands", print_commands},
                  {"methods", print_methods},
                  {"shapes", print_shapes},
                  {"events", print_events},
                  {"roles", print_roles}};
    for (size_t i = 0; i < COUNT_OF(tables); i++) {
        if (strcmp(tables[i].name, table) == 0) {
            tables[i].print(file);
        }
    }
}
