/* See the header. */
#include "node/consensus/checkpoint/checkpoint_pace.h"

#include "node/consensus/core.h"
#include "node/consensus/propose/upgrade.h"

#define INTERVAL_MS 1000u

/* The pause while a client waits: a millisecond more for every PAUSE_LEAVES_A_MS leaves that the
 * last checkpoint added. */
#define PAUSE_MIN_MS      10u
#define PAUSE_MAX_MS      100u
#define PAUSE_LEAVES_A_MS 4u

void checkpoint_pace_began(struct replica *replica)
{
    struct checkpoint_pace *pace = &replica->checkpoints.pace;
    pace->last_ms = replica->now_ms;
    pace->next_ms = replica->now_ms + INTERVAL_MS;
    pace->hurried_ms = pace->next_ms;
}

void checkpoint_pace_resent(struct replica *replica)
{
    replica->checkpoints.pace.next_ms = replica->now_ms + INTERVAL_MS;
}

void checkpoint_pace_finished(struct replica *replica, uint64_t new_leaves)
{
    struct checkpoint_pace *pace = &replica->checkpoints.pace;
    uint64_t pause_ms = PAUSE_MIN_MS + new_leaves / PAUSE_LEAVES_A_MS;
    pace->hurried_ms = pace->last_ms + (pause_ms < PAUSE_MAX_MS ? pause_ms : PAUSE_MAX_MS);
}

/* Tells every signer, because any of them may be the one that makes the next checkpoint. */
static void notify_signers(struct replica *replica, uint64_t size)
{
    const struct checkpoint_nodes *signers = &replica->checkpoints.nodes;
    for (unsigned i = 0; i < signers->count; i++) {
        uint64_t node_id = signers->nodes[i].id;
        if (node_id != replica->config.node_id &&
            configuration_find(&replica->raft.configuration, node_id) != NULL &&
            upgrade_runs(replica, node_id) != 0) {
            message_write_checkpoint_size(&replica->message, MESSAGE_CHECKPOINT_WANTED, size);
            replica_send(replica, node_id);
        }
    }
}

void checkpoint_pace_expedite(struct replica *replica, uint64_t size)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    if (size <= checkpoints->final.size || size <= checkpoints->pace.wanted_size ||
        size > replica->tree.size) {
        return;
    }
    /* Ask for the whole tree, so that further receipts of these leaves need no message. */
    checkpoints->pace.wanted_size = replica->tree.size;
    notify_signers(replica, replica->tree.size);
    replica->work_pending = true;
}

void checkpoint_pace_wanted(struct replica *replica, uint64_t size)
{
    struct checkpoint_pace *pace = &replica->checkpoints.pace;
    if (size > pace->wanted_size) {
        pace->wanted_size = size;
    }
}

static bool is_awaited(const struct checkpoints *checkpoints)
{
    return checkpoints->pace.wanted_size > checkpoints->final.size;
}

void checkpoint_pace_run(struct replica *replica)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    uint64_t asked = checkpoints->asked.size;
    uint64_t size = asked > checkpoints->offered.size ? asked : checkpoints->offered.size;
    if (is_awaited(checkpoints) && size > replica->tree.size &&
        size > checkpoints->pace.sought_size) {
        checkpoints->pace.sought_size = size;
        read_want_commit(replica);
    }
}

uint64_t checkpoint_pace_next_ms(const struct replica *replica)
{
    const struct checkpoints *checkpoints = &replica->checkpoints;
    bool hurries = is_awaited(checkpoints) && replica->tree.size > checkpoints->final.size;
    return hurries ? checkpoints->pace.hurried_ms : checkpoints->pace.next_ms;
}
