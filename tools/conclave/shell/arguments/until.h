/* Parses times as users type them, such as the closing time of a poll (`poll open --until`). */
#ifndef CONCLAVE_UNTIL_H
#define CONCLAVE_UNTIL_H

#include <stdint.h>

#include "common/base/assert.h"
#include "client/answer/scope.h"

/* Examples of a full time for help texts and errors. */
#define UNTIL_EXAMPLES \
    "'friday 17:00' or '2026-12-31 17:00' in your time zone, or 2026-12-31T17:00+01:00"

enum until_kind {
    UNTIL_TIME, /* a full time with an offset */
    /* any other day or time, in the user's time zone unless it has an offset */
    UNTIL_LOCAL_TIME,
    UNTIL_DURATION /* a duration, such as from the opening of a poll */
};

struct until {
    enum until_kind kind;
    bool whole_day; /* a day without a time of day: `ms` is its end */
    /* The time in ms since 1970, or the duration. Ballots at exactly this time still count. */
    uint64_t ms;
};

/* Like format_parse_time, but a time without an offset is in the user's time zone. */
bool until_parse_time(const char *text, uint64_t *time_ms) MUST_USE;

/* Parses a full time (until_parse_time), a day, a time of day or a duration.
 *
 * A day ("2026-12-31", "31.12.2026", "friday", "today", "tomorrow") means its last millisecond. A
 * time of day ("17:00", "5pm") may follow the name of a day or a date with dots ("friday 17:00",
 * "31.12.2026 17:00"). The name of a weekday means the next such day that has not ended at
 * `now_ms`. "next friday" is refused as ambiguous if the Friday of this week has not passed yet. A
 * time of day alone means the next such time after `now_ms`. */
bool until_parse(const char *text, uint64_t now_ms, struct until *until) MUST_USE;

/* Like until_parse, but a duration counts from `now_ms`. So it may begin with "in", and may be in
 * months or years of the calendar: "in 6 months". */
bool until_parse_deadline(const char *text, uint64_t now_ms, struct until *until) MUST_USE;

/* Parses a duration in letters or words: "2d", "2 days", "1 hour 30 minutes". */
bool until_parse_duration(const char *text, uint64_t *duration_ms) MUST_USE;

/* Formats a time in the user's time zone: "2026-12-31 23:59:59 +0100 (CET)". Returns "" if
 * that zone is UTC or unknown. */
const char *until_local_time(struct scope *scope, uint64_t time_ms);

/* Formats a time in UTC and, if the user's time zone is not UTC, also in that zone: "2026-12-31
 * 22:59:59Z = 2026-12-31 23:59:59 +0100 (CET)". */
const char *until_both_time(struct scope *scope, uint64_t time_ms);

/* Returns the value of TZ if the C library does not know this time zone. The library then uses UTC
 * without an error, and names it after the first letters of TZ. Returns NULL for a known zone and
 * if TZ is not set. */
const char *until_unknown_zone(void);

#endif
