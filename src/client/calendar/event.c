/* See event.h. */
#include "client/calendar/event.h"

#include <string.h>
#include <time.h>

#include "client/words/account.h"
#include "client/words/name.h"
#include "client/words/page.h"
#include "client/words/words.h"
#include "common/base/numbers.h"

#define DEADLINE_MS (15u * UINT64_C(60000)) /* how long the event of a deadline lasts */
/* Starts an event. `name` is a template that makes the UID unique in the cluster. */
static void begin(struct event *event, const struct event_view *view, struct answer item,
                  const char *name, uint64_t begins_ms)
{
    *event = (struct event){
        .uid = scope_format(item.scope, "%s@%s", answer_format(item, name), view->cluster),
        .place = "",
        .begins_ms = begins_ms,
        .lasts_ms = DEADLINE_MS};
}

/* Sets the summary to a message with the item's title. */
static void summarize(struct event *event, const char *id, struct answer item)
{
    const char *text =
        words_say(item.scope, id, "title",
                  words_note(item.scope, answer_text(item, "title"), account_notes_of(item)));
    event->summary = event->cancelled ? words_say(item.scope, "calendar.cancelled", "text", text)
                                      : text;
}

/* Sets the description to `text` and a last line. That is the link to the page of `subject` if the
 * calendar has a site, and otherwise the command. `subject` and `command` are templates. */
static void describe(struct event *event, const struct event_view *view, struct answer item,
                     const char *text, const char *subject, const char *command)
{
    struct scope *scope = item.scope;
    if (view->site != NULL && view->site[0] != '\0') {
        event->url = scope_format(scope, "%s%s", view->site,
                                  page_of_subject(scope, answer_format(item, subject)));
    }
    event->description = scope_format(
        scope, "%s%s", text,
        event->url != NULL ? event->url
                           : scope_format(scope, "conclave %s", answer_format(item, command)));
}

/* Returns whether a meeting or a cancelled event at this time is recent enough to be shown. */
static bool is_recent(const struct event_view *view, uint64_t time_ms)
{
    return time_ms >= view->now_ms || view->now_ms - time_ms <= EVENT_SHOWN_MS;
}

/* Returns the title of a subject such as "proposal/P-7", unless its id may be shown. */
static const char *name_subject(struct scope *scope, const char *subject)
{
    const char *title = words_subject(scope, subject);
    return title == nullptr ? subject : title;
}

/* Returns how often an object was changed. `key` is the field with the number of its versions. */
static uint64_t changes_of(struct answer object, const char *key)
{
    uint64_t versions = answer_u64(object, key);
    return versions == 0 ? 0 : versions - 1;
}

/* --- Meetings --- */

/* `local_ms` is the local time of the first occurrence. */
static const char *rule_of(struct answer meeting, uint64_t local_ms)
{
    static const char *const days[] = {"SU", "MO", "TU", "WE", "TH", "FR", "SA"};
    struct tm first = {0};
    bool is_last = answer_is(meeting, "repeat", "monthly-last-weekday");
    if (is_last || answer_is(meeting, "repeat", "monthly-weekday")) {
        (void)gmtime_r(&(time_t){(time_t)(local_ms / 1000u)}, &first);
        return scope_format(meeting.scope, "FREQ=MONTHLY;BYDAY=%d%s",
                            is_last ? -1 : (first.tm_mday + 6) / 7, days[first.tm_wday]);
    }
    return answer_is(meeting, "repeat", "weekly")        ? "FREQ=WEEKLY"
           : answer_is(meeting, "repeat", "fortnightly") ? "FREQ=WEEKLY;INTERVAL=2"
           : answer_is(meeting, "repeat", "monthly")     ? "FREQ=MONTHLY"
           : answer_is(meeting, "repeat", "quarterly")   ? "FREQ=MONTHLY;INTERVAL=3"
           : answer_is(meeting, "repeat", "yearly")      ? "FREQ=YEARLY"
                                                         : NULL;
}

