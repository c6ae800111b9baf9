/* Writes events as iCalendar (RFC 5545) with libical, which is loaded when it is first needed.
 *
 * The calendar has no METHOD, because it is not an invitation. Therefore DTSTAMP is the time of the
 * last change, like LAST-MODIFIED, and the output depends only on the events.
 *
 * A meeting that repeats in a time zone has local times with a TZID, and the calendar has that zone
 * as a VTIMEZONE. A cancelled occurrence is an EXDATE, and a moved one is another VEVENT with a
 * RECURRENCE-ID. All other times are in UTC.
 *
 * In texts of users, control characters become spaces. Only descriptions keep their line feeds.
 * libical escapes and folds the texts.
 */
#ifndef CALENDAR_ICAL_H
#define CALENDAR_ICAL_H

#include "client/calendar/event.h"

struct ical {
    void *calendar; /* libical's icalcomponent for the calendar, without the events */
    /* The events as text, which needs a tenth of the memory of libical's components. */
    struct buffer event_lines;
    struct buffer zones; /* array of struct zone: the time zones that the events use */
    struct buffer text;
    struct scope texts; /* cleared after each event and each zone */
    uint64_t remind_ms;
    size_t events;
    bool failed; /* memory ran out */
};

/* Begins a calendar with a display name. `remind_ms` is how long before each event a calendar
 * program should remind its user; 0: no reminders. Returns NULL, or the reason for a failure. The
 * caller must call ical_close in any case. */
const char *ical_open(struct ical *ical, struct scope *scope, const char *name, uint64_t remind_ms)
    MUST_USE;

/* Adds an event. Ignores events after the year 9999, because iCalendar has only four digits for the
 * year. */
void ical_add(struct ical *ical, const struct event *event);

/* Appends the calendar to `buffer`. Returns false if memory ran out, now or while events were
 * added. */
bool ical_write(struct ical *ical, struct buffer *buffer) MUST_USE;

void ical_close(struct ical *ical);

#endif
