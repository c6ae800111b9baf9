/* Tests that the failures which docs/operating/FAULT_MODEL.md lists under "Outages" give a vote its
 * time back, on virtual clusters. Each failure lasts past the vote's deadline. */
#include "common/auth/set_aside.h"
#include "support/log_memory.h"
#include "unit/support/halt_fixture.h"

#define OPEN_MS   60000u
#define OUTAGE_MS 90000u

static void open_vote(unsigned node_count)
{
    begin(node_count, 7);
    EXPECT("ok", SEND(&world->chair, "poll.open",
                      "{'id': 'vote', 'title': 'V', 'open_for_ms': %u, 'time_back': true, "
                      "'questions': [{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}",
                      OPEN_MS));
}

/* Expects that the poll still takes ballots, and has lost time once. */
static void expect_time_back(void)
{
    assert_int_not_equal(world_await_leader(world, HALT_TIMEOUT_MS), 0);
    EXPECT("ok", vote("vote"));
    halt_expect_equal(world);
    assert_int_equal(ask("poll.get", "id", "vote", 0), CONCLAVE_OK);
    assert_int_equal(packed_u64(buffer_slice(&answer), "outages.count"), 1);
    end();
}

/* Expects that the poll still has its first deadline. */
static void expect_no_change(void)
{
    halt_expect_equal(world);
    assert_int_equal(ask("poll.get", "id", "vote", 0), CONCLAVE_OK);
    const struct slice poll = buffer_slice(&answer);
    assert_int_equal(packed_u64(poll, "closes_at") - packed_u64(poll, "opened_at"), OPEN_MS);
}

static void fill_all(bool is_full)
{
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        log_memory_fill(world->nodes[node].log, is_full, false);
    }
}

static void a_halt(void **state)
{
    (void)state;
    open_vote(3);
    seed("command", SEEDED_ERROR, "poison");
    (void)SEND(&ann, "proposal.submit", POISON);
    world_run(world, OUTAGE_MS);
    set_aside("command:0");
    expect_time_back();
}

static void full_disks(void **state)
{
    (void)state;
    for (unsigned node_count = 1; node_count <= 3; node_count += 2) {
        open_vote(node_count);
        fill_all(true);
        world_run(world, OUTAGE_MS);
        fill_all(false);
        world_run(world, 2000);
        expect_time_back();
    }
}

static void the_loss_of_both_followers(void **state)
{
    (void)state;
    open_vote(3);
    const unsigned first = world_leader(world) % 3 + 1;
    const unsigned second = first % 3 + 1;
    world_crash(world, first);
    world_crash(world, second);
    world_run(world, OUTAGE_MS);
    assert_int_equal(world_start(world, first), CONCLAVE_OK);
    assert_int_equal(world_start(world, second), CONCLAVE_OK);
    expect_time_back();
}

static void but_not_a_failover(void **state)
{
    (void)state;
    open_vote(3);
    world_run(world, OPEN_MS - 16000); /* just before a pulse, so that the gap is longest */
    const unsigned leader = world_leader(world);
    world_crash(world, leader);
    assert_int_not_equal(world_await_leader(world, HALT_TIMEOUT_MS), 0);
    assert_int_equal(world_start(world, leader), CONCLAVE_OK);
    EXPECT("ok", vote("vote"));
    expect_no_change();
    end();
}

static void nor_clocks_that_jump_together(void **state)
{
    (void)state;
    open_vote(3);
    const uint64_t term = halt_status(world, 1).term;
    for (unsigned jump = 0; jump < 5; jump++) {
        for (unsigned node = 1; node <= 3; node++) {
            world->nodes[node].wall_skew_ms += 5000;
        }
        world_run(world, 1000);
    }
    assert_int_equal(halt_status(world, 1).term, term);
    expect_no_change();
    end();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_halt),
        cmocka_unit_test(full_disks),
        cmocka_unit_test(the_loss_of_both_followers),
        cmocka_unit_test(but_not_a_failover),
        cmocka_unit_test(nor_clocks_that_jump_together),
    };
    assert_int_equal(auth_init(), CONCLAVE_OK);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
