/* Tests the numbers that summarise the state. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "governance/cluster/overview.h"
#include "unit/support/machine_fixture.h"

static struct machine_overview look(struct machine_fixture *fixture, uint64_t now_ms)
{
    struct kv_transaction *transaction;
    struct machine_overview overview;
    assert_int_equal(kv_begin(fixture->stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_overview(transaction, now_ms, &overview), CONCLAVE_OK);
    kv_abort(transaction);
    return overview;
}

static void test_overview(void **state)
{
    (void)state;
    static struct machine_fixture fixture;
    static const char *const voters[] = {"ada", "bob", "eve"};
    machine_open(&fixture, NULL);
    uint64_t start_ms = fixture.time_ms;
    struct machine_overview overview = look(&fixture, start_ms);
    assert_int_equal(overview.members, 1);
    assert_int_equal(overview.open, 0);

    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", voters[i],
                   machine_key(voters[i]));
    }
    uint64_t opened_ms = fixture.time_ms;
    for (int i = 0; i < 2; i++) { /* one poll of an hour, and one of two hours */
        machine_ok(&fixture, "chair", "poll.open",
                   "{'id': 'p%d', 'title': 'P', 'closes_at': %llu, 'questions': [{'id': 'q', "
                   "'title': 'Q', 'policy': 'simple-majority'}]}",
                   i, (unsigned long long)(opened_ms + (uint64_t)(i + 1) * HOUR_MS));
    }
    machine_ok(&fixture, "ada", "ballot.cast",
               "{'poll': 'p0', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    machine_refused(&fixture, "unknown_poll", "bob", "ballot.cast",
                    "{'poll': 'px', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    overview = look(&fixture, opened_ms + 1);
    assert_int_equal(overview.members, 4);
    assert_int_equal(overview.polls, 2);
    assert_int_equal(overview.open, 2);
    assert_int_equal(overview.ballots, 1);
    assert_int_equal(overview.refused, 1);
    assert_int_equal(overview.rolled, 8);
    assert_int_equal(overview.voted, 1);
    assert_int_equal(overview.slow, 0);
    assert_int_equal(overview.overdue, 0);

    /* After 40 minutes, more than half of p0's time is over, and one of four members has voted. */
    overview = look(&fixture, opened_ms + 40 * 60000);
    assert_int_equal(overview.slow, 1);
    machine_ok(&fixture, "bob", "ballot.cast",
               "{'poll': 'p0', 'answers': [{'q': 'q', 'a': 'no'}]}");
    overview = look(&fixture, opened_ms + 40 * 60000);
    assert_int_equal(overview.slow, 0); /* two of four are half */

    /* p0 is still open 10 s after its end, because there is no leader to close it. */
    overview = look(&fixture, opened_ms + HOUR_MS + 10000);
    assert_int_equal(overview.overdue, 1);
    assert_int_equal(overview.overdue_ms_max, 10000);
    fixture.time_ms = opened_ms + HOUR_MS + 10000;
    assert_int_equal(machine_close_due(&fixture), 1);
    overview = look(&fixture, fixture.time_ms);
    assert_int_equal(overview.overdue, 0);
    assert_int_equal(overview.open, 1);
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_overview)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
