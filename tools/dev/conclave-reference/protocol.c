/* Prints the generated sections of docs/reference/PROTOCOL.md, in Markdown. */
#include "common/base/numbers.h"
#include "reference.h"

#include <inttypes.h>
#include <string.h>

#include "common/schema/schema.h"
#include "common/schema/shape.h"

#define PATH_BYTES 64u
#define OR         "\\|" /* an escaped `|`, which does not end a Markdown table cell */

/* --- Types --- */

/* Returns whether a field is one that only the HTTP API adds. */
static bool is_of_gateway(const struct shape_field *field)
{
    return field->type->form == SHAPE_NAMED &&
           shape_named(field->type->text)->kind == SHAPE_OF_GATEWAY;
}

/* Returns whether PROTOCOL.md explains a shape once in its prose, instead of in each table that
 * includes it. */
static bool is_common(const char *name)
{
    return strcmp(name, "state_index") == 0 || strcmp(name, "applied_index") == 0;
}

/* Prints "open, closed or cancelled" as "open"|"closed"|"cancelled". */
static void print_words(FILE *file, const char *words)
{
    (void)fputc('"', file);
    while (*words != '\0') {
        size_t skip = strncmp(words, ", ", 2) == 0 ? 2 : strncmp(words, " or ", 4) == 0 ? 4 : 0;
        (void)(skip > 0 ? fputs("\"" OR "\"", file) : fputc(*words, file));
        words += skip > 0 ? skip : 1;
    }
    (void)fputc('"', file);
}

static void print_type(FILE *file, const struct shape_type *type);

/* Prints the fields of a type between `open` and `close`, each with its name if it has one. */
static void print_inline(FILE *file, const struct shape_type *type, const char *open,
                         const char *separator, const char *close)
{
    (void)fputs(open, file);
    for (const struct shape_field *field = type->fields; field->type != NULL; field++) {
        (void)fputs(field == type->fields ? "" : separator, file);
        if (field->presence == SHAPE_INCLUDED) {
            (void)fputs("...", file);
        } else if (field->name[0] != '\0') {
            (void)fprintf(file, "%s%s: ", field->name, field->presence == SHAPE_ALWAYS ? "" : "?");
        }
        print_type(file, field->type);
    }
    (void)fputs(close, file);
}

/* Returns whether each field of an object gets its own table row, which is the case if any of them
 * has a help text. */
static bool has_rows(const struct shape_type *type)
{
    const struct shape_field *field = type->form == SHAPE_OBJECT ? type->fields : NULL;
    while (field != NULL && field->type != NULL && field->help[0] == '\0') {
        field++;
    }
    return field != NULL && field->type != NULL;
}

static void print_type(FILE *file, const struct shape_type *type)
{
    static const char *const names[] = {
        [SHAPE_ID] = "id",           [SHAPE_TEXT] = "str",       [SHAPE_FLAG] = "bool",
        [SHAPE_NUMBER] = "uint",     [SHAPE_SIGNED] = "int",     [SHAPE_TIME] = "ms",
        [SHAPE_JSON_NUMBER] = "int", [SHAPE_BYTES] = "bin",      [SHAPE_BASE64] = "bin",
        [SHAPE_OBJECT] = "map",      [SHAPE_PLAIN_ITEM] = "map", [SHAPE_ANY_EVENT] = "map",
        [SHAPE_ANY_RESULT] = "map"};
    if (type->form == SHAPE_WORD) {
        print_words(file, type->text);
    } else if (type->form == SHAPE_NAMED || type->form == SHAPE_AS_SENT) {
        (void)fprintf(file, "[%s](#%s-shape)", type->text, type->text);
    } else if (type->form == SHAPE_BODY) {
        (void)fputs("its body", file);
    } else if (type->form == SHAPE_NULLABLE) {
        print_inline(file, type, "", "", OR "nil");
    } else if (type->form == SHAPE_LIST || type->form == SHAPE_TUPLE) {
        print_inline(file, type, "[", ", ", "]");
    } else if (type->form == SHAPE_BY_KEY) {
        print_inline(file, type, "{str: ", "", "}");
    } else if (type->form == SHAPE_ONE_OF) {
        print_inline(file, type, "", OR, "");
    } else if (type->form == SHAPE_OBJECT && type->fields[0].presence == SHAPE_INCLUDED &&
               type->fields[1].type == NULL) {
        print_type(file, type->fields->type);
    } else if (type->form == SHAPE_OBJECT && !has_rows(type)) {
        print_inline(file, type, "{", ", ", "}");
    } else if (type->size > 0) {
        (void)fprintf(file, "bin %zu", type->size);
    } else {
        (void)fputs(names[type->form], file);
    }
}

