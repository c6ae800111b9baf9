/* The auditor's own check of the routes of a file (docs/reference/STEPS.md, "What is refused"). */
#ifndef AUDIT_WAYS_H
#define AUDIT_WAYS_H

#include "proof/audit/constitution/file.h"

/* Returns why the routes of a track, or the tracks in its `takes`, break a rule, or NULL. */
const char *audit_ways_object(const struct audit_file *file, const msgpack_object *track,
                              const struct audit_track_steps *steps) MUST_USE;

/* Returns the target to which a motion on the track `taken` sends a main proposal with these steps.
 * Returns AUDIT_TO_NOWHERE if the track is not for motions, or names no such target. */
uint32_t audit_ways_move(const msgpack_object *taken, const struct audit_track_steps *steps);

#endif
