/* meeting.take-up, meeting.open-vote and meeting.close. See workflow/floor.h. */
#include <inttypes.h>
#include <stdio.h>

#include "common/schema/sitting.h"
#include "governance/meeting/meeting_change.h"
#include "governance/run/attached_index.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/workflow/floor.h"
#include "governance/workflow/workflow_meeting.h"

struct act {
    struct machine_context *context;
    const struct command *command;
    struct buffer copy;
    struct meeting meeting; /* points into `copy` */
    struct room room;       /* this and `author` point into the store */
    struct member author;
};

/* Loads the running occurrence. The caller must close `copy` after any result. */
static enum conclave_code begin(struct act *act, struct slice id)
{
    struct machine_context *context = act->context;
    struct sitting_id sitting;
    buffer_init(&act->copy, KV_VALUE_BYTES);
    TRY(meeting_load_current(context, id, &act->copy, &act->meeting, &sitting));
    TRY(room_load(context->transaction, &sitting, context->head.time_ms, &act->room));
    if (!act->room.is_presided) {
        return refuse(context, REFUSAL_PRESIDE_NOBODY);
    }
    if (sitting.at_ms > context->head.time_ms) {
        return refuse(context, REFUSAL_MEETING_NOT_BEGUN, .meeting = id);
    }
    if (act->room.sitting.closed_ms != 0) {
        return refuse(context, REFUSAL_MEETING_CLOSED, .meeting = id);
    }
    TRY(room_find_presiders(&act->room));
    return member_load(context->transaction, act->command->author, &act->author);
}

/* Refuses the command, unless `obstacle` is REFUSAL_NONE. `item` is 0 if none is concerned. */
static enum conclave_code refuse_for(const struct act *act, enum refusal_reason obstacle,
                                     uint32_t item)
{
    struct workflow_run run = {0};
    if (item != 0) {
        TRY(workflow_run_load(act->context->transaction, item, NULL, &run));
    }
    return obstacle == REFUSAL_NONE
               ? CONCLAVE_OK
               : refuse(act->context, obstacle, .meeting = act->meeting.id, .proposal = run.id);
}

/* Records who has presided, and lets the timer look at the sitting. */
static enum conclave_code note_presider(const struct act *act)
{
    struct key key;
    enum conclave_code code = floor_watch(act->context, &act->room);
    if (store_failed(code)) {
        return code;
    }
    sitting_key(&key, SITTING_PRESIDER, &act->room.id);
    key_u32(&key, act->command->author);
    TRY(store_put_empty(act->context->transaction, &key));
    return meeting_queue_look_at(act->context, act->room.now_ms);
}

/* --- Items --- */

static enum conclave_code check_author(const struct act *act, uint32_t item)
{
    enum refusal_reason obstacle;
    TRY(presiding_check_item(&act->room, &act->author, item, &obstacle));
    return refuse_for(act, obstacle, item);
}

static enum conclave_code take_up(const struct act *act, struct workflow *workflow)
{
    const struct room *room = &act->room;
    const struct workflow_run *run = &workflow->run;
    const struct meeting_need need =
        workflow_meeting_awaited(run, &workflow->version.track, run->step);
    if (run->awaits_meeting != AWAITS_MEETING || !room->takes_items ||
        !meeting_need_is_met(&need, &room->given)) {
        return refuse_for(act, REFUSAL_FLOOR_NOT_WAITING, run->number);
    }
    TRY(check_author(act, run->number));
    uint32_t first = room->floor.number != 0 ? room->floor.number : room->due;
    if (first != 0 && first != run->number) {
        return refuse_for(act, REFUSAL_FLOOR_TAKEN, first);
    }
    TRY(note_presider(act));
    return floor_take(workflow, &room->id, act->command->envelope->author);
}

static enum conclave_code open_vote(const struct act *act, struct workflow *workflow)
{
    struct machine_context *context = act->context;
    const struct workflow_run *run = &workflow->run;
    struct workflow_run motion;
    if (!room_holds_floor(&act->room) || act->room.floor.number != run->number ||
        run->floor != FLOOR_HELD) {
        return refuse_for(act, REFUSAL_FLOOR_NOT_HELD, run->number);
    }
    TRY(check_author(act, run->number));
    if (run->kind == STEP_DISCUSSION) {
        enum conclave_code code =
            attached_first(context->transaction, run->number, ATTACHED_PENDING, &motion);
        if (code != CONCLAVE_NOT_FOUND) {
            return code == CONCLAVE_OK ? refuse_for(act, REFUSAL_FLOOR_TAKEN, motion.number) : code;
        }
        uint64_t least_ms = 0;
        uint32_t awaited = 0;
        TRY(presiding_vote_from(context->transaction, run->number, &least_ms, &awaited));
        if (context->head.time_ms < least_ms) {
            return refuse(context, REFUSAL_FLOOR_EARLY, .proposal = run->id, .time = least_ms);
        }
    }
    TRY(note_presider(act));
    return floor_open_vote(workflow, act->command->envelope->author);
}

