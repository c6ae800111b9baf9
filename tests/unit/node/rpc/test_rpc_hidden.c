/* Tests how the RPC server follows the verdicts of machine_screen_hidden, and the queue and the
 * rate of secret ballots. The expected numbers are calculated by hand from rpc/hidden.c's estimate.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "support/rpc_fixture.h"

#define FOR_LUNCH FIXTURE_BYTES("\x81\xa4poll\xa5lunch")
#define FOR_LURCH FIXTURE_BYTES("\x81\xa4poll\xa5lurch")

/* Checking a ballot of this size counts as 211 ms. */
static const uint8_t large_ballot[30000];

static void send_as(struct rpc_fixture *fixture, uint32_t message_id, const char *author,
                    const char *kind, struct slice body)
{
    msgpack_sbuffer params;
    msgpack_sbuffer_init(&params);
    const struct fixture_command command = {
        .author = author, .kind = kind, .nonce = message_id, .body = body};
    fixture_write_submit(fixture, &command, 0, &params);
    fixture_request(fixture, 1, message_id, "submit", fixture_slice(&params));
    msgpack_sbuffer_destroy(&params);
    fixture_verify(fixture);
}

static void vote(struct rpc_fixture *fixture, uint32_t message_id)
{
    send_as(fixture, message_id, "ada", "ballot.cast", FOR_LUNCH);
}

static void finish_read(struct rpc_fixture *fixture, enum conclave_code code)
{
    fixture_readable(fixture, fixture->replica->read_count - 1, code);
    fixture_verify(fixture);
}

static void finish_proofs(struct rpc_fixture *fixture, enum conclave_code code)
{
    struct proof_check *check = fixture->proofs;
    assert_non_null(check);
    fixture->proofs = NULL;
    check->code = code;
    rpc_proofs_checked(fixture->rpc, check);
    rpc_run(fixture->rpc);
}

static struct rpc_fixture *open_secret(uint32_t member_rate)
{
    const struct rpc_limits limits = rpc_limits_of(0, member_rate, 0);
    struct rpc_fixture *fixture = fixture_open_limited(&limits);
    fixture->replica->screening.verdict = MACHINE_NEEDS_PROOFS;
    fixture->replica->screening.ballot = slice_of(large_ballot, sizeof large_ballot);
    fixture->replica->screening_bytes = FIXTURE_BYTES("terms");
    return fixture;
}

static void an_ordinary_poll_is_looked_up_once(void **state)
{
    (void)state;
    struct rpc_fixture *fixture = fixture_open();
    struct fake_replica *fake = fixture->replica;
    fake->screening.verdict = MACHINE_ORDINARY_POLL;
    vote(fixture, 1);
    vote(fixture, 2);
    send_as(fixture, 3, "ada", "poll.close", FOR_LURCH);
    assert_int_equal(fake->screening_count, 1);
    fake->screening.verdict = MACHINE_PASSES;
    send_as(fixture, 4, "ada", "ballot.cast", FOR_LURCH);
    send_as(fixture, 5, "ada", "ballot.cast", FOR_LURCH);
    send_as(fixture, 6, "ada", "trustee.share", FOR_LUNCH);
    assert_int_equal(fake->screening_count, 4);
    assert_int_equal(fake->submit_count, 6);
    assert_int_equal(fake->read_count, 0);
    fixture_close(fixture);
}

static void a_lagging_node_catches_up_before_it_submits(void **state)
{
    (void)state;
    struct rpc_fixture *fixture = fixture_open();
    struct fake_replica *fake = fixture->replica;
    fake->screening = (struct machine_screening){.verdict = MACHINE_PASSES, .may_change = true};
    vote(fixture, 1);
    finish_read(fixture, CONCLAVE_NO_LEADER);
    fixture_expect_error(fixture, 1, 1, "no_leader", "not in the log");
    vote(fixture, 2);
    fake->screening = (struct machine_screening){.verdict = MACHINE_REFUSED,
                                                 .code = CONCLAVE_BAD_REQUEST,
                                                 .error = {.text = "it is sealed"}};
    finish_read(fixture, CONCLAVE_OK);
    fixture_expect_error(fixture, 1, 2, "bad_request", "it is sealed");
    assert_int_equal(fake->submit_count, 0);

    fake->screening = (struct machine_screening){.verdict = MACHINE_PASSES, .may_change = true};
    vote(fixture, 3);
    finish_read(fixture, CONCLAVE_OK);
    assert_int_equal(fake->submit_count, 1);
    fixture_close(fixture);
}

