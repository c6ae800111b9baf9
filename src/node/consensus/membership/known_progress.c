/* Sends and records how far the nodes' logs are. See the header. */
#include "node/consensus/membership/known_progress.h"

#include "common/base/numbers.h"
#include "node/consensus/core.h"
#include "node/consensus/propose/upgrade.h"

static void report(const struct replica *replica, uint64_t node_id, uint64_t term, uint64_t index)
{
    const struct replica_host *host = replica->config.host;
    if (host->logged != NULL) {
        host->logged(host->context, node_id, term, index);
    }
}

void progress_record(struct replica *replica, uint64_t node_id, const struct message_log_held *held)
{
    report(replica, node_id, held->term, held->index);
}

void progress_run(struct replica *replica)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    uint64_t term = raft_current_term(&replica->raft);
    if (replica->now_ms < replica->progress_ms || term == 0) {
        return;
    }
    replica->progress_ms = replica->now_ms + PROGRESS_PERIOD_MS;
    const struct message_log_held held = {
        .term = term, .index = min_u64(replica->raft.last_stored, replica->commit_index)};
    for (unsigned i = 0; i < configuration->n; i++) {
        uint64_t node_id = configuration->servers[i].id;
        uint64_t match_term, match_index;
        if (node_id == replica->config.node_id) {
            continue;
        }
        if (replica_acknowledged(replica, node_id, &match_term, &match_index)) {
            report(replica, node_id, match_term, match_index);
        }
        if (upgrade_runs(replica, node_id) != 0) {
            message_write_log_held(&replica->message, &held);
            replica_send(replica, node_id);
        }
    }
}

bool replica_acknowledged(const struct replica *replica, uint64_t node_id, uint64_t *term,
                          uint64_t *index)
{
    ASSERT(replica != NULL && term != NULL && index != NULL);
    raft_index match_index = 0;
    if (!phase_allows(replica, PHASE_STEPS) || replica->raft.state != RAFT_LEADER ||
        raft_match_index(&replica->raft, node_id, &match_index) != 0 || match_index == 0) {
        return false;
    }
    *term = raft_current_term(&replica->raft);
    *index = min_u64(match_index, replica->commit_index);
    return true;
}
