/* See checked.h. */
#include "node/consensus/signature/checked.h"

#include "node/consensus/core.h"

static bool is_excepted(const struct replica_checked *saved, uint64_t first, uint64_t last)
{
    for (unsigned i = 0; i < saved->except_count; i++) {
        if (saved->except[i].first <= first && last <= saved->except[i].last) {
            return true;
        }
    }
    return false;
}

static struct replica_range join(struct replica_range a, struct replica_range b)
{
    return (struct replica_range){.first = a.first < b.first ? a.first : b.first,
                                  .last = a.last > b.last ? a.last : b.last};
}

/* Frees a slot by merging the two adjacent ranges whose union is shortest. */
static void join_closest(struct replica_checked *saved)
{
    unsigned best = 0;
    uint64_t best_length = UINT64_MAX;
    for (unsigned i = 0; i + 1 < saved->except_count; i++) {
        struct replica_range both = join(saved->except[i], saved->except[i + 1]);
        if (both.last - both.first < best_length) {
            best = i;
            best_length = both.last - both.first;
        }
    }
    saved->except[best] = join(saved->except[best], saved->except[best + 1]);
    saved->except_count--;
    for (unsigned i = best + 1; i < saved->except_count; i++) {
        saved->except[i] = saved->except[i + 1];
    }
}

void checked_except(struct signature_checked *checked, uint64_t first_index, uint64_t last_index)
{
    struct replica_checked *saved = &checked->saved;
    ASSERT(first_index <= last_index && saved->except_count <= REPLICA_CHECKED_RANGES);
    if (is_excepted(saved, first_index, last_index)) {
        return;
    }
    if (saved->except_count == REPLICA_CHECKED_RANGES) {
        join_closest(saved);
    }
    saved->except[saved->except_count++] = (struct replica_range){first_index, last_index};
}

bool checked_suspects(const struct signature_checked *checked, uint64_t index)
{
    return is_excepted(&checked->saved, index, index);
}

bool checked_covers(const struct signature_checked *checked, uint64_t index)
{
    return index <= checked->saved.index && !checked_suspects(checked, index);
}

void checked_open(struct replica *replica)
{
    struct signature_checked *checked = &replica->signatures.checked;
    const struct replica_checked *saved = replica->config.checked;
    if (saved != NULL && saved->index <= log_last_index(replica->config.log)) {
        checked->saved = *saved;
    }
    /* The entries that were applied after the last save must be checked again, because it is no
     * longer known whether they had forgeries. */
    if (replica->state.applied_index > checked->saved.index) {
        checked_except(checked, checked->saved.index + 1, replica->state.applied_index);
    }
}

void checked_run(struct replica *replica)
{
    struct signature_checked *checked = &replica->signatures.checked;
    const struct checkpoints *checkpoints = &replica->checkpoints;
    uint64_t final_size = checkpoints->final.size;
    /* After a start, the tree must first reach the saved roots and be compared with them. */
    if (checkpoints->diverged || !checkpoints->signed_checked || final_size > replica->tree.size ||
        final_size < checked->next_size) {
        return;
    }
    uint64_t index = final_size == replica->tree.size ? replica->state.applied_index
                                                      : checked->next_index;
    checked->saved.index = index > checked->saved.index ? index : checked->saved.index;
    checked->next_index = replica->state.applied_index;
    checked->next_size = replica->tree.size;
}

const struct replica_checked *replica_checked(const struct replica *replica)
{
    ASSERT(replica != NULL);
    return &replica->signatures.checked.saved;
}
