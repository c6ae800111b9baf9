/* Attached proposals: amendments, motions and options (docs/reference/ATTACHED.md).
 *
 * An attached proposal travels on a track of its own, and belongs to a discussion of its main
 * proposal. Its first effect names the main proposal, and says what happens to it. Any further
 * effects are only carried: they run if the amended proposal or the option is enacted.
 *
 * Each main proposal has an index of its attached ones, which is updated when their workflow runs
 * are saved. A change of the index sets a timer of the main proposal. That timer withdraws or
 * returns attached proposals, and opens their votes, a few in each log entry. So no command moves
 * two proposals. A late timer changes no outcome, because all code that moves an attached proposal
 * calls attached_follow_main first.
 *
 * attached.c         the index, and the end of a discussion
 * attached_place.c   checks and completes a proposal that is being attached
 * attached_effect.c  amends or moves the main proposal
 * attached_timer.c   withdraws and returns them, and lets their votes open one at a time
 */
#ifndef GOVERNANCE_ATTACHED_H
#define GOVERNANCE_ATTACHED_H

#include "governance/proposal/proposal.h"
#include "governance/track/workflow_run.h"

struct placement;
struct placement_request;
struct workflow;

/* The lists of the index. Each list is sorted as its comment says, and then oldest first. */
enum attached_list {
    ATTACHED_ALL,
    ATTACHED_OPEN,       /* undecided, except those in an open poll or in ATTACHED_OPTIONS */
    ATTACHED_OF_AUTHOR,  /* undecided; by author, and by whether they are options */
    ATTACHED_PENDING,    /* with their sponsors: the discussion waits for these */
    ATTACHED_QUEUE,      /* waiting for their turn to be voted on; motions come first */
    ATTACHED_TURN,       /* at most one, from its turn to be voted on until it is enacted */
    ATTACHED_AMENDMENTS, /* active and not in a poll; by the revision that they amend */
    ATTACHED_OPTIONS,    /* qualified options (option.h); most sponsors first */
    ATTACHED_LISTS
};

/* --- attached.c --- */

/* Starts a scan of a list of the proposal with the number `main_number`. workflow_run_next reads
 * it. */
void attached_scan(struct scan *scan, uint32_t main_number, enum attached_list list);

/* Starts a scan of one author's undecided options, or amendments and motions. */
void attached_scan_author(struct scan *scan, uint32_t main_number, uint32_t author, bool options);

/* Reads the first workflow run of a list, or returns NOT_FOUND. The slices point into the store. */
enum conclave_code attached_first(struct kv_transaction *transaction, uint32_t main_number,
                                  enum attached_list list, struct workflow_run *run) MUST_USE;

/* Sets `any` to whether the list has a proposal. */
enum conclave_code attached_any(struct kv_transaction *transaction, uint32_t main_number,
                                enum attached_list list, bool *any) MUST_USE;

/* Returns whether the workflow run was in the list when it was last saved. */
static inline bool attached_is_in(const struct workflow_run *run, enum attached_list list)
{
    return (run->attached_lists & 1u << list) != 0;
}

/* Updates the index for an attached proposal whose workflow run is being saved. */
enum conclave_code attached_index(struct machine_context *context, struct workflow_run *run)
    MUST_USE;

/* Takes an attached proposal out of the index. Call this before changing a field of its keys. */
enum conclave_code attached_unindex(struct machine_context *context, struct workflow_run *run)
    MUST_USE;

/* Ends the debate on a proposal. Its timer then withdraws the proposals that are attached now,
 * except qualified options and the proposal with the number `spared` (0: none). Qualified options
 * are withdrawn when the main proposal is decided or withdrawn. */
enum conclave_code attached_close(struct machine_context *context, uint32_t main_number,
                                  uint32_t spared) MUST_USE;

/* Sets the timer of the main proposal to now, if an undecided proposal is attached. Call this after
 * a revision, so that outdated amendments return to their authors, and when a discussion begins at
 * its meeting. */
enum conclave_code attached_wake(struct machine_context *context, uint32_t main_number) MUST_USE;

/* Sets `closed` to whether attached_close has ended the debate in which the run was attached. */
enum conclave_code attached_is_closed(struct kv_transaction *transaction,
                                      const struct workflow_run *run, bool *closed) MUST_USE;

/* Returns whether attached proposals can lock this main proposal, so that its author can neither
 * revise nor withdraw it. After the discussion, only qualified options lock it, because they would
 * be lost with it. They do not lock a stuck proposal, which may need a revision to go on. */
static inline bool attached_can_lock(const struct workflow_run *run)
{
    return run->state == RUN_ACTIVE && (run->kind == STEP_DISCUSSION || run->stuck == STUCK_NOT);
}

/* Refuses to revise or withdraw a main proposal that is locked. */
enum conclave_code attached_check_unlocked(struct machine_context *context, uint32_t main_number)
    MUST_USE;

/* --- attached_place.c --- */

/* Returns whether the present step of the workflow run takes attached proposals now. */
bool attached_are_taken(const struct workflow_run *run, const struct track *track, uint64_t now_ms);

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
