/* See entry_read.h. */
#include "node/consensus/read/entry_read.h"

struct visiting {
    struct halt *halt;
    struct kv_transaction *transaction;
    log_read_entry visit;
    void *context;
    uint64_t index;
    struct log_entry entry;
    enum conclave_code result; /* result of the last call of `visit` */
};

static enum conclave_code visit_amended(void *context)
{
    struct visiting *visiting = context;
    if (visiting->index <= visiting->halt->amended_index) {
        TRY(amended_load(visiting->transaction, visiting->index, &visiting->entry.data));
    }
    return visiting->visit(visiting->context, visiting->index, &visiting->entry);
}

/* Calls `visit`, and catches its failed assertions here. A jump out of log_read to the caller's
 * guard would leave the log's transaction open. */
static enum conclave_code visit_guarded(void *context, uint64_t index,
                                        const struct log_entry *entry)
{
    struct visiting *visiting = context;
    visiting->index = index;
    visiting->entry = *entry;
    visiting->result = guard_run(visit_amended, visiting, &visiting->halt->assertion);
    return visiting->result;
}

enum conclave_code entry_read(struct replica *replica, struct kv_transaction *transaction,
                              uint64_t first_index, uint64_t last_index, log_read_entry visit,
                              void *context)
{
    struct visiting visiting = {
        .halt = &replica->halt, .transaction = transaction, .visit = visit, .context = context};
    const struct cache_entry *cached =
        first_index == last_index ? cache_get(&replica->cache, first_index) : NULL;
    if (cached != NULL) {
        struct log_entry view = cache_entry_view(cached);
        return visit_guarded(&visiting, first_index, &view);
    }
    enum conclave_code rv =
        log_read(replica->config.log, first_index, last_index, visit_guarded, &visiting);
    replica->halt.log_damaged |= rv == CONCLAVE_CORRUPT && visiting.result != CONCLAVE_CORRUPT;
    return rv;
}
