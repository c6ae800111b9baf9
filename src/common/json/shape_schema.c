/* See shape_schema.h. */
#include "common/json/shape_schema.h"

#include <ctype.h>
#include <stdio.h>

#include "common/json/field_schema.h"
#include "common/schema/shape.h"

#define NAME_BYTES 96u

struct converter {
    json_t *named;
    bool is_input; /* the value is in the body of a command */
    bool as_sent;  /* the value is in an answer, but its defaults are not filled in */
};

static json_t *convert_type(struct converter converter, const struct shape_type *type);

/* --- Building blocks. They take the references to their JSON arguments. --- */

static json_t *with(json_t *schema, const char *keyword, json_t *value)
{
    (void)json_object_set_new(schema, keyword, value);
    return schema;
}

static json_t *with_help(json_t *schema, const char *help)
{
    return help[0] == '\0' ? schema : with(schema, "description", json_string(help));
}

static json_t *of_type(const char *type)
{
    return json_pack("{s:s}", "type", type);
}

static json_t *reference(const char *name)
{
    return json_pack("{s:s+}", "$ref", SHAPE_SCHEMA_PREFIX, name);
}

/* Gives a schema the name `name` + `suffix`, and returns a reference to it. Punctuation in the
 * name becomes underscores. */
static json_t *define(json_t *named, const char *name, const char *suffix, json_t *schema)
{
    char whole[NAME_BYTES];
    int size = snprintf(whole, sizeof whole, "%s%s", name, suffix);
    ASSERT(size > 0 && (size_t)size < sizeof whole);
    for (char *at = whole; *at != '\0'; at++) {
        *at = isalnum((unsigned char)*at) ? *at : '_';
    }
    (void)json_object_set_new(named, whole, schema);
    return reference(whole);
}

static json_t *new_object(void)
{
    return json_pack("{s:s, s:{}, s:[]}", "type", "object", "properties", "required");
}

static void add_property(json_t *object, const char *name, bool required, json_t *schema)
{
    json_t *properties = json_object_get(object, "properties");
    ASSERT(json_object_get(properties, name) == NULL);
    (void)json_object_set_new(properties, name, schema);
    if (required) {
        (void)json_array_append_new(json_object_get(object, "required"), json_string(name));
    }
}

/* Returns the schema of a tuple. Its keyword `items` is redundant beside `prefixItems`, but older
 * tools understand only `items`. */
static json_t *tuple_of(json_t *items)
{
    json_int_t count = (json_int_t)json_array_size(items);
    return json_pack("{s:s, s:O, s:I, s:I, s:{s:o}}", "type", "array", "prefixItems", items,
                     "minItems", count, "maxItems", count, "items", "anyOf", items);
}

/* --- Scalars --- */

static json_t *named_string(json_t *named, const char *name, const char *pattern, const char *help)
{
    return define(
        named, name, "",
        json_pack("{s:s, s:s*, s:s}", "type", "string", "pattern", pattern, "description", help));
}

static json_t *integer_schema(struct converter converter, enum shape_form form)
{
    if (converter.is_input) {
        json_t *schema = of_type("integer");
        return form == SHAPE_SIGNED ? schema : with(schema, "minimum", json_integer(0));
    }
    return form == SHAPE_TIME
               ? named_string(converter.named, "time", "^[0-9]+$",
                              "Milliseconds since 1970, as decimal digits")
               : named_string(converter.named, "integer", "^-?[0-9]+$",
                              "An integer, as decimal digits, because it can exceed 2^53");
}

static json_t *bytes_schema(struct converter converter, size_t size)
{
    json_int_t length = (json_int_t)(converter.is_input ? size : 2 * size);
    json_t *schema =
        converter.is_input
            ? named_string(converter.named, "bytes", NULL, "Bytes, as MessagePack's type bin")
            : named_string(converter.named, "hex", "^([0-9a-f]{2})*$", "Bytes, in hexadecimal");
    return size == 0 ? schema
                     : with(with(schema, "minLength", json_integer(length)), "maxLength",
                            json_integer(length));
}

/* --- Fields of commands, events and plain items (schema.h) --- */

static json_t *named_schema(struct converter converter, const char *name)
{
    const struct shape *shape = shape_named(name);
    converter.as_sent = false;
    if (!converter.is_input && json_object_get(converter.named, name) != NULL) {
        return reference(name);
    }
    return define(converter.named, name, converter.is_input ? "_input" : "",
                  with_help(convert_type(converter, shape->type), shape->help));
}

static json_t *as_sent_schema(struct converter converter, const char *name)
{
    converter.as_sent = true;
    return converter.is_input ? named_schema(converter, name)
                              : define(converter.named, name, "_quoted",
                                       convert_type(converter, shape_named(name)->type));
}

