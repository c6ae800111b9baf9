/* See period.h. */
#include "client/report/period.h"
#include "client/report/timezone.h"
#include "common/base/numbers.h"

#include <limits.h>
#include <string.h>
#include <time.h>

static const struct {
    const char *name;
    unsigned days;
} lengths[] = {{"day", 1}, {"week", 7}, {"month", 30}, {"quarter", 91}, {"all", UINT_MAX}};

/* Reads `digits` digits, and moves `text` past them. */
static bool consume_number(const char **text, unsigned digits, int *number)
{
    *number = 0;
    for (unsigned i = 0; i < digits; i++) {
        char digit = **text;
        if (digit < '0' || digit > '9') {
            return false;
        }
        *number = *number * 10 + (digit - '0');
        (*text)++;
    }
    return true;
}

/* Returns the first moment of a day in UTC. Months and days may be out of range: month 13 is the
 * next January. */
static uint64_t start_of_day(int year, int month, int day)
{
    struct tm parts = {.tm_year = year - 1900, .tm_mon = month - 1, .tm_mday = day};
    return (uint64_t)timegm(&parts) * 1000u;
}

/* Returns the first day of week 1, which is the week with 4 January (ISO 8601). */
static uint64_t first_week(int year)
{
    uint64_t day_ms = start_of_day(year, 1, 4);
    uint64_t weekday = (day_ms / DAY_MS + 3) % 7; /* 0: Monday; 1970 began on a Thursday */
    return day_ms - weekday * DAY_MS;
}

static bool parse_week(const char *text, int year, struct report_period *period)
{
    int week;
    if (!consume_number(&text, 2, &week) || *text != '\0' || week == 0) {
        return false;
    }
    period->name = "week";
    period->since_ms = first_week(year) + ((uint64_t)week - 1) * 7u * DAY_MS;
    period->until_ms = period->since_ms + 7u * DAY_MS;
    return period->since_ms < first_week(year + 1);
}

static bool parse_quarter(const char *text, int year, struct report_period *period)
{
    int quarter;
    if (!consume_number(&text, 1, &quarter) || *text != '\0' || quarter < 1 || quarter > 4) {
        return false;
    }
    period->name = "quarter";
    period->since_ms = start_of_day(year, 3 * quarter - 2, 1);
    period->until_ms = start_of_day(year, 3 * quarter + 1, 1);
    return true;
}

/* Parses a month, or a day of a month. */
static bool parse_month(const char *text, int year, struct report_period *period)
{
    int month;
    int day;
    if (!consume_number(&text, 2, &month) || month < 1 || month > 12) {
        return false;
    }
    period->name = "month";
    period->since_ms = start_of_day(year, month, 1);
    period->until_ms = start_of_day(year, month + 1, 1);
    if (*text == '\0') {
        return true;
    }
    if (*text++ != '-' || !consume_number(&text, 2, &day) || *text != '\0' || day == 0) {
        return false;
    }
    uint64_t end_ms = period->until_ms;
    period->name = "day";
    period->since_ms += ((uint64_t)day - 1) * DAY_MS;
    period->until_ms = period->since_ms + DAY_MS;
    return period->since_ms < end_ms;
}

bool period_parse(const char *text, const char *zone, uint64_t end_ms, struct report_period *period,
                  bool *is_length)
{
    ASSERT(text != NULL && period != NULL && is_length != NULL);
    int year;
    *is_length = false;
    period->now_ms = 0;
    for (size_t i = 0; i < sizeof lengths / sizeof lengths[0]; i++) {
        if (strcmp(text, lengths[i].name) == 0) {
            uint64_t length_ms = lengths[i].days * DAY_MS;
            *is_length = true;
            *period =
                (struct report_period){.name = lengths[i].name,
                                       .since_ms = end_ms > length_ms ? end_ms - length_ms : 0,
                                       .until_ms = end_ms,
                                       .zone = zone};
            return true;
        }
    }
    if (!consume_number(&text, 4, &year) || year <= 1970 || *text++ != '-') {
        return false;
    }
    bool valid = *text == 'W'   ? parse_week(text + 1, year, period)
                 : *text == 'Q' ? parse_quarter(text + 1, year, period)
                                : parse_month(text, year, period);
    if (valid) { /* the same days in the zone instead of UTC */
        period->since_ms = timezone_day_start(zone, period->since_ms / DAY_MS);
        period->until_ms = timezone_day_start(zone, period->until_ms / DAY_MS);
        period->zone = zone;
    }
    return valid;
}

uint64_t period_ask_now(struct source *source, struct answer cluster)
{
    struct answer hello = cluster.json == NULL ? cluster : source_ask(source, "hello");
    if (hello.json == NULL) {
        return 0;
    }
    uint64_t last_ms = answer_u64(cluster, "time");
    return answer_u64(hello, "time") > last_ms ? answer_u64(hello, "time") : last_ms;
}
