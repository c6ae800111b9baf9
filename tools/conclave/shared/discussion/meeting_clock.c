/* See meeting_clock.h. */
#include "shared/discussion/meeting_clock.h"

#include <ctype.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>
#include <unistd.h>

#include "common/base/numbers.h"
#include "common/codec/writer.h"
#include "shared/session/own_clock.h"
#include "shared/session/session.h"
#include "shell/frame/warnings.h"
#include "client/report/timezone.h"

/* Years of UTC offsets to store: two changes a year fill LIMIT_ZONE_CHANGES. */
#define YEARS        64
#define YEARS_BEFORE 10 /* at most this many of the YEARS lie in the past */
#define LETTERS      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
#define IANA_BYTES   LETTERS "0123456789/_+-"
#define NO_NAME      "Local"

/* --- The zone of this process --- */

static int32_t offset_at(int64_t time_s)
{
    time_t seconds = (time_t)time_s;
    struct tm parts;
    return localtime_r(&seconds, &parts) == NULL ? 0 : (int32_t)parts.tm_gmtoff;
}

/* Finds the offsets of this process's zone. */
static void find_offsets(int64_t from_s, int64_t years, struct zone *zone)
{
    int32_t offset_s = offset_at(from_s);
    *zone = (struct zone){.from_s = from_s, .offset_s = offset_s};
    for (int64_t day_s = from_s;
         day_s < from_s + years * ZONE_YEAR_S && zone->count < LIMIT_ZONE_CHANGES; day_s += DAY_S) {
        int64_t before_s = day_s;
        int64_t after_s = day_s + DAY_S;
        if (offset_at(after_s) == offset_s) {
            continue;
        }
        while (after_s - before_s > 1) {
            int64_t middle_s = before_s + (after_s - before_s) / 2;
            *(offset_at(middle_s) == offset_s ? &before_s : &after_s) = middle_s;
        }
        offset_s = offset_at(after_s);
        zone->changes[zone->count++] = (struct zone_change){after_s, offset_s};
    }
}

/* Returns whether this machine has these offsets for the zone `name`. */
static bool machine_agrees(const char *name, const struct zone *zone, int64_t from_s, int64_t years)
{
    struct zone own;
    char *earlier = timezone_switch(name);
    find_offsets(from_s, years, &own);
    timezone_switch_back(earlier);
    return zone_agree(zone, &own, from_s, from_s + years * ZONE_YEAR_S);
}

/* --- Names --- */

static bool consists_of(const char *name, const char *bytes)
{
    size_t size = strlen(name);
    return size > 0 && size <= LIMIT_ZONE_NAME_BYTES && name[0] != '/' &&
           strspn(name, bytes) == size;
}

static bool is_installed(const char *name)
{
    return strlen(name) <= LIMIT_ZONE_NAME_BYTES && timezone_installed(name);
}

/* Returns whether the name begins as a POSIX rule does: "JST-9", "<+03>-3". */
static bool is_rule(const char *name)
{
    size_t size = name[0] == '<' ? strcspn(name, ">") + 1u : strspn(name, LETTERS);
    if (size < 3 || size >= strlen(name) || !consists_of(name, IANA_BYTES ".,:<>")) {
        return false;
    }
    return isdigit((unsigned char)name[size + (name[size] == '+' || name[size] == '-')]);
}

static int check_option(struct cli *cli, const char *name)
{
    /* POSIX reads "UTC+1" as an hour west of Greenwich, which nobody who types it means. */
    bool misleads = strncasecmp(name, "UTC", 3) == 0 || strncasecmp(name, "GMT", 3) == 0;
    return strcmp(name, "UTC") == 0 || is_installed(name) || (is_rule(name) && !misleads)
               ? 0
               : cli_usage(cli,
                           "--zone %s: this machine does not know this time zone: give a name from "
                           "/usr/share/zoneinfo (package tzdata), such as Europe/Berlin, or UTC",
                           name);
}

