/* Reads a list from the cluster one page at a time, so that memory does not grow with the list.
 * This is the iterator over pages of all front ends:
 *
 *     struct pager polls = pager_open(source, "id", "poll.list", PARAMS(...));
 *     pager_foreach (poll, &polls) {
 *         ...
 *     }
 *     return polls.code == CONCLAVE_OK;
 *
 * Each page has a scope of its own, so an item and its texts are valid only until the next page.
 * answer_keep keeps an item for longer. There is nothing to close, and the caller may stop early.
 * Each page is a query of its own, so a later page can reflect a later log index. */
#ifndef ANSWER_PAGER_H
#define ANSWER_PAGER_H

#include "client/answer/source.h"

#define PAGER_ALL UINT64_MAX

struct pager {
    /* The caller may change these fields before a page is read. */
    const char *after; /* where the next page begins; NULL: at the start of the list */
    uint64_t wanted;   /* how many more items to read at most, or PAGER_ALL */
    /* most items in the next page; reset to LIMIT_PAGE_ITEMS after each page */
    uint64_t page_items;
    /* the query's params, without `after` and `limit`; NULL if memory ran out */
    struct body *params;
    struct param start; /* a param that only the first page has, such as `since` of event.list */
    bool is_last;       /* no page follows the current one */

    struct answer page;      /* the current page, with its `items` */
    size_t next_item;        /* index in `page` of the item that pager_next_item returns next */
    enum conclave_code code; /* the reason why the list ended early, or OK */

    struct source *source;
    struct source_query query;
    const char *cursor;
    /* For events and log entries: the log index, and the position within that entry, at which the
     * next page begins. 0: at the start of the list. */
    uint64_t from, position;
};

/* Prepares to read a list. `cursor` names the field of a page's last item whose value is sent as
 * `after` for the next page. If a page has a log index and a position in `next`, as in event.list,
 * the next page begins there instead. `cursor` is NULL for log.read, whose items are numbered
 * without gaps (pager_seek).
 *
 * The other arguments are those of source_ask. Copies the params. With `.packed`, the caller uses
 * pager_next instead of pager_next_item. */
#define pager_open(source_, cursor_, ...) \
    pager_begin(source_, cursor_, &(struct source_query){.method = __VA_ARGS__})

struct pager pager_begin(struct source *source, const char *cursor,
                         const struct source_query *query) MUST_USE;

/* Releases the current page, and reads the next one, which may be empty. Returns false at the end
 * of the list, and after a failure. */
bool pager_next(struct pager *pager) MUST_USE;

/* Sets `item` to the next item, and reads a page if necessary. Returns false at the end of the
 * list, and after a failure. */
bool pager_next_item(struct pager *pager, struct answer *item) MUST_USE;

#define pager_foreach(item_, pager_) for (struct answer item_; pager_next_item(pager_, &item_);)

/* Makes the next page of log.read begin at the log index `from`, also after the end of the list. */
void pager_seek(struct pager *pager, uint64_t from);

/* Returns whether the param `after` of a query is a number instead of a text. */
bool pager_is_numbered(const char *method);

#endif
