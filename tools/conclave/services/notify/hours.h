/* Times of day in a member's time zone, for quiet hours and digests. Not thread-safe, because the C
 * library has one time zone for the process (TZ). */
#ifndef NOTIFY_HOURS_H
#define NOTIFY_HOURS_H

#include <stdint.h>

#include "common/base/assert.h"

#define HOURS_ZONE_BYTES 64u

/* A range of times of day, in minutes after midnight. It may cross midnight. It is empty if both
 * are equal. */
struct hours {
    unsigned from, until;
};

/* Parse "22:00-07:00" and "08:00". Return false for anything else, and for an empty range. */
bool hours_parse(const char *text, struct hours *hours) MUST_USE;
bool hours_parse_minute(const char *text, unsigned *minute) MUST_USE;

/* Uses this time zone, such as "Europe/Berlin", for the functions below and for localtime. "" is
 * the machine's own. Returns false if the C library does not know it. */
bool hours_use_zone(const char *zone) MUST_USE;

/* Returns whether a time is within the range. */
bool hours_contain(const struct hours *hours, uint64_t time_ms);

/* Returns the first time after `after_ms` at which clocks show `minute`. If clocks skip that minute
 * when daylight saving time begins, returns the moment of the change. If clocks show it twice when
 * daylight saving time ends, only one of the two counts. */
uint64_t hours_next(unsigned minute, uint64_t after_ms);

#endif
