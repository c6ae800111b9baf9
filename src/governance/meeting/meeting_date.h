/* Dates of the Gregorian calendar, as days since 1970-01-01. Pure functions on integers. */
#ifndef GOVERNANCE_MEETING_DATE_H
#define GOVERNANCE_MEETING_DATE_H

#include <stdint.h>

#include "common/base/assert.h"
#include "common/base/numbers.h"
#include "common/base/slice.h"

#define MEETING_DATE_BYTES 32u

/* `month` counts from March of the year 0. `day` is the day of the month, from 0. */
struct meeting_date {
    uint64_t month;
    uint64_t day;
};

struct meeting_date meeting_date_of(uint64_t days);
uint64_t meeting_date_days(struct meeting_date date);

/* Returns the day of the month, from 1. */
unsigned meeting_day_of_month(uint64_t time_ms);

/* Returns whether the time is on 29 February. */
bool meeting_is_leap_day(uint64_t time_ms);

/* Parses a date in exactly the form "2027-01-14", from 1970 on. */
bool meeting_date_parse(struct slice text, uint64_t *days) MUST_USE;

/* Writes a date such as "2027-01-14" to `text`, and returns it. */
struct slice meeting_date_text(uint64_t days, char text[MEETING_DATE_BYTES]);

#endif
