/* See track_text.h. */
#include "proposals/track_text.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#include "client/report/step_text.h"

const char *track_duration_text(struct scope *scope, uint64_t duration_ms)
{
    const char *text = scope_duration(scope, duration_ms);
    size_t first = strcspn(text, " ");
    return text[first] == ' ' && text[first + 1] == '0' ? scope_copy(scope, slice_of(text, first))
                                                        : text;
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

/* Returns the day of a time in the user's time zone: "today", "Monday" within six days, or
 * "2026-12-31". */
static const char *day_text(struct scope *scope, uint64_t time_ms, uint64_t now_ms)
{
    static const char *const near[] = {"yesterday", "today", "tomorrow"};
    static const char *const days[] = {"Sunday",   "Monday", "Tuesday", "Wednesday",
                                       "Thursday", "Friday", "Saturday"};
    struct tm now;
    struct tm local;
    int64_t distance = -day_number(now_ms, &now);
    distance += day_number(time_ms, &local);
    if (distance >= -1 && distance <= 1) {
        return near[distance + 1];
    }
    return distance >= -6 && distance <= 6
               ? days[local.tm_wday]
               : scope_format(scope, "%d-%02d-%02d", local.tm_year + 1900, local.tm_mon + 1,
                              local.tm_mday);
}

/* Returns the day of a deadline, and today also the time of day: "today at 17:00". */
static const char *deadline_text(struct scope *scope, uint64_t time_ms, uint64_t now_ms)
{
    struct tm local;
    return day_number(now_ms, &(struct tm){0}) == day_number(time_ms, &local)
               ? scope_format(scope, "today at %02d:%02d", local.tm_hour, local.tm_min)
               : day_text(scope, time_ms, now_ms);
}

/* --- The step of a proposal --- */

const char *track_step_sentence(struct answer step, uint64_t now_ms)
{
    struct scope *scope = step.scope;
    uint64_t due_ms = answer_u64(step, "due");
    bool is_late = answer_has(step, "late") || due_ms < now_ms;
    const char *since =
        scope_format(scope, " since %s", day_text(scope, answer_u64(step, "since"), now_ms));
    const char *due = due_ms == 0 ? ""
                                  : scope_format(scope, ", %s %s", is_late ? "was due" : "due",
                                                 deadline_text(scope, due_ms, now_ms));
    char text[STEP_TEXT_BYTES];
    step_text(step.json, since, due, text);
    return scope_copy(scope, slice_of_text(text));
}

/* --- Tracks --- */

static const char *vote_condition(struct answer step)
{
    struct builder text = builder_begin(step.scope);
    const char *category;
    const json_t *policy;
    builder_add(&text, answer_format(step, "its poll has passed by {policy}"));
    json_object_foreach(answer_at(step, "policies").json, category, policy)
    {
        builder_format(&text, ", %s: %s", category, json_string_value(policy));
    }
    builder_add(&text, answer_format(step, "[; voters: {classes:list}]"));
    builder_add(&text, answer_has(step, "delegation") ? "; delegations count" : "");
    return text.text;
}

static const char *review_condition(struct answer step)
{
    uint64_t approvals = answer_u64(step, "approvals");
    uint64_t objections = answer_u64(step, "objections");
    const char *limit = objections == 0
                            ? "no objection"
                            : scope_format(step.scope, "at most %" PRIu64 " objection%s",
                                           objections, objections == 1 ? "" : "s");
    return scope_format(step.scope, "%" PRIu64 " approval%s by %s, %s", approvals,
                        approvals == 1 ? "" : "s", answer_text(step, "by"), limit);
}

const char *track_step_condition(struct answer step)
{
    if (answer_is(step, "kind", "review")) {
        return review_condition(step);
    }
    if (answer_is(step, "kind", "vote")) {
        return vote_condition(step);
    }
    if (answer_is(step, "kind", "discussion")) {
        return scope_format(step.scope, "no concern is open, after %s at the earliest",
                            track_duration_text(step.scope, answer_u64(step, "at_least")));
    }
    uint64_t report_ms = answer_u64(step, "report_every");
    return scope_join(step.scope, "; a report every ", "its tasks are done",
                      report_ms == 0 ? "" : track_duration_text(step.scope, report_ms));
}

const char *track_steps_text(struct answer track)
{
    struct builder names = builder_begin(track.scope);
    answer_foreach (step, track, "steps") {
        builder_add_item(&names, " > ", answer_text(step, "name"));
    }
    return names.text;
}
