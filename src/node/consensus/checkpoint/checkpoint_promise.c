/* A signer's promise not to apply an entry unless a part of it is set aside (halt/endorse.h). It is
 * saved together with the last signed root, because a signer must never both promise this and sign
 * a root that covers the entry. */
#include "node/consensus/checkpoint/checkpoint_saved.h"

bool checkpoint_final_is_ahead(const struct replica *replica)
{
    const struct checkpoints *checkpoints = &replica->checkpoints;
    return checkpoints->final.size > replica->tree.size ||
           checkpoints->offered.size > replica->tree.size;
}

bool checkpoint_is_withdrawn(const struct checkpoint_claim *claim)
{
    static const struct merkle_hash zeros;
    return merkle_hash_equal(&claim->root, &zeros);
}

bool checkpoint_promise(struct replica *replica, uint64_t entry, struct part part)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    struct checkpoint_promise *promise = &checkpoints->promise;
    ASSERT(entry == replica->state.applied_index + 1);
    /* No signers are known until the saved checkpoint state is loaded. */
    if (checkpoints->nodes.count == 0 || checkpoints->signed_last.size > replica->tree.size ||
        promise->entry > entry || (promise->entry == entry && !part_equal(promise->part, part))) {
        return false;
    }
    if (promise->entry != entry) {
        *promise = (struct checkpoint_promise){.entry = entry, .part = part};
        checkpoint_save(replica);
    } else if (!promise->durable && !checkpoints->saving) {
        checkpoint_save(replica); /* the last attempt has failed */
    }
    return promise->durable;
}

void checkpoint_end_promise(struct replica *replica)
{
    replica->checkpoints.promise = (struct checkpoint_promise){0};
    /* saving before the saved state is loaded would lose the signed root */
    if (replica->checkpoints.nodes.count > 0) {
        checkpoint_save(replica);
    }
}

enum conclave_code checkpoint_load_promise(struct replica *replica)
{
    struct checkpoint_facts facts;
    if (replica->config.saved.size == 0) {
        return CONCLAVE_OK;
    }
    enum conclave_code rv =
        checkpoint_read_saved(replica->cluster_id, replica->config.saved, &facts);
    buffer_close(&facts.note);
    replica->checkpoints.promise = facts.promise;
    return rv == CONCLAVE_CONFIG ? CONCLAVE_OK : rv; /* checkpoint_open reports it */
}

void checkpoint_forget_tree(struct replica *replica)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    checkpoints->signed_checked = false;
    checkpoints->proposal.active = false;
    checkpoints->shown.size = 0;
}

void checkpoint_amending(struct replica *replica, uint64_t tree_size)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    checkpoints->signed_excused |= checkpoints->signed_last.size > tree_size &&
                                   checkpoints->final.size <= tree_size;
}
