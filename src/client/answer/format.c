/* See format.h. */
#include "client/answer/format.h"

#include <ctype.h>
#include <stdckdint.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

static const struct {
    const char *name;
    uint64_t ms;
} units[] = {
    {"w", 7ull * 24 * 3600 * 1000},
    {"d", 24ull * 3600 * 1000},
    {"h", 3600ull * 1000},
    {"ms", 1},
    {"m", 60ull * 1000},
    {"s", 1000},
};

/* Returns the unit at the start of `text` in ms, and sets `size` to the length of its name. */
static uint64_t parse_unit(const char *text, size_t *size)
{
    size_t letters = 0;
    while (isalpha((unsigned char)text[letters])) {
        letters++;
    }
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        if (strlen(units[i].name) == letters && memcmp(units[i].name, text, letters) == 0) {
            *size = letters;
            return units[i].ms;
        }
    }
    return 0;
}

bool format_parse_duration(const char *text, uint64_t *duration_ms)
{
    ASSERT(text != NULL && duration_ms != NULL);
    uint64_t total = 0;
    if (*text == '\0') {
        return false;
    }
    while (*text != '\0') {
        uint64_t number = 0;
        size_t digits = 0;
        for (; isdigit((unsigned char)text[digits]); digits++) {
            if (ckd_mul(&number, number, 10u) ||
                ckd_add(&number, number, (uint64_t)(text[digits] - '0'))) {
                return false;
            }
        }
        size_t size = 0;
        uint64_t unit = digits == 0 ? 0 : parse_unit(text + digits, &size);
        if (unit == 0 || ckd_mul(&number, number, unit) || ckd_add(&total, total, number) ||
            total > INT64_MAX) {
            return false;
        }
        text += digits + size;
    }
    *duration_ms = total;
    return true;
}

/* Parses a UTC offset as minutes east: "Z", "+02:00", "-0530", or "" (UTC). */
static bool parse_offset(const char *text, int *minutes)
{
    *minutes = 0;
    if (*text == '\0' || ((*text == 'Z' || *text == 'z') && text[1] == '\0')) {
        return true;
    }
    if (*text != '+' && *text != '-') {
        return false;
    }
    int hours = 0;
    int rest = 0;
    int used = 0;
    if ((sscanf(text + 1, "%2d:%2d%n", &hours, &rest, &used) != 2 || text[1 + used] != '\0') &&
        (sscanf(text + 1, "%2d%2d%n", &hours, &rest, &used) != 2 || text[1 + used] != '\0')) {
        return false;
    }
    if (hours < 0 || hours > 23 || rest < 0 || rest > 59) {
        return false;
    }
    *minutes = (hours * 60 + rest) * (*text == '-' ? -1 : 1);
    return true;
}

/* Parses the fraction in "12:00:30.250" as milliseconds. Returns the text after it. */
static const char *parse_fraction(const char *text, unsigned *ms)
{
    unsigned scale = 100;
    *ms = 0;
    if (*text != '.' || !isdigit((unsigned char)text[1])) {
        return text;
    }
    for (text++; isdigit((unsigned char)*text); text++) {
        *ms += (unsigned)(*text - '0') * scale;
        scale /= 10;
    }
    return text;
}

bool format_parse_time(const char *text, uint64_t *time_ms)
{
    ASSERT(text != NULL && time_ms != NULL);
    static const char *const forms[] = {"%Y-%m-%dT%H:%M:%S", "%Y-%m-%d %H:%M:%S", "%Y-%m-%dT%H:%M",
                                        "%Y-%m-%d %H:%M", "%Y-%m-%d"};
    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
        struct tm parts = {0};
        const char *rest = strptime(text, forms[i], &parts);
        int minutes;
        unsigned ms = 0;
        if (rest != NULL && strstr(forms[i], "%S") != NULL) {
            rest = parse_fraction(rest, &ms);
        }
        if (rest == NULL || !parse_offset(rest, &minutes)) {
            continue;
        }
        struct tm checked = parts;
        time_t seconds = timegm(&checked);
        /* an impossible date, such as 31 February */
        if (checked.tm_mday != parts.tm_mday || seconds < 0) {
            return false;
        }
        int64_t moved = (int64_t)seconds - (int64_t)minutes * 60;
        if (moved < 0) {
            return false;
        }
        *time_ms = (uint64_t)moved * 1000u + ms;
        return true;
    }
    return false;
}

bool format_lacks_offset(const char *text)
{
    char in_utc[64];
    uint64_t time_ms;
    return snprintf(in_utc, sizeof in_utc, "%sZ", text) < (int)sizeof in_utc &&
           format_parse_time(in_utc, &time_ms);
}

static bool break_down(uint64_t time_ms, struct tm *parts)
{
    time_t seconds = (time_t)(time_ms / 1000u);
    return time_ms / 1000u < 253402300800u /* year 10000 */ && gmtime_r(&seconds, parts) != NULL;
}

void format_time(uint64_t time_ms, char text[FORMAT_TIME_BYTES])
{
    ASSERT(text != NULL);
    struct tm parts;
    if (time_ms == 0 || !break_down(time_ms, &parts)) {
        snprintf(text, FORMAT_TIME_BYTES, "-");
        return;
    }
    size_t written = strftime(text, FORMAT_TIME_BYTES, "%Y-%m-%d %H:%M:%SZ", &parts);
    ASSERT(written > 0);
}

void format_time_exact(uint64_t time_ms, char text[FORMAT_TIME_BYTES])
{
    ASSERT(text != NULL);
    struct tm parts;
    if (time_ms == 0 || !break_down(time_ms, &parts)) {
        snprintf(text, FORMAT_TIME_BYTES, "-");
        return;
    }
    char head[FORMAT_TIME_BYTES];
    size_t written = strftime(head, sizeof head, "%Y-%m-%dT%H:%M:%S", &parts);
    ASSERT(written > 0);
    snprintf(text, FORMAT_TIME_BYTES, "%.*s.%03uZ", 19, head, (unsigned)(time_ms % 1000u));
}

void format_duration(uint64_t duration_ms, char text[FORMAT_DURATION_BYTES])
{
    ASSERT(text != NULL);
    uint64_t seconds = duration_ms / 1000u;
    unsigned long long days = seconds / 86400u;
    unsigned hours = (unsigned)(seconds / 3600u % 24u);
    unsigned minutes = (unsigned)(seconds / 60u % 60u);
    unsigned rest = (unsigned)(seconds % 60u);
    if (days > 0) {
        snprintf(text, FORMAT_DURATION_BYTES, "%llud %uh", days, hours);
    } else if (hours > 0) {
        snprintf(text, FORMAT_DURATION_BYTES, "%uh %um", hours, minutes);
    } else if (minutes > 0) {
        snprintf(text, FORMAT_DURATION_BYTES, "%um %us", minutes, rest);
    } else if (seconds > 0 || duration_ms == 0) {
        snprintf(text, FORMAT_DURATION_BYTES, "%us", rest);
    } else {
        snprintf(text, FORMAT_DURATION_BYTES, "%ums", (unsigned)duration_ms);
    }
}
