/* See phrase.h. */
#include "client/report/phrase.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "common/base/duration.h"
#include "common/json/convert.h"
#include "client/report/report.h"
#include "client/report/timezone.h"

#define DAY_MS         86400000ull
#define BEFORE_THE_LOG "Before the log began"

void phrase_number(uint64_t number, char text[PHRASE_BYTES])
{
    char digits[sizeof "18446744073709551615"];
    int size = snprintf(digits, sizeof digits, "%" PRIu64, number);
    char *at = text;
    for (int i = 0; i < size; i++) {
        if (i > 0 && (size - i) % 3 == 0) {
            *at++ = ',';
        }
        *at++ = digits[i];
    }
    *at = '\0';
}

void phrase_count(uint64_t number, const char *noun, char text[PHRASE_BYTES])
{
    char digits[PHRASE_BYTES];
    phrase_number(number, digits);
    (void)snprintf(text, PHRASE_BYTES, "%.32s %.64s%s", digits, noun, number == 1 ? "" : "s");
}

void phrase_units(uint64_t units, char text[PHRASE_BYTES])
{
    uint64_t part = units % PHRASE_VOTE_UNITS;
    phrase_number(units / PHRASE_VOTE_UNITS, text);
    size_t size = strlen(text);
    if (part > 0) {
        (void)snprintf(text + size, PHRASE_BYTES - size, ".%05" PRIu64, part);
        for (size = strlen(text); text[size - 1] == '0'; size--) {
            text[size - 1] = '\0';
        }
    }
}

void phrase_share(uint64_t have, uint64_t of, char text[PHRASE_BYTES])
{
    unsigned __int128 percent = of == 0 ? 0 : (unsigned __int128)have * 100u / of;
    (void)snprintf(text, PHRASE_BYTES, of == 0 ? "-" : "%" PRIu64 " %%", (uint64_t)percent);
}

/* --- Times --- */

/* Formats a time. The text is English, because the program never sets LC_TIME. This is a macro, so
 * that the compiler can check the format. */
#define FORMAT(zone, time_ms, format, text)                           \
    do {                                                              \
        const struct tm parts = timezone_clock(zone, time_ms);        \
        ASSERT(strftime((text), PHRASE_BYTES, (format), &parts) > 0); \
    } while (0)

const char *phrase_zone(const json_t *period)
{
    return json_string_value(json_object_get(period, "zone"));
}

void phrase_day(const char *zone, uint64_t time_ms, char text[PHRASE_BYTES])
{
    FORMAT(zone, time_ms, "%-d %b %Y", text);
}

void phrase_time(const char *zone, uint64_t time_ms, char text[PHRASE_BYTES])
{
    FORMAT(zone, time_ms, "%-d %b %Y, %H:%M %Z", text);
}

void phrase_long_day(const char *zone, uint64_t time_ms, char text[PHRASE_BYTES])
{
    FORMAT(zone, time_ms, "%-d %B %Y", text);
}

void phrase_long_time(const char *zone, uint64_t time_ms, char text[PHRASE_BYTES])
{
    FORMAT(zone, time_ms, "%-d %B %Y at %H:%M %Z", text);
}

static bool is_whole_days(const char *zone, uint64_t since_ms, uint64_t until_ms)
{
    return until_ms > since_ms && timezone_starts_day(zone, since_ms) &&
           timezone_starts_day(zone, until_ms);
}

/* Writes the name of a calendar period: a day, an ISO 8601 week, a month or a quarter. Returns
 * false for any other period. */
static bool name_calendar_period(const char *zone, uint64_t since_ms, uint64_t until_ms,
                                 char text[PHRASE_BYTES])
{
    const struct tm from = timezone_clock(zone, since_ms);
    const struct tm to = timezone_clock(zone, until_ms);
    if (!is_whole_days(zone, since_ms, until_ms)) {
        return false;
    }
    uint64_t days = timezone_day(zone, until_ms) - timezone_day(zone, since_ms);
    int months = (to.tm_year - from.tm_year) * 12 + to.tm_mon - from.tm_mon;
    bool whole_months = from.tm_mday == 1 && to.tm_mday == 1;
    if (days == 1) {
        FORMAT(zone, since_ms, "%A, %-d %B %Y", text);
    } else if (days == 7 && from.tm_wday == 1) {
        FORMAT(zone, since_ms, "Week %-V of %G", text);
    } else if (whole_months && months == 1) {
        FORMAT(zone, since_ms, "%B %Y", text);
    } else if (whole_months && months == 3 && from.tm_mon % 3 == 0) {
        static const char *const names[] = {"First", "Second", "Third", "Fourth"};
        (void)snprintf(text, PHRASE_BYTES, "%s quarter of %d", names[from.tm_mon / 3],
                       from.tm_year + 1900);
    } else {
        return false;
    }
    return true;
}

