/* See floor.h. */
#include "governance/workflow/floor.h"

#include "common/schema/sitting.h"
#include "governance/state/events.h"
#include "governance/state/timer.h"
#include "governance/workflow/workflow_meeting.h"

#define CARRIED_RECORDED 100u /* the most items that a sitting lists as carried over */

static enum conclave_code load_room(struct machine_context *context, const struct sitting_id *id,
                                    struct room *room)
{
    timer_add_load(context, 1);
    return room_load(context->transaction, id, context->head.time_ms, room);
}

static enum conclave_code emit(const struct workflow *workflow, const char *state,
                               struct slice author)
{
    const struct workflow_run *run = &workflow->run;
    const struct meeting_floor_event event = {.meeting = sitting_meeting(&run->sitting),
                                              .at = run->sitting.at_ms,
                                              .proposal = run->id,
                                              .state = slice_of_text(state),
                                              .author = author};
    return event_emit(workflow->context, "meeting.floor", &event);
}

/* --- Holding the floor --- */

enum conclave_code floor_find(struct workflow *workflow, uint32_t step, struct sitting_id *id)
{
    const struct workflow_run *run = &workflow->run;
    const struct track *track = &workflow->version.track;
    const struct meeting_need need = workflow_meeting_awaited(run, track, step);
    bool is_vote = track->steps[step].kind == STEP_VOTE;
    bool follows_main = run->floor == FLOOR_NONE && run->main != 0;
    struct workflow_run holder = *run;
    struct room room = {0};
    if (follows_main) {
        TRY(workflow_run_load(workflow->context->transaction, run->main, NULL, &holder));
    }
    if (holder.floor != FLOOR_NONE) {
        TRY(load_room(workflow->context, &holder.sitting, &room));
    }
    /* A motion is carried over with its main proposal, and then waits for its turn again. */
    if (follows_main && is_vote &&
        (holder.floor != FLOOR_NONE ? !room_holds_floor(&room) : holder.awaits_meeting != 0)) {
        workflow->vote.waits_turn = true;
    }
    bool begins = room_holds_floor(&room) && meeting_need_is_met(&need, &room.given) &&
                  (follows_main || !is_vote || run->floor == FLOOR_VOTING);
    *id = begins ? room.id : (struct sitting_id){.at_ms = workflow->context->head.time_ms};
    return CONCLAVE_OK;
}

static bool holds_floor(const struct workflow_run *run)
{
    return run->floor != FLOOR_NONE && run->state == RUN_ACTIVE && run->stuck == STUCK_NOT;
}

enum conclave_code floor_is_in_room(struct workflow *workflow, bool *is_in_room)
{
    struct workflow_run holder = workflow->run;
    struct room room = {0};
    if (!holds_floor(&holder) && holder.main != 0) {
        TRY(workflow_run_load(workflow->context->transaction, workflow->run.main, NULL, &holder));
    }
    if (holds_floor(&holder)) {
        TRY(load_room(workflow->context, &holder.sitting, &room));
    }
    *is_in_room = room_holds_floor(&room);
    return CONCLAVE_OK;
}

enum conclave_code floor_follow(struct workflow *workflow, uint32_t to,
                                const struct departure *departure)
{
    struct workflow_run *run = &workflow->run;
    const struct track *track = &workflow->version.track;
    uint64_t now_ms = workflow->context->head.time_ms;
    /* A new text goes to the back, so that its author cannot keep the floor by revising. */
    bool starts_over = departure->end == END_REVISED || departure->end == END_RESTARTED ||
                       departure->end == END_REPEATED || departure->end == END_NONE;
    /* Having been carried over frees only the interrupted business from its named meeting. */
    struct slice name = track->steps[to].meeting_name;
    bool is_new = run->steps == 0 || departure->end == END_RESTARTED ||
                  (name.size > 0 && !slice_equal(name, track->steps[run->step].meeting_name));
    if (is_new) {
        run->carried_ms = 0;
    } else if (starts_over && run->carried_ms != 0 && departure->end != END_REPEATED) {
        run->carried_ms = now_ms + 1;
    }
    if (run->floor == FLOOR_NONE) {
        return CONCLAVE_OK;
    }
    struct room room;
    const struct meeting_need need = workflow_meeting_awaited(run, track, to);
    TRY(load_room(workflow->context, &run->sitting, &room));
    if (!starts_over && room.sitting.floor == run->number && track->steps[to].at_meeting &&
        room_holds_floor(&room) && meeting_need_is_met(&need, &room.given)) {
        bool is_put = run->kind == STEP_DISCUSSION && track->steps[to].kind == STEP_VOTE &&
                      departure->end != END_LATE;
        run->floor = is_put ? FLOOR_VOTING : FLOOR_HELD;
        return CONCLAVE_OK;
    }
    run->floor = FLOOR_NONE;
    if (!is_new && run->carried_ms == 0 &&
        (!room_holds_floor(&room) || departure->end == END_REPEATED)) {
        run->carried_ms = now_ms + 1;
    }
    return meeting_queue_look_at(workflow->context, now_ms);
}

