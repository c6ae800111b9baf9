/* Code shared by the commands that change a meeting. Only files in this folder include this
 * header. */
#ifndef GOVERNANCE_MEETING_CHANGE_H
#define GOVERNANCE_MEETING_CHANGE_H

#include "governance/meeting/meeting.h"

/* Loads a meeting, with the slices in `copy`. Refuses the command if the meeting is over or
 * cancelled. */
enum conclave_code meeting_load_coming(struct machine_context *context, struct slice id,
                                       struct buffer *copy, struct meeting *meeting) MUST_USE;

/* Refuses a start time that is not after the current log time, or is too far ahead. */
enum conclave_code meeting_check_beginning(struct machine_context *context, uint64_t at_ms)
    MUST_USE;

#endif
