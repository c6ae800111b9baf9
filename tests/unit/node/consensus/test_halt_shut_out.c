/* Tests that no vote is decided by the time in which this release refuses members, because their
 * cluster is below version 7. See "Earlier releases" in docs/reference/OPERATING.md. */
#include "unit/support/halt_fixture.h"

constexpr uint64_t OPEN_MS = 120000;
constexpr uint64_t RAISE_MS = 5000; /* many times as long as a raise takes */

static struct replica_consent consent;

static void host_consent(void *, struct replica_consent *given)
{
    *given = consent;
}

/* Opens a vote under version 6, and then installs this release on hosts without a backup. */
static void open_vote_and_install(bool is_held)
{
    begin(3, 6);
    open_poll("vote", OPEN_MS);
    consent = (struct replica_consent){
        .since_ms = world_wall_ms(world), .lacks_backup = true, .is_held = is_held};
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        world->nodes[node].host.consent = host_consent;
    }
}

static uint64_t raise_by_hand(void)
{
    return SEND(&world->chair, "cluster.upgrade", "{'rules': 8}");
}

static void expect_whole_period(void)
{
    world_run(world, RAISE_MS);
    assert_int_equal(halt_status(world, 1).state_version, 8);
    world_run(world, OPEN_MS - 2 * RAISE_MS);
    EXPECT("ok", vote("vote"));
    world_run(world, 2 * OPEN_MS);
    assert_int_equal(ask("poll.get", "id", "vote", 0), CONCLAVE_OK);
    assert_int_not_equal(packed_u64(buffer_slice(&answer), "closed_at"), 0);
    end();
}

static void the_raise_gives_the_time_back(void **)
{
    open_vote_and_install(false);
    world_run(world, 2 * OPEN_MS);
    consent.lacks_backup = false;
    expect_whole_period();
}

static void a_raise_by_hand_does_too(void **)
{
    open_vote_and_install(false);
    world_run(world, 2 * OPEN_MS);
    EXPECT("ok", raise_by_hand());
    expect_whole_period();
}

static void a_held_cluster_behaves_as_under_its_old_release(void **)
{
    open_vote_and_install(true);
    world_run(world, 2 * OPEN_MS);
    assert_int_equal(ask("poll.get", "id", "vote", 0), CONCLAVE_OK);
    const struct slice poll = buffer_slice(&answer);
    assert_in_range(packed_u64(poll, "closed_at") - packed_u64(poll, "opened_at"), OPEN_MS,
                    OPEN_MS + 1000);
    EXPECT("ok", raise_by_hand());
    end();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_raise_gives_the_time_back),
        cmocka_unit_test(a_raise_by_hand_does_too),
        cmocka_unit_test(a_held_cluster_behaves_as_under_its_old_release),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
