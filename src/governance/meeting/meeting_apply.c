/* meeting.call, meeting.update and meeting.cancel. */
#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/codec/reader.h"
#include "governance/group/group.h"
#include "governance/meeting/meeting_change.h"
#include "governance/meeting/meeting_notice.h"
#include "governance/state/body.h"
#include "governance/state/constitution.h"
#include "governance/state/events.h"
#include "governance/state/kept_version.h"
#include "governance/state/subject.h"

void meeting_draft_open(struct meeting_draft *draft)
{
    buffer_init(&draft->copy, KV_VALUE_BYTES);
    buffer_init(&draft->agenda, LIMIT_FRAME_BYTES);
    buffer_init(&draft->offsets, UINT16_MAX);
    buffer_init(&draft->exceptions, UINT16_MAX);
}

void meeting_draft_close(struct meeting_draft *draft)
{
    buffer_close(&draft->exceptions);
    buffer_close(&draft->offsets);
    buffer_close(&draft->agenda);
    buffer_close(&draft->copy);
}

/* Decodes the body of meeting.call or meeting.update. The caller has preset the body's `local` to
 * SCHEMA_ABSENT. */
static enum conclave_code decode(struct machine_context *context, const struct command *command,
                                 void *body)
{
    return context->head.state_version < STATE_VERSION_5
               ? body_decode_until(context, command, "zone", body)
               : body_decode(context, command, body);
}

/* --- Checks --- */

/* Checks one topic of an agenda. A text with the prefix of a reference, such as "poll/", must name
 * something that exists. */
static enum conclave_code check_topic(struct machine_context *context, const msgpack_object *item,
                                      struct slice *topic)
{
    struct subject subject;
    if (codec_get_string(item, topic) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_FIELD_NOT_TEXT, .field = slice_of_text("agenda"));
    }
    TRY(check_text(context, "agenda", *topic, 1, LIMIT_TITLE_BYTES));
    return subject_is_reference(*topic) ? subject_check(context, "agenda", *topic, &subject)
                                        : CONCLAVE_OK;
}

/* Checks the agenda of a command, and packs it for the record. `list` is NULL if the command has
 * none. */
static enum conclave_code pack_agenda(struct machine_context *context, const msgpack_object *list,
                                      struct buffer *agenda)
{
    uint32_t count = list == NULL ? 0 : list->via.array.size;
    if (count > LIMIT_AGENDA) {
        return refuse(context, REFUSAL_FIELD_MANY, .field = slice_of_text("agenda"), .got = count,
                      .limit = LIMIT_AGENDA);
    }
    codec_write_array(agenda, count);
    for (uint32_t i = 0; i < count; i++) {
        struct slice topic;
        TRY(check_topic(context, &list->via.array.ptr[i], &topic));
        codec_write_string(agenda, topic);
    }
    return agenda->status;
}

static enum conclave_code parse_repeat(struct machine_context *context, struct slice word,
                                       uint8_t *repeat)
{
    *repeat = meeting_repeat_from_name(word);
    if (context->head.state_version < STATE_VERSION_5 &&
        (*repeat == 0 || *repeat > MEETING_MONTHLY)) {
        return refuse(context, REFUSAL_MEETING_REPEAT, .value = word);
    }
    bool is_too_new = *repeat > MEETING_YEARLY && context->head.state_version < STATE_VERSION_6;
    return *repeat == 0 || is_too_new ? refuse(context, REFUSAL_MEETING_REPETITION, .value = word)
                                      : CONCLAVE_OK;
}

static enum conclave_code check_group(struct machine_context *context, struct slice group)
{
    bool exists = group.size == 0;
    if (!exists && has_constitution(context)) {
        TRY(group_exists(context->transaction, group, &exists));
    }
    return exists ? CONCLAVE_OK : refuse(context, REFUSAL_MEETING_GROUP, .group = group);
}

