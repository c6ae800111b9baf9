/* See peek.h. */
#include "client/library/peek.h"

#include <conclave/limits.h>

enum conclave_code peek_set(struct peek *peek, struct slice bytes)
{
    peek_close(peek);
    buffer_init(&peek->bytes, LIMIT_ANSWER_BYTES);
    buffer_append(&peek->bytes, bytes.data, bytes.size);
    return peek->bytes.status == CONCLAVE_OK ? codec_parse(&peek->tree, buffer_slice(&peek->bytes))
                                             : peek->bytes.status;
}

void peek_close(struct peek *peek)
{
    codec_tree_close(&peek->tree);
    buffer_close(&peek->bytes);
    *peek = (struct peek){.tree.zone = NULL};
}

static struct slice text_of(const msgpack_object *value)
{
    return value != NULL && value->type == MSGPACK_OBJECT_STR
               ? slice_of(value->via.str.ptr, value->via.str.size)
               : slice_of("", 0);
}

static const msgpack_object *field_of(const msgpack_object *map, struct slice key)
{
    for (uint32_t i = 0; map->type == MSGPACK_OBJECT_MAP && i < map->via.map.size; i++) {
        if (slice_equal(text_of(&map->via.map.ptr[i].key), key)) {
            return &map->via.map.ptr[i].val;
        }
    }
    return NULL;
}

const msgpack_object *peek_at(const msgpack_object *value, const char *path)
{
    while (value != NULL && path[0] != '\0') {
        size_t size = 0;
        while (path[size] != '\0' && path[size] != '.') { /* faster than strcspn for short keys */
            size++;
        }
        value = field_of(value, slice_of(path, size));
        path += size + (path[size] == '.');
    }
    return value == NULL || value->type == MSGPACK_OBJECT_NIL ? NULL : value;
}

struct slice peek_text(const msgpack_object *value, const char *path)
{
    return text_of(peek_at(value, path));
}

struct slice peek_bytes(const msgpack_object *value, const char *path)
{
    value = peek_at(value, path);
    return value != NULL && value->type == MSGPACK_OBJECT_BIN
               ? slice_of(value->via.bin.ptr, value->via.bin.size)
               : slice_of("", 0);
}

uint64_t peek_number(const msgpack_object *value, const char *path)
{
    value = peek_at(value, path);
    return value != NULL && value->type == MSGPACK_OBJECT_POSITIVE_INTEGER ? value->via.u64 : 0;
}

bool peek_flag(const msgpack_object *value, const char *path)
{
    value = peek_at(value, path);
    return value != NULL && value->type == MSGPACK_OBJECT_BOOLEAN && value->via.boolean;
}

bool peek_is(const msgpack_object *value, const char *path, const char *text)
{
    return slice_is_text(peek_text(value, path), text);
}

uint32_t peek_count(const msgpack_object *value, const char *path)
{
    value = peek_at(value, path);
    return value != NULL && value->type == MSGPACK_OBJECT_ARRAY ? value->via.array.size : 0;
}

const msgpack_object *peek_item(const msgpack_object *value, const char *path, uint32_t index)
{
    value = peek_at(value, path);
    return value != NULL && index < peek_count(value, "") ? &value->via.array.ptr[index] : NULL;
}

bool peek_contains(const msgpack_object *value, const char *path, struct slice text)
{
    for (uint32_t i = 0; i < peek_count(value, path); i++) {
        if (slice_equal(text_of(peek_item(value, path, i)), text)) {
            return true;
        }
    }
    return false;
}
