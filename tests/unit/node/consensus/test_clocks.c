/* Tests the cluster's time (node/consensus/propose/clocks.h): estimates against figures counted by
 * hand, and virtual clusters in which some clocks are wrong. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "node/consensus/propose/clocks.h"
#include "node/consensus/replica_metrics.h"
#include "support/packed.h"
#include "support/world.h"

#define SIGNED_HOUR_MS ((int64_t)HOUR_MS)
#define SIGNED_DAY_MS  ((int64_t)DAY_MS)
#define TIMEOUT_MS     UINT64_C(5000)
#define BOUND_MS       ((int64_t)LIMIT_CLOCK_OFFSET_MS)

/* Largest error of an estimate: half a round trip in the virtual network, and one millisecond. */
#define ERROR_MS 20

/* Longest time between the stamp of an entry and its reply. */
#define LATE_MS 5000

/* --- Estimates --- */

static void test_estimate(void **state)
{
    (void)state;
    struct clocks clocks = {0};
    uint64_t wall_ms;
    assert_false(clocks_find(&clocks, 2, 0, &wall_ms));
    assert_false(clocks_note_answer(&clocks, 2, 1000000, 70000, 1010000)); /* an unknown node */
    clocks_expect(&clocks, 2);
    assert_false(clocks_find(&clocks, 2, 0, &wall_ms));
    /* the answer precedes the request */
    assert_false(clocks_note_answer(&clocks, 2, 1010001, 70000, 1010000));
    assert_false(clocks_note_answer(&clocks, 2, 10000, 70000, 1010001)); /* much too late */
    assert_true(clocks_note_answer(&clocks, 2, 1000000, 70000, 1010000));
    /* The clock showed 70,000 at 1,005, the middle of the round trip. */
    assert_true(clocks_find(&clocks, 2, 1010, &wall_ms));
    assert_int_equal(wall_ms, 70005);
    assert_true(clocks_find(&clocks, 2, 1105, &wall_ms));
    assert_int_equal(wall_ms, 70100);

    /* A slow answer that agrees with the estimate does not replace it: 40 ms there, none back. */
    assert_true(clocks_note_answer(&clocks, 2, 2000000, 71035, 2040000));
    assert_true(clocks_find(&clocks, 2, 2105, &wall_ms));
    assert_int_equal(wall_ms, 71100);

    /* No round trip explains this difference, so the clock was set. */
    assert_true(clocks_note_answer(&clocks, 2, 3000000, 5000, 3040000));
    assert_true(clocks_find(&clocks, 2, 3120, &wall_ms));
    assert_int_equal(wall_ms, 5100);

    /* A clock is forgotten a minute after its last answer. Impossible times are rejected. */
    assert_true(clocks_find(&clocks, 2, 3040 + 59999, &wall_ms));
    assert_false(clocks_find(&clocks, 2, 3040 + 60000, &wall_ms));
    assert_false(clocks_note_answer(&clocks, 2, 4000000, UINT64_MAX / 2, 4001000));
}

/* Returns the sorted clocks of `count` other voters at time 0. This node votes too. */
static struct clocks clocks_of(unsigned voters, const int64_t *others, unsigned count)
{
    struct clocks clocks = {.voters = voters, .votes = true, .other_count = count};
    for (unsigned i = 0; i < count; i++) {
        clocks.others[i] = others[i];
    }
    return clocks;
}

static void assert_time(const struct clocks *clocks, uint64_t own_ms, uint64_t log_ms,
                        uint64_t time_ms)
{
    const struct clocks_view view = clocks_look(clocks, 0, own_ms, log_ms);
    assert_true(view.known);
    assert_int_equal(view.own_ms, own_ms);
    assert_int_equal(view.time_ms, time_ms);
}

