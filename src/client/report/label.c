/* See label.h. */
#include "client/report/label.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#include "client/answer/phrase.h"
#include "client/report/report.h"
#include "client/report/timezone.h"
#include "client/words/name.h"
#include "client/words/words.h"

#define BEFORE_THE_LOG "Before the log began"

const char *label_title(struct scope *scope, const char *title)
{
    return phrase_title(scope, words_of_title(scope, title));
}

/* --- Times --- */

/* Formats a time with strftime. The text is English, because the program never sets LC_TIME. */
__attribute__((format(strftime, 4, 0))) static const char *format_clock(struct scope *scope,
                                                                        const char *zone,
                                                                        uint64_t time_ms,
                                                                        const char *format)
{
    char text[64 + TIMEZONE_BYTES];
    const struct tm parts = timezone_clock(zone, time_ms);
/* Safe, because the format attribute makes the compiler check the callers. */
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
    size_t size = strftime(text, sizeof text, format, &parts);
#pragma GCC diagnostic pop
    ASSERT(size > 0);
    return scope_copy(scope, slice_of(text, size));
}

const char *label_zone(struct answer period)
{
    return json_string_value(answer_at(period, "zone").json);
}

const char *label_day(struct scope *scope, const char *zone, uint64_t time_ms)
{
    return format_clock(scope, zone, time_ms, "%-d %b %Y");
}

const char *label_time(struct scope *scope, const char *zone, uint64_t time_ms)
{
    return format_clock(scope, zone, time_ms, "%-d %b %Y, %H:%M %Z");
}

const char *label_long_day(struct scope *scope, const char *zone, uint64_t time_ms)
{
    const char *month = format_clock(scope, zone, time_ms, "%-m");
    return words_say(scope, "date.other_year", "day", format_clock(scope, zone, time_ms, "%-d"),
                     "month", words_lookup(scope, "date.month.", month, month), "year",
                     format_clock(scope, zone, time_ms, "%Y"));
}

const char *label_long_time(struct scope *scope, const char *zone, uint64_t time_ms)
{
    return words_say(scope, "report.day_at", "day", label_long_day(scope, zone, time_ms), "clock",
                     format_clock(scope, zone, time_ms, "%H:%M %Z"));
}

const char *label_english_time(struct scope *scope, const char *zone, uint64_t time_ms)
{
    return format_clock(scope, zone, time_ms, "%-d %B %Y at %H:%M %Z");
}

static bool is_whole_days(const char *zone, uint64_t since_ms, uint64_t until_ms)
{
    return until_ms > since_ms && timezone_starts_day(zone, since_ms) &&
           timezone_starts_day(zone, until_ms);
}

/* Returns the name of a calendar period: a day, an ISO 8601 week, a month or a quarter. Returns
 * NULL for any other period. */
static const char *name_calendar_period(struct scope *scope, const char *zone, uint64_t since_ms,
                                        uint64_t until_ms)
{
    static const char *const quarters[] = {"First", "Second", "Third", "Fourth"};
    if (!is_whole_days(zone, since_ms, until_ms)) {
        return NULL;
    }
    const struct tm from = timezone_clock(zone, since_ms);
    const struct tm to = timezone_clock(zone, until_ms);
    uint64_t days = timezone_day(zone, until_ms) - timezone_day(zone, since_ms);
    int months = (to.tm_year - from.tm_year) * 12 + to.tm_mon - from.tm_mon;
    bool whole_months = from.tm_mday == 1 && to.tm_mday == 1;
    if (days == 1) {
        return format_clock(scope, zone, since_ms, "%A, %-d %B %Y");
    }
    if (days == 7 && from.tm_wday == 1) {
        return format_clock(scope, zone, since_ms, "Week %-V of %G");
    }
    if (whole_months && months == 1) {
        return format_clock(scope, zone, since_ms, "%B %Y");
    }
    if (whole_months && months == 3 && from.tm_mon % 3 == 0) {
        return scope_format(scope, "%s quarter of %d", quarters[from.tm_mon / 3],
                            from.tm_year + 1900);
    }
    return NULL;
}

