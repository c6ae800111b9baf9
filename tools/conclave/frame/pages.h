/* Reads a list from the cluster, one page at a time, so that memory does not grow with the list.
 *
 *     struct pages pages;
 *     pages_open(&pages, cli, "poll.list", "id", &params);
 *     while (pages_next(&pages)) {
 *         ... pages.items ...
 *     }
 *     return pages_close(&pages);
 *
 * Each page is a query of its own, so a later page can reflect a later log index. */
#ifndef CONCLAVE_PAGES_H
#define CONCLAVE_PAGES_H

#include "frame/session.h"

#define PAGES_ALL UINT64_MAX

struct pages {
    struct cli *cli;
    const char *method;
    const char *cursor; /* the field of the last item after which the next page begins */
    struct body params;
    json_t *after;       /* where the next page begins; NULL: at the start of the list */
    uint64_t wanted;     /* the most items that are still to be read; the caller may change it */
    uint64_t page_items; /* the most items of the next page; LIMIT_PAGE_ITEMS after each page */
    json_t *page;        /* the current answer, valid until the next call */
    json_t *items;       /* its items */
    bool is_last;        /* no page follows the current one */
    int status;          /* 0, or the exit status of a failure, which was already reported */
};

/* Prepares to read all items of a list query. Takes the params (NULL: none). */
void pages_open(struct pages *pages, struct cli *cli, const char *method, const char *cursor,
                struct body *params);

/* Restricts the list by the options --after and --limit. Reports wrong values, and sets
 * `status`. */
void pages_take_options(struct pages *pages);

/* Flushes the command's output, frees the current page, and reads the next one, which may be empty.
 * Returns false after the last page, after a failure, and if the output cannot be written. */
bool pages_next(struct pages *pages) MUST_USE;

/* Starts again with the first item, and with all items wanted. */
void pages_rewind(struct pages *pages);

/* Returns 0 or the exit status. */
int pages_close(struct pages *pages) MUST_USE;

#endif