enum conclave_code floor_take(struct workflow *workflow, const struct sitting_id *id,
                              struct slice author)
{
    struct machine_context *context = workflow->context;
    struct workflow_run *run = &workflow->run;
    struct sitting sitting;
    bool moved = false;
    TRY(workflow_follow_constitution(workflow, &moved));
    if (moved) {
        return CONCLAVE_OK;
    }
    TRY(sitting_load_to_change(context, id, &sitting));
    sitting.floor = run->number;
    TRY(sitting_save(context, id, &sitting));
    TRY(workflow_meeting_unqueue(workflow));
    run->floor = FLOOR_HELD;
    run->sitting = *id;
    run->floor_ms = context->head.time_ms;
    TRY(emit(workflow, "taken", author));
    if (run->kind == STEP_DISCUSSION) {
        return workflow_discussion_convene(workflow);
    }
    run->awaits_meeting = AWAITS_OPENING;
    return workflow_run_save(context, run);
}

enum conclave_code floor_open_vote(struct workflow *workflow, struct slice author)
{
    TRY(emit(workflow, "voting", author));
    if (workflow->run.kind == STEP_DISCUSSION) {
        return workflow_leave(workflow, ROUTE_DONE);
    }
    workflow->run.floor = FLOOR_VOTING;
    TRY(workflow_meeting_unqueue(workflow));
    return workflow_vote_enqueue(workflow);
}

/* --- Carrying over --- */

/* Returns whether the present vote has directly followed a debate at a meeting. An election is
 * excepted, because its candidates stay. */
static bool follows_debate(const struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    const struct track *track = &workflow->version.track;
    return run->kind == STEP_VOTE && run->step > 0 && run->begun[run->step] == 1 &&
           track->elects_group.size == 0 && track->steps[run->step - 1].kind == STEP_DISCUSSION &&
           track->steps[run->step - 1].at_meeting &&
           workflow_onward(workflow, run->step - 1u) == run->step;
}

enum conclave_code floor_repeat(struct workflow *workflow)
{
    uint32_t step = workflow->run.step;
    bool moved = false;
    TRY(workflow_follow_constitution(workflow, &moved));
    if (!moved && follows_debate(workflow)) {
        workflow->run.begun[step--] = 0;
    }
    return moved ? CONCLAVE_OK
                 : workflow_enter(workflow, step, &(struct departure){.end = END_REPEATED});
}

static enum conclave_code carry(struct workflow *workflow, const struct room *room)
{
    struct workflow_run *run = &workflow->run;
    if (run->carried_ms == 0) { /* the interrupted item comes before those that were not reached */
        run->carried_ms = room->id.at_ms + (run->floor != FLOOR_NONE ? 1u : 2u);
    }
    bool debates_again = run->floor == FLOOR_HELD && follows_debate(workflow);
    run->sitting = room->id;
    run->floor = FLOOR_NONE;
    run->late = 0;
    run->least_ms = 0;
    TRY(workflow_vote_unqueue(workflow));
    TRY(workflow_meeting_unqueue(workflow));
    TRY(workflow_meeting_begin(workflow, &(struct sitting_id){.at_ms = room->now_ms}));
    TRY(workflow_set_timer(workflow));
    TRY(workflow_run_save(workflow->context, run));
    TRY(emit(workflow, "carried", slice_of("", 0)));
    /* An election cannot wait for its timer, because an overlapping meeting would take it first. */
    return debates_again ? floor_repeat(workflow) : workflow_meeting_await_in_time(workflow);
}

