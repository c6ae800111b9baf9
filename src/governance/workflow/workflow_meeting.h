/* Steps with `meeting`, which begin only during a meeting of their voters that has enough notice.
 *
 * A proposal that comes to such a step at another time is in the step, but waits without a deadline
 * (`awaits_meeting`). When the meeting begins, a timer starts the time of a discussion, and puts a
 * vote into the queue for polls. If somebody presides, floor.h decides instead. */
#ifndef GOVERNANCE_WORKFLOW_MEETING_H
#define GOVERNANCE_WORKFLOW_MEETING_H

#include "governance/meeting/meeting_notice.h"
#include "governance/track/track.h"

struct stake;
struct workflow;
struct workflow_run;

/* Like meeting_need_of, for a proposal, which needs no named meeting once it is carried over. */
struct meeting_need workflow_meeting_awaited(const struct workflow_run *run,
                                             const struct track *track, uint32_t step);

/* Finds the running sitting in which a step can begin. If there is none, `id` names no meeting, and
 * `id->at_ms` is the time at which to look again. Writes nothing. */
enum conclave_code workflow_meeting_find(struct workflow *workflow, const struct track_step *step,
                                         struct sitting_id *id) MUST_USE;

/* Records the present step as an item of the sitting. If `id` names no meeting, lets the step wait
 * instead. The caller saves the workflow run. */
enum conclave_code workflow_meeting_begin(struct workflow *workflow, const struct sitting_id *id)
    MUST_USE;

/* Calls the two functions above for a discussion with `meeting`. Does nothing for other steps. */
enum conclave_code workflow_meeting_discuss(struct workflow *workflow) MUST_USE;

/* Takes the step out of the queue, if it waits. The caller saves the workflow run. */
enum conclave_code workflow_meeting_unqueue(struct workflow *workflow) MUST_USE;

/* Finds the meeting for which an election waits if its step has a route for `no_meeting`. Sets no
 * id if none begins before the last term at stake could end, or if seats are vacant and cannot
 * wait. */
enum conclave_code workflow_meeting_in_time(struct meeting_running *running,
                                            const struct meeting_need *need,
                                            const struct stake *stake, struct sitting_id *id)
    MUST_USE;

/* If the step waits and has a route for `no_meeting`, takes that route, or looks again when its
 * meeting should have ended. An item that is carried over comes here too, so a meeting that moves
 * to an earlier day or is closed causes no wait. */
enum conclave_code workflow_meeting_await_in_time(struct workflow *workflow) MUST_USE;

#endif