/* Names the zone of this process after TZ or the link /etc/localtime. In a container the link may
 * lead to a file that was replaced. Calendar programs trust names more than offsets, so a name is
 * only used if it means these offsets. */
static void find_name(struct zone *zone)
{
    char target[PATH_MAX] = "";
    const char *tz = getenv("TZ");
    const char *name = tz == NULL ? "/etc/localtime" : tz + (*tz == ':');
    if (name[0] == '/' && readlink(name, target, sizeof target - 1) > 0) {
        name = target;
    }
    const char *folder = strstr(name, "zoneinfo/");
    name = folder == NULL ? name : folder + strlen("zoneinfo/");
    name += strncmp(name, "posix/", 6) == 0 ? 6 : 0;
    bool is_usable = strcmp(name, "UTC") == 0 || is_installed(name) || is_rule(name);
    (void)snprintf(zone->name, sizeof zone->name, "%.*s", (int)LIMIT_ZONE_NAME_BYTES, name);
    if (!is_usable || !machine_agrees(zone->name, zone, zone->from_s, YEARS_BEFORE + 1)) {
        (void)snprintf(zone->name, sizeof zone->name, NO_NAME);
    }
}

/* --- The typed time --- */

/* Parses a time as if the current UTC offset never changed. So a local time keeps its digits, even
 * if daylight saving time skips it. For a local time, `until->ms` is the wall-clock time, not
 * UTC. */
static bool parse_digits(const char *text, uint64_t now_ms, struct until *until)
{
    char fixed[48];
    int32_t offset_s = offset_at((int64_t)(now_ms / 1000u));
    int size_s = abs(offset_s);
    (void)snprintf(fixed, sizeof fixed, "FIX%c%d:%d:%d", offset_s < 0 ? '+' : '-', size_s / 3600,
                   size_s / 60 % 60, size_s % 60);
    char *earlier = timezone_switch(fixed);
    bool valid = until_parse(text, now_ms, until);
    timezone_switch_back(earlier);
    if (valid && until->kind == UNTIL_LOCAL_TIME) {
        until->ms += (uint64_t)((int64_t)offset_s * 1000);
    }
    return valid;
}

/* Sets the meeting's start from a local time, by RFC 5545 (3.3.5): a time that occurs twice or is
 * skipped at a change of the UTC offset is read with the offset before that change. */
static void set_from_local(struct cli *cli, const char *text, uint64_t local_ms,
                           struct meeting_clock *clock)
{
    int64_t local_s = (int64_t)(local_ms / 1000u);
    int32_t before_s = offset_at(local_s - DAY_S);
    int32_t after_s = offset_at(local_s + DAY_S);
    bool is_before = offset_at(local_s - before_s) == before_s;
    bool is_after = offset_at(local_s - after_s) == after_s;
    int64_t at_s = local_s - (is_after && !is_before ? after_s : before_s);
    clock->at_ms = at_s < 1 ? 1 : (uint64_t)at_s * 1000u;
    clock->local_ms = is_before || is_after ? 0 : local_ms;
    if (before_s != after_s && is_before == is_after) {
        warnings_now(cli, "--at %s: clocks %s on that day, so it is read as %s", text,
                     is_before ? "show this time twice" : "skip this time",
                     until_local_time(&cli->scope, clock->at_ms));
    }
}