enum conclave_code meeting_check_beginning(struct machine_context *context, uint64_t at_ms)
{
    uint64_t now_ms = context->head.time_ms;
    if (at_ms <= now_ms) {
        return refuse(context, REFUSAL_MEETING_PAST, .time = at_ms, .now = now_ms);
    }
    if (at_ms - now_ms > LIMIT_MEETING_AHEAD_MS) {
        return refuse(context, REFUSAL_MEETING_FAR, .time = at_ms, .now = now_ms);
    }
    return CONCLAVE_OK;
}

/* Sets the first occurrence, in the zone that `times` has. `local_ms` may be SCHEMA_ABSENT. */
static enum conclave_code set_first(struct machine_context *context, uint64_t at_ms,
                                    uint64_t local_ms, struct meeting_times *times)
{
    bool is_given = local_ms != SCHEMA_ABSENT;
    times->at_ms = at_ms;
    if (!meeting_zone_given(&times->zone)) {
        return is_given ? refuse(context, REFUSAL_MEETING_LOCAL) : CONCLAVE_OK;
    }
    times->local_ms = is_given ? local_ms : meeting_zone_to_local(&times->zone, at_ms);
    /* When clocks go back, a local time occurs twice. Only a meeting that does not repeat may begin
     * at the later of the two. The local time must be after the first day of 1970, so that no
     * offset leads to a time before 1970. */
    bool agrees = meeting_zone_to_utc(&times->zone, times->local_ms) == at_ms ||
                  (times->repeat == MEETING_ONCE && !is_given);
    return agrees && times->local_ms >= DAY_MS
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_MEETING_CLOCK, .time = at_ms);
}

static enum conclave_code check_day(struct machine_context *context,
                                    const struct meeting_times *times)
{
    unsigned day = meeting_day_of_month(meeting_local(times));
    bool is_last = meeting_day_of_month(meeting_local(times) + 7u * DAY_MS) < day;
    if ((times->repeat == MEETING_WEEKDAY && day > MEETING_LAST_DAY) ||
        (times->repeat == MEETING_LAST_WEEKDAY && !is_last)) {
        return refuse(context, REFUSAL_MEETING_WEEKDAY, .got = day);
    }
    if (times->repeat == MEETING_YEARLY && meeting_is_leap_day(meeting_local(times))) {
        return refuse(context, REFUSAL_MEETING_LEAP_DAY);
    }
    return (times->repeat == MEETING_MONTHLY || times->repeat == MEETING_QUARTERLY) &&
                   day > MEETING_LAST_DAY
               ? refuse(context, REFUSAL_MEETING_DAY, .got = day, .limit = MEETING_LAST_DAY)
               : CONCLAVE_OK;
}

/* --- meeting.call --- */

enum conclave_code meeting_from_call(struct machine_context *context,
                                     const struct meeting_call_body *body,
                                     struct meeting_draft *draft, struct meeting *meeting)
{
    *meeting = (struct meeting){.id = body->id,
                                .title = body->title,
                                .times = {.for_ms = body->for_ms, .repeat = MEETING_ONCE},
                                .place = body->place,
                                .author = meeting->author,
                                .status = MEETING_CALLED,
                                .index = context->index,
                                .time_ms = context->head.time_ms,
                                .changed_ms = context->head.time_ms,
                                .origin = meeting->origin,
                                .group = meeting_group_of(body)};
    /* A file stays valid when the first occurrences of its meetings have passed. */
    bool is_past = meeting->origin == MEETING_BY_CONSTITUTION && body->at <= context->head.time_ms;
    TRY(check_group(context, meeting->group));
    if (body->repeat.data != NULL) {
        TRY(parse_repeat(context, body->repeat, &meeting->times.repeat));
    }
    if (!is_past) {
        TRY(meeting_check_beginning(context, body->at));
    }
    if (body->zone != NULL) {
        TRY(meeting_zone_parse(context, body->zone, &draft->offsets, &meeting->times.zone));
    }
    TRY(set_first(context, body->at, body->local, &meeting->times));
    TRY(check_day(context, &meeting->times));
    TRY(pack_agenda(context, body->agenda, &draft->agenda));
    meeting->agenda = buffer_slice(&draft->agenda);
    return CONCLAVE_OK;
}

