/* See track_text.h. */
#include "proposals/track_text.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "common/json/convert.h"
#include "client/report/step_text.h"

#define DAY_BYTES 32u

void track_duration_text(uint64_t duration_ms, char text[FORMAT_DURATION_BYTES])
{
    format_duration(duration_ms, text);
    char *second = strchr(text, ' ');
    if (second != NULL && second[1] == '0') {
        *second = '\0';
    }
}

/* --- Days --- */

/* Returns the number of a day in the user's time zone, counted from any fixed day. */
static int64_t day_number(uint64_t time_ms, struct tm *local)
{
    time_t seconds = (time_t)(time_ms / 1000);
    if (localtime_r(&seconds, local) == NULL) {
        *local = (struct tm){0};
    }
    struct tm noon = {.tm_year = local->tm_year,
                      .tm_mon = local->tm_mon,
                      .tm_mday = local->tm_mday,
                      .tm_hour = 12};
    return (int64_t)timegm(&noon) / (24 * 3600);
}

/* Writes the day of a time in the user's time zone: "today", "Monday" within six days, or
 * "2026-12-31". */
static void day_text(uint64_t time_ms, uint64_t now_ms, char text[DAY_BYTES])
{
    static const char *const near[] = {"yesterday", "today", "tomorrow"};
    static const char *const days[] = {"Sunday",   "Monday", "Tuesday", "Wednesday",
                                       "Thursday", "Friday", "Saturday"};
    struct tm now;
    struct tm local;
    int64_t distance = -day_number(now_ms, &now);
    distance += day_number(time_ms, &local);
    if (distance >= -1 && distance <= 1) {
        snprintf(text, DAY_BYTES, "%s", near[distance + 1]);
    } else if (distance >= -6 && distance <= 6) {
        snprintf(text, DAY_BYTES, "%s", days[local.tm_wday]);
    } else {
        (void)strftime(text, DAY_BYTES, "%Y-%m-%d", &local);
    }
}

/* Writes the day of a deadline, and today also the time of day: "today at 17:00". */
static void deadline_text(uint64_t time_ms, uint64_t now_ms, char text[DAY_BYTES])
{
    struct tm local;
    day_text(time_ms, now_ms, text);
    if (strcmp(text, "today") == 0) {
        (void)day_number(time_ms, &local);
        (void)strftime(text, DAY_BYTES, "today at %H:%M", &local);
    }
}

/* --- The step of a proposal --- */

void track_step_sentence(const json_t *step, uint64_t now_ms, char text[TRACK_TEXT_BYTES])
{
    char day[DAY_BYTES];
    char since[DAY_BYTES + sizeof " since "];
    char due[DAY_BYTES + sizeof ", was due "] = "";
    uint64_t due_ms = convert_u64(step, "due");
    day_text(convert_u64(step, "since"), now_ms, day);
    (void)snprintf(since, sizeof since, " since %s", day);
    if (due_ms > 0) {
        bool late = convert_bool(step, "late") || due_ms < now_ms;
        deadline_text(due_ms, now_ms, day);
        (void)snprintf(due, sizeof due, ", %s %s", late ? "was due" : "due", day);
    }
    step_text(step, since, due, text);
}

/* --- Tracks --- */

static void write_vote(const json_t *step, char text[TRACK_TEXT_BYTES])
{
    const json_t *policies = json_object_get(step, "policies");
    const json_t *classes = json_object_get(step, "classes");
    const char *category;
    const json_t *policy;
    step_text_append(text, "its poll has passed by %s", convert_text(step, "policy"));
    json_object_foreach((json_t *)(uintptr_t)policies, category, policy)
    {
        step_text_append(text, ", %s: %s", category, json_string_value(policy));
    }
    for (size_t i = 0; i < json_array_size(classes); i++) {
        step_text_append(text, "%s%s", i == 0 ? "; voters: " : ", ", convert_item_text(classes, i));
    }
    if (json_is_object(json_object_get(step, "delegation"))) {
        step_text_append(text, "; delegations count");
    }
}

void track_step_condition(const json_t *step, char text[TRACK_TEXT_BYTES])
{
    char time[FORMAT_DURATION_BYTES];
    const char *kind = convert_text(step, "kind");
    text[0] = '\0';
    if (strcmp(kind, "review") == 0) {
        uint64_t approvals = convert_u64(step, "approvals");
        uint64_t objections = convert_u64(step, "objections");
        step_text_append(text, "%" PRIu64 " approval%s by %s, ", approvals,
                         approvals == 1 ? "" : "s", convert_text(step, "by"));
        if (objections == 0) {
            step_text_append(text, "no objection");
        } else {
            step_text_append(text, "at most %" PRIu64 " objection%s", objections,
                             objections == 1 ? "" : "s");
        }
    } else if (strcmp(kind, "discussion") == 0) {
        track_duration_text(convert_u64(step, "at_least"), time);
        step_text_append(text, "no concern is open, after %s at the earliest", time);
    } else if (strcmp(kind, "vote") == 0) {
        write_vote(step, text);
    } else {
        step_text_append(text, "its tasks are done");
        if (convert_u64(step, "report_every") > 0) {
            track_duration_text(convert_u64(step, "report_every"), time);
            step_text_append(text, "; a report every %s", time);
        }
    }
}

void track_steps_text(const json_t *track, char text[TRACK_TEXT_BYTES])
{
    size_t i;
    const json_t *step;
    text[0] = '\0';
    json_array_foreach(json_object_get(track, "steps"), i, step)
    {
        step_text_append(text, "%s%s", i == 0 ? "" : " > ", convert_text(step, "name"));
    }
}
