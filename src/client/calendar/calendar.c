/* See calendar.h. */
#include "client/calendar/calendar.h"

#include <inttypes.h>
#include <stdio.h>

#include "client/calendar/ical.h"
#include "common/json/convert.h"

#define NAME_BYTES (LIMIT_NAME_BYTES + LIMIT_ID_BYTES + 16u)

struct making {
    const struct calendar_source *source;
    const char *member; /* NULL: all members */
    struct event_view view;
    struct event event;
    struct ical ical;
    json_t *items; /* the events as JSON; if NULL, they are written to `ical` */
};

/* A list query, and the functions that convert its items to events. */
struct list {
    const char *method;
    const char *cursor; /* the field of the last item that the next page needs as `after` */
    const char *member; /* the parameter that selects the items of one member, or NULL */
    json_t *(*params)(const struct event_view *view);
    bool (*events[2])(const struct event_view *view, const json_t *item, struct event *event);
};

static json_t *all(const struct event_view *view)
{
    (void)view;
    return json_object();
}

static json_t *open_polls(const struct event_view *view)
{
    (void)view;
    return json_pack("{s:s}", "state", "open");
}

static json_t *cancelled_polls(const struct event_view *view)
{
    (void)view;
    return json_pack("{s:s}", "state", "cancelled");
}

static json_t *underway(const struct event_view *view)
{
    (void)view;
    return json_pack("{s:b}", "underway", 1);
}

static json_t *unfinished_tasks(const struct event_view *view)
{
    (void)view;
    return json_pack("{s:b}", "unfinished", 1);
}

/* Returns the parameters for tasks that were finished in the last month. The calendar shows those
 * that were dropped as cancelled. */
static json_t *finished_tasks(const struct event_view *view)
{
    uint64_t since_ms = view->now_ms > EVENT_SHOWN_MS ? view->now_ms - EVENT_SHOWN_MS : 1;
    return json_pack("{s:I}", "finished_since", (json_int_t)since_ms);
}

static const struct list lists[] = {
    {"meeting.list", "id", NULL, all, {event_of_meeting}},
    {"poll.list", "id", "member", open_polls, {event_of_poll}},
    {"poll.list", "id", "member", cancelled_polls, {event_of_poll}},
    {"proposal.list", "id", NULL, underway, {event_of_step, event_of_report}},
    {"task.list", "place", "owner", unfinished_tasks, {event_of_task}},
    {"task.list", "place", "owner", finished_tasks, {event_of_task}},
};

static void add_event(struct making *making)
{
    const struct event *event = &making->event;
    if (making->items == NULL) {
        ical_add(&making->ical, event);
        return;
    }
    (void)json_array_append_new(
        making->items,
        json_pack("{s:s, s:s, s:s, s:s, s:o, s:o, s:b, s:b}", "uid", event->uid, "title",
                  (const char *)event->summary.data, "text", (const char *)event->description.data,
                  "place", event->place, "at", json_sprintf("%" PRIu64, event->begins_ms), "for_ms",
                  json_sprintf("%" PRIu64, event->lasts_ms), "busy", event->busy, "cancelled",
                  event->cancelled));
}

static void add_items(struct making *making, const struct list *list, const json_t *items)
{
    size_t i;
    const json_t *item;
    json_array_foreach(items, i, item)
    {
        for (size_t j = 0; j < 2 && list->events[j] != NULL; j++) {
            if (list->events[j](&making->view, item, &making->event)) {
                add_event(making);
            }
        }
    }
}

/* Requests all pages of a list, and adds the events of its items. Returns false if a query
 * failed. */
static bool add_list(struct making *making, const struct list *list)
{
    char after[2 * LIMIT_ID_BYTES + 2] = "";
    bool more = true;
    while (more) {
        json_t *params = list->params(&making->view);
        (void)json_object_set_new(params, "limit", json_integer(LIMIT_PAGE_ITEMS));
        if (list->member != NULL && making->member != NULL) {
            (void)json_object_set_new(params, list->member, json_string(making->member));
        }
        if (after[0] != '\0') {
            (void)json_object_set_new(params, "after", json_string(after));
        }
        json_t *page = making->source->ask(making->source->context, list->method, params);
        if (page == NULL) {
            return false;
        }
        add_items(making, list, json_object_get(page, "items"));
        const char *next = json_string_value(convert_next_page(page, list->cursor));
        snprintf(after, sizeof after, "%s", next == NULL ? "" : next);
        more = after[0] != '\0';
        json_decref(page);
    }
    return true;
}

static bool add_lists(struct making *making)
{
    bool ok = true;
    for (size_t i = 0; ok && i < sizeof lists / sizeof lists[0]; i++) {
        ok = add_list(making, &lists[i]);
    }
    return ok;
}

/* Adds the events of all lists, and writes the calendar. */
static bool fill(struct making *making, struct buffer *buffer, char *problem)
{
    bool ok = add_lists(making);
    if (ok && !ical_write(&making->ical, buffer)) {
        snprintf(problem, CALENDAR_PROBLEM_BYTES, "there is not enough memory for the calendar");
        ok = false;
    }
    return ok;
}

/* Queries the cluster, and the member if one is given. Returns false if a query failed. The caller
 * releases both objects in any case. */
static bool begin(struct making *making, json_t **cluster, json_t **member)
{
    const struct calendar_source *source = making->source;
    *cluster = source->ask(source->context, "cluster.get", NULL);
    *member =
        *cluster == NULL || making->member == NULL
            ? NULL
            : source->ask(source->context, "member.get", json_pack("{s:s}", "id", making->member));
    making->view = (struct event_view){.cluster = convert_text(*cluster, "cluster"),
                                       .now_ms = convert_u64(*cluster, "time"),
                                       .member = *member};
    return *cluster != NULL && (making->member == NULL || *member != NULL);
}

bool calendar_make(const struct calendar_source *source, const struct calendar_options *options,
                   struct buffer *buffer, size_t *events, char problem[CALENDAR_PROBLEM_BYTES])
{
    struct making making = {.source = source, .member = options->member};
    char name[NAME_BYTES];
    json_t *cluster;
    json_t *member;
    problem[0] = '\0';
    event_init(&making.event);
    bool ok = begin(&making, &cluster, &member);
    if (ok) {
        snprintf(name, sizeof name, "%s%s%s", convert_text(cluster, "name"),
                 options->member == NULL ? "" : ": ",
                 options->member == NULL ? "" : options->member);
        ok = ical_open(&making.ical, name, options->remind_ms, problem) &&
             fill(&making, buffer, problem);
        *events = making.ical.events;
        ical_close(&making.ical);
    }
    event_close(&making.event);
    json_decref(member);
    json_decref(cluster);
    return ok;
}

json_t *calendar_list(const struct calendar_source *source, const char *member_id)
{
    struct making making = {.source = source, .member = member_id, .items = json_array()};
    json_t *cluster = NULL;
    json_t *member = NULL;
    event_init(&making.event);
    bool ok = making.items != NULL && begin(&making, &cluster, &member) && add_lists(&making);
    event_close(&making.event);
    json_decref(member);
    json_decref(cluster);
    if (!ok) {
        json_decref(making.items);
        return NULL;
    }
    return json_pack("{s:o}", "items", making.items);
}