static enum conclave_code emit_changed(struct machine_context *context, struct slice author,
                                       const struct meeting *meeting)
{
    const struct meeting_changed_event event = {
        .meeting = meeting->id,
        .title = meeting->title,
        .at = meeting->times.at_ms,
        .for_ms = meeting->times.for_ms,
        .repeat = slice_of_text(meeting_repeat_name(meeting->times.repeat)),
        .author = author,
        .sequence = meeting->sequence};
    return event_emit(context, "meeting.changed", &event);
}

enum conclave_code meeting_call(struct machine_context *context, const struct meeting *was,
                                struct meeting *meeting)
{
    struct slice author = meeting->author;
    if (was != NULL) {
        meeting->sequence = was->sequence + 1u;
        meeting->author = was->author; /* its open comments are indexed under this member */
    }
    meeting->set_ms = meeting_notice_set_at(was, meeting);
    TRY(meeting_save(context, was, meeting));
    if (was != NULL && was->status == MEETING_CALLED) {
        return emit_changed(context, author, meeting);
    }
    const struct meeting_called_event event = {
        .meeting = meeting->id,
        .title = meeting->title,
        .at = meeting->times.at_ms,
        .for_ms = meeting->times.for_ms,
        .repeat = slice_of_text(meeting_repeat_name(meeting->times.repeat)),
        .author = author};
    return event_emit(context, "meeting.called", &event);
}

/* Refuses a new meeting while too many are not over. Effects have a higher limit, so that meetings
 * that are called by hand cannot block them. */
static enum conclave_code check_count(struct machine_context *context,
                                      const struct command *command)
{
    uint32_t most = command->enactment == NULL ? LIMIT_MEETINGS : 2u * LIMIT_MEETINGS;
    uint32_t coming = 0;
    TRY(meeting_count_coming(context->transaction, context->head.time_ms, &coming));
    return coming >= most ? refuse(context, REFUSAL_MEETINGS_FULL, .limit = most) : CONCLAVE_OK;
}

/* Applies `special_meeting` of the file's key `room` to a meeting that a proposal calls. Without
 * enough notice the meeting could take no item, and nobody could move it. */
static enum conclave_code check_special(struct machine_context *context,
                                        const struct meeting *meeting)
{
    struct room_rules room;
    uint64_t notice_ms = 0;
    TRY(constitution_load_room(context->transaction, &room));
    if (room.special_ms == 0 || meeting->origin != MEETING_BY_EFFECT) {
        return CONCLAVE_OK;
    }
    if (meeting->times.repeat != MEETING_ONCE || meeting->times.for_ms > room.special_ms) {
        return refuse(context, REFUSAL_SPECIAL_MEETING_LONG, .limit_ms = room.special_ms);
    }
    TRY(meeting_notice_needed(context->transaction, meeting, &notice_ms));
    if (meeting->times.at_ms < context->head.time_ms + notice_ms) {
        return refuse(context, REFUSAL_SPECIAL_MEETING_EARLY, .meeting = meeting->id,
                      .limit_ms = notice_ms, .time = context->head.time_ms + notice_ms);
    }
    return CONCLAVE_OK;
}

static enum conclave_code call(struct machine_context *context, const struct command *command,
                               const struct meeting_call_body *body, struct meeting_draft *draft)
{
    struct meeting was;
    struct meeting meeting = {.author = command->envelope->author,
                              .origin = meeting_origin_of(command)};
    TRY(meeting_check_power(context, command, meeting_group_of(body)));
    enum conclave_code code = meeting_load_copy(context->transaction, body->id, &draft->copy, &was);
    bool exists = code == CONCLAVE_OK;
    if (exists) {
        code = meeting_check_replace(context, command, &was);
    } else if (code == CONCLAVE_NOT_FOUND) {
        code = check_count(context, command);
    }
    TRY(code);
    TRY(meeting_from_call(context, body, draft, &meeting));
    TRY(check_special(context, &meeting));
    return meeting_call(context, exists ? &was : NULL, &meeting);
}

