/* See arguments.h. */
#include "agents/arguments.h"

#include <inttypes.h>
#include <string.h>

#include "agents/argument_value.h"
#include "common/json/field_schema.h"

bool arguments_has(const char *names, const char *name)
{
    size_t size = strlen(name);
    for (const char *at = names; at != NULL && *at != '\0'; at += strspn(at, " ")) {
        size_t word = strcspn(at, " ");
        if (word == size && memcmp(at, name, size) == 0) {
            return true;
        }
        at += word;
    }
    return false;
}

/* Returns the fields of a query or command. */
static const struct schema_field *fields_of(const char *source)
{
    const struct schema_query *query = schema_find_query(slice_of_text(source));
    const struct schema_command *command = schema_find_command(slice_of_text(source));
    ASSERT(query != NULL || command != NULL);
    return query != NULL ? query->fields() : command->fields();
}

json_t *arguments_schema(const struct agent_tool *tool)
{
    json_t *properties = json_object();
    json_t *required = json_array();
    for (const struct schema_field *field = tool->source == NULL ? NULL : fields_of(tool->source);
         field != NULL && field->name != NULL; field++) {
        if (!arguments_has(tool->fields, field->name)) {
            continue;
        }
        json_t *schema = field->type == SCHEMA_TIME
                             ? json_pack("{s:s, s:s}", "type", "string", "format", "date-time")
                             : field_schema(field);
        (void)json_object_set_new(schema, "description", json_string(field->help));
        (void)json_object_set_new(properties, field->name, schema);
        if (field->needed == SCHEMA_REQUIRED) {
            (void)json_array_append_new(required, json_string(field->name));
        }
    }
    if (tool->add_arguments != NULL) {
        tool->add_arguments(properties, required);
    }
    return json_pack("{s:s, s:o, s:o, s:b}", "type", "object", "properties", properties, "required",
                     required, "additionalProperties", 0);
}

/* Sets the type `string` where a schema permits values of any type, because some clients accept
 * only schemas with a type. */
static void add_missing_types(json_t *schema)
{
    const char *name;
    json_t *property;
    json_object_foreach(json_object_get(schema, "properties"), name, property)
    {
        add_missing_types(property);
        add_missing_types(json_object_get(property, "items"));
        if (json_object_get(property, "type") == NULL) {
            (void)json_object_set_new(property, "type", json_string("string"));
        }
    }
}

json_t *arguments_short_schema(const struct agent_tool *tool)
{
    json_t *schema = arguments_schema(tool);
    const char *name;
    json_t *property;
    add_missing_types(schema);
    json_object_foreach(json_object_get(schema, "properties"), name, property)
    {
        (void)json_object_del(property, "minLength");
        (void)json_object_del(property, "maxLength");
        if (json_object_get(property, "enum") != NULL) {
            (void)json_object_del(property, "description"); /* it only repeats the enum */
        }
    }
    if (json_array_size(json_object_get(schema, "required")) == 0) {
        (void)json_object_del(schema, "required");
    }
    if (json_object_size(json_object_get(schema, "properties")) > 0) {
        /* The model does not need it, because the errors of arguments_take list the arguments. */
        (void)json_object_del(schema, "additionalProperties");
    }
    return schema;
}

void agent_write_fields(const struct agent_tool *tool, const json_t *arguments, struct body *params)
{
    for (const struct schema_field *field = fields_of(tool->source); field->name != NULL; field++) {
        if (arguments_has(tool->fields, field->name)) {
            body_json(params, field->name, json_object_get(arguments, field->name));
        }
    }
}

/* --- Checks --- */

/* Writes an error message to `problem`. Returns false. */
__attribute__((format(printf, 2, 3))) static bool wrong(char problem[MCP_PROBLEM_BYTES],
                                                        const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(problem, MCP_PROBLEM_BYTES, format, arguments);
    va_end(arguments);
    return false;
}

static json_t *take_value(const json_t *schema, const json_t *value, const char *name,
                          char problem[MCP_PROBLEM_BYTES]);

/* Writes the names of an object's members to `list`: "id, title, body". */
static void list_names(const json_t *object, char list[512])
{
    const char *name;
    json_t *value;
    list[0] = '\0';
    json_object_foreach((json_t *)(uintptr_t)object, name, value)
    {
        size_t used = strlen(list);
        (void)snprintf(list + used, 512 - used, "%s%s", used == 0 ? "" : ", ", name);
    }
}

