/* See shape_check.h. It reads the JSON Schemas of the descriptions, as OpenAPI has them. */
#include "support/shape_check.h"

#include <stdio.h>

#include "common/json/shape_schema.h"
#include "proof/audit/value.h"

/* The schemas, which are made once and never freed. All but `named` are by method, type or kind. */
static struct {
    json_t *named, *answers, *events, *bodies, *results, *stored_reply;
} schemas;

static char problem[1024];

static void make_schemas(void)
{
    size_t count;
    if (schemas.named != NULL) {
        return;
    }
    json_t *named = schemas.named = json_object();
    schemas.answers = json_object();
    schemas.events = json_object();
    schemas.bodies = json_object();
    schemas.results = json_object();
    const struct schema_query *queries = schema_queries(&count);
    for (size_t i = 0; i < count; i++) {
        (void)json_object_set_new(schemas.answers, queries[i].rule.name,
                                  shape_schema_answer(named, &queries[i]));
    }
    const struct schema_event *events = schema_events(&count);
    for (size_t i = 0; i < count; i++) {
        (void)json_object_set_new(schemas.events, events[i].type,
                                  shape_schema_event(named, &events[i]));
    }
    const struct schema_command *commands = schema_commands(&count);
    for (size_t i = 0; i < count; i++) {
        const char *kind = commands[i].rule.name;
        (void)json_object_set_new(schemas.bodies, kind, shape_schema_body(named, &commands[i]));
        (void)json_object_set_new(schemas.results, kind, shape_schema_result(named, &commands[i]));
    }
    /* The state stores a refusal without `message`. The node that answers adds it. */
    schemas.stored_reply = json_deep_copy(json_object_get(named, "reply"));
    json_t *required = json_object_get(schemas.stored_reply, "required");
    ASSERT(strcmp(json_string_value(json_array_get(required, 1)), "message") == 0);
    (void)json_array_remove(required, 1);
}

static bool differs(const char *what)
{
    (void)snprintf(problem, sizeof problem, ": %s", what);
    return false;
}

/* Puts a step of the path in front of the problem. */
static bool differs_in(struct slice step)
{
    char whole[sizeof problem];
    (void)snprintf(whole, sizeof whole, ".%.*s%.900s", (int)(step.size < 80 ? step.size : 80),
                   (const char *)step.data, problem);
    memcpy(problem, whole, sizeof problem);
    return false;
}

static const json_t *get(const json_t *object, struct slice key)
{
    return json_object_getn(object, (const char *)key.data, key.size);
}

static struct slice text_of(const msgpack_object *value)
{
    return value != NULL && value->type == MSGPACK_OBJECT_STR
               ? slice_of(value->via.str.ptr, value->via.str.size)
               : slice_of_text("");
}

static bool fits(const json_t *schema, const msgpack_object *value);

static bool fits_map(const json_t *schema, const msgpack_object *map)
{
    const json_t *properties = json_object_get(schema, "properties");
    size_t i;
    const json_t *name;
    if (map->type != MSGPACK_OBJECT_MAP) {
        return differs("is no map");
    }
    for (i = 0; i < map->via.map.size; i++) {
        struct slice key = text_of(&map->via.map.ptr[i].key);
        const json_t *described = properties != NULL
                                      ? get(properties, key)
                                      : json_object_get(schema, "additionalProperties");
        if (!(described == NULL ? differs("is not described")
                                : fits(described, &map->via.map.ptr[i].val))) {
            return differs_in(key);
        }
    }
    json_array_foreach(json_object_get(schema, "required"), i, name)
    {
        if (value_get(map, json_string_value(name)) == NULL) {
            (void)differs("is missing");
            return differs_in(slice_of_text(json_string_value(name)));
        }
    }
    return true;
}

static bool fits_array(const json_t *schema, const msgpack_object *array)
{
    const json_t *tuple = json_object_get(schema, "prefixItems");
    if (array->type != MSGPACK_OBJECT_ARRAY) {
        return differs("is no array");
    }
    if (tuple != NULL && json_array_size(tuple) != array->via.array.size) {
        return differs("has another number of items");
    }
    for (size_t i = 0; i < array->via.array.size; i++) {
        const json_t *item = tuple != NULL ? json_array_get(tuple, i)
                                           : json_object_get(schema, "items");
        if (!fits(item, &array->via.array.ptr[i])) {
            char index[24];
            (void)snprintf(index, sizeof index, "%zu", i);
            return differs_in(slice_of_text(index));
        }
    }
    return true;
}

