/* The auditor's own reading of the routes of a track (docs/reference/STEPS.md). */
#ifndef AUDIT_ROUTE_H
#define AUDIT_ROUTE_H

#include "proof/audit/tracks.h"

/* A target is the index of a step, `count` for the end of the track, or one of these. */
#define AUDIT_TO_AUTHOR   (UINT32_MAX - 3)
#define AUDIT_TO_REJECT   (UINT32_MAX - 2)
#define AUDIT_TO_POSTPONE (UINT32_MAX - 1)
#define AUDIT_TO_NOWHERE  UINT32_MAX /* the proposal stays in its step */

/* Returns the target with this name, or AUDIT_TO_NOWHERE. */
uint32_t audit_route_named(const struct audit_track_steps *track, struct slice name);

/* Returns where the step leads if it ends in this way: "done", "objected", "late", "unopposed", or
 * the outcome of a poll. */
uint32_t audit_route(const struct audit_track_steps *track, uint32_t place, const char *end);

/* Returns where the step leads if it succeeds. */
uint32_t audit_route_onward(const struct audit_track_steps *track, uint32_t place);

/* Returns how often the step may begin for one revision. */
uint64_t audit_route_attempts(const struct audit_step *step);

/* Returns true if the step has the same routes and attempts in two versions of a track. */
bool audit_routes_equal(const struct audit_track_steps *one, const struct audit_track_steps *other,
                        uint32_t place);

/* Returns true if a path from this step to `enact` has a vote, or a step with `takes`. */
bool audit_route_meets_vote(const struct audit_track_steps *track, uint32_t place);

#endif
