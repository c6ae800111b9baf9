/* The file of a constitution as a map: its outline, and the place in it that a refusal is about. */
#ifndef GOVERNANCE_FILE_H
#define GOVERNANCE_FILE_H

#include "common/base/numbers.h"
#include "governance/state/constitution.h"
#include "governance/track/track.h"

#define PLACE_DEPTH_MAX 8u

/* A path of keys and indexes from the top of the file. A check enters a value before it looks at
 * it, and returns at once if it refuses. So after a refusal, the place is that of the fault. */
struct place {
    uint32_t depth;
    struct {
        struct slice key; /* no data: the value is an item of a list */
        uint32_t index;
    } parts[PLACE_DEPTH_MAX];
};

/* Cut the place to `depth` parts, and append one. */
void place_key(struct place *place, uint32_t depth, struct slice key);
void place_text(struct place *place, uint32_t depth, const char *key);
void place_index(struct place *place, uint32_t depth, uint32_t index);

/* Sets the place to an entry of a section, or to the section if `name` is empty. */
void place_entry(struct place *place, const char *section, struct slice name);

/* The slices and objects point into the map. */
struct file {
    const msgpack_object *map;
    struct slice title;
    struct slice text;
    struct slice reads;             /* no data: the setting stays */
    bool confirm_joins;             /* counts only if the map has this key */
    const msgpack_object *trustees; /* NULL: the list stays */
    struct slice default_category;
    uint64_t second_call_ms;
    const msgpack_object *recovery; /* a map with the next two fields, or NULL */
    uint64_t recovery_officers, recovery_wait_ms;
    const msgpack_object *room_map; /* a map with the fields of `room`, or NULL */
    struct room_rules room;
    bool leavers_read;
    /* The sections: maps whose keys are distinct texts, or NULL. */
    const msgpack_object *groups, *powers, *policies, *tracks, *meetings;
    struct place place;
};

/* Reads the outline of a file, but not the entries of its sections. */
enum conclave_code file_read(struct machine_context *context, const msgpack_object *map,
                             struct file *file) MUST_USE;

/* Return the number of entries in a section, and the name of one. A key that is not a text in UTF-8
 * has an empty name. */
uint32_t file_count(const msgpack_object *section);
struct slice file_name(const msgpack_object *section, uint32_t index);

/* Returns the position of the first pair with this key, or the number of pairs. */
uint32_t file_position(const msgpack_object *map, struct slice key);

/* Return the value of a key, or NULL if it is missing or `map` is NULL or no map. */
const msgpack_object *file_find(const msgpack_object *map, struct slice key);
static inline const msgpack_object *file_get(const msgpack_object *map, const char *key)
{
    return file_find(map, slice_of_text(key));
}

/* Returns how many holders the groups can have together, or UINT64_MAX if there is no limit. An
 * empty list stands for all members. */
uint64_t file_seats(const struct file *file, const struct labels *groups);

/* Moves the place to the field or name that the refusal in context->error is about. Returns the
 * code of the refusal. */
enum conclave_code file_explain(struct machine_context *context, struct file *file,
                                enum conclave_code code) MUST_USE;

#endif