enum conclave_code meeting_apply_call(struct machine_context *context,
                                      const struct command *command)
{
    struct meeting_call_body body = {.local = SCHEMA_ABSENT};
    struct meeting_draft draft;
    meeting_draft_open(&draft);
    enum conclave_code code = decode(context, command, &body);
    if (code == CONCLAVE_OK) {
        code = call(context, command, &body, &draft);
    }
    meeting_draft_close(&draft);
    return code;
}

enum conclave_code meeting_call_continuation(struct machine_context *context,
                                             const struct command *command,
                                             const struct meeting *adjourned, struct slice id,
                                             uint64_t at_ms)
{
    struct meeting meeting;
    enum conclave_code code = meeting_load(context->transaction, id, &meeting);
    if (code != CONCLAVE_NOT_FOUND) {
        return code == CONCLAVE_OK ? refuse(context, REFUSAL_MEETING_EXISTS, .meeting = id) : code;
    }
    meeting = (struct meeting){.id = id,
                               .title = adjourned->title,
                               .times = {.for_ms = adjourned->times.for_ms,
                                         .repeat = MEETING_ONCE,
                                         .zone = adjourned->times.zone},
                               .place = adjourned->place,
                               .agenda = adjourned->agenda,
                               .author = command->envelope->author,
                               .status = MEETING_CALLED,
                               .index = context->index,
                               .time_ms = context->head.time_ms,
                               .changed_ms = context->head.time_ms,
                               .group = adjourned->group};
    TRY(check_count(context, command));
    TRY(meeting_check_beginning(context, at_ms));
    TRY(set_first(context, at_ms, SCHEMA_ABSENT, &meeting.times));
    return meeting_call(context, NULL, &meeting);
}

/* --- meeting.update --- */

enum conclave_code meeting_load_coming(struct machine_context *context, struct slice id,
                                       struct buffer *copy, struct meeting *meeting)
{
    uint64_t next_ms;
    enum conclave_code code = meeting_load_copy(context->transaction, id, copy, meeting);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? refuse(context, REFUSAL_MEETING_UNKNOWN, .meeting = id)
                                          : code;
    }
    bool cancelled = meeting->status == MEETING_CANCELLED;
    bool comes = meeting_next(&meeting->times, context->head.time_ms, &next_ms) ||
                 MUTANT(past_meeting_changed);
    if (cancelled || !comes) {
        return refuse(context, REFUSAL_MEETING_ENDED, .meeting = id,
                      .state = slice_of_text(cancelled ? "cancelled" : "over"));
    }
    return CONCLAVE_OK;
}

enum conclave_code meeting_is_final(const struct machine_context *context,
                                    const struct meeting *meeting, uint64_t at_ms, bool *is_final)
{
    const struct sitting_id id = sitting_id_of(meeting->id, at_ms);
    *is_final = false;
    return context->head.state_version < STATE_VERSION_8
               ? CONCLAVE_OK
               : sitting_is_closed(context->transaction, &id, is_final);
}

/* Like meeting_load_coming, but also refuses a single meeting that was closed before its time. */
static enum conclave_code load_changeable(struct machine_context *context, struct slice id,
                                          struct buffer *copy, struct meeting *meeting)
{
    bool is_final = false;
    TRY(meeting_load_coming(context, id, copy, meeting));
    if (meeting->times.repeat == MEETING_ONCE) {
        TRY(meeting_is_final(context, meeting, meeting->times.at_ms, &is_final));
    }
    return is_final ? refuse(context, REFUSAL_MEETING_ENDED, .meeting = id,
                             .state = slice_of_text("over"))
                    : CONCLAVE_OK;
}

enum conclave_code meeting_load_current(struct machine_context *context, struct slice meeting_id,
                                        struct buffer *copy, struct meeting *meeting,
                                        struct sitting_id *id)
{
    const uint64_t now_ms = context->head.time_ms;
    uint64_t at_ms = 0;
    uint64_t end_ms = 0;
    enum conclave_code code = meeting_load_copy(context->transaction, meeting_id, copy, meeting);
    if (code == CONCLAVE_OK) {
        code = meeting_find_overtime(context->transaction, meeting, now_ms, &at_ms, &end_ms);
    }
    if (code == CONCLAVE_NOT_FOUND) {
        buffer_clear(copy);
        TRY(meeting_load_coming(context, meeting_id, copy, meeting));
        (void)meeting_next(&meeting->times, now_ms, &at_ms);
    } else {
        TRY(code);
    }
    *id = sitting_id_of(meeting->id, at_ms);
    return CONCLAVE_OK;
}