/* Prints the type of a field of schema.h. `own_types` has the types of some fields, or is NULL. */
static void print_plain_type(FILE *file, const struct schema_field *field,
                             const struct shape *own_types)
{
    const struct shape_field *own = shape_find_field(own_types, field->name);
    if (own != NULL) {
        print_type(file, own->type);
    } else if (field->type == SCHEMA_WORD) {
        print_words(file, field->help);
    } else if ((field->type == SCHEMA_LIST || field->type == SCHEMA_MAP) &&
               shape_find(SHAPE_OF_VALUE, field->name) != NULL) {
        (void)fprintf(file, "[%s](#%s-shape)", field->name, field->name);
    } else if (field->type == SCHEMA_NUMBER && field->max > 0) {
        (void)fprintf(file, "%" PRIu64 "..%" PRIu64, field->min, field->max);
    } else if (field->type == SCHEMA_BYTES && field->min > 0 && field->min == field->max) {
        (void)fprintf(file, "bin %" PRIu64, field->min);
    } else {
        (void)fputs(schema_type_notation(field->type), file);
    }
}

/* --- Tables --- */

static void print_head(FILE *file, const char *title)
{
    (void)fprintf(file, "\n|%s|type|note|\n|-|-|-|\n", title);
}

/* Returns whether a field's help, which is written for the command line, adds nothing to its name
 * and type here: "The poll", "The member's id". */
static bool is_obvious(const struct schema_field *field)
{
    const char *last_word = strrchr(field->help, ' ');
    size_t words = 1;
    for (const char *at = field->help; *at != '\0'; at++) {
        words += *at == ' ';
    }
    if (field->type == SCHEMA_WORD || strcmp(field->name, "limit") == 0) {
        return true;
    }
    return words > 1 && words <= 3 && strncmp(field->help, "Only ", 5) != 0 &&
           strcmp(last_word + 1, field->name) == 0;
}

static void print_plain_rows(FILE *file, const struct schema_field *fields,
                             const struct shape *own_types)
{
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        (void)fprintf(file, "|`%s%s`|", field->name, field->needed == SCHEMA_OPTIONAL ? "?" : "");
        print_plain_type(file, field, own_types);
        (void)fprintf(file, "|%s|\n", is_obvious(field) ? "" : field->help);
    }
}

/* Prints a row for each field of an object. `prefix` is the path of a nested one: "veto.". */
static void print_rows(FILE *file, const struct shape_type *object, const char *prefix)
{
    for (const struct shape_field *field = object->fields; field->type != NULL; field++) {
        const struct shape_type *type = field->type;
        bool is_included = field->presence == SHAPE_INCLUDED;
        if (type->form == SHAPE_PLAIN_ITEM) {
            print_plain_rows(file, schema_find_query(slice_of_text(type->text))->items(), NULL);
            continue;
        }
        if (is_of_gateway(field) || (is_included && is_common(type->text))) {
            continue;
        }
        (void)(is_included ? fputs("|...|", file)
                           : fprintf(file, "|`%s%s%s`|", prefix, field->name,
                                     field->presence == SHAPE_ALWAYS ? "" : "?"));
        print_type(file, type);
        (void)fprintf(file, "|%s|\n", field->help);
        type = type->form == SHAPE_NULLABLE ? type->fields->type : type;
        if (has_rows(type)) {
            char path[PATH_BYTES];
            (void)snprintf(path, sizeof path, "%s%s.", prefix, field->name);
            print_rows(file, type, path);
        }
    }
}

static void print_paragraph(FILE *file, const char *text)
{
    if (text != NULL && text[0] != '\0') {
        (void)fprintf(file, "\n%s\n", text);
    }
}

/* --- Commands and methods --- */

static const struct {
    role_set roles;
    const char *name;
} groups[] = {
    {ROLES_ALL, "anybody"},
    {ROLES_READERS, "readers"},
    {ROLES_KEY_HOLDERS, "key holders"},
    {ROLES_CONTRIBUTORS, "contributors"},
    {ROLES_MEMBERS, "members"},
    {ROLES_VOTERS, "voters"},
    {ROLES_EDITORS, "editors"},
    {ROLES_CHAIRS, "chairs"},
    {ROLES_TRUSTEES, "trustees"},
    {ROLES_REPLAYERS,
     "members, applicants of the kind `service`, trustees, nodes and their readers"},
    {ROLES_INSIDERS, "members, trustees, nodes and their readers"},
    {ROLES_NODES, "nodes"},
    {ROLES_HOSTS, "the readers of nodes"},
    {ROLES_HOSTS | ROLES_TRUSTEES, "the readers of nodes, and trustees"},
    {ROLES_NODE_KEY, "the node or token whose key is `by`"},
    {ROLES_NAMED_KEY, "the holder of the key `by`"},
};

static void print_permission(FILE *file, role_set roles)
{
    for (size_t i = 0; i < COUNT_OF(groups); i++) {
        if (groups[i].roles == roles) {
            (void)fprintf(file, "For %s.", groups[i].name);
            return;
        }
    }
    ASSERT(roles == ROLES_NONE);
    (void)fprintf(file, "For nobody.");
}