enum conclave_code floor_expire(struct workflow *workflow, bool *moved)
{
    struct room room;
    *moved = false;
    if (workflow->run.floor != FLOOR_NONE) {
        TRY(load_room(workflow->context, &workflow->run.sitting, &room));
        *moved = !room_holds_floor(&room);
    }
    return *moved ? carry(workflow, &room) : CONCLAVE_OK;
}

/* --- The timer --- */

/* Gives an item the floor, or carries it over if the sitting has ended. */
static enum conclave_code move_item(struct machine_context *context, const struct room *room,
                                    uint32_t item)
{
    struct workflow workflow;
    enum conclave_code code = workflow_open(&workflow, context, item);
    if (code == CONCLAVE_OK) {
        code = room->takes_items ? floor_take(&workflow, &room->id, slice_of("", 0))
                                 : carry(&workflow, room);
    }
    workflow_close(&workflow);
    return code;
}

enum conclave_code floor_watch(struct machine_context *context, const struct room *room)
{
    struct key key;
    struct sitting sitting;
    bool is_watched = false;
    meeting_queue_sitting_key(&key, &room->id);
    TRY(store_has(context->transaction, &key, &is_watched));
    if (is_watched || room->backlog.first == 0) {
        return CONCLAVE_NOT_FOUND;
    }
    TRY(sitting_load_to_change(context, &room->id, &sitting));
    TRY(sitting_save(context, &room->id, &sitting));
    buffer_clear(&context->record);
    encode_u64(&context->record, room->given.notice_ms);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code floor_tend_running(struct machine_context *context, const struct sitting_id *id)
{
    struct room room;
    TRY(load_room(context, id, &room));
    enum conclave_code code = floor_watch(context, &room);
    bool is_free = room.floor.number == 0 && room.sitting.present > 0;
    return code == CONCLAVE_NOT_FOUND && is_free && room.due != 0
               ? move_item(context, &room, room.due)
               : code;
}

/* Records for the minutes what the sitting has left, and stops watching it. */
static enum conclave_code finish(struct machine_context *context, const struct room *room)
{
    uint32_t items[CARRIED_RECORDED];
    uint32_t count = 0;
    struct meeting_queue_scan scan;
    struct key key;
    enum conclave_code code = CONCLAVE_OK;
    meeting_queue_scan(&scan, &room->given, QUEUE_CARRIED);
    while (count < CARRIED_RECORDED &&
           (code = meeting_queue_next(context->transaction, &scan)) == CONCLAVE_OK) {
        items[count++] = scan.proposal;
    }
    if (store_failed(code)) {
        return code;
    }
    for (uint32_t i = 0; i < count; i++) {
        sitting_key(&key, SITTING_CARRIED, &room->id);
        key_u32(&key, i);
        key_u32(&key, items[i]);
        TRY(store_put_empty(context->transaction, &key));
    }
    meeting_queue_sitting_key(&key, &room->id);
    return store_remove(context->transaction, &key);
}

enum conclave_code floor_tend_ended(struct machine_context *context)
{
    struct key prefix;
    struct scan scan;
    struct room room;
    meeting_queue_sitting_key(&prefix, NULL);
    scan_begin(&scan, &prefix);
    do {
        TRY(room_next(context->transaction, &scan, context->head.time_ms, &room));
        timer_add_load(context, 1);
        if (room.overtime_end_ms != 0) {
            TRY(meeting_queue_look_at(context, room.overtime_end_ms));
        }
    } while (room_holds_floor(&room));
    TRY(meeting_queue_backlog(context->transaction, &room.given, &room.backlog));
    uint32_t item = room_is_debating(&room) ? room.floor.number : room.backlog.fresh;
    return item != 0 ? move_item(context, &room, item) : finish(context, &room);
}
