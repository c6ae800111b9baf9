/* The auditor's own reading of the versions of a constitution (docs/reference/PROTOCOL.md,
 * "constitution_file"). Each version is kept as it was sent. A track is the file's map for it. */
#ifndef AUDIT_FILE_H
#define AUDIT_FILE_H

#include "proof/audit/rule.h"
#include "proof/audit/tracks.h"

#define AUDIT_MEMBERS    "members"
#define AUDIT_APPLICANTS "applicants"

struct audit_file {
    uint32_t version; /* from 1 */
    uint8_t sha256[32];
    uint64_t index;                    /* of the log entry that adopted it */
    uint64_t time_ms;                  /* of that entry */
    char by[LIMIT_ID_BYTES + 1];       /* who applied it by hand, or "" */
    char proposal[LIMIT_ID_BYTES + 1]; /* the proposal that enacted it, or "" */
    msgpack_object *map;               /* owned */
    struct audit_policies policies;
    struct audit_file *earlier, *later; /* NULL: there is none */
};

/* Reads the map `file` of a constitution.apply. Errors: BAD_REQUEST, NO_MEMORY. */
enum conclave_code audit_file_read(struct paged *heap, const msgpack_object *map,
                                   struct audit_file **file) MUST_USE;
void audit_file_free(struct paged *heap, struct audit_file *file);

/* Returns a track, or NULL. */
const msgpack_object *audit_file_track(const struct audit_file *file, struct slice id);

/* Returns the id of the track that has this category. It is empty if there is none. */
struct slice audit_file_track_of(const struct audit_file *file, struct slice category);

/* Returns the list of groups that have a power, or NULL. `group` is "" or what follows the colon.
 */
const msgpack_object *audit_file_power(const struct audit_file *file, const char *power,
                                       struct slice group);

uint64_t audit_file_second_call_ms(const struct audit_file *file);

/* Reads the steps of a track, with the step `enact` that it may leave out. Returns false if they
 * are malformed. */
bool audit_file_steps(const msgpack_object *track, struct audit_track_steps *steps) MUST_USE;

/* Returns the body of a track's fixed effect of this kind, or NULL. */
const msgpack_object *audit_file_fixed(const msgpack_object *track, const char *kind);

/* Returns the list of groups who may submit on a track. */
const msgpack_object *audit_file_from(const msgpack_object *track);

/* Returns the list of groups who review or vote in a step of a file's track. */
const msgpack_object *audit_file_by(const struct audit_step *step);

bool audit_file_amends(const msgpack_object *track);
bool audit_file_fixes_effects(const msgpack_object *track);

/* Returns why the constitution could not always be amended under this file, or NULL if it keeps
 * the three rules for amending (amendable.c). `name` gets the track, power or policy at fault. */
const char *audit_file_object(const struct audit_file *file, struct slice *name) MUST_USE;

/* Returns a duration of the file's key `room`, or 0. `file` may be NULL. */
uint64_t audit_file_room_ms(const struct audit_file *file, const char *key);

/* Likewise returns why `stand_in`, or `early_close` beside `close_when`, is not allowed as the file
 * has it, or under this state machine version. */
const char *audit_file_object_to_keys(const struct audit_file *file, uint64_t rules,
                                      struct slice *name) MUST_USE;

#endif
