/* Two leaders had a majority each, after two changes of the configuration by different leaders.
 *
 * 1. The leader of four nodes gives a fifth node a vote. Both are then cut off from the others.
 * 2. The other three elect a leader, whose log has all entries committed so far. This leader
 *    removes one of the three, and two nodes can commit that.
 * 3. The removed node has heard of neither change. With its vote, the first leader has three of
 *    five voters, and the second leader has two of three.
 *
 * Both leaders acknowledged commands. This is the fault of single-server changes that Ongaro
 * corrected in 2015: a leader must commit an entry of its own term before it changes the
 * configuration. The second leader needs a majority of four nodes for that entry. Then no log on
 * the other side is new enough for an election. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <raft.h>

#include "common/base/logger.h"
#include "support/log_memory.h"
#include "support/changes.h"
#include "support/replica_change.h"

#define ALL 0xfeu

static void test_a_leader_commits_an_entry_of_its_term_before_a_change(void **state)
{
    (void)state;
    const struct world_config config = {.seed = 1, .node_count = 4};
    struct world *world = world_open(&config);
    world_start_all(world);
    unsigned first = world_await_leader(world, 5000);
    assert_int_not_equal(first, 0);
    unsigned fifth = changes_join(world, first);
    world_run(world, 500);

    unsigned side = CHANGES_NODE(first) | CHANGES_NODE(fifth);
    changes_split(world, side);
    changes_make(world, first, fifth, RAFT_VOTER);
    unsigned second = changes_await_leader(world, ALL & ~side, 5000);
    assert_int_not_equal(second, 0);
    unsigned removed = 1;
    while (removed == first || removed == second) {
        removed++;
    }
    struct replica_status before;
    struct replica_status after;
    replica_status(world->nodes[second].replica, &before);
    changes_make(world, second, removed, CHANGES_REMOVE);
    replica_status(world->nodes[second].replica, &after);
    /* the new leader has no entry of its term yet */
    assert_true(before.last_index == before.commit_index);
    /* the change adds that entry and its own */
    assert_int_equal(after.last_index - before.last_index, 2);
    assert_true(changes_decide(world, second));

    side |= CHANGES_NODE(removed);
    changes_split(world, side);
    unsigned again = changes_await_leader(world, side, 5000);
    assert_string_equal(world->broken, "");
    assert_int_equal(again, 0);
    second = changes_await_leader(world, ALL & ~side, 5000);
    assert_true(second != 0 && changes_decide(world, second));

    world_heal(world);
    world_run(world, 3000);
    assert_true(changes_decide(world, world_await_leader(world, 5000)));
    assert_string_equal(world->broken, "");
    world_close(world);
}

static void fill(struct world *world, bool full)
{
    for (unsigned id = 1; id <= world->config.node_count; id++) {
        log_memory_fill(world->nodes[id].log, full, false);
    }
}

/* A leader with a full disk does not write the entry of its own term either. */
static void test_a_leader_with_a_full_disk_writes_no_entry_for_a_change(void **state)
{
    (void)state;
    const struct world_config config = {.seed = 1, .node_count = 3};
    struct world *world = world_open(&config);
    world_start_all(world);
    unsigned first = world_await_leader(world, 5000);
    assert_int_not_equal(first, 0);
    world_run(world, 500);
    uint64_t last_index = log_last_index(world->nodes[first].log);
    world_crash(world, first);
    assert_int_not_equal(world_await_leader(world, 5000), 0);
    fill(world, true);
    world_run(world, 100);
    /* leadership moves between the nodes, as each of them has a full disk */
    for (unsigned i = 0; i < 100; i++) {
        unsigned leader = world_leader(world);
        if (leader != 0) {
            assert_int_not_equal(
                replica_change(world->nodes[leader].replica, 4, "127.0.0.1:7104", RAFT_STANDBY),
                CONCLAVE_OK);
        }
        world_run(world, 20);
    }
    struct replica_status status;
    replica_status(world->nodes[first % 3 + 1].replica, &status);
    assert_int_equal(status.last_index, last_index);
    fill(world, false);
    world_run(world, 2000);
    changes_make(world, world_await_leader(world, 5000), 4, RAFT_STANDBY);
    assert_string_equal(world->broken, "");
    world_close(world);
}

int main(void)
{
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_leader_commits_an_entry_of_its_term_before_a_change),
        cmocka_unit_test(test_a_leader_with_a_full_disk_writes_no_entry_for_a_change),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
