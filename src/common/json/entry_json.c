/* Converts the nodes' answers from MessagePack to JSON. */
#include "common/json/entry_json.h"

#include <conclave/limits.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#include "common/base/buffer.h"
#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "common/codec/utf8.h"

#define BASE64_VARIANT sodium_base64_VARIANT_URLSAFE_NO_PADDING

static json_t *json_of_text(struct slice text)
{
    if (text.size == 0) {
        /* Jansson does not accept NULL, which may be the pointer of an empty slice. */
        return json_string("");
    }
    if (codec_utf8_valid(text)) {
        return json_stringn_nocheck((const char *)text.data, text.size);
    }
    struct buffer clean;
    buffer_init(&clean, text.size * 3 + 1);
    while (text.size > 0) {
        uint32_t code_point;
        size_t size = codec_utf8_decode(text, &code_point);
        buffer_append(&clean, size == 0 ? (const void *)"\xef\xbf\xbd" : text.data,
                      size == 0 ? 3 : size);
        size = size == 0 ? 1 : size;
        text = slice_of(text.data + size, text.size - size);
    }
    json_t *value = clean.status != CONCLAVE_OK
                        ? NULL
                        : json_stringn_nocheck((const char *)clean.data, clean.size);
    buffer_close(&clean);
    return value;
}

/* Returns a number as a JSON string. Avoids json_sprintf, which formats each number twice, because
 * answers have many numbers. */
