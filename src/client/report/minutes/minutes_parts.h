/* Shared by the files that make minutes. Only files in this folder include this header. */
#ifndef REPORT_MINUTES_PARTS_H
#define REPORT_MINUTES_PARTS_H

#include "client/answer/source.h"

struct minute_taker {
    struct source *source;
    struct scope *scope;
    struct answer sitting; /* the answer to meeting.sitting */
    const char *zone;
    bool has_failed; /* a query has failed */
    bool is_cut;     /* a list was longer than minutes show */
};

/* Returns at most `most` items of a list, as an array. A list that the node cannot read from its
 * archive counts as cut. */
struct answer minute_taker_list(struct minute_taker *taker, const char *method, const char *cursor,
                                const struct param *params, uint64_t most) MUST_USE;

/* Returns the time of day. A time on another day than the meeting's beginning gets its date. */
const char *minute_taker_time(const struct minute_taker *taker, uint64_t time_ms) MUST_USE;

/* Returns a member's text as a list of its lines that are not empty. Shortens a long text. */
struct answer minute_taker_quote(struct scope *scope, const char *text) MUST_USE;

/* Returns the motions of the sitting, in the order in which they came up. `business` has the items
 * of meeting.business. */
struct answer minute_taker_motions(struct minute_taker *taker, struct answer business) MUST_USE;

#endif
