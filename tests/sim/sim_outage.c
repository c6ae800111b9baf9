/* See sim_outage.h. */
#include "sim/sim_outage.h"

#include "common/base/numbers.h"
#include "sim/sim_constitution.h"
#include "sim/sim_hidden.h"
#include "sim/sim_tracks.h"
#include "sim/sim_unpack.h"

#define OUTAGES_FROM 7u /* a state machine version */

constexpr unsigned ALL_PERIODS_FROM = 8; /* likewise */
constexpr uint64_t PULSE = 7;            /* the type of an internal command */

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

/* --- Without a constitution --- */

/* Moves the end of a period, if the time since the previous batch is material for it. */
static bool give_back(const struct sim *sim, uint64_t *end_ms, uint64_t *beyond_ms)
{
    const uint64_t from_ms = sim->constitution->outage.batch_ms;
    const uint64_t gap_ms = sim->model->time_ms - from_ms;
    if (*end_ms <= from_ms || gap_ms < 30000 || 10 * gap_ms < *end_ms - from_ms) {
        return false;
    }
    const uint64_t left_ms = *end_ms - from_ms;
    const uint64_t notice_ms = min_u64(min_u64(gap_ms, DAY_MS), left_ms + 2 * DAY_MS - *beyond_ms);
    *beyond_ms += max_u64(left_ms, notice_ms) - left_ms;
    *end_ms = sim->model->time_ms + max_u64(left_ms, notice_ms);
    return true;
}

static void move_poll(struct sim *sim, struct sim_poll *poll)
{
    for (unsigned i = 0; i < poll->question_count; i++) {
        poll->held_ms = max_u64(poll->held_ms, poll->opened_ms + poll->rules[i].min_open_ms);
    }
    (void)give_back(sim, &poll->held_ms, &poll->held_beyond_ms);
    const uint64_t was_ms = poll->closes_ms;
    if (!give_back(sim, &poll->closes_ms, &poll->beyond_ms)) {
        return;
    }
    sim_count(sim, SIM_vote_got_time_back);
    poll->changed = true;
    struct sim_proposal *proposal = poll->proposals[0][0];
    if (poll->by_cluster && proposal != nullptr && proposal->run.due_ms == was_ms) {
        proposal->run.due_ms = poll->closes_ms;
    }
}

static void move_step(struct sim *sim, struct sim_run *run)
{
    if (run->timer_ms == 0 || run->late || run->track->steps[run->step].kind == SIM_WORK) {
        return;
    }
    const bool awaits_least = run->track->steps[run->step].kind == SIM_DISCUSSION &&
                              run->timer_ms == run->least_ms;
    (void)give_back(sim, &run->least_ms, &run->least_beyond_ms);
    (void)give_back(sim, &run->due_ms, &run->beyond_ms);
    run->due_ms = max_u64(run->due_ms, run->least_ms);
    run->timer_ms = awaits_least ? run->least_ms : run->due_ms;
}

static void move_all(struct sim *sim)
{
    struct sim_model *model = sim->model;
    for (unsigned i = 0; i < model->poll_count; i++) {
        if (strcmp(model->polls[i]->state, "open") == 0) {
            move_poll(sim, model->polls[i]);
        }
    }
    for (unsigned i = 0; i < sim->hidden->poll_count; i++) {
        struct sim_hidden_poll *hidden = &sim->hidden->polls[i];
        if (hidden->phase == SIM_TAKING_BALLOTS ||
            (hidden->phase == SIM_PREPARING && hidden->round == 1)) {
            (void)give_back(sim, &hidden->poll.closes_ms, &hidden->poll.beyond_ms);
        }
    }
    for (unsigned i = 0; i < model->proposal_count; i++) {
        move_step(sim, &model->proposals[i].run);
    }
}

void sim_outage_internal_command(struct sim *sim, struct slice bytes)
{
    msgpack_unpacked command;
    msgpack_unpacked_init(&command);
    ASSERT(msgpack_unpack_next(&command, (const char *)bytes.data, bytes.size, nullptr) ==
           MSGPACK_UNPACK_SUCCESS);
    if (sim->model->rules >= ALL_PERIODS_FROM &&
        unpack_u64(unpack_item(&command.data, 0), 0) == PULSE &&
        unpack_item(&command.data, 1)->via.boolean) {
        move_all(sim);
    }
    msgpack_unpacked_destroy(&command);
}
