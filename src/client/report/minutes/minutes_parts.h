/* Shared by the files that make minutes. Only files in this folder include this header. */
#ifndef REPORT_MINUTES_PARTS_H
#define REPORT_MINUTES_PARTS_H

#include "client/answer/source.h"

struct minute_taker {
    struct source *source;
    struct scope *scope;
    struct answer sitting; /* the answer to meeting.sitting */
    struct answer polls;   /* the ids of those that were read for the minutes so far */
    const char *zone;
    /* If a step began after the meeting's time: when its last step began or its last vote ended. */
    uint64_t overtime_ms;
    bool has_failed; /* a query has failed */
    bool is_cut;     /* the minutes omit something, because of a limit or archiving */
};

/* Returns at most `most` items of a list, as an array. Sets `is_cut` if the list is longer, or if
 * the node cannot read it from its archive. */
struct answer minute_taker_list(struct minute_taker *taker, const char *method, const char *cursor,
                                const struct param *params, uint64_t most) MUST_USE;

/* Returns the time of day, with the date if the meeting began on another day. */
const char *minute_taker_time(const struct minute_taker *taker, uint64_t time_ms) MUST_USE;

/* Returns the end of the sitting, with its overtime. */
uint64_t minute_taker_end_ms(const struct minute_taker *taker) MUST_USE;

/* Returns the lines of a member's text, without the blank lines. Shortens a long text. */
struct answer minute_taker_quote(struct scope *scope, const char *text) MUST_USE;

/* Appends an entry with a time, a sentence and a quoted text. Returns its empty list of details. */
struct answer minute_taker_entry(const struct minute_taker *taker, struct answer entries,
                                 uint64_t time_ms, const char *text, const char *quoted);

/* Returns the motions of the sitting, in the order in which they came up. `business` has the items
 * of meeting.business. */
struct answer minute_taker_motions(struct minute_taker *taker, struct answer business) MUST_USE;

/* Appends an entry for each question of the poll that this event has opened, if it is a straw poll
 * of those who meet. */
void minute_taker_straw_poll(struct minute_taker *taker, struct answer entries,
                             struct answer event);

/* Returns entries for the binding votes of those who meet that were open during the sitting. Call
 * it after minute_taker_motions, whose votes it leaves out. */
struct answer minute_taker_other_votes(struct minute_taker *taker) MUST_USE;

#endif
