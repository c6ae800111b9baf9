/* See workflow_meeting.h. */
#include "governance/workflow/workflow_meeting.h"

#include "common/base/mutant.h"
#include "governance/meeting/meeting_queue.h"
#include "governance/run/election_record.h"
#include "governance/state/timer.h"
#include "governance/workflow/floor.h"

/* The work of a timer, in the units of TIMER_LOAD_MAX. */
#define MEETINGS_A_LOAD 4u
#define CONVENING_LOAD  16u

struct meeting_need workflow_meeting_awaited(const struct workflow_run *run,
                                             const struct track *track, uint32_t step)
{
    struct meeting_need need = meeting_need_of(track, step);
    need.name = run->carried_ms != 0 ? slice_of("", 0) : need.name;
    return need;
}

enum conclave_code workflow_meeting_find(struct workflow *workflow, const struct track_step *step,
                                         struct sitting_id *id)
{
    struct machine_context *context = workflow->context;
    const struct track *track = &workflow->version.track;
    uint32_t index = (uint32_t)(step - track->steps);
    struct meeting_need need = workflow_meeting_awaited(&workflow->run, track, index);
    struct meeting_running running;
    bool is_presided = false;
    TRY(presiding_in_force(context->transaction, &is_presided));
    if (is_presided || workflow->run.floor != FLOOR_NONE) {
        return floor_find(workflow, index, id);
    }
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
    const struct meeting_need need = meeting_need_of(&workflow->version.track, run->step);
    run->awaits_meeting = run->floor != FLOOR_NONE ? AWAITS_OPENING : AWAITS_MEETING;
    run->due_ms = 0;
    if (run->awaits_meeting == AWAITS_MEETING) {
        TRY(meeting_queue_enter(workflow->context, run->number, &need, run->carried_ms));
    }
    if (run->awaits_meeting == AWAITS_MEETING &&
        workflow_target(workflow, ROUTE_NO_MEETING) != ROUTE_DEFAULT) {
        TRY(timer_set(workflow->context, workflow->context->head.time_ms, TIMER_AWAITED,
                      run->number));
    }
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
    bool is_queued = workflow->run.awaits_meeting == AWAITS_MEETING;
    workflow->run.awaits_meeting = 0;
    return is_queued ? meeting_queue_leave(workflow->context, workflow->run.number) : CONCLAVE_OK;
}

/* --- The route `no_meeting` --- */

enum conclave_code workflow_meeting_in_time(struct meeting_running *running,
                                            const struct meeting_need *need,
                                            const struct stake *stake, struct sitting_id *id)
{
    *id = (struct sitting_id){0};
    if (stake->vacant) {
        return CONCLAVE_OK;
    }
    TRY(meeting_find_noticed(running, need, false, id));
    if (id->at_ms > stake->until_ms) {
        *id = (struct sitting_id){0};
    }
    return CONCLAVE_OK;
}

enum conclave_code workflow_meeting_await_in_time(struct workflow *workflow)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    if (run->state != RUN_ACTIVE || run->awaits_meeting != AWAITS_MEETING ||
        workflow_target(workflow, ROUTE_NO_MEETING) == ROUTE_DEFAULT) {
        return CONCLAVE_OK;
    }
    const struct meeting_need need = meeting_need_of(&workflow->version.track, run->step);
    struct election election;
    struct meeting_running running;
    struct meeting meeting;
    struct sitting_id id;
    TRY(election_load(context->transaction, run->number, &election));
    meeting_running_begin(&running, context->transaction, context->head.time_ms);
    TRY(workflow_meeting_in_time(&running, &need, &election.stake, &id));
    timer_add_load(context, CONVENING_LOAD + running.read / MEETINGS_A_LOAD);
    if (id.meeting_size == 0) {
        return workflow_leave(workflow, ROUTE_NO_MEETING);
    }
    TRY(meeting_load(context->transaction, sitting_meeting(&id), &meeting));
    return timer_set(context, meeting_until(&meeting.times, id.at_ms), TIMER_AWAITED, run->number);
}

enum conclave_code track_timer_awaited(struct machine_context *context, uint32_t number)
{
    return workflow_with_run(context, number, workflow_meeting_await_in_time);
}

/* --- The timer of the queue --- */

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

/* Lets one waiting step begin in the running occurrence, or returns NOT_FOUND. */
static enum conclave_code convene_first(struct machine_context *context,
                                        const struct meeting_running *running)
{
    struct meeting_queue_scan scan;
    meeting_queue_scan(&scan, &running->given, QUEUE_CARRIED);
    TRY(meeting_queue_next(context->transaction, &scan));
    return workflow_with_run(context, scan.proposal, convene);
}

/* Does one piece of the timer's work. If there is none, returns NOT_FOUND after `running` has read
 * all meetings. */
static enum conclave_code tend(struct machine_context *context, struct meeting_running *running)
{
    bool is_presided = false;
    TRY(presiding_in_force(context->transaction, &is_presided));
    enum conclave_code code = floor_tend_ended(context);
    while (code == CONCLAVE_NOT_FOUND) {
        TRY(meeting_running_next(running));
        code = is_presided ? floor_tend_running(context, &running->id)
                           : convene_first(context, running);
    }
    return code;
}

enum conclave_code track_timer_meetings(struct machine_context *context, uint32_t number)
{
    struct meeting_running running;
    (void)number;
    while (context->timer_load < TIMER_LOAD_MAX && !context->timer_built_roll) {
        meeting_running_begin(&running, context->transaction, context->head.time_ms);
        enum conclave_code code = tend(context, &running);
        timer_add_load(context, CONVENING_LOAD + running.read / MEETINGS_A_LOAD);
        if (code == CONCLAVE_NOT_FOUND) {
            return meeting_queue_look_at(context, running.change_ms);
        }
        TRY(code);
    }
    return meeting_queue_look_at(context, context->head.time_ms);
}
