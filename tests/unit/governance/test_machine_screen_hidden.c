/* Tests which commands of sealed and secret polls a node keeps out of the log
 * (machine_screen_hidden). The expected verdicts are from docs/reference/HIDDEN.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "node/rpc/proof_check.h"
#include "unit/support/machine_play.h"

#define YES       "[{'q': 'q', 'a': 'yes'}]"
#define MARKED    "'answers': [{'q': 'q', 'a': 'marked', 'why': 'marked'}]"
#define ALL_STEPS 100u

static struct machine_fixture fixture;
static struct buffer body, command;
static struct machine_screening screening;

static int set_up(void **state)
{
    (void)state;
    machine_open_rules(&fixture, NULL, 5);
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    buffer_init(&screening.bytes, LIMIT_FRAME_BYTES);
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'bob', 'key': '%s'}", machine_key("bob"));
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    buffer_close(&screening.bytes);
    buffer_close(&command);
    buffer_close(&body);
    machine_close(&fixture);
    return 0;
}

static void open_poll(const char *id, const char *more)
{
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': '%s', 'title': 'T', 'open_for_ms': 90000, 'questions': [{'id': 'q', "
               "'title': 'Q', 'policy': 'simple-majority'}]%s}",
               id, more);
}

static enum machine_verdict screen_at(uint64_t now_ms)
{
    struct kv_transaction *transaction;
    buffer_clear(&screening.bytes);
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_screen_hidden(transaction, now_ms, buffer_slice(&command), &screening),
                     CONCLAVE_OK);
    kv_abort(transaction);
    return screening.verdict;
}

static enum machine_verdict screen_body(const char *author, const char *kind)
{
    machine_play_command(&fixture, &command, author, kind, buffer_slice(&body));
    return screen_at(0);
}

static enum machine_verdict screen_ballot(const char *json)
{
    json_t *value = machine_json("%s", json);
    buffer_clear(&body);
    machine_pack(&body, value);
    json_decref(value);
    return screen_body("ann", "ballot.cast");
}

static void decide(void)
{
    machine_add_bytes(&fixture, buffer_slice(&command));
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(json_array_get(fixture.replies, 0), "code", "'ok'");
}

static void expect_answer(const char *code, bool from_log)
{
    assert_int_equal(screening.verdict, MACHINE_ANSWERED);
    json_t *reply = machine_unpack(buffer_slice(&screening.bytes));
    assert_string_equal(json_string_value(json_object_get(reply, "code")), code);
    assert_int_equal(json_integer_value(json_object_get(reply, "index")) > 0, from_log);
    json_decref(reply);
}

static void expect_open_ballots_refused(void)
{
    static const char *const bodies[] = {
        "{'poll': 'p', " MARKED "}", "{" MARKED ", 'number': 'x', 'poll': 'p'}",
        "{'poll': 'p', 'answer': 'marked'}",
        "{'poll': 'p', 'number': 1, 'hidden': 'hex:00', " MARKED "}",
        "{'poll': 'p', 'number': 1, 'hidden': 'hex:00', 'by': {'model': 'marked'}}"};
    for (size_t i = 0; i < sizeof bodies / sizeof bodies[0]; i++) {
        assert_int_equal(screen_ballot(bodies[i]), MACHINE_REFUSED);
        assert_int_equal(screening.code, CONCLAVE_BAD_REQUEST);
        assert_non_null(strstr(screening.error.text, "newer version"));
        assert_null(strstr(screening.error.text, "marked"));
    }
}

static void open_answers_are_refused_in_every_phase(void **state)
{
    (void)state;
    machine_play_name_trustees(&fixture);
    open_poll("p", ", 'hidden': 'secret'");
    expect_open_ballots_refused();
    machine_play_trustees(&fixture, "p", ALL_STEPS);
    expect_open_ballots_refused();
    machine_play_vote(&fixture, "p", "ann", YES);
    machine_play_vote(&fixture, "p", "bob", YES);
    machine_play_vote(&fixture, "p", "chair", YES);
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p'}");
    expect_open_ballots_refused();
    machine_play_trustees(&fixture, "p", ALL_STEPS);
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "state", "'closed'");
    json_decref(poll);
    expect_open_ballots_refused();
    assert_int_equal(screen_ballot("{}"), MACHINE_PASSES); /* withdraws a pending command */
}

static void a_mistyped_poll_gets_no_answers_into_the_log(void **state)
{
    (void)state;
    open_poll("plain", "");
    assert_int_equal(screen_ballot("{'poll': 'plain', " MARKED "}"), MACHINE_ORDINARY_POLL);
    assert_false(screening.may_change);
    assert_int_equal(screen_ballot("{'poll': 'q', " MARKED "}"), MACHINE_PASSES);
    assert_true(screening.may_change); /* a lagging node does not know the trustees either */

    machine_play_name_trustees(&fixture);
    assert_int_equal(screen_ballot("{'poll': 'plain', " MARKED "}"), MACHINE_ORDINARY_POLL);
    (void)screen_ballot("{'poll': 'q', " MARKED "}");
    expect_answer("unknown_poll", false);
    assert_true(screening.may_change);
    (void)screen_ballot("{" MARKED "}");
    expect_answer("bad_request", false);
}

