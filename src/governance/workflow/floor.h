/* The floor of a presided meeting, which one item holds at a time.
 *
 * A step with `meeting` waits in the queue until a member takes it up. The proposal then keeps the
 * floor through its debate, the motions about it, and its vote, which only a member or a motion
 * opens. When the meeting and any overtime have ended, the queue's timer carries over what is left,
 * a few items in each entry. At the next meeting that timer gives them the floor, in order.
 * presiding.h says who may act. */
#ifndef GOVERNANCE_FLOOR_H
#define GOVERNANCE_FLOOR_H

#include "governance/workflow/presiding.h"
#include "governance/workflow/workflow_step.h"

/* Sets `id` to the sitting in which the step with this index may begin now, because the proposal or
 * its main proposal has the floor. Otherwise `id` names no meeting. */
enum conclave_code floor_find(struct workflow *workflow, uint32_t step, struct sitting_id *id)
    MUST_USE;

/* Sets `is_in_room` to whether the proposal or its main proposal has the floor of a meeting that is
 * still running. */
enum conclave_code floor_is_in_room(struct workflow *workflow, bool *is_in_room) MUST_USE;

/* Keeps or gives up the floor before the step `to` begins. */
enum conclave_code floor_follow(struct workflow *workflow, uint32_t to,
                                const struct departure *departure) MUST_USE;

/* Gives a waiting proposal the floor. `author` is empty if nobody has called it. */
enum conclave_code floor_take(struct workflow *workflow, const struct sitting_id *id,
                              struct slice author) MUST_USE;

/* Ends the debate of the proposal that has the floor, or lets its waiting vote open. */
enum conclave_code floor_open_vote(struct workflow *workflow, struct slice author) MUST_USE;

/* Lets an undecided vote wait again, from its debate if it had one, so that a fuller room can still
 * amend it. Uses no attempt. */
enum conclave_code floor_repeat(struct workflow *workflow) MUST_USE;

/* Carries the proposal over if it has the floor in a meeting that has ended, and then sets `moved`.
 */
enum conclave_code floor_expire(struct workflow *workflow, bool *moved) MUST_USE;

/* Notes that a sitting has business, so that the timer handles its end. Returns NOT_FOUND if there
 * is nothing to note. Otherwise the room's slices are invalid afterwards. */
enum conclave_code floor_watch(struct machine_context *context, const struct room *room) MUST_USE;

/* Do one piece of the timer's work: for the sittings that have ended, or for a running one. Return
 * NOT_FOUND if there is none. */
enum conclave_code floor_tend_ended(struct machine_context *context) MUST_USE;
enum conclave_code floor_tend_running(struct machine_context *context, const struct sitting_id *id)
    MUST_USE;

#endif