/* Returns the regular local start time of the occurrence on `day`, such as "2027-01-14". */
static uint64_t local_on(const struct event *event, const char *day)
{
    struct tm date = {0};
    uint64_t day_ms = strptime(day, "%Y-%m-%d", &date) == NULL ? 0
                                                               : (uint64_t)timegm(&date) * 1000u;
    return day_ms + event->local_ms % DAY_MS;
}

static void read_repetition(struct answer meeting, struct event *event)
{
    struct answer exceptions = answer_at(meeting, "exceptions");
    event->has_zone = answer_has(meeting, "repeat") && zone_of_meeting(meeting, &event->zone) &&
                      !zone_is_utc(&event->zone);
    event->local_ms = answer_u64(meeting, event->has_zone ? "local" : "at");
    event->rule = rule_of(meeting, event->local_ms);
    for (size_t i = 0; i < answer_count(exceptions, "") && i < LIMIT_MEETING_EXCEPTIONS; i++) {
        struct answer exception = answer_item(exceptions, i);
        bool is_moved = answer_is(exception, "status", "moved");
        event->exceptions[event->exception_count++] =
            (struct event_exception){.regular_ms = local_on(event, answer_text(exception, "day")),
                                     .moved_ms = is_moved ? answer_u64(exception, "at") : 0,
                                     .reason = answer_text(exception, "reason")};
    }
}

bool event_of_meeting(const struct event_view *view, struct answer meeting, struct event *event)
{
    uint64_t changed_ms = answer_u64(meeting, "changed");
    begin(event, view, meeting, "meeting-{id}", answer_u64(meeting, "at"));
    event->lasts_ms = answer_u64(meeting, "for_ms");
    read_repetition(meeting, event);
    event->place = answer_text(meeting, "place");
    event->sequence = answer_u64(meeting, "sequence");
    event->changed_ms = changed_ms;
    event->cancelled = answer_is(meeting, "status", "cancelled");
    event->busy = !event->cancelled;
    summarize(event, "calendar.meeting", meeting);
    struct builder text = builder_begin(meeting.scope);
    builder_add(&text, event->cancelled ? answer_format(meeting, "[Reason: {reason}\n]") : "");
    answer_foreach (topic, meeting, "agenda") {
        builder_format(&text, "%zu. %s\n", topic_index + 1,
                       name_subject(meeting.scope, answer_text(topic, "")));
    }
    describe(event, view, meeting, text.text, "meeting/{id}", "meeting show {id}");
    /* A repeating meeting has no end date. So after its cancellation it is shown for a month. */
    return event->rule == NULL ? is_recent(view, event->begins_ms)
                               : !event->cancelled || is_recent(view, changed_ms);
}

/* --- Polls and tasks --- */

bool event_of_poll(const struct event_view *view, struct answer poll, struct event *event)
{
    const char *state = answer_text(poll, "state");
    begin(event, view, poll, "poll-{id}", answer_u64(poll, "closes_at"));
    event->cancelled = strcmp(state, "cancelled") == 0;
    /* A second round gets its own deadline when its key is made. */
    bool has_moved = answer_u64(poll, "hidden.round") > 1 &&
                     !answer_is(poll, "hidden.phase", "preparing");
    event->sequence = answer_u64(poll, "extended") + (has_moved ? 1 : 0) +
                      (answer_has(poll, "restored.extended_to") ? 1 : 0) +
                      (event->cancelled ? 1 : 0);
    event->changed_ms = answer_u64(poll, event->cancelled ? "closed_at" : "opened_at");
    summarize(event, "calendar.vote", poll);
    describe(event, view, poll, "", "poll/{id}", event->cancelled ? "poll show {id}" : "vote {id}");
    return event->cancelled ? is_recent(view, event->begins_ms) : strcmp(state, "open") == 0;
}

bool event_of_task(const struct event_view *view, struct answer task, struct event *event)
{
    const char *status = answer_text(task, "status");
    uint64_t due_ms = answer_u64(task, "due");
    begin(event, view, task, "task-{task}", due_ms);
    event->cancelled = strcmp(status, "dropped") == 0;
    event->sequence = changes_of(task, "changes");
    event->changed_ms = answer_u64(task, "changed");
    summarize(event, "calendar.task", task);
    const char *text =
        scope_format(task.scope, "For %s, on %s\n",
                     words_name(task.scope, WORDS_MEMBER, answer_text(task, "owner")),
                     name_subject(task.scope, answer_text(task, "on")));
    describe(event, view, task, text, "{on}",
             event->cancelled ? "task show {task}" : "task update {task} --status done");
    return due_ms != 0 && strcmp(status, "done") != 0 &&
           (!event->cancelled || is_recent(view, due_ms));
}

