/* See workflow_step.h. */
#include "governance/workflow/workflow_step.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/schema/track.h"
#include "governance/notice/notice.h"
#include "governance/state/events.h"
#include "governance/state/share.h"
#include "governance/state/timer.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/attached/slate_vote.h"
#include "governance/workflow/election/election.h"
#include "governance/workflow/floor.h"
#include "governance/workflow/ready.h"
#include "governance/workflow/review/review.h"
#include "governance/workflow/step_counts.h"
#include "governance/workflow/turn.h"
#include "governance/workflow/workflow.h"
#include "governance/workflow/workflow_meeting.h"

enum conclave_code workflow_open(struct workflow *workflow, struct machine_context *context,
                                 uint32_t proposal)
{
    /* Not one initializer, because the track is large, and loading it sets all of it. */
    workflow->context = context;
    workflow->vote = (struct workflow_vote){0};
    workflow->poll_closes = false;
    buffer_init(&workflow->workflow_run_bytes, KV_VALUE_BYTES);
    buffer_init(&workflow->track_bytes, KV_VALUE_BYTES);
    buffer_init(&workflow->proposal_bytes, KV_VALUE_BYTES);
    struct workflow_run *run = &workflow->run;
    enum conclave_code code =
        workflow_run_load(context->transaction, proposal, &workflow->workflow_run_bytes, run);
    if (code != CONCLAVE_OK) {
        *run = (struct workflow_run){0};
        workflow->version = (struct track_version){0};
        return code;
    }
    code = track_load(context->transaction, run->track, run->version, &workflow->track_bytes,
                      &workflow->version);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

bool workflow_step_is_over(const struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    bool ends = run->kind != STEP_VOTE && run->kind != STEP_ENACT &&
                workflow_target(workflow, ROUTE_LATE) != ROUTE_DEFAULT;
    return ends && run->constitution != 0 && run->timer_ms != 0 && run->late == 0 &&
           workflow->context->head.time_ms > run->due_ms;
}

/* Refuses a command if a late timer is about to end the step, or to enact the proposal. */
static enum conclave_code check_in_time(struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    bool is_void = false;
    bool is_due = run->kind == STEP_ENACT && (run->timer_ms != 0 || run->waits != 0) &&
                  !option_is_qualified(run) && workflow->context->head.time_ms >= run->due_ms;
    if (is_due) {
        TRY(workflow_wait_is_void(workflow, &is_void));
    }
    bool is_over = is_due ? !is_void : workflow_step_is_over(workflow);
    return is_over ? refuse(workflow->context, REFUSAL_STEP_OVER, .proposal = run->id,
                            .step = run->name, .time = run->due_ms)
                   : CONCLAVE_OK;
}

enum conclave_code workflow_check_in_time(struct machine_context *context, uint32_t proposal)
{
    return workflow_with_run(context, proposal, check_in_time);
}

enum conclave_code workflow_open_named(struct workflow *workflow, struct machine_context *context,
                                       struct slice id, struct proposal *proposal)
{
    enum conclave_code code = proposal_load(context->transaction, id, proposal);
    if (code != CONCLAVE_OK) {
        /* Initialise it first, so that workflow_close is safe after an error. */
        *workflow = (struct workflow){.context = context};
        return code == CONCLAVE_NOT_FOUND
                   ? refuse(context, REFUSAL_PROPOSAL_UNKNOWN, .proposal = id)
                   : code;
    }
    code = workflow_open(workflow, context, proposal->number);
    if (code == CONCLAVE_OK) {
        return check_in_time(workflow);
    }
    return code == CONCLAVE_NOT_FOUND
               ? refuse(context, REFUSAL_PROPOSAL_WITHOUT_STEPS, .proposal = id)
               : code;
}

void workflow_close(struct workflow *workflow)
{
    buffer_close(&workflow->workflow_run_bytes);
    buffer_close(&workflow->track_bytes);
    buffer_close(&workflow->proposal_bytes);
}

enum conclave_code workflow_proposal(const struct workflow *workflow, struct proposal *proposal)
{
    enum conclave_code code =
        proposal_load(workflow->context->transaction, workflow->run.id, proposal);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

enum conclave_code workflow_copy_proposal(struct workflow *workflow)
{
    buffer_clear(&workflow->proposal_bytes);
    enum conclave_code code = proposal_load_copy(workflow->context->transaction, workflow->run.id,
                                                 &workflow->proposal_bytes, &workflow->proposal);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

enum conclave_code workflow_with_run(struct machine_context *context, uint32_t proposal,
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

/* --- Timers --- */

static void keep_sooner(uint64_t *soonest_ms, uint64_t time_ms)
{
    if (*soonest_ms == 0 || time_ms < *soonest_ms) {
        *soonest_ms = time_ms;
    }
}

static enum conclave_code clear_timer(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    uint64_t due_ms = run->timer_ms;
    run->timer_ms = 0;
    return due_ms == 0 ? CONCLAVE_OK
                       : timer_clear(workflow->context, due_ms, TIMER_STEP, run->number);
}

enum conclave_code workflow_set_timer(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    const struct track_step *step = &workflow->version.track.steps[run->step];
    uint64_t soonest_ms = 0;
    TRY(clear_timer(workflow));
    /* A vote uses its poll's deadline. */
    if (step->kind == STEP_VOTE || run->awaits_meeting != 0) {
        return CONCLAVE_OK;
    }
    if (step->kind == STEP_ENACT) { /* a timer runs after its time, but this one at `due_ms` */
        run->timer_ms = (MUTANT(enactment_does_not_wait) ? run->since_ms : run->due_ms) - 1;
        return timer_set(workflow->context, run->timer_ms, TIMER_STEP, run->number);
    }
    if (step->kind == STEP_REVIEW && run->least_ms != 0 && run->least_ms != LEAST_UNKNOWN) {
        keep_sooner(&soonest_ms, run->least_ms);
    }
    /* A discussion never ends in the command that begins it, so it needs a timer even if at_least
     * is 0. */
    if (step->kind == STEP_DISCUSSION &&
        workflow->context->head.time_ms <= workflow_discussion_least_ms(workflow)) {
        keep_sooner(&soonest_ms, workflow_discussion_least_ms(workflow));
    }
    if (run->late == 0) {
        keep_sooner(&soonest_ms, run->due_ms);
    }
    if (run->report_ms != 0) {
        keep_sooner(&soonest_ms, run->report_ms);
    }
    if (soonest_ms == 0) {
        return CONCLAVE_OK;
    }
    run->timer_ms = soonest_ms;
    return timer_set(workflow->context, soonest_ms, TIMER_STEP, run->number);
}

/* --- Ending a step --- */

/* Writes the present step into the history, if it has not ended before. */
static enum conclave_code end_step(struct workflow *workflow, const struct departure *departure)
{
    struct machine_context *context = workflow->context;
    struct workflow_run *run = &workflow->run;
    bool by_hand = departure->by.size > 0;
    bool active = run->state == RUN_ACTIVE;
    if (!active && !by_hand) {
        return CONCLAVE_OK;
    }
    /* If a chair moves the proposal after its step has ended, the history gets another item with
     * the chair's reason. */
    run->steps += active ? 0 : 1;
    const struct past_step past = {.step = run->step,
                                   .end = (uint8_t)departure->end,
                                   .since_ms = active ? run->since_ms : context->head.time_ms,
                                   .until_ms = context->head.time_ms,
                                   .by = by_hand ? departure->by : slice_of("", 0),
                                   .why_index = by_hand ? context->index : 0,
                                   .why_position = by_hand ? context->position : 0,
                                   .cause = run->constitution != 0 ? departure->cause : 0,
                                   .exhausted = departure->exhausted};
    TRY(past_step_save(context, run->number, run->steps, &past));
    TRY(workflow_vote_unqueue(workflow));
    TRY(workflow_meeting_unqueue(workflow));
    return clear_timer(workflow);
}

/* Sends the event that a step ended, began or both. */
static enum conclave_code emit_step(const struct workflow *workflow, struct slice from,
                                    const struct departure *departure)
{
    const struct workflow_run *run = &workflow->run;
    bool active = run->state == RUN_ACTIVE;
    struct slice none = slice_of("", 0);
    const struct proposal_step_event event = {
        .proposal = run->id,
        .track = run->track,
        .from = from,
        .end = slice_of_text(step_end_name((uint8_t)departure->end, departure->cause)),
        .step = active ? run->name : none,
        .kind = active ? slice_of_text(step_kind_name(run->kind)) : none,
        .by = active ? run->by : none,
        .due = active ? run->due_ms : 0};
    return event_emit(workflow->context, "proposal.step", &event);
}

enum conclave_code workflow_release_share(struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    const struct share_item item = {.kind = run->constitution == 0 ? SHARE_PROPOSALS
                                                                   : SHARE_TRACK_PROPOSALS,
                                    .number = run->number};
    return share_release(workflow->context, &item);
}

enum conclave_code workflow_stop(struct workflow *workflow, const struct departure *departure,
                                 enum workflow_run_state state)
{
    struct workflow_run *run = &workflow->run;
    TRY(end_step(workflow, departure));
    if (run->constitution != 0) {
        TRY(attached_close(workflow->context, run->number, 0));
    }
    if (state != RUN_RETURNED) {
        TRY(workflow_release_share(workflow));
    } else if (run->state == RUN_ACTIVE && run->kind == STEP_ENACT && !option_is_qualified(run) &&
               workflow->context->head.state_version >= STATE_VERSION_6) {
        TRY(notice_add(workflow->context,
                       &(struct notice){.kind = NOTICE_NOT_ENACTED, .proposal = run->id}));
    }
    run->state = (uint8_t)state;
    run->stuck = STUCK_NOT;
    run->due_ms = 0;
    run->report_ms = 0;
    run->asked_ms = 0;
    TRY(workflow_run_save(workflow->context, run));
    TRY(emit_step(workflow, run->name, departure));
    if (run->constitution == 0) {
        return CONCLAVE_OK;
    }
    return state == RUN_RETURNED || state == RUN_POSTPONED ? slate_release(workflow)
                                                           : slate_end(workflow, false);
}

enum conclave_code workflow_emit_stuck(const struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    if (run->stuck == STUCK_NOT) {
        return CONCLAVE_OK;
    }
    const struct proposal_stuck_event event = {
        .proposal = run->id,
        .step = run->name,
        .why = slice_of_text(workflow_run_stuck_name(run->stuck))};
    return event_emit(workflow->context, "proposal.stuck", &event);
}

enum conclave_code workflow_stuck(struct workflow *workflow, enum workflow_run_stuck stuck)
{
    bool is_new = workflow->run.stuck != stuck;
    workflow->run.stuck = (uint8_t)stuck;
    TRY(workflow_run_save(workflow->context, &workflow->run));
    return is_new ? workflow_emit_stuck(workflow) : CONCLAVE_OK;
}

enum conclave_code workflow_halt(struct workflow *workflow, enum workflow_run_state state,
                                 const struct departure *departure)
{
    static const struct {
        enum proposal_stage stage;
        enum step_end end;
    } halts[] = {[RUN_RETURNED] = {PROPOSAL_REVISION, END_RETURNED},
                 [RUN_DONE] = {PROPOSAL_ACCEPTED, END_DONE},
                 [RUN_REJECTED] = {PROPOSAL_REJECTED, END_REJECTED},
                 [RUN_WITHDRAWN] = {PROPOSAL_WITHDRAWN, END_WITHDRAWN},
                 [RUN_POSTPONED] = {PROPOSAL_SUBMITTED, END_POSTPONED}};
    struct departure ending = departure != NULL ? *departure : (struct departure){0};
    struct proposal proposal;
    ASSERT(state > RUN_ACTIVE && state <= RUN_POSTPONED);
    bool goes_on;
    TRY(election_keep_winners(workflow, &goes_on));
    if (goes_on) {
        return CONCLAVE_OK;
    }
    ending.end = halts[state].end;
    TRY(workflow_proposal(workflow, &proposal));
    if (proposal.stage != halts[state].stage) {
        TRY(proposal_put_stage(workflow->context, workflow->run.id, halts[state].stage));
    }
    return workflow_stop(workflow, &ending, state);
}

enum conclave_code workflow_send_back(struct workflow *workflow, const struct refusal *why)
{
    workflow->run.why = *why;
    return workflow_halt(workflow, RUN_RETURNED, NULL);
}

/* --- Beginning a step --- */

static enum conclave_code begin_step(struct workflow *workflow, uint32_t to)
{
    struct workflow_run *run = &workflow->run;
    const struct track_step *step = &workflow->version.track.steps[to];
    uint64_t now_ms = workflow->context->head.time_ms;
    enum conclave_code code = CONCLAVE_OK;
    run->state = RUN_ACTIVE;
    run->stuck = STUCK_NOT;
    run->step = (uint8_t)to;
    run->kind = (uint8_t)step->kind;
    run->late = 0;
    run->name = step->name;
    run->steps++;
    run->since_ms = now_ms;
    run->due_ms = now_ms + (step->kind == STEP_ENACT ? step->at_least_ms : step->within_ms);
    run->report_ms = step->report_ms == 0 ? 0 : now_ms + step->report_ms;
    run->asked_ms = 0;
    run->least_ms = 0;
    run->by = slice_of("", 0);
    run->poll = slice_of("", 0);
    run->why.reason = REFUSAL_NONE;
    run->done &= ~(1u << to);
    if (step->kind == STEP_REVIEW) {
        code = review_begin(workflow, to == run->kept_step ? run->kept_round : 0);
    } else {
        run->approvals = run->needed = 0;
        run->objections = run->allowed = 0;
    }
    if (step->kind == STEP_VOTE) {
        code = workflow_vote_begin(workflow);
    }
    TRY(code);
    if (run->constitution != 0) {
        TRY(workflow_count_restores(workflow->context->transaction, &run->restores));
    }
    TRY(workflow_meeting_discuss(workflow));
    return workflow_set_timer(workflow);
}

enum conclave_code workflow_discussion_convene(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    run->since_ms = workflow->context->head.time_ms;
    run->due_ms = run->since_ms + workflow->version.track.steps[run->step].within_ms;
    if (workflow->context->head.state_version >= STATE_VERSION_7) {
        run->least_ms = 0; /* an outage at an earlier meeting may have moved it */
    }
    TRY(workflow_meeting_discuss(workflow));
    TRY(attached_wake(workflow->context, run->number));
    TRY(workflow_set_timer(workflow));
    TRY(workflow_run_save(workflow->context, run));
    return emit_step(workflow, slice_of("", 0), &(struct departure){.end = END_CONVENED});
}

enum conclave_code workflow_resubmit(struct workflow *workflow)
{
    struct proposal proposal;
    TRY(workflow_proposal(workflow, &proposal));
    return proposal.stage == PROPOSAL_REVISION
               ? proposal_put_stage(workflow->context, workflow->run.id, PROPOSAL_SUBMITTED)
               : CONCLAVE_OK;
}

enum conclave_code workflow_enter(struct workflow *workflow, uint32_t to,
                                  const struct departure *departure)
{
    const struct track *track = &workflow->version.track;
    struct workflow_run *run = &workflow->run;
    bool by_hand = departure->by.size > 0;
    enum conclave_code code = CONCLAVE_OK;
    ASSERT(to < track->step_count);
    if (run->main == 0 && !turn_is_held(run)) {
        run->has_turn = 0;
    }
    workflow->vote = (struct workflow_vote){.id_size = 0};
    TRY(floor_follow(workflow, to, departure));
    if (track->steps[to].kind == STEP_VOTE) {
        code = workflow_vote_open(workflow, &track->steps[to], by_hand);
    }
    if (run->state == RUN_ACTIVE && run->step == run->kept_step && departure->end != END_REVISED) {
        run->kept_round = 0; /* only a revision interrupts a review without ending its round */
    }
    struct slice from = run->state == RUN_ACTIVE || by_hand ? run->name : slice_of("", 0);
    TRY(code);
    TRY(end_step(workflow, departure));
    bool stays = departure->end == END_REVISED && to == run->step;
    if (run->constitution != 0 && !stays) {
        TRY(attached_close(workflow->context, run->number, 0));
    }
    TRY(workflow_resubmit(workflow));
    TRY(begin_step(workflow, to));
    TRY(workflow_run_save(workflow->context, run));
    TRY(emit_step(workflow, from, departure));
    if (track->steps[to].takes.count > 0) {
        TRY(slate_reopen(workflow));
    }
    if (option_is_qualified(run)) {
        TRY(workflow_with_run(workflow->context, run->main, workflow_discussion_restart_quiet));
    }
    return workflow->vote.returns ? workflow_halt(workflow, RUN_RETURNED, NULL)
                                  : workflow_emit_stuck(workflow);
}

enum conclave_code workflow_try(struct workflow *workflow, bool *moved)
{
    const struct workflow_run *run = &workflow->run;
    struct step_counts counts;
    struct proposal proposal;
    *moved = false;
    if (run->state != RUN_ACTIVE || run->awaits_meeting != 0 || run->floor != FLOOR_NONE) {
        return CONCLAVE_OK;
    }
    TRY(workflow_proposal(workflow, &proposal));
    TRY(step_count(workflow->context->transaction, &proposal,
                   &workflow->version.track.steps[run->step], &counts));
    uint64_t least_ms = MUTANT(discussion_too_short) ? 0 : workflow_discussion_least_ms(workflow);
    bool discussed = run->kind == STEP_DISCUSSION &&
                     (counts.concerns == 0 || MUTANT(open_concern_ignored));
    if (discussed && workflow->context->head.time_ms < least_ms) {
        TRY(ready_are_all(workflow, &discussed));
    }
    bool is_complete = workflow->version.track.steps[run->step].ready ? run->approvals > 0
                                                                      : counts.unfinished == 0;
    bool worked = run->kind == STEP_WORK && counts.tasks > 0 &&
                  (is_complete || MUTANT(unfinished_task_ignored)) && !MUTANT(work_never_ends);
    bool is_held = false;
    enum conclave_code code = discussed ? attached_hold_discussion(workflow, false, &is_held)
                                        : CONCLAVE_OK;
    *moved = code == CONCLAVE_OK && (discussed || worked) && !is_held;
    return *moved ? workflow_leave(workflow, ROUTE_DONE) : code;
}
