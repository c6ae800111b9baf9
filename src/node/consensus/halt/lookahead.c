/* See lookahead.h. */
#include "node/consensus/halt/lookahead.h"

#include "common/base/logger.h"
#include "node/consensus/membership/lost_log.h"
#include "governance/set_aside.h"

/* Limits of one call of lookahead_run, so that other events do not wait long. */
#define SCAN_ENTRIES 16384u
#define SCAN_BYTES   (32u * 1024u * 1024u)

struct scanning {
    struct warrants *warrants;
    uint64_t index; /* last entry scanned */
    size_t bytes;
};

/* Returns TOO_LARGE to end the scan at its limit. */
static enum conclave_code scan_entry(void *context, uint64_t index, const struct log_entry *entry)
{
    struct scanning *scanning = context;
    ASSERT(index == scanning->index + 1); /* no entry is skipped */
    TRY(warrants_find(scanning->warrants, index, entry));
    scanning->index = index;
    scanning->bytes += entry->data.size;
    return scanning->bytes < SCAN_BYTES ? CONCLAVE_OK : CONCLAVE_TOO_LARGE;
}

static enum conclave_code scan(const struct replica *replica, struct scanning *scanning,
                               uint64_t last_index)
{
    enum conclave_code rv = CONCLAVE_OK;
    if (last_index > scanning->index + SCAN_ENTRIES) {
        last_index = scanning->index + SCAN_ENTRIES;
    }
    if (scanning->index < last_index && scanning->index + 1 < replica->cache.first_index) {
        uint64_t uncached = replica->cache.first_index - 1;
        rv = log_read(replica->config.log, scanning->index + 1,
                      uncached < last_index ? uncached : last_index, scan_entry, scanning);
    }
    while (rv == CONCLAVE_OK && scanning->index < last_index) {
        const struct cache_entry *entry = cache_get(&replica->cache, scanning->index + 1);
        ASSERT(entry != NULL);
        struct log_entry view = cache_entry_view(entry);
        rv = scan_entry(scanning, scanning->index + 1, &view);
    }
    return rv == CONCLAVE_TOO_LARGE ? CONCLAVE_OK : rv;
}

/* Acts on a new warrant. */
static void handle_warrant(struct replica *replica, uint64_t entry, struct part part)
{
    if (entry == replica->halt.at.place.entry) {
        halt_resume(replica);
    }
    if (entry > replica->state.applied_index) {
        return;
    }
    struct kv_transaction *transaction;
    bool done = false;
    enum conclave_code rv = kv_begin(replica->config.kv, false, &transaction);
    if (rv == CONCLAVE_OK) {
        rv = set_aside_done(transaction, entry, part, &done);
        kv_abort(transaction);
    }
    if (rv != CONCLAVE_OK) {
        replica_fail(replica, rv, "cannot read which parts were set aside");
    } else if (!done) { /* only the state before the entry can show whether the warrant is valid */
        LOG_WARN(
            "a part of an entry that this node has applied was set aside: rebuilding the state",
            FIELD_U64("entry", entry));
        halt_rebuild(replica, entry);
    }
}

enum conclave_code lookahead_run(struct replica *replica, uint64_t last_index)
{
    struct halt *halt = &replica->halt;
    struct scanning scanning = {.warrants = &halt->warrants, .index = halt->scanned_index};
    size_t known = halt->warrants.count;
    enum conclave_code rv = scan(replica, &scanning, last_index);
    halt->scanned_index = scanning.index;
    /* handle_warrant may start a rebuild, which empties the list and restarts the scan. */
    for (size_t i = known; i < halt->warrants.count && phase_allows(replica, PHASE_STEPS); i++) {
        handle_warrant(replica, halt->warrants.items[i].entry, halt->warrants.items[i].part);
    }
    return halt->scanned_index == scanning.index ? rv : CONCLAVE_OK;
}

bool lookahead_has_valid(struct replica *replica, uint64_t entry, struct part part)
{
    const struct warrants *warrants = &replica->halt.warrants;
    struct kv_transaction *transaction;
    ASSERT(entry == replica->state.applied_index + 1);
    enum conclave_code rv = kv_begin(replica->config.kv, false, &transaction);
    if (rv == CONCLAVE_OK) {
        rv = CONCLAVE_NOT_FOUND;
        for (size_t i = 0; rv == CONCLAVE_NOT_FOUND && i < warrants->count; i++) {
            const struct found_warrant *found = &warrants->items[i];
            struct warrant warrant;
            if (found->entry == entry && part_equal(found->part, part)) {
                rv = set_aside_check(transaction, slice_of(found->bytes, found->size), &warrant);
            }
        }
        kv_abort(transaction);
    }
    if (rv != CONCLAVE_OK && rv != CONCLAVE_NOT_FOUND) {
        replica_fail(replica, rv, "cannot check a warrant");
    }
    return rv == CONCLAVE_OK;
}

bool lookahead_expects(const struct replica *replica)
{
    if (lost_log_withholds_vote(replica)) {
        return true; /* the entries that this node has lost may contain a warrant */
    }
    struct warrants warrants = {0};
    struct scanning scanning = {.warrants = &warrants, .index = replica->halt.scanned_index};
    uint64_t last_index = cache_next_index(&replica->cache) - 1;
    enum conclave_code rv = scan(replica, &scanning, last_index);
    bool expects = warrants.count > 0 || rv != CONCLAVE_OK || scanning.index < last_index;
    warrants_close(&warrants);
    return expects;
}

bool lookahead_lacks(struct replica *replica, uint64_t node_id)
{
    raft_index match_index;
    return replica->halt.warrant_index != 0 && replica_leads(replica) &&
           raft_match_index(&replica->raft, node_id, &match_index) == 0 &&
           match_index < replica->halt.warrant_index;
}
