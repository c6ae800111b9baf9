/* Attendance in the votes of a sitting. A member who has sent meeting.attend and has not left is
 * `present` in each poll that opened during the sitting, even without a ballot. */
#ifndef GOVERNANCE_ATTENDANCE_H
#define GOVERNANCE_ATTENDANCE_H

#include "governance/meeting/sitting.h"

/* Counts the sitting's attendees as present in the current poll, which has just opened. Registers
 * the poll with the sitting, so that later arrivals and departures count too. */
enum conclave_code attendance_count(struct machine_context *context, const struct sitting_id *id,
                                    struct poll *poll) MUST_USE;

/* Lets a member arrive who has just cast a ballot in a poll of a sitting, and has no record there.
 * Does nothing for other polls. Afterwards another poll may be the current one. */
[[nodiscard]] enum conclave_code attendance_note_ballot(struct machine_context *context,
                                                        const struct command *command,
                                                        struct poll *poll);

#endif
