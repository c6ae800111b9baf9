/* Reads lists from the source of a report. */
#ifndef REPORT_SOURCE_H
#define REPORT_SOURCE_H

#include "client/report/report.h"

/* Takes an item of a list. Returns false after an error, which ends the list. */
typedef bool source_item(void *context, json_t *item);

/* Reads all pages of a list query, and passes each item to `item`. Takes the reference to `params`.
 * The next page begins after the field `cursor` of the last item. Returns false if a query or
 * `item` failed, or there is no memory. */
bool source_list(const struct report_source *source, const char *method, json_t *params,
                 const char *cursor, source_item *item, void *context) MUST_USE;

/* Passes all events from the log time `since_ms` to `until_ms` to `item`, and possibly others. Sets
 * `stored_ms` to the log time since which events are stored, or to 0 if all are. */
bool source_events(const struct report_source *source, uint64_t since_ms, uint64_t until_ms,
                   uint64_t *stored_ms, source_item *item, void *context) MUST_USE;

/* Appends an item to the array `context`. */
bool source_append(void *context, json_t *item) MUST_USE;

/* Adds an item to the object `context`, by its id. */
bool source_add_by_id(void *context, json_t *item) MUST_USE;

/* Returns whether the last query failed only because its data was archived. */
bool source_is_archived(const struct report_source *source);

#endif
