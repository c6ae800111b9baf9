/* Exports the meetings and deadlines of a cluster as an iCalendar file. The output depends only on
 * the log, so the same log always gives the same bytes. */
#ifndef CALENDAR_CALENDAR_H
#define CALENDAR_CALENDAR_H

#include "client/answer/source.h"

struct calendar_options {
    const char *member; /* only events that concern this member; NULL: all events */
    const char *site;   /* events link to the pages there; NULL or "": they have commands */
    uint64_t remind_ms; /* how long before each event to remind; 0: no reminders */
};

/* Appends the calendar to `buffer`, and sets `events` to the number of its events. Returns NULL on
 * success. Otherwise returns the reason, or "" if `source` has already reported it. */
const char *calendar_make(struct source *source, const struct calendar_options *options,
                          struct buffer *buffer, size_t *events) MUST_USE;

/* Returns the events of the calendar as {items: [{uid, title, text, place, at, for_ms, busy,
 * cancelled}]}, which are missing if a query failed. `member` is as in calendar_options. */
struct answer calendar_list(struct source *source, const char *member) MUST_USE;

#endif
