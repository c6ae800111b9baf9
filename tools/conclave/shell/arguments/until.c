/* See until.h. */
#include "shell/arguments/until.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "client/answer/format.h"
#include "common/base/numbers.h"

#define MONTHS_MAX 1200u

/* Converts a local time to ms. Takes the later time if clocks are set back and show the same time
 * twice. Returns false for an invalid date, such as 31 February, and before 1970. */
static bool local_ms(const struct tm *parts, uint64_t *time_ms)
{
    struct tm first = *parts;
    struct tm second = *parts;
    first.tm_isdst = -1;
    second.tm_isdst = 0;
    time_t seconds = mktime(&first);
    time_t later = mktime(&second);
    if (later > seconds && second.tm_isdst == 0 && second.tm_hour == first.tm_hour) {
        seconds = later;
    }
    if (seconds < 0 || first.tm_mday != parts->tm_mday) {
        return false;
    }
    *time_ms = (uint64_t)seconds * 1000u;
    return true;
}

static bool end_of_day(struct tm parts, uint64_t *time_ms)
{
    parts.tm_hour = 23;
    parts.tm_min = 59;
    parts.tm_sec = 59;
    if (!local_ms(&parts, time_ms)) {
        return false;
    }
    *time_ms += 999;
    return true;
}

/* Parses a time of day: "17:00", "5pm", "5:30 pm". */
static bool parse_time_of_day(const char *text, struct tm *clock)
{
    static const char *const forms[] = {"%H:%M", "%I:%M %p", "%I %p"};
    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
        *clock = (struct tm){0};
        const char *rest = strptime(text, forms[i], clock);
        if (rest != NULL && *rest == '\0') {
            return true;
        }
    }
    return false;
}

/* Parses "31.12.2026" and "31.12.2026 17:00". Sets `whole_day` if there is no time of day. */
static bool parse_dotted_date(const char *text, uint64_t *time_ms, bool *whole_day)
{
    struct tm parts = {0};
    struct tm clock;
    const char *rest = strptime(text, "%d.%m.%Y", &parts);
    if (rest == NULL) {
        return false;
    }
    *whole_day = *rest == '\0';
    if (*whole_day) {
        return end_of_day(parts, time_ms);
    }
    if (*rest != ' ' || !parse_time_of_day(rest + 1, &clock)) {
        return false;
    }
    parts.tm_hour = clock.tm_hour;
    parts.tm_min = clock.tm_min;
    return local_ms(&parts, time_ms);
}

/* Parses "2026-12-31", also with an offset: "2026-12-31+01:00". */
static bool parse_date(const char *text, uint64_t *time_ms)
{
    struct tm parts = {0};
    const char *rest = strptime(text, "%Y-%m-%d", &parts);
    if (rest == NULL || *rest == ' ' || *rest == 'T') {
        return false;
    }
    if (*rest == '\0') {
        return end_of_day(parts, time_ms);
    }
    if (!format_parse_time(text, time_ms)) {
        return false;
    }
    *time_ms += DAY_MS - 1;
    return true;
}

/* Returns the number of days from `today` (0: Sunday) to the day named by `word`, or -1 if it is
 * not the name of a day. */
static int days_ahead(const char *word, size_t size, int today)
{
    static const char *const names[] = {"sunday",   "monday", "tuesday", "wednesday",
                                        "thursday", "friday", "saturday"};
    if (size == strlen("today") && strncasecmp(word, "today", size) == 0) {
        return 0;
    }
    if (size == strlen("tomorrow") && strncasecmp(word, "tomorrow", size) == 0) {
        return 1;
    }
    for (int i = 0; i < 7; i++) {
        if ((size == 3 || size == strlen(names[i])) && strncasecmp(word, names[i], size) == 0) {
            return (i - today + 7) % 7;
        }
    }
    return -1;
}

/* Returns the number of days to "next friday". Returns -1 if that is ambiguous, because the Friday
 * of this week has not passed yet. Weeks begin on Monday. */
static int days_to_next(int ahead, int today)
{
    ahead = ahead == 0 ? 7 : ahead;
    return (today + 6) % 7 + ahead >= 7 ? ahead : -1;
}

