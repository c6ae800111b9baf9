/* Reads MessagePack values with msgpack-c. */
#ifndef TESTS_SIM_UNPACK_H
#define TESTS_SIM_UNPACK_H

#include <msgpack.h>

#include "common/base/slice.h"

/* Returns the value of a map's key, or NULL. */
static inline const msgpack_object *unpack_get(const msgpack_object *map, const char *key)
{
    if (map == NULL || map->type != MSGPACK_OBJECT_MAP) {
        return NULL;
    }
    for (uint32_t i = 0; i < map->via.map.size; i++) {
        const msgpack_object_kv *pair = &map->via.map.ptr[i];
        if (pair->key.type == MSGPACK_OBJECT_STR && pair->key.via.str.size == strlen(key) &&
            memcmp(pair->key.via.str.ptr, key, strlen(key)) == 0) {
            return &pair->val;
        }
    }
    return NULL;
}

/* Returns item `at` of an array, or NULL. */
static inline const msgpack_object *unpack_item(const msgpack_object *array, uint32_t at)
{
    return array != NULL && array->type == MSGPACK_OBJECT_ARRAY && at < array->via.array.size
               ? &array->via.array.ptr[at]
               : NULL;
}

static inline uint32_t unpack_size(const msgpack_object *array)
{
    return array != NULL && array->type == MSGPACK_OBJECT_ARRAY ? array->via.array.size : 0;
}

static inline uint64_t unpack_u64(const msgpack_object *value, uint64_t otherwise)
{
    return value != NULL && value->type == MSGPACK_OBJECT_POSITIVE_INTEGER ? value->via.u64
                                                                           : otherwise;
}

/* Returns a text's or bin's bytes. They are empty for other types. */
static inline struct slice unpack_bytes(const msgpack_object *value)
{
    if (value != NULL && value->type == MSGPACK_OBJECT_STR) {
        return slice_of(value->via.str.ptr, value->via.str.size);
    }
    if (value != NULL && value->type == MSGPACK_OBJECT_BIN) {
        return slice_of(value->via.bin.ptr, value->via.bin.size);
    }
    return slice_of("", 0);
}

static inline bool unpack_true(const msgpack_object *value)
{
    return value != NULL && value->type == MSGPACK_OBJECT_BOOLEAN && value->via.boolean;
}

/* Removes a number from the front of the bytes and returns it, or 0 if there is none. It is for
 * messages that are too frequent to be unpacked as a whole. */
static inline uint64_t unpack_next_u64(struct slice *bytes)
{
    if (bytes->size == 0) {
        return 0;
    }
    uint8_t head = bytes->data[0];
    size_t size = head >= 0xcc && head <= 0xcf ? (size_t)1 << (head - 0xcc) : 0;
    uint64_t value = size == 0 && head < 0x80 ? head : 0;
    if (bytes->size < 1 + size) {
        return 0;
    }
    for (size_t i = 1; i <= size; i++) {
        value = value << 8 | bytes->data[i];
    }
    *bytes = slice_of(bytes->data + 1 + size, bytes->size - 1 - size);
    return value;
}

static inline bool unpack_is(const msgpack_object *value, const char *text)
{
    return value != NULL && slice_is_text(unpack_bytes(value), text);
}

static inline bool unpack_begins(const msgpack_object *value, const char *prefix)
{
    struct slice text = unpack_bytes(value);
    return text.size > strlen(prefix) && memcmp(text.data, prefix, strlen(prefix)) == 0;
}

#endif
