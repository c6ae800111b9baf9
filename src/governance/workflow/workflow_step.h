/* How a proposal gets from one step to another. Only files in this folder include this header. */
#ifndef GOVERNANCE_WORKFLOW_STEP_H
#define GOVERNANCE_WORKFLOW_STEP_H

#include "governance/meeting/sitting.h"
#include "governance/proposal/proposal.h"
#include "governance/run/workflow_run.h"
#include "governance/track/track_store.h"

struct placement;
struct poll_request;

/* The poll of a vote step that is beginning. */
struct workflow_vote {
    uint8_t id[LIMIT_ID_BYTES];
    size_t id_size;     /* 0: the step has no poll */
    uint64_t closes_ms; /* the poll's deadline; 0: unknown, because a chair opened the poll */
    /* Only on the tracks of a constitution, if the step has no poll. */
    bool waits;         /* the vote must wait for a free poll */
    bool waits_turn;    /* the proposal is attached, and must wait for its turn */
    bool takes_turns;   /* the proposal can change the constitution (turn.h) */
    bool returns;       /* the proposal could not be enacted, so it returns to its author */
    bool rivals_only;   /* its own text could not be enacted, and is left off the slate */
    bool lacks_meeting; /* the vote must wait for a meeting */
    bool is_skipped;    /* the vote is unopposed, or has no candidate */
    struct refusal why;
    struct sitting_id sitting; /* only for a step with `meeting` (workflow_meeting_find) */
};

/* A workflow run with its track. Both have their own copies of the records, so their slices stay
 * valid after writes. */
struct workflow {
    struct machine_context *context;
    struct buffer workflow_run_bytes, track_bytes, proposal_bytes;
    uint8_t track_id[LIMIT_ID_BYTES]; /* for run.track when the track starts */
    struct workflow_run run;
    struct track_version version;
    struct proposal proposal; /* only after workflow_copy_proposal */
    struct workflow_vote vote;
    bool poll_closes; /* the poll of the present step is closing, so no other can open yet */
    char won_in[LIMIT_ID_BYTES + 1]; /* holds run.passed after election_keep_winners */
};

/* Loads the workflow run of a proposal. Returns NOT_FOUND if it has none. The caller must call
 * workflow_close after any result. */
enum conclave_code workflow_open(struct workflow *workflow, struct machine_context *context,
                                 uint32_t proposal) MUST_USE;
void workflow_close(struct workflow *workflow);

/* Like workflow_open, for the proposal that a command names. Refuses a proposal without steps, and
 * as workflow_check_in_time does. */
enum conclave_code workflow_open_named(struct workflow *workflow, struct machine_context *context,
                                       struct slice id, struct proposal *proposal) MUST_USE;

/* Returns whether the deadline has ended the present step on a track of a constitution, and only
 * its timer has not run yet. Nothing else may end the step then, or a late timer would extend it.
 */
bool workflow_step_is_over(const struct workflow *workflow);

/* Loads the proposal of the workflow run. The slices point into the store. */
enum conclave_code workflow_proposal(const struct workflow *workflow, struct proposal *proposal)
    MUST_USE;

/* Loads a copy of the proposal into workflow->proposal. The copy stays valid after writes to the
 * store, but only until a step begins or ends, because that can load it again. */
enum conclave_code workflow_copy_proposal(struct workflow *workflow) MUST_USE;

/* Calls a function with the workflow run of a proposal, if it has one. */
enum conclave_code workflow_with_run(struct machine_context *context, uint32_t proposal,
                                     enum conclave_code (*function)(struct workflow *workflow))
    MUST_USE;

/* Why the present step ends. `by` is the sender of the current command, if that ends it by hand. */
struct departure {
    enum step_end end;
    struct slice by;
    uint8_t cause;  /* 1 + the enum route_end whose route is taken; 0: none */
    bool exhausted; /* the route leads to a step that has no attempt left */
};

/* Ends the present step, and begins the step with the index `to`, or ends the track if there is no
 * such step. If a chair moves the proposal to a vote and the poll is refused, returns the refusal
 * and writes nothing. Under a constitution this uses an attempt of that step, and rejects the
 * proposal if none is left. */
enum conclave_code workflow_to(struct workflow *workflow, uint32_t to,
                               const struct departure *departure) MUST_USE;

/* Begins the present step again, which uses no attempt. */
enum conclave_code workflow_repeat(struct workflow *workflow, const struct departure *departure)
    MUST_USE;

