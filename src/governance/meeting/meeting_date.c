/* See meeting_date.h.
 *
 * The dates are calculated here, because all nodes must get the same result. The calendar functions
 * of the C library depend on the time zone files of the machine, which may count leap seconds. The
 * algorithms are days_from_civil and civil_from_days from Howard Hinnant's "chrono-Compatible
 * Low-Level Date Algorithms". Their year begins in March, so that February 29 is its last day. */
#include "governance/meeting/meeting_date.h"

#include <inttypes.h>
#include <stdio.h>

#define DAYS_TO_1970   719468u /* days from 0000-03-01 to 1970-01-01 */
#define DAYS_IN_400    146097u /* days in 400 years */
#define MONTHS_A_YEAR  12u
#define DAYS_BEFORE(m) ((153u * (m) + 2u) / 5u) /* days of a year before month `m`; 0 is March */

struct meeting_date meeting_date_of(uint64_t days)
{
    uint64_t era = (days + DAYS_TO_1970) / DAYS_IN_400;
    uint64_t rest = (days + DAYS_TO_1970) % DAYS_IN_400;
    uint64_t year = (rest - rest / 1460u + rest / 36524u - rest / 146096u) / 365u;
    uint64_t day = rest - (365u * year + year / 4u - year / 100u);
    uint64_t month = (5u * day + 2u) / 153u;
    return (struct meeting_date){.month = (era * 400u + year) * MONTHS_A_YEAR + month,
                                 .day = day - DAYS_BEFORE(month)};
}

uint64_t meeting_date_days(struct meeting_date date)
{
    uint64_t year = date.month / MONTHS_A_YEAR;
    uint64_t in_era = year % 400u;
    return year / 400u * DAYS_IN_400 + 365u * in_era + in_era / 4u - in_era / 100u +
           DAYS_BEFORE(date.month % MONTHS_A_YEAR) + date.day - DAYS_TO_1970;
}

unsigned meeting_day_of_month(uint64_t time_ms)
{
    return (unsigned)meeting_date_of(time_ms / DAY_MS).day + 1u;
}

bool meeting_is_leap_day(uint64_t time_ms)
{
    struct meeting_date date = meeting_date_of(time_ms / DAY_MS);
    return date.month % 12u == 11u && date.day == 28u;
}

bool meeting_date_parse(struct slice text, uint64_t *days)
{
    static const char form[] = "0000-00-00";
    uint64_t digits = 0;
    if (text.size != sizeof form - 1) {
        return false;
    }
    for (size_t i = 0; i < text.size; i++) {
        bool is_digit = text.data[i] >= '0' && text.data[i] <= '9';
        if (form[i] == '-' ? text.data[i] != '-' : !is_digit) {
            return false;
        }
        digits = is_digit ? digits * 10u + (uint64_t)(text.data[i] - '0') : digits;
    }
    uint64_t year = digits / 10000u;
    uint64_t month = digits / 100u % 100u;
    uint64_t day = digits % 100u;
    if (year < 1970 || month < 1 || month > MONTHS_A_YEAR || day < 1) {
        return false;
    }
    const struct meeting_date date = {.month = year * MONTHS_A_YEAR + month - 3u, .day = day - 1u};
    *days = meeting_date_days(date);
    return meeting_date_of(*days).month == date.month; /* false for February 30 */
}

struct slice meeting_date_text(uint64_t days, char text[MEETING_DATE_BYTES])
{
    struct meeting_date date = meeting_date_of(days);
    uint64_t month = date.month + 2u; /* from January of the year 0 */
    (void)snprintf(text, MEETING_DATE_BYTES, "%04" PRIu64 "-%02u-%02u", month / MONTHS_A_YEAR,
                   (uint8_t)(month % MONTHS_A_YEAR + 1u), (uint8_t)(date.day + 1u));
    return slice_of_text(text);
}