/* --- Proposals --- */

static bool is_author(const struct event_view *view, struct answer proposal)
{
    return view->member.json != NULL &&
           (answer_is(proposal, "author", answer_text(view->member, "id")) ||
            answer_is(proposal, "co_owner", answer_text(view->member, "id")));
}

/* Returns whether the step concerns the member. Discussions concern everybody, reviews concern the
 * members whom the step names, and all steps concern the author. */
static bool concerns(const struct event_view *view, struct answer proposal, struct answer step)
{
    const char *by = answer_text(step, "by");
    return view->member.json == NULL || is_author(view, proposal) ||
           answer_is(step, "kind", "discussion") || answer_contains(view->member, "classes", by) ||
           answer_contains(view->member, "roles", by);
}

/* Starts an event about a proposal. A revision changes the event, because it can change the
 * title. */
static void begin_proposal(struct event *event, const struct event_view *view,
                           struct answer proposal, const char *name, uint64_t begins_ms)
{
    uint64_t revised_ms = answer_u64(proposal, "revised");
    uint64_t since_ms = answer_u64(proposal, "step.since");
    begin(event, view, proposal, name, begins_ms);
    event->sequence = changes_of(proposal, "revision");
    event->changed_ms = revised_ms > since_ms ? revised_ms : since_ms;
}

bool event_of_step(const struct event_view *view, struct answer proposal, struct event *event)
{
    static const struct {
        const char *kind, *what, *command;
    } kinds[] = {
        {"review", "calendar.review", "proposal review {id} --approve"},
        {"discussion", "calendar.discussion", "comment add {id}"},
        {"work", "calendar.work", "task list --on {id}"},
    };
    struct answer step = answer_at(proposal, "step");
    uint64_t due_ms = answer_u64(step, "due");
    size_t i = 0;
    while (i < sizeof kinds / sizeof kinds[0] &&
           strcmp(kinds[i].kind, answer_text(step, "kind")) != 0) {
        i++;
    }
    if (i == sizeof kinds / sizeof kinds[0] || due_ms == 0 || !answer_is(step, "state", "active") ||
        !concerns(view, proposal, step)) {
        return false;
    }
    /* A proposal can return to the same step later. The time when the step began makes the UID
     * unique. */
    begin_proposal(event, view, proposal, "step-{id}-{step.since}", due_ms);
    summarize(event, kinds[i].what, proposal);
    bool is_own_review = i == 0 && is_author(view, proposal); /* authors do not review */
    const char *text =
        scope_format(proposal.scope, "Step %s of proposal %s\n", answer_text(step, "name"),
                     words_name(proposal.scope, WORDS_PROPOSAL, answer_text(proposal, "id")));
    describe(event, view, proposal, text, "proposal/{id}",
             is_own_review ? "proposal show {id}" : kinds[i].command);
    return true;
}

bool event_of_report(const struct event_view *view, struct answer proposal, struct event *event)
{
    struct answer step = answer_at(proposal, "step");
    uint64_t due_ms = answer_u64(step, "report_due");
    if (due_ms == 0 || !answer_is(step, "state", "active") ||
        (view->member.json != NULL && !is_author(view, proposal))) {
        return false;
    }
    begin_proposal(event, view, proposal, "report-{id}-{step.report_due}", due_ms);
    summarize(event, "calendar.report", proposal);
    const char *text =
        scope_format(proposal.scope, "%s reports on the work for proposal %s\n",
                     words_name(proposal.scope, WORDS_MEMBER, answer_text(proposal, "author")),
                     answer_text(proposal, "id"));
    describe(event, view, proposal, text, "proposal/{id}", "comment add {id}");
    return true;
}
