/* Tests early elections after the connections with the leader are lost: a dead leader is replaced
 * soon, and a living one never. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "node/consensus/replica_metrics.h"
#include "support/packed.h"
#include "support/world.h"

#define TIMEOUT_MS  5000u
#define SEEDS       40u
#define ELECTION_MS 300u /* default; the random timeout is up to twice as long */

static struct world *open_world(uint64_t seed, unsigned node_count, unsigned *leader)
{
    const struct world_config config = {.seed = seed, .node_count = node_count};
    struct world *world = world_open(&config);
    world_start_all(world);
    *leader = world_await_leader(world, TIMEOUT_MS);
    assert_int_not_equal(*leader, 0);
    world_run(world, 500);
    return world;
}

static void close_world(struct world *world)
{
    assert_string_equal(world->broken, "");
    world_close(world);
}

static uint64_t term_of(struct world *world, unsigned node)
{
    struct replica_status status;
    replica_status(world->nodes[node].replica, &status);
    return status.term;
}

/* Reports to the others that a node's sockets have closed, as the network would. */
static void lose(struct world *world, unsigned lost)
{
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        if (node != lost && world->nodes[node].up) {
            replica_peer_lost(world->nodes[node].replica, lost);
            world->nodes[node].tick_ms = world->now_ms; /* the host reads the deadline again */
        }
    }
}

/* Returns the time from the leader's death to the next leader. */
static uint64_t gap_after_death(uint64_t seed, unsigned node_count, bool told)
{
    unsigned leader;
    struct world *world = open_world(seed, node_count, &leader);
    uint64_t died_ms = world->now_ms;
    world_crash(world, leader);
    if (told) {
        lose(world, leader);
    }
    unsigned next = world_await_leader(world, TIMEOUT_MS);
    assert_int_not_equal(next, 0);
    assert_int_not_equal(next, leader);
    uint64_t gap_ms = world->now_ms - died_ms;
    close_world(world);
    return gap_ms;
}

/* With the report, most elections end before the timeout would have started one, and none ends
 * later. */
static void test_a_dead_leader_is_replaced_soon(void **state)
{
    (void)state;
    for (unsigned nodes = 3; nodes <= 5; nodes += 2) {
        unsigned soon = 0;
        for (uint64_t seed = 1; seed <= SEEDS; seed++) {
            uint64_t told_ms = gap_after_death(seed, nodes, true);
            /* minus a heartbeat interval */
            assert_true(gap_after_death(seed, nodes, false) >= ELECTION_MS - 50);
            assert_true(told_ms <= 4 * ELECTION_MS);
            soon += told_ms < ELECTION_MS / 2;
        }
        assert_true(soon >= SEEDS * 8 / 10);
    }
}

/* A living leader stays, however often other nodes lose their connections with it. They do not lose
 * them within the same heartbeat interval: two of three nodes without contact may elect another
 * leader. */
static void test_a_living_leader_stays(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        unsigned leader;
        struct world *world = open_world(seed, 3, &leader);
        uint64_t term = term_of(world, leader);
        for (unsigned i = 0; i < 20; i++) {
            unsigned node = 1 + (leader + i % 2) % 3;
            replica_peer_lost(world->nodes[node].replica, leader);
            replica_peer_lost(world->nodes[node].replica, 1 + node % 3);
            replica_peer_lost(world->nodes[leader].replica, node);
            world->nodes[node].tick_ms = world->now_ms;
            world_run(world, 70 + 10 * i);
        }
        assert_int_equal(world_leader(world), leader);
        assert_int_equal(term_of(world, leader), term);
        close_world(world);
    }
}

/* A node that the leader cannot reach stands for election without success, changes no term, and
 * returns. */
static void test_an_isolated_node_changes_no_term(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        unsigned leader;
        struct world *world = open_world(seed, 3, &leader);
        unsigned cut_off = leader % 3 + 1;
        uint64_t term = term_of(world, leader);
        world->cut[leader][cut_off] = world->cut[cut_off][leader] = true;
        replica_peer_lost(world->nodes[cut_off].replica, leader);
        world->nodes[cut_off].tick_ms = world->now_ms;
        world_run(world, 3000);
        assert_int_equal(world_leader(world), leader);
        world_heal(world);
        assert_true(world_await_equal(world, TIMEOUT_MS));
        assert_int_equal(world_leader(world), leader);
        assert_int_equal(term_of(world, leader), term);
        close_world(world);
    }
}

static bool stands(struct world *world, void *context)
{
    const uint64_t *term = context;
    for (unsigned node = 1; node <= 3; node++) {
        if (world->nodes[node].up && term_of(world, node) > *term) {
            return true;
        }
    }
    return false;
}

/* A node is isolated just after a majority would have voted for it. It repeats the pre-vote each
 * time, so it returns in the same term and does not depose the leader. */