static json_t *json_of_u64(uint64_t number)
{
    char text[sizeof "18446744073709551615"];
    char *end = text + sizeof text;
    char *at = end;
    do {
        *--at = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    return json_stringn_nocheck(at, (size_t)(end - at));
}

bool entry_json_is_base64(struct slice key)
{
    return slice_is_text(key, "command") || slice_is_text(key, "notices") ||
           slice_is_text(key, "bytes") || slice_is_text(key, "body") || slice_is_text(key, "links");
}

static bool is_base64_before_4(struct slice key)
{
    return entry_json_is_base64(key) && !slice_is_text(key, "links");
}

/* Returns true if the bytes under this key are written in base64url, and not in hexadecimal. */
typedef bool spelling_rule(struct slice key);

static json_t *json_of_bytes(struct slice bytes, bool is_base64)
{
    size_t size = is_base64 ? sodium_base64_encoded_len(bytes.size, BASE64_VARIANT)
                            : bytes.size * 2 + 1;
    char *text = memory_allocate(size);
    if (text == NULL) {
        return NULL;
    }
    if (is_base64) {
        sodium_bin2base64(text, size, bytes.data, bytes.size, BASE64_VARIANT);
    } else {
        sodium_bin2hex(text, size, bytes.data, bytes.size);
    }
    json_t *value = json_string(text);
    memory_free(text);
    return value;
}

static json_t *json_of(const msgpack_object *object, struct slice key, spelling_rule *rule);

static json_t *json_of_array(const msgpack_object_array *array, struct slice key,
                             spelling_rule *rule)
{
    json_t *value = json_array();
    for (uint32_t i = 0; value != NULL && i < array->size; i++) {
        if (json_array_append_new(value, json_of(&array->ptr[i], key, rule)) != 0) {
            json_decref(value);
            return NULL;
        }
    }
    return value;
}

static json_t *json_of_map(const msgpack_object_map *map, spelling_rule *rule)
{
    json_t *value = json_object();
    for (uint32_t i = 0; value != NULL && i < map->size; i++) {
        struct slice key;
        if (codec_get_string(&map->ptr[i].key, &key) != CONCLAVE_OK) {
            continue; /* the protocol only has string keys */
        }
        char name[256];
        size_t size = key.size < sizeof name ? key.size : sizeof name - 1;
        if (size > 0) {
            memcpy(name, key.data, size); /* snprintf would double the cost of a long list */
        }
        name[size] = '\0';
        if (json_object_set_new(value, name, json_of(&map->ptr[i].val, key, rule)) != 0) {
            json_decref(value);
            return NULL;
        }
    }
    return value;
}

/* The recursion is bounded, because codec_parse refuses a nesting deeper than LIMIT_NESTING. */
static json_t *json_of(const msgpack_object *object, struct slice key, spelling_rule *rule)
{
    switch (object->type) {
    case MSGPACK_OBJECT_BOOLEAN:
        return json_boolean(object->via.boolean);
    case MSGPACK_OBJECT_POSITIVE_INTEGER:
        return json_of_u64(object->via.u64);
    case MSGPACK_OBJECT_NEGATIVE_INTEGER:
        return json_sprintf("%" PRId64, object->via.i64);
    case MSGPACK_OBJECT_STR:
        return json_of_text(slice_of(object->via.str.ptr, object->via.str.size));
    case MSGPACK_OBJECT_BIN:
        return json_of_bytes(slice_of(object->via.bin.ptr, object->via.bin.size), rule(key));
    case MSGPACK_OBJECT_ARRAY:
        return json_of_array(&object->via.array, key, rule);
    case MSGPACK_OBJECT_MAP:
        return json_of_map(&object->via.map, rule);
    default:
        return json_null(); /* nil; the protocol has no floats or extensions */
    }
}

json_t *entry_json_of(const msgpack_object *object)
{
    ASSERT(object != NULL);
    return json_of(object, slice_of_text(""), entry_json_is_base64);
}

/* --- Commands --- */

static void add_envelope(json_t *json, struct slice bytes, spelling_rule *rule)
{
    struct envelope envelope;
    struct codec_error error;
    if (envelope_decode(&envelope, bytes, &error) != CONCLAVE_OK) {
        return;
    }
    json_t *nonce = json_of_bytes(envelope.nonce, false);
    json_t *author = json_of_text(envelope.author);
    (void)json_object_set_new(json, "request",
                              json_sprintf("%s:%s", json_string_value(author),
                                           nonce == NULL ? "" : json_string_value(nonce)));
    (void)json_object_set_new(json, "author", author);
    (void)json_object_set_new(json, "nonce", nonce == NULL ? json_string("") : nonce);
    (void)json_object_set_new(json, "not_after", json_sprintf("%" PRIu64, envelope.not_after_ms));
    (void)json_object_set_new(json, "kind", json_of_text(envelope.kind));
    (void)json_object_set_new(json, "body", json_of(envelope.body, slice_of_text(""), rule));
    envelope_close(&envelope);
}

void entry_json_expand_command(json_t *json, struct slice bytes)
{
    add_envelope(json, bytes, entry_json_is_base64);
}

static void expand(json_t *command, spelling_rule *rule)
{
    const json_t *text = json_object_get(command, "command");
    size_t size = json_string_length(text);
    size_t got = 0;
    if (size == 0) {
        return;
    }
    uint8_t *bytes = memory_allocate(size);
    if (bytes != NULL &&
        codec_ascii_valid(slice_of((const uint8_t *)json_string_value(text), size)) &&
        sodium_base642bin(bytes, size, json_string_value(text), size, NULL, &got, NULL,
                          BASE64_VARIANT) == 0 &&
        got > 0) {
        add_envelope(command, slice_of(bytes, got), rule);
    }
    memory_free(bytes);
}

/* Returns {notice: the bytes, type: the type, fields: the elements after the type}. */
static json_t *expand_internal_command(const json_t *internal_command)
{
    struct codec_tree tree;
    const msgpack_object *items;
    uint32_t count;
    uint8_t bytes[LIMIT_NOTICE_BYTES];
    size_t size = 0;
    const char *text = json_string_value(internal_command);
    json_t *object = json_object();
    (void)json_object_set_new(object, "notice", json_string(text == NULL ? "" : text));
    if (text == NULL || !codec_ascii_valid(slice_of_text(text)) ||
        sodium_base642bin(bytes, sizeof bytes, text, strlen(text), NULL, &size, NULL,
                          BASE64_VARIANT) != 0 ||
        codec_parse(&tree, slice_of(bytes, size)) != CONCLAVE_OK) {
        return object;
    }
    if (codec_get_array(&tree.root, 1, UINT32_MAX, &items, &count) == CONCLAVE_OK) {
        json_t *fields = json_array();
        for (uint32_t i = 1; i < count; i++) {
            (void)json_array_append_new(fields, entry_json_of(&items[i]));
        }
        (void)json_object_set_new(object, "type", entry_json_of(&items[0]));
        (void)json_object_set_new(object, "fields", fields);
    }
    codec_tree_close(&tree);
    return object;
}

void entry_json_expand(json_t *entry)
{
    ASSERT(entry != NULL);
    json_t *internal_commands = json_object_get(entry, "notices");
    for (size_t i = 0; i < json_array_size(internal_commands); i++) {
        (void)json_array_set_new(internal_commands, i,
                                 expand_internal_command(json_array_get(internal_commands, i)));
    }
    const json_t *commands = json_object_get(entry, "commands");
    for (size_t i = 0; i < json_array_size(commands); i++) {
        expand(json_array_get(commands, i), entry_json_is_base64);
    }
}

void entry_json_spell_as_before_4(json_t *entry)
{
    const json_t *commands = json_object_get(entry, "commands");
    for (size_t i = 0; i < json_array_size(commands); i++) {
        expand(json_array_get(commands, i), is_base64_before_4);
    }
}
