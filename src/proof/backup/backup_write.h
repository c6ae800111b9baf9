/* Writes the lines of an export or a backup from the nodes' answers (docs/reference/RECORD.md,
 * "Backups"). Errors of all functions: NO_MEMORY; IO, with errno set. */
#ifndef BACKUP_BACKUP_WRITE_H
#define BACKUP_BACKUP_WRITE_H

#include <jansson.h>

#include "proof/backup/backup_file.h"

/* Appends a line with the schema conclave.<name>.v1 and the fields of a JSON object. Releases the
 * reference to `object` (NULL: out of memory). */
enum conclave_code backup_write_object(FILE *file, const char *name, json_t *object) MUST_USE;

/* Like backup_write_object, for a MessagePack map. An "entry" also gets the decoded contents of its
 * commands. They are converted one at a time, because JSON values can take 200 times the memory of
 * their bytes. */
enum conclave_code backup_write_map(FILE *file, const char *name, const msgpack_object *map)
    MUST_USE;

/* Like backup_write_map, for a packed map. Returns BAD_REQUEST if it is invalid. */
enum conclave_code backup_write_line(FILE *file, const char *name, struct slice packed) MUST_USE;

/* Returns the value of a key in a map, or NULL. `map` may be NULL, or of another type. */
const msgpack_object *backup_member(const msgpack_object *map, const char *key);

/* Returns the items of the array under `key` in a map, or an empty array. */
msgpack_object_array backup_items(const msgpack_object *map, const char *key);

#endif
