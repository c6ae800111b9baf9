/* The query for stored events. See schema.h. */
#ifndef SCHEMA_EVENT_H
#define SCHEMA_EVENT_H

#include "common/schema/schema.h"

#define EVENT_LIST(F) \
    F(from, INDEX, OPTIONAL, 1, UINT64_MAX, "The log entry whose events come first") \
    F(to, INDEX, OPTIONAL, 1, UINT64_MAX, "The log entry whose events come last") \
    F(since, TIME, OPTIONAL, 0, 0, "Start with the events of this log time instead") \
    F(until, TIME, OPTIONAL, 0, 0, "End before the events of this log time") \
    F(position, NUMBER, OPTIONAL, 0, 0, "The first event in that entry") \
    F(limit, NUMBER, OPTIONAL, 1, LIMIT_PAGE_ITEMS, "The maximum number of items")

#define EVENT_QUERIES(Q) \
    Q(event_list, EVENT_LIST, "event.list", .path = "log/events", \
      .details = "Needs `from` or `since`. `not_found` if the [events](#events) of `from` are " \
                 "not stored; the message names the first index whose events are. An earlier " \
                 "`since` begins with the first stored events. If log time was set back, `since` " \
                 "and `until` include some events outside of their period.", \
      .example = "{'from': 1}")

EVENT_QUERIES(SCHEMA_PARAMS)

#endif
