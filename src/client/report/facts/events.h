/* Reads the events of a time span with a pager. Unlike in other lists, a page of event.list begins
 * at a log index and a position instead of after an item. */
#ifndef REPORT_EVENTS_H
#define REPORT_EVENTS_H

#include "client/answer/pager.h"

struct events {
    struct pager pager;
    uint64_t until_ms;
};

/* Prepares to read the events from the log time `since_ms` to `until_ms`. The pages may have other
 * events too. */
struct events events_open(struct source *source, struct scope *scope, uint64_t since_ms,
                          uint64_t until_ms) MUST_USE;

/* Reads the next page into `pager.page`. Returns as pager_next does. */
bool events_next(struct events *events) MUST_USE;

#endif
