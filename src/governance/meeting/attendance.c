/* The command meeting.attend, which also updates the open polls. See attendance.h. */
#include "governance/meeting/attendance.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/schema/sitting.h"
#include "governance/group/group.h"
#include "governance/meeting/meeting_change.h"
#include "governance/meeting/meeting_queue.h"
#include "governance/poll/poll_meter.h"
#include "governance/state/body.h"
#include "governance/state/daily.h"
#include "governance/state/events.h"
#include "governance/state/query.h"
#include "governance/state/timer.h"

#define ATTENDEES_A_LOAD 8u /* attendees that a new poll reads per unit of TIMER_LOAD_MAX */

/* --- Polls --- */

static void poll_key(struct key *key, const struct sitting_id *id, uint32_t poll)
{
    sitting_key(key, SITTING_POLL, id);
    key_u32(key, poll);
}

static void sitting_of_poll_key(struct key *key, uint32_t poll)
{
    key_begin(key, KEY_SITTING);
    key_u8(key, SITTING_OF_POLL);
    key_u32(key, poll);
}

enum conclave_code attendance_count(struct machine_context *context, const struct sitting_id *id,
                                    struct poll *poll)
{
    struct key key;
    struct scan scan;
    struct slice rest;
    struct slice value;
    struct sitting_member member;
    uint32_t read = 0;
    if (poll->has_rules_8) {
        sitting_of_poll_key(&key, poll->number);
        buffer_clear(&context->record);
        encode_u64(&context->record, id->at_ms);
        encode_bytes(&context->record, id->meeting, id->meeting_size);
        TRY(store_put(context->transaction, &key, &context->record));
    }
    if (!poll_meter_counts_present(poll)) {
        return CONCLAVE_OK;
    }
    poll_key(&key, id, poll->number);
    enum conclave_code code = store_put_empty(context->transaction, &key);
    sitting_key(&key, SITTING_MEMBER, id);
    scan_begin(&scan, &key);
    while (code == CONCLAVE_OK &&
           (code = scan_next(context->transaction, &scan, &rest, &value)) == CONCLAVE_OK) {
        code = rest.size == 4 ? sitting_read_member(value, &member) : CONCLAVE_CORRUPT;
        if (code == CONCLAVE_OK && (member.left_ms == 0 || MUTANT(departed_member_present))) {
            code = poll_meter_attend(context, poll, load_be32(rest.data), true);
        }
        read++;
    }
    timer_add_load(context, read / ATTENDEES_A_LOAD);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Returns whether the poll is in its first round, because a second round gains no voters. */
static bool takes_attendance(const struct poll *poll, uint64_t now_ms)
{
    return poll->state == POLL_STATE_OPEN && now_ms <= poll->closes_at_ms &&
           poll->hidden.round <= 1 && !poll_awaits_trustees(poll);
}

/* Counts an arrival or a departure in the sitting's polls. Removes closed polls from its list. */
static enum conclave_code count_in_polls(struct machine_context *context,
                                         const struct sitting_id *id, uint32_t member, bool arrives)
{
    struct key key;
    struct scan scan;
    struct slice rest;
    struct poll *poll;
    sitting_key(&key, SITTING_POLL, id);
    scan_begin(&scan, &key);
    enum conclave_code code;
    while ((code = scan_next(context->transaction, &scan, &rest, NULL)) == CONCLAVE_OK) {
        if (rest.size != 4) {
            return CONCLAVE_CORRUPT;
        }
        TRY(poll_hold_number(context, load_be32(rest.data), &poll));
        poll_key(&key, id, poll->number);
        TRY(takes_attendance(poll, context->head.time_ms)
                ? poll_meter_attend(context, poll, member, arrives)
                : store_remove(context->transaction, &key));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Arriving and leaving --- */

/* `group` is the group that meets, or empty for all members. */
static enum conclave_code is_invited(const struct machine_context *context, uint32_t number,
                                     struct slice group, bool *invited)
{
    const struct labels groups = {.count = 1, .items = {group}};
    struct member member;
    *invited = group.size == 0;
    TRY(member_load(context->transaction, number, &member));
    return *invited ? CONCLAVE_OK
                    : groups_include(context->transaction, &groups, &member, context->head.time_ms,
                                     invited);
}

/* Updates the polls and sends the event, after the sitting has recorded the author's change. */
static enum conclave_code follow_change(struct machine_context *context,
                                        const struct command *command, const struct sitting_id *id,
                                        bool arrives, uint32_t present)
{
    TRY(count_in_polls(context, id, command->author, arrives));
    if (arrives && present == 1 && context->head.state_version >= STATE_VERSION_6) {
        /* An item that was carried over gets the floor once somebody is there. */
        TRY(meeting_queue_look_at(context, context->head.time_ms));
    }
    const struct meeting_attendance_event event = {.meeting = sitting_meeting(id),
                                                   .at = id->at_ms,
                                                   .member = command->envelope->author,
                                                   .left = !arrives,
                                                   .present = present};
    return event_emit(context, "meeting.attendance", &event);
}

enum conclave_code attendance_note_ballot(struct machine_context *context,
                                          const struct command *command, struct poll *poll)
{
    struct key key;
    struct slice value;
    if (poll->is_postal || !poll->has_rules_8 || poll->author.size > 0) {
        return CONCLAVE_OK;
    }
    sitting_of_poll_key(&key, poll->number);
    enum conclave_code code = store_get(context->transaction, &key, &value);
    poll->is_postal = code == CONCLAVE_NOT_FOUND;
    if (code != CONCLAVE_OK) {
        return poll->is_postal ? CONCLAVE_OK : code;
    }
    if (value.size <= 8 || value.size > 8 + LIMIT_ID_BYTES) {
        return CONCLAVE_CORRUPT;
    }
    const struct sitting_id id =
        sitting_id_of(slice_of(value.data + 8, value.size - 8), load_be64(value.data));
    struct sitting_member member;
    code = sitting_load_member(context->transaction, &id, command->author, &member);
    if (code != CONCLAVE_NOT_FOUND) {
        return code; /* a member who has left is listed, and counts in no further quorum */
    }
    /* A voter from outside the group that meets is only listed, and so cannot preside. */
    struct meeting meeting;
    bool stays = false;
    uint32_t present = 0;
    TRY(meeting_load(context->transaction, sitting_meeting(&id), &meeting));
    TRY(is_invited(context, command->author, meeting.group, &stays));
    TRY(sitting_note_voter(context, &id, command->author, stays, &present));
    return follow_change(context, command, &id, stays, present);
}

/* --- meeting.attend --- */

/* Refuses an occurrence that is closed, or not about to begin. */
static enum conclave_code check_sitting(struct machine_context *context,
                                        const struct meeting *meeting, const struct sitting_id *id)
{
    uint64_t now_ms = context->head.time_ms;
    uint64_t at_ms = id->at_ms;
    bool closed = false;
    TRY(sitting_is_closed(context->transaction, id, &closed));
    if (closed) {
        return refuse(context, REFUSAL_MEETING_CLOSED, .meeting = meeting->id);
    }
    return at_ms > now_ms + LIMIT_ARRIVAL_EARLY_MS
               ? refuse(context, REFUSAL_ATTEND_EARLY, .meeting = meeting->id,
                        .time = at_ms - LIMIT_ARRIVAL_EARLY_MS)
               : CONCLAVE_OK;
}

/* Refuses the arrival of a member who is not invited, and counts it against the daily limit. That
 * count is a write, so all other checks must come first. */
static enum conclave_code admit(struct machine_context *context, const struct command *command,
                                const struct meeting *meeting)
{
    bool invited = false;
    TRY(is_invited(context, command->author, meeting->group, &invited));
    if (!invited) {
        return refuse(context, REFUSAL_ATTEND_UNINVITED, .meeting = meeting->id,
                      .group = meeting->group);
    }
    return daily_take(context, command, DAILY_ARRIVALS, 1);
}

static enum conclave_code change(struct machine_context *context, const struct command *command,
                                 const struct meeting *meeting, const struct sitting_id *id,
                                 bool arrives)
{
    uint32_t present = 0;
    if (arrives) {
        TRY(admit(context, command, meeting));
    }
    TRY(sitting_note_member(context, id, command->author, arrives, &present));
    return follow_change(context, command, id, arrives, present);
}

static enum conclave_code attend(struct machine_context *context, const struct command *command,
                                 const struct meeting_attend_body *body, struct buffer *copy)
{
    struct meeting meeting;
    struct sitting_id id;
    struct sitting_member member = {0};
    TRY(meeting_load_current(context, body->id, copy, &meeting, &id));
    TRY(check_sitting(context, &meeting, &id));
    enum conclave_code code =
        sitting_load_member(context->transaction, &id, command->author, &member);
    if (store_failed(code)) {
        return code;
    }
    bool is_present = code == CONCLAVE_OK && member.left_ms == 0;
    if (is_present == body->leave) {
        TRY(change(context, command, &meeting, &id, !body->leave));
    }
    context_set_result(context, "at", id.at_ms);
    return CONCLAVE_OK;
}

enum conclave_code meeting_apply_attend(struct machine_context *context,
                                        const struct command *command)
{
    struct meeting_attend_body body = {0};
    struct buffer copy;
    TRY(body_decode(context, command, &body));
    if (!has_constitution(context)) {
        return refuse(context, REFUSAL_ATTEND_UNBOUND);
    }
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = attend(context, command, &body, &copy);
    buffer_close(&copy);
    return code;
}