static void test_median(void **state)
{
    (void)state;
    struct clocks clocks = clocks_of(3, (const int64_t[]){100000, 100010}, 2);
    assert_time(&clocks, 100005, 0, 100005);
    assert_time(&clocks, 999999, 0, 100010);
    assert_time(&clocks, 1, 0, 100000);
    /* If all clocks are behind log time, log time is wrong. */
    assert_time(&clocks, 999999, 900000, 100010);

    clocks = clocks_of(3, (const int64_t[]){100000}, 1);
    assert_time(&clocks, 999999, 0, 100000);
    assert_time(&clocks, 99000, 0, 99000);
    /* A clock far behind log time has lost its date. */
    assert_time(&clocks, 1000, 99000, 100000);
    assert_time(&clocks, 999999, 200000, 999999);

    clocks = clocks_of(5, (const int64_t[]){10, 100000, 100010, 900000}, 4);
    assert_time(&clocks, 999999, 0, 100010);
    assert_time(&clocks, 5, 0, 100000);

    clocks = clocks_of(3, NULL, 0); /* no majority */
    const struct clocks_view view = clocks_look(&clocks, 0, 7, 0);
    assert_false(view.known);
    assert_int_equal(view.time_ms, 7);
    clocks = clocks_of(1, NULL, 0);
    assert_time(&clocks, 7, 0, 7);
}

/* --- Clusters --- */

struct fixture {
    struct world *world;
    struct buffer command;
    unsigned members;
};

static void open_fixture(struct fixture *fixture, uint64_t seed, unsigned nodes)
{
    const struct world_config config = {.seed = seed, .node_count = nodes};
    *fixture = (struct fixture){.world = world_open(&config)};
    buffer_init(&fixture->command, LIMIT_FRAME_BYTES);
}

static void close_fixture(struct fixture *fixture)
{
    assert_string_equal(fixture->world->broken, "");
    world_close(fixture->world);
    buffer_close(&fixture->command);
}

static void set_clock(struct fixture *fixture, unsigned node, int64_t skew_ms)
{
    fixture->world->nodes[node].wall_skew_ms = skew_ms;
}

/* Admits a member with a command from a client whose clock is right. Returns the log time of the
 * entry minus the right time. */
static int64_t write_one(struct fixture *fixture)
{
    struct world *world = fixture->world;
    struct actor member;
    char id[24];
    (void)snprintf(id, sizeof id, "member-%u", ++fixture->members);
    actor_init(&member, id);
    for (unsigned tries = 0; tries < 20; tries++) {
        unsigned leader = world_await_leader(world, TIMEOUT_MS);
        assert_int_not_equal(leader, 0);
        actor_admit(&world->chair, &fixture->command, world->cluster_id,
                    world_wall_ms(world) + (uint64_t)SIGNED_DAY_MS / 2, &member);
        const struct world_answer *answer = world_await(
            world, world_submit(world, leader, buffer_slice(&fixture->command), TIMEOUT_MS));
        if (answer->code != CONCLAVE_OK) {
            continue; /* leadership is being transferred */
        }
        assert_true(packed_is(answer->reply, "code", "ok"));
        return (int64_t)packed_u64(answer->reply, "time") - (int64_t)world_wall_ms(world);
    }
    fail_msg("no write in 20 tries");
    return 0;
}

static void assert_within(int64_t value, int64_t low, int64_t high)
{
    if (value < low || value > high) {
        fail_msg("%lld is not within %lld and %lld", (long long)value, (long long)low,
                 (long long)high);
    }
}

static bool leads_another(struct world *world, void *context)
{
    unsigned leader = world_leader(world);
    return leader != 0 && leader != *(const unsigned *)context;
}

static void test_leader_ahead_for_a_moment(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 31, 3);
    world_start_all(fixture.world);
    assert_within(write_one(&fixture), -LATE_MS, 0);
    unsigned wrong = world_leader(fixture.world);
    set_clock(&fixture, wrong, 400 * SIGNED_DAY_MS);
    for (unsigned i = 0; i < 20;
         i++) { /* each entry is within the bound of the clocks, whatever the last one had */
        assert_within(write_one(&fixture), -LATE_MS, BOUND_MS + ERROR_MS);
    }
    assert_true(world_run_until(fixture.world, leads_another, &wrong, 10000));
    assert_within(write_one(&fixture), -LATE_MS, BOUND_MS + ERROR_MS);
    set_clock(&fixture, wrong, 0);
    world_run(fixture.world, 2000);
    assert_within(write_one(&fixture), -100, 0);
    close_fixture(&fixture);
}

