/* See hours.h. */
#include "services/notify/hours.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "client/report/timezone.h"
#include "common/base/numbers.h"
#include "shell/arguments/until.h"

#define DAY_MINUTES 1440

/* Reads "H:MM" or "HH:MM" at the beginning of `text`. Returns the rest, or NULL. */
static const char *read_minute(const char *text, unsigned *minute)
{
    unsigned hour = 0;
    size_t digits = strspn(text, "0123456789");
    for (size_t i = 0; i < digits && digits <= 2; i++) {
        hour = hour * 10 + (unsigned)(text[i] - '0');
    }
    const char *rest = text + digits;
    if (digits < 1 || digits > 2 || hour > 23 || rest[0] != ':' || rest[1] < '0' || rest[1] > '5' ||
        rest[2] < '0' || rest[2] > '9') {
        return NULL;
    }
    *minute = hour * 60 + (unsigned)(rest[1] - '0') * 10 + (unsigned)(rest[2] - '0');
    return rest + 3;
}

bool hours_parse_minute(const char *text, unsigned *minute)
{
    ASSERT(text != NULL && minute != NULL);
    const char *rest = read_minute(text, minute);
    return rest != NULL && *rest == '\0';
}

bool hours_parse(const char *text, struct hours *hours)
{
    ASSERT(text != NULL && hours != NULL);
    const char *rest = read_minute(text, &hours->from);
    if (rest == NULL) {
        return false;
    }
    rest += strspn(rest, " ");
    if (*rest != '-') {
        return false;
    }
    rest += 1 + strspn(rest + 1, " ");
    return hours_parse_minute(rest, &hours->until) && hours->from != hours->until;
}

bool hours_use_zone(const char *zone)
{
    ASSERT(zone != NULL);
    static bool started;
    static char *own; /* TZ when the program started; NULL: not set */
    if (!started) {
        const char *given = getenv("TZ");
        own = given == NULL ? NULL : strdup(given);
        started = given == NULL || own != NULL;
    }
    const char *wanted = zone[0] != '\0' ? timezone_resolve(zone) : own;
    const char *now = getenv("TZ");
    if (wanted == NULL ? now != NULL : now == NULL || strcmp(now, wanted) != 0) {
        if ((wanted == NULL ? unsetenv("TZ") : setenv("TZ", wanted, 1)) != 0) {
            return false;
        }
        tzset();
    }
    return zone[0] == '\0' || until_unknown_zone() == NULL;
}

/* Returns the minute that clocks show, from 0 to 1439. */
static int minute_at(uint64_t time_ms)
{
    time_t seconds = (time_t)(time_ms / 1000u);
    struct tm local;
    return localtime_r(&seconds, &local) == NULL ? 0 : local.tm_hour * 60 + local.tm_min;
}

bool hours_contain(const struct hours *hours, uint64_t time_ms)
{
    unsigned minute = (unsigned)minute_at(time_ms);
    return hours->from <= hours->until ? minute >= hours->from && minute < hours->until
                                       : minute >= hours->from || minute < hours->until;
}

uint64_t hours_next(unsigned minute, uint64_t after_ms)
{
    ASSERT(minute < DAY_MINUTES);
    uint64_t start_ms = after_ms - after_ms % MINUTE_MS;
    int distance = ((int)minute - minute_at(start_ms) + DAY_MINUTES) % DAY_MINUTES;
    uint64_t guess_ms = start_ms + (uint64_t)(distance == 0 ? DAY_MINUTES : distance) * MINUTE_MS;
    /* If daylight saving time begins or ends between `after_ms` and the guess, the guess is off by
     * the clock change. */
    int late = (minute_at(guess_ms) - (int)minute + DAY_MINUTES) % DAY_MINUTES;
    late = late > DAY_MINUTES / 2 ? late - DAY_MINUTES : late;
    if (late == 0) {
        return guess_ms;
    }
    uint64_t next_ms = guess_ms - (uint64_t)((int64_t)late * (int64_t)MINUTE_MS);
    if (minute_at(next_ms) == (int)minute) {
        return next_ms > after_ms ? next_ms : guess_ms;
    }
    /* Clocks skip this minute. Find the moment of the change by binary search, to the minute. */
    uint64_t low_ms = next_ms < guess_ms ? next_ms : guess_ms;
    uint64_t high_ms = next_ms < guess_ms ? guess_ms : next_ms;
    while (high_ms - low_ms > MINUTE_MS) {
        uint64_t middle_ms = low_ms + (high_ms - low_ms) / MINUTE_MS / 2 * MINUTE_MS;
        bool is_before = minute_at(middle_ms) < (int)minute;
        low_ms = is_before ? middle_ms : low_ms;
        high_ms = is_before ? high_ms : middle_ms;
    }
    return high_ms;
}