static void only_valid_proofs_are_submitted(void **state)
{
    (void)state;
    struct rpc_fixture *fixture = open_secret(0);
    vote(fixture, 1);
    vote(fixture, 2);
    assert_true(slice_is_text(fixture->proofs->terms, "terms"));
    assert_true(slice_is_text(fixture->proofs->member, "ada"));
    assert_int_equal(fixture->proofs->ballot.size, sizeof large_ballot);
    send_as(fixture, 3, "ada", "poll.close", FOR_LUNCH); /* does not wait for the proofs */
    assert_int_equal(fixture->replica->submit_count, 1);
    finish_proofs(fixture, CONCLAVE_NOT_PROVEN);
    fixture_expect_error(fixture, 1, 1, "bad_request", "proofs");
    assert_int_equal(fixture->replica->submit_count, 1);
    finish_proofs(fixture, CONCLAVE_OK);
    assert_int_equal(fixture->replica->submit_count, 2);
    assert_null(fixture->proofs);
    fixture_close(fixture);
}

static void a_forged_ballot_costs_no_check_of_proofs(void **state)
{
    (void)state;
    struct rpc_fixture *fixture = open_secret(0);
    msgpack_sbuffer params;
    msgpack_sbuffer_init(&params);
    const struct fixture_command command = {
        .kind = "ballot.cast", .body = FOR_LUNCH, .bad_signature = true};
    fixture_write_submit(fixture, &command, 0, &params);
    fixture_request(fixture, 1, 1, "submit", fixture_slice(&params));
    msgpack_sbuffer_destroy(&params);
    fixture_verify(fixture);
    finish_read(fixture, CONCLAVE_OK);
    fixture_expect_error(fixture, 1, 1, "bad_signature", "ada");
    assert_null(fixture->proofs);
    fixture_close(fixture);
}

static void not_even_a_chair_can_keep_the_thread_busy(void **state)
{
    (void)state;
    struct rpc_fixture *fixture = open_secret(LIMIT_MEMBER_RATE);
    struct fake_replica *fake = fixture->replica;
    fake->authors[0].author.roles = ROLE_SET(ROLE_MEMBER) | ROLE_SET(ROLE_CHAIR);
    fake->authors[1] = fake->authors[0];
    fake->authors[1].id = "bob";
    fake->author_count = 2;
    for (uint32_t i = 1; i <= 5; i++) { /* 1,055 ms, of which the bucket has 1,000 */
        vote(fixture, i);
        finish_proofs(fixture, CONCLAVE_NOT_PROVEN);
        fixture_expect_error(fixture, 1, i, "bad_request", "proofs");
    }
    vote(fixture, 6); /* the debt of 55 ms is paid at 20 ms a second */
    fixture_expect_limit(fixture, 1, 6, "rate_limited", "retry_after_ms", 2751);
    assert_null(fixture->proofs);
    send_as(fixture, 7, "ada", "poll.close", FOR_LUNCH);
    send_as(fixture, 8, "bob", "ballot.cast", FOR_LUNCH);
    finish_proofs(fixture, CONCLAVE_OK);
    fixture->now_ms += 2751;
    vote(fixture, 9);
    finish_proofs(fixture, CONCLAVE_OK);
    assert_int_equal(fake->submit_count, 3);
    fixture_close(fixture);
}

static void the_queue_holds_three_seconds_of_work(void **state)
{
    (void)state;
    struct rpc_fixture *fixture = open_secret(0);
    for (uint32_t i = 1; i <= 15; i++) {
        vote(fixture, i);
    }
    fixture_expect_error(fixture, 1, 15, "busy", "secret ballots");
    finish_proofs(fixture, CONCLAVE_OK);
    vote(fixture, 16);
    assert_true(fixture_silent(fixture, 1));
    fixture_close(fixture); /* with ballots in the queue */
}

static void late_ballots_leave_the_queue_unchecked(void **state)
{
    (void)state;
    struct rpc_fixture *fixture = open_secret(0);
    vote(fixture, 1);
    vote(fixture, 2);
    fixture->now_ms += 5000; /* the default timeout */
    vote(fixture, 3);
    finish_proofs(fixture, CONCLAVE_OK);
    assert_int_equal(fixture->replica->submit_count, 1); /* its check is not wasted */
    fixture_expect_error(fixture, 1, 2, "busy", "not in the log");
    vote(fixture, 4);
    fixture_disconnect(fixture, 1);
    finish_proofs(fixture, CONCLAVE_OK);
    assert_null(fixture->proofs);
    assert_int_equal(rpc_commands_in_flight(fixture->rpc), 1);
    fixture_close(fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_ordinary_poll_is_looked_up_once),
        cmocka_unit_test(a_lagging_node_catches_up_before_it_submits),
        cmocka_unit_test(only_valid_proofs_are_submitted),
        cmocka_unit_test(a_forged_ballot_costs_no_check_of_proofs),
        cmocka_unit_test(not_even_a_chair_can_keep_the_thread_busy),
        cmocka_unit_test(the_queue_holds_three_seconds_of_work),
        cmocka_unit_test(late_ballots_leave_the_queue_unchecked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
