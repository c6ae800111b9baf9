/* How a proposal gets from one step to another. Only files in this folder include this header. */
#ifndef GOVERNANCE_WORKFLOW_STEP_H
#define GOVERNANCE_WORKFLOW_STEP_H

#include "governance/proposal/proposal.h"
#include "governance/track/workflow_run.h"
#include "governance/track/track_store.h"

/* The poll of a vote step that is beginning. */
struct workflow_vote {
    uint8_t id[LIMIT_ID_BYTES];
    size_t id_size;     /* 0: the step has no poll */
    uint64_t closes_ms; /* the poll's deadline; 0: unknown, because a chair opened the poll */
};

/* A workflow run with its track. Both have their own copies of the records, so their slices stay
 * valid after writes. */
struct workflow {
    struct machine_context *context;
    struct buffer workflow_run_bytes, track_bytes;
    struct workflow_run run;
    struct track_version version;
    struct workflow_vote vote;
};

/* Loads the workflow run of a proposal. Returns NOT_FOUND if it has none. The caller must call
 * workflow_close after any result. */
enum conclave_code workflow_open(struct workflow *workflow, struct machine_context *context,
                                 uint32_t proposal) MUST_USE;
void workflow_close(struct workflow *workflow);

/* Like workflow_open, for the proposal that a command names. Refuses a proposal without steps. */
enum conclave_code workflow_open_named(struct workflow *workflow, struct machine_context *context,
                                       struct slice id, struct proposal *proposal) MUST_USE;

/* Loads the proposal of the workflow run. The slices point into the store. */
enum conclave_code workflow_proposal(const struct workflow *workflow, struct proposal *proposal)
    MUST_USE;

/* Why the present step ends. `by` is the chair who sent the current command, for END_MOVED. */
struct departure {
    enum step_end end;
    struct slice by;
};

/* Ends the present step, and begins the step with the index `to`, or ends the track if there is no
 * such step. If a chair moves the proposal to a vote and the poll is refused, returns the refusal
 * and writes nothing. */
enum conclave_code workflow_to(struct workflow *workflow, uint32_t to,
                               const struct departure *departure) MUST_USE;

/* Ends the present step without beginning another one. */
enum conclave_code workflow_stop(struct workflow *workflow, const struct departure *departure,
                                 enum workflow_run_state state) MUST_USE;

/* Begins the next step. */
enum conclave_code workflow_next(struct workflow *workflow, enum step_end end) MUST_USE;

/* Returns the proposal to its author for a revision. A proposal under vote or an accepted one
 * cannot be revised: it waits for a chair instead, for the reason `stuck`. */
enum conclave_code workflow_return(struct workflow *workflow, enum workflow_run_stuck stuck)
    MUST_USE;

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

/* Sets the timer for the next deadline of the present step. The caller saves the workflow run. */
enum conclave_code workflow_set_timer(struct workflow *workflow) MUST_USE;

/* Begins the next step if a discussion has lasted long enough and has no open concerns, or if all
 * tasks of a work step are finished. Sets `moved` to whether it did. */
enum conclave_code workflow_try(struct workflow *workflow, bool *moved) MUST_USE;

#endif
