/* Calculates when meetings take place, in UTC. Pure functions on integers. */
#ifndef GOVERNANCE_MEETING_TIMES_H
#define GOVERNANCE_MEETING_TIMES_H

#include <stdbool.h>
#include <stdint.h>

/* The last day that every month has. A monthly meeting may not begin on a later day. */
#define MEETING_LAST_DAY 28u

/* The duration of a meeting without an end. State machine version 4 accepts it in meeting.call, so
 * stored states have it. Such a meeting runs until a chair changes or cancels it. */
#define MEETING_ENDLESS_MS UINT64_MAX

enum meeting_repeat {
    MEETING_ONCE = 1,
    MEETING_WEEKLY,
    MEETING_MONTHLY /* on the same day of each month */
};

struct meeting_times {
    uint64_t at_ms;  /* when the first occurrence begins */
    uint64_t for_ms; /* duration of each occurrence, at most a week or MEETING_ENDLESS_MS */
    uint8_t repeat;  /* enum meeting_repeat */
};

/* Sets `next_ms` to the beginning of the occurrence that is running or comes next. Returns false if
 * the meeting is over. The cost does not depend on the number of past occurrences. */
bool meeting_next(const struct meeting_times *times, uint64_t now_ms, uint64_t *next_ms);

/* Returns the day of the month, from 1. */
unsigned meeting_day_of_month(uint64_t time_ms);

/* Returns when the last occurrence ends, or UINT64_MAX if the meeting repeats. */
uint64_t meeting_end(const struct meeting_times *times);

#endif
