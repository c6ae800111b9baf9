/* Tests that a halt ends for every node, despite floods, restarts and crashes
 * (docs/internals/CONSENSUS.md, "Halting"). */
#include "node/consensus/core.h"
#include "unit/support/halt_fixture.h"

static void a_members_flood_does_not_delay_the_chair(void **state)
{
    (void)state;
    begin(3, 5);
    seed("command", SEEDED_ERROR, "poison");
    (void)SEND(&ann, "proposal.submit", POISON);
    const struct replica_place place = expect_halt("command:0");
    /* The commands pile up, as if they had all arrived in one iteration of the event loop. */
    world->nodes[world_leader(world)].replica->halt.endorsing.ask_ms = world->now_ms + 1;
    for (unsigned i = 0; i < 1000; i++) {
        (void)SEND(&ann, "cluster.set-aside", "{'entry': 1, 'part': 'entry'}");
    }
    uint64_t begun_ms = world->now_ms;
    EXPECT("ok", halt_set_aside(world, world_leader(world), place));
    assert_in_range(world->now_ms - begun_ms, 0, 1000); /* virtual time */
    end();
}

/* The leader has no room for another command when it halts. */
static void forwarded_commands_leave_room_for_the_chair(void **state)
{
    (void)state;
    begin(3, 5);
    unsigned leader = world_leader(world);
    unsigned follower = leader % 3 + 1;
    seed("command", SEEDED_ERROR, "poison");
    world->network.delay_max_ms = world->network.delay_min_ms; /* they arrive at once */
    (void)halt_send(world, follower, &ann, "proposal.submit", POISON);
    for (unsigned i = 1; i < LIMIT_COMMANDS_IN_FLIGHT; i++) {
        (void)halt_send(world, follower, &ann, "proposal.submit", "{}");
    }
    EXPECT("ok", halt_set_aside(world, leader, expect_halt("command:0")));
    world_close(world);
    buffer_close(&answer);
}

/* Lets one node apply an entry of eight commands, which the others cannot apply. Its tree shrinks
 * when the whole entry is set aside. */
static struct replica_place halt_all_but(unsigned node)
{
    mended[node] = true;
    seed("entry", SEEDED_ERROR, "poison");
    for (unsigned i = 0; i < 8; i++) {
        (void)vote("long");
    }
    (void)world_await(world, SEND(&ann, "proposal.submit", POISON));
    if (node == world_leader(world)) { /* makes it sign its root */
        (void)world_await(world,
                          world_await_final(world, node, halt_status(world, node).tlog_size, 400));
    }
    return expect_halt("entry");
}

static bool has_amended(struct world *w, void *node)
{
    const struct replica *replica = w->nodes[*(unsigned *)node].replica;
    return replica->halt.amended_index != 0 &&
           replica->state.applied_index >= replica->halt.amended_index;
}

/* The leader has signed a root over the original entry. It restarts before its tree has that size
 * again: at once, or after the next final checkpoint. */
static void an_outdated_root_stays_excused_after_a_restart(void **state)
{
    (void)state;
    for (unsigned late = 0; late <= 1; late++) {
        begin(3, 5);
        unsigned node = world_leader(world);
        uint64_t token = halt_set_aside(world, node % 3 + 1, halt_all_but(node));
        assert_true(world_run_until(world, has_amended, &node, HALT_TIMEOUT_MS));
        if (late) {
            halt_expect_equal(world);
            world_run(world, 500); /* it saves the checkpoint */
        }
        assert_true(world->nodes[node].replica->checkpoints.signed_last.size >
                    halt_status(world, node).tlog_size);
        restart(node, late);
        EXPECT("ok", token);
        for (unsigned i = 0; i < 8; i++) {
            EXPECT("ok", vote("long"));
        }
        end();
    }
}

static void a_rebuild_forgets_the_checks_of_the_old_tree(void **state)
{
    (void)state;
    begin(3, 5);
    unsigned node = world_leader(world) % 3 + 1;
    world->nodes[node].signs = false; /* a signed root would hold the checks back too */
    restart(node, false);
    halt_expect_equal(world);
    EXPECT("ok", halt_set_aside(world, node, halt_all_but(node)));
    halt_expect_equal(world);
    world_run(world, 500);
    assert_int_equal(replica_checked(world->nodes[node].replica)->index,
                     halt_status(world, node).applied_index);
    end();
}

/* The node that has applied the original entry hears only from a follower. */
static void a_node_without_the_warrant_is_not_quarantined(void **state)
{
    (void)state;
    begin(3, 5);
    unsigned leader = world_leader(world);
    unsigned node = leader % 3 + 1;
    const struct replica_place place = halt_all_but(node);
    world->cut[leader][node] = world->cut[node][leader] = true;
    EXPECT("ok", halt_set_aside(world, leader, place));
    world_run(world, HALT_TIMEOUT_MS);
    assert_int_equal(halt_status(world, node).diverged_size, 0);
    world_heal(world);
    for (unsigned i = 0; i < 8; i++) {
        EXPECT("ok", vote("long"));
    }
    end();
}

/* The part of the log that is still missing may have a warrant that the node has endorsed. */
static void a_node_that_fetches_its_lost_log_signs_nothing(void **state)
{
    (void)state;
    begin(3, 5);
    struct replica *replica = world->nodes[world_leader(world) % 3 + 1].replica;
    world_run(world, 2000);
    uint64_t signed_size = replica->checkpoints.signed_last.size;
    replica->votes_after = replica->state.applied_index + 2;
    EXPECT("ok", vote("long"));
    halt_expect_equal(world);
    assert_int_equal(replica->checkpoints.signed_last.size, signed_size);
    EXPECT("ok", vote("long"));
    world_run(world, 2000);
    assert_int_equal(replica->checkpoints.signed_last.size, signed_size + 2);
    end();
}

/* One node has crashed in an entry that the others apply. */
static void a_crashed_entry_is_tried_again_once(void **state)
{
    (void)state;
    begin(3, 5);
    unsigned node = world_leader(world) % 3 + 1;
    struct replica_config *config = &world->nodes[node].replica->config;
    config->crashed.place.entry = halt_status(world, node).applied_index + 1;
    EXPECT("ok", vote("long"));
    (void)halt_await(world, node);
    halt_expect_equal(world);

    config->crashed.place.entry = halt_status(world, node).applied_index + 1;
    config->crashed.again = true;
    EXPECT("ok", vote("long"));
    world_run(world, 5000);
    assert_string_equal(halt_status(world, node).halt.cause, "the process crashed");
    restart(node, false);
    end();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_members_flood_does_not_delay_the_chair),
        cmocka_unit_test(forwarded_commands_leave_room_for_the_chair),
        cmocka_unit_test(an_outdated_root_stays_excused_after_a_restart),
        cmocka_unit_test(a_rebuild_forgets_the_checks_of_the_old_tree),
        cmocka_unit_test(a_node_without_the_warrant_is_not_quarantined),
        cmocka_unit_test(a_node_that_fetches_its_lost_log_signs_nothing),
        cmocka_unit_test(a_crashed_entry_is_tried_again_once),
    };
    assert_int_equal(auth_init(), CONCLAVE_OK);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