/* A node that starts with a wrong clock knows no other clock when it is elected. */
static void test_first_stamp_waits(void **state)
{
    (void)state;
    for (unsigned wrong = 1; wrong <= 3; wrong++) {
        for (uint64_t seed = 40; seed < 46; seed++) {
            struct fixture fixture;
            open_fixture(&fixture, seed, 3);
            set_clock(&fixture, wrong, 400 * SIGNED_DAY_MS);
            world_start_all(fixture.world);
            assert_within(write_one(&fixture), -LATE_MS, BOUND_MS + ERROR_MS);
            close_fixture(&fixture);
        }
    }
}

static void test_leader_behind(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 32, 3);
    world_start_all(fixture.world);
    (void)write_one(&fixture);
    unsigned wrong = world_leader(fixture.world);
    world_run(fixture.world, 5000);
    set_clock(&fixture, wrong, -400 * SIGNED_DAY_MS);
    assert_within(write_one(&fixture), -BOUND_MS - 100, 0);
    assert_true(world_run_until(fixture.world, leads_another, &wrong, 10000));
    assert_within(write_one(&fixture), -100, 0);
    close_fixture(&fixture);
}

static void test_three_clocks(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 33, 3);
    set_clock(&fixture, 1, -3 * SIGNED_DAY_MS);
    set_clock(&fixture, 2, 2000);
    set_clock(&fixture, 3, 5 * SIGNED_DAY_MS);
    world_start_all(fixture.world);
    for (unsigned i = 0; i < 10; i++) {
        assert_within(write_one(&fixture), 2000 - BOUND_MS - 100, 2000 + BOUND_MS + ERROR_MS);
        world_run(fixture.world, 1000);
    }
    assert_int_equal(world_leader(fixture.world), 2);
    close_fixture(&fixture);
}

static void test_two_nodes(void **state)
{
    (void)state;
    for (unsigned wrong = 1; wrong <= 2; wrong++) {
        struct fixture fixture;
        open_fixture(&fixture, 34, 2);
        world_start_all(fixture.world);
        (void)write_one(&fixture);
        set_clock(&fixture, wrong, 400 * SIGNED_DAY_MS);
        assert_within(write_one(&fixture), -LATE_MS, BOUND_MS + ERROR_MS);
        world_run(fixture.world, 10000);
        assert_int_equal(world_leader(fixture.world), 3 - wrong);
        assert_within(write_one(&fixture), -100, ERROR_MS);
        /* Log time is far ahead of this clock, which has lost its date, so it does not count. */
        set_clock(&fixture, wrong, -400 * SIGNED_DAY_MS);
        world_run(fixture.world, 10000);
        assert_within(write_one(&fixture), -100, ERROR_MS);
        close_fixture(&fixture);
    }
}

/* A clock gains 1 %. Nothing happens until it exceeds the bound; then its node gives up
 * leadership. */
static void test_drift(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 35, 3);
    world_start_all(fixture.world);
    (void)write_one(&fixture);
    unsigned wrong = world_leader(fixture.world);
    for (int64_t second = 0; second < 120; second++) {
        set_clock(&fixture, wrong, 10 * second);
        world_run(fixture.world, 1000);
        assert_within(write_one(&fixture), -100, BOUND_MS + ERROR_MS);
    }
    assert_int_not_equal(world_leader(fixture.world), wrong);
    close_fixture(&fixture);
}

/* Two nodes are left, and the one with the right clock lacks an entry. The other one leads, stamps
 * entries by the cluster's time, and transfers leadership when it can. */
static void test_leads_when_nobody_else_can(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 36, 3);
    struct world *world = fixture.world;
    world_start_all(world);
    (void)write_one(&fixture);
    unsigned leader = world_leader(world);
    unsigned wrong = leader % 3 + 1;
    unsigned behind = wrong % 3 + 1;
    world_crash(world, behind);
    world->cut[leader][behind] = true;
    (void)write_one(&fixture);
    set_clock(&fixture, wrong, 400 * SIGNED_DAY_MS);
    world_run(world, 3000);
    assert_int_equal(world_leader(world), leader);
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    world_crash(world, leader);
    const struct replica_metrics *metrics = replica_metrics(world->nodes[wrong].replica);
    assert_within(write_one(&fixture), -LATE_MS, BOUND_MS + ERROR_MS);
    assert_int_equal(metric_value(&metrics->elections_won), 1);
    assert_true(world_run_until(world, leads_another, &wrong, 10000));
    assert_within(write_one(&fixture), -LATE_MS, BOUND_MS + ERROR_MS);
    close_fixture(&fixture);
}

