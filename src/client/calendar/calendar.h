/* Exports the meetings and deadlines of a cluster as an iCalendar file. The output depends only on
 * the log, so the same log always gives the same bytes. */
#ifndef CALENDAR_CALENDAR_H
#define CALENDAR_CALENDAR_H

#include <jansson.h>

#include "common/base/buffer.h"

#define CALENDAR_PROBLEM_BYTES 320u

/* Sends queries to the cluster. `ask` takes the reference to `params`. It returns the answer as a
 * new reference. On failure it reports the error and returns NULL. */
struct calendar_source {
    void *context;
    json_t *(*ask)(void *context, const char *method, json_t *params);
};

struct calendar_options {
    const char *member; /* only events that concern this member; NULL: all events */
    uint64_t remind_ms; /* how long before each event to remind; 0: no reminders */
};

/* Appends the calendar to `buffer`, and sets `events` to the number of its events. On failure
 * returns false with the reason in `problem`, or with "" if `source` has already reported it. */
bool calendar_make(const struct calendar_source *source, const struct calendar_options *options,
                   struct buffer *buffer, size_t *events, char problem[CALENDAR_PROBLEM_BYTES])
    MUST_USE;

/* Returns the events of the calendar as {items: [{uid, title, text, place, at, for_ms, busy,
 * cancelled}]}, or NULL if a query failed. `member` is as in calendar_options. */
json_t *calendar_list(const struct calendar_source *source, const char *member) MUST_USE;

#endif
