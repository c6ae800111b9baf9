/* Finds this node's turn to make a checkpoint. See the header. */
#include "node/consensus/checkpoint/checkpoint_signers.h"

#include "common/base/mutant.h"
#include "node/consensus/core.h"

/* Time that each node has to make a checkpoint in place of the leader. */
#define TURN_MS 2000u

bool checkpoint_signs(const struct replica *replica)
{
    return replica->config.signer != NULL &&
           replica->checkpoints.position < replica->checkpoints.nodes.count;
}

static bool leads_and_serves(struct replica *replica)
{
    return replica_leads_ready(replica) && replica->state.applied_index >= replica->ready_index;
}

unsigned checkpoint_position_of(const struct checkpoints *checkpoints, uint64_t node_id)
{
    unsigned i = 0;
    while (i < checkpoints->nodes.count && checkpoints->nodes.nodes[i].id != node_id) {
        i++;
    }
    return i;
}

void checkpoint_nodes_of(struct checkpoint_nodes *nodes,
                         const uint8_t cluster_id[CHECKPOINT_CLUSTER_BYTES],
                         const struct signer_set *set)
{
    ASSERT(nodes != NULL && set->count > 0 && set->count <= LIMIT_NODES);
    *nodes = (struct checkpoint_nodes){.count = set->count};
    memcpy(nodes->cluster_id, cluster_id, CHECKPOINT_CLUSTER_BYTES);
    for (unsigned i = 0; i < set->count; i++) {
        nodes->nodes[i].id = set->nodes[i].node_id;
        memcpy(nodes->nodes[i].public_key, set->nodes[i].key, NOTE_PUBLIC_KEY_BYTES);
    }
}

void checkpoint_adopt_signers(struct replica *replica, const struct signer_set *set)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    const struct replica_signer *signer = replica->config.signer;
    checkpoint_nodes_of(&checkpoints->nodes, replica->cluster_id, set);
    checkpoints->position = checkpoint_position_of(checkpoints, replica->config.node_id);
    if (signer != NULL && checkpoints->position < set->count &&
        memcmp(set->nodes[checkpoints->position].key, signer->public_key, NOTE_PUBLIC_KEY_BYTES) !=
            0) {
        checkpoints->position = set->count; /* wrong key, so not a signer; signer_set.c logs that */
    }
    /* Collected signatures and open requests belong to the former signers. */
    checkpoints->proposal.active = false;
    checkpoints->asked = (struct checkpoint_claim){0};
    checkpoints->offered = (struct checkpoint_claim){0};
    checkpoints->answer = (struct checkpoint_answer){0};
}

/* Returns when this node makes a checkpoint instead of the leader; 0: now. If the leader is not a
 * signer, the signers take turns. If the leader is a signer but has lost its key, and so requests
 * no signatures, the others start one turn later. If there is nothing new to sign, the node that
 * made the last checkpoint sends it again to nodes that lack it. */
static uint64_t turn_ms(const struct replica *replica)
{
    const struct checkpoints *checkpoints = &replica->checkpoints;
    uint64_t leader_id = replica->leader_id;
    if (leader_id == 0 || leader_id == replica->config.node_id || MUTANT(keyless_leader_stalls)) {
        return UINT64_MAX;
    }
    bool leader_signs = checkpoint_position_of(checkpoints, leader_id) < checkpoints->nodes.count;
    if (checkpoints->grown_ms == 0) {
        bool made_last = checkpoints->proposal.size == checkpoints->final.size;
        return leader_signs && !made_last ? UINT64_MAX : 0;
    }
    if (!leader_signs) {
        return checkpoints->grown_ms + checkpoints->position * TURN_MS;
    }
    uint64_t silent_ms = checkpoints->asked_ms > checkpoints->grown_ms ? checkpoints->asked_ms
                                                                       : checkpoints->grown_ms;
    return silent_ms + (checkpoints->position + 1) * TURN_MS;
}

uint64_t checkpoint_due_ms(struct replica *replica)
{
    if (!checkpoint_signs(replica)) {
        return UINT64_MAX;
    }
    uint64_t next_ms = checkpoint_pace_next_ms(replica);
    if (leads_and_serves(replica)) {
        return next_ms;
    }
    uint64_t due_ms = turn_ms(replica);
    return due_ms > next_ms ? due_ms : next_ms;
}
