/* Checks the match indexes of followers in their leaders' status. */
#include "sim/sim_progress.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/consensus/raft/message.h"
#include "sim/sim_unpack.h"

/* A node after its last event. */
struct view {
    uint64_t term;
    bool leads;
    /* a leader's match index for each node; 0: not a member, or unknown */
    uint64_t match[SIM_NODES + 1];
    uint64_t rose_ms[SIM_NODES + 1]; /* when that index last rose, or the leadership began */
};

struct sim_progress {
    struct view views[SIM_NODES + 1];
    uint64_t standstill_ms[SIM_NODES + 1];
};

void sim_progress_open(struct sim *sim)
{
    sim->progress = sim_checked(calloc(1, sizeof *sim->progress));
}

void sim_progress_close(struct sim *sim)
{
    free(sim->progress);
}

static void note_standstills(struct sim *sim, const struct view *before, struct view *view)
{
    bool goes_on = before->leads && before->term == view->term;
    for (unsigned id = 1; id <= SIM_NODES; id++) {
        uint64_t *longest_ms = &sim->progress->standstill_ms[id];
        uint64_t since_ms = goes_on ? before->rose_ms[id] : sim->now_ms;
        *longest_ms = sim->now_ms - since_ms > *longest_ms ? sim->now_ms - since_ms : *longest_ms;
        view->rose_ms[id] = view->match[id] > before->match[id] ? sim->now_ms : since_ms;
    }
}

uint64_t sim_progress_standstill_ms(const struct sim *sim, unsigned node)
{
    return sim->progress->standstill_ms[node];
}

void sim_progress_check(struct sim *sim, unsigned node, const struct replica_status *status)
{
    struct view *view = &sim->progress->views[node];
    const struct view before = *view;
    *view = (struct view){.term = status->term, .leads = status->state == REPLICA_LEADER};
    if (!view->leads) {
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
    note_standstills(sim, &before, view);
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
