/* Sorts a list in the order `recent`, the open and the newest items first, for clusters that do not
 * have this order (state machine versions 2 and 3).
 *
 * For each page of the result the whole list is read, and only the items that sort first are kept.
 * So memory stays constant, and a short list needs one pass. */
#ifndef CONCLAVE_RECENT_H
#define CONCLAVE_RECENT_H

#include <conclave/limits.h>

#include "client/answer/pager.h"

/* The sort key of an item, as in governance/state/recent.h. */
struct recent_rank {
    bool ended;
    uint64_t time_ms; /* later times come first; --since applies to it */
    uint64_t number;  /* higher numbers come first; then the field `id` decides */
};

typedef struct recent_rank recent_rank_of(struct answer item);

/* The caller sets the first four members, and leaves the others zero. */
struct recent_sorter {
    struct pager *pager;
    recent_rank_of *rank;
    uint64_t since_ms;
    uint64_t wanted; /* the most items that are still to be returned, or PAGER_ALL */
    bool is_last;    /* no page follows the one that was returned */
    /* The last item that was returned. */
    struct recent_rank after;
    char after_id[2u * LIMIT_ID_BYTES + 2u]; /* "": none */
};

/* Returns the next page {index, items, more}. It is missing at the end and after a failure, which
 * sets the code of the pager or `failed` of the scope. */
struct answer recent_next_page(struct recent_sorter *sorter, struct scope *scope) MUST_USE;

#endif
