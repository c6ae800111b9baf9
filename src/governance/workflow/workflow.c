/* See workflow.h. */
#include "governance/workflow/attached/slate_vote.h"
#include "governance/workflow/workflow.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/poll/call.h"
#include "governance/proposal/proposal_record.h"
#include "governance/run/discussed.h"
#include "governance/run/election_record.h"
#include "governance/state/outage.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/floor.h"

static enum conclave_code withdrawn(struct workflow *workflow)
{
    return workflow_stop(workflow, &(struct departure){.end = END_WITHDRAWN}, RUN_WITHDRAWN);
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

enum conclave_code workflow_withdrawn(struct machine_context *context, uint32_t proposal)
{
    return workflow_with_run(context, proposal, withdrawn);
}

/* Handles a poll that passed without a constitution. Any poll about a proposal counts as the vote
 * of its track, even if a chair opened it before the proposal reached that step. On a track without
 * a vote, a returned or rejected proposal repeats its last step. */
static enum conclave_code passed(struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    const struct track *track = &workflow->version.track;
    uint32_t vote = track_find_vote(track);
    uint32_t next = vote == track->step_count ? run->step : vote + 1;
    bool over = run->state == RUN_DONE || run->state == RUN_WITHDRAWN;
    bool is_there = run->state == RUN_ACTIVE && run->step >= next;
    TRY(workflow_admit(workflow));
    if (over || is_there || (MUTANT(chair_poll_does_not_advance) && run->kind != STEP_VOTE)) {
        return CONCLAVE_OK;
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
    TRY(workflow_proposal(workflow, &proposal));
    if (state == RUN_DONE || state == RUN_WITHDRAWN) {
        return CONCLAVE_OK;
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
    TRY(workflow_resubmit(workflow));
    return workflow_stuck(workflow, stuck);
}

static enum conclave_code without_quorum(struct workflow *workflow)
{
    const struct poll *poll = workflow->context->poll;
    uint32_t least = poll->hidden.hiding.least;
    if (workflow->context->head.state_version >= STATE_VERSION_6 &&
        workflow_run_is_election(&workflow->run) && poll->cast_heads < least) {
        refusal_pack(&workflow->run.why, REFUSAL_VOTE_TOO_FEW,
                     &(struct refusal_details){.poll = poll->id, .least = least});
    }
    return undecided(workflow, STUCK_NO_QUORUM);
}

/* Records why a hidden vote was never counted. */
static void note_not_opened(struct workflow *workflow)
{
    refusal_pack(&workflow->run.why, REFUSAL_VOTE_NOT_OPENED,
                 &(struct refusal_details){.poll = workflow->context->poll->id});
}

static enum conclave_code not_opened(struct workflow *workflow)
{
    if (workflow->run.state == RUN_ACTIVE && workflow->run.kind == STEP_VOTE) {
        note_not_opened(workflow);
    }
    return undecided(workflow, STUCK_NO_QUORUM);
}

/* Handles a vote on several options that chose another proposal, or none because of a tie. Under
 * a constitution, only a tie gets here. */
static enum conclave_code not_chosen(struct workflow *workflow)
{
    if (workflow->run.constitution == 0) {
        return undecided(workflow, STUCK_NO_POLL);
    }
    TRY(undecided(workflow, STUCK_TIED));
    return option_record_tie(workflow);
}

static enum conclave_code cancelled(struct workflow *workflow)
{
    return undecided(workflow, STUCK_CANCELLED);
}

/* Returns whether the poll that is closing is about an amendment, and has failed only because
 * members did not vote, one group stood alone against it, or its trustees did not open it. */
static bool earns_call(const struct workflow *workflow, enum tally_outcome outcome)
{
    return workflow->version.track.amends && workflow->run.state == RUN_ACTIVE &&
           outcome != TALLY_PASSED && outcome != TALLY_CANCELLED &&
           (outcome == TALLY_NOT_OPENED || poll_absence(workflow->context->poll) != ABSENCE_NONE ||
            poll_may_overrule(workflow->context->poll));
}

static enum conclave_code awaits_call(struct workflow *workflow)
{
    const struct poll *poll = workflow->context->poll;
    struct workflow_run *run = &workflow->run;
    uint32_t least = poll->hidden.hiding.least;
    if (run->call != 0 && poll_absence(poll) == ABSENCE_TOTAL) {
        run->everybody = 1;
    }
    if (poll_absence(poll) == ABSENCE_NONE) {
        refusal_pack(&run->why, REFUSAL_VOTE_BLOCKED, &(struct refusal_details){.poll = poll->id});
    }
    if (poll->cast_heads > 0 && poll->cast_heads < least) {
        run->open_ballots = 1;
        refusal_pack(&run->why, REFUSAL_VOTE_TOO_FEW,
                     &(struct refusal_details){.poll = poll->id, .least = least});
    }
    return undecided(workflow, MUTANT(absent_vote_forgotten) ? STUCK_NOT : STUCK_ABSENT);
}

/* The author may repeat the same call. A further one would let the trustees lower the quorum. If a
 * restore has ended the poll, the trustees have not failed, so the ballots stay hidden. */
static enum conclave_code awaits_open_call(struct workflow *workflow)
{
    struct outage outage;
    TRY(outage_latest(workflow->context->transaction, &outage));
    if (outage.index == 0 || outage.until_ms != 0) {
        workflow->run.open_ballots = 1;
    }
    note_not_opened(workflow);
    return undecided(workflow, STUCK_NO_POLL);
}

static bool has_route(const struct workflow *workflow, enum tally_outcome outcome)
{
    const struct workflow_run *run = &workflow->run;
    return run->constitution != 0 && run->state == RUN_ACTIVE && run->kind == STEP_VOTE &&
           workflow_target(workflow, (enum route_end)outcome) != ROUTE_DEFAULT;
}

static enum conclave_code take_route(struct machine_context *context, uint32_t proposal,
                                     enum route_end end)
{
    struct workflow workflow;
    enum conclave_code code = workflow_open(&workflow, context, proposal);
    workflow.poll_closes = true;
    code = code == CONCLAVE_OK ? workflow_leave(&workflow, end) : code;
    if (code == CONCLAVE_OK && end == ROUTE_TIED) {
        code = option_record_tie(&workflow);
    }
    workflow_close(&workflow);
    return code;
}

/* Returns whether a presided meeting has failed to decide its item, because too few were there or
 * nobody voted. */
static bool stays_on_agenda(const struct workflow *workflow, enum tally_outcome outcome)
{
    return workflow->run.floor != FLOOR_NONE &&
           (outcome == TALLY_NO_QUORUM
                ? !has_route(workflow, outcome)
                : outcome == TALLY_FAILED && workflow->context->poll->cast_heads == 0);
}

/* Returns whether the trustees or a restore have kept an election from being counted. That says
 * nothing about its candidates, so its vote is repeated while it has attempts. */
static bool is_uncounted_election(const struct workflow *workflow, enum tally_outcome outcome)
{
    const struct workflow_run *run = &workflow->run;
    return workflow->context->head.state_version >= STATE_VERSION_7 &&
           outcome == TALLY_NOT_OPENED && workflow_run_is_election(run) &&
           run->state == RUN_ACTIVE && run->kind == STEP_VOTE && !has_route(workflow, outcome) &&
           run->begun[run->step] < workflow->version.track.steps[run->step].attempts;
}

static enum conclave_code vote_again(struct workflow *workflow)
{
    workflow->poll_closes = true;
    return floor_repeat(workflow);
}

/* Draws up the slate again, without those who may no longer stand. A vote that follows a count
 * keeps the options which that count has left. So does a vote that could be skipped as unopposed,
 * because a smaller slate would let the failure seat the remaining candidates. */
static enum conclave_code elect_again(struct workflow *workflow)
{
    struct slate slate;
    enum conclave_code code =
        slate_load(workflow->context->transaction, workflow->run.number, &slate);
    if (store_failed(code)) {
        return code;
    }
    const struct track_step *step = &workflow->version.track.steps[workflow->run.step];
    bool follows_count = slate.casting != 0 || slate.decided != 0 || slate.runoff_after != 0;
    if (!follows_count && step_route_written(step, ROUTE_UNOPPOSED) == ROUTE_DEFAULT) {
        TRY(slate_release(workflow));
    }
    workflow->run.begun[workflow->run.step]++;
    return vote_again(workflow);
}

/* What the end of a poll means for its proposal. */
enum workflow_verdict {
    VERDICT_BY_OUTCOME, /* the outcome gives the stage */
    VERDICT_BY_ROUTE,   /* the route that the vote step has for the outcome gives the stage */
    VERDICT_RUNOFF,     /* likewise, with the route for `runoff` */
    VERDICT_AGAIN,      /* the vote is repeated, at a meeting if it needs one */
    VERDICT_TO_CALL     /* the amendment is not rejected: its author can ask for a further call */
};

/* Sets `is_drawn` to whether the count of the poll that is ending has drawn up a runoff. */
static enum conclave_code find_runoff(const struct workflow *workflow, bool *is_drawn)
{
    struct slate slate;
    *is_drawn = false;
    if (workflow_target(workflow, ROUTE_RUNOFF) == ROUTE_DEFAULT) {
        return CONCLAVE_OK;
    }
    enum conclave_code code =
        slate_load(workflow->context->transaction, workflow->run.number, &slate);
    *is_drawn = code == CONCLAVE_OK && slate.runoff_after == workflow->context->poll->number;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Finds the verdict of context->poll, which is about the proposal and is ending. */
static enum conclave_code find_verdict(struct machine_context *context, uint32_t proposal,
                                       enum tally_outcome outcome, enum workflow_verdict *verdict)
{
    struct workflow workflow;
    *verdict = VERDICT_BY_OUTCOME;
    if (!has_constitution(context)) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = workflow_open(&workflow, context, proposal);
    bool has_runoff = false;
    if (code == CONCLAVE_OK && workflow.run.kind == STEP_VOTE) {
        code = find_runoff(&workflow, &has_runoff);
    }
    if (has_runoff) {
        *verdict = VERDICT_RUNOFF;
    } else if (code == CONCLAVE_OK && earns_call(&workflow, outcome)) {
        *verdict = VERDICT_TO_CALL; /* a further call comes before any route */
    } else if (code == CONCLAVE_OK &&
               (stays_on_agenda(&workflow, outcome) || is_uncounted_election(&workflow, outcome))) {
        *verdict = VERDICT_AGAIN;
    } else if (code == CONCLAVE_OK && has_route(&workflow, outcome)) {
        *verdict = VERDICT_BY_ROUTE;
    }
    /* The sweep has skipped a proposal that was under vote when the constitution changed. */
    bool was_skipped =
        code == CONCLAVE_NOT_FOUND ||
        (code == CONCLAVE_OK && workflow.run.constitution != context->head.constitution);
    workflow_close(&workflow);
    if (was_skipped) {
        return outcome == TALLY_PASSED && *verdict != VERDICT_BY_ROUTE && !has_runoff
                   ? CONCLAVE_OK
                   : workflow_sweep_again(context);
    }
    return code;
}

/* Moves the workflow run on, after the proposal's stage has been written. */
static enum conclave_code follow_verdict(struct machine_context *context, uint32_t proposal,
                                         enum tally_outcome outcome, enum workflow_verdict verdict)
{
    if (verdict == VERDICT_BY_ROUTE) {
        return take_route(context, proposal, (enum route_end)outcome);
    }
    if (verdict == VERDICT_RUNOFF) {
        return take_route(context, proposal, ROUTE_RUNOFF);
    }
    if (verdict == VERDICT_AGAIN) {
        return workflow_with_run(context, proposal,
                                 outcome == TALLY_NOT_OPENED ? elect_again : vote_again);
    }
    if (verdict == VERDICT_TO_CALL) {
        return workflow_with_run(context, proposal,
                                 outcome == TALLY_NOT_OPENED ? awaits_open_call : awaits_call);
    }
    switch (outcome) {
    case TALLY_PASSED:
        return workflow_with_run(context, proposal, passed);
    case TALLY_NO_QUORUM:
        return workflow_with_run(context, proposal, without_quorum);
    case TALLY_NOT_OPENED:
        return workflow_with_run(context, proposal, not_opened);
    case TALLY_CANCELLED:
        return workflow_with_run(context, proposal, cancelled);
    case TALLY_TIED:
        return workflow_with_run(context, proposal, not_chosen);
    case TALLY_FAILED:
    case TALLY_REJECTED_BY_VETO:
    case TALLY_TO_REVISION:
    case TALLY_EXPERTS_MISSING:
        return workflow_with_run(context, proposal,
                                 MUTANT(failed_vote_advances) ? passed : not_passed);
    }
    UNREACHABLE("outcome");
}

/* Returns the proposal's stage after a vote. An earlier decision stays in force, unless the vote
 * passed or `corrects` it. In state machine versions 2 and 3 every outcome that leads to a stage
 * replaces the earlier decision. */
static enum proposal_stage stage_voted(const struct machine_context *context,
                                       enum proposal_stage before, enum tally_outcome outcome,
                                       bool corrects)
{
    enum proposal_stage next = proposal_stage_after(outcome);
    bool upheld = context->head.state_version >= STATE_VERSION_4 &&
                  proposal_stage_decided(before) && outcome != TALLY_PASSED && !corrects;
    return next == 0 || upheld ? before : next;
}

enum conclave_code workflow_poll_decided(struct machine_context *context, struct slice id,
                                         enum tally_outcome outcome, bool corrects)
{
    struct buffer copy;
    struct proposal proposal;
    enum workflow_verdict verdict = VERDICT_BY_OUTCOME;
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = proposal_load_copy(context->transaction, id, &copy, &proposal);
    if (code == CONCLAVE_OK) {
        code = find_verdict(context, proposal.number, outcome, &verdict);
    }
    if (code == CONCLAVE_OK && verdict != VERDICT_BY_ROUTE && verdict != VERDICT_RUNOFF) {
        enum proposal_stage before = proposal.stage_before;
        code = proposal_save_stage(context, &proposal,
                                   verdict != VERDICT_BY_OUTCOME
                                       ? before
                                       : stage_voted(context, before, outcome, corrects));
    }
    if (code == CONCLAVE_OK) {
        code = follow_verdict(context, proposal.number, outcome, verdict);
    }
    buffer_close(&copy);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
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
    return workflow_with_run(context, proposal.number, function);
}

static enum conclave_code concern_ended(struct workflow *workflow)
{
    return workflow->run.kind == STEP_DISCUSSION ? workflow_try_in_time(workflow) : CONCLAVE_OK;
}

static enum conclave_code task_finished(struct workflow *workflow)
{
    return workflow->run.kind == STEP_WORK ? workflow_try_in_time(workflow) : CONCLAVE_OK;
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
    if (code == CONCLAVE_OK && run.asked_ms != 0 && workflow_run_is_owner(&run, author)) {
        run.asked_ms = 0;
        code = workflow_run_save(context, &run);
    }
    if (code == CONCLAVE_OK) {
        code = discussed_add(context, &run, author);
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
