/* See arguments.h. */
#include "services/mcp/arguments.h"

#include <inttypes.h>
#include <string.h>

#include "services/mcp/argument_value.h"
#include "common/json/field_schema.h"

bool arguments_has(const char *names, const char *name)
{
    size_t size = strlen(name);
    for (const char *at = names; at != NULL && *at != '\0'; at += strspn(at, " ,")) {
        size_t word = strcspn(at, " ,");
        if (word == size && memcmp(at, name, size) == 0) {
            return true;
        }
        at += word;
    }
    return false;
}

void arguments_add(json_t *properties, const char *name, const char *type, const char *description)
{
    json_t *items = strcmp(type, "array") == 0 ? json_pack("{s:s}", "type", "string") : NULL;
    (void)json_object_set_new(
        properties, name,
        json_pack("{s:s, s:o*, s:s*}", "type", type, "items", items, "description", description));
}

void arguments_add_action(json_t *properties, json_t *required, const char *words)
{
    (void)json_object_set_new(properties, "action", field_schema_words(words));
    (void)json_array_append_new(required, json_string("action"));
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

/* Returns whether a description only repeats the argument's name or its enum: "The new title". */
static bool is_obvious(const char *name, const json_t *property)
{
    const char *text = json_string_value(json_object_get(property, "description"));
    static const char *const openings[] = {"The ", "The new ", "Its ", "Another "};
    for (size_t i = 0; text != NULL && i < sizeof openings / sizeof openings[0]; i++) {
        size_t size = strlen(openings[i]);
        if (strncmp(text, openings[i], size) == 0 && strcmp(text + size, name) == 0) {
            return true;
        }
    }
    return json_object_get(property, "enum") != NULL || strcmp(name, "limit") == 0;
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
        (void)json_object_del(property, "minimum");
        (void)json_object_del(property, "maximum");
        if (is_obvious(name, property)) {
            (void)json_object_del(property, "description");
        } else if (strcmp(name, "after") == 0) {
            (void)json_object_set_new(property, "description", json_string("From `next`"));
        }
    }
    if (json_array_size(json_object_get(schema, "required")) == 0) {
        (void)json_object_del(schema, "required");
    }
    if (json_object_size(json_object_get(schema, "properties")) > 0) {
        /* Leave this keyword out, because the errors of arguments_check list the valid
         * arguments. */
        (void)json_object_del(schema, "additionalProperties");
    }
    return schema;
}

struct param agent_fields(const struct agent *agent, const struct agent_tool *tool,
                          const json_t *arguments)
{
    struct body *body = body_new(agent_scope(agent));
    for (const struct schema_field *field = fields_of(tool->source);
         body != NULL && field->name != NULL; field++) {
        if (arguments_has(tool->fields, field->name)) {
            body_json(body, field->name, json_object_get(arguments, field->name));
        }
    }
    return param_body(body);
}

/* --- Checks --- */

static json_t *read_value(struct answer schema, const json_t *value, const char *name,
                          struct mcp_result *result);

/* Returns the names of an object's members: "id, title, body". */
static const char *list_names(struct answer object)
{
    struct builder names = builder_begin(object.scope);
    const char *name;
    json_t *value;
    json_object_foreach(object.json, name, value)
    {
        builder_add_item(&names, ", ", name);
    }
    return names.text;
}

static json_t *read_object(struct answer schema, json_t *value, struct mcp_result *result)
{
    struct answer properties = answer_field(schema, "properties");
    if (properties.json == NULL) { /* a schema without `properties` accepts any object */
        return value;
    }
    json_t *object = scope_json(schema.scope, json_object());
    const char *name;
    json_t *member;
    json_object_foreach(value, name, member)
    {
        struct answer expected = answer_field(properties, name);
        if (expected.json == NULL) {
            agent_fail(result, "there is no argument `%.64s`; there are: %s", name,
                       list_names(properties));
            return NULL;
        }
        if (!json_is_null(member) &&
            json_object_set(object, name, read_value(expected, member, name, result)) != 0) {
            return NULL;
        }
    }
    answer_foreach (required, schema, "required") {
        name = answer_text(required, "");
        if (json_object_get(object, name) == NULL) {
            agent_fail(result, "`%s` is missing%s", name,
                       answer_format(answer_field(properties, name), "[: {description}]"));
            return NULL;
        }
    }
    return object;
}