/* Ends the present step without beginning another one. */
enum conclave_code workflow_stop(struct workflow *workflow, const struct departure *departure,
                                 enum workflow_run_state state) MUST_USE;

/* Like workflow_stop, and gives the proposal the stage that goes with `state`. The step ends as
 * `state` says. `departure` may be NULL, and its `end` is ignored. */
enum conclave_code workflow_halt(struct workflow *workflow, enum workflow_run_state state,
                                 const struct departure *departure) MUST_USE;

/* Like workflow_halt, and records a refusal as the reason. Takes the details as `refuse` does. */
#define workflow_halt_for(workflow_, state_, reason_, ...)                                 \
    (refusal_pack(&(workflow_)->run.why, reason_, &(struct refusal_details){__VA_ARGS__}), \
     workflow_halt(workflow_, state_, NULL))

/* Returns the proposal to its author, because a check has refused it. */
enum conclave_code workflow_send_back(struct workflow *workflow, const struct refusal *why)
    MUST_USE;

/* Removes the proposal from the quota (share) of the member who submitted it. */
enum conclave_code workflow_release_share(struct workflow *workflow) MUST_USE;

/* Changes the proposal's stage from `revision` to `submitted`, because it goes on along its track.
 * Does nothing in other stages. */
enum conclave_code workflow_resubmit(struct workflow *workflow) MUST_USE;

/* Makes the author of an application an active member, because it has passed a vote. Does nothing
 * for other proposals, for later votes on the application, and if the author is no longer an
 * applicant. */
enum conclave_code workflow_admit(struct workflow *workflow) MUST_USE;

/* Marks the proposal as waiting for a chair, and saves the workflow run. Sends the event, unless
 * the proposal waited for the same reason before. */
enum conclave_code workflow_stuck(struct workflow *workflow, enum workflow_run_stuck stuck)
    MUST_USE;

/* Sends the event that the proposal is stuck, if it is. */
enum conclave_code workflow_emit_stuck(const struct workflow *workflow) MUST_USE;

/* Sets the timer for the next deadline of the present step. The caller saves the workflow run. */
enum conclave_code workflow_set_timer(struct workflow *workflow) MUST_USE;

/* Begins the next step if a discussion has lasted long enough and has no open concerns, or if all
 * tasks of a work step are finished, or as ready.h says. Sets `moved` to whether it did. */
enum conclave_code workflow_try(struct workflow *workflow, bool *moved) MUST_USE;

/* Starts the time of a discussion that has waited for its meeting. */
enum conclave_code workflow_discussion_convene(struct workflow *workflow) MUST_USE;

/* Ends the present step and begins the step `to`, without any check. Only for workflow_route.c. */
enum conclave_code workflow_enter(struct workflow *workflow, uint32_t to,
                                  const struct departure *departure) MUST_USE;

/* --- workflow_route.c --- */

/* Ends the present step, and takes its route for this end, which must not be ROUTE_DEFAULT. If the
 * proposal's stage no longer allows the route, for example after its acceptance, the proposal is
 * stuck instead. */
enum conclave_code workflow_leave(struct workflow *workflow, enum route_end end) MUST_USE;

/* Ends the present step, and sends the proposal to the target of a route (track.h). If the target
 * is not a step, `departure->end` is ignored. */
enum conclave_code workflow_route(struct workflow *workflow, uint32_t target,
                                  const struct departure *departure) MUST_USE;

/* Returns the target of the present step's route for this end. */
uint32_t workflow_target(const struct workflow *workflow, enum route_end end);

/* Returns where a step leads if it succeeds: a vote passes, and any other step is done. */
uint32_t workflow_onward(const struct workflow *workflow, uint32_t step);

/* Returns whether the step is a finished review with `keep_reviews`. */
bool workflow_is_kept(const struct workflow *workflow, uint32_t step);

/* --- workflow_discussion.c --- */

/* Returns the time before which the present discussion cannot end as done. */
uint64_t workflow_discussion_least_ms(const struct workflow *workflow);

/* Returns whether the present step is a discussion with `quiet`, whose deadline is still ahead. */
bool workflow_discussion_has_quiet(const struct workflow *workflow);

/* Keeps the present discussion open for this long from now, but not past its deadline. Saves the
 * workflow run. */
enum conclave_code workflow_discussion_keep_open(struct workflow *workflow, uint64_t for_ms)
    MUST_USE;

/* Starts the quiet time of a discussion again, after a revision, a new option or a resolved
 * concern. Saves the workflow run, also in any other step. */
