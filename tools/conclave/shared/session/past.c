/* See past.h. */
#include "shared/session/past.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "common/base/clock.h"
#include "common/base/numbers.h"
#include "shared/session/own_clock.h"
#include "shell/arguments/until.h"

#define YESTERDAY "yesterday"

/* Returns the last millisecond of the day of `time_ms`, in the user's time zone. */
static uint64_t end_of_day(uint64_t time_ms)
{
    struct until end;
    return until_parse("today", time_ms, &end) ? end.ms : time_ms;
}

/* Returns the last millisecond of the day before the day of `time_ms`. Days have 23 to 25 hours. */
static uint64_t end_of_day_before(uint64_t time_ms)
{
    return end_of_day(end_of_day(time_ms) - 26u * HOUR_MS);
}

/* Parses `text` as until_parse does, but finds the latest matching weekday or time of day up to
 * `now_ms`, not the next one. The search starts at `from_ms`, which must be early enough for at
 * least one match. */
static bool parse_last(const char *text, uint64_t from_ms, uint64_t now_ms, struct until *found)
{
    struct until next;
    if (!until_parse(text, from_ms, found)) {
        return false;
    }
    uint64_t latest_ms = found->whole_day ? end_of_day(now_ms) : now_ms;
    while (found->kind == UNTIL_LOCAL_TIME && until_parse(text, found->ms, &next) &&
           next.ms > found->ms && next.ms <= latest_ms) { /* a date has only one match */
        *found = next;
    }
    return true;
}

/* Returns whether a date has its own UTC offset, such as "2026-12-31+01:00". */
static bool has_offset(const char *text)
{
    struct tm parts = {0};
    const char *rest = strptime(text, "%Y-%m-%d", &parts);
    return rest != NULL && *rest != '\0';
}

bool past_parse(const char *text, uint64_t now_ms, bool starts, uint64_t *time_ms)
{
    ASSERT(text != NULL && time_ms != NULL);
    if (strcasecmp(text, "now") == 0) {
        *time_ms = now_ms;
        return true;
    }
    struct scope scope = {0};
    struct until found;
    bool named = !isdigit((unsigned char)text[0]);
    /* avoids an underflow if the clock is not set */
    now_ms = now_ms > 30u * DAY_MS ? now_ms : 30u * DAY_MS;
    bool valid;
    if (strncasecmp(text, YESTERDAY, strlen(YESTERDAY)) == 0) {
        const char *day = scope_format(&scope, "today%s", text + strlen(YESTERDAY));
        valid = until_parse(day, end_of_day_before(now_ms), &found);
    } else if (strncasecmp(text, "to", 2) == 0) { /* "today" or "tomorrow" */
        valid = until_parse(text, now_ms, &found);
    } else {
        valid = parse_last(text, now_ms - (named ? 8u : 2u) * DAY_MS, now_ms, &found);
    }
    scope_clear(&scope);
    if (!valid) {
        return false;
    }
    *time_ms = found.ms;
    if (found.kind == UNTIL_DURATION) {
        *time_ms = found.ms < now_ms ? now_ms - found.ms : 0;
    } else if (found.kind == UNTIL_LOCAL_TIME && found.whole_day && starts) {
        *time_ms = found.ms < 26u * HOUR_MS ? 0 /* 1970-01-01 has no day before it */
                   : has_offset(text)       ? found.ms - DAY_MS + 1
                                            : end_of_day_before(found.ms) + 1;
    }
    return true;
}

/* Says how a time was read, if the user's time zone is not UTC. */
static void explain(struct cli *cli, const char *option, const char *text, uint64_t time_ms)
{
    struct until typed;
    if (!until_parse(text, time_ms, &typed)) {
        typed = (struct until){.kind = UNTIL_LOCAL_TIME}; /* "yesterday" */
    }
    own_clock_warn_zone(cli, &typed);
    const char *local = until_local_time(&cli->scope, time_ms);
    if (typed.kind == UNTIL_LOCAL_TIME && isdigit((unsigned char)text[0]) && local[0] != '\0' &&
        !cli->output.json && !cli->output.quiet) {
        (void)fprintf(cli->output.error, "conclave: --%s is read as %s\n", option,
                      until_both_time(&cli->scope, time_ms));
    }
}

int past_read_option(struct cli *cli, const char *option, bool starts, uint64_t *time_ms)
{
    return past_read_option_at(cli, option, clock_wall_ms(&clock_system), starts, time_ms);
}

int past_read_option_at(struct cli *cli, const char *option, uint64_t now_ms, bool starts,
                        uint64_t *time_ms)
{
    const char *text = args_text(&cli->args, option);
    if (text == NULL) {
        return 0;
    }
    if (past_parse(text, now_ms, starts, time_ms)) {
        explain(cli, option, text, *time_ms);
        return 0;
    }
    return cli_usage(
        cli,
        "--%s %s: not a day such as yesterday, monday or 2026-08-01, a time such as " UNTIL_EXAMPLES
        ", or a duration such as 2h",
        option, text);
}
