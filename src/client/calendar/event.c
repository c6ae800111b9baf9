/* See event.h. */
#include "client/calendar/event.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "common/json/convert.h"

#define DEADLINE_MS (15u * UINT64_C(60000)) /* how long the event of a deadline lasts */
#define DAY_MS      UINT64_C(86400000)
#define TEXT_BYTES  65536u

void event_init(struct event *event)
{
    *event = (struct event){.place = ""};
    buffer_init(&event->summary, TEXT_BYTES);
    buffer_init(&event->description, TEXT_BYTES);
}

void event_close(struct event *event)
{
    buffer_close(&event->summary);
    buffer_close(&event->description);
}

/* Adds a line to a text that ends with a NUL. */
__attribute__((format(printf, 2, 3))) static void add_line(struct buffer *text, const char *format,
                                                           ...)
{
    va_list arguments;
    va_start(arguments, format);
    int size = vsnprintf(NULL, 0, format, arguments);
    va_end(arguments);
    ASSERT(size >= 0);
    uint8_t *line = buffer_reserve(text, (size_t)size + 1);
    if (line == NULL) {
        return;
    }
    va_start(arguments, format);
    (void)vsnprintf((char *)line, (size_t)size + 1, format, arguments);
    va_end(arguments);
    if (text->size > 0) {
        text->data[text->size - 1] = '\n';
    }
    text->size += (size_t)size + 1;
}

/* Starts an event. `kind` and `id` make the UID unique in the cluster. */
static void begin(struct event *event, const struct event_view *view, const char *kind,
                  const char *id, uint64_t begins_ms)
{
    buffer_clear(&event->summary);
    buffer_clear(&event->description);
    *event = (struct event){.summary = event->summary,
                            .description = event->description,
                            .place = "",
                            .begins_ms = begins_ms,
                            .lasts_ms = DEADLINE_MS};
    (void)snprintf(event->uid, sizeof event->uid, "%s-%s@%s", kind, id, view->cluster);
}

static void summarize(struct event *event, const char *what, const char *title)
{
    add_line(&event->summary, "%s%s%s", event->cancelled ? "Cancelled: " : "", what, title);
}

/* Returns whether a meeting or a cancelled event at this time is recent enough to be shown. */
static bool is_recent(const struct event_view *view, uint64_t time_ms)
{
    return time_ms >= view->now_ms || view->now_ms - time_ms <= EVENT_SHOWN_MS;
}

/* Returns how often an object was changed. `key` is the field with the number of its versions. */
static uint64_t changes_of(const json_t *object, const char *key)
{
    uint64_t versions = convert_u64(object, key);
    return versions == 0 ? 0 : versions - 1;
}

/* --- Meetings --- */

static enum event_repeat repeat_of(const json_t *meeting)
{
    const char *repeat = convert_text(meeting, "repeat");
    return strcmp(repeat, "weekly") == 0    ? EVENT_WEEKLY
           : strcmp(repeat, "monthly") == 0 ? EVENT_MONTHLY
                                            : EVENT_ONCE;
}

/* Returns the regular local time of the occurrence of a day such as "2027-01-14". */
static uint64_t local_on(const struct event *event, const char *day)
{
    struct tm date = {0};
    uint64_t day_ms = strptime(day, "%Y-%m-%d", &date) == NULL ? 0
                                                               : (uint64_t)timegm(&date) * 1000u;
    return day_ms + event->local_ms % DAY_MS;
}

static void take_repetition(const json_t *meeting, struct event *event)
{
    const json_t *exceptions = json_object_get(meeting, "exceptions");
    event->repeat = repeat_of(meeting);
    event->has_zone = event->repeat != EVENT_ONCE && zone_of_meeting(meeting, &event->zone) &&
                      !zone_is_utc(&event->zone);
    event->local_ms = convert_u64(meeting, event->has_zone ? "local" : "at");
    for (size_t i = 0; i < json_array_size(exceptions) && i < LIMIT_MEETING_EXCEPTIONS; i++) {
        const json_t *exception = json_array_get(exceptions, i);
        bool is_moved = strcmp(convert_text(exception, "status"), "moved") == 0;
        event->exceptions[event->exception_count++] =
            (struct event_exception){.regular_ms = local_on(event, convert_text(exception, "day")),
                                     .moved_ms = is_moved ? convert_u64(exception, "at") : 0,
                                     .reason = convert_text(exception, "reason")};
    }
}

bool event_of_meeting(const struct event_view *view, const json_t *meeting, struct event *event)
{
    const char *id = convert_text(meeting, "id");
    const json_t *agenda = json_object_get(meeting, "agenda");
    const char *reason = convert_text(meeting, "reason");
    uint64_t changed_ms = convert_u64(meeting, "changed");
    begin(event, view, "meeting", id, convert_u64(meeting, "at"));
    event->lasts_ms = convert_u64(meeting, "for_ms");
    take_repetition(meeting, event);
    event->place = convert_text(meeting, "place");
    event->sequence = convert_u64(meeting, "sequence");
    event->changed_ms = changed_ms;
    event->cancelled = strcmp(convert_text(meeting, "status"), "cancelled") == 0;
    event->busy = !event->cancelled;
    summarize(event, "", convert_text(meeting, "title"));
    if (event->cancelled && reason[0] != '\0') {
        add_line(&event->description, "Reason: %s", reason);
    }
    for (size_t i = 0; i < json_array_size(agenda); i++) {
        add_line(&event->description, "%zu. %s", i + 1, convert_item_text(agenda, i));
    }
    add_line(&event->description, "conclave meeting show %s", id);
    /* A repeating meeting has no end date. So after its cancellation it is shown for a month. */
    return event->repeat == EVENT_ONCE ? is_recent(view, event->begins_ms)
                                       : !event->cancelled || is_recent(view, changed_ms);
}

