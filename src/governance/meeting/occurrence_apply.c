/* meeting.set-occurrence: cancels, moves or restores one occurrence of a meeting that repeats. */
#include "governance/meeting/make_up.h"
#include "governance/meeting/meeting_change.h"
#include "governance/meeting/meeting_notice.h"
#include "governance/state/body.h"
#include "governance/state/events.h"

/* Fills `wanted`, the occurrence as the command wants it. wanted->at_ms is valid only if the
 * command moves the occurrence. */
static enum conclave_code parse_wanted(struct machine_context *context,
                                       const struct meeting_set_occurrence_body *body,
                                       struct meeting_occurrence *wanted)
{
    *wanted = (struct meeting_occurrence){.at_ms = body->at, .reason = body->reason};
    if (!meeting_date_parse(body->day, &wanted->day)) {
        return refuse(context, REFUSAL_OCCURRENCE_DAY, .value = body->day);
    }
    while (wanted->status <= OCCURRENCE_MOVED &&
           !slice_is_text(body->status, meeting_occurrence_status_name(wanted->status))) {
        wanted->status++;
    }
    bool fits = wanted->status <= OCCURRENCE_MOVED &&
                (wanted->status == OCCURRENCE_MOVED) == (body->at != SCHEMA_ABSENT) &&
                (wanted->status != OCCURRENCE_REGULAR || body->reason.size == 0);
    return fits ? CONCLAVE_OK : refuse(context, REFUSAL_OCCURRENCE_STATUS);
}

/* Checks that the meeting has the occurrence, and that the change is about the future. Completes
 * `wanted`. */
static enum conclave_code check_wanted(struct machine_context *context,
                                       const struct meeting *meeting, struct slice day,
                                       struct meeting_occurrence *wanted)
{
    const struct meeting_times *times = &meeting->times;
    uint64_t now_ms = context->head.time_ms;
    if (times->repeat == MEETING_ONCE) {
        return refuse(context, REFUSAL_MEETING_SINGLE, .meeting = meeting->id);
    }
    if (!meeting_has_day(times, wanted->day)) {
        return refuse(context, REFUSAL_OCCURRENCE_UNKNOWN, .meeting = meeting->id, .value = day);
    }
    uint64_t present_ms = meeting_occurrence_on(times, wanted->day).at_ms;
    bool is_final = false;
    TRY(meeting_is_final(context, meeting, present_ms, &is_final));
    if (is_final || meeting_has_ended(times, present_ms, now_ms)) {
        return refuse(context, REFUSAL_OCCURRENCE_OVER, .meeting = meeting->id, .time = present_ms);
    }
    if (wanted->status == OCCURRENCE_MOVED) {
        return meeting_check_beginning(context, wanted->at_ms);
    }
    wanted->at_ms = meeting_regular(times, wanted->day);
    return wanted->status == OCCURRENCE_REGULAR && meeting_has_ended(times, wanted->at_ms, now_ms)
               ? refuse(context, REFUSAL_OCCURRENCE_OVER, .meeting = meeting->id,
                        .time = wanted->at_ms)
               : CONCLAVE_OK;
}

/* Checks that the new time is within `days` of the regular day, and leaves the full notice. */
static enum conclave_code check_new_time(struct machine_context *context,
                                         const struct meeting *meeting,
                                         const struct meeting_occurrence *wanted, uint64_t days)
{
    uint64_t now_ms = context->head.time_ms;
    uint64_t day = meeting_zone_to_local(&meeting->times.zone, wanted->at_ms) / DAY_MS;
    uint64_t notice_ms = 0;
    if (day > wanted->day + days || day + days < wanted->day) {
        return refuse(context, REFUSAL_MOVE_FAR, .meeting = meeting->id, .limit = days);
    }
    TRY(meeting_notice_needed(context->transaction, meeting, &notice_ms));
    return wanted->at_ms < now_ms + notice_ms
               ? refuse(context, REFUSAL_MOVE_SUDDEN, .meeting = meeting->id,
                        .time = now_ms + notice_ms)
               : CONCLAVE_OK;
}

/* Checks the new time of an occurrence that officers can move only because the file says so. */
static enum conclave_code check_movable(struct machine_context *context,
                                        const struct meeting *meeting,
                                        const struct meeting_occurrence *wanted)
{
    uint64_t present_ms = meeting_occurrence_on(&meeting->times, wanted->day).at_ms;
    if (present_ms <= context->head.time_ms + LIMIT_ARRIVAL_EARLY_MS) {
        return refuse(context, REFUSAL_MOVE_LATE, .meeting = meeting->id,
                      .time = present_ms - LIMIT_ARRIVAL_EARLY_MS);
    }
    return check_new_time(context, meeting, wanted, meeting->movable_ms / DAY_MS);
}

/* Checks the command. Sets `is_left` to whether the change is left to officers, even if the file or
 * a vote has set the meeting. */