/* Parses "friday", "next friday" and "friday 17:00". Sets `whole_day` if there is no time of day.
 */
static bool parse_day_name(const char *text, uint64_t now_ms, uint64_t *time_ms, bool *whole_day)
{
    bool is_next = strncasecmp(text, "next ", 5) == 0;
    text += is_next ? 5 : 0;
    size_t size = strcspn(text, " ");
    time_t now = (time_t)(now_ms / 1000u);
    struct tm parts;
    if (localtime_r(&now, &parts) == NULL) {
        return false;
    }
    int ahead = days_ahead(text, size, parts.tm_wday);
    struct tm clock = {0};
    *whole_day = text[size] == '\0';
    if (ahead < 0 || (!*whole_day && !parse_time_of_day(text + size + 1, &clock))) {
        return false;
    }
    bool weekday = strncasecmp(text, "to", 2) != 0; /* not "today" or "tomorrow" */
    if (is_next && weekday) {
        ahead = days_to_next(ahead, parts.tm_wday);
    }
    if (ahead < 0 || (is_next && !weekday)) {
        return false;
    }
    for (int weeks = 0; weeks < 2; weeks++) {
        struct tm day = {.tm_year = parts.tm_year,
                         .tm_mon = parts.tm_mon,
                         .tm_mday = parts.tm_mday + ahead + 7 * weeks,
                         .tm_hour = 12,
                         .tm_isdst = -1};
        if (mktime(&day) == -1) { /* normalizes the date */
            return false;
        }
        day.tm_hour = clock.tm_hour;
        day.tm_min = clock.tm_min;
        bool valid = *whole_day ? end_of_day(day, time_ms) : local_ms(&day, time_ms);
        if (!valid || *time_ms > now_ms || !weekday) {
            return valid;
        }
    }
    return false;
}

/* Parses a time of day, such as "17:00". Finds the next time at which clocks show it. */
static bool parse_clock(const char *text, uint64_t now_ms, uint64_t *time_ms)
{
    struct scope scope = {0};
    bool whole_day;
    bool valid =
        strlen(text) <= strlen("12:00 pm") &&
        parse_day_name(scope_format(&scope, "today %s", text), now_ms, time_ms, &whole_day);
    if (valid && *time_ms <= now_ms) {
        valid =
            parse_day_name(scope_format(&scope, "tomorrow %s", text), now_ms, time_ms, &whole_day);
    }
    scope_clear(&scope);
    return valid;
}

bool until_parse_duration(const char *text, uint64_t *duration_ms)
{
    ASSERT(text != NULL && duration_ms != NULL);
    static const char *const words[][2] = {{"week", "w"},   {"day", "d"}, {"hour", "h"},
                                           {"minute", "m"}, {"min", "m"}, {"second", "s"}};
    char brief[64] = "";
    size_t used = 0;
    while (*text != '\0' && used + 2 < sizeof brief) {
        size_t letters = 0;
        while (isalpha((unsigned char)text[letters])) {
            letters++;
        }
        const char *unit = NULL;
        for (size_t i = 0; letters > 1 && i < sizeof words / sizeof words[0]; i++) {
            size_t size = strlen(words[i][0]);
            bool plural = letters == size + 1 && text[size] == 's';
            if ((letters == size || plural) && strncasecmp(text, words[i][0], size) == 0) {
                unit = words[i][1];
            }
        }
        if (unit != NULL) {
            brief[used++] = unit[0];
            text += letters;
        } else if (*text == ' ') {
            text++;
        } else {
            brief[used++] = *text++;
        }
    }
    brief[used] = '\0';
    return *text == '\0' && format_parse_duration(brief, duration_ms);
}

bool until_parse_time(const char *text, uint64_t *time_ms)
{
    if (!format_parse_time(text, time_ms)) {
        return false;
    }
    if (!format_lacks_offset(text)) {
        return true;
    }
    const time_t typed = (time_t)(*time_ms / 1000u);
    const uint64_t fraction_ms = *time_ms % 1000u;
    struct tm parts;
    if (gmtime_r(&typed, &parts) == NULL || !local_ms(&parts, time_ms)) {
        return false;
    }
    *time_ms += fraction_ms;
    return true;
}

