/* See meeting_times.h. */
#include "governance/meeting/meeting_times.h"

#include <conclave/limits.h>

#define WEEK_DAYS 7u

/* --- The regular days --- */

uint64_t meeting_local(const struct meeting_times *times)
{
    return meeting_zone_given(&times->zone) ? times->local_ms : times->at_ms;
}

static uint64_t first_day(const struct meeting_times *times)
{
    return meeting_local(times) / DAY_MS;
}

/* Returns the months between two occurrences of a meeting that repeats by the month. */
static uint64_t months_apart(const struct meeting_times *times)
{
    return times->repeat == MEETING_YEARLY ? 12u : times->repeat == MEETING_QUARTERLY ? 3u : 1u;
}

/* Returns the days between two occurrences, or 0 unless the meeting repeats by the week. */
static uint64_t days_apart(const struct meeting_times *times)
{
    return times->repeat == MEETING_WEEKLY        ? WEEK_DAYS
           : times->repeat == MEETING_FORTNIGHTLY ? 2u * WEEK_DAYS
                                                  : 0;
}

uint64_t meeting_leeway_days(const struct meeting_times *times)
{
    uint64_t least = days_apart(times) > 0 ? days_apart(times)
                                           : months_apart(times) * MEETING_LAST_DAY;
    return times->repeat == MEETING_ONCE ? 0 : (least - 1u) / 2u;
}

/* Returns the day in this month of a meeting that repeats by the month. */
static uint64_t day_in(const struct meeting_times *times, uint64_t month)
{
    uint64_t first = first_day(times);
    struct meeting_date date = {month, meeting_date_of(first).day};
    if (times->repeat != MEETING_WEEKDAY && times->repeat != MEETING_LAST_WEEKDAY) {
        return meeting_date_days(date);
    }
    /* The meeting is on one of the seven days from `week` on. */
    uint64_t week = times->repeat == MEETING_WEEKDAY
                        ? meeting_date_days(date) - date.day % WEEK_DAYS
                        : meeting_date_days((struct meeting_date){month + 1u, 0}) - WEEK_DAYS;
    return week + (first + WEEK_DAYS - week % WEEK_DAYS) % WEEK_DAYS;
}

/* Returns the first day from `day` on for which an occurrence is scheduled. */
static uint64_t day_from(const struct meeting_times *times, uint64_t day)
{
    uint64_t first = first_day(times);
    uint64_t days = days_apart(times);
    ASSERT(times->repeat >= MEETING_WEEKLY && times->repeat < MEETING_REPEAT_END);
    if (day <= first) {
        return first;
    }
    if (days > 0) {
        return first + (day - first + days - 1u) / days * days;
    }
    uint64_t month = meeting_date_of(day).month;
    month -= (month - meeting_date_of(first).month) % months_apart(times);
    uint64_t found = day_in(times, month);
    return found >= day ? found : day_in(times, month + months_apart(times));
}

/* Returns the day of the occurrence before that on `day`. `day` must be a scheduled day, but not
 * the first. */
static uint64_t day_before(const struct meeting_times *times, uint64_t day)
{
    return days_apart(times) > 0 ? day - days_apart(times)
                                 : day_in(times, meeting_date_of(day).month - months_apart(times));
}

bool meeting_has_day(const struct meeting_times *times, uint64_t day)
{
    return times->repeat != MEETING_ONCE && day_from(times, day) == day;
}

uint64_t meeting_regular_local(const struct meeting_times *times, uint64_t day)
{
    return day * DAY_MS + meeting_local(times) % DAY_MS;
}

uint64_t meeting_regular(const struct meeting_times *times, uint64_t day)
{
    return meeting_zone_to_utc(&times->zone, meeting_regular_local(times, day));
}

/* Returns the day of the first occurrence that is scheduled to begin after `time_ms`. */
static uint64_t day_after(const struct meeting_times *times, uint64_t time_ms)
{
    /* A local day differs by at most one from the day in UTC. So the search starts one day earlier.
     * Only its first result can be too early, because the next regular day is at least a week
     * later. */
    uint64_t utc_day = time_ms / DAY_MS;
    uint64_t day = day_from(times, utc_day == 0 ? 0 : utc_day - 1u);
    return meeting_regular(times, day) > time_ms ? day : day_from(times, day + 1u);
}

bool meeting_has_ended(const struct meeting_times *times, uint64_t begin_ms, uint64_t now_ms)
{
    return now_ms >= begin_ms && now_ms - begin_ms >= times->for_ms;
}

/* Returns the day of the first occurrence whose scheduled time is not over. Ignores exceptions. */
static uint64_t day_not_ended(const struct meeting_times *times, uint64_t now_ms)
{
    return now_ms < times->for_ms ? first_day(times) : day_after(times, now_ms - times->for_ms);
}

/* --- Exceptions --- */

void meeting_exception_write(struct buffer *buffer, const struct meeting_occurrence *exception)
{
    ASSERT(exception->status != OCCURRENCE_REGULAR && exception->day <= UINT32_MAX);
    encode_u32(buffer, (uint32_t)exception->day);
    encode_u64(buffer, exception->status == OCCURRENCE_MOVED ? exception->at_ms : 0);
    encode_slice(buffer, exception->reason);
}

