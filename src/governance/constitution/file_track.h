/* Reads and checks one track of a constitution. */
#ifndef GOVERNANCE_FILE_TRACK_H
#define GOVERNANCE_FILE_TRACK_H

#include "governance/constitution/file.h"

/* Reads the entry `index` of the file's tracks. The file's groups and policies must be in force.
 * Fills in the defaults and the step `enact`. The track points into the file and into `effects`. */
enum conclave_code file_track_read(struct machine_context *context, struct file *file,
                                   uint32_t index, struct buffer *effects, struct track *track)
    MUST_USE;

/* Returns the kind of attached proposal that a track is for, and sets `move_to` for a motion. The
 * map of the track may be unchecked, or NULL. */
enum track_attaches file_track_attaches(const msgpack_object *track, struct slice *move_to);

/* Sets the place to a key of a step, or to the step if `key` is NULL. The place must be within the
 * track. */
void file_place_step(struct file *file, const struct track_step *step, const char *key);

/* The next functions read the list of names under `key`. `file->place` must be at that list. */

/* Reads a list of groups. It can also name `members`, and `special` unless that is NULL. */
enum conclave_code file_read_groups(struct machine_context *context, const struct file *file,
                                    const char *key, const msgpack_object *array,
                                    const char *special, struct labels *groups) MUST_USE;

/* Reads a list of at most LABELS_MAX tracks of the file. */
enum conclave_code file_read_tracks(struct machine_context *context, struct file *file,
                                    const char *key, const msgpack_object *array,
                                    struct labels *tracks) MUST_USE;

#endif