static json_t *convert_plain_field(struct converter converter, const struct schema_field *field)
{
    if (field->type == SCHEMA_BYTES) {
        return bytes_schema(converter, field->min == field->max ? field->min : 0);
    }
    if (field->type == SCHEMA_LIST || field->type == SCHEMA_MAP) {
        ASSERT(!converter.is_input); /* fails if no BODY row in answers/ describes this field */
        return named_schema(converter, field->name);
    }
    if (!converter.is_input && schema_is_number(field->type)) {
        return integer_schema(converter, field->type == SCHEMA_TIME ? SHAPE_TIME : SHAPE_NUMBER);
    }
    bool may_be_empty = !converter.is_input && field->type == SCHEMA_ID;
    return may_be_empty ? of_type("string") : field_schema(field);
}

/* Adds the fields to `object`, and returns it. `own_types`, unless NULL, overrides the types of
 * some fields. */
static json_t *add_plain_fields(struct converter converter, json_t *object,
                                const struct schema_field *fields, const struct shape *own_types)
{
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        const struct shape_field *own = shape_find_field(own_types, field->name);
        json_t *schema = own != NULL ? convert_type(converter, own->type)
                                     : convert_plain_field(converter, field);
        add_property(object, field->name, field->needed == SCHEMA_REQUIRED,
                     with_help(schema, field->type == SCHEMA_WORD ? "" : field->help));
    }
    return object;
}

/* --- Types (shape.h) --- */

/* Adds the fields to `object`, and returns it. */
static json_t *add_fields(struct converter converter, json_t *object, const struct shape_type *type)
{
    if (type->form == SHAPE_NAMED) {
        return add_fields(converter, object, shape_named(type->text)->type);
    }
    if (type->form == SHAPE_PLAIN_ITEM) {
        return add_plain_fields(converter, object,
                                schema_find_query(slice_of_text(type->text))->items(), NULL);
    }
    ASSERT(type->form == SHAPE_OBJECT);
    for (const struct shape_field *field = type->fields; field->type != NULL; field++) {
        if (field->presence == SHAPE_INCLUDED) {
            (void)add_fields(converter, object, field->type);
            continue;
        }
        bool required =
            field->presence == SHAPE_ALWAYS ||
            (field->presence == SHAPE_DEFAULTED && !converter.is_input && !converter.as_sent);
        add_property(object, field->name, required,
                     with_help(convert_type(converter, field->type), field->help));
    }
    return object;
}

/* Returns an array with the schemas of a tuple's items, or of alternatives. */
static json_t *convert_each(struct converter converter, const struct shape_type *type)
{
    json_t *schemas = json_array();
    for (const struct shape_field *field = type->fields; field->type != NULL; field++) {
        json_t *schema = convert_type(converter, field->type);
        (void)json_array_append_new(schemas, field->name[0] == '\0'
                                                 ? schema
                                                 : with(schema, "title", json_string(field->name)));
    }
    return schemas;
}

/* Returns the schema of a command's body within another command, or within an answer. */
static json_t *body_schema(struct converter converter, const char *kind)
{
    const struct schema_command *command = schema_find_command(slice_of_text(kind));
    ASSERT(command != NULL);
    if (converter.is_input) {
        return shape_schema_body(converter.named, command);
    }
    return define(converter.named, kind, "_quoted",
                  add_plain_fields(converter, new_object(), command->fields(),
                                   shape_find(SHAPE_OF_BODY, kind)));
}

static json_t *any_event(json_t *named)
{
    size_t count;
    const struct schema_event *events = schema_events(&count);
    json_t *schemas = json_array();
    for (size_t i = 0; i < count; i++) {
        (void)json_array_append_new(schemas, shape_schema_event(named, &events[i]));
    }
    return json_pack("{s:s, s:o}", "type", "object", "oneOf", schemas);
}

static json_t *empty_result(json_t *named)
{
    return define(named, "empty", "_result", new_object());
}

static json_t *any_result(json_t *named)
{
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    json_t *schemas = json_pack("[o]", empty_result(named));
    for (size_t i = 0; i < count; i++) {
        if (shape_find(SHAPE_OF_RESULT, commands[i].rule.name) != NULL) {
            (void)json_array_append_new(schemas, shape_schema_result(named, &commands[i]));
        }
    }
    return json_pack("{s:s, s:o}", "type", "object", "anyOf", schemas);
}