enum conclave_code workflow_discussion_restart_quiet(struct workflow *workflow) MUST_USE;

/* --- track_timer.c --- */

/* Like workflow_try, after a command. If the step is over, first does what its timer would have
 * done by now. */
enum conclave_code workflow_try_in_time(struct workflow *workflow) MUST_USE;

/* --- workflow_start.c --- */

/* Begins the first step of the placement's track, and discards earlier reviews and votes. `by` is
 * the member who restarts the track by hand, or empty. */
enum conclave_code workflow_start(struct workflow *workflow, const struct placement *placement,
                                  struct slice by) MUST_USE;

/* Starts the track of a postponed proposal again. Refuses the command if the proposal could not be
 * submitted now. */
enum conclave_code workflow_resume(struct workflow *workflow, const struct command *command)
    MUST_USE;

/* --- workflow_vote.c --- */

/* Tries to open the poll of a vote step that is about to begin, and sets workflow->vote. Returns a
 * refusal only if `by_chair` on a track that is not of a constitution, and then writes nothing. */
enum conclave_code workflow_vote_open(struct workflow *workflow, const struct track_step *step,
                                      bool by_chair) MUST_USE;

/* Opens the poll of a vote step, and notes it in workflow->vote. A refusal writes nothing. */
enum conclave_code workflow_open_poll(struct workflow *workflow, struct poll_request *request)
    MUST_USE;

/* Copies workflow->vote to the workflow run, and puts a vote that waits into its queue. */
enum conclave_code workflow_vote_begin(struct workflow *workflow) MUST_USE;

/* Puts a vote that has waited for its turn or its meeting into the queue for polls. Saves the
 * workflow run. */
enum conclave_code workflow_vote_enqueue(struct workflow *workflow) MUST_USE;

/* Takes the vote out of its queue, if it waits. The caller saves the workflow run. */
enum conclave_code workflow_vote_unqueue(struct workflow *workflow) MUST_USE;

/* Sets `waits` to whether a proposal that takes turns (turn.h) must let another go first. */
enum conclave_code workflow_awaits_turn(const struct workflow *workflow, bool *waits) MUST_USE;

/* Sets the timer of the queues, if a vote waits in any of them. */
enum conclave_code workflow_votes_wake(struct machine_context *context) MUST_USE;

/* --- workflow_enact.c --- */

/* Refuses the proposal if it could not be enacted now. Call workflow_copy_proposal first. */
enum conclave_code workflow_check_enact(struct workflow *workflow) MUST_USE;

/* Refuses the proposal's own text, or a rival of it, if its effects could not run now. */
enum conclave_code workflow_check_text(struct workflow *workflow, const struct proposal *text)
    MUST_USE;

/* Sets `is_void` to whether the proposal is in the wait of `enact` or in the least time of a
 * review, and this time must start again because the cluster was restored or down. */
enum conclave_code workflow_wait_is_void(const struct workflow *workflow, bool *is_void) MUST_USE;

/* Handles the timer of an `enact` step. */
enum conclave_code workflow_enact(struct workflow *workflow) MUST_USE;

/* --- workflow_sweep.c --- */

/* Brings an undecided proposal that is not under vote under the constitution in force. Sets `moved`
 * if it was restarted, returned or withdrawn, or is left to the sweep for that. The caller must
 * then leave it alone. */
enum conclave_code workflow_follow_constitution(struct workflow *workflow, bool *moved) MUST_USE;

/* Places the newest revision under the file in force. Refuses it if its category or its effects
 * would change. `counted` says that `max_open` applies. Call workflow_copy_proposal first. */
enum conclave_code workflow_place_again(const struct workflow *workflow, bool counted,
                                        struct placement *placement) MUST_USE;

/* Sets `holds` to whether the proposal's vote must wait, because a running sweep
 * (workflow_sweep.c) may still change the options for its ballot. */
enum conclave_code workflow_sweep_holds_vote(const struct workflow *workflow, bool *holds) MUST_USE;

/* Sets `upgrades` to whether the sweep has yet to reach all proposals since an upgrade. */
enum conclave_code workflow_is_upgrading(struct kv_transaction *transaction, bool *upgrades)
    MUST_USE;

/* Starts the sweep from its beginning. */
enum conclave_code workflow_sweep_again(struct machine_context *context) MUST_USE;

/* Reads how often the cluster was restored under a constitution. */
enum conclave_code workflow_count_restores(struct kv_transaction *transaction, uint32_t *restores)
    MUST_USE;

#endif
