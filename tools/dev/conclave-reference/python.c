/* Prints the types of the Python package (conclave/answers.py) from the JSON Schemas of the
 * described answers.
 *
 * Python evaluates these declarations in order, and has no anonymous TypedDict. So each type is
 * printed after those that it uses, and an object within another is named after its field. */
#include <string.h>

#include "common/json/convert.h"
#include "common/json/shape_schema.h"
#include "reference.h"
#include "server/api/openapi.h"
#include "server/api/routes.h"

#define COLUMNS 100u

/* The types that the schemas cannot express. */
static const char head[] =
    "\"\"\"The answers, events and commands of the HTTP API. PROTOCOL.md describes their fields.\n"
    "\n"
    "Written by tools/dev/reference from src/common/schema: do not edit.\n"
    "\"\"\"\n"
    "from collections.abc import Iterator, Mapping\n"
    "from typing import Generic, Literal, NotRequired, Optional, Protocol, TypedDict, TypeVar\n"
    "from typing import Union, overload\n"
    "\n"
    "Result = TypeVar(\"Result\")\n"
    "Params = Mapping[str, object] | None\n"
    "class Reply(TypedDict, Generic[Result]):\n"
    "    code: str\n"
    "    message: str\n"
    "    index: str\n"
    "    position: str\n"
    "    time: str\n"
    "    result: Result\n"
    "    reason: NotRequired[str]\n"
    "    details: NotRequired[dict[str, object]]\n"
    "    command: NotRequired[str]  # added by the client: the signed bytes, in base64url\n";

struct module {
    FILE *file;
    json_t *named;    /* the schemas by name */
    json_t *declared; /* by name in Python: false while it is being printed, and then true */
    json_t *nested;   /* the names of objects within others, by their fields */
};

/* Returns the type of a schema as a new JSON string. `place` names the objects within it. */
static json_t *type_of(struct module *module, const json_t *schema, const char *place);

/* Puts `part` between two texts, and releases it. */
static json_t *wrapped(const char *before, json_t *part, const char *after)
{
    json_t *whole = json_sprintf("%s%s%s", before, json_string_value(part), after);
    json_decref(part);
    return whole;
}

/* Appends `part` to `list`, and releases both. */
static json_t *joined(json_t *list, const char *separator, json_t *part)
{
    json_t *whole = json_sprintf("%s%s%s", json_string_value(list),
                                 json_string_length(list) == 0 ? "" : separator,
                                 json_string_value(part));
    json_decref(list);
    json_decref(part);
    return whole;
}

/* Prints a statement, and breaks its lines after commas. Releases `statement`. */
static void print_statement(FILE *file, json_t *statement)
{
    size_t column = 0;
    for (const char *at = json_string_value(statement); *at != '\0';) {
        const char *comma = strstr(at, ", ");
        size_t size = comma == NULL ? strlen(at) : (size_t)(comma - at) + 1;
        if (column > 0) {
            bool fits = column + 1 + size <= COLUMNS;
            (void)fputs(fits ? " " : "\n    ", file);
            column = fits ? column + 1 : 4;
        }
        (void)fwrite(at, 1, size, file);
        column += size;
        at += comma == NULL ? size : size + 1;
    }
    (void)fputc('\n', file);
    json_decref(statement);
}

static json_t *fields_of(struct module *module, const json_t *object, const char *place)
{
    const char *name;
    const json_t *property;
    json_t *fields = json_string("");
    json_object_foreach(json_object_get(object, "properties"), name, property)
    {
        char word[TYPES_NAME_BYTES];
        types_pascal_case(word, sizeof word, name);
        json_t *inner = json_sprintf("%s_%s", place, word);
        json_t *type = type_of(module, property, json_string_value(inner));
        type = types_is_required(object, name) ? type : wrapped("NotRequired[", type, "]");
        fields = joined(fields, ", ", joined(json_sprintf("\"%s\"", name), ": ", type));
        json_decref(inner);
    }
    return fields;
}