static enum conclave_code with_item(struct machine_context *context, const struct command *command,
                                    struct slice meeting, struct slice item,
                                    enum conclave_code (*function)(const struct act *act,
                                                                   struct workflow *workflow))
{
    struct act act = {.context = context, .command = command};
    struct workflow workflow;
    struct proposal proposal;
    enum conclave_code code = begin(&act, meeting);
    if (code == CONCLAVE_OK) {
        code = workflow_open_named(&workflow, context, item, &proposal);
        code = code == CONCLAVE_OK ? function(&act, &workflow) : code;
        workflow_close(&workflow);
    }
    buffer_close(&act.copy);
    return code;
}

enum conclave_code meeting_apply_take_up(struct machine_context *context,
                                         const struct command *command)
{
    struct meeting_take_up_body body = {0};
    TRY(body_decode(context, command, &body));
    return with_item(context, command, body.id, body.proposal, take_up);
}

enum conclave_code meeting_apply_open_vote(struct machine_context *context,
                                           const struct command *command)
{
    struct meeting_open_vote_body body = {0};
    TRY(body_decode(context, command, &body));
    return with_item(context, command, body.id, body.proposal, open_vote);
}

/* --- Closing --- */

static enum conclave_code adjourn(const struct act *act, struct slice id, uint64_t resume_ms)
{
    uint64_t notice_ms = 0;
    TRY(room_needed_notice(&act->room, &notice_ms));
    if (notice_ms > 0 && resume_ms < act->room.now_ms + notice_ms) {
        return refuse(act->context, REFUSAL_ADJOURN_EARLY, .time = act->room.now_ms + notice_ms);
    }
    return meeting_call_continuation(act->context, act->command, &act->meeting, id, resume_ms);
}

static enum conclave_code close_sitting(const struct act *act, uint64_t resume_ms)
{
    struct machine_context *context = act->context;
    const struct sitting_id *id = &act->room.id;
    char continuation[LIMIT_ID_BYTES + 1] = "";
    struct sitting sitting;
    struct key key;
    enum refusal_reason obstacle;
    uint32_t item;
    TRY(presiding_check_close(&act->room, &act->author, &item, &obstacle));
    TRY(refuse_for(act, obstacle, item));
    if (resume_ms != SCHEMA_ABSENT) {
        (void)snprintf(continuation, sizeof continuation, "resumed-%" PRIu64, context->index);
        TRY(adjourn(act, slice_of_text(continuation), resume_ms));
    }
    TRY(note_presider(act));
    TRY(sitting_load_to_change(context, id, &sitting));
    sitting.closed_ms = sitting.until_ms = context->head.time_ms;
    sitting.resume_ms = resume_ms == SCHEMA_ABSENT ? 0 : resume_ms;
    sitting.continuation = slice_of_text(continuation);
    TRY(sitting_save(context, id, &sitting));
    if ((act->room.due != 0 || room_is_debating(&act->room)) && id->at_ms > act->room.put_off_ms) {
        sitting_prefix(&key, SITTING_CLOSED, act->meeting.group);
        buffer_clear(&context->record);
        encode_u64(&context->record, id->at_ms);
        TRY(store_put(context->transaction, &key, &context->record));
    }
    const struct meeting_closed_event event = {.meeting = act->meeting.id,
                                               .title = act->meeting.title,
                                               .at = id->at_ms,
                                               .resume_at = sitting.resume_ms,
                                               .author = act->command->envelope->author};
    return event_emit(context, "meeting.closed", &event);
}

enum conclave_code meeting_apply_close(struct machine_context *context,
                                       const struct command *command)
{
    struct meeting_close_body body = {0};
    struct act act = {.context = context, .command = command};
    TRY(body_decode(context, command, &body));
    enum conclave_code code = begin(&act, body.id);
    code = code == CONCLAVE_OK ? close_sitting(&act, body.resume_at) : code;
    buffer_close(&act.copy);
    return code;
}