/* --- Polls and tasks --- */

bool event_of_poll(const struct event_view *view, const json_t *poll, struct event *event)
{
    const char *id = convert_text(poll, "id");
    const char *state = convert_text(poll, "state");
    begin(event, view, "poll", id, convert_u64(poll, "closes_at"));
    event->cancelled = strcmp(state, "cancelled") == 0;
    event->sequence = event->cancelled ? 1 : 0; /* only a cancellation changes it */
    event->changed_ms = convert_u64(poll, event->cancelled ? "closed_at" : "opened_at");
    summarize(event, "Vote closes: ", convert_text(poll, "title"));
    add_line(&event->description, event->cancelled ? "conclave poll show %s" : "conclave vote %s",
             id);
    return event->cancelled ? is_recent(view, event->begins_ms) : strcmp(state, "open") == 0;
}

bool event_of_task(const struct event_view *view, const json_t *task, struct event *event)
{
    char number[24];
    const char *status = convert_text(task, "status");
    uint64_t due_ms = convert_u64(task, "due");
    snprintf(number, sizeof number, "%" PRIu64, convert_u64(task, "task"));
    begin(event, view, "task", number, due_ms);
    event->cancelled = strcmp(status, "dropped") == 0;
    event->sequence = changes_of(task, "changes");
    event->changed_ms = convert_u64(task, "changed");
    summarize(event, "Task due: ", convert_text(task, "title"));
    add_line(&event->description, "For %s, on %s", convert_text(task, "owner"),
             convert_text(task, "on"));
    add_line(&event->description,
             event->cancelled ? "conclave task show %s" : "conclave task update %s --status done",
             number);
    return due_ms != 0 && strcmp(status, "done") != 0 &&
           (!event->cancelled || is_recent(view, due_ms));
}

/* --- Proposals --- */

static bool is_author(const struct event_view *view, const json_t *proposal)
{
    return view->member != NULL &&
           strcmp(convert_text(proposal, "author"), convert_text(view->member, "id")) == 0;
}

/* Returns whether the step concerns the member. Discussions concern everybody, reviews concern the
 * members whom the step names, and all steps concern the author. */
static bool concerns(const struct event_view *view, const json_t *proposal, const json_t *step)
{
    const char *by = convert_text(step, "by");
    return view->member == NULL || is_author(view, proposal) ||
           strcmp(convert_text(step, "kind"), "discussion") == 0 ||
           convert_has_text(json_object_get(view->member, "classes"), by) ||
           convert_has_text(json_object_get(view->member, "roles"), by);
}

/* Starts an event about a proposal. A revision changes the event, because it can change the
 * title. */
static void begin_proposal(struct event *event, const struct event_view *view, const char *kind,
                           const json_t *proposal, uint64_t number, uint64_t begins_ms)
{
    char id[LIMIT_ID_BYTES + 24];
    uint64_t revised_ms = convert_u64(proposal, "revised");
    uint64_t since_ms = convert_u64(json_object_get(proposal, "step"), "since");
    snprintf(id, sizeof id, "%s-%" PRIu64, convert_text(proposal, "id"), number);
    begin(event, view, kind, id, begins_ms);
    event->sequence = changes_of(proposal, "revision");
    event->changed_ms = revised_ms > since_ms ? revised_ms : since_ms;
}

bool event_of_step(const struct event_view *view, const json_t *proposal, struct event *event)
{
    static const struct {
        const char *kind, *what, *command, *options;
    } kinds[] = {
        {"review", "Review due: ", "proposal review", " --approve"},
        {"discussion", "Discussion ends: ", "comment add", ""},
        {"work", "Work due: ", "task list --on", ""},
    };
    const char *id = convert_text(proposal, "id");
    const json_t *step = json_object_get(proposal, "step");
    uint64_t due_ms = convert_u64(step, "due");
    size_t i = 0;
    while (i < sizeof kinds / sizeof kinds[0] &&
           strcmp(kinds[i].kind, convert_text(step, "kind")) != 0) {
        i++;
    }
    if (i == sizeof kinds / sizeof kinds[0] || due_ms == 0 ||
        strcmp(convert_text(step, "state"), "active") != 0 || !concerns(view, proposal, step)) {
        return false;
    }
    /* A proposal can return to the same step later. The time when the step began makes the UID
     * unique. */
    begin_proposal(event, view, "step", proposal, convert_u64(step, "since"), due_ms);
    summarize(event, kinds[i].what, convert_text(proposal, "title"));
    add_line(&event->description, "Step %s of proposal %s", convert_text(step, "name"), id);
    if (i == 0 && is_author(view, proposal)) {
        add_line(&event->description, "conclave proposal show %s", id); /* authors do not review */
    } else {
        add_line(&event->description, "conclave %s %s%s", kinds[i].command, id, kinds[i].options);
    }
    return true;
}

bool event_of_report(const struct event_view *view, const json_t *proposal, struct event *event)
{
    const char *id = convert_text(proposal, "id");
    const char *author = convert_text(proposal, "author");
    const json_t *step = json_object_get(proposal, "step");
    uint64_t due_ms = convert_u64(step, "report_due");
    if (due_ms == 0 || strcmp(convert_text(step, "state"), "active") != 0 ||
        (view->member != NULL && !is_author(view, proposal))) {
        return false;
    }
    begin_proposal(event, view, "report", proposal, due_ms, due_ms);
    summarize(event, "Report due: ", convert_text(proposal, "title"));
    add_line(&event->description, "%s reports on the work for proposal %s", author, id);
    add_line(&event->description, "conclave comment add %s", id);
    return true;
}