/* Returns the scheduled day of the old series, `was`, with which the changed series `times` begins.
 * If the repetition changes, this is the day of the occurrence that begins next, or of an earlier
 * unchanged occurrence that is not over. If only the zone changes, it is the first day whose
 * occurrence is neither cancelled nor over, so that all later exceptions are kept. */
static uint64_t day_to_come(const struct meeting_times *was, const struct meeting_times *times,
                            uint64_t now_ms)
{
    uint64_t next_ms;
    (void)meeting_next(was, now_ms, &next_ms);
    struct meeting_occurrence occurrence = meeting_coming_from(was, 0, now_ms);
    while (occurrence.status == OCCURRENCE_CANCELLED ||
           (times->repeat != was->repeat && occurrence.status == OCCURRENCE_MOVED &&
            occurrence.at_ms != next_ms)) {
        occurrence = meeting_coming_from(was, occurrence.day + 1u, now_ms);
    }
    return occurrence.day;
}

/* Sets the first occurrence of `times` for a command without `at`. If the repetition or the zone
 * changes, the series restarts with the next occurrence. If only the offsets of the zone are
 * updated, the local time stays the same. */
static enum conclave_code continue_from(struct machine_context *context,
                                        const struct meeting_times *was, bool has_zone,
                                        struct meeting_times *times)
{
    uint64_t now_ms = context->head.time_ms;
    uint64_t at_ms = was->at_ms;
    uint64_t local_ms = was->local_ms;
    bool is_same_zone = slice_equal(times->zone.name, was->zone.name);
    if (is_same_zone && times->repeat == was->repeat && !has_zone) {
        return CONCLAVE_OK;
    }
    if (was->repeat != MEETING_ONCE && times->repeat == MEETING_ONCE) {
        (void)meeting_next(was, now_ms, &at_ms);
        local_ms = meeting_zone_to_local(&was->zone, at_ms);
    } else if (was->repeat != MEETING_ONCE && (times->repeat != was->repeat || !is_same_zone)) {
        uint64_t day = day_to_come(was, times, now_ms);
        at_ms = meeting_regular(was, day);
        local_ms = meeting_regular_local(was, day);
    }
    /* Keep the local time only if it identifies the same instant. When clocks go back, a local time
     * occurs twice and always means the earlier instant. */
    if (!is_same_zone || !meeting_zone_given(&was->zone) ||
        meeting_zone_to_utc(&was->zone, local_ms) != at_ms) {
        return set_first(context, at_ms, SCHEMA_ABSENT, times);
    }
    uint64_t renewed_ms = meeting_zone_to_utc(&times->zone, local_ms);
    bool moves_single = times->repeat == MEETING_ONCE && at_ms > now_ms && renewed_ms != at_ms;
    if (moves_single) {
        TRY(meeting_check_beginning(context, renewed_ms));
    }
    return set_first(context, renewed_ms, local_ms, times);
}

/* Returns the local day on which the first occurrence of the new `times` falls in the old time
 * zone, that of `was`. */
static uint64_t first_day_before(const struct meeting_times *was, const struct meeting_times *times,
                                 bool has_at, uint64_t now_ms)
{
    if (slice_equal(times->zone.name, was->zone.name)) {
        return meeting_local(times) / DAY_MS;
    }
    return has_at ? meeting_zone_to_local(&was->zone, times->at_ms) / DAY_MS
                  : day_to_come(was, times, now_ms);
}

/* Copies the exceptions (cancelled or moved occurrences) whose days the changed meeting still has.
 * If the zone changes, their days shift by as much as the first day does. If the command has `at`,
 * the first occurrence loses its exception. Refuses the command if it would drop any other moved
 * occurrence that has not ended. */
