/* See underway.h. */
#include "governance/query/proposal/underway.h"

#include "common/base/slice_order.h"

#define STAGES  3u
#define INDEXES (STAGES + 1u) /* one index for each undecided stage, and RUN_OPEN */

static const enum proposal_stage undecided[STAGES] = {PROPOSAL_SUBMITTED, PROPOSAL_VOTING,
                                                      PROPOSAL_REVISION};

enum conclave_code underway_is(struct kv_transaction *transaction, const struct proposal *proposal,
                               bool *underway)
{
    struct key key;
    for (size_t i = 0; i < STAGES; i++) {
        if (proposal->stage == undecided[i]) {
            *underway = true;
            return CONCLAVE_OK;
        }
    }
    key_of_id(&key, KEY_RUN_OPEN, proposal->id);
    return store_has(transaction, &key, underway);
}

/* Merges the indexes, which are sorted by id. A proposal can be in two of them. */
struct merge {
    struct scan scans[INDEXES];
    struct slice ids[INDEXES]; /* the next id of each scan; empty at its end */
};

static enum conclave_code advance(const struct query *query, struct merge *merge, size_t i)
{
    merge->ids[i] = slice_of("", 0);
    enum conclave_code code = scan_next(query->transaction, &merge->scans[i], &merge->ids[i], NULL);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code merge_begin(const struct query *query, struct slice after,
                                      struct merge *merge)
{
    for (size_t i = 0; i < INDEXES; i++) {
        struct key prefix;
        key_begin(&prefix, i < STAGES ? KEY_PROPOSAL_STAGE : KEY_RUN_OPEN);
        if (i < STAGES) {
            key_u8(&prefix, (uint8_t)undecided[i]);
        }
        scan_begin(&merge->scans[i], &prefix);
        TRY(query_scan_after(query, &merge->scans[i], after));
        TRY(advance(query, merge, i));
    }
    return CONCLAVE_OK;
}

/* Sets `id` to the next id, which points into the store. It is empty at the end. */
static enum conclave_code merge_next(const struct query *query, struct merge *merge,
                                     struct slice *id)
{
    *id = slice_of("", 0);
    for (size_t i = 0; i < INDEXES; i++) {
        if (merge->ids[i].size > 0 && (id->size == 0 || slice_compare(merge->ids[i], *id) < 0)) {
            *id = merge->ids[i];
        }
    }
    for (size_t i = 0; id->size > 0 && i < INDEXES; i++) {
        if (slice_equal(merge->ids[i], *id)) {
            TRY(advance(query, merge, i));
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code fill_page(const struct query *query, struct merge *merge,
                                    query_write_item *write, void *context, struct page *page)
{
    uint32_t omitted = 0;
    struct slice id;
    enum conclave_code code;
    while ((code = merge_next(query, merge, &id)) == CONCLAVE_OK && id.size > 0) {
        buffer_clear(&page->item);
        code = write(query, context, id, slice_of("", 0), &page->item);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        bool is_omitted = page->item.size == 0 && page->item.status == CONCLAVE_OK;
        if (is_omitted ? ++omitted == LIMIT_PAGE_ITEMS
                       : page->count == page->limit || !page_claim_item(page)) {
            page->more = true;
            page->next = is_omitted ? id : page->next;
            return CONCLAVE_OK;
        }
    }
    return code;
}

enum conclave_code underway_answer(const struct query *query, struct slice after, uint64_t limit,
                                   query_write_item *write, void *context)
{
    struct merge merge;
    struct page page;
    TRY(merge_begin(query, after, &merge));
    page_open(&page, limit);
    enum conclave_code code = fill_page(query, &merge, write, context, &page);
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code;
}
