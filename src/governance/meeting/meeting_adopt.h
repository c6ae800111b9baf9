/* The meetings that a constitution sets. Nobody can move or cancel them. */
#ifndef GOVERNANCE_MEETING_ADOPT_H
#define GOVERNANCE_MEETING_ADOPT_H

#include "governance/state/context.h"

/* Makes the meetings of a file those in force, after its groups: calls, changes and cancels
 * meetings. `author` adopts the file. `meetings` is the file's map, or NULL. May refuse after it
 * has written (trial/trial.h), and then sets `refused` to the id of the meeting. */
enum conclave_code meetings_adopt(struct machine_context *context, struct slice author,
                                  const msgpack_object *meetings, struct slice *refused) MUST_USE;

/* Refuses a malformed `zone`, for a fixed effect in the file. */
enum conclave_code meeting_check_zone(struct machine_context *context, const msgpack_object *map)
    MUST_USE;

#endif