static bool fits_text(const json_t *schema, const msgpack_object *value)
{
    const json_t *words = json_object_get(schema, "enum");
    size_t i;
    const json_t *word;
    if (value->type != MSGPACK_OBJECT_STR) {
        return differs("is no text");
    }
    json_array_foreach(words, i, word)
    {
        if (slice_is_text(text_of(value), json_string_value(word))) {
            return true;
        }
    }
    return words == NULL || differs("is none of the described words");
}

static bool fits_integer(const msgpack_object *value)
{
    return value->type == MSGPACK_OBJECT_POSITIVE_INTEGER ||
           value->type == MSGPACK_OBJECT_NEGATIVE_INTEGER || differs("is no integer");
}

/* `per_byte` is the length that the schema counts for a byte. */
static bool fits_bytes(const json_t *schema, const msgpack_object *value, json_int_t per_byte)
{
    json_int_t length = json_integer_value(json_object_get(schema, "maxLength"));
    if (value->type != MSGPACK_OBJECT_BIN) {
        return differs("is no bytes");
    }
    return length == 0 || length == per_byte * value->via.bin.size || differs("has another size");
}

/* Tries the alternatives from the last to the first, so that the problem is that of the first. */
static bool fits_any(const json_t *alternatives, const msgpack_object *value)
{
    for (size_t i = json_array_size(alternatives); i-- > 0;) {
        if (fits(json_array_get(alternatives, i), value)) {
            return true;
        }
    }
    return false;
}

static bool fits_event(const msgpack_object *event)
{
    const json_t *schema = get(schemas.events, text_of(value_get(event, "type")));
    return schema == NULL ? differs("has an unknown type") : fits(schema, event);
}

static bool fits_named(const char *name, const json_t *schema, const msgpack_object *value)
{
    if (strcmp(name, "integer") == 0 || strcmp(name, "time") == 0) {
        return fits_integer(value);
    }
    if (strcmp(name, "hex") == 0 || strcmp(name, "bytes") == 0 || strcmp(name, "base64") == 0) {
        return fits_bytes(schema, value, strcmp(name, "hex") == 0 ? 2 : 1);
    }
    return strcmp(name, "event") == 0 ? fits_event(value)
                                      : fits(json_object_get(schemas.named, name), value);
}

static bool fits(const json_t *schema, const msgpack_object *value)
{
    const char *name = shape_schema_reference(schema);
    if (name != NULL) {
        return fits_named(name, schema, value);
    }
    if (json_object_get(schema, "anyOf") != NULL) {
        return fits_any(json_object_get(schema, "anyOf"), value);
    }
    const char *type = json_string_value(json_object_get(schema, "type"));
    ASSERT(type != NULL);
    if (strcmp(type, "null") == 0) {
        return value->type == MSGPACK_OBJECT_NIL || differs("is not nil");
    }
    if (strcmp(type, "boolean") == 0) {
        return value->type == MSGPACK_OBJECT_BOOLEAN || differs("is no boolean");
    }
    return strcmp(type, "object") == 0    ? fits_map(schema, value)
           : strcmp(type, "array") == 0   ? fits_array(schema, value)
           : strcmp(type, "integer") == 0 ? fits_integer(value)
                                          : fits_text(schema, value);
}

static const char *check(const json_t *schema, struct slice name, const msgpack_object *value)
{
    if (schema == NULL ? differs("is not described") : fits(schema, value)) {
        return NULL;
    }
    (void)differs_in(name);
    return problem + 1;
}

const char *shape_check_answer(struct slice method, const msgpack_object *answer)
{
    make_schemas();
    return check(get(schemas.answers, method), method, answer);
}

const char *shape_check_event(const msgpack_object *event)
{
    struct slice type = text_of(value_get(event, "type"));
    make_schemas();
    return check(get(schemas.events, type), type, event);
}

const char *shape_check_body(struct slice kind, const msgpack_object *body)
{
    make_schemas();
    return check(get(schemas.bodies, kind), kind, body);
}

const char *shape_check_reply(struct slice kind, const msgpack_object *reply)
{
    make_schemas();
    const char *found = check(schemas.stored_reply, slice_of_text("reply"), reply);
    if (found != NULL || !slice_is_text(text_of(value_get(reply, "code")), "ok")) {
        return found;
    }
    return check(get(schemas.results, kind), kind, value_get(reply, "result"));
}