static json_t *take_object(const json_t *schema, const json_t *value,
                           char problem[MCP_PROBLEM_BYTES])
{
    const json_t *properties = json_object_get(schema, "properties");
    const json_t *required = json_object_get(schema, "required");
    json_t *taken = json_object();
    const char *name;
    json_t *member;
    if (properties == NULL) { /* the schema permits any value */
        json_decref(taken);
        return json_incref((json_t *)(uintptr_t)value);
    }
    json_object_foreach((json_t *)(uintptr_t)value, name, member)
    {
        const json_t *expected = json_object_get(properties, name);
        json_t *one = NULL;
        if (expected == NULL) {
            char list[512];
            list_names(properties, list);
            (void)wrong(problem, "there is no argument `%.64s`; there are: %s", name, list);
        } else if (json_is_null(member)) {
            continue;
        } else {
            one = take_value(expected, member, name, problem);
        }
        if (one == NULL) {
            json_decref(taken);
            return NULL;
        }
        (void)json_object_set_new(taken, name, one);
    }
    for (size_t i = 0; i < json_array_size(required); i++) {
        name = json_string_value(json_array_get(required, i));
        if (json_object_get(taken, name) == NULL) {
            const json_t *about = json_object_get(json_object_get(properties, name), "description");
            (void)wrong(problem, "`%s` is missing%s%s", name, about == NULL ? "" : ": ",
                        about == NULL ? "" : json_string_value(about));
            json_decref(taken);
            return NULL;
        }
    }
    return taken;
}

static json_t *take_array(const json_t *schema, const json_t *value, const char *name,
                          char problem[MCP_PROBLEM_BYTES])
{
    json_t *taken = json_array();
    for (size_t i = 0; i < json_array_size(value); i++) {
        json_t *one =
            take_value(json_object_get(schema, "items"), json_array_get(value, i), name, problem);
        if (one == NULL) {
            json_decref(taken);
            return NULL;
        }
        (void)json_array_append_new(taken, one);
    }
    return taken;
}

static bool check_enum(const json_t *words, const json_t *value, const char *name,
                       char problem[MCP_PROBLEM_BYTES])
{
    char list[512] = "";
    for (size_t i = 0; i < json_array_size(words); i++) {
        const json_t *word = json_array_get(words, i);
        if (json_equal(word, value) == 1) {
            return true;
        }
        size_t used = strlen(list);
        (void)snprintf(list + used, sizeof list - used, "%s%s", i == 0 ? "" : ", ",
                       json_string_value(word));
    }
    return wrong(problem, "`%s` must be one of: %s", name, list);
}

/* Checks that a number or a length is within the limits in the schema. `least_name` and `most_name`
 * are the keywords of the limits, such as "minLength". `what` is a verb for the error message. */
static bool check_range(const json_t *schema, json_int_t value, const char *least_name,
                        const char *most_name, const char *what, const char *name,
                        char problem[MCP_PROBLEM_BYTES])
{
    const json_t *least = json_object_get(schema, least_name);
    const json_t *most = json_object_get(schema, most_name);
    if (least != NULL && value < json_integer_value(least)) {
        return wrong(problem, "`%s` must %s at least %" JSON_INTEGER_FORMAT, name, what,
                     json_integer_value(least));
    }
    if (most != NULL && value > json_integer_value(most)) {
        return wrong(problem, "`%s` must %s at most %" JSON_INTEGER_FORMAT, name, what,
                     json_integer_value(most));
    }
    return true;
}

/* Checks a converted value by its schema. Does not check the items of an array or the members of an
 * object. */
static bool check_value(const json_t *schema, const json_t *value, const char *name,
                        char problem[MCP_PROBLEM_BYTES])
{
    const char *type = json_string_value(json_object_get(schema, "type"));
    const json_t *words = json_object_get(schema, "enum");
    if (json_object_get(schema, "format") != NULL) {
        return json_is_integer(value) && json_integer_value(value) >= 0
                   ? true
                   : wrong(problem, "`%s` must be a time such as 2026-12-31T16:00:00Z", name);
    }
    if (type != NULL && !argument_has_type(value, type)) {
        return wrong(problem, "`%s` must be of the type %s", name, type);
    }
    if (words != NULL && !check_enum(words, value, name, problem)) {
        return false;
    }
    if (json_is_string(value)) {
        return check_range(schema, (json_int_t)json_string_length(value), "minLength", "maxLength",
                           "have a length of", name, problem);
    }
    if (json_is_integer(value)) {
        return check_range(schema, json_integer_value(value), "minimum", "maximum", "be", name,
                           problem);
    }
    return !json_is_array(value) || check_range(schema, (json_int_t)json_array_size(value),
                                                "minItems", "maxItems", "have", name, problem);
}

/* Converts and checks a value with all that it contains. Returns NULL if it is not valid. */
static json_t *take_value(const json_t *schema, const json_t *value, const char *name,
                          char problem[MCP_PROBLEM_BYTES])
{
    json_t *converted = argument_convert(schema, value);
    json_t *taken = NULL;
    if (!check_value(schema, converted, name, problem)) {
        taken = NULL;
    } else if (json_is_object(converted)) {
        taken = take_object(schema, converted, problem);
    } else if (json_is_array(converted)) {
        taken = take_array(schema, converted, name, problem);
    } else {
        taken = json_incref(converted);
    }
    json_decref(converted);
    return taken;
}

json_t *arguments_take(const json_t *schema, const json_t *arguments,
                       char problem[MCP_PROBLEM_BYTES])
{
    return take_value(schema, arguments, "arguments", problem);
}
