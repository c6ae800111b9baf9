/* Handles a full disk. See the header. */
#include "node/consensus/disk_space.h"

#include "common/base/logger.h"
#include "node/consensus/core.h"
#include "node/consensus/membership/membership.h"
#include "node/consensus/raft/driver.h"

#define WAIT_MS         50u
#define WAIT_MAX_MS     1000u
#define TRANSFER_MAX_MS 60000u

/* Space that one transaction of the state may need to apply one entry. */
#define ENTRY_SPACE_BYTES (LIMIT_STATE_ROOM_BYTES / 8u)

/* Doubles the wait, and returns the time of the next attempt. */
static uint64_t wait_longer(const struct replica *replica, unsigned *wait_ms, unsigned most_ms)
{
    *wait_ms = *wait_ms == 0 ? WAIT_MS : 2 * *wait_ms;
    *wait_ms = *wait_ms > most_ms ? most_ms : *wait_ms;
    return replica->now_ms + *wait_ms;
}

void disk_space_vote_saved(struct replica *replica, bool saved)
{
    struct disk_space *space = &replica->disk_space;
    enum replica_phase phase = saved ? PHASE_RUNNING : PHASE_SUSPENDED;
    if (saved) {
        space->vote_wait_ms = 0;
        space->vote_ms = 0;
    } else {
        space->vote_ms = wait_longer(replica, &space->vote_wait_ms, WAIT_MAX_MS);
    }
    if (replica->phase != phase) {
        phase_enter(replica, phase);
    }
}

void disk_space_written(struct replica *replica, bool written)
{
    struct disk_space *space = &replica->disk_space;
    if (written) {
        space->write_wait_ms = 0;
        space->write_ms = 0;
    } else {
        space->write_ms = wait_longer(replica, &space->write_wait_ms, WAIT_MAX_MS);
    }
}

/* Reserves space for the state, after each transaction and when another attempt is due. */
static void reserve(struct replica *replica)
{
    struct disk_space *space = &replica->disk_space;
    enum conclave_code code = kv_reserve(replica->config.kv, LIMIT_STATE_ROOM_BYTES);
    if (code != CONCLAVE_OK && code != CONCLAVE_DISK_FULL) {
        replica_fail(replica, code, "the state cannot reserve disk space");
        return;
    }
    space->state_full = code == CONCLAVE_DISK_FULL;
    if (!space->state_full) {
        space->state_wait_ms = 0;
        space->state_ms = 0;
    } else {
        space->state_ms = wait_longer(replica, &space->state_wait_ms, WAIT_MAX_MS);
        /* Less space is enough to apply the entries that are committed already. */
        code = kv_reserve(replica->config.kv, ENTRY_SPACE_BYTES);
    }
    if (code == CONCLAVE_OK) {
        replica->work_pending = true;
        space->held = false;
    }
}

void disk_space_applied(struct replica *replica, bool applied)
{
    struct disk_space *space = &replica->disk_space;
    if (!applied) {
        space->state_full = true;
        space->held = true;
        space->state_ms = wait_longer(replica, &space->state_wait_ms, WAIT_MAX_MS);
    } else if (!space->state_full) {
        reserve(replica);
    }
}

/* Entries are applied only while reserved space is left, because LMDB cannot tell a full disk from
 * a broken one. A flush can still exceed that space, and is then repeated (kv_buffered.h). */
unsigned disk_space_may_apply(const struct replica *replica, unsigned most)
{
    const struct disk_space *space = &replica->disk_space;
    if (!space->state_full) {
        return most;
    }
    return space->held || kv_reserved_left(replica->config.kv) < ENTRY_SPACE_BYTES ? 0 : 1;
}

static void save_vote_again(struct replica *replica)
{
    struct disk_space *space = &replica->disk_space;
    driver_save_vote(replica);
    if (phase_allows(replica, PHASE_MESSAGES) && space->written) {
        space->written = false;
        writer_done(replica);
    }
}

void disk_space_run(struct replica *replica)
{
    struct disk_space *space = &replica->disk_space;
    if (space->vote_ms != 0 && replica->now_ms >= space->vote_ms) {
        save_vote_again(replica);
    }
    if (space->state_ms != 0 && replica->now_ms >= space->state_ms &&
        phase_allows(replica, PHASE_STEPS)) {
        reserve(replica);
    }
    if (space->write_ms != 0 && replica->now_ms >= space->write_ms &&
        phase_allows(replica, PHASE_STEPS)) {
        space->write_ms = 0;
        writer_again(replica);
    }
    bool full = replica->phase == PHASE_SUSPENDED || space->state_full ||
                log_full(replica->config.log);
    if (!full && replica->repair.index == 0) {
        space->transfer_wait_ms = 0;
    } else if (!space->full) {
        space->transfer_ms = replica->now_ms;
    }
    replica->work_pending = replica->work_pending || full != space->full;
    space->full = full;
}

void disk_space_transfer(struct replica *replica)
{
    struct disk_space *space = &replica->disk_space;
    bool ill = space->full || replica->repair.index != 0;
    if (!ill || !replica_can_propose(replica) || replica->now_ms < space->transfer_ms) {
        return;
    }
    uint64_t transfer_target_id = membership_transfer_target(replica, space->transferred_id);
    /* The pause is extended by the time that the core may spend on this transfer. The next attempt
     * goes to another voter, if there is one. */
    space->transfer_ms = wait_longer(replica, &space->transfer_wait_ms, TRANSFER_MAX_MS) +
                         2u * (uint64_t)replica->config.election_ms;
    if (transfer_target_id != 0) {
        LOG_INFO("the disk is full or a log entry is corrupt: transferring leadership",
                 FIELD_U64("node", transfer_target_id));
        space->transferred_id = transfer_target_id;
        membership_transfer(replica, transfer_target_id);
    }
}

uint64_t disk_space_deadline_ms(const struct replica *replica)
{
    const struct disk_space *space = &replica->disk_space;
    const uint64_t times_ms[] = {space->vote_ms, space->state_ms, space->write_ms};
    uint64_t deadline_ms = UINT64_MAX;
    for (size_t i = 0; i < sizeof times_ms / sizeof times_ms[0]; i++) {
        if (times_ms[i] != 0 && times_ms[i] < deadline_ms) {
            deadline_ms = times_ms[i];
        }
    }
    return deadline_ms;
}