static enum conclave_code keep_exceptions(struct machine_context *context,
                                          const struct meeting_times *was, bool has_at,
                                          struct buffer *packed, struct meeting *meeting)
{
    struct meeting_times *times = &meeting->times;
    struct decoder decoder = decoder_of(was->exceptions);
    struct meeting_occurrence exception;
    char text[MEETING_DATE_BYTES];
    uint64_t now_ms = context->head.time_ms;
    times->exceptions = buffer_slice(packed);
    if (was->exceptions.size == 0 || times->repeat == MEETING_ONCE) {
        return CONCLAVE_OK;
    }
    uint64_t first = meeting_local(times) / DAY_MS;
    uint64_t before = first_day_before(was, times, has_at, now_ms);
    while (meeting_exception_read(was, &decoder, &exception)) {
        uint64_t day = exception.day;
        if (day >= before && meeting_has_day(times, first + (day - before))) {
            exception.day = first + (day - before);
        } else if (!has_at || !meeting_has_day(times, day)) {
            if (exception.status == OCCURRENCE_MOVED &&
                !meeting_has_ended(was, exception.at_ms, now_ms)) {
                return refuse(context, REFUSAL_OCCURRENCE_LOST, .meeting = meeting->id,
                              .value = meeting_date_text(day, text), .time = exception.at_ms);
            }
            continue;
        }
        if (!has_at || exception.day != first) {
            meeting_exception_write(packed, &exception);
        }
    }
    times->exceptions = buffer_slice(packed);
    return packed->status;
}

/* Changes the times of the meeting as the command says. */
static enum conclave_code change_times(struct machine_context *context,
                                       const struct meeting_update_body *body,
                                       struct meeting_draft *draft, struct meeting *meeting)
{
    struct meeting_times *times = &meeting->times;
    const struct meeting_times was = *times;
    bool has_at = body->at != SCHEMA_ABSENT;
    times->for_ms = body->for_ms == SCHEMA_ABSENT ? was.for_ms : body->for_ms;
    if (body->repeat.data != NULL) {
        TRY(parse_repeat(context, body->repeat, &times->repeat));
    }
    if (has_at) {
        TRY(meeting_check_beginning(context, body->at));
    }
    if (body->zone != NULL) {
        TRY(meeting_zone_parse(context, body->zone, &draft->offsets, &times->zone));
    }
    if (has_at) {
        TRY(set_first(context, body->at, body->local, times));
    } else {
        if (body->local != SCHEMA_ABSENT) {
            return refuse(context, REFUSAL_MEETING_LOCAL);
        }
        TRY(continue_from(context, &was, body->zone != NULL, times));
    }
    TRY(check_day(context, times));
    return keep_exceptions(context, &was, has_at, &draft->exceptions, meeting);
}

/* Returns whether meeting.update has a field besides `id`, `agenda` and `place`. */
static bool changes_title_or_times(const struct meeting_update_body *body)
{
    return body->title.data != NULL || body->at != SCHEMA_ABSENT || body->for_ms != SCHEMA_ABSENT ||
           body->repeat.data != NULL || body->zone != NULL;
}

/* Sets `may` to whether officers can set the place of a meeting that they cannot change otherwise.
 * They always can if the constitution schedules it. A meeting that members have called may be
 * aimed at the officers, so they can set its place only if `room.special_meeting` is set. */
static enum conclave_code officers_may_place(const struct machine_context *context,
                                             const struct meeting *meeting, bool *may)
{
    struct room_rules room;
    TRY(constitution_load_room(context->transaction, &room));
    if (meeting->origin == MEETING_BY_EFFECT) {
        *may = room.special_ms > 0;
    } else {
        bool defers = false;
        TRY(kept_version_defers(context->transaction, STATE_VERSION_6, &defers));
        *may = meeting->origin == MEETING_BY_CONSTITUTION &&
               context->head.state_version >= STATE_VERSION_6 && !defers;
    }
    return CONCLAVE_OK;
}

