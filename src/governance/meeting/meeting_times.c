/* See meeting_times.h.
 *
 * The dates are calculated here, because all nodes must get the same result. The calendar functions
 * of the C library depend on the time zone files of the machine, which may count leap seconds. The
 * algorithms are days_from_civil and civil_from_days from Howard Hinnant's "chrono-Compatible
 * Low-Level Date Algorithms". Their year begins in March, so that February 29 is its last day. */
#include "governance/meeting/meeting_times.h"

#include "base/assert.h"

#define DAY_MS         UINT64_C(86400000)
#define WEEK_MS        (7u * DAY_MS)
#define DAYS_TO_1970   719468u /* from 0000-03-01 */
#define DAYS_IN_400    146097u /* in 400 years */
#define MONTHS_A_YEAR  12u
#define DAYS_BEFORE(m) ((153u * (m) + 2u) / 5u) /* days of a year before month `m`; 0 is March */

/* A date. `month` counts from March of the year 0. `day` is the day of the month, from 0. */
struct date {
    uint64_t month;
    uint64_t day;
};

static struct date date_of(uint64_t time_ms)
{
    uint64_t days = time_ms / DAY_MS + DAYS_TO_1970;
    uint64_t era = days / DAYS_IN_400;
    uint64_t rest = days % DAYS_IN_400;
    uint64_t year = (rest - rest / 1460u + rest / 36524u - rest / 146096u) / 365u;
    uint64_t day = rest - (365u * year + year / 4u - year / 100u);
    uint64_t month = (5u * day + 2u) / 153u;
    return (struct date){.month = (era * 400u + year) * MONTHS_A_YEAR + month,
                         .day = day - DAYS_BEFORE(month)};
}

/* Returns the beginning of the day in milliseconds since 1970. */
static uint64_t time_of(struct date date)
{
    uint64_t year = date.month / MONTHS_A_YEAR;
    uint64_t in_era = year % 400u;
    uint64_t days = year / 400u * DAYS_IN_400 + 365u * in_era + in_era / 4u - in_era / 100u +
                    DAYS_BEFORE(date.month % MONTHS_A_YEAR) + date.day;
    return (days - DAYS_TO_1970) * DAY_MS;
}

unsigned meeting_day_of_month(uint64_t time_ms)
{
    return (unsigned)date_of(time_ms).day + 1u;
}

/* Returns the beginning of the first monthly occurrence after `after_ms`, which must not be before
 * `at_ms`. */
static uint64_t next_monthly(uint64_t at_ms, uint64_t after_ms)
{
    struct date date = {.month = date_of(after_ms).month, .day = date_of(at_ms).day};
    uint64_t next_ms = time_of(date) + at_ms % DAY_MS;
    if (next_ms <= after_ms) {
        date.month++;
        next_ms = time_of(date) + at_ms % DAY_MS;
    }
    return next_ms;
}

bool meeting_next(const struct meeting_times *times, uint64_t now_ms, uint64_t *next_ms)
{
    ASSERT(times->for_ms > 0 && (times->for_ms <= WEEK_MS || times->for_ms == MEETING_ENDLESS_MS));
    *next_ms = times->at_ms;
    if (now_ms < times->at_ms || now_ms - times->at_ms < times->for_ms) {
        return true;
    }
    uint64_t ended_ms = now_ms - times->for_ms; /* an occurrence that began by then has ended */
    switch (times->repeat) {
    case MEETING_ONCE:
        return false;
    case MEETING_WEEKLY:
        *next_ms += ((ended_ms - times->at_ms) / WEEK_MS + 1u) * WEEK_MS;
        return true;
    case MEETING_MONTHLY:
        *next_ms = next_monthly(times->at_ms, ended_ms);
        return true;
    default:
        UNREACHABLE("repetition of a meeting");
    }
}

uint64_t meeting_end(const struct meeting_times *times)
{
    bool ends = times->repeat == MEETING_ONCE && times->at_ms < UINT64_MAX - times->for_ms;
    return ends ? times->at_ms + times->for_ms : UINT64_MAX;
}
