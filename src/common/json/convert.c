/* Converts between MessagePack and JSON. */
#include "common/json/convert.h"

#include <ctype.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "common/codec/utf8.h"
#include "common/codec/writer.h"
#include "common/json/entry_json.h"

char *convert_hex(struct slice bytes)
{
    char *text = memory_allocate(bytes.size * 2 + 1);
    if (text != NULL) {
        sodium_bin2hex(text, bytes.size * 2 + 1, bytes.data, bytes.size);
    }
    return text;
}

bool convert_hex_parse(const char *text, uint8_t *bytes, size_t size)
{
    ASSERT(text != NULL && bytes != NULL);
    size_t written = 0;
    return strlen(text) == size * 2 &&
           sodium_hex2bin(bytes, size, text, size * 2, NULL, &written, NULL) == 0 &&
           written == size;
}

char *convert_base64(struct slice bytes)
{
    size_t size = sodium_base64_encoded_len(bytes.size, sodium_base64_VARIANT_URLSAFE_NO_PADDING);
    char *text = memory_allocate(size);
    if (text != NULL) {
        sodium_bin2base64(text, size, bytes.data, bytes.size,
                          sodium_base64_VARIANT_URLSAFE_NO_PADDING);
    }
    return text;
}

bool convert_base64_parse(const char *text, struct buffer *bytes)
{
    ASSERT(text != NULL && bytes != NULL);
    size_t size = strlen(text);
    size_t most = size / 4 * 3 + 3;
    uint8_t *at = buffer_reserve(bytes, most);
    size_t written = 0;
    if (at == NULL || !codec_ascii_valid(slice_of(text, size)) ||
        sodium_base642bin(at, most, text, size, NULL, &written, NULL,
                          sodium_base64_VARIANT_URLSAFE_NO_PADDING) != 0) {
        return false;
    }
    bytes->size += written;
    return true;
}

json_t *convert_to_json(const msgpack_object *object)
{
    ASSERT(object != NULL);
    return entry_json_of(object);
}

json_t *convert_packed_to_json(struct slice packed)
{
    struct codec_tree tree;
    if (codec_parse(&tree, packed) != CONCLAVE_OK) {
        return NULL;
    }
    json_t *value = convert_to_json(&tree.root);
    codec_tree_close(&tree);
    return value;
}

bool convert_to_msgpack(struct buffer *buffer, const json_t *value, const char **what)
{
    ASSERT(buffer != NULL && value != NULL && what != NULL);
    switch (json_typeof(value)) {
    case JSON_OBJECT: {
        const char *key;
        json_t *item;
        json_t *object = (json_t *)(uintptr_t)value; /* the loop does not change the object */
        codec_write_map(buffer, (uint32_t)json_object_size(value));
        json_object_foreach(object, key, item)
        {
            codec_write_text(buffer, key);
            if (!convert_to_msgpack(buffer, item, what)) {
                return false;
            }
        }
        return true;
    }
    case JSON_ARRAY:
        codec_write_array(buffer, (uint32_t)json_array_size(value));
        for (size_t i = 0; i < json_array_size(value); i++) {
            if (!convert_to_msgpack(buffer, json_array_get(value, i), what)) {
                return false;
            }
        }
        return true;
    case JSON_STRING:
        codec_write_string(buffer, slice_of(json_string_value(value), json_string_length(value)));
        return true;
    case JSON_INTEGER:
        codec_write_i64(buffer, json_integer_value(value));
        return true;
    case JSON_REAL:
        *what = "a number with a fraction or exponent: write an integer";
        return false;
    case JSON_TRUE:
    case JSON_FALSE:
        codec_write_bool(buffer, json_is_true(value));
        return true;
    default:
        codec_write_nil(buffer);
        return true;
    }
}

static json_t *restored(json_t *item)
{
    uint64_t number;
    const char *text = json_string_value(item);
    if (text != NULL && decimal_parse_u64(text, &number) && number <= INT64_MAX) {
        return json_integer((json_int_t)number);
    }
    return NULL;
}

static bool is_text_key(const char *key, const char *const *text_keys)
{
    for (; *text_keys != NULL; text_keys++) {
        if (strcmp(key, *text_keys) == 0) {
            return true;
        }
    }
    return false;
}

void convert_restore_integers(json_t *value, const char *const *text_keys)
{
    ASSERT(value != NULL && text_keys != NULL);
    const char *key;
    json_t *item;
    json_t *number;
    size_t i;
    json_object_foreach(value, key, item)
    {
        if (is_text_key(key, text_keys)) {
            continue;
        }
        number = restored(item);
        if (number != NULL) {
            /* Safe during the iteration: setting an existing key does not change the object's
             * order. */
            (void)json_object_set_new(value, key, number);
        } else {
            convert_restore_integers(item, text_keys);
        }
    }
    json_array_foreach(value, i, item)
    {
        number = restored(item);
        if (number != NULL) {
            (void)json_array_set_new(value, i, number);
        } else {
            convert_restore_integers(item, text_keys);
        }
    }
}

static uint64_t number_in(const json_t *value)
{
    uint64_t number = 0;
    const char *text = json_string_value(value);
    if (text != NULL && decimal_parse_u64(text, &number)) {
        return number;
    }
    return json_is_integer(value) && json_integer_value(value) > 0
               ? (uint64_t)json_integer_value(value)
               : 0;
}

const char *convert_text(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text == NULL ? "" : text;
}

uint64_t convert_u64(const json_t *object, const char *key)
{
    return number_in(json_object_get(object, key));
}

bool convert_bool(const json_t *object, const char *key)
{
    return json_is_true(json_object_get(object, key));
}

bool convert_is_null(const json_t *object, const char *key)
{
    const json_t *value = json_object_get(object, key);
    return value == NULL || json_is_null(value);
}

json_t *convert_next_page(const json_t *page, const char *cursor)
{
    json_t *next = json_object_get(page, "next");
    const json_t *items = json_object_get(page, "items");
    size_t count = json_array_size(items);
    if (!convert_bool(page, "more")) {
        return NULL;
    }
    return json_is_string(next) ? next
           : count == 0         ? NULL
                                : json_object_get(json_array_get(items, count - 1), cursor);
}

const char *convert_item_text(const json_t *array, size_t i)
{
    const char *text = json_string_value(json_array_get(array, i));
    return text == NULL ? "" : text;
}

uint64_t convert_item_u64(const json_t *array, size_t i)
{
    return number_in(json_array_get(array, i));
}

bool convert_has_text(const json_t *array, const char *text)
{
    ASSERT(text != NULL);
    for (size_t i = 0; i < json_array_size(array); i++) {
        if (strcmp(convert_item_text(array, i), text) == 0) {
            return true;
        }
    }
    return false;
}

json_t *convert_number(uint64_t value)
{
    return json_sprintf("%" PRIu64, value);
}

json_t *convert_text_or_null(const char *text)
{
    return text[0] == '\0' ? json_null() : json_string(text);
}
