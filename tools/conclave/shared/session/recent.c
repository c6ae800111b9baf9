/* See recent.h. */
#include "shared/session/recent.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SORTED_ITEMS 500u /* the most items in one page of the result */

struct candidate {
    struct recent_rank rank;
    const char *id;
    json_t *item;
};

/* The items that sort first among those read so far. There is room for twice as many as are wanted,
 * so that sorting is rarely needed. */
struct selection {
    struct candidate candidates[2u * SORTED_ITEMS];
    size_t count;
    size_t wanted;
    bool more; /* an item was dropped, so another page follows */
};

static int compare(const void *left, const void *right)
{
    const struct candidate *a = left;
    const struct candidate *b = right;
    if (a->rank.ended != b->rank.ended) {
        return a->rank.ended ? 1 : -1;
    }
    if (a->rank.time_ms != b->rank.time_ms) {
        return a->rank.time_ms > b->rank.time_ms ? -1 : 1;
    }
    if (a->rank.number != b->rank.number) {
        return a->rank.number > b->rank.number ? -1 : 1;
    }
    return strcmp(a->id, b->id);
}

static void keep_best(struct selection *selection, size_t most)
{
    qsort(selection->candidates, selection->count, sizeof selection->candidates[0], compare);
    while (selection->count > most) {
        json_decref(selection->candidates[--selection->count].item);
        selection->more = true;
    }
}

static void consider(const struct recent_sorter *sorter, struct selection *selection,
                     struct answer item)
{
    const struct candidate after = {sorter->after, sorter->after_id, NULL};
    const struct candidate candidate = {sorter->rank(item), answer_text(item, "id"), item.json};
    if (candidate.rank.time_ms < sorter->since_ms ||
        (after.id[0] != '\0' && compare(&candidate, &after) <= 0)) {
        return;
    }
    if (selection->count == 2 * selection->wanted) {
        keep_best(selection, selection->wanted);
    }
    (void)json_incref(item.json);
    selection->candidates[selection->count++] = candidate;
}

/* Reads the whole list. Returns false if it was not read to its end. */
static bool select_best(const struct recent_sorter *sorter, struct selection *selection)
{
    pager_rewind(sorter->pager);
    pager_foreach (item, sorter->pager) {
        consider(sorter, selection, item);
    }
    keep_best(selection, selection->wanted);
    return sorter->pager->is_last && sorter->pager->code == CONCLAVE_OK;
}

/* Returns the selected items as a page, or NULL if memory runs out. Moves the sorter's cursor past
 * them. */
static json_t *make_page(struct recent_sorter *sorter, const struct selection *selection)
{
    json_t *index = answer_at(sorter->pager->page, "index").json;
    json_t *items = json_array();
    for (size_t i = 0; i < selection->count; i++) {
        const struct candidate *candidate = &selection->candidates[i];
        if (json_array_append(items, candidate->item) != 0) {
            json_decref(items);
            return NULL;
        }
        sorter->after = candidate->rank;
        (void)snprintf(sorter->after_id, sizeof sorter->after_id, "%s", candidate->id);
    }
    sorter->wanted -= sorter->wanted == PAGER_ALL ? 0 : selection->count;
    sorter->is_last = !selection->more || sorter->wanted == 0;
    return json_pack("{s:O, s:o, s:b}", "index", index, "items", items, "more", selection->more);
}

struct answer recent_next_page(struct recent_sorter *sorter, struct scope *scope)
{
    ASSERT(sorter != NULL && sorter->rank != NULL);
    struct answer page = answer_borrow(scope, NULL);
    struct selection selection = {.wanted = sorter->wanted < SORTED_ITEMS ? sorter->wanted
                                                                          : SORTED_ITEMS};
    if (!sorter->is_last && select_best(sorter, &selection)) {
        page = answer_own(scope, make_page(sorter, &selection));
    }
    keep_best(&selection, 0);
    return page;
}
