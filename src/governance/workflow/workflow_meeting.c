/* See workflow_meeting.h. */
#include "governance/workflow/workflow_meeting.h"

#include "common/base/mutant.h"
#include "governance/meeting/meeting_queue.h"
#include "governance/state/timer.h"
#include "governance/workflow/workflow_step.h"

/* The work of a timer, in the units of TIMER_LOAD_MAX. */
#define MEETINGS_A_LOAD 4u
#define CONVENING_LOAD  16u

struct meeting_need workflow_meeting_need(const struct track *track, uint32_t step)
{
    struct meeting_need need = {.notice_ms = track->steps[step].meeting_notice_ms};
    for (uint32_t i = 0; i < track->step_count; i++) {
        const struct labels *voters = &track->steps[i].classes;
        if (track->steps[i].kind != STEP_VOTE) {
            continue;
        }
        need.group = voters->count == 1 ? voters->items[0] : (struct slice){0};
        if (i >= step) {
            break;
        }
    }
    return need;
}

enum conclave_code workflow_meeting_find(struct workflow *workflow, const struct track_step *step,
                                         struct sitting_id *id)
{
    struct machine_context *context = workflow->context;
    const struct track *track = &workflow->version.track;
    struct meeting_need need = workflow_meeting_need(track, (uint32_t)(step - track->steps));
    struct meeting_running running;
    need.notice_ms = MUTANT(sudden_meeting_counts) ? 0 : need.notice_ms;
    meeting_running_begin(&running, context->transaction, context->head.time_ms);
    enum conclave_code code = meeting_find_noticed(&running, &need, true, id);
    timer_add_load(context, running.read / MEETINGS_A_LOAD);
    if (id->meeting_size == 0) {
        id->at_ms = running.change_ms;
    }
    return code;
}

/* Puts the step into the queue for meetings, and clears its deadline. `chance_ms` is the time at
 * which to look for a meeting again. The caller then sets the timer of the step. */
static enum conclave_code wait_for_meeting(struct workflow *workflow, uint64_t chance_ms)
{
    struct workflow_run *run = &workflow->run;
    const struct meeting_need need = workflow_meeting_need(&workflow->version.track, run->step);
    run->awaits_meeting = 1;
    run->due_ms = 0;
    TRY(meeting_queue_enter(workflow->context, run->number, &need));
    return meeting_queue_look_at(workflow->context, chance_ms);
}

enum conclave_code workflow_meeting_begin(struct workflow *workflow, const struct sitting_id *id)
{
    const struct workflow_run *run = &workflow->run;
    struct proposal proposal;
    if (id->meeting_size == 0) {
        return wait_for_meeting(workflow, id->at_ms);
    }
    TRY(workflow_proposal(workflow, &proposal));
    const struct sitting_item item = {.proposal = run->id,
                                      .revision = proposal.revision,
                                      .step = run->steps,
                                      .poll = run->poll,
                                      .time_ms = workflow->context->head.time_ms};
    return sitting_add_item(workflow->context, id, &item);
}

enum conclave_code workflow_meeting_discuss(struct workflow *workflow)
{
    const struct track_step *step = &workflow->version.track.steps[workflow->run.step];
    struct sitting_id id;
    if (step->kind != STEP_DISCUSSION || !step->at_meeting) {
        return CONCLAVE_OK;
    }
    TRY(workflow_meeting_find(workflow, step, &id));
    return workflow_meeting_begin(workflow, &id);
}

enum conclave_code workflow_meeting_unqueue(struct workflow *workflow)
{
    if (workflow->run.awaits_meeting == 0) {
        return CONCLAVE_OK;
    }
    workflow->run.awaits_meeting = 0;
    return meeting_queue_leave(workflow->context, workflow->run.number);
}

/* --- The timer --- */

static enum conclave_code convene(struct workflow *workflow)
{
    bool moved = false;
    TRY(workflow_follow_constitution(workflow, &moved));
    if (moved) {
        return CONCLAVE_OK;
    }
    TRY(workflow_meeting_unqueue(workflow));
    return workflow->run.kind == STEP_VOTE ? workflow_vote_enqueue(workflow)
                                           : workflow_discussion_convene(workflow);
}

/* Finds a waiting proposal whose step can begin in a running meeting. If there is none, returns
 * NOT_FOUND after `running` has read all meetings. */
static enum conclave_code find_ready(struct meeting_running *running, uint32_t *proposal)
{
    enum conclave_code code;
    while ((code = meeting_running_next(running)) == CONCLAVE_OK) {
        struct scan scan;
        uint64_t needed_ms = 0;
        meeting_queue_scan(&scan, running->given.group);
        code = meeting_queue_next(running->scan.transaction, &scan, proposal, &needed_ms);
        if (store_failed(code) || (code == CONCLAVE_OK && needed_ms <= running->given.notice_ms)) {
            break;
        }
    }
    return code;
}

enum conclave_code track_timer_meetings(struct machine_context *context, uint32_t number)
{
    struct meeting_running running;
    uint32_t proposal = 0;
    (void)number;
    while (context->timer_load < TIMER_LOAD_MAX && !context->timer_built_roll) {
        meeting_running_begin(&running, context->transaction, context->head.time_ms);
        enum conclave_code code = find_ready(&running, &proposal);
        timer_add_load(context, CONVENING_LOAD + running.read / MEETINGS_A_LOAD);
        if (code == CONCLAVE_NOT_FOUND) {
            return meeting_queue_look_at(context, running.change_ms);
        }
        TRY(code);
        TRY(workflow_with_run(context, proposal, convene));
    }
    return meeting_queue_look_at(context, context->head.time_ms);
}