static json_t *read_array(struct answer schema, const json_t *value, const char *name,
                          struct mcp_result *result)
{
    json_t *array = scope_json(schema.scope, json_array());
    for (size_t i = 0; i < json_array_size(value); i++) {
        json_t *item =
            read_value(answer_at(schema, "items"), json_array_get(value, i), name, result);
        if (json_array_append(array, item) != 0) {
            return NULL;
        }
    }
    return array;
}

static bool check_enum(struct answer words, const json_t *value, const char *name,
                       struct mcp_result *result)
{
    answer_foreach (word, words, "") {
        if (json_equal(word.json, value) == 1) {
            return true;
        }
    }
    agent_fail(result, "`%s` must be one of: %s", name, answer_format(words, "{:list}"));
    return false;
}

/* Checks that a number or a length is within the limits in the schema. `least_name` and `most_name`
 * are the keywords of the limits, such as "minLength". `what` is a verb for the error message. */
static bool check_range(struct answer schema, json_int_t value, const char *least_name,
                        const char *most_name, const char *what, const char *name,
                        struct mcp_result *result)
{
    bool is_low = answer_has(schema, least_name) && value < answer_i64(schema, least_name);
    bool is_high = answer_has(schema, most_name) && value > answer_i64(schema, most_name);
    if (is_low || is_high) {
        agent_fail(result, "`%s` must %s at %s %" PRId64, name, what, is_low ? "least" : "most",
                   answer_i64(schema, is_low ? least_name : most_name));
    }
    return !is_low && !is_high;
}

/* Checks a converted value by its schema. Does not check the items of an array or the members of an
 * object. */
static bool check_value(struct answer schema, const json_t *value, const char *name,
                        struct mcp_result *result)
{
    const char *type = answer_text(schema, "type");
    struct answer words = answer_field(schema, "enum");
    if (answer_has(schema, "format")) {
        bool is_time = json_is_integer(value) && json_integer_value(value) >= 0;
        if (!is_time) {
            agent_fail(result, "`%s` must be a time such as 2026-12-31T16:00:00Z", name);
        }
        return is_time;
    }
    if (type[0] != '\0' && !argument_has_type(value, type)) {
        agent_fail(result, "`%s` must be of the type %s", name, type);
        return false;
    }
    if (words.json != NULL && !check_enum(words, value, name, result)) {
        return false;
    }
    if (json_is_string(value)) {
        return check_range(schema, (json_int_t)json_string_length(value), "minLength", "maxLength",
                           "have a length of", name, result);
    }
    if (json_is_integer(value)) {
        return check_range(schema, json_integer_value(value), "minimum", "maximum", "be", name,
                           result);
    }
    return !json_is_array(value) || check_range(schema, (json_int_t)json_array_size(value),
                                                "minItems", "maxItems", "have", name, result);
}

/* Converts and checks a value with all that it contains. Returns NULL if it is not valid. */
static json_t *read_value(struct answer schema, const json_t *value, const char *name,
                          struct mcp_result *result)
{
    json_t *converted = scope_json(schema.scope, argument_convert(schema.json, value));
    if (converted == NULL || !check_value(schema, converted, name, result)) {
        return NULL;
    }
    return json_is_object(converted)  ? read_object(schema, converted, result)
           : json_is_array(converted) ? read_array(schema, converted, name, result)
                                      : converted;
}

json_t *arguments_check(struct answer schema, const json_t *arguments, struct mcp_result *result)
{
    return read_value(schema, arguments, "arguments", result);
}
