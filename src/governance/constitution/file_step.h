/* Reads the keys that only the steps of a constitution have. */
#ifndef GOVERNANCE_FILE_STEP_H
#define GOVERNANCE_FILE_STEP_H

#include "governance/constitution/file.h"
#include "governance/tally/condition.h"

/* Reads these keys of the step `index` from its map, and checks each on its own. The track must
 * have all its steps, also `enact`, because routes name them. `file->place` must be
 * within the track. */
enum conclave_code file_step_read(struct machine_context *context, struct file *file,
                                  const msgpack_object *map, struct track *track, uint32_t index)
    MUST_USE;

/* Reads a list of conditions for a review or an option. `file->place` must be at the list. */
enum conclave_code file_conditions_read(struct machine_context *context, struct file *file,
                                        const msgpack_object *array, enum condition_scope scope,
                                        struct slice texts[LIMIT_TRACK_CONDITIONS], uint32_t *count)
    MUST_USE;

/* Returns the first group that votes or reviews in `other` but not in `step`, or an empty slice. */
struct slice file_step_lacks(const struct track_step *step, const struct track_step *other);

#endif