static int parse_beginning(struct cli *cli, const char *text, uint64_t now_ms,
                           struct meeting_clock *clock)
{
    struct until until;
    bool after_in = strncasecmp(text, "in ", 3) == 0;
    const char *time = after_in ? text + 3 : text;
    bool valid = clock->has_zone ? parse_digits(time, now_ms, &until)
                                 : until_parse(time, now_ms, &until);
    if (!valid || (after_in && until.kind != UNTIL_DURATION) || until.ms > INT64_MAX - now_ms) {
        return cli_usage(cli, "--at %s: not a time such as " UNTIL_EXAMPLES ", or 'in 2 hours'",
                         text);
    }
    if (until.whole_day) {
        return cli_usage(cli, "--at %s: the time of day is missing, as in '%s 16:00'", text, text);
    }
    int status = own_clock_check_zone(cli, &until);
    clock->is_local = until.kind == UNTIL_LOCAL_TIME;
    clock->at_ms = until.kind == UNTIL_DURATION ? now_ms + until.ms : until.ms;
    if (status == 0 && clock->is_local && clock->has_zone) {
        set_from_local(cli, text, until.ms, clock);
    }
    return status;
}

/* --- Reading and writing --- */

/* Reads --at and the zone's offsets. The process must already be switched to the meeting's zone. */
static int read_in_zone(struct cli *cli, uint64_t first_ms, struct meeting_clock *clock)
{
    const char *text = args_text(&cli->args, "at");
    uint64_t now_ms = own_clock_cluster_ms(cli);
    int64_t now_s = (int64_t)(now_ms / 1000u);
    int status = 0;
    find_offsets(now_s, 1, &clock->zone);
    clock->has_zone = !zone_is_utc(&clock->zone) || args_given(&cli->args, "zone");
    if (text != NULL) {
        status = parse_beginning(cli, text, now_ms, clock);
        first_ms = clock->at_ms;
    }
    if (status == 0 && clock->has_zone) {
        int64_t first_s = first_ms == 0 ? now_s : (int64_t)(first_ms / 1000u);
        int64_t from_s = first_s < now_s ? first_s : now_s;
        int64_t earliest_s = (first_s < now_s ? now_s : first_s) - YEARS_BEFORE * ZONE_YEAR_S;
        find_offsets((from_s > earliest_s ? from_s : earliest_s) - 8 * DAY_S, YEARS, &clock->zone);
        find_name(&clock->zone);
    }
    return status;
}

int meeting_clock_read(struct cli *cli, uint64_t first_ms, struct meeting_clock *clock)
{
    const char *name = args_text(&cli->args, "zone");
    *clock = (struct meeting_clock){0};
    if (name != NULL) {
        TRY(check_option(cli, name));
    }
    TRY(session_connect(cli));
    char *earlier = timezone_switch(name);
    int status = read_in_zone(cli, first_ms, clock);
    timezone_switch_back(earlier);
    return status;
}

bool meeting_clock_find_zone(const char *name, uint64_t first_ms, struct zone *zone)
{
    if (strcmp(name, "UTC") != 0 && !is_installed(name)) {
        return false;
    }
    char *earlier = timezone_switch(name);
    find_offsets((int64_t)(first_ms / 1000u) - 8 * DAY_S, YEARS, zone);
    timezone_switch_back(earlier);
    (void)snprintf(zone->name, sizeof zone->name, "%s", name);
    return true;
}

uint64_t meeting_clock_from_local(const char *name, uint64_t local_ms)
{
    if (!is_installed(name)) {
        return local_ms;
    }
    char *earlier = timezone_switch(name);
    int64_t local_s = (int64_t)(local_ms / 1000u);
    int32_t before_s = offset_at(local_s - DAY_S);
    int32_t after_s = offset_at(local_s + DAY_S);
    bool is_after = offset_at(local_s - before_s) != before_s &&
                    offset_at(local_s - after_s) == after_s;
    timezone_switch_back(earlier);
    int64_t at_s = local_s - (is_after ? after_s : before_s);
    return at_s < 1 ? 1 : (uint64_t)at_s * 1000u;
}

