/* See argument_value.h. */
#include "services/mcp/argument_value.h"

#include <string.h>
#include <strings.h>

#include "common/base/decimal.h"
#include "shell/arguments/until.h"
#include "common/base/memory.h"

/* 2^53: a double represents all integers up to this one exactly. */
#define PRECISE_MAX 9007199254740992.0

bool argument_has_type(const json_t *value, const char *type)
{
    return strcmp(type, "object") == 0    ? json_is_object(value)
           : strcmp(type, "array") == 0   ? json_is_array(value)
           : strcmp(type, "string") == 0  ? json_is_string(value)
           : strcmp(type, "integer") == 0 ? json_is_integer(value)
           : strcmp(type, "boolean") == 0 ? json_is_boolean(value)
                                          : false;
}

static json_t *to_integer(const json_t *value)
{
    uint64_t number;
    double real = json_real_value(value);
    if (json_is_string(value) && decimal_parse_u64(json_string_value(value), &number) &&
        number <= INT64_MAX) {
        return json_integer((json_int_t)number);
    }
    if (json_is_real(value) && real > -PRECISE_MAX && real < PRECISE_MAX &&
        real == (double)(json_int_t)real) {
        return json_integer((json_int_t)real);
    }
    return NULL;
}

static json_t *to_string(const json_t *value)
{
    if (!json_is_number(value)) {
        return NULL;
    }
    char *text = json_dumps(value, JSON_ENCODE_ANY | JSON_REAL_PRECISION(15));
    json_t *string = json_string(text);
    memory_free(text);
    return string;
}

static json_t *to_boolean(const json_t *value)
{
    const char *text = json_string_value(value);
    return text == NULL                     ? NULL
           : strcasecmp(text, "true") == 0  ? json_true()
           : strcasecmp(text, "false") == 0 ? json_false()
                                            : NULL;
}

/* Returns the array or object that a string contains as JSON, or NULL. */
static json_t *parse(const json_t *value, const char *type)
{
    const char *text = json_string_value(value);
    json_t *parsed = text == NULL ? NULL : json_loads(text, 0, NULL);
    if (parsed != NULL && !argument_has_type(parsed, type)) {
        json_decref(parsed);
        return NULL;
    }
    return parsed;
}

static json_t *to_array(const json_t *schema, const json_t *value)
{
    const char *items =
        json_string_value(json_object_get(json_object_get(schema, "items"), "type"));
    json_t *array = parse(value, "array");
    if (array == NULL && items != NULL && argument_has_type(value, items)) {
        array = json_pack("[O]", value);
    }
    return array;
}

static json_t *to_time(const json_t *value)
{
    uint64_t time_ms;
    if (json_is_string(value) && until_parse_time(json_string_value(value), &time_ms) &&
        time_ms <= INT64_MAX) {
        return json_integer((json_int_t)time_ms);
    }
    return to_integer(value);
}

/* Returns the enum value that equals `value` if upper and lower case are ignored, or NULL. */
static json_t *find_word(const json_t *words, const json_t *value)
{
    for (size_t i = 0; i < json_array_size(words); i++) {
        json_t *word = json_array_get(words, i);
        if (json_is_string(value) && json_is_string(word) &&
            strcasecmp(json_string_value(word), json_string_value(value)) == 0) {
            return json_incref(word);
        }
    }
    return NULL;
}

json_t *argument_convert(const json_t *schema, const json_t *value)
{
    ASSERT(value != NULL);
    const char *type = json_string_value(json_object_get(schema, "type"));
    json_t *converted = NULL;
    if (json_object_get(schema, "format") != NULL) {
        converted = to_time(value);
    } else if (json_object_get(schema, "enum") != NULL) {
        converted = find_word(json_object_get(schema, "enum"), value);
    } else if (type != NULL && !argument_has_type(value, type)) {
        converted = strcmp(type, "integer") == 0   ? to_integer(value)
                    : strcmp(type, "string") == 0  ? to_string(value)
                    : strcmp(type, "boolean") == 0 ? to_boolean(value)
                    : strcmp(type, "array") == 0   ? to_array(schema, value)
                                                   : parse(value, type);
    }
    return converted == NULL ? json_incref((json_t *)(uintptr_t)value) : converted;
}
