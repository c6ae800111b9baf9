/* See meeting_series.h. The dates are those of Fliegel and Van Flandern, "A Machine Algorithm for
 * Processing Calendar Dates" (CACM 11, 1968), which counts Julian days. */
#include "proof/audit/meeting_series.h"

#include "common/base/mutant.h"

#define JULIAN_1970 2440588
#define ENDLESS_MS  UINT64_MAX /* state machine version 4 accepts a meeting of this duration */

/* --- Dates --- */

struct date {
    int64_t year, month, day; /* months and days from 1 */
};

static int64_t day_of(struct date date)
{
    int64_t early = (date.month - 14) / 12; /* -1 in January and February */
    return date.day - 32075 + 1461 * (date.year + 4800 + early) / 4 +
           367 * (date.month - 2 - early * 12) / 12 - 3 * ((date.year + 4900 + early) / 100) / 4 -
           JULIAN_1970;
}

static struct date date_of(int64_t day)
{
    int64_t rest = day + JULIAN_1970 + 68569;
    int64_t century = 4 * rest / 146097;
    rest -= (146097 * century + 3) / 4;
    int64_t year = 4000 * (rest + 1) / 1461001;
    rest += 31 - 1461 * year / 4;
    int64_t month = 80 * rest / 2447;
    return (struct date){.year = 100 * (century - 49) + year + month / 11,
                         .month = month + 2 - 12 * (month / 11),
                         .day = rest - 2447 * month / 80};
}

/* Parses `count` decimal digits at offset `from`. Returns -1 if they are invalid. */
static int64_t number_at(struct slice text, size_t from, size_t count)
{
    int64_t number = 0;
    for (size_t i = from; i < from + count; i++) {
        if (text.data[i] < '0' || text.data[i] > '9') {
            return -1;
        }
        number = number * 10 + (text.data[i] - '0');
    }
    return number;
}

int64_t audit_day_parse(struct slice text)
{
    if (text.size != 10 || text.data[4] != '-' || text.data[7] != '-') {
        return -1;
    }
    const struct date date = {number_at(text, 0, 4), number_at(text, 5, 2), number_at(text, 8, 2)};
    if (date.year < 1970) {
        return -1;
    }
    const struct date again = date_of(day_of(date));
    return again.month == date.month && again.day == date.day ? day_of(date) : -1;
}

/* --- Zones --- */

static int64_t offset_at(const struct audit_zone *zone, int64_t time_ms)
{
    uint32_t passed = 0;
    while (passed < zone->change_count && zone->changes_ms[passed] <= time_ms) {
        passed++;
    }
    return zone->offsets_ms[passed];
}

int64_t audit_zone_local(const struct audit_zone *zone, int64_t time_ms)
{
    return time_ms + offset_at(zone, time_ms);
}

/* Converts a local time to UTC. The zone's offset changes at most once in two days. A local time
 * that the change skips or repeats uses the offset before the change (RFC 5545, 3.3.5). */
int64_t audit_zone_utc(const struct audit_zone *zone, int64_t local_ms)
{
    int64_t before_ms = local_ms - offset_at(zone, local_ms - AUDIT_DAY_MS);
    int64_t after_ms = local_ms - offset_at(zone, local_ms + AUDIT_DAY_MS);
    bool only_after = audit_zone_local(zone, before_ms) != local_ms &&
                      audit_zone_local(zone, after_ms) == local_ms;
    return only_after ? after_ms : before_ms;
}

/* --- Occurrences --- */

static int64_t months_between(const struct audit_series *series)
{
    return series->repeat == AUDIT_MEETING_YEARLY      ? 12
           : series->repeat == AUDIT_MEETING_QUARTERLY ? 3
                                                       : 1;
}

/* Returns 0 unless the meeting repeats by the week. */
static int64_t days_between(const struct audit_series *series)
{
    return series->repeat == AUDIT_MEETING_FORTNIGHTLY ? 14
           : series->repeat == AUDIT_MEETING_WEEKLY    ? 7
                                                       : 0;
}

static bool is_in_last_week(int64_t day)
{
    return date_of(day + 7).month != date_of(day).month;
}

bool audit_series_can_repeat(const struct audit_series *series)
{
    struct date date = date_of(series->local_ms / AUDIT_DAY_MS);
    if (series->repeat == AUDIT_MEETING_LAST_WEEKDAY) {
        return is_in_last_week(series->local_ms / AUDIT_DAY_MS);
    }
    return series->repeat == AUDIT_MEETING_ONCE || days_between(series) > 0 || date.day <= 28 ||
           (series->repeat == AUDIT_MEETING_YEARLY && date.month != 2);
}

