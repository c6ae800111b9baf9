/* The auditor's own check of the ways through a track of a file (docs/reference/CONSTITUTION.md).
 */
#ifndef AUDIT_WAYS_H
#define AUDIT_WAYS_H

#include "proof/audit/constitution/file.h"

/* Returns why the routes of a track, or the tracks that it takes, break a rule. Returns NULL if
 * they keep all. */
const char *audit_ways_object(const struct audit_file *file, const msgpack_object *track,
                              const struct audit_track_steps *steps) MUST_USE;

/* Returns the target to which the proposals of a track move a main proposal with these steps, or
 * AUDIT_TO_NOWHERE. */
uint32_t audit_ways_move(const msgpack_object *taken, const struct audit_track_steps *steps);

#endif
