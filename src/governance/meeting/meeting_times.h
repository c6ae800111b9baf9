/* Calculates when meetings take place. Pure functions on integers. Their cost depends on the number
 * of exceptions, which is limited, and never on the number of past occurrences.
 *
 * A meeting repeats at the same local time of its zone (meeting_zone.h). An occurrence is known by
 * its regular day: the local day on which the repetition puts it, counted from 1970-01-01. An
 * exception cancels or moves the occurrence of one day.
 */
#ifndef GOVERNANCE_MEETING_TIMES_H
#define GOVERNANCE_MEETING_TIMES_H

#include "governance/meeting/meeting_date.h"
#include "governance/meeting/meeting_zone.h"
#include "governance/state/encoding.h"

/* The last day that every month has. A monthly or quarterly meeting may not begin on a later day.
 */
#define MEETING_LAST_DAY 28u

/* The duration of a meeting without an end. State machine version 4 accepts it in meeting.call, so
 * stored states have it. Such a meeting runs until a chair changes or cancels it. */
#define MEETING_ENDLESS_MS UINT64_MAX

enum meeting_repeat {
    MEETING_ONCE = 1,
    MEETING_WEEKLY,
    MEETING_MONTHLY, /* on the same day of each month */
    /* From STATE_VERSION_5 on: */
    MEETING_QUARTERLY,
    MEETING_YEARLY,
    /* From STATE_VERSION_6 on: */
    MEETING_FORTNIGHTLY,
    MEETING_WEEKDAY,      /* such as the second Tuesday of each month */
    MEETING_LAST_WEEKDAY, /* such as the last Friday */
    MEETING_REPEAT_END
};

struct meeting_times {
    uint64_t at_ms;  /* scheduled start of the first occurrence, even if that one is moved */
    uint64_t for_ms; /* duration of each occurrence, at most a week or MEETING_ENDLESS_MS */
    uint8_t repeat;  /* enum meeting_repeat */
    /* From STATE_VERSION_5 on: */
    struct meeting_zone zone;
    /* `at_ms` as a local time; 0 without a zone. It cannot be derived from `at_ms`, because it may
     * be a time that is skipped when clocks go forward. */
    uint64_t local_ms;
    struct slice exceptions; /* cancelled and moved occurrences, by day (meeting_exception_write) */
};

enum meeting_occurrence_status {
    OCCURRENCE_REGULAR,
    OCCURRENCE_CANCELLED,
    OCCURRENCE_MOVED
};

struct meeting_occurrence {
    uint64_t day;
    uint8_t status;      /* enum meeting_occurrence_status */
    uint64_t at_ms;      /* when the occurrence begins: as scheduled, unless it is moved */
    struct slice reason; /* empty: none */
};

/* Returns the local time of the first occurrence. */
uint64_t meeting_local(const struct meeting_times *times);

/* Returns how many days each occurrence can move either way, without reaching the day to which its
 * neighbour can move. Returns 0 if the meeting does not repeat. */
uint64_t meeting_leeway_days(const struct meeting_times *times);

/* Returns whether the meeting repeats, and has an occurrence with this regular day. */
bool meeting_has_day(const struct meeting_times *times, uint64_t day);

/* Return the scheduled start of the occurrence on `day`, ignoring exceptions: as a local time, and
 * in UTC. */
uint64_t meeting_regular_local(const struct meeting_times *times, uint64_t day);
uint64_t meeting_regular(const struct meeting_times *times, uint64_t day);

/* Returns the occurrence that is scheduled for `day`, which must be one of the meeting's days. */
struct meeting_occurrence meeting_occurrence_on(const struct meeting_times *times, uint64_t day);

/* Returns when the occurrence that begins at `begin_ms` ends, or UINT64_MAX if it never does. */
static inline uint64_t meeting_until(const struct meeting_times *times, uint64_t begin_ms)
{
    return begin_ms < UINT64_MAX - times->for_ms ? begin_ms + times->for_ms : UINT64_MAX;
}

/* Returns whether an occurrence that begins at `begin_ms` has ended. */
bool meeting_has_ended(const struct meeting_times *times, uint64_t begin_ms, uint64_t now_ms);

/* Sets `next_ms` to the beginning of the occurrence that is running or comes next. Returns false if
 * the meeting is over, and then sets the beginning of its only occurrence. */
bool meeting_next(const struct meeting_times *times, uint64_t now_ms, uint64_t *next_ms);

/* Returns the beginning of the last occurrence before `time_ms` that is not cancelled, or 0. */
uint64_t meeting_before(const struct meeting_times *times, uint64_t time_ms);

/* Returns the first occurrence from `day` on that has not ended, even if it is cancelled. The
 * meeting must repeat. */
struct meeting_occurrence meeting_coming_from(const struct meeting_times *times, uint64_t day,
                                              uint64_t now_ms);

/* Returns when the last occurrence ends, or UINT64_MAX if the meeting repeats. */
uint64_t meeting_end(const struct meeting_times *times);

/* Appends an occurrence that is cancelled or moved to packed exceptions. */
void meeting_exception_write(struct buffer *buffer, const struct meeting_occurrence *exception);

/* Reads the next exception with a decoder of `times->exceptions`. Returns false at their end. */
bool meeting_exception_read(const struct meeting_times *times, struct decoder *decoder,
                            struct meeting_occurrence *exception);

/* Returns whether stored times can be used with these functions. */
bool meeting_times_valid(const struct meeting_times *times);

#endif
