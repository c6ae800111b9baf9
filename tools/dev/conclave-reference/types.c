/* Prints the TypeScript types of the client package (src/answers.ts) from the JSON Schemas of the
 * described answers. */
#include <ctype.h>
#include <string.h>

#include "common/json/convert.h"
#include "common/json/field_schema.h"
#include "common/json/shape_schema.h"
#include "common/schema/shape.h"
#include "reference.h"
#include "server/api/openapi.h"
#include "server/api/routes.h"

/* A union with more alternatives than this is printed with one on each line. */
#define ALTERNATIVES_IN_LINE 6u

static void print_type(FILE *file, const json_t *schema, int indent);

const json_t *types_alternatives(const json_t *schema)
{
    const json_t *found = json_object_get(schema, "anyOf");
    found = found != NULL ? found : json_object_get(schema, "oneOf");
    return found != NULL ? found : json_object_get(schema, "enum");
}

/* Returns the white space between a colon or an equals sign and the type. */
static const char *space_before(const json_t *schema)
{
    return json_array_size(types_alternatives(schema)) > ALTERNATIVES_IN_LINE ? "" : " ";
}

void types_pascal_case(char *text, size_t capacity, const char *name)
{
    size_t size = 0;
    for (const char *at = name; *at != '\0' && size + 1 < capacity; at++) {
        if (isalnum((unsigned char)*at)) {
            bool begins_word = at == name || !isalnum((unsigned char)at[-1]);
            text[size++] = (char)(begins_word ? toupper((unsigned char)*at) : *at);
        }
    }
    text[size] = '\0';
}

static void print_name(FILE *file, const char *name)
{
    char text[TYPES_NAME_BYTES];
    types_pascal_case(text, sizeof text, name);
    (void)fputs(text, file);
}

static void print_help(FILE *file, const json_t *schema, int indent)
{
    const char *help = convert_text(schema, "description");
    if (help[0] != '\0') {
        (void)fprintf(file, "%*s/** %s */\n", indent, "", help);
    }
}

bool types_is_required(const json_t *object, const char *name)
{
    size_t i;
    const json_t *each;
    json_array_foreach(json_object_get(object, "required"), i, each)
    {
        if (strcmp(json_string_value(each), name) == 0) {
            return true;
        }
    }
    return false;
}

static void print_object(FILE *file, const json_t *object, int indent)
{
    const char *name;
    const json_t *property;
    json_t *properties = json_object_get(object, "properties");
    if (json_object_size(properties) == 0) {
        (void)fprintf(file, "Record<string, never>");
        return;
    }
    (void)fprintf(file, "{\n");
    json_object_foreach(properties, name, property)
    {
        print_help(file, property, indent + 2);
        const char *quote = strpbrk(name, ".-") != NULL ? "'" : "";
        (void)fprintf(file, "%*s%s%s%s%s:%s", indent + 2, "", quote, name, quote,
                      types_is_required(object, name) ? "" : "?", space_before(property));
        print_type(file, property, indent + 2);
        (void)fprintf(file, ";\n");
    }
    (void)fprintf(file, "%*s}", indent, "");
}

static void print_union(FILE *file, const json_t *alternatives, int indent)
{
    size_t i;
    const json_t *each;
    json_array_foreach(alternatives, i, each)
    {
        if (json_array_size(alternatives) > ALTERNATIVES_IN_LINE) {
            (void)fprintf(file, "\n%*s| ", indent + 2, "");
        } else if (i > 0) {
            (void)fprintf(file, " | ");
        }
        if (json_is_string(each)) {
            (void)fprintf(file, "'%s'", json_string_value(each));
        } else {
            print_type(file, each, indent);
        }
    }
}

static void print_tuple(FILE *file, const json_t *items, int indent)
{
    size_t i;
    const json_t *item;
    json_array_foreach(items, i, item)
    {
        (void)fprintf(file, "%s%s: ", i == 0 ? "[" : ", ", convert_text(item, "title"));
        print_type(file, item, indent);
    }
    (void)fprintf(file, "]");
}

static void print_generic(FILE *file, const char *head, const json_t *argument, int indent)
{
    (void)fprintf(file, "%s", head);
    print_type(file, argument, indent);
    (void)fprintf(file, ">");
}

static void print_type(FILE *file, const json_t *schema, int indent)
{
    const char *type = convert_text(schema, "type");
    const json_t *part;
    if (shape_schema_reference(schema) != NULL) {
        print_name(file, shape_schema_reference(schema));
    } else if ((part = types_alternatives(schema)) != NULL) {
        print_union(file, part, indent);
    } else if ((part = json_object_get(schema, "prefixItems")) != NULL) {
        print_tuple(file, part, indent);
    } else if ((part = json_object_get(schema, "items")) != NULL) {
        print_generic(file, "Array<", part, indent);
    } else if ((part = json_object_get(schema, "additionalProperties")) != NULL) {
        print_generic(file, "Record<string, ", part, indent);
    } else if (strcmp(type, "object") == 0) {
        print_object(file, schema, indent);
    } else {
        (void)fprintf(file, "%s", strcmp(type, "integer") == 0 ? "number" : type);
    }
}

