/* Reports about a period, such as a week, made from the cluster's log.
 *
 * A report is one JSON object, which report_make makes from answers to queries. The other functions
 * write it as text, Markdown or HTML, so all formats have the same contents. The same log and the
 * same struct report_period give the same report, byte for byte, because nothing reads a clock.
 *
 * common/schema/answers/reports.c describes the object. Texts of users in it are not escaped.
 * Its arrays `decided`, `people`, `silent`, `rationales.copies`, `insight.majority.items`,
 * `process.lines` and `process.acts` are long lists (client/answer/long_list.h).
 */
#ifndef REPORT_REPORT_H
#define REPORT_REPORT_H

#include "client/answer/source.h"

/* 2 January 1971 in UTC, when 1970 has ended in all time zones. */
#define REPORT_EARLIEST_MS UINT64_C(31622400000)

/* What to do if `failed` is set, because large reports also need a temporary file (spill.h). */
#define REPORT_SPACE_HINT "free memory, or set TMPDIR to a directory with more free space"

struct report_period {
    const char *name;  /* "day", "week", "month", "quarter", "all" or "" */
    uint64_t since_ms; /* a time before REPORT_EARLIEST_MS means the beginning of the log */
    uint64_t until_ms; /* the first moment after the period */
    /* The reader's time zone (timezone.h), by whose days the report is labelled and divided. NULL:
     * UTC, with the activity in equal parts. */
    const char *zone;
    uint64_t now_ms; /* the present, which decides what is late; 0: the end of the log */
};

/* Makes the report, in the scope of the source. Leaves out what the node cannot read from its
 * archive. Returns a missing answer if a query failed, which the source has reported, or if memory
 * ran out, which sets `failed` in the scope. */
struct answer report_make(struct source *source, const struct report_period *period) MUST_USE;

/* Append the report in another format to `buffer`. If memory runs out, the status of `buffer` is an
 * error. The HTML is one page that contains its styles and SVG charts, so it needs no network. */
void report_write_text(struct answer report, struct buffer *buffer);
void report_write_markdown(struct answer report, struct buffer *buffer);
void report_write_html(struct answer report, struct buffer *buffer);

#endif