void phrase_period(const json_t *period, char text[PHRASE_BYTES])
{
    uint64_t since_ms = convert_u64(period, "since");
    uint64_t until_ms = convert_u64(period, "until");
    uint64_t days = (until_ms - since_ms) / DAY_MS;
    char end[PHRASE_BYTES];
    const char *zone = phrase_zone(period);
    if (until_ms <= REPORT_EARLIEST_MS) {
        (void)snprintf(text, PHRASE_BYTES, BEFORE_THE_LOG);
        return;
    }
    if (name_calendar_period(zone, since_ms, until_ms, text)) {
        return;
    }
    phrase_day(zone, until_ms - 1, end);
    if (strcmp(convert_text(period, "name"), "all") == 0) {
        (void)snprintf(text, PHRASE_BYTES, "Everything up to %.64s", end);
    } else if (convert_text(period, "name")[0] == '\0' || days == 0) {
        phrase_range(period, text);
    } else if (days == 1) {
        (void)snprintf(text, PHRASE_BYTES, "The 24 hours to %.64s", end);
    } else {
        (void)snprintf(text, PHRASE_BYTES, "The %" PRIu64 " days to %.64s", days, end);
    }
}

void phrase_range(const json_t *period, char text[PHRASE_BYTES])
{
    uint64_t since_ms = convert_u64(period, "since");
    uint64_t until_ms = convert_u64(period, "until");
    char first[PHRASE_BYTES];
    char last[PHRASE_BYTES];
    const char *zone = phrase_zone(period);
    if (until_ms <= REPORT_EARLIEST_MS) {
        (void)snprintf(text, PHRASE_BYTES, BEFORE_THE_LOG);
        return;
    }
    if (is_whole_days(zone, since_ms, until_ms)) {
        phrase_day(zone, since_ms, first);
        phrase_day(zone, until_ms - 1, last);
    } else {
        phrase_time(zone, since_ms, first);
        phrase_time(zone, until_ms, last);
    }
    if (since_ms < REPORT_EARLIEST_MS) {
        (void)snprintf(text, PHRASE_BYTES, "Up to %.64s", last);
        return;
    }
    (void)snprintf(text, PHRASE_BYTES, strcmp(first, last) == 0 ? "%.64s" : "%.64s to %.64s", first,
                   last);
}

/* --- Measures --- */

static void in_unit(uint64_t value, const char *unit, char text[PHRASE_BYTES])
{
    if (strcmp(unit, "ms") == 0) {
        char duration[DURATION_BYTES];
        duration_words(value, duration);
        (void)snprintf(text, PHRASE_BYTES, "%s", duration);
    } else if (strcmp(unit, "permille") == 0) {
        (void)snprintf(text, PHRASE_BYTES, value % 10 == 0 ? "%" PRIu64 " %%" : "%" PRIu64 ".%u %%",
                       value / 10, (unsigned)(value % 10));
    } else if (strcmp(unit, "percent") == 0) {
        (void)snprintf(text, PHRASE_BYTES, "%" PRIu64 " %%", value);
    } else {
        phrase_number(value, text);
    }
}

void phrase_measure(const json_t *value, const char *unit, char text[PHRASE_BYTES])
{
    if (!json_is_integer(value) || json_integer_value(value) < 0) {
        (void)snprintf(text, PHRASE_BYTES, "-");
        return;
    }
    in_unit((uint64_t)json_integer_value(value), unit, text);
}

void phrase_change(const json_t *measure, char text[PHRASE_BYTES])
{
    const json_t *now = json_object_get(measure, "now");
    const json_t *before = json_object_get(measure, "before");
    const char *unit = convert_text(measure, "unit");
    bool is_time = strcmp(unit, "ms") == 0;
    bool is_share = strcmp(unit, "percent") == 0;
    text[0] = '\0';
    if (!json_is_integer(now) || !json_is_integer(before)) {
        return;
    }
    json_int_t change = json_integer_value(now) - json_integer_value(before);
    if (change == 0) {
        (void)snprintf(text, PHRASE_BYTES, "the same");
        return;
    }
    char size[PHRASE_BYTES];
    in_unit((uint64_t)(change < 0 ? -change : change), is_share ? "count" : unit, size);
    const char *more = is_time ? "longer" : is_share ? "higher" : "more";
    const char *less = is_time ? "shorter" : is_share ? "lower" : "fewer";
    const char *points = !is_share ? "" : change == 1 || change == -1 ? " point" : " points";
    (void)snprintf(text, PHRASE_BYTES, "%.64s%s %s", size, points, change > 0 ? more : less);
}

/* Returns the words for a name, from a list of pairs, or `name` itself if it is unknown. */
static const char *find(const char *const (*pairs)[2], size_t count, const char *name)
{
    for (size_t i = 0; i < count; i++) {
        if (strcmp(name, pairs[i][0]) == 0) {
            return pairs[i][1];
        }
    }
    return name;
}

const char *phrase_state(const char *name)
{
    static const char *const states[][2] = {{"no_quorum", "no quorum"},
                                            {"rejected_by_veto", "vetoed"},
                                            {"to_revision", "returned"},
                                            {"experts_missing", "experts missing"},
                                            {"doing", "in progress"}};
    return find(states, sizeof states / sizeof states[0], name);
}

const char *phrase_measure_name(const char *name)
{
    static const char *const names[][2] = {{"decisions", "Decisions"},
                                           {"passed", "Passed"},
                                           {"turnout", "Turnout"},
                                           {"time_to_decision", "Median time to decide"},
                                           {"proposals", "New proposals"},
                                           {"comments", "Comments"},
                                           {"participants", "People who took part"},
                                           {"reasons", "Ballots with a reason"}};
    return find(names, sizeof names / sizeof names[0], name);
}