/* Five voters, two of them with clocks an hour ahead. When those two are the first to answer a new
 * leader, the earlier answers of the others still count for the median. */
static void test_wrong_minority_answers_first(void **state)
{
    (void)state;
    for (uint64_t seed = 100; seed < 130; seed++) {
        struct fixture fixture;
        open_fixture(&fixture, seed, 5);
        set_clock(&fixture, 4, SIGNED_HOUR_MS);
        set_clock(&fixture, 5, SIGNED_HOUR_MS);
        world_start_all(fixture.world);
        (void)write_one(&fixture);
        world_run(fixture.world, 8000);
        unsigned leader = world_leader(fixture.world);
        assert_in_range(leader, 1, 3);
        replica_transfer(fixture.world->nodes[leader].replica);
        assert_true(world_run_until(fixture.world, leads_another, &leader, TIMEOUT_MS));
        assert_within(write_one(&fixture), -LATE_MS, BOUND_MS + ERROR_MS);
        close_fixture(&fixture);
    }
}

/* Three voters: one is cut off. A new leader does not wait for its time. */
static void test_new_leader_does_not_wait_for_unreachable_nodes(void **state)
{
    (void)state;
    for (uint64_t seed = 300; seed < 330; seed++) {
        struct fixture fixture;
        open_fixture(&fixture, seed, 3);
        struct world *world = fixture.world;
        world_start_all(world);
        (void)write_one(&fixture);
        world_run(world, 5000);
        unsigned leader = world_leader(world);
        world_isolate(world, leader);
        assert_true(world_run_until(world, leads_another, &leader, 10000));
        uint64_t from_ms = world->now_ms;
        (void)write_one(&fixture);
        assert_in_range(world->now_ms - from_ms, 0, 500);
        close_fixture(&fixture);
    }
}

static void test_status(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 38, 3);
    world_start_all(fixture.world);
    (void)write_one(&fixture);
    set_clock(&fixture, 2, -7000);
    world_run(fixture.world, 3000);
    for (unsigned node = 1; node <= 3; node++) {
        struct replica_status status;
        replica_status(fixture.world->nodes[node].replica, &status);
        assert_true(status.has_clock);
        int64_t ahead_ms = (int64_t)status.clock_ms - (int64_t)world_wall_ms(fixture.world);
        assert_within(ahead_ms, -ERROR_MS, ERROR_MS);
        assert_within(status.clock_offset_ms, (node == 2 ? -7000 : 0) - ERROR_MS,
                      (node == 2 ? -7000 : 0) + ERROR_MS);
        for (unsigned i = 0; i < status.peer_count; i++) {
            const struct replica_peer *peer = &status.peers[i];
            int64_t skew_ms = peer->node_id == 2 ? -7000 : 0;
            assert_true(peer->has_clock);
            assert_within(peer->clock_offset_ms, skew_ms - 2 * ERROR_MS, skew_ms + 2 * ERROR_MS);
        }
    }
    close_fixture(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_estimate),
        cmocka_unit_test(test_median),
        cmocka_unit_test(test_leader_ahead_for_a_moment),
        cmocka_unit_test(test_first_stamp_waits),
        cmocka_unit_test(test_leader_behind),
        cmocka_unit_test(test_three_clocks),
        cmocka_unit_test(test_two_nodes),
        cmocka_unit_test(test_drift),
        cmocka_unit_test(test_leads_when_nobody_else_can),
        cmocka_unit_test(test_wrong_minority_answers_first),
        cmocka_unit_test(test_new_leader_does_not_wait_for_unreachable_nodes),
        cmocka_unit_test(test_status),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