static void print_declaration(FILE *file, const char *name, const char *suffix,
                              const json_t *schema)
{
    (void)fprintf(file, "\n");
    print_help(file, schema, 0);
    (void)fprintf(file, "export type ");
    print_name(file, name);
    (void)fprintf(file, "%s =%s", suffix, space_before(schema));
    if (strcmp(name, "bytes") == 0) {
        (void)fprintf(file, "Uint8Array");
    } else {
        print_type(file, schema, 0);
    }
    (void)fprintf(file, ";\n");
}

/* Prints a member of an interface. Releases `schema`. */
static void print_member(FILE *file, const char *key, json_t *schema)
{
    (void)fprintf(file, "  '%s': ", key);
    print_type(file, schema, 2);
    (void)fprintf(file, ";\n");
    json_decref(schema);
}

static void print_paths(FILE *file, json_t *named)
{
    struct route route;
    (void)fprintf(file, "\n/** The answers by their path below /api/v1/. */\n"
                        "export interface Paths {\n");
    for (size_t cursor = 0; routes_next(&cursor, &route);) {
        (void)fprintf(file, "  '%s': ", route.path);
        print_name(file, route.query->rule.name);
        (void)fprintf(file, "Answer;\n");
    }
    for (const struct openapi_route *own = openapi_own_routes; own->path != NULL; own++) {
        if (own->shape != NULL) {
            print_member(file, own->path, shape_schema_named(named, own->shape));
        }
    }
    (void)fprintf(file, "}\n");
}

static void print_parameter(FILE *file, const char *name, bool is_needed, const char *help)
{
    if (help != NULL && help[0] != '\0') {
        (void)fprintf(file, "    /** %s */\n", help);
    }
    (void)fprintf(file, "    %s%s:", name, is_needed ? "" : "?");
}

/* A parameter that is a number may also be an integer of an answer, which is a string. */
static void print_fields(FILE *file, const struct route *route)
{
    for (const struct schema_field *field = route->query->fields(); field->name != NULL; field++) {
        json_t *schema = field_schema(field);
        print_parameter(file, field->name,
                        routes_in_path(route, field) || field->needed == SCHEMA_REQUIRED,
                        field->type == SCHEMA_WORD ? NULL : field->help);
        (void)fprintf(file, "%s", space_before(schema));
        print_type(file, schema, 4);
        (void)fprintf(file, "%s;\n", schema_is_number(field->type) ? " | Integer" : "");
        json_decref(schema);
    }
}

static void print_queries(FILE *file)
{
    struct route route;
    (void)fprintf(file, "\n/** The parameters of each path, besides `words` and `language`. */\n"
                        "export interface Queries {\n");
    for (size_t cursor = 0; routes_next(&cursor, &route);) {
        (void)fprintf(file, "  '%s': {\n", route.path);
        print_fields(file, &route);
        (void)fprintf(file, "  };\n");
    }
    for (const struct openapi_route *own = openapi_own_routes; own->path != NULL; own++) {
        if (own->shape == NULL) {
            continue;
        }
        (void)fprintf(file, "  '%s': {\n", own->path);
        for (const struct openapi_parameter *each = own->parameters; each->name != NULL; each++) {
            print_parameter(file, each->name, each->required, each->help);
            (void)fprintf(file, " string;\n");
        }
        (void)fprintf(file, "  };\n");
    }
    (void)fprintf(file, "}\n");
}

static void print_commands(FILE *file, json_t *named, const char *head,
                           json_t *(*schema_of)(json_t *, const struct schema_command *))
{
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    (void)fprintf(file, "\n%s {\n", head);
    for (size_t i = 0; i < count; i++) {
        print_member(file, commands[i].rule.name, schema_of(named, &commands[i]));
    }
    (void)fprintf(file, "}\n");
}

static void print_answers(FILE *file, json_t *named)
{
    size_t count;
    const struct schema_query *queries = schema_queries(&count);
    for (size_t i = 0; i < count; i++) {
        if (queries[i].path != NULL) {
            json_t *schema = openapi_answer_schema(named, &queries[i]);
            print_declaration(file, queries[i].rule.name, "Answer", schema);
            json_decref(schema);
        }
    }
}

void types_print(FILE *file, const char *name)
{
    json_t *named = json_object();
    const struct shape *shape;
    const json_t *schema;
    (void)fprintf(file, "// The answers, events and commands of the HTTP API.\n"
                        "// Written by tools/dev/reference from src/common/schema: do not edit.\n");
    print_paths(file, named);
    print_queries(file);
    print_commands(file, named, "/** The bodies of commands by kind. */\nexport interface Bodies",
                   shape_schema_body);
    print_commands(file, named, "/** The results of commands by kind. */\nexport interface Results",
                   shape_schema_result);
    print_answers(file, named);
    for (size_t i = 0; (shape = shape_get(i)) != NULL; i++) {
        /* Also name the shapes that answers only embed, and never refer to by name. */
        char input[96];
        (void)snprintf(input, sizeof input, "%s_input", shape->name);
        if ((shape->kind == SHAPE_OF_VALUE || shape->kind == SHAPE_OF_GATEWAY) &&
            json_object_get(named, input) == NULL) {
            json_decref(shape_schema_named(named, shape->name));
        }
    }
    json_object_foreach(named, name, schema)
    {
        print_declaration(file, name, "", schema);
    }
    json_decref(named);
}