static enum conclave_code check(struct machine_context *context, const struct command *command,
                                const struct meeting *meeting, struct slice day,
                                struct meeting_occurrence *wanted, bool *is_left)
{
    struct meeting_occurrence lost;
    enum conclave_code code =
        make_up_find(context->transaction, &context->head, meeting, context->head.time_ms, &lost);
    if (store_failed(code)) {
        return code;
    }
    if (code == CONCLAVE_OK && lost.day == wanted->day && wanted->status == OCCURRENCE_MOVED) {
        *is_left = true;
        TRY(meeting_check_reschedule(context, command, meeting));
        TRY(meeting_check_beginning(context, wanted->at_ms));
        return check_new_time(context, meeting, wanted, meeting_leeway_days(&meeting->times));
    }
    bool skips = meeting->skippable && wanted->status != OCCURRENCE_MOVED;
    bool moves = !skips && meeting->movable_ms > 0 && wanted->status != OCCURRENCE_CANCELLED;
    *is_left = skips || moves;
    TRY(*is_left ? meeting_check_reschedule(context, command, meeting)
                 : meeting_check_change(context, command, meeting));
    TRY(check_wanted(context, meeting, day, wanted));
    return moves ? check_movable(context, meeting, wanted) : CONCLAVE_OK;
}

/* Sets `day` to the day of the exception that `wanted` replaces. This is the day of `wanted`, or if
 * the list is full, the day of the oldest past exception. An exception counts as past only if its
 * regular time has passed too, because dropping it would otherwise restore the occurrence. */
static enum conclave_code find_replaced(struct machine_context *context,
                                        const struct meeting *meeting,
                                        const struct meeting_occurrence *wanted, uint64_t *day)
{
    const struct meeting_times *times = &meeting->times;
    struct decoder decoder = decoder_of(times->exceptions);
    struct meeting_occurrence exception;
    uint64_t now_ms = context->head.time_ms;
    uint64_t oldest = UINT64_MAX;
    uint32_t others = 0;
    while (meeting_exception_read(times, &decoder, &exception)) {
        others += exception.day != wanted->day;
        if (oldest == UINT64_MAX && meeting_has_ended(times, exception.at_ms, now_ms) &&
            meeting_has_ended(times, meeting_regular(times, exception.day), now_ms)) {
            oldest = exception.day;
        }
    }
    bool is_full = others == LIMIT_MEETING_EXCEPTIONS && wanted->status != OCCURRENCE_REGULAR;
    *day = is_full ? oldest : wanted->day;
    return *day == UINT64_MAX ? refuse(context, REFUSAL_OCCURRENCES_FULL, .meeting = meeting->id,
                                       .limit = LIMIT_MEETING_EXCEPTIONS)
                              : CONCLAVE_OK;
}

/* Packs the new list of exceptions: those of `times`, plus `wanted`, minus the one on the day
 * `replaced`. */
static void pack(const struct meeting_times *times, const struct meeting_occurrence *wanted,
                 uint64_t replaced, struct buffer *packed)
{
    struct decoder decoder = decoder_of(times->exceptions);
    struct meeting_occurrence exception;
    bool is_pending = wanted->status != OCCURRENCE_REGULAR;
    while (meeting_exception_read(times, &decoder, &exception)) {
        if (is_pending && exception.day > wanted->day) {
            meeting_exception_write(packed, wanted);
            is_pending = false;
        }
        if (exception.day != replaced) {
            meeting_exception_write(packed, &exception);
        }
    }
    if (is_pending) {
        meeting_exception_write(packed, wanted);
    }
}

static enum conclave_code set(struct machine_context *context, const struct command *command,
                              const struct meeting_set_occurrence_body *body, struct buffer *copy,
                              struct buffer *packed)
{
    struct meeting was;
    struct meeting_occurrence wanted;
    uint64_t replaced = 0;
    bool is_left = false;
    TRY(parse_wanted(context, body, &wanted));
    TRY(meeting_load_coming(context, body->id, copy, &was));
    TRY(check(context, command, &was, body->day, &wanted, &is_left));
    TRY(find_replaced(context, &was, &wanted, &replaced));
    pack(&was.times, &wanted, replaced, packed);
    struct meeting meeting = was;
    meeting.times.exceptions = buffer_slice(packed);
    meeting.origin = is_left ? was.origin : meeting_origin_of(command);
    meeting.sequence++;
    meeting.changed_ms = context->head.time_ms;
    TRY(packed->status == CONCLAVE_OK ? meeting_save(context, &was, &meeting) : packed->status);
    if (wanted.status != OCCURRENCE_CANCELLED) {
        TRY(meeting_notice_reset(context, meeting.id, wanted.at_ms));
    }
    const struct meeting_occurrence_set_event event = {.meeting = meeting.id,
                                                       .title = meeting.title,
                                                       .day = body->day,
                                                       .status = body->status,
                                                       .at = wanted.at_ms,
                                                       .reason = body->reason,
                                                       .author = command->envelope->author,
                                                       .sequence = meeting.sequence};
    return event_emit(context, "meeting.occurrence", &event);
}

enum conclave_code meeting_apply_set_occurrence(struct machine_context *context,
                                                const struct command *command)
{
    struct meeting_set_occurrence_body body = {0};
    struct buffer copy;
    struct buffer packed;
    TRY(body_decode(context, command, &body));
    buffer_init(&copy, KV_VALUE_BYTES);
    buffer_init(&packed, UINT16_MAX);
    enum conclave_code code = set(context, command, &body, &copy, &packed);
    buffer_close(&packed);
    buffer_close(&copy);
    return code;
}
