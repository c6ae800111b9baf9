/* Tests when the leader of a virtual cluster takes the silence of the web gateways for an outage.
 * The expected times follow from "Outages" in docs/reference/SEMANTICS.md. */
#include "unit/support/halt_fixture.h"

constexpr uint64_t OPEN_MS = 120000;
constexpr uint64_t REPORT_EVERY_MS = 5000; /* as conclave-web does */

/* Lets this much time pass, while a gateway reports to the node. */
static void serve(unsigned node, uint64_t duration_ms)
{
    for (uint64_t passed_ms = 0; passed_ms < duration_ms; passed_ms += REPORT_EVERY_MS) {
        replica_gateway_reported(world->nodes[node].replica);
        world_run(world, REPORT_EVERY_MS);
    }
}

static unsigned a_follower(void)
{
    return world_leader(world) % world->config.node_count + 1;
}

/* Opens a vote in a cluster whose only gateway reports to a follower, if it has one. */
static unsigned open_vote(unsigned node_count)
{
    begin(node_count, 8);
    const unsigned host = a_follower();
    serve(host, 2 * REPORT_EVERY_MS);
    open_poll("vote", OPEN_MS);
    return host;
}

static uint64_t poll_number(const char *path)
{
    assert_int_equal(ask("poll.get", "id", "vote", 0), CONCLAVE_OK);
    return packed_u64(buffer_slice(&answer), path);
}

static uint64_t length_ms(void)
{
    halt_expect_equal(world);
    return poll_number("closes_at") - poll_number("opened_at");
}

static void the_deadline_moves_before_it_passes_and_at_most_doubles(void **)
{
    (void)open_vote(3);
    for (uint64_t passed_ms = 0; passed_ms < 2 * OPEN_MS - 10000; passed_ms += 1000) {
        world_run(world, 1000);
        assert_true(poll_number("closes_at") > world_wall_ms(world) + 3000);
    }
    EXPECT("ok", vote("vote"));
    world_run(world, OPEN_MS);
    assert_int_equal(length_ms(), 2 * OPEN_MS);
    assert_in_range(poll_number("closed_at") - poll_number("closes_at"), 1, 1000);
    assert_int_equal(poll_number("outages.count"), 1);

    const uint64_t index = halt_status(world, 1).applied_index;
    world_run(world, 60000);
    /* No deadline is near, so there is at most a plain pulse for the fixture's poll of an hour. */
    assert_in_range(halt_status(world, 1).applied_index, index, index + 1);
    end();
}

static void a_report_to_any_node_ends_the_outage(void **)
{
    const unsigned host = open_vote(3);
    world_run(world, 60000);
    serve(host % 3 + 1, 2 * OPEN_MS);
    assert_in_range(length_ms(), OPEN_MS + 60000, OPEN_MS + 61000);
    end();
}

static void one_gateway_is_enough_and_may_restart(void **)
{
    const unsigned host = open_vote(3);
    serve(host, OPEN_MS - 30000);
    world_run(world, 20000);
    serve(host, OPEN_MS);
    assert_int_equal(length_ms(), OPEN_MS);
    end();
}

static void a_cluster_without_a_gateway_moves_nothing(void **)
{
    begin(3, 8);
    open_poll("vote", OPEN_MS);
    world_run(world, 2 * OPEN_MS);
    assert_int_equal(length_ms(), OPEN_MS);
    end();
}

static void a_new_leader_goes_on_with_the_outage(void **)
{
    (void)open_vote(3);
    world_run(world, OPEN_MS - 8000);
    const unsigned leader = world_leader(world);
    world_crash(world, leader);
    assert_int_not_equal(world_await_leader(world, HALT_TIMEOUT_MS), 0);
    assert_int_equal(world_start(world, leader), CONCLAVE_OK);
    world_run(world, 60000);
    EXPECT("ok", vote("vote"));
    assert_true(length_ms() > OPEN_MS + 100000);
    end();
}

static void a_server_that_reboots_without_its_gateway_remembers_it(void **)
{
    (void)open_vote(1);
    restart(1, false);
    world_run(world, OPEN_MS + 60000);
    EXPECT("ok", vote("vote"));
    assert_true(poll_number("outages.gateways_ms") > 100000);
    end();
}

static void a_paused_leader_does_not_blame_the_gateway(void **)
{
    (void)open_vote(1);
    world_hold(world, 1, 60000);
    world_run(world, 61000);
    serve(1, 2 * OPEN_MS);
    assert_in_range(length_ms(), OPEN_MS + 60000, OPEN_MS + 61000);
    assert_int_equal(poll_number("outages.count"), 1);
    end();
}

static void an_early_close_waits_too(void **)
{
    begin(1, 8);
    serve(1, REPORT_EVERY_MS);
    EXPECT("ok", SEND(&world->chair, "policy.put",
                      "{'id': 'quick', 'policy': {'method': 'yesno', 'pass': [1, 2, '>='], "
                      "'revote': 'final', 'early_close': {'min_open_ms': 60000}}}"));
    EXPECT("ok", SEND(&world->chair, "poll.open",
                      "{'id': 'vote', 'title': 'V', 'open_for_ms': 3600000, "
                      "'questions': [{'id': 'q', 'title': 'Q', 'policy': 'quick'}]}"));
    EXPECT("ok", vote("vote"));
    EXPECT("ok", SEND(&world->chair, "ballot.cast",
                      "{'poll': 'vote', 'answers': [{'q': 'q', 'a': 'yes'}]}"));
    world_run(world, 130000);
    assert_in_range(poll_number("closed_at") - poll_number("opened_at"), 120000, 121000);
    end();
}

/* A node of 1.1.0 would count the message as malformed. */
static void a_leader_of_version_7_is_not_told(void **)
{
    begin(3, 7);
    const unsigned host = a_follower();
    replica_peer_runs(world->nodes[host].replica, world_leader(world), 7);
    serve(host, 2 * REPORT_EVERY_MS);
    EXPECT("ok", SEND(&world->chair, "cluster.upgrade", "{'rules': 8}"));
    open_poll("vote", OPEN_MS);
    world_run(world, 2 * OPEN_MS);
    assert_int_equal(length_ms(), OPEN_MS);
    end();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_deadline_moves_before_it_passes_and_at_most_doubles),
        cmocka_unit_test(a_report_to_any_node_ends_the_outage),
        cmocka_unit_test(one_gateway_is_enough_and_may_restart),
        cmocka_unit_test(a_cluster_without_a_gateway_moves_nothing),
        cmocka_unit_test(a_new_leader_goes_on_with_the_outage),
        cmocka_unit_test(a_server_that_reboots_without_its_gateway_remembers_it),
        cmocka_unit_test(a_paused_leader_does_not_blame_the_gateway),
        cmocka_unit_test(an_early_close_waits_too),
        cmocka_unit_test(a_leader_of_version_7_is_not_told),
    };
    assert_int_equal(auth_init(), CONCLAVE_OK);
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
