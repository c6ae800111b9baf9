/* See workflow.h. */
#include "governance/track/workflow.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/state/share.h"
#include "governance/track/workflow_step.h"

/* Counts a new workflow run towards the quota (share) of the member who submitted the proposal. It
 * stays there after a transfer, because the new author has not consented. */
static enum conclave_code hold_share(struct machine_context *context,
                                     const struct workflow_run *run)
{
    struct key share;
    share_key(&share, SHARE_PROPOSALS, run->author);
    return share_hold(context, &share,
                      &(struct share_item){.kind = SHARE_PROPOSALS, .number = run->number});
}

enum conclave_code workflow_begin(struct machine_context *context, const struct proposal *proposal,
                                  uint32_t author, struct slice track)
{
    struct workflow workflow = {.context = context};
    struct workflow_run *run = &workflow.run;
    enum conclave_code code = CONCLAVE_OK;
    if (track.size == 0) {
        code = track_of_category(context->transaction, proposal->category, &track);
    }
    if (code == CONCLAVE_NOT_FOUND) {
        return CONCLAVE_OK;
    }
    buffer_init(&workflow.workflow_run_bytes, KV_VALUE_BYTES);
    buffer_init(&workflow.track_bytes, KV_VALUE_BYTES);
    if (code == CONCLAVE_OK) {
        /* Copy `track`, because it may point into the store. */
        buffer_append(&workflow.workflow_run_bytes, track.data, track.size);
        code = workflow.workflow_run_bytes.status;
    }
    if (code == CONCLAVE_OK) {
        *run = (struct workflow_run){.number = proposal->number,
                                     .id = proposal->id,
                                     .author = author,
                                     .track = buffer_slice(&workflow.workflow_run_bytes)};
        code = track_load(context->transaction, run->track, 0, &workflow.track_bytes,
                          &workflow.version);
    }
    if (code == CONCLAVE_OK && workflow.version.track.step_count > 0) {
        run->version = workflow.version.version;
        run->of = (uint8_t)workflow.version.track.step_count;
        run->admits = workflow.version.track.admits ? 1 : 0;
        code = hold_share(context, run);
        if (code == CONCLAVE_OK) {
            code = workflow_to(&workflow, 0, &(struct departure){.end = END_NONE});
        }
    }
    workflow_close(&workflow);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Handles a revision.
 * - A returned proposal repeats the step that returned it. Instead of a vote, it repeats the
 *   discussion before the vote, if there is one, so that members can read the revision before they
 *   vote again.
 * - A review begins anew if it has reviews of an earlier revision. */
static enum conclave_code revised(struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    const struct track_step *step = &workflow->version.track.steps[run->step];
    if (run->state == RUN_RETURNED) {
        bool discuss = step->kind == STEP_VOTE && run->step > 0 && step[-1].kind == STEP_DISCUSSION;
        return workflow_to(workflow, run->step - (discuss ? 1u : 0u),
                           &(struct departure){.end = END_NONE});
    }
    if (run->state == RUN_ACTIVE && step->kind == STEP_REVIEW && !step->keep_reviews &&
        run->approvals + run->objections > 0) {
        return workflow_to(workflow, run->step, &(struct departure){.end = END_REVISED});
    }
    return CONCLAVE_OK;
}

static enum conclave_code withdrawn(struct workflow *workflow)
{
    return workflow_stop(workflow, &(struct departure){.end = END_WITHDRAWN}, RUN_WITHDRAWN);
}

/* Calls a function with the workflow run of a proposal, if it has one. */
static enum conclave_code with_run(struct machine_context *context, uint32_t proposal,
                                   enum conclave_code (*function)(struct workflow *workflow))
{
    struct workflow workflow;
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = workflow_open(&workflow, context, proposal);
    if (code == CONCLAVE_OK) {
        code = function(&workflow);
    } else if (code == CONCLAVE_NOT_FOUND) {
        code = CONCLAVE_OK;
    }
    workflow_close(&workflow);
    return code;
}

enum conclave_code workflow_check_category(struct machine_context *context,
                                           const struct proposal *proposal)
{
    struct workflow_run run;
    enum conclave_code code = workflow_run_load(context->transaction, proposal->number, NULL, &run);
    if (code == CONCLAVE_OK && run.step > 0) {
        return refuse(context, REFUSAL_CATEGORY_BY_OTHER, .proposal = proposal->id);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code workflow_revised(struct machine_context *context, uint32_t proposal)
{
    return with_run(context, proposal, revised);
}

enum conclave_code workflow_withdrawn(struct machine_context *context, uint32_t proposal)
{
    return with_run(context, proposal, withdrawn);
}

/* Handles a poll that passed. Any poll about a proposal counts as the vote of its track, even if a
 * chair opened it before the proposal reached that step. On a track without a vote, a returned or
 * rejected proposal repeats its last step. */
static enum conclave_code passed(struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    const struct track *track = &workflow->version.track;
    uint32_t vote = track_find_vote(track);
    uint32_t next = vote == track->step_count ? run->step : vote + 1;
    bool over = run->state == RUN_DONE || run->state == RUN_WITHDRAWN;
    bool is_there = run->state == RUN_ACTIVE && run->step >= next;
    enum conclave_code code = workflow_admit(workflow);
    if (code != CONCLAVE_OK || over || is_there ||
        (MUTANT(chair_poll_does_not_advance) && run->kind != STEP_VOTE)) {
        return code;
    }
    enum step_end end = run->kind == STEP_VOTE ? END_DONE : END_DECIDED;
    return workflow_to(workflow, next, &(struct departure){.end = end});
}

/* Handles a poll that did not pass. Even a rejected proposal can return to its author here, because
 * imported minutes can correct earlier ones. */
static enum conclave_code not_passed(struct workflow *workflow)
{
    struct proposal proposal;
    uint8_t state = workflow->run.state;
    enum conclave_code code = workflow_proposal(workflow, &proposal);
    if (code != CONCLAVE_OK || state == RUN_DONE || state == RUN_WITHDRAWN) {
        return code;
    }
    if (proposal.stage == PROPOSAL_REJECTED && state != RUN_REJECTED) {
        return workflow_stop(workflow, &(struct departure){.end = END_REJECTED}, RUN_REJECTED);
    }
    if (proposal.stage == PROPOSAL_REVISION && state != RUN_RETURNED) {
        return workflow_stop(workflow, &(struct departure){.end = END_RETURNED}, RUN_RETURNED);
    }
    /* An accepted proposal stays accepted. If its track waited for this vote, a chair decides about
     * the next step. */
    return state == RUN_ACTIVE && workflow->run.kind == STEP_VOTE
               ? workflow_stuck(workflow, STUCK_NO_POLL)
               : CONCLAVE_OK;
}

/* Handles the poll of a vote step that decided nothing. The proposal waits for a chair, who can
 * open the vote again. The proposal returns to its stage before the poll, except that `revision`
 * becomes `submitted`. */
static enum conclave_code undecided(struct workflow *workflow, enum workflow_run_stuck stuck)
{
    if (workflow->run.state != RUN_ACTIVE || workflow->run.kind != STEP_VOTE) {
        return CONCLAVE_OK;
    }
    workflow->run.due_ms = 0;
    enum conclave_code code = workflow_resubmit(workflow);
    return code == CONCLAVE_OK ? workflow_stuck(workflow, stuck) : code;
}

static enum conclave_code without_quorum(struct workflow *workflow)
{
    return undecided(workflow, STUCK_NO_QUORUM);
}

/* Handles a vote on several options that chose another proposal, or none because of a tie. */
static enum conclave_code not_chosen(struct workflow *workflow)
{
    return undecided(workflow, STUCK_NO_POLL);
}

static enum conclave_code cancelled(struct workflow *workflow)
{
    return undecided(workflow, STUCK_CANCELLED);
}

enum conclave_code workflow_decided(struct machine_context *context, uint32_t proposal,
                                    enum tally_outcome outcome)
{
    switch (outcome) {
    case TALLY_PASSED:
        return with_run(context, proposal, passed);
    case TALLY_NO_QUORUM:
        return with_run(context, proposal, without_quorum);
    case TALLY_CANCELLED:
        return with_run(context, proposal, cancelled);
    case TALLY_TIED:
        return with_run(context, proposal, not_chosen);
    case TALLY_FAILED:
    case TALLY_REJECTED_BY_VETO:
    case TALLY_TO_REVISION:
    case TALLY_EXPERTS_MISSING:
        return with_run(context, proposal, MUTANT(failed_vote_advances) ? passed : not_passed);
    }
    UNREACHABLE("outcome");
}

/* Calls a function with the workflow run of the proposal with this id, if it has one. */
static enum conclave_code with_run_of(struct machine_context *context, struct slice id,
                                      enum conclave_code (*function)(struct workflow *workflow))
{
    struct proposal proposal;
    enum conclave_code code = proposal_load(context->transaction, id, &proposal);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    return with_run(context, proposal.number, function);
}

static enum conclave_code concern_ended(struct workflow *workflow)
{
    bool moved;
    return workflow->run.kind == STEP_DISCUSSION ? workflow_try(workflow, &moved) : CONCLAVE_OK;
}

static enum conclave_code task_finished(struct workflow *workflow)
{
    bool moved;
    return workflow->run.kind == STEP_WORK ? workflow_try(workflow, &moved) : CONCLAVE_OK;
}

enum conclave_code workflow_commented(struct machine_context *context, struct slice id,
                                      uint32_t author)
{
    struct proposal proposal;
    struct buffer copy;
    struct workflow_run run;
    enum conclave_code code = proposal_load(context->transaction, id, &proposal);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    buffer_init(&copy, KV_VALUE_BYTES);
    code = workflow_run_load(context->transaction, proposal.number, &copy, &run);
    if (code == CONCLAVE_OK && run.asked_ms != 0 && run.author == author) {
        run.asked_ms = 0;
        code = workflow_run_save(context, &run);
    }
    buffer_close(&copy);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code workflow_concern_ended(struct machine_context *context, struct slice proposal)
{
    return with_run_of(context, proposal, concern_ended);
}

enum conclave_code workflow_task_finished(struct machine_context *context, struct slice proposal)
{
    return with_run_of(context, proposal, task_finished);
}
