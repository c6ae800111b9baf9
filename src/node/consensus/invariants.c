/* Asserts the invariants of a replica. The header lists them. */
#include "node/consensus/invariants.h"

#include "common/base/mutant.h"
#include "node/consensus/core.h"

static void check_log(struct replica *replica)
{
    const struct writer *writer = &replica->writer;
    uint64_t durable_index = replica->raft.last_stored;
    uint64_t next_index = cache_next_index(&replica->cache);
    ASSERT(next_index == raft_last_index(&replica->raft) + 1);
    ASSERT(replica->cache.first_index <= durable_index + 1);
    ASSERT(durable_index < writer->next_index && writer->next_index <= next_index);
    if (writer->active) {
        ASSERT(writer->next_index == writer->acknowledge + 1);
    } else {
        ASSERT(writer->next_index == durable_index + 1);
        ASSERT(replica->disk_space.write_ms == 0 && !replica->disk_space.written);
    }
    ASSERT(replica->raft.state != RAFT_LEADER || replica->term_index <= next_index);
}

static void check_state(const struct replica *replica)
{
    const struct halt *halt = &replica->halt;
    uint64_t applied_index = replica->state.applied_index;
    ASSERT(applied_index <= replica->raft.last_stored);
    ASSERT(applied_index <= halt->scanned_index);
    ASSERT(halt->scanned_index <= replica->commit_index);
    ASSERT(replica->state.configuration_index <= applied_index);
    ASSERT(halt->at.place.entry == 0 || halt->at.place.entry == applied_index + 1);
}

static void check_checkpoints(const struct replica *replica)
{
    const struct checkpoints *checkpoints = &replica->checkpoints;
    const struct checkpoint_proposal *proposal = &checkpoints->proposal;
    ASSERT(checkpoints->saving || !checkpoints->save_again);
    if (proposal->active) {
        ASSERT(checkpoints->position < checkpoints->nodes.count);
        ASSERT(proposal->cosigned[checkpoints->position].there);
        ASSERT(proposal->size <= checkpoints->signed_last.size);
        ASSERT(proposal->size <= replica->tree.size);
    }
}

static void check_commands(const struct pending *pending)
{
    size_t count = pending_count(pending);
    ASSERT((pending->queued.count == 0) == (pending->queued.first == NULL));
    ASSERT((pending->sent.count == 0) == (pending->sent.first == NULL));
    ASSERT(pending->approvals <= count && pending->settings <= count);
    ASSERT(count > 0 || (pending->bytes == 0 && pending->local_count == 0));
}

static void check_requests(const struct replica *replica)
{
    const struct reads *reads = &replica->reads;
    bool has_reads = reads->waiting.first != NULL || reads->asked.first != NULL ||
                     reads->indexed.first != NULL;
    ASSERT(!has_reads || reads->local_count + reads->remote_count > 0);
    ASSERT(reads->active || reads->asked.first == NULL);
    ASSERT(replica->catchup.active || replica->catchup.asked_index == 0);
    ASSERT((replica->checkpoints.waiter_count == 0) == (replica->checkpoints.waiters == NULL));
}

static void check_history(struct replica *replica)
{
    const struct invariants *before = &replica->invariants;
    const struct invariants now = {.commit_index = replica->commit_index,
                                   .signed_size = replica->checkpoints.signed_last.size,
                                   .final_size = replica->checkpoints.final.size};
    ASSERT(now.commit_index >= before->commit_index);
    ASSERT(now.signed_size >= before->signed_size);
    ASSERT(now.final_size >= before->final_size);
    replica->invariants = now;
}

void invariants_check(struct replica *replica)
{
    /* These seeded bugs break an invariant, but are there to test the simulator's checkers. */
    if (MUTANT(ack_of_overwritten) || MUTANT(apply_before_commit) ||
        MUTANT(commit_index_goes_back)) {
        return;
    }
    if (!phase_allows(replica, PHASE_STEPS)) {
        return;
    }
    check_log(replica);
    check_state(replica);
    check_checkpoints(replica);
    check_commands(&replica->pending);
    check_requests(replica);
    check_history(replica);
}
