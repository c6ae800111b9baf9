/* Tests what the nodes know of each other's logs (known_progress.h). In every test, the virtual
 * world checks at each start that the node's log is not shorter than the others know. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/consensus/membership/known_progress.h"
#include "support/world.h"

/* The reports that the hosts of two nodes got about each node. */
static struct told {
    uint64_t term, index;
} told[4][4];

static void note(unsigned by, uint64_t node_id, uint64_t term, uint64_t index)
{
    assert_true(node_id >= 1 && node_id <= 3 && node_id != by);
    told[by][node_id] = (struct told){term, index};
}

static void on_logged(void *context, uint64_t node_id, uint64_t term, uint64_t index)
{
    note(((struct world_node *)context)->id, node_id, term, index);
}

static bool all_know_all(struct world *world, void *context)
{
    const uint64_t *index = context;
    (void)world;
    for (unsigned by = 1; by <= 3; by++) {
        for (unsigned node = 1; node <= 3; node++) {
            if (by != node && told[by][node].index < *index) {
                return false;
            }
        }
    }
    return true;
}

static void test_each_learns_of_all(void **state)
{
    (void)state;
    const struct world_config config = {.seed = 5, .node_count = 3};
    struct world *world = world_open(&config);
    for (unsigned node = 1; node <= 3; node++) {
        world->nodes[node].host.logged = on_logged;
    }
    world_start_all(world);
    unsigned leader = world_await_leader(world, 3000);
    assert_int_not_equal(leader, 0);
    struct replica_status status;
    replica_status(world->nodes[leader].replica, &status);
    assert_true(status.commit_index >= REPLICA_BOOTSTRAP_ENTRIES);
    assert_true(world_run_until(world, all_know_all, &status.commit_index, 5000));
    unsigned follower = leader % 3 + 1;
    assert_int_equal(told[leader][follower].term, status.term);

    /* The leader knows the last acknowledgement; a follower does not. */
    uint64_t term, index;
    assert_true(replica_acknowledged(world->nodes[leader].replica, follower, &term, &index));
    assert_true(term == status.term && index == status.commit_index);
    assert_false(replica_acknowledged(world->nodes[follower].replica, leader, &term, &index));
    assert_string_equal(world->broken, "");
    world_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_each_learns_of_all),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
