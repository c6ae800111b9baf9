/* Faults at chosen moments. */
#include "sim/sim_aim.h"

#include <stdlib.h>

#include "sim/sim_constitution.h"
#include "sim/sim_electable.h"
#include "sim/sim_members.h"
#include "sim/sim_tracks.h"

/* Faults are planned at most this long before a poll opens, and hit within 30 ms. */
#define VOTE_NEAR_MS 10u

#define OVERTAKE_MS (5u * SIM_ELECTION_MS) /* enough to elect another leader */

/* The stages of sim_aim_overtake. */
struct overtaking {
    uint64_t cut_ms;  /* when `leader` and `follower` are cut off; 0: not planned */
    uint64_t heal_ms; /* when the links heal at the latest; 0: not planned */
    unsigned leader;
    unsigned follower; /* 0: none */
};

struct sim_aim {
    struct overtaking overtaking;
    unsigned alertness; /* how many of 10,000 such moments get a fault */
    uint64_t strike_ms; /* when a fault hits `leader`; 0: none is planned */
    unsigned leader;
    /* when the configuration changes by direct calls; 0: no change is planned */
    uint64_t change_ms;
    unsigned rounds;  /* planned changes of the configuration, each followed by a partition */
    uint64_t vote_ms; /* opening time of the poll for which a fault was last considered */
};

static uint64_t draw(struct sim *sim, uint64_t bound)
{
    return sim_random_below(&sim->fault_random, bound);
}

void sim_aim_open(struct sim *sim)
{
    sim->aim = sim_checked(calloc(1, sizeof *sim->aim));
    sim->aim->alertness = sim_random_rate(&sim->fault_random, 5000);
}

void sim_aim_close(struct sim *sim)
{
    free(sim->aim);
}

/* --- Partitions between the voters of two configurations --- */

static bool is_majority(unsigned voters, unsigned side)
{
    return 2 * __builtin_popcount(voters & side) > __builtin_popcount(voters);
}

/* Returns true if each side has a node with a majority of its configuration's voters on this
 * side. */
static bool both_decide(const struct sim *sim, unsigned side)
{
    bool one = false;
    bool other = false;
    for (unsigned id = 1; id <= sim->node_count; id++) {
        unsigned voters = sim_electable_voters(sim, id);
        bool inside = (side >> id & 1) != 0;
        one = one || (inside && is_majority(voters, side));
        other = other || (!inside && is_majority(voters, ~side));
    }
    return one && other;
}

/* Cuts the cluster into two sides that could both decide, if 50 tries find such a partition.
 * Otherwise the leader is left without a majority. */
static void cut_at_boundary(struct sim *sim, unsigned leader)
{
    unsigned side = 0;
    bool both = false;
    for (unsigned i = 0; i < 50 && !both; i++) {
        side = (unsigned)draw(sim, UINT64_C(1) << sim->node_count) << 1;
        both = both_decide(sim, side);
    }
    for (unsigned i = 0; i < 50 && !both; i++) {
        side = (unsigned)draw(sim, UINT64_C(1) << sim->node_count) << 1 | 1u << leader;
        if (!is_majority(sim_electable_voters(sim, leader), side)) {
            break;
        }
    }
    sim_faults_cut(sim, side);
    sim_count(sim, SIM_boundary_cut);
    SOMETIMES(sim, both, boundary_both);
}

/* --- Faults right after an event --- */

/* Hits a leader with a fault: mostly a partition, else a crash, an isolation or a pause. */
static void strike(struct sim *sim, unsigned leader)
{
    struct sim_node *node = &sim->nodes[leader];
    uint64_t kind = draw(sim, 8);
    if (kind == 0 && node->up) {
        sim_faults_kill(sim, node);
    } else if (kind == 1) {
        sim_faults_isolate(sim, leader);
    } else if (kind == 2) {
        sim_faults_pause(sim, node);
    } else {
        cut_at_boundary(sim, leader);
    }
    sim_count(sim, SIM_aimed);
}

/* Plans a fault. Callers are within an event, in which the leader must not stop. */
static void strike_soon(struct sim *sim, unsigned leader)
{
    sim->aim->leader = leader;
    sim->aim->strike_ms = sim->now_ms + (draw(sim, 2) == 0 ? 0 : 1 + draw(sim, 30));
}

static bool is_alert(struct sim *sim)
{
    return !sim->faults_over && sim_random_happens(&sim->fault_random, sim->aim->alertness);
}

void sim_aim_proposed(struct sim *sim, unsigned leader)
{
    struct sim_aim *aim = sim->aim;
    if (!sim->faults_over && aim->rounds > 0) {
        aim->rounds--;
        sim_faults_rest(sim, 300 + draw(sim, 1500)); /* time for the consequences */
        strike_soon(sim, leader);
    } else if (is_alert(sim)) {
        strike_soon(sim, leader);
    }
}

