/* Tests random configuration changes by any leader, with partitions and crashes. There is never
 * more than one history, and there is a leader whenever a majority of every configuration in use is
 * up (Ongaro, "Consensus: Bridging Theory and Practice", section 4.2.4). CONCLAVE_SOAK_SEEDS=10000
 * test_replica_changes runs more seeds.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>
#include <raft.h>

#include "common/base/logger.h"
#include "support/changes.h"
#include "support/replica_change.h"
#include "support/tier.h"

static unsigned lot(struct world *world, unsigned bound)
{
    return (unsigned)world_random(world, bound);
}

static unsigned any_node(struct world *world)
{
    return 1 + lot(world, world->config.node_count);
}

static struct world *open_world(uint64_t seed)
{
    const struct world_config config = {
        .seed = seed,
        .node_count = 2 + (unsigned)(seed % 5),
        .catchup = {.behind_entries = seed / 5 % 4, .chunk_bytes = 500}};
    struct world *world = world_open(&config);
    if (lot(world, 3) == 0) {
        (void)world_add(world);
    }
    world_start_all(world);
    assert_int_not_equal(world_await_leader(world, 10000), 0);
    if (lot(world, 3) == 0) {
        world->network.loss = lot(world, 2000);
        world->network.repetition = lot(world, 1000);
        world->network.straggling = lot(world, 500);
    }
    world->disks.write_max_ms = lot(world, 3) == 0 ? 1 + lot(world, 100) : 2;
    return world;
}

/* Requests a change from each node that believes it leads. Most requests are refused. */
static void ask_leaders(struct world *world)
{
    static const int roles[] = {CHANGES_REMOVE, RAFT_STANDBY, RAFT_VOTER, RAFT_VOTER, RAFT_SPARE};
    for (unsigned id = 1; id <= world->config.node_count; id++) {
        struct replica_status status;
        if (!world->nodes[id].up) {
            continue;
        }
        replica_status(world->nodes[id].replica, &status);
        if (status.state == REPLICA_LEADER) {
            char address[LIMIT_ADDRESS_BYTES + 1];
            unsigned node = any_node(world);
            int role = roles[lot(world, sizeof roles / sizeof roles[0])];
            (void)snprintf(address, sizeof address, "127.0.0.1:%u", 7100 + node);
            (void)!replica_change(world->nodes[id].replica, node, address, role);
        }
    }
}

static void start_those_down(struct world *world)
{
    for (unsigned id = 1; id <= world->config.node_count; id++) {
        if (!world->nodes[id].up) {
            assert_int_equal(world_start(world, id), CONCLAVE_OK);
        }
    }
}

static void disturb(struct world *world)
{
    unsigned node = any_node(world);
    switch (lot(world, 6)) {
    case 0:
        world_heal(world);
        break;
    case 1:
    case 2:
        changes_split(world, lot(world, 1u << world->config.node_count) << 1);
        break;
    case 3:
        if (world->nodes[node].up) {
            world_crash(world, node);
        }
        break;
    case 4:
        start_those_down(world);
        break;
    default:
        break;
    }
}

static bool has_majority(unsigned voters, unsigned up)
{
    return 2 * __builtin_popcount(voters & up) > __builtin_popcount(voters);
}

/* Crashes some nodes, but leaves a majority of every node's configuration. */
static void leave_majorities(struct world *world)
{
    unsigned up = 0;
    unsigned voters[WORLD_NODES + 1];
    unsigned count = world->config.node_count;
    for (unsigned id = 1; id <= count; id++) {
        voters[id] = changes_voters(world, id);
        up |= CHANGES_NODE(id);
    }
    for (unsigned i = 0; i < 4; i++) {
        unsigned node = any_node(world);
        bool needed = !world->nodes[node].up;
        for (unsigned id = 1; id <= count; id++) { /* a joining node has no configuration yet */
            needed = needed ||
                     (voters[id] != 0 && !has_majority(voters[id], up & ~CHANGES_NODE(node)));
        }
        if (!needed) {
            world_crash(world, node);
            up &= ~CHANGES_NODE(node);
        }
    }
}

static bool goes_on(struct world *world)
{
    for (unsigned i = 0; i < 5; i++) {
        unsigned leader = world_await_leader(world, 3000);
        if (leader != 0 && changes_decide(world, leader)) {
            return true;
        }
    }
    return false;
}

static void run(uint64_t seed)
{
    struct world *world = open_world(seed);
    for (unsigned round = 5 + lot(world, 40); round > 0 && world->broken[0] == 0; round--) {
        disturb(world);
        for (unsigned i = lot(world, 6); i > 0; i--) {
            ask_leaders(world);
            world_run(world, lot(world, 3) == 0 ? lot(world, 800) : lot(world, 30));
        }
    }
    world_heal(world);
    world->network = (struct world_network){.delay_min_ms = 1, .delay_max_ms = 4};
    world->disks = (struct world_disks){.write_max_ms = 2};
    start_those_down(world);
    leave_majorities(world);
    bool went_on = goes_on(world);
    if (world->broken[0] != 0 || !went_on) {
        fail_msg("seed %llu: %s", (unsigned long long)seed,
                 world->broken[0] != 0 ? world->broken : "nothing is decided any more");
    }
    world_close(world);
}

static void test_one_history_and_a_leader(void **state)
{
    (void)state;
    uint64_t seeds = tier_seeds(300, 900);
    for (uint64_t seed = 1; seed <= seeds; seed++) {
        run(seed);
    }
}

int main(void)
{
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_one_history_and_a_leader)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