bool meeting_exception_read(const struct meeting_times *times, struct decoder *decoder,
                            struct meeting_occurrence *exception)
{
    if (decoder->offset >= decoder->bytes.size) {
        return false;
    }
    exception->day = decode_u32(decoder);
    uint64_t moved_ms = decode_u64(decoder);
    exception->reason = decode_slice(decoder);
    exception->status = moved_ms == 0 ? OCCURRENCE_CANCELLED : OCCURRENCE_MOVED;
    exception->at_ms = moved_ms == 0 ? meeting_regular(times, exception->day) : moved_ms;
    return !decoder->failed;
}

/* --- Occurrences --- */

struct meeting_occurrence meeting_occurrence_on(const struct meeting_times *times, uint64_t day)
{
    struct decoder decoder = decoder_of(times->exceptions);
    struct meeting_occurrence exception;
    while (meeting_exception_read(times, &decoder, &exception) && exception.day <= day) {
        if (exception.day == day) {
            return exception;
        }
    }
    return (struct meeting_occurrence){.day = day, .at_ms = meeting_regular(times, day)};
}

bool meeting_next(const struct meeting_times *times, uint64_t now_ms, uint64_t *next_ms)
{
    struct decoder decoder = decoder_of(times->exceptions);
    struct meeting_occurrence exception;
    uint64_t moved_ms = UINT64_MAX;
    ASSERT(times->for_ms > 0);
    if (times->repeat == MEETING_ONCE) {
        *next_ms = times->at_ms;
        return !meeting_has_ended(times, times->at_ms, now_ms);
    }
    uint64_t day = day_not_ended(times, now_ms);
    while (meeting_exception_read(times, &decoder, &exception)) {
        day = exception.day == day ? day_from(times, day + 1u) : day;
        if (exception.status == OCCURRENCE_MOVED && exception.at_ms < moved_ms &&
            !meeting_has_ended(times, exception.at_ms, now_ms)) {
            moved_ms = exception.at_ms;
        }
    }
    uint64_t regular_ms = meeting_regular(times, day);
    *next_ms = moved_ms < regular_ms ? moved_ms : regular_ms;
    return true;
}

uint64_t meeting_before(const struct meeting_times *times, uint64_t time_ms)
{
    struct decoder decoder = decoder_of(times->exceptions);
    struct meeting_occurrence exception;
    uint64_t days[LIMIT_MEETING_EXCEPTIONS];
    size_t count = 0;
    uint64_t before_ms = 0;
    if (times->repeat == MEETING_ONCE || time_ms == 0) {
        return times->at_ms < time_ms ? times->at_ms : 0;
    }
    while (count < LIMIT_MEETING_EXCEPTIONS &&
           meeting_exception_read(times, &decoder, &exception)) {
        days[count++] = exception.day;
        if (exception.status == OCCURRENCE_MOVED && exception.at_ms < time_ms &&
            exception.at_ms > before_ms) {
            before_ms = exception.at_ms;
        }
    }
    for (uint64_t day = day_after(times, time_ms - 1u); day > first_day(times);) {
        day = day_before(times, day);
        while (count > 0 && days[count - 1] > day) {
            count--;
        }
        if (count == 0 || days[count - 1] != day) {
            uint64_t regular_ms = meeting_regular(times, day);
            return regular_ms > before_ms ? regular_ms : before_ms;
        }
    }
    return before_ms;
}

struct meeting_occurrence meeting_coming_from(const struct meeting_times *times, uint64_t day,
                                              uint64_t now_ms)
{
    struct decoder decoder = decoder_of(times->exceptions);
    struct meeting_occurrence exception;
    uint64_t not_ended = day_not_ended(times, now_ms);
    uint64_t regular = day_from(times, day > not_ended ? day : not_ended);
    while (meeting_exception_read(times, &decoder, &exception) && exception.day <= regular) {
        if (exception.day >= day && !meeting_has_ended(times, exception.at_ms, now_ms)) {
            return exception;
        }
        regular = exception.day == regular ? day_from(times, regular + 1u) : regular;
    }
    return (struct meeting_occurrence){.day = regular, .at_ms = meeting_regular(times, regular)};
}

uint64_t meeting_end(const struct meeting_times *times)
{
    return times->repeat == MEETING_ONCE ? meeting_until(times, times->at_ms) : UINT64_MAX;
}

bool meeting_times_valid(const struct meeting_times *times)
{
    struct decoder decoder = decoder_of(times->exceptions);
    struct meeting_occurrence exception;
    uint64_t from_day = 0;
    uint32_t count = 0;
    bool valid = times->for_ms > 0 &&
                 (times->for_ms <= LIMIT_MEETING_MS || times->for_ms == MEETING_ENDLESS_MS) &&
                 times->repeat >= MEETING_ONCE && times->repeat < MEETING_REPEAT_END &&
                 meeting_zone_valid(&times->zone);
    while (valid && meeting_exception_read(times, &decoder, &exception)) {
        count++;
        valid = count <= LIMIT_MEETING_EXCEPTIONS && exception.day >= from_day &&
                meeting_has_day(times, exception.day);
        from_day = exception.day + 1u;
    }
    return valid && decoder_done(&decoder);
}