const char *label_period(struct answer period)
{
    uint64_t since_ms = answer_u64(period, "since");
    uint64_t until_ms = answer_u64(period, "until");
    uint64_t days = (until_ms - since_ms) / DAY_MS;
    if (until_ms <= REPORT_EARLIEST_MS) {
        return BEFORE_THE_LOG;
    }
    const char *name = name_calendar_period(period.scope, label_zone(period), since_ms, until_ms);
    if (name != NULL) {
        return name;
    }
    const char *end = label_day(period.scope, label_zone(period), until_ms - 1);
    if (answer_is(period, "name", "all")) {
        return scope_format(period.scope, "Everything up to %s", end);
    }
    if (answer_is(period, "name", "") || days == 0) {
        return label_range(period);
    }
    return days == 1 ? scope_format(period.scope, "The 24 hours to %s", end)
                     : scope_format(period.scope, "The %" PRIu64 " days to %s", days, end);
}

const char *label_range(struct answer period)
{
    struct scope *scope = period.scope;
    uint64_t since_ms = answer_u64(period, "since");
    uint64_t until_ms = answer_u64(period, "until");
    const char *zone = label_zone(period);
    if (until_ms <= REPORT_EARLIEST_MS) {
        return BEFORE_THE_LOG;
    }
    bool is_days = is_whole_days(zone, since_ms, until_ms);
    const char *first = is_days ? label_day(scope, zone, since_ms)
                                : label_time(scope, zone, since_ms);
    const char *last = is_days ? label_day(scope, zone, until_ms - 1)
                               : label_time(scope, zone, until_ms);
    if (since_ms < REPORT_EARLIEST_MS) {
        return scope_format(scope, "Up to %s", last);
    }
    return strcmp(first, last) == 0 ? first : scope_format(scope, "%s to %s", first, last);
}

/* --- Measures --- */

const char *label_in_unit(struct scope *scope, uint64_t value, const char *unit)
{
    if (strcmp(unit, "ms") == 0) {
        return phrase_duration(scope, value);
    }
    if (strcmp(unit, "permille") == 0) {
        return value % 10 == 0
                   ? scope_format(scope, "%" PRIu64 " %%", value / 10)
                   : scope_format(scope, "%" PRIu64 ".%" PRIu64 " %%", value / 10, value % 10);
    }
    return strcmp(unit, "percent") == 0 ? scope_format(scope, "%" PRIu64 " %%", value)
                                        : phrase_number(scope, value);
}

const char *label_measure(struct answer measure, const char *path)
{
    return answer_has(measure, path) ? label_in_unit(measure.scope, answer_u64(measure, path),
                                                     answer_text(measure, "unit"))
                                     : "-";
}

const char *label_change(struct answer measure)
{
    if (!answer_has(measure, "now") || !answer_has(measure, "before")) {
        return "";
    }
    uint64_t now = answer_u64(measure, "now");
    uint64_t before = answer_u64(measure, "before");
    uint64_t change = now > before ? now - before : before - now;
    if (change == 0) {
        return "the same";
    }
    if (answer_is(measure, "unit", "percent")) {
        return scope_join(measure.scope, " ",
                          phrase_count(measure.scope, change, "point", "points"),
                          now > before ? "higher" : "lower");
    }
    bool is_time = answer_is(measure, "unit", "ms");
    const char *more = is_time ? "longer" : "more";
    const char *less = is_time ? "shorter" : "fewer";
    return scope_join(measure.scope, " ",
                      label_in_unit(measure.scope, change, answer_text(measure, "unit")),
                      now > before ? more : less);
}

const char *label_measure_name(struct answer measure)
{
    const char *name = answer_text(measure, "name");
    return words_lookup(measure.scope, "report.measure.", name, name);
}
