/* See calendar.h. */
#include "client/calendar/calendar.h"

#include "client/answer/pager.h"
#include "client/calendar/ical.h"
#include "client/words/name.h"

struct making {
    struct source *source;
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
    struct param filter;
    bool (*events[2])(const struct event_view *view, struct answer item, struct event *event);
    uint64_t since_ms; /* only items that have not ended before this time; 0: all */
};

static void add_event(struct making *making, struct scope *scope)
{
    const struct event *event = &making->event;
    if (making->items == NULL) {
        ical_add(&making->ical, event);
        return;
    }
    json_t *item = json_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:b, s:b}", "uid", event->uid, "title",
                             event->summary, "text", event->description, "place", event->place,
                             "at", scope_number(scope, event->begins_ms), "for_ms",
                             scope_number(scope, event->lasts_ms), "busy", event->busy, "cancelled",
                             event->cancelled);
    if (json_array_append_new(making->items, item) != 0) {
        scope_fail(scope);
    }
}

/* Adds the events of a list's items. Returns false if a query failed. */
static bool add_list(struct making *making, const struct list *list)
{
    struct pager items = pager_open(
        making->source, list->cursor, list->method,
        PARAMS(list->filter, param_if(list->since_ms > 0, param_number("since", list->since_ms)),
               param_if(list->since_ms > 0, param_flag("recent", true)),
               param_if(list->member != NULL, param_text(list->member, making->member))));
    pager_foreach (item, &items) {
        for (size_t i = 0; i < 2 && list->events[i] != NULL; i++) {
            if (list->events[i](&making->view, item, &making->event)) {
                add_event(making, item.scope);
            }
        }
    }
    return items.code == CONCLAVE_OK;
}

static bool add_lists(struct making *making)
{
    /* Recently finished tasks are read too, because dropped tasks are shown as cancelled events. */
    uint64_t now_ms = making->view.now_ms;
    uint64_t recent_ms = now_ms > EVENT_SHOWN_MS ? now_ms - EVENT_SHOWN_MS : 1;
    /* `since` compares the time of a cancellation. That is at most a poll's duration before its
     * deadline, but can be any time before a meeting. */
    uint64_t ended_ms = recent_ms > LIMIT_POLL_DURATION_MS ? recent_ms - LIMIT_POLL_DURATION_MS : 0;
    const struct list lists[] = {
        {"meeting.list", "id", NULL, param_number("from", recent_ms), {event_of_meeting}},
        {"poll.list", "id", "member", param_text("state", "open"), {event_of_poll}},
        {"poll.list", "id", "member", param_text("state", "cancelled"), {event_of_poll}, ended_ms},
        {"proposal.list",
         "id",
         NULL,
         param_flag("underway", true),
         {event_of_step, event_of_report}},
        {"task.list", "place", "owner", param_flag("unfinished", true), {event_of_task}},
        {"task.list", "place", "owner", param_number("finished_since", recent_ms), {event_of_task}},
    };
    bool ok = true;
    for (size_t i = 0; ok && i < sizeof lists / sizeof lists[0]; i++) {
        ok = add_list(making, &lists[i]);
    }
    return ok;
}

/* Queries the cluster, and the member if one is given. Returns the answer of cluster.get, which is
 * missing if a query failed. */
static struct answer begin(struct making *making)
{
    struct answer cluster = source_ask(making->source, "cluster.get");
    making->view = (struct event_view){.cluster = answer_text(cluster, "cluster"),
                                       .now_ms = answer_u64(cluster, "time")};
    if (cluster.json == NULL || making->member == NULL) {
        return cluster;
    }
    making->view.member =
        source_ask(making->source, "member.get", PARAMS(param_text("id", making->member)));
    return making->view.member.json == NULL ? making->view.member : cluster;
}

const char *calendar_make(struct source *source, const struct calendar_options *options,
                          struct buffer *buffer, size_t *events)
{
    struct making making = {.source = source, .member = options->member};
    struct answer cluster = begin(&making);
    if (cluster.json == NULL) {
        return "";
    }
    words_begin_document(source->scope, source);
    making.view.site = options->site;
    const char *name = answer_text(cluster, "name");
    if (options->member != NULL) {
        name = scope_format(source->scope, "%s: %s", name,
                            words_name(source->scope, WORDS_MEMBER, options->member));
    }
    const char *problem = ical_open(&making.ical, source->scope, name, options->remind_ms);
    if (problem == NULL && !add_lists(&making)) {
        problem = "";
    }
    if (problem == NULL && (source->scope->failed || !ical_write(&making.ical, buffer))) {
        problem = "there is not enough memory for the calendar";
    }
    *events = making.ical.events;
    ical_close(&making.ical);
    return problem;
}

struct answer calendar_list(struct source *source, const char *member)
{
    struct answer list = answer_own(source->scope, json_pack("{s:[]}", "items"));
    struct making making = {
        .source = source, .member = member, .items = answer_at(list, "items").json};
    bool ok = list.json != NULL && begin(&making).json != NULL && add_lists(&making);
    return ok && !source->scope->failed ? list : answer_borrow(source->scope, NULL);
}