void meeting_clock_pack_zone(const struct zone *zone, struct buffer *pairs)
{
    struct codec_map map = codec_map_begin(pairs);
    codec_write_text(pairs, "name");
    codec_write_text(pairs, zone->name);
    codec_write_text(pairs, "offset");
    codec_write_i64(pairs, zone->offset_s);
    codec_write_text(pairs, "changes");
    codec_write_array(pairs, (uint32_t)zone->count);
    for (size_t i = 0; i < zone->count; i++) {
        codec_write_array(pairs, 2);
        codec_write_u64(pairs, (uint64_t)zone->changes[i].at_s * 1000u);
        codec_write_i64(pairs, zone->changes[i].offset_s);
    }
    codec_map_end(map);
}

void meeting_clock_write_zone(const struct meeting_clock *clock, struct body *body)
{
    body_key(body, "zone");
    meeting_clock_pack_zone(&clock->zone, &body->pairs);
    if (clock->local_ms != 0) {
        body_u64(body, "local", clock->local_ms);
    }
}

void meeting_clock_warn_outdated(struct cli *cli, struct answer meeting, uint64_t now_ms)
{
    struct zone zone;
    int64_t now_s = (int64_t)(now_ms / 1000u);
    if (answer_has(meeting, "next") && zone_of_meeting(meeting, &zone) && is_installed(zone.name) &&
        !machine_agrees(zone.name, &zone, zone.from_s > now_s ? zone.from_s : now_s, 1)) {
        warnings_now(
            cli,
            "this machine has other rules for %s than the meeting. If they are newer, "
            "whoever can change the meeting renews them: conclave meeting update %s --zone %s",
            zone.name, answer_text(meeting, "id"), zone.name);
    }
}

const char *meeting_clock_weekday(struct scope *scope, int64_t local_s, bool from_end)
{
    static const char *const numbers[] = {"first", "second", "third", "fourth", "fifth"};
    struct tm day = {0};
    struct tm week_later = {0};
    char name[32] = "";
    (void)gmtime_r(&(time_t){local_s}, &day);
    (void)gmtime_r(&(time_t){local_s + 7 * DAY_S}, &week_later);
    (void)strftime(name, sizeof name, "%A", &day);
    bool is_last = from_end && week_later.tm_mon != day.tm_mon;
    return scope_format(scope, "%s %s", is_last ? "last" : numbers[(day.tm_mday - 1) / 7], name);
}

const char *meeting_clock_text(struct answer meeting)
{
    time_t seconds = (time_t)(answer_u64(meeting, "local") / 1000u);
    struct tm local;
    char time[64];
    const char *zone = answer_text(meeting, "zone.name");
    bool from_end = answer_is(meeting, "repeat", "monthly-last-weekday");
    bool by_weekday = from_end || answer_is(meeting, "repeat", "monthly-weekday");
    if ((zone[0] == '\0' && !by_weekday) || gmtime_r(&seconds, &local) == NULL) {
        return "";
    }
    if (by_weekday) {
        return scope_format(meeting.scope, "on the %s of each month at %02d:%02d in %s",
                            meeting_clock_weekday(meeting.scope, seconds, from_end), local.tm_hour,
                            local.tm_min, zone[0] == '\0' ? "UTC" : zone);
    }
    size_t size =
        answer_is(meeting, "repeat", "weekly")
            ? strftime(time, sizeof time, "on %As at %H:%M", &local)
        : answer_is(meeting, "repeat", "fortnightly")
            ? strftime(time, sizeof time, "every other %A at %H:%M", &local)
        : answer_is(meeting, "repeat", "monthly")
            ? strftime(time, sizeof time, "on day %-d of each month at %H:%M", &local)
        : answer_is(meeting, "repeat", "quarterly")
            ? strftime(time, sizeof time, "on day %-d of every third month at %H:%M", &local)
        : answer_is(meeting, "repeat", "yearly")
            ? strftime(time, sizeof time, "on %-d %B at %H:%M", &local)
            : strftime(time, sizeof time, "on %F at %H:%M", &local);
    return scope_format(meeting.scope, "%.*s in %s", (int)size, time, zone);
}
