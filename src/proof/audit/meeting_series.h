/* The auditor's calculation of when a meeting takes place (docs/guides/MEETINGS.md). It uses
 * integers alone, because the C library's dates depend on the machine's time zone files. It shares
 * no code with the state machine, and uses different algorithms: it numbers the occurrences, and
 * tries the offsets around a local time.
 *
 * Times are in milliseconds, and days count from 1970-01-01 in the meeting's zone. */
#ifndef AUDIT_MEETING_SERIES_H
#define AUDIT_MEETING_SERIES_H

#include <conclave/limits.h>
#include <stdint.h>

#include "common/base/slice.h"

#define AUDIT_DAY_MS INT64_C(86400000)

enum audit_meeting_repeat {
    AUDIT_MEETING_ONCE,
    AUDIT_MEETING_WEEKLY,
    AUDIT_MEETING_MONTHLY,
    AUDIT_MEETING_QUARTERLY,
    AUDIT_MEETING_YEARLY,
    AUDIT_MEETING_FORTNIGHTLY,
    AUDIT_MEETING_WEEKDAY,
    AUDIT_MEETING_LAST_WEEKDAY
};

/* A time zone, as a list of offsets from UTC. All zeros mean no zone, which counts as UTC. */
struct audit_zone {
    char name[LIMIT_ZONE_NAME_BYTES + 1];
    uint32_t change_count;
    int64_t changes_ms[LIMIT_ZONE_CHANGES];
    int32_t offsets_ms[LIMIT_ZONE_CHANGES + 1]; /* before each change, and after the last */
};

struct audit_exception {
    int64_t day;
    int64_t moved_ms; /* new start of the occurrence; 0: it is cancelled */
};

struct audit_series {
    int64_t at_ms, local_ms; /* start of the first occurrence, in UTC and as a local time */
    uint64_t for_ms;
    enum audit_meeting_repeat repeat;
    struct audit_zone zone;
    uint32_t exception_count;
    struct audit_exception exceptions[LIMIT_MEETING_EXCEPTIONS]; /* in any order */
};

int64_t audit_zone_local(const struct audit_zone *zone, int64_t time_ms);
int64_t audit_zone_utc(const struct audit_zone *zone, int64_t local_ms);

/* Returns the day of a date such as "2027-01-14", or -1. */
int64_t audit_day_parse(struct slice text);

/* Returns whether each month or year in which the meeting takes place has the day of its first
 * occurrence. */
bool audit_series_can_repeat(const struct audit_series *series);

/* Returns whether the meeting repeats, and has an occurrence with this regular day. */
bool audit_series_has_day(const struct audit_series *series, int64_t day);

/* Returns whether an occurrence that is not cancelled begins at this time. */
bool audit_series_begins(const struct audit_series *series, int64_t at_ms);

/* Return the scheduled start of the occurrence on `day`, ignoring exceptions: as a local time, and
 * in UTC. */
int64_t audit_series_local(const struct audit_series *series, int64_t day);
int64_t audit_series_regular(const struct audit_series *series, int64_t day);

bool audit_series_ended(const struct audit_series *series, int64_t begin_ms, int64_t now_ms);

/* Returns the place of a day's exception, or `exception_count` if there is none. */
uint32_t audit_series_find(const struct audit_series *series, int64_t day);

/* Returns whether the exception is a moved occurrence that has not ended. */
bool audit_series_is_pending(const struct audit_series *series,
                             const struct audit_exception *exception, int64_t now_ms);

/* Both functions consider only occurrences that are neither cancelled nor over, and the meeting
 * must repeat. audit_series_first_open returns their earliest regular day. audit_series_next
 * returns their earliest start, and sets `day` to the regular day of that occurrence, or to that of
 * the first unchanged occurrence if it is earlier. */
int64_t audit_series_first_open(const struct audit_series *series, int64_t now_ms);
int64_t audit_series_next(const struct audit_series *series, int64_t now_ms, int64_t *day);

#endif
