/* Reports about a period, such as a week, made from the cluster's log.
 *
 * A report is one JSON object, which report_make makes from answers to queries. The other functions
 * write it as text, Markdown or HTML, so all formats have the same contents. The same log and the
 * same period in the same time zone give the same report, byte for byte, because nothing in it
 * depends on the clock.
 *
 * docs/guides/REPORTS.md describes the object. Texts of users in it are not escaped.
 */
#ifndef REPORT_REPORT_H
#define REPORT_REPORT_H

#include <jansson.h>

#include "common/base/buffer.h"

/* 2 January 1971 in UTC, when 1970 has ended in all time zones. */
#define REPORT_EARLIEST_MS UINT64_C(31622400000)

struct report_period {
    const char *name;  /* "day", "week", "month", "quarter", "all" or "" */
    uint64_t since_ms; /* a time before REPORT_EARLIEST_MS means the beginning of the log */
    uint64_t until_ms; /* the first moment after the period */
    /* The reader's time zone (timezone.h), by whose days the report is labelled and divided. NULL:
     * UTC, with the activity in equal parts. */
    const char *zone;
};

/* Sends queries to the cluster. `ask` takes the reference to `params`, which may be NULL. It
 * returns the answer as a new reference. On failure it reports the error and returns NULL. */
struct report_source {
    void *context;
    json_t *(*ask)(void *context, const char *method, json_t *params);
    /* Returns whether the last query failed only because the node cannot read an archive file with
     * old log entries. `ask` does not report this failure. NULL: always false. */
    bool (*is_archived)(void *context);
};

/* Makes the report. Returns a new reference, or NULL if a query failed or there is no memory. */
json_t *report_make(const struct report_source *source, const struct report_period *period)
    MUST_USE;

/* Append the report in another format to `buffer`. If memory runs out, the status of `buffer` is an
 * error. The HTML is one page that contains its styles and SVG charts, so it needs no network. */
void report_write_text(const json_t *report, struct buffer *buffer);
void report_write_markdown(const json_t *report, struct buffer *buffer);
void report_write_html(const json_t *report, struct buffer *buffer);

#endif