static void print_object(FILE *file, const char *name, const json_t *fields)
{
    print_statement(
        file, json_sprintf("%s = TypedDict(\"%s\", {%s})", name, name, json_string_value(fields)));
}

/* Returns the name of an object within another. Equal objects share one declaration. */
static json_t *nested_object(struct module *module, const json_t *object, const char *place)
{
    json_t *fields = fields_of(module, object, place);
    json_t *name = json_incref(json_object_get(module->nested, json_string_value(fields)));
    if (name == NULL) {
        name = json_string(place);
        for (int i = 2; json_object_get(module->declared, json_string_value(name)) != NULL; i++) {
            json_decref(name);
            name = json_sprintf("%s%d", place, i);
        }
        (void)json_object_set_new(module->declared, json_string_value(name), json_true());
        (void)json_object_set(module->nested, json_string_value(fields), name);
        print_object(module->file, json_string_value(name), fields);
    }
    json_decref(fields);
    return name;
}

/* Prints a named type unless it is printed already, and returns its name. */
static json_t *declare(struct module *module, const char *title, const json_t *schema)
{
    char name[TYPES_NAME_BYTES];
    types_pascal_case(name, sizeof name, title);
    const json_t *state = json_object_get(module->declared, name);
    if (state != NULL) { /* a type that contains itself refers to its name in quotes */
        return json_is_true(state) ? json_string(name) : json_sprintf("\"%s\"", name);
    }
    (void)json_object_set_new(module->declared, name, json_false());
    if (json_object_get(schema, "properties") != NULL && types_alternatives(schema) == NULL) {
        json_t *fields = fields_of(module, schema, name);
        print_object(module->file, name, fields);
        json_decref(fields);
    } else {
        print_statement(module->file,
                        joined(json_sprintf("%s", name), " = ", type_of(module, schema, name)));
    }
    (void)json_object_set_new(module->declared, name, json_true());
    return json_string(name);
}

/* Returns the types of some schemas, or some words in quotes, with commas between them. */
static json_t *list_of(struct module *module, const json_t *items, const char *place)
{
    size_t i;
    const json_t *each;
    json_t *list = json_string("");
    json_array_foreach(items, i, each)
    {
        list = joined(list, ", ",
                      json_is_string(each) ? json_sprintf("\"%s\"", json_string_value(each))
                                           : type_of(module, each, place));
    }
    return list;
}

static json_t *union_of(struct module *module, const json_t *alternatives, const char *place)
{
    const json_t *first = json_array_get(alternatives, 0);
    if (json_is_string(first)) {
        return wrapped("Literal[", list_of(module, alternatives, place), "]");
    }
    if (json_array_size(alternatives) == 2 &&
        strcmp(convert_text(json_array_get(alternatives, 1), "type"), "null") == 0) {
        return wrapped("Optional[", type_of(module, first, place), "]");
    }
    return wrapped("Union[", list_of(module, alternatives, place), "]");
}

static json_t *type_of(struct module *module, const json_t *schema, const char *place)
{
    static const char *const scalars[][2] = {
        {"string", "str"}, {"integer", "int"}, {"boolean", "bool"}, {"null", "None"}};
    const char *reference = shape_schema_reference(schema);
    const json_t *part;
    if (reference != NULL) {
        return strcmp(reference, "bytes") == 0 ? json_string("bytes")
               : strcmp(reference, "reply") == 0
                   ? json_string("Reply[dict[str, object]]")
                   : declare(module, reference, json_object_get(module->named, reference));
    }
    if ((part = types_alternatives(schema)) != NULL) {
        return union_of(module, part, place);
    }
    if ((part = json_object_get(schema, "prefixItems")) != NULL) {
        return wrapped("tuple[", list_of(module, part, place), "]");
    }
    if ((part = json_object_get(schema, "items")) != NULL) {
        return wrapped("list[", type_of(module, part, place), "]");
    }
    if ((part = json_object_get(schema, "additionalProperties")) != NULL) {
        return wrapped("dict[str, ", type_of(module, part, place), "]");
    }
    for (size_t i = 0; i < sizeof scalars / sizeof scalars[0]; i++) {
        if (strcmp(convert_text(schema, "type"), scalars[i][0]) == 0) {
            return json_string(scalars[i][1]);
        }
    }
    return nested_object(module, schema, place);
}