/* Returns the regular day of the occurrence `number`, counted from 0. */
static int64_t day_numbered(const struct audit_series *series, int64_t number)
{
    int64_t first = series->local_ms / AUDIT_DAY_MS;
    struct date date = date_of(first);
    int64_t months = date.month - 1 + number * months_between(series);
    date.year += months / 12;
    date.month = months % 12 + 1;
    if (series->repeat < AUDIT_MEETING_WEEKDAY) {
        return days_between(series) > 0 ? first + days_between(series) * number : day_of(date);
    }
    int64_t day = day_of((struct date){date.year, date.month, 1});
    while ((day - first) % 7 != 0 ||
           (series->repeat == AUDIT_MEETING_LAST_WEEKDAY && !is_in_last_week(day))) {
        day++;
    }
    return series->repeat == AUDIT_MEETING_WEEKDAY ? day + (date.day - 1) / 7 * 7 : day;
}

/* Returns the number of the occurrence in the week, month, quarter or year of `day`; 0 before the
 * first. */
static int64_t number_near(const struct audit_series *series, int64_t day)
{
    int64_t first = series->local_ms / AUDIT_DAY_MS;
    if (day <= first) {
        return 0;
    }
    struct date from = date_of(first);
    struct date to = date_of(day);
    return days_between(series) > 0
               ? (day - first) / days_between(series)
               : ((to.year - from.year) * 12 + to.month - from.month) / months_between(series);
}

bool audit_series_has_day(const struct audit_series *series, int64_t day)
{
    return series->repeat != AUDIT_MEETING_ONCE &&
           day_numbered(series, number_near(series, day)) == day;
}

bool audit_series_begins(const struct audit_series *series, int64_t at_ms)
{
    bool begins = series->repeat == AUDIT_MEETING_ONCE && at_ms == series->at_ms;
    for (int64_t day = at_ms / AUDIT_DAY_MS - 1; day <= at_ms / AUDIT_DAY_MS + 1; day++) {
        begins |= audit_series_has_day(series, day) && audit_series_regular(series, day) == at_ms &&
                  audit_series_find(series, day) == series->exception_count;
    }
    for (uint32_t i = 0; i < series->exception_count; i++) {
        begins |= series->exceptions[i].moved_ms == at_ms;
    }
    return begins;
}

int64_t audit_series_local(const struct audit_series *series, int64_t day)
{
    return series->local_ms + (day - series->local_ms / AUDIT_DAY_MS) * AUDIT_DAY_MS;
}

int64_t audit_series_regular(const struct audit_series *series, int64_t day)
{
    return audit_zone_utc(&series->zone, audit_series_local(series, day));
}

bool audit_series_ended(const struct audit_series *series, int64_t begin_ms, int64_t now_ms)
{
    return series->for_ms == ENDLESS_MS
               ? MUTANT(audit_ends_endless_meeting)
               : now_ms > begin_ms && (uint64_t)(now_ms - begin_ms) >= series->for_ms;
}

uint32_t audit_series_find(const struct audit_series *series, int64_t day)
{
    uint32_t place = 0;
    while (place < series->exception_count && series->exceptions[place].day != day) {
        place++;
    }
    return place;
}

bool audit_series_is_pending(const struct audit_series *series,
                             const struct audit_exception *exception, int64_t now_ms)
{
    return exception->moved_ms != 0 && !audit_series_ended(series, exception->moved_ms, now_ms);
}

/* Returns the first regular day that has no exception, and whose occurrence is not over. */
static int64_t next_regular_day(const struct audit_series *series, int64_t now_ms)
{
    /* Start 9 days ago. No earlier occurrence can still be running, because one lasts at most a
     * week, and a zone's offset is less than a day. */
    bool is_endless = series->for_ms == ENDLESS_MS;
    int64_t number = is_endless ? 0 : number_near(series, now_ms / AUDIT_DAY_MS - 9);
    int64_t day;
    do {
        day = day_numbered(series, number++);
    } while (
        audit_series_find(series, day) < series->exception_count ||
        (!is_endless && audit_series_ended(series, audit_series_regular(series, day), now_ms)));
    return day;
}

int64_t audit_series_first_open(const struct audit_series *series, int64_t now_ms)
{
    int64_t day = next_regular_day(series, now_ms);
    for (uint32_t i = 0; i < series->exception_count; i++) {
        const struct audit_exception *exception = &series->exceptions[i];
        if (exception->day < day && audit_series_is_pending(series, exception, now_ms)) {
            day = exception->day;
        }
    }
    return day;
}

int64_t audit_series_next(const struct audit_series *series, int64_t now_ms, int64_t *day)
{
    int64_t unchanged_day = next_regular_day(series, now_ms);
    *day = unchanged_day;
    int64_t next_ms = audit_series_regular(series, *day);
    for (uint32_t i = 0; i < series->exception_count; i++) {
        const struct audit_exception *exception = &series->exceptions[i];
        if (audit_series_is_pending(series, exception, now_ms) &&
            (exception->moved_ms < next_ms ||
             (exception->moved_ms == next_ms && exception->day < *day))) {
            next_ms = exception->moved_ms;
            *day = exception->day;
        }
    }
    *day = *day < unchanged_day ? *day : unchanged_day;
    return next_ms;
}
