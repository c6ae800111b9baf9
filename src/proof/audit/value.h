/* Reads MessagePack values of accepted commands. A missing value and one with a wrong type are both
 * treated as absent. */
#ifndef AUDIT_VALUE_H
#define AUDIT_VALUE_H

#include <conclave/limits.h>
#include <string.h>

#include "common/base/mutant.h"
#include "common/codec/reader.h"

/* Returns the value of a key in a map, or NULL. */
static inline const msgpack_object *value_get(const msgpack_object *map, const char *key)
{
    if (map == NULL || map->type != MSGPACK_OBJECT_MAP) {
        return NULL;
    }
    for (uint32_t i = 0; i < map->via.map.size; i++) {
        const msgpack_object_kv *pair = &map->via.map.ptr[i];
        if (pair->key.type == MSGPACK_OBJECT_STR &&
            slice_is_text(slice_of(pair->key.via.str.ptr, pair->key.via.str.size), key)) {
            return &pair->val;
        }
    }
    return NULL;
}

/* Returns item `at` of an array, or NULL. */
static inline const msgpack_object *value_item(const msgpack_object *array, uint32_t at)
{
    return array != NULL && array->type == MSGPACK_OBJECT_ARRAY && at < array->via.array.size
               ? &array->via.array.ptr[at]
               : NULL;
}

static inline uint32_t value_count(const msgpack_object *array)
{
    return array != NULL && array->type == MSGPACK_OBJECT_ARRAY ? array->via.array.size : 0;
}

/* Returns a number, or `otherwise` if it is absent. 2^64-1 counts as absent, because state machine
 * versions before 5 treat it as absent in a command's body. Later versions refuse it. */
static inline uint64_t value_u64(const msgpack_object *value, uint64_t otherwise)
{
    bool given = value != NULL && value->type == MSGPACK_OBJECT_POSITIVE_INTEGER &&
                 (value->via.u64 != UINT64_MAX || MUTANT(audit_accepts_max_weight) ||
                  MUTANT(audit_accepts_max_number));
    return given ? value->via.u64 : otherwise;
}

static inline bool value_true(const msgpack_object *value)
{
    return value != NULL && value->type == MSGPACK_OBJECT_BOOLEAN && value->via.boolean;
}

/* Returns a text or binary value, or an empty slice. */
static inline struct slice value_bytes(const msgpack_object *value)
{
    if (value != NULL && value->type == MSGPACK_OBJECT_STR) {
        return slice_of(value->via.str.ptr, value->via.str.size);
    }
    if (value != NULL && value->type == MSGPACK_OBJECT_BIN) {
        return slice_of(value->via.bin.ptr, value->via.bin.size);
    }
    return slice_of("", 0);
}

/* Return the number of pairs in a map, and the key and the value of pair `at`. */
static inline uint32_t value_pairs(const msgpack_object *map)
{
    return map != NULL && map->type == MSGPACK_OBJECT_MAP ? map->via.map.size : 0;
}

static inline struct slice value_key(const msgpack_object *map, uint32_t at)
{
    return value_bytes(at < value_pairs(map) ? &map->via.map.ptr[at].key : NULL);
}

static inline const msgpack_object *value_at(const msgpack_object *map, uint32_t at)
{
    return at < value_pairs(map) ? &map->via.map.ptr[at].val : NULL;
}

/* Like value_get, for a key that is a slice. */
static inline const msgpack_object *value_find(const msgpack_object *map, struct slice key)
{
    uint32_t at = 0;
    while (at < value_pairs(map) && !slice_equal(value_key(map, at), key)) {
        at++;
    }
    return value_at(map, at);
}

/* Copies an id. Returns false if it is empty, too long, or has a NUL byte. */
static inline bool value_copy_id(char id[LIMIT_ID_BYTES + 1], struct slice text)
{
    if (text.size == 0 || text.size > LIMIT_ID_BYTES || memchr(text.data, 0, text.size) != NULL) {
        return false;
    }
    memset(id, 0, LIMIT_ID_BYTES + 1);
    memcpy(id, text.data, text.size);
    return true;
}

static inline bool value_is(const msgpack_object *value, const char *text)
{
    return value != NULL && slice_is_text(value_bytes(value), text);
}

/* Read a list of names, for which a single text can stand. */
static inline uint32_t value_names(const msgpack_object *list)
{
    return list != NULL && list->type == MSGPACK_OBJECT_STR ? 1 : value_count(list);
}

static inline struct slice value_name(const msgpack_object *list, uint32_t at)
{
    if (list != NULL && list->type == MSGPACK_OBJECT_STR) {
        return value_bytes(list);
    }
    return value_bytes(value_item(list, at));
}

static inline bool value_lists(const msgpack_object *list, struct slice name)
{
    for (uint32_t i = 0; i < value_names(list); i++) {
        if (slice_equal(value_name(list, i), name)) {
            return true;
        }
    }
    return false;
}

static inline bool value_lists_text(const msgpack_object *list, const char *name)
{
    return value_lists(list, slice_of_text(name));
}

/* Returns true if both values are equal, or both are missing. */
static inline bool value_equal(const msgpack_object *one, const msgpack_object *other)
{
    return one == NULL || other == NULL ? one == other : msgpack_object_equal(*one, *other);
}

#endif
