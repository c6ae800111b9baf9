/* Handles the timers of steps: the time of a step is over, a report on the work is due, its
 * reviews must be counted again (run/review_sweep.h), or the proposal lapses (run/lapse.h). */
#include "common/base/mutant.h"
#include "common/schema/track.h"
#include "governance/run/lapse.h"
#include "governance/run/review_sweep.h"
#include "governance/state/events.h"
#include "governance/state/timer.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/floor.h"
#include "governance/workflow/review/review.h"
#include "governance/workflow/workflow_step.h"

/* Returns the word of the event proposal.late. A route for `late` has the word of its short form,
 * or `next` if it has none. */
static enum step_late late_word(const struct workflow *workflow)
{
    switch (workflow_target(workflow, ROUTE_LATE)) {
    case ROUTE_DEFAULT:
        return workflow->version.track.steps[workflow->run.step].late;
    case ROUTE_AUTHOR:
        return LATE_RETURN;
    case ROUTE_REJECT:
        return LATE_REJECT;
    default:
        return LATE_NEXT;
    }
}

/* Runs the action (enum step_late) that the track sets for an overdue step. Sets `moved` if the
 * step has ended. */
static enum conclave_code handle_late(struct workflow *workflow, bool *moved)
{
    struct workflow_run *run = &workflow->run;
    const struct track_step *step = &workflow->version.track.steps[run->step];
    const struct proposal_late_event event = {
        .proposal = run->id,
        .step = run->name,
        .kind = slice_of_text(step_kind_name(step->kind)),
        .due = run->due_ms,
        .late = slice_of_text(step_late_name(late_word(workflow)))};
    TRY(floor_expire(workflow, moved));
    if (*moved) {
        return CONCLAVE_OK;
    }
    run->late = 1;
    TRY(event_emit(workflow->context, "proposal.late", &event));
    if (step->kind == STEP_REVIEW) {
        TRY(review_note_missed(workflow));
    }
    if (workflow_target(workflow, ROUTE_LATE) == ROUTE_DEFAULT ||
        (MUTANT(late_step_stays) && step->late == LATE_NEXT)) {
        return step->late == LATE_ESCALATE ? workflow_stuck(workflow, STUCK_LATE) : CONCLAVE_OK;
    }
    bool is_held = false;
    TRY(attached_hold_discussion(workflow, true, &is_held));
    if (is_held) {
        return workflow_run_save(workflow->context, run);
    }
    uint32_t steps = run->steps;
    enum conclave_code code = workflow_leave(workflow, ROUTE_LATE);
    *moved = run->steps != steps || run->state != RUN_ACTIVE;
    return code;
}

enum conclave_code workflow_try_in_time(struct workflow *workflow)
{
    bool moved = false;
    if (workflow_step_is_over(workflow)) {
        TRY(workflow_follow_constitution(workflow, &moved));
        if (!moved) {
            TRY(handle_late(workflow, &moved));
        }
    }
    return moved ? CONCLAVE_OK : workflow_try(workflow, &moved);
}

/* Asks for a report on the work, and sets the time of the next one. Asks only once if several
 * reports became due while the cluster was down. */
static enum conclave_code ask_for_report(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    uint64_t every_ms = workflow->version.track.steps[run->step].report_ms;
    uint64_t passed_ms = workflow->context->head.time_ms - run->report_ms;
    run->asked_ms = run->asked_ms == 0 ? run->report_ms : run->asked_ms;
    run->report_ms += every_ms * (passed_ms / every_ms + 1);
    const struct proposal_report_due_event event = {
        .proposal = run->id, .step = run->name, .next = run->report_ms};
    return event_emit(workflow->context, "proposal.report_due", &event);
}

static enum conclave_code handle(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    uint64_t now_ms = workflow->context->head.time_ms;
    bool moved = false;
    run->timer_ms = 0; /* the timer was removed before this call */
    if (run->kind == STEP_ENACT) {
        return workflow_enact(workflow);
    }
    TRY(workflow_follow_constitution(workflow, &moved));
    if (!moved && run->kind == STEP_DISCUSSION) {
        TRY(workflow_try(workflow, &moved));
    }
    if (!moved && run->kind == STEP_REVIEW) {
        uint32_t steps = run->steps;
        TRY(review_timer(workflow));
        moved = run->steps != steps || run->state != RUN_ACTIVE;
    }
    if (!moved && run->report_ms != 0 && now_ms > run->report_ms) {
        TRY(ask_for_report(workflow));
    }
    if (!moved && run->late == 0 && now_ms > run->due_ms) {
        TRY(handle_late(workflow, &moved));
    }
    if (moved) {
        return CONCLAVE_OK;
    }
    TRY(workflow_set_timer(workflow));
    return workflow_run_save(workflow->context, run);
}

enum conclave_code track_timer_step(struct machine_context *context, uint32_t number)
{
    struct workflow workflow;
    enum conclave_code code = workflow_open(&workflow, context, number);
    if (code == CONCLAVE_OK) {
        code = handle(&workflow);
    }
    workflow_close(&workflow);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code; /* no proposal has this number */
}

/* Without its timer the step might never end. So an enactment fails, and any other step is stuck.
 */
static enum conclave_code lose_timer(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    struct refusal why;
    run->timer_ms = 0;
    if (run->kind != STEP_ENACT) {
        return workflow_stuck(workflow, STUCK_LATE);
    }
    refusal_pack(&why, REFUSAL_ENACTMENT_SET_ASIDE,
                 &(struct refusal_details){.proposal = run->id, .entry = workflow->context->index});
    return workflow_send_back(workflow, &why);
}

enum conclave_code track_timer_step_lost(struct machine_context *context, uint32_t number)
{
    return workflow_with_run(context, number, lose_timer);
}

static enum conclave_code lapse(struct workflow *workflow)
{
    struct proposal proposal;
    uint64_t due_ms = 0;
    TRY(workflow_proposal(workflow, &proposal));
    TRY(lapse_due(workflow->context->transaction, &workflow->run, proposal.stage, &due_ms));
    if (due_ms == 0 || workflow->context->head.time_ms <= due_ms) {
        return CONCLAVE_OK;
    }
    return workflow_halt_for(workflow, RUN_WITHDRAWN, REFUSAL_PROPOSAL_LAPSED,
                             .limit = lapse_days(&workflow->run));
}

enum conclave_code track_timer_lapse(struct machine_context *context, uint32_t number)
{
    return workflow_with_run(context, number, lapse);
}

static enum conclave_code recount(struct machine_context *context, uint32_t proposal)
{
    struct workflow workflow;
    enum conclave_code code = workflow_open(&workflow, context, proposal);
    if (code == CONCLAVE_OK) {
        timer_add_load(context, 1);
        code = review_recount(&workflow);
    }
    workflow_close(&workflow);
    return code;
}

enum conclave_code track_timer_reviews(struct machine_context *context, uint32_t number)
{
    TRY(reviews_advance(context, &number));
    return number != 0 ? recount(context, number) : CONCLAVE_OK;
}
