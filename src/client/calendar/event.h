/* Converts answers of the cluster to calendar events: meetings, closing times of polls, deadlines
 * of tasks and of the steps of proposals, and reports that are due.
 *
 * These functions are pure. They return false if the object needs no event, because it is finished
 * or has no deadline. Meetings and cancelled events are left out after a month.
 *
 * A deadline becomes an event of some minutes that begins at the deadline. This is because calendar
 * programs ignore tasks (VTODO) in subscribed calendars, and hide events without a length. The
 * summary of a cancelled event begins with "Cancelled", because some programs show cancelled events
 * like others.
 */
#ifndef CALENDAR_EVENT_H
#define CALENDAR_EVENT_H

#include <conclave/limits.h>

#include "client/answer/answer.h"
#include "client/calendar/zone.h"

/* How long past meetings and cancelled events stay in the calendar. */
#define EVENT_SHOWN_MS (30u * UINT64_C(86400000))

/* An occurrence that is cancelled or moved. */
struct event_exception {
    uint64_t regular_ms; /* when it would regularly begin; a local time if the event has a zone */
    uint64_t moved_ms;   /* when it begins instead; 0: it is cancelled */
    const char *reason;
};

/* A calendar event. Its texts belong to the scope of the cluster's answer. They may contain control
 * characters of users, which ical_add removes. */
struct event {
    const char *uid; /* stays the same when the event changes */
    const char *summary;
    const char *description;
    const char *url;   /* of its page; NULL if there is none */
    const char *place; /* "" if there is none */
    uint64_t begins_ms;
    uint64_t lasts_ms; /* duration of the event, at least a second */
    const char *rule;  /* how it repeats (RFC 5545, 3.3.10); NULL if it does not */
    /* If true, the event repeats in the local time of `zone`, from `local_ms` on; else in UTC. */
    bool has_zone;
    struct zone zone;
    uint64_t local_ms;
    size_t exception_count;
    struct event_exception exceptions[LIMIT_MEETING_EXCEPTIONS];
    uint64_t sequence; /* number of changes (SEQUENCE in RFC 5545) */
    uint64_t changed_ms;
    bool busy; /* blocks this time in the calendar, as a meeting does */
    bool cancelled;
};

/* The context of a conversion. */
struct event_view {
    const char *cluster;  /* the cluster's id */
    const char *site;     /* see struct calendar_options */
    uint64_t now_ms;      /* log time, so that the same log gives the same calendar */
    struct answer member; /* answer to member.get: only events for this member; missing: all */
};

/* Convert an item of meeting.list, poll.list or task.list. */
bool event_of_meeting(const struct event_view *view, struct answer meeting, struct event *event);
bool event_of_poll(const struct event_view *view, struct answer poll, struct event *event);
bool event_of_task(const struct event_view *view, struct answer task, struct event *event);

/* Convert an item of proposal.list. event_of_step makes an event for the deadline of the current
 * step, and event_of_report makes one for the next report. Votes get no event here, because their
 * polls have one. */
bool event_of_step(const struct event_view *view, struct answer proposal, struct event *event);
bool event_of_report(const struct event_view *view, struct answer proposal, struct event *event);

#endif