void sim_aim_elected(struct sim *sim, unsigned leader)
{
    if (!sim->faults_over && sim->aim->rounds > 0) {
        sim->aim->change_ms = sim->now_ms;
    } else if (is_alert(sim)) {
        strike_soon(sim, leader);
    }
}

void sim_aim_transferred(struct sim *sim, unsigned leader)
{
    if (is_alert(sim)) {
        strike_soon(sim, leader);
    }
}

/* --- Changes of the configuration by direct calls, in runs without signed ones --- */

static bool change(struct sim *sim, unsigned leader, unsigned server, int role)
{
    static const char *const names[] = {"is removed", "stands by", "votes", "is a spare"};
    enum conclave_code rv = sim_node_change(sim, leader, server, role);
    SOMETIMES(sim, rv == CONCLAVE_OK, membership);
    SOMETIMES(sim, rv == CONCLAVE_OK && role == SIM_ROLE_SPARE, membership_spare);
    SOMETIMES(sim, rv == CONCLAVE_OK && role == SIM_ROLE_ABSENT, membership_removed);
    sim_say(sim, "node %u %s: %s", server, names[role + 1], conclave_code_name(rv));
    return rv == CONCLAVE_OK;
}

/* Promotes a standby and holds back every message to it, so that it does not learn that it votes.
 * Plans another change of the configuration soon after. */
static void promote_in_the_dark(struct sim *sim, unsigned leader)
{
    for (unsigned server = 1; server <= sim->node_count; server++) {
        if (server != leader && sim_members_role(sim, server) == SIM_ROLE_STANDBY &&
            change(sim, leader, server, SIM_ROLE_VOTER)) {
            for (unsigned from = 1; from <= sim->node_count; from++) {
                sim->clogged[from][server] = from != server;
            }
            sim_count(sim, SIM_membership_dark);
            sim->aim->change_ms = sim->now_ms + 20 + draw(sim, 200);
            return;
        }
    }
}

static int draw_role(struct sim *sim)
{
    if (draw(sim, 6) != 0) {
        return draw(sim, 2) == 0 ? SIM_ROLE_STANDBY : SIM_ROLE_VOTER;
    }
    return draw(sim, 2) == 0 ? SIM_ROLE_ABSENT : SIM_ROLE_SPARE;
}

void sim_aim_members(struct sim *sim)
{
    unsigned leader = sim_leader(sim);
    if (leader == 0 || sim->node_count < 3 || sim->by_command) {
        return;
    }
    sim->membership_changed = true;
    sim->aim->change_ms = 0;
    if (draw(sim, 2) == 0) {
        promote_in_the_dark(sim, leader);
    }
    for (unsigned i = 0; i < 4 && sim->nodes[leader].up; i++) { /* several changes in a row */
        int role = draw_role(sim);
        change(sim, leader, 1 + (unsigned)draw(sim, sim->node_count), role);
    }
}

/* Plans changes of the configuration in a quiet cluster. Each change is followed by a partition
 * between the old and the new voters, and the next leader gets another change. */
void sim_aim_reshuffle(struct sim *sim)
{
    struct sim_aim *aim = sim->aim;
    sim_faults_heal_links(sim);
    aim->rounds = 1 + (unsigned)draw(sim, 5);
    aim->change_ms = sim->now_ms + 60 + draw(sim, 300);
    uint64_t rest_ms = aim->change_ms - sim->now_ms + 300 + draw(sim, 1500);
    sim->quiet_from_ms = sim->now_ms;
    if (sim->by_command) { /* allow several commands before the quiet time */
        sim->reconfigure_until_ms = sim->now_ms + 200 + draw(sim, 1000);
        sim->quiet_from_ms = sim->reconfigure_until_ms;
        rest_ms += sim->quiet_from_ms - sim->now_ms;
    }
    sim_faults_rest(sim, rest_ms);
    sim->quiet_until_ms = sim->quiet_from_ms + 1000 + draw(sim, 3000);
    sim_count(sim, SIM_reshuffle);
    sim_say(sim, "%u changes of the members are to come", aim->rounds);
}

/* --- Writes that a new leader overtakes --- */

/* Demotes a voter other than the leader. Returns its id, or 0 if the leader refuses. */
static unsigned demote_any(struct sim *sim, unsigned leader)
{
    unsigned others = sim_electable_voters(sim, leader) & ~(1u << leader);
    unsigned server = (unsigned)__builtin_ffs((int)(others >> 1));
    sim->membership_changed = true;
    return server != 0 && change(sim, leader, server, SIM_ROLE_STANDBY) ? server : 0;
}

