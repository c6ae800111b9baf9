/* Attached proposals: amendments, motions and options (docs/reference/STEPS.md).
 *
 * An attached proposal travels on a track of its own, and belongs to a discussion of its main
 * proposal. Its first effect names the main proposal, and says what happens to it. Any further
 * effects are only carried: they run if the amended proposal or the option is enacted.
 *
 * Each main proposal has an index of its attached ones (run/attached_index.h), which is updated
 * when their workflow runs are saved. A change of the index sets a timer of the main proposal. That
 * timer withdraws or returns attached proposals, and opens their votes, a few in each log entry. So
 * no command moves two proposals. A late timer changes no outcome, because all code that moves an
 * attached proposal calls attached_follow_main first.
 *
 * attached_place.c   checks and completes a proposal that is being attached
 * attached_effect.c  amends or moves the main proposal
 * attached_timer.c   withdraws and returns them, and lets their votes open one at a time
 */
#ifndef GOVERNANCE_ATTACHED_H
#define GOVERNANCE_ATTACHED_H

#include "governance/run/attached_index.h"

struct placement;
struct placement_request;
struct workflow;

/* --- attached_place.c --- */

/* Returns whether the present step of the workflow run has begun, and takes attached proposals. */
bool attached_are_taken(const struct workflow_run *run, const struct track *track, uint64_t now_ms);

/* Sets `takes` to the tracks whose proposals can be attached now. An item that waits for its call
 * takes all but motions, so that the presiding member cannot cut off amendments by a quick vote. */
enum conclave_code attached_find_takes(struct kv_transaction *transaction,
                                       const struct workflow_run *run, const struct track *track,
                                       uint64_t now_ms, struct labels *takes) MUST_USE;

/* Notes the main proposal of a request in the placement, and sets `track` to the id of the attached
 * proposal's track, which may point into the store. Refuses the request if the main proposal does
 * not take that track now. */
enum conclave_code attached_choose_track(struct machine_context *context,
                                         const struct placement_request *request,
                                         struct placement *placement, struct slice *track) MUST_USE;

/* Makes and checks the effects of a request that has passed attached_choose_track. `track` is the
 * chosen one, and `author` the id of the request's author. Neither may point into the store. */
enum conclave_code attached_make_effects(struct machine_context *context,
                                         const struct placement_request *request,
                                         const struct track *track, struct slice author,
                                         struct placement *placement) MUST_USE;

/* Appends the effects that an attached proposal carries to `carried`, as a packed array. Appends
 * nothing if there are none. `packed` has all its effects. */
enum conclave_code attached_carried(struct slice packed, struct buffer *carried) MUST_USE;

/* Sets `left_alone` to whether an amendment carries exactly the effects of the revision of the
 * proposal `main_id` for which it was written. */
[[nodiscard]] enum conclave_code attached_left_effects(struct kv_transaction *transaction,
                                                       const struct workflow_run *run,
                                                       struct slice main_id, bool *left_alone);

/* Copies the title that an amendment gives its main proposal, or else "". `packed` has all effects
 * of an attached proposal. */
[[nodiscard]] enum conclave_code attached_new_title(struct slice packed,
                                                    char title[LIMIT_TITLE_BYTES + 1]);

/* Calls workflow_open and workflow_copy_proposal for a main proposal. */
enum conclave_code attached_open_main(struct workflow *main_workflow,
                                      struct machine_context *context, uint32_t number) MUST_USE;

/* Refuses carried effects unless the main proposal could have them now. `carried` is packed, and
 * must not point into the store. */
enum conclave_code attached_check_carried(const struct workflow *main_workflow,
                                          struct slice carried) MUST_USE;

/* --- attached_effect.c --- */

/* Refuses an attached proposal that could not have its effect on the main proposal now. */
enum conclave_code attached_check_enact(struct workflow *workflow, const struct proposal *proposal)
    MUST_USE;

/* Amends or moves the main proposal, after attached_check_enact. `proposal` must not point into the
 * store. */
enum conclave_code attached_enact(struct workflow *workflow, const struct proposal *proposal)
    MUST_USE;

/* --- attached_timer.c --- */

/* Withdraws an attached proposal whose debate has ended. Returns an amendment to its author if the
 * main proposal has been revised. Sets `moved` in both cases. Does nothing for other proposals. */
enum conclave_code attached_follow_main(struct workflow *workflow, bool *moved) MUST_USE;

/* Sets `holds` to whether attached proposals keep the discussion from ending. If `is_late`, only a
 * vote that has opened does so, and the other attached proposals are withdrawn. The timer of the
 * main proposal ends the discussion later. */
enum conclave_code attached_hold_discussion(struct workflow *workflow, bool is_late, bool *holds)
    MUST_USE;

#endif
