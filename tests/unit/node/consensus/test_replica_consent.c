/* Tests when a cluster raises its state machine version by itself, and what it says while it waits.
 * tests/sim/sim_rules.c does this under faults. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "common/base/state_version.h"
#include "support/world.h"

constexpr unsigned NODES = 3;
constexpr uint64_t WHILE_MS = 10000; /* many times as long as a raise takes */

static struct replica_consent consents[NODES + 1];

static void host_consent(void *context, struct replica_consent *consent)
{
    const struct world_node *node = context;
    *consent = consents[node->id];
}

static void start(struct world *world, unsigned node, uint32_t state_version_max)
{
    world->nodes[node].state_version_max = state_version_max;
    assert_int_equal(world_start(world, node), CONCLAVE_OK);
    world->nodes[node].host.consent = host_consent;
    world_greet(world, node);
}

/* Starts a cluster of this version, whose last node has a program that knows `last_max`. */
static struct world *open_world(unsigned rules, uint32_t last_max)
{
    struct world *world =
        world_open(&(struct world_config){.seed = 8, .node_count = NODES, .rules = rules});
    for (unsigned node = 1; node <= NODES; node++) {
        start(world, node, node == NODES ? last_max : STATE_VERSION_MAX);
    }
    assert_int_not_equal(world_await_leader(world, 3000), 0);
    return world;
}

static void expect_version(struct world *world, uint32_t version)
{
    world_run(world, WHILE_MS);
    for (unsigned node = 1; node <= NODES; node++) {
        if (world->nodes[node].up) {
            assert_int_equal(world_status(world, node).state_version, version);
        }
    }
}

/* Expects that node 1 names one reason to wait, whether it leads or not. */
static void expect_wait(struct world *world, enum replica_wait_kind kind, uint64_t node_id)
{
    expect_version(world, 7);
    const struct replica_raise raise = world_status(world, 1).raise;
    assert_true(raise.is_wanted);
    assert_int_equal(raise.wait_count, 1);
    assert_int_equal(raise.waits[0].kind, kind);
    assert_int_equal(raise.waits[0].node_id, node_id);
}

static void expect_raise(struct world *world)
{
    expect_version(world, 8);
    assert_false(world_status(world, 1).raise.is_wanted);
    const uint64_t last_index = world_status(world, 1).last_index;
    world_run(world, WHILE_MS);
    assert_int_equal(world_status(world, 1).last_index, last_index);
    assert_string_equal(world->broken, "");
    world_close(world);
}

static void every_version_is_raised(void **)
{
    for (unsigned rules = 2; rules <= 7; rules++) {
        expect_raise(open_world(rules == 2 ? 0 : rules, 8));
    }
}

static void an_old_node_is_awaited(void **)
{
    struct world *world = open_world(7, 7);
    expect_wait(world, REPLICA_WAIT_NODE, 3);
    world_crash(world, 3);
    expect_wait(world, REPLICA_WAIT_NODE, 3);
    start(world, 3, 8);
    expect_raise(world);
}

static void one_node_holds_the_raise(void **)
{
    consents[2].is_held = true;
    struct world *world = open_world(7, 8);
    expect_wait(world, REPLICA_WAIT_HOLD, 2);
    world_crash(world, 2);
    expect_wait(world, REPLICA_WAIT_NODE, 2);
    consents[2].is_held = false;
    start(world, 2, 8);
    expect_raise(world);
}

static void a_backup_is_awaited(void **)
{
    consents[3].lacks_backup = true;
    struct world *world = open_world(7, 8);
    expect_wait(world, REPLICA_WAIT_BACKUP, 3);
    consents[3].lacks_backup = false;
    expect_raise(world);
}

static void a_consent_does_not_outlast_its_node(void **)
{
    consents[1].is_held = true;
    struct world *world = open_world(7, 8);
    expect_wait(world, REPLICA_WAIT_HOLD, 1);
    world_isolate(world, 3);
    world_run(world, WHILE_MS);
    consents[1].is_held = false;
    expect_wait(world, REPLICA_WAIT_NODE, 3);
    world_heal(world);
    expect_raise(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_version_is_raised),
        cmocka_unit_test(an_old_node_is_awaited),
        cmocka_unit_test(one_node_holds_the_raise),
        cmocka_unit_test(a_backup_is_awaited),
        cmocka_unit_test(a_consent_does_not_outlast_its_node),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