void sim_aim_overtake(struct sim *sim)
{
    struct overtaking *overtaking = &sim->aim->overtaking;
    unsigned leader = sim_leader(sim);
    if (leader == 0 || sim->node_count < 3) {
        return;
    }
    sim_faults_heal_links(sim);
    sim_faults_rest(sim, 2u * OVERTAKE_MS);
    *overtaking = (struct overtaking){.cut_ms = sim->now_ms + 100, .leader = leader};
    /* After the demotion, the other voters must still be a majority without the leader. */
    if (!sim->by_command && __builtin_popcount(sim_electable_voters(sim, leader)) >= 4) {
        overtaking->follower = demote_any(sim, leader);
        sim->nodes[overtaking->follower].stalled_until_ms = overtaking->cut_ms + OVERTAKE_MS;
    }
}

static void run_overtaking(struct sim *sim)
{
    struct overtaking *overtaking = &sim->aim->overtaking;
    unsigned leader = overtaking->leader;
    if (overtaking->cut_ms != 0 && sim->now_ms >= overtaking->cut_ms) {
        overtaking->cut_ms = 0;
        overtaking->heal_ms = sim->now_ms + OVERTAKE_MS;
        sim->nodes[leader].stalled_until_ms = overtaking->heal_ms;
        sim_faults_cut(sim, 1u << leader | 1u << overtaking->follower);
        if (overtaking->follower != 0 && sim_leader(sim) == leader) {
            (void)demote_any(sim, leader);
        }
    } else if (overtaking->heal_ms != 0) {
        unsigned next = sim_leader(sim);
        bool is_elected = next != 0 && next != leader;
        if (is_elected || sim->now_ms >= overtaking->heal_ms) {
            overtaking->heal_ms = 0;
            sim_faults_heal_links(sim);
            SOMETIMES(sim, is_elected && sim->nodes[leader].write != NULL, write_overtaken);
        }
    }
}

/* --- Planned faults --- */

/* Sometimes plans a fault for the moment when a timer opens a poll, or effects may run. */
static void aim_at_vote(struct sim *sim)
{
    uint64_t vote_ms = sim_is_bound(sim) ? sim_constitution_next_enactment(sim)
                                         : sim_tracks_next_vote(sim);
    if (vote_ms == sim->aim->vote_ms || vote_ms > sim_wall_ms(sim) + VOTE_NEAR_MS) {
        return;
    }
    sim->aim->vote_ms = vote_ms;
    unsigned leader = sim_leader(sim);
    /* Polls open less often than leaders are elected, so use a higher probability. */
    if (leader != 0 && !sim->faults_over &&
        sim_random_happens(&sim->fault_random, 4 * sim->aim->alertness)) {
        strike_soon(sim, leader);
        sim_count(sim, sim_is_bound(sim) ? SIM_aimed_at_enactment : SIM_aimed_at_vote);
    }
}

void sim_aim_run(struct sim *sim)
{
    struct sim_aim *aim = sim->aim;
    aim_at_vote(sim);
    run_overtaking(sim);
    if (aim->strike_ms != 0 && sim->now_ms >= aim->strike_ms) {
        aim->strike_ms = 0;
        strike(sim, aim->leader);
    }
    if (aim->change_ms != 0 && sim->now_ms >= aim->change_ms && !sim->by_command &&
        sim_leader(sim) != 0) {
        sim_aim_members(sim);
    }
}

/* --- After the last fault --- */

static unsigned draw_minority(struct sim *sim)
{
    unsigned first = 1 + (unsigned)draw(sim, sim->node_count);
    unsigned minority = 0;
    for (unsigned i = 0; i < (sim->node_count - 1) / 2; i++) {
        minority |= 1u << (1 + (first + i) % sim->node_count);
    }
    return minority;
}

/* Finds a minority without which the other nodes can elect a leader only after one of them has
 * learned another's term. Returns its nodes as bits, or 0 if there is none. */
static unsigned find_minority(const struct sim *sim)
{
    unsigned all = (2u << sim->node_count) - 2;
    for (unsigned minority = 2; minority < all; minority += 2) {
        if (__builtin_popcount(minority) == ((int)sim->node_count - 1) / 2 &&
            sim_electable_needs_terms(sim, all & ~minority)) {
            return minority;
        }
    }
    return 0;
}

void sim_aim_end(struct sim *sim)
{
    if (sim->membership_changed) {
        return;
    }
    bool by_lot = draw(sim, 2) == 0;
    unsigned minority = find_minority(sim);
    SOMETIMES(sim, minority != 0, majority_needs_terms);
    if (minority == 0 && by_lot) {
        minority = draw_minority(sim);
    }
    for (unsigned id = 1; id <= sim->node_count; id++) {
        struct sim_node *node = &sim->nodes[id];
        if ((minority >> id & 1) != 0) {
            if (node->up) {
                sim_node_crash(sim, id);
            }
            node->restart_ms = sim->now_ms + 10u * SIM_ELECTION_MS;
        }
    }
}
