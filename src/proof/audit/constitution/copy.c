/* See copy.h. The recursion is bounded, because codec_parse refuses deep nesting. */
#include "proof/audit/constitution/copy.h"

#include "common/codec/writer.h"

static struct slice resolve(struct slice text, const struct audit_variables *variables)
{
    return variables == NULL                ? text
           : slice_is_text(text, "$author") ? variables->author
           : slice_is_text(text, "$member") ? variables->member
                                            : text;
}

void audit_pack(struct buffer *buffer, const msgpack_object *value,
                const struct audit_variables *variables)
{
    switch (value->type) {
    case MSGPACK_OBJECT_BOOLEAN:
        codec_write_bool(buffer, value->via.boolean);
        break;
    case MSGPACK_OBJECT_POSITIVE_INTEGER:
        codec_write_u64(buffer, value->via.u64);
        break;
    case MSGPACK_OBJECT_NEGATIVE_INTEGER:
        codec_write_i64(buffer, value->via.i64);
        break;
    case MSGPACK_OBJECT_STR:
        codec_write_string(buffer, resolve(value_bytes(value), variables));
        break;
    case MSGPACK_OBJECT_BIN:
        codec_write_bytes(buffer, value_bytes(value));
        break;
    case MSGPACK_OBJECT_ARRAY:
        codec_write_array(buffer, value->via.array.size);
        for (uint32_t i = 0; i < value->via.array.size; i++) {
            audit_pack(buffer, &value->via.array.ptr[i], variables);
        }
        break;
    case MSGPACK_OBJECT_MAP:
        codec_write_map(buffer, value->via.map.size);
        for (uint32_t i = 0; i < value->via.map.size; i++) {
            audit_pack(buffer, &value->via.map.ptr[i].key, NULL);
            audit_pack(buffer, &value->via.map.ptr[i].val, variables);
        }
        break;
    default: /* no accepted command has floats or extensions */
        codec_write_nil(buffer);
    }
}

/* Returns the number of values inside this one. A pair of a map is two values. */
static size_t count_inside(const msgpack_object *value)
{
    size_t count = 0;
    for (uint32_t i = 0; i < value_count(value); i++) {
        count += 1 + count_inside(value_item(value, i));
    }
    for (uint32_t i = 0; i < value_pairs(value); i++) {
        count += 2 + count_inside(&value->via.map.ptr[i].key) + count_inside(value_at(value, i));
    }
    return count;
}

/* The free parts of a block. */
struct room {
    void *values;
    char *bytes;
};

static void *take(struct room *room, const void *from, size_t size)
{
    void *taken = room->values;
    if (size > 0) {
        memcpy(taken, from, size);
    }
    room->values = (char *)taken + size;
    return taken;
}

/* Copies all that `value` points to into the block, and makes it point there. */
static void move_inside(struct room *room, msgpack_object *value)
{
    struct slice bytes = value_bytes(value);
    memcpy(room->bytes, bytes.data, bytes.size);
    if (value->type == MSGPACK_OBJECT_STR) {
        value->via.str.ptr = room->bytes;
    } else if (value->type == MSGPACK_OBJECT_BIN) {
        value->via.bin.ptr = room->bytes;
    }
    room->bytes += bytes.size;
    if (value->type == MSGPACK_OBJECT_ARRAY) {
        msgpack_object_array *array = &value->via.array;
        array->ptr = take(room, array->ptr, array->size * sizeof *array->ptr);
        for (uint32_t i = 0; i < array->size; i++) {
            move_inside(room, &array->ptr[i]);
        }
    } else if (value->type == MSGPACK_OBJECT_MAP) {
        msgpack_object_map *map = &value->via.map;
        map->ptr = take(room, map->ptr, map->size * sizeof *map->ptr);
        for (uint32_t i = 0; i < map->size; i++) {
            move_inside(room, &map->ptr[i].key);
            move_inside(room, &map->ptr[i].val);
        }
    }
}

enum conclave_code audit_keep(struct paged *heap, struct slice packed, msgpack_object **kept)
{
    struct codec_tree tree;
    TRY(codec_parse(&tree, packed));
    size_t values_bytes = (1 + count_inside(&tree.root)) * sizeof tree.root;
    char *block = paged_allocate(heap, 1, values_bytes + packed.size);
    if (block != NULL) {
        struct room room = {.values = block, .bytes = block + values_bytes};
        *kept = take(&room, &tree.root, sizeof tree.root);
        move_inside(&room, *kept);
    }
    codec_tree_close(&tree);
    return block == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
}
