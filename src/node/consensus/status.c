/* Fills replica_status. */
#include "node/consensus/core.h"
#include "node/consensus/propose/batch.h"
#include "node/consensus/propose/upgrade.h"

static enum replica_state state_of(struct replica *replica)
{
    if (!phase_allows(replica, PHASE_STEPS)) {
        return REPLICA_UNAVAILABLE;
    }
    switch (raft_state(&replica->raft)) {
    case RAFT_FOLLOWER:
        return REPLICA_FOLLOWER;
    case RAFT_CANDIDATE:
        return REPLICA_CANDIDATE;
    case RAFT_LEADER:
        return REPLICA_LEADER;
    case RAFT_UNAVAILABLE:
    default:
        return REPLICA_UNAVAILABLE;
    }
}

static void fill_clock(const struct replica *replica, struct replica_status *status)
{
    const struct clocks_view view = clocks_view(replica);
    status->clock_ms = view.time_ms;
    status->has_clock = view.known;
    status->clock_offset_ms = (int64_t)view.own_ms - (int64_t)view.time_ms;
}

static void fill_peers(struct replica *replica, struct replica_status *status)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    uint64_t now_ms = clock_monotonic_ms(replica->config.clock);
    for (unsigned i = 0; i < configuration->n && status->peer_count < LIMIT_NODES; i++) {
        const struct raft_server *server = &configuration->servers[i];
        if (server->id == replica->config.node_id) {
            status->member = true;
            status->voter = server->role == RAFT_VOTER;
            continue;
        }
        struct replica_peer *peer = &status->peers[status->peer_count++];
        peer->node_id = server->id;
        peer->voter = server->role == RAFT_VOTER;
        peer->state_version = upgrade_runs(replica, server->id);
        size_t size = strnlen(server->address, LIMIT_ADDRESS_BYTES);
        memcpy(peer->address, server->address, size);
        peer->forgeries = blame_forgeries(replica, server->id);
        raft_index match_index;
        if (raft_match_index(&replica->raft, server->id, &match_index) == 0) {
            peer->has_match = true;
            peer->match_index = match_index;
            peer->lag = status->last_index - match_index;
        }
        uint64_t wall_ms;
        if (clocks_find(&replica->clocks, server->id, now_ms, &wall_ms)) {
            peer->has_clock = true;
            peer->clock_offset_ms = (int64_t)wall_ms - (int64_t)status->clock_ms;
        }
    }
}

const struct replica_metrics *replica_metrics(const struct replica *replica)
{
    ASSERT(replica != NULL);
    return &replica->metrics;
}

static void fill_record(struct replica *replica, struct replica_status *status)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    if (checkpoints->shown.size != replica->tree.size || replica->tree.size == 0) {
        checkpoints->shown.size = replica->tree.size;
        merkle_root(&replica->tree, &checkpoints->shown.root);
    }
    status->tlog_size = checkpoints->shown.size;
    memcpy(status->tlog_root, checkpoints->shown.root.bytes, sizeof status->tlog_root);
    status->final_size = checkpoints->final.size;
    status->final_stuck = checkpoint_stuck(replica);
    status->disagreements = checkpoints->disagreements;
    if (replica->phase == PHASE_QUARANTINED) {
        status->diverged_size = checkpoints->own.size;
        memcpy(status->diverged_own, checkpoints->own.root.bytes, sizeof status->diverged_own);
        memcpy(status->diverged_other, checkpoints->other.root.bytes,
               sizeof status->diverged_other);
    }
}

struct replica_position replica_applied(const struct replica *replica)
{
    ASSERT(replica != NULL);
    return (struct replica_position){.index = replica->state.applied_index,
                                     .term = replica->state.applied_term};
}

bool replica_disk_full(const struct replica *replica)
{
    ASSERT(replica != NULL);
    return replica->disk_space.full || log_full(replica->config.log);
}

void replica_status(struct replica *replica, struct replica_status *status)
{
    ASSERT(replica != NULL && status != NULL);
    *status = (struct replica_status){
        .state = state_of(replica),
        .node_id = replica->config.node_id,
        .leader_id = phase_allows(replica, PHASE_STEPS) ? replica->leader_id : 0,
        .term = raft_current_term(&replica->raft),
        .last_index = raft_last_index(&replica->raft),
        .commit_index = replica->commit_index,
        .applied_index = replica->state.applied_index,
        .time_ms = replica->times.time_ms,
        .checks_ballots = replica->times.checks_ballots,
        .log_now_ms = batch_stamp_ms(replica) - replica->times.offset_ms,
        .epoch_until_ms = replica->times.epoch_until_ms,
        .state_version = replica->state_version,
        .state_version_max = upgrade_runs(replica, replica->config.node_id),
        .raise = replica->consents.raise,
        .in_flight = replica->pending.local_count,
        .disk_full = replica_disk_full(replica),
        .repairing = replica->repair.index,
        .halt = replica->halt.at,
        .failed_queries = replica->halt.failed_query_count,
        .messages_malformed = replica->messages_malformed,
        .messages_dropped = replica->messages_dropped,
    };
    memcpy(status->cluster_id, replica->cluster_id, sizeof status->cluster_id);
    memcpy(status->epoch, replica->times.epoch, sizeof status->epoch);
    catchup_status(replica, &status->catchup);
    fill_record(replica, status);
    memcpy(status->digest, replica->state.digest, sizeof status->digest);
    memcpy(status->mitigations, replica->mitigations, sizeof status->mitigations);
    if (status->state == REPLICA_LEADER) {
        status->ready = replica_leads_ready(replica);
    } else if (status->state == REPLICA_FOLLOWER) {
        status->ready = status->leader_id != 0;
    }
    fill_clock(replica, status);
    fill_peers(replica, status);
}