/* Refuses another place for a meeting that has begun, because its minutes would name it. */
static enum conclave_code check_place(struct machine_context *context, const struct meeting *was,
                                      struct slice place)
{
    uint64_t at_ms = 0;
    (void)meeting_next(&was->times, context->head.time_ms, &at_ms);
    if (has_constitution(context) && context->head.state_version >= STATE_VERSION_7 &&
        at_ms <= context->head.time_ms && was->times.for_ms != MEETING_ENDLESS_MS &&
        was->place.size > 0 && !slice_equal(was->place, place)) {
        return refuse(context, REFUSAL_MEETING_PLACE_FIXED, .meeting = was->id);
    }
    return CONCLAVE_OK;
}

static enum conclave_code update(struct machine_context *context, const struct command *command,
                                 const struct meeting_update_body *body,
                                 struct meeting_draft *draft)
{
    struct meeting was;
    TRY(load_changeable(context, body->id, &draft->copy, &was));
    bool may_place = false;
    TRY(officers_may_place(context, &was, &may_place));
    bool is_more = changes_title_or_times(body) || (body->place.data != NULL && !may_place);
    TRY(is_more ? meeting_check_change(context, command, &was)
                : meeting_check_power(context, command, was.group));
    struct meeting meeting = was;
    meeting.origin = is_more ? meeting_origin_of(command) : was.origin;
    meeting.title = body->title.data == NULL ? was.title : body->title;
    meeting.place = body->place.data == NULL ? was.place : body->place;
    TRY(check_place(context, &was, meeting.place));
    meeting.sequence++;
    meeting.changed_ms = context->head.time_ms;
    TRY(change_times(context, body, draft, &meeting));
    if (body->agenda != NULL) {
        TRY(pack_agenda(context, body->agenda, &draft->agenda));
        meeting.agenda = buffer_slice(&draft->agenda);
    }
    meeting.set_ms = meeting_notice_set_at(&was, &meeting);
    TRY(meeting_save(context, &was, &meeting));
    return emit_changed(context, command->envelope->author, &meeting);
}

enum conclave_code meeting_apply_update(struct machine_context *context,
                                        const struct command *command)
{
    struct meeting_update_body body = {.local = SCHEMA_ABSENT};
    struct meeting_draft draft;
    TRY(decode(context, command, &body));
    if (!changes_title_or_times(&body) && body.place.data == NULL && body.agenda == NULL) {
        return refuse(context, REFUSAL_MEETING_EMPTY);
    }
    meeting_draft_open(&draft);
    enum conclave_code code = update(context, command, &body, &draft);
    meeting_draft_close(&draft);
    return code;
}

/* --- meeting.cancel --- */

enum conclave_code meeting_cancel(struct machine_context *context, const struct meeting *was,
                                  struct slice author, struct slice reason)
{
    struct meeting meeting = *was;
    meeting.status = MEETING_CANCELLED;
    meeting.reason = reason;
    meeting.sequence++;
    meeting.changed_ms = context->head.time_ms;
    TRY(meeting_save(context, was, &meeting));
    const struct meeting_cancelled_event event = {
        .meeting = meeting.id, .title = meeting.title, .reason = reason, .author = author};
    return event_emit(context, "meeting.cancelled", &event);
}

static enum conclave_code cancel(struct machine_context *context, const struct command *command,
                                 const struct meeting_cancel_body *body, struct buffer *copy)
{
    struct meeting was;
    enum conclave_code code = load_changeable(context, body->id, copy, &was);
    if (code == refusal_code(REFUSAL_MEETING_ENDED) && command->enactment != NULL) {
        return meeting_check_power(context, command, was.group); /* the aim is reached */
    }
    TRY(code);
    TRY(meeting_check_change(context, command, &was));
    return meeting_cancel(context, &was, command->envelope->author, body->reason);
}

enum conclave_code meeting_apply_cancel(struct machine_context *context,
                                        const struct command *command)
{
    struct meeting_cancel_body body = {0};
    struct buffer copy;
    TRY(body_decode(context, command, &body));
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = cancel(context, command, &body, &copy);
    buffer_close(&copy);
    return code;
}
