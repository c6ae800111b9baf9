/* A node without a vote in an uncommitted configuration neither voted nor stood for election. So a
 * cluster could stay without a leader for ever, although all its nodes were up.
 *
 * 1. A leader that was cut off removed itself, while the others continued. When they needed its
 *    vote, it refused, because its own log said that it had none. Found by conclave-sim, seeds 404
 *    and 756 of commit 33bf484.
 * 2. A leader of four that was cut off removed itself, and one of the others crashed. The remaining
 *    two needed its vote, but its log was longer than theirs, and it did not stand for election
 *    itself (Ongaro, "Consensus: Bridging Theory and Practice", section 4.2.2, figure 4.6).
 * 3. A leader that gave up its own vote counted itself among the voters that it reached. It stayed
 *    leader with one of three voters, and kept that voter from voting for another leader. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <raft.h>

#include "common/base/logger.h"
#include "support/changes.h"

#define ALL 0xfeu

static struct world *open_world(unsigned node_count, unsigned *leader)
{
    const struct world_config config = {.seed = 1, .node_count = node_count};
    struct world *world = world_open(&config);
    world_start_all(world);
    *leader = world_await_leader(world, 5000);
    assert_int_not_equal(*leader, 0);
    world_run(world, 500);
    return world;
}

/* Checks that there is a leader and that it can commit. */
static void check_leader(struct world *world)
{
    unsigned leader = world_await_leader(world, 5000);
    assert_int_not_equal(leader, 0);
    world_run(world, 1000); /* a leader that has no vote steps down */
    leader = world_await_leader(world, 5000);
    assert_true(leader != 0 && changes_decide(world, leader));
    assert_string_equal(world->broken, "");
}

static void test_a_removed_node_votes_until_the_removal_is_committed(void **state)
{
    (void)state;
    unsigned removed;
    struct world *world = open_world(3, &removed);
    changes_split(world, CHANGES_NODE(removed));
    changes_make(world, removed, removed, CHANGES_REMOVE);
    unsigned leader = changes_await_leader(world, ALL & ~CHANGES_NODE(removed), 5000);
    assert_int_not_equal(leader, 0);
    changes_make(world, leader, 6 - leader - removed, CHANGES_REMOVE);
    world_run(world, 3000); /* nothing can be committed now without the first leader */
    assert_int_equal(world_leader(world), 0);
    world_heal(world);
    check_leader(world);
    assert_int_equal(changes_voters(world, leader), CHANGES_NODE(leader) | CHANGES_NODE(removed));
    world_close(world);
}

static void check_standing(int role)
{
    unsigned removed;
    struct world *world = open_world(4, &removed);
    unsigned dead = removed % 4 + 1;
    for (unsigned from = 1; from <= 4; from++) {
        for (unsigned to = 1; to <= 4; to++) {
            world->cut[from][to] = from != to;
        }
    }
    changes_make(world, removed, removed, role);
    world_crash(world, dead);
    world_run(world, 2000);
    assert_int_equal(world_leader(world), 0);
    world_heal(world);
    check_leader(world);
    assert_int_equal(changes_voters(world, world_leader(world)), 0x1e & ~CHANGES_NODE(removed));
    assert_int_equal(world_start(world, dead), CONCLAVE_OK);
    check_leader(world);
    world_close(world);
}

static void test_a_removed_node_stands_for_election_until_then(void **state)
{
    (void)state;
    check_standing(CHANGES_REMOVE);
    check_standing(RAFT_STANDBY);
}

static void test_a_leader_without_a_vote_does_not_count_itself(void **state)
{
    (void)state;
    unsigned first;
    struct world *world = open_world(4, &first);
    unsigned reached = first % 4 + 1;
    unsigned other = reached % 4 + 1;
    world_crash(world, other % 4 + 1);
    world->cut[first][other] = world->cut[other][first] = true;
    changes_make(world, first, first, RAFT_STANDBY);
    unsigned pair = CHANGES_NODE(reached) | CHANGES_NODE(other);
    unsigned leader = changes_await_leader(world, pair, 5000);
    assert_true(leader != 0 && changes_decide(world, leader));
    assert_string_equal(world->broken, "");
    world_close(world);
}

int main(void)
{
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_removed_node_votes_until_the_removal_is_committed),
        cmocka_unit_test(test_a_removed_node_stands_for_election_until_then),
        cmocka_unit_test(test_a_leader_without_a_vote_does_not_count_itself),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
