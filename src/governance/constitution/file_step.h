/* Reads the keys that only the steps of a constitution have. */
#ifndef GOVERNANCE_FILE_STEP_H
#define GOVERNANCE_FILE_STEP_H

#include "governance/constitution/file.h"

/* Reads the step `index` from its map, which is NULL for an added step `enact`. The track must
 * already have all its steps, because routes name them. `file->place` must be within the track. */
enum conclave_code file_step_read(struct machine_context *context, struct file *file,
                                  const msgpack_object *map, struct track *track, uint32_t index)
    MUST_USE;

/* Returns the groups that vote or review in a step, with `members` in place of the empty list. */
struct labels file_step_groups(const struct track_step *step);

/* Returns the first of `groups` that `list` does not include, or an empty slice. `members` includes
 * every group, but not the applicants. */
struct slice file_first_missing(const struct labels *groups, const struct labels *list);

/* Returns one of the `policy_count + 1` policies of a vote. Index 0 is its default policy. */
static inline struct slice file_step_policy(const struct track_step *step, uint32_t index)
{
    return index == 0 ? step->policy : step->policies[index - 1].policy;
}

#endif