static void a_sealed_ballot_passes_only_if_it_would_be_accepted(void **state)
{
    (void)state;
    machine_play_name_trustees(&fixture);
    open_poll("p", ", 'hidden': 'sealed'");
    machine_play_trustees(&fixture, "p", ALL_STEPS);
    machine_play_ballot(&fixture, "p", "ann", YES, &body);
    assert_int_equal(screen_body("ann", "ballot.cast"), MACHINE_PASSES);
    assert_false(screening.may_change);
    assert_int_equal(screen_at(machine_now(&fixture) + HOUR_MS), MACHINE_PASSES);
    decide();
    (void)screen_at(0);
    expect_answer("ok", true);
    (void)screen_body("ann", "ballot.cast"); /* the same number */
    expect_answer("bad_value", false);
    machine_play_ballot(&fixture, "p", "bob", YES, &body);
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p'}");
    (void)screen_body("bob", "ballot.cast");
    expect_answer("poll_closed", false);
}

static enum conclave_code check_proofs(const char *member)
{
    assert_int_equal(screen_body(member, "ballot.cast"), MACHINE_NEEDS_PROOFS);
    struct proof_check check = {.terms = buffer_slice(&screening.bytes),
                                .member = slice_of_text(member),
                                .ballot = screening.ballot};
    proof_check_run(&check);
    return check.code;
}

static void a_secret_ballot_needs_proofs_of_its_author(void **state)
{
    (void)state;
    machine_play_name_trustees(&fixture);
    open_poll("p", ", 'hidden': 'secret'");
    machine_play_trustees(&fixture, "p", ALL_STEPS);
    machine_play_ballot(&fixture, "p", "ann", YES, &body);
    assert_int_equal(check_proofs("ann"), CONCLAVE_OK);
    assert_int_equal(check_proofs("bob"), CONCLAVE_NOT_PROVEN);
    body.data[body.size - 40] ^= 1;
    assert_int_equal(check_proofs("ann"), CONCLAVE_NOT_PROVEN);
}

static enum machine_verdict screen_share(const char *poll)
{
    const struct hidden_play play = machine_play(&fixture, poll);
    struct hidden_step step;
    assert_true(hidden_play_hasty(&play, "tr1", &body, &step));
    enum machine_verdict verdict = screen_body("tr1", step.kind);
    assert_true(screening.may_change);
    assert_true(verdict != MACHINE_REFUSED || screening.code == CONCLAVE_WRONG_STAGE);
    return verdict;
}

static void a_share_passes_only_while_its_round_is_opening(void **state)
{
    (void)state;
    static const char *const polls[][2] = {{"p", ", 'hidden': 'sealed'"},
                                           {"cancelled", ", 'hidden': 'sealed'"},
                                           {"secret", ", 'hidden': 'secret'"}};
    machine_play_name_trustees(&fixture);
    for (size_t i = 0; i < sizeof polls / sizeof polls[0]; i++) {
        open_poll(polls[i][0], polls[i][1]);
        machine_play_trustees(&fixture, polls[i][0], ALL_STEPS);
        machine_play_vote(&fixture, polls[i][0], "ann", YES);
        assert_int_equal(screen_share(polls[i][0]), MACHINE_REFUSED);
    }
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'cancelled', 'reason': 'r'}");
    assert_int_equal(screen_share("cancelled"), MACHINE_REFUSED);

    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p'}");
    assert_int_equal(screen_share("p"), MACHINE_PASSES);
    body.data[body.size - 1] = 2; /* the round */
    assert_int_equal(screen_body("tr1", "trustee.share"), MACHINE_REFUSED);
    assert_int_equal(screen_share("p"), MACHINE_PASSES);
    decide();
    fixture.time_ms += 8 * 24 * HOUR_MS; /* one share is not enough */
    assert_int_equal(machine_close_due(&fixture), 2);
    assert_int_equal(screen_share("p"), MACHINE_REFUSED);
}

static void a_repeated_share_gets_its_reply(void **state)
{
    (void)state;
    machine_play_name_trustees(&fixture);
    open_poll("p", ", 'hidden': 'sealed', 'open_within_ms': 1000");
    machine_play_trustees(&fixture, "p", ALL_STEPS);
    machine_play_vote(&fixture, "p", "ann", YES);
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p'}");
    assert_int_equal(screen_share("p"), MACHINE_PASSES);
    decide();
    fixture.time_ms += 2000;
    assert_int_equal(machine_close_due(&fixture), 1);
    (void)screen_at(0);
    expect_answer("ok", true);
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(open_answers_are_refused_in_every_phase),
        TEST(a_mistyped_poll_gets_no_answers_into_the_log),
        TEST(a_sealed_ballot_passes_only_if_it_would_be_accepted),
        TEST(a_secret_ballot_needs_proofs_of_its_author),
        TEST(a_share_passes_only_while_its_round_is_opening),
        TEST(a_repeated_share_gets_its_reply),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
