/* See sim_outage.h. */
#include "sim/sim_outage.h"

#include "common/base/numbers.h"
#include "sim/sim_constitution.h"

#define OUTAGES_FROM 7u /* a state machine version */

/* Returns a vote that the cluster has opened, and that ends within five hours. */
static const struct sim_poll *find_vote(const struct sim_model *model)
{
    for (unsigned i = 0; i < model->poll_count; i++) {
        const struct sim_poll *poll = model->polls[i];
        if (poll->is_bound && poll->by_cluster && strcmp(poll->state, "open") == 0 &&
            poll->closes_ms > model->time_ms && poll->closes_ms < model->time_ms + 5 * HOUR_MS) {
            return poll;
        }
    }
    return NULL;
}

void sim_outage_run(struct sim *sim)
{
    struct sim_outage *outage = &sim->constitution->outage;
    if (outage->at_ms == 0 || sim->now_ms < outage->at_ms || sim->faults_over ||
        sim->model->rules < OUTAGES_FROM) {
        return;
    }
    outage->poll = find_vote(sim->model);
    if (outage->poll == NULL) {
        return;
    }
    for (unsigned id = 1; id <= sim->node_count; id++) {
        struct sim_node *node = &sim->nodes[id];
        if (node->up) {
            struct replica_status status;
            replica_status(node->replica, &status);
            outage->term = status.term > outage->term ? status.term : outage->term;
            sim_faults_kill(sim, node);
        }
    }
    outage->at_ms = 0;
    outage->closes_ms = outage->poll->closes_ms;
    outage->length_ms = HOUR_MS * (2 + sim_random_below(&sim->constitution->random, 200));
    sim->leap_ms += outage->length_ms;
    sim_count(sim, SIM_outage);
    sim_say(sim, "all nodes are down for %" PRIu64 " ms", outage->length_ms);
}

void sim_outage_batch(struct sim *sim, uint64_t term)
{
    struct sim_outage *outage = &sim->constitution->outage;
    const struct sim_poll *poll = outage->poll;
    const uint64_t before_ms = outage->batch_ms;
    const uint64_t gap_ms = sim->model->time_ms - before_ms;
    outage->batch_ms = sim->model->time_ms;
    if (outage->length_ms == 0) {
        return;
    }
    /* Entries from before the crash may still be committed. They can end or extend the vote. */
    if (term <= outage->term || gap_ms < outage->length_ms / 2) {
        outage->closes_ms = poll->closes_ms;
        if (term > outage->term || strcmp(poll->state, "open") != 0) {
            outage->length_ms = 0;
        }
        return;
    }
    outage->length_ms = 0;
    if (outage->closes_ms > before_ms && poll->closes_ms < outage->closes_ms + gap_ms) {
        sim_break(sim, "outage: poll %s has not got back the %" PRIu64 " ms that it lost", poll->id,
                  gap_ms);
    }
    SOMETIMES(sim, poll->closes_ms > outage->closes_ms, vote_got_time_back);
    sim->constitution->call = poll; /* the clocks leap again, so that the vote ends in this run */
}
