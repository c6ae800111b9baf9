/* Checks the ways that a proposal can take through a track of a constitution. */
#ifndef GOVERNANCE_FILE_WAYS_H
#define GOVERNANCE_FILE_WAYS_H

#include "governance/constitution/file.h"
#include "governance/track/ways.h"

/* Refuses a route that skips the step `enact`, or that leads back or rejects after that step. The
 * other functions assume that this check has passed. `file->place` must be within the track. */
enum conclave_code ways_check_routes(struct machine_context *context, struct file *file,
                                     const struct track *track) MUST_USE;

/* Refuses a way to `enact` without a passed vote or an approved review, a step that no way reaches,
 * and a vote whose policies or routes do not fit the options that it can have. */
enum conclave_code ways_check(struct machine_context *context, struct file *file,
                              const struct ways *ways) MUST_USE;

/* Sets `file->place` to the route of this end, or to the nearest key that the step has. */
void ways_place_end(struct file *file, const struct track_step *step, enum route_end end);

#endif