/* Returns the type of a reference to a named schema, and releases the reference. */
static json_t *type_named(struct module *module, json_t *reference)
{
    json_t *type = type_of(module, reference, "");
    json_decref(reference);
    return type;
}

/* Adds a signature to the overloads of a method. Releases `result`. */
static void add_route(json_t *overloads, const char *path, json_t *result)
{
    json_t *signature = json_sprintf("route: Literal[\"%s\"], params: Params = None)", path);
    (void)json_array_append_new(overloads, joined(signature, " -> ", result));
}

static void add_routes(struct module *module, json_t *gets, json_t *lists)
{
    struct route route;
    for (size_t cursor = 0; routes_next(&cursor, &route);) {
        json_t *schema = openapi_answer_schema(module->named, route.query);
        json_t *title = json_sprintf("%s answer", route.query->rule.name);
        json_t *name = declare(module, json_string_value(title), schema);
        const json_t *items = json_object_get(json_object_get(schema, "properties"), "items");
        if (items != NULL) {
            json_t *item =
                type_of(module, json_object_get(items, "items"), json_string_value(name));
            add_route(lists, route.path, wrapped("Iterator[", item, "]"));
        }
        add_route(gets, route.path, name);
        json_decref(title);
        json_decref(schema);
    }
    for (const struct openapi_route *own = openapi_own_routes; own->path != NULL; own++) {
        if (own->shape != NULL) {
            add_route(gets, own->path,
                      type_named(module, shape_schema_named(module->named, own->shape)));
        }
    }
}

static void add_commands(struct module *module, json_t *signs, json_t *submits)
{
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    for (size_t i = 0; i < count; i++) {
        json_t *body = type_named(module, shape_schema_body(module->named, &commands[i]));
        json_t *result = type_named(module, shape_schema_result(module->named, &commands[i]));
        json_t *takes = json_sprintf("kind: Literal[\"%s\"], body: %s) -> ", commands[i].rule.name,
                                     json_string_value(body));
        (void)json_array_append_new(signs, json_sprintf("%sbytes", json_string_value(takes)));
        (void)json_array_append_new(submits, joined(takes, "", wrapped("Reply[", result, "]")));
        json_decref(body);
    }
}

/* Prints the type of a method of the client. Releases `overloads`. */
static void print_method(FILE *file, const char *name, json_t *overloads)
{
    size_t i;
    const json_t *each;
    (void)fprintf(file, "\nclass %s(Protocol):\n", name);
    json_array_foreach(overloads, i, each)
    {
        (void)fprintf(file, "    @overload\n    def __call__(self, %s: ...\n",
                      json_string_value(each));
    }
    json_decref(overloads);
}

void python_print(FILE *file, const char *name)
{
    (void)name;
    struct module module = {file, json_object(), json_object(), json_object()};
    json_t *gets = json_array();
    json_t *lists = json_array();
    json_t *signs = json_array();
    json_t *submits = json_array();
    (void)fputs(head, file);
    add_routes(&module, gets, lists);
    add_commands(&module, signs, submits);
    json_decref(type_named(&module, shape_schema_named(module.named, "event_message")));
    print_method(file, "Get", gets);
    print_method(file, "List", lists);
    print_method(file, "Sign", signs);
    print_method(file, "Submit", submits);
    json_decref(module.named);
    json_decref(module.declared);
    json_decref(module.nested);
}