static void test_a_node_that_is_isolated_as_a_candidate(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        unsigned leader;
        struct world *world = open_world(seed, 3, &leader);
        uint64_t term = term_of(world, leader);
        world_crash(world, leader);
        assert_true(world_run_until(world, stands, &term, TIMEOUT_MS));
        unsigned cut_off = leader % 3 + 1;
        cut_off = term_of(world, cut_off) > term ? cut_off : cut_off % 3 + 1;
        world_isolate(world, cut_off);
        assert_int_equal(world_start(world, leader), CONCLAVE_OK);
        unsigned next = world_await_leader(world, TIMEOUT_MS);
        world_run(world, 10 * TIMEOUT_MS);
        assert_int_equal(term_of(world, cut_off), term + 1);
        assert_int_equal(world_leader(world), next);
        term = term_of(world, next);
        world_heal(world);
        assert_true(world_await_equal(world, TIMEOUT_MS));
        world_run(world, TIMEOUT_MS);
        assert_int_equal(world_leader(world), next);
        assert_int_equal(term_of(world, next), term);
        close_world(world);
    }
}

/* The machine with all nodes is paused for longer than an election timeout. No node was silent,
 * although none of them received anything. */
static void test_a_pause_of_all_changes_no_leader(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        unsigned leader;
        struct world *world = open_world(seed, 3, &leader);
        uint64_t term = term_of(world, leader);
        for (unsigned node = 1; node <= 3; node++) {
            world_hold(world, node, 3 * ELECTION_MS);
        }
        world_run(world, 10 * ELECTION_MS);
        assert_int_equal(world_leader(world), leader);
        assert_int_equal(term_of(world, leader), term);
        close_world(world);
    }
}

/* A node that is delayed at every election timeout starts an election at the second one. */
static void test_a_delayed_node_still_starts_elections(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        unsigned leader;
        struct world *world = open_world(seed, 3, &leader);
        unsigned follower = leader % 3 + 1;
        struct replica *replica = world->nodes[follower].replica;
        uint64_t before = metric_value(&replica_metrics(replica)->candidacies);
        world_crash(world, leader);
        world_crash(world, follower % 3 + 1);
        for (unsigned times = 1; times <= 2; times++) {
            world_hold(world, follower, 3 * ELECTION_MS);
            world_run(world, 3 * ELECTION_MS + 20); /* the election timer was restarted */
            assert_int_equal(metric_value(&replica_metrics(replica)->candidacies),
                             before + times - 1);
        }
        close_world(world);
    }
}

/* The leader that each node last reported to its watchers. */
struct told {
    uint64_t leader[4], term[4];
};

static void hear_event(void *context, unsigned node, struct slice event)
{
    struct told *told = context;
    if (packed_is(event, "type", "leader.changed")) {
        told->leader[node] = packed_u64(event, "leader");
        told->term[node] = packed_u64(event, "term");
    }
}

/* A node that votes for the transfer target does not know a leader of the new term yet. */
static void test_watchers_learn_of_the_new_leader(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        unsigned leader;
        struct told told = {0};
        struct world *world = open_world(seed, 3, &leader);
        world->watch.context = &told;
        world->watch.event = hear_event;
        replica_transfer(world->nodes[leader].replica);
        world_run(world, 1000);
        unsigned transfer_target = world_leader(world);
        assert_int_not_equal(transfer_target, leader);
        for (unsigned node = 1; node <= 3; node++) {
            assert_int_equal(told.term[node], term_of(world, transfer_target));
            assert_int_equal(told.leader[node], transfer_target);
        }
        close_world(world);
    }
}

/* A leader stops while commands are being replicated, so no other log equals its own. Leadership is
 * not transferred to a dead node. */
static void test_a_dead_node_is_no_transfer_target(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        unsigned leader;
        struct world *world = open_world(seed, 3, &leader);
        unsigned dead = leader == 3 ? 2 : 3;
        uint64_t term = term_of(world, leader);
        world_crash(world, dead);
        world_run(world, 1000);
        struct actor member;
        struct buffer command;
        actor_init(&member, "ada");
        buffer_init(&command, LIMIT_FRAME_BYTES);
        actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + TIMEOUT_MS,
                    &member);
        uint64_t token = world_submit(world, leader, buffer_slice(&command), TIMEOUT_MS);
        buffer_close(&command);
        world_run(world, 1);
        replica_transfer(world->nodes[leader].replica);
        assert_true(world_run_until(world, stands, &term, ELECTION_MS / 2));
        assert_int_equal(world_await(world, token)->code, CONCLAVE_OK);
        world_run(world, ELECTION_MS / 2);
        assert_int_equal(world_leader(world), 6 - leader - dead);
        close_world(world);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_dead_leader_is_replaced_soon),
        cmocka_unit_test(test_a_living_leader_stays),
        cmocka_unit_test(test_an_isolated_node_changes_no_term),
        cmocka_unit_test(test_a_node_that_is_isolated_as_a_candidate),
        cmocka_unit_test(test_watchers_learn_of_the_new_leader),
        cmocka_unit_test(test_a_dead_node_is_no_transfer_target),
        cmocka_unit_test(test_a_pause_of_all_changes_no_leader),
        cmocka_unit_test(test_a_delayed_node_still_starts_elections),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
