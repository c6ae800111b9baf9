/* Checks the match indexes of followers in their leaders' status. */
#include "sim/sim_progress.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/consensus/raft/message.h"
#include "sim/sim_unpack.h"

/* A node after its last event. */
struct view {
    uint64_t term;
    /* a leader's match index for each node; 0: not a member, or unknown */
    uint64_t match[SIM_NODES + 1];
};

struct sim_progress {
    struct view views[SIM_NODES + 1];
};

void sim_progress_open(struct sim *sim)
{
    sim->progress = sim_checked(calloc(1, sizeof *sim->progress));
}

void sim_progress_close(struct sim *sim)
{
    free(sim->progress);
}

void sim_progress_check(struct sim *sim, unsigned node, const struct replica_status *status)
{
    struct view *view = &sim->progress->views[node];
    const struct view before = *view;
    *view = (struct view){.term = status->term};
    if (status->state != REPLICA_LEADER) {
        return;
    }
    for (unsigned i = 0; i < status->peer_count; i++) {
        const struct replica_peer *peer = &status->peers[i];
        uint64_t known = before.term == status->term ? before.match[peer->node_id] : 0;
        view->match[peer->node_id] = peer->has_match ? peer->match_index : 0;
        if (view->match[peer->node_id] < known) {
            sim_break(sim,
                      "progress: leader %u knew node %" PRIu64 " to have %" PRIu64
                      ", and goes back to %" PRIu64,
                      node, peer->node_id, known, view->match[peer->node_id]);
        }
    }
}

void sim_progress_sent(struct sim *sim, unsigned node, unsigned to, struct slice message)
{
    const struct view *view = &sim->progress->views[node];
    if (view->match[to] == 0 || message.size <= 3 || message.data[2] != MESSAGE_APPEND) {
        return;
    }
    struct slice rest = slice_of(message.data + 3, message.size - 3);
    uint64_t term = unpack_next_u64(&rest);
    uint64_t previous_index = unpack_next_u64(&rest);
    if (term == view->term && previous_index < view->match[to]) {
        sim_break(sim,
                  "progress: leader %u sends node %u what follows %" PRIu64
                  ", and knows it to have %" PRIu64,
                  node, to, previous_index, view->match[to]);
    }
}
