/* Writes the lines of a backup. */
#include "proof/backup/backup_write.h"

#include <string.h>

#include "common/base/portable.h"
#include "common/json/entry_json.h"

/* Returns the position of a key in a map, or the map's size. */
static uint32_t find_key(const msgpack_object_map *map, const char *key)
{
    uint32_t i = 0;
    while (i < map->size) {
        const msgpack_object *name = &map->ptr[i].key;
        if (name->type == MSGPACK_OBJECT_STR &&
            slice_is_text(slice_of(name->via.str.ptr, name->via.str.size), key)) {
            break;
        }
        i++;
    }
    return i;
}

const msgpack_object *backup_member(const msgpack_object *map, const char *key)
{
    if (map == NULL || map->type != MSGPACK_OBJECT_MAP) {
        return NULL;
    }
    uint32_t i = find_key(&map->via.map, key);
    return i == map->via.map.size ? NULL : &map->via.map.ptr[i].val;
}

msgpack_object_array backup_items(const msgpack_object *map, const char *key)
{
    const msgpack_object *list = backup_member(map, key);
    return list != NULL && list->type == MSGPACK_OBJECT_ARRAY ? list->via.array
                                                              : (msgpack_object_array){.size = 0};
}

/* --- Lines --- */

static int put_text(const char *text, size_t size, void *file)
{
    return portable_write_unlocked(file, slice_of(text, size)) ? 0 : -1;
}

/* Writes a comma and the fields of a JSON object, without braces. Releases the reference to
 * `object`. */
static bool put_members(FILE *file, json_t *object)
{
    bool written = object != NULL &&
                   (json_object_size(object) == 0 ||
                    (fputc(',', file) != EOF &&
                     json_dump_callback(object, put_text, file, JSON_COMPACT | JSON_EMBED) == 0));
    json_decref(object);
    return written;
}

static bool begin_line(FILE *file, const char *name)
{
    return fprintf(file, "{\"schema\":\"conclave.%s.v1\"", name) > 0;
}

static enum conclave_code end_line(FILE *file, bool written)
{
    if (written && fputs("}\n", file) >= 0 && !ferror(file)) {
        return CONCLAVE_OK;
    }
    return ferror(file) ? CONCLAVE_IO : CONCLAVE_NO_MEMORY;
}

enum conclave_code backup_write_object(FILE *file, const char *name, json_t *object)
{
    ASSERT(file != NULL && name != NULL);
    bool begun = begin_line(file, name);
    return end_line(file, put_members(file, object) && begun);
}

/* --- Entries --- */

/* Writes the fields of an entry's map from index `from` up to, but not including, index `to`. */
static bool put_entry_members(FILE *file, const msgpack_object_map *entry, uint32_t from,
                              uint32_t to)
{
    const msgpack_object some = {.type = MSGPACK_OBJECT_MAP,
                                 .via.map = {.size = to - from, .ptr = entry->ptr + from}};
    json_t *object = entry_json_of(&some);
    if (object != NULL) {
        entry_json_expand(object);
    }
    return put_members(file, object);
}

static bool put_command(FILE *file, const msgpack_object *command)
{
    const msgpack_object *signed_bytes = backup_member(command, "command");
    struct slice bytes;
    json_t *object = entry_json_of(command);
    if (object != NULL && signed_bytes != NULL &&
        codec_get_bytes(signed_bytes, &bytes) == CONCLAVE_OK && bytes.size > 0) {
        entry_json_expand_command(object, bytes);
    }
    bool written = object != NULL &&
                   json_dump_callback(object, put_text, file, JSON_COMPACT | JSON_ENCODE_ANY) == 0;
    json_decref(object);
    return written;
}

static bool put_entry(FILE *file, const msgpack_object_map *entry)
{
    uint32_t at = find_key(entry, "commands");
    if (at == entry->size || entry->ptr[at].val.type != MSGPACK_OBJECT_ARRAY) {
        return put_entry_members(file, entry, 0, entry->size);
    }
    const msgpack_object_array *commands = &entry->ptr[at].val.via.array;
    bool written = put_entry_members(file, entry, 0, at) && fputs(",\"commands\":[", file) >= 0;
    for (uint32_t i = 0; written && i < commands->size; i++) {
        written = (i == 0 || fputc(',', file) != EOF) && put_command(file, &commands->ptr[i]);
    }
    return written && fputc(']', file) != EOF &&
           put_entry_members(file, entry, at + 1, entry->size);
}

enum conclave_code backup_write_map(FILE *file, const char *name, const msgpack_object *map)
{
    ASSERT(file != NULL && name != NULL && map != NULL && map->type == MSGPACK_OBJECT_MAP);
    if (strcmp(name, "entry") != 0) {
        return backup_write_object(file, name, entry_json_of(map));
    }
    return end_line(file, begin_line(file, name) && put_entry(file, &map->via.map));
}

enum conclave_code backup_write_line(FILE *file, const char *name, struct slice packed)
{
    struct codec_tree tree;
    TRY(codec_parse(&tree, packed));
    enum conclave_code code = tree.root.type == MSGPACK_OBJECT_MAP
                                  ? backup_write_map(file, name, &tree.root)
                                  : CONCLAVE_BAD_REQUEST;
    codec_tree_close(&tree);
    return code;
}