static json_t *convert_type(struct converter converter, const struct shape_type *type)
{
    switch (type->form) {
    case SHAPE_ID:
    case SHAPE_TEXT:
        return of_type("string");
    case SHAPE_FLAG:
        return of_type("boolean");
    case SHAPE_NUMBER:
    case SHAPE_SIGNED:
    case SHAPE_TIME:
        return integer_schema(converter, type->form);
    case SHAPE_JSON_NUMBER:
        return of_type("integer");
    case SHAPE_BYTES:
        return bytes_schema(converter, type->size);
    case SHAPE_BASE64:
        return named_string(converter.named, "base64", "^[0-9A-Za-z_-]*$",
                            "Bytes, in base64url without padding");
    case SHAPE_WORD:
        return field_schema_words(type->text);
    case SHAPE_NAMED:
        return named_schema(converter, type->text);
    case SHAPE_AS_SENT:
        return as_sent_schema(converter, type->text);
    case SHAPE_NULLABLE:
        return json_pack("{s:[o, o]}", "anyOf", convert_type(converter, type->fields->type),
                         of_type("null"));
    case SHAPE_LIST:
        return with(of_type("array"), "items", convert_type(converter, type->fields->type));
    case SHAPE_BY_KEY:
        return with(of_type("object"), "additionalProperties",
                    convert_type(converter, type->fields->type));
    case SHAPE_TUPLE:
        return tuple_of(convert_each(converter, type));
    case SHAPE_ONE_OF:
        return json_pack("{s:o}", "anyOf", convert_each(converter, type));
    case SHAPE_OBJECT:
    case SHAPE_PLAIN_ITEM:
        return add_fields(converter, new_object(), type);
    case SHAPE_BODY:
        return body_schema(converter, type->text);
    case SHAPE_ANY_EVENT:
        return any_event(converter.named);
    case SHAPE_ANY_RESULT:
        return any_result(converter.named);
    }
    UNREACHABLE("form of a shape");
}

/* --- Answers, events and commands --- */

json_t *shape_schema_named(json_t *named, const char *name)
{
    return named_schema((struct converter){.named = named}, name);
}

json_t *shape_schema_answer(json_t *named, const struct schema_query *query)
{
    const struct shape *shape = shape_find(SHAPE_OF_ANSWER, query->rule.name);
    ASSERT(shape != NULL); /* fails if no ANSWER row in answers/ describes this method */
    const struct shape_field *first = shape->type->fields;
    bool is_only_named = first->presence == SHAPE_INCLUDED && first[1].type == NULL;
    return convert_type((struct converter){.named = named},
                        is_only_named ? first->type : shape->type);
}

json_t *shape_schema_event(json_t *named, const struct schema_event *event)
{
    const struct converter converter = {.named = named};
    json_t *object = with_help(new_object(), event->when);
    add_property(object, "type", true, field_schema_words(event->type));
    (void)add_fields(converter, object, shape_named("event_place")->type);
    return define(named, event->type, "_event",
                  add_plain_fields(converter, object, event->fields(), NULL));
}

json_t *shape_schema_body(json_t *named, const struct schema_command *command)
{
    const char *kind = command->rule.name;
    return define(named, kind, "_body",
                  add_plain_fields((struct converter){.named = named, .is_input = true},
                                   with_help(new_object(), command->summary), command->fields(),
                                   shape_find(SHAPE_OF_BODY, kind)));
}

json_t *shape_schema_result(json_t *named, const struct schema_command *command)
{
    const struct shape *shape = shape_find(SHAPE_OF_RESULT, command->rule.name);
    return shape == NULL ? empty_result(named)
                         : define(named, shape->name, "_result",
                                  convert_type((struct converter){.named = named}, shape->type));
}

static json_t *titled(const char *title, json_t *schema)
{
    return with(schema, "title", json_string(title));
}

static json_t *envelope_schema(json_t *named, const struct schema_command *command)
{
    const struct converter input = {.named = named, .is_input = true};
    return tuple_of(json_pack("[o, o, o, o, o, o, o]",
                              titled("version", with(of_type("integer"), "const", json_integer(1))),
                              titled("cluster", bytes_schema(input, 16)),
                              titled("author", of_type("string")),
                              titled("nonce", bytes_schema(input, 16)),
                              titled("not_after", integer_schema(input, SHAPE_TIME)),
                              titled("kind", field_schema_words(command->rule.name)),
                              titled("body", shape_schema_body(named, command))));
}

json_t *shape_schema_command(json_t *named)
{
    const struct converter input = {.named = named, .is_input = true};
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    json_t *envelopes = json_array();
    for (size_t i = 0; i < count; i++) {
        (void)json_array_append_new(envelopes, envelope_schema(named, &commands[i]));
    }
    json_t *envelope = json_pack(
        "{s:s, s:s, s:o}", "type", "string", "contentMediaType", "application/msgpack",
        "contentSchema", define(named, "envelope", "", json_pack("{s:o}", "oneOf", envelopes)));
    return define(named, "command", "",
                  tuple_of(json_pack("[o, o]", titled("envelope", envelope),
                                     titled("signature", bytes_schema(input, 64)))));
}

const char *shape_schema_reference(const json_t *schema)
{
    const char *target = json_string_value(json_object_get(schema, "$ref"));
    return target == NULL ? NULL : target + strlen(SHAPE_SCHEMA_PREFIX);
}
