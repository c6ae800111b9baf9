/* See field_schema.h. */
#include "common/json/field_schema.h"

#define PRECISE_MAX (1ull << 53u) /* JSON parsers may round larger numbers */

json_t *field_schema_words(const char *list)
{
    json_t *words = json_array();
    for (struct slice word; schema_next_word(&list, &word);) {
        (void)json_array_append_new(words, json_stringn((const char *)word.data, word.size));
    }
    return json_pack("{s:s, s:o}", "type", "string", "enum", words);
}

static json_t *number_schema(const struct schema_field *field)
{
    json_t *schema = json_pack("{s:s, s:I}", "type", "integer", "minimum", (json_int_t)field->min);
    if (field->max > 0 && field->max < PRECISE_MAX) {
        (void)json_object_set_new(schema, "maximum", json_integer((json_int_t)field->max));
    }
    return schema;
}

json_t *field_schema(const struct schema_field *field)
{
    if (schema_is_number(field->type)) {
        return number_schema(field);
    }
    switch (field->type) {
    case SCHEMA_FLAG:
        return json_pack("{s:s}", "type", "boolean");
    case SCHEMA_WORD:
        return field_schema_words(field->help);
    case SCHEMA_BYTES:
        return json_pack("{s:s, s:s, s:I, s:I}", "type", "string", "pattern", "^([0-9a-f]{2})*$",
                         "minLength", 2 * (json_int_t)field->min, "maxLength",
                         field->max == 0 ? (json_int_t)LIMIT_QUERY_BYTES
                                         : 2 * (json_int_t)field->max);
    case SCHEMA_LABELS:
        return json_pack("{s:s, s:{s:s}}", "type", "array", "items", "type", "string");
    case SCHEMA_ID:
    case SCHEMA_NEW_ID:
        return json_pack("{s:s, s:i, s:i}", "type", "string", "minLength", 1, "maxLength",
                         (int)LIMIT_ID_BYTES);
    default:
        return json_pack("{s:s}", "type", "string");
    }
}
