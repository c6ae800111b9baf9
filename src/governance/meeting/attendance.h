/* Attendance in the votes of a sitting. A member who has sent meeting.attend and has not left is
 * `present` in each poll that opened during the sitting, even without a ballot. */
#ifndef GOVERNANCE_ATTENDANCE_H
#define GOVERNANCE_ATTENDANCE_H

#include "governance/meeting/sitting.h"

/* Counts the members who are present in a poll that has just opened, and lets later arrivals and
 * departures reach it. `poll` is the current poll. */
enum conclave_code attendance_count(struct machine_context *context, const struct sitting_id *id,
                                    struct poll *poll) MUST_USE;

#endif