static void print_commands(FILE *file)
{
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    for (const struct schema_command *command = commands; command < commands + count; command++) {
        const char *kind = command->rule.name;
        const struct shape *result = shape_find(SHAPE_OF_RESULT, kind);
        (void)fprintf(file, "\n#### `%s`\n\n%s. ", kind, command->summary);
        print_permission(file, command->rule.allowed);
        if (command->since > STATE_VERSION_2) {
            (void)fprintf(file, " Version %" PRIu32 ".", command->since);
        }
        (void)fputc('\n', file);
        print_paragraph(file, command->details);
        print_head(file, "field");
        print_plain_rows(file, command->fields(), shape_find(SHAPE_OF_BODY, kind));
        if (result != NULL) {
            print_rows(file, result->type, "result.");
        }
    }
    (void)fputc('\n', file);
}

/* Prints an answer in one line if it is just a named shape or a page, and otherwise as a table. */
static void print_answer(FILE *file, const struct shape_type *answer)
{
    const struct shape_field *first = answer->fields;
    first += first->presence == SHAPE_INCLUDED && is_common(first->type->text);
    if (first->type == NULL) {
        return;
    }
    bool is_shape = first->presence == SHAPE_INCLUDED && first[1].type == NULL;
    bool is_page = strcmp(first->name, "items") == 0 && first[1].presence == SHAPE_INCLUDED &&
                   first[2].type == NULL;
    if (is_shape || is_page) {
        (void)fputs(is_page ? "\nPages of " : "\nAnswer: ", file);
        print_type(file, is_page ? first->type->fields->type : first->type);
        (void)fputs(".\n", file);
    } else {
        print_head(file, "answer");
        print_rows(file, answer, "");
    }
}

static void print_methods(FILE *file)
{
    size_t count;
    const struct schema_query *queries = schema_queries(&count);
    for (const struct schema_query *query = queries; query < queries + count; query++) {
        (void)fprintf(file, "\n#### `%s`\n", query->rule.name);
        if (query->rule.allowed != ROLES_READERS) {
            (void)fputc('\n', file);
            print_permission(file, query->rule.allowed);
            (void)fputc('\n', file);
        }
        print_paragraph(file, query->details);
        if (schema_count(query->fields()) > 0) {
            print_head(file, "param");
            print_plain_rows(file, query->fields(), NULL);
        }
        print_answer(file, shape_find(SHAPE_OF_ANSWER, query->rule.name)->type);
    }
    (void)fputc('\n', file);
}

/* --- Shapes and events --- */

static void print_shapes(FILE *file)
{
    const struct shape *shape;
    for (size_t i = 0; (shape = shape_get(i)) != NULL; i++) {
        if (shape->kind != SHAPE_OF_VALUE || is_common(shape->name)) {
            continue;
        }
        (void)fprintf(file, "\n#### `%s` shape\n", shape->name);
        print_paragraph(file, shape->help);
        if (shape->type->form == SHAPE_OBJECT) {
            print_head(file, "field");
            print_rows(file, shape->type, "");
        } else if (shape->type->form != SHAPE_ANY_EVENT) {
            (void)fputc('\n', file);
            print_type(file, shape->type);
            (void)fputc('\n', file);
        }
    }
    (void)fputc('\n', file);
}

static void print_events(FILE *file)
{
    size_t count;
    const struct schema_event *events = schema_events(&count);
    (void)fprintf(file, "|type|fields|when|\n|-|-|-|\n");
    for (size_t i = 0; i < count; i++) {
        const struct schema_field *fields = events[i].fields();
        (void)fprintf(file, "|`%s`|", events[i].type);
        for (const struct schema_field *field = fields; field->name != NULL; field++) {
            (void)fprintf(file, "%s%s: ", field == fields ? "" : ", ", field->name);
            print_plain_type(file, field, NULL);
        }
        (void)fprintf(file, "|%s|\n", events[i].when);
    }
}

/* --- Who may do what --- */

/* The columns of the table of roles. Each stands for a member with exactly these roles. */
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
    {"trustee in service", ROLES_TRUSTEES},
};

static void print_roles(FILE *file)
{
    (void)fprintf(file, "|for|");
    for (size_t i = 0; i < COUNT_OF(columns); i++) {
        (void)fprintf(file, "%s|", columns[i].title);
    }
    (void)fprintf(file, "\n|");
    for (size_t i = 0; i <= COUNT_OF(columns); i++) {
        (void)fprintf(file, "-|");
    }
    for (size_t group = 0; group < COUNT_OF(groups); group++) {
        const role_set roles = groups[group].roles;
        const struct role_rule rule = {"", roles, roles == ROLES_READERS ? ROLES_ALL : roles};
        (void)fprintf(file, "\n|%s|", groups[group].name);
        for (size_t i = 0; i < COUNT_OF(columns); i++) {
            (void)fprintf(file, "%s|",
                          role_allows(&rule, columns[i].held, false)  ? "yes"
                          : role_allows(&rule, columns[i].held, true) ? "public"
                                                                      : "-");
        }
    }
    (void)fprintf(file, "\n");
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