bool until_parse(const char *text, uint64_t now_ms, struct until *until)
{
    ASSERT(text != NULL && until != NULL);
    tzset();
    until->kind = UNTIL_LOCAL_TIME;
    until->whole_day = true;
    if (parse_date(text, &until->ms) || parse_dotted_date(text, &until->ms, &until->whole_day) ||
        parse_day_name(text, now_ms, &until->ms, &until->whole_day)) {
        return true;
    }
    until->whole_day = false;
    if (parse_clock(text, now_ms, &until->ms)) {
        return true;
    }
    if (until_parse_duration(text, &until->ms)) {
        until->kind = UNTIL_DURATION;
        return true;
    }
    until->kind = format_lacks_offset(text) ? UNTIL_LOCAL_TIME : UNTIL_TIME;
    return until_parse_time(text, &until->ms);
}

/* Parses "6 months" or "1 year" as the time from `now_ms` to the same day of that month in UTC, or
 * to its last day if the month is shorter. */
static bool parse_months(const char *text, uint64_t now_ms, uint64_t *duration_ms)
{
    char *unit;
    unsigned long months = strtoul(text, &unit, 10);
    time_t now = (time_t)(now_ms / 1000u);
    struct tm parts;
    if (!isdigit((unsigned char)text[0]) || months > MONTHS_MAX || gmtime_r(&now, &parts) == NULL) {
        return false;
    }
    unit += strspn(unit, " ");
    if (strcasecmp(unit, "year") == 0 || strcasecmp(unit, "years") == 0) {
        months *= 12;
    } else if (strcasecmp(unit, "month") != 0 && strcasecmp(unit, "months") != 0) {
        return false;
    }
    int day = parts.tm_mday;
    parts.tm_mon += (int)months;
    *duration_ms = (uint64_t)(timegm(&parts) - now) * 1000u;
    if (parts.tm_mday != day) { /* timegm has turned 31 February into a day of March */
        *duration_ms -= (unsigned)parts.tm_mday * DAY_MS;
    }
    return true;
}

bool until_parse_deadline(const char *text, uint64_t now_ms, struct until *until)
{
    ASSERT(text != NULL && until != NULL);
    bool has_in = strncasecmp(text, "in ", 3) == 0;
    const char *time = has_in ? text + 3 : text;
    *until = (struct until){.kind = UNTIL_DURATION};
    return parse_months(time, now_ms, &until->ms) ||
           (until_parse(time, now_ms, until) && (!has_in || until->kind == UNTIL_DURATION));
}

const char *until_local_time(struct scope *scope, uint64_t time_ms)
{
    time_t seconds = (time_t)(time_ms / 1000u);
    struct tm parts;
    char text[64];
    if (until_unknown_zone() != NULL || localtime_r(&seconds, &parts) == NULL ||
        (parts.tm_gmtoff == 0 && strcmp(parts.tm_zone, "UTC") == 0)) {
        return "";
    }
    size_t size = strftime(text, sizeof text, "%Y-%m-%d %H:%M:%S %z (%Z)", &parts);
    return scope_copy(scope, slice_of(text, size));
}

const char *until_both_time(struct scope *scope, uint64_t time_ms)
{
    return scope_join(scope, " = ", scope_time(scope, time_ms), until_local_time(scope, time_ms));
}

const char *until_unknown_zone(void)
{
    static const char *const zero[] = {"UTC", "GMT", "WET"};
    const char *zone = getenv("TZ");
    zone = zone != NULL && *zone == ':' ? zone + 1 : zone;
    if (zone == NULL || *zone == '\0' || strpbrk(zone, "0123456789") != NULL) {
        return NULL;
    }
    tzset();
    size_t size = strlen(tzname[0]);
    for (size_t i = 0; i < sizeof zero / sizeof zero[0]; i++) {
        if (strcmp(tzname[0], zero[i]) == 0) {
            return NULL;
        }
    }
    const time_t now = time(NULL);
    struct tm local;
    bool is_utc = localtime_r(&now, &local) != NULL && local.tm_gmtoff == 0;
    return is_utc && strncmp(zone, tzname[0], size) == 0 ? zone : NULL;
}
