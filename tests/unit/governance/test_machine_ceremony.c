/* Tests how the state machine leads the trustees to the key of a poll: stages, attempts, timers and
 * complaints. The trustees are tr1 to tr3, or to tr5. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "support/hidden_play.h"
#include "unit/support/tracks.h"

#define SECOND UINT64_C(1000)
#define WORD   "'hex:5866666666666666666666666666666666666666666666666666666666666666'"

static struct machine_fixture fixture;

/* Opens the poll "p" for a day, with this many trustees and these further fields. */
static void open_poll(unsigned trustees, const char *fields)
{
    static const char *const ids[] = {"tr1", "tr2", "tr3", "tr4", "tr5"};
    tracks_admit(&fixture, "ann bob");
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        machine_ok(&fixture, "ann", "trustee.add", "{'id': '%s', 'key': '%s'}", ids[i],
                   machine_real_key(ids[i]));
    }
    machine_ok(&fixture, "chair", "cluster.set", "{'trustees': ['tr1', 'tr2', 'tr3'%s]}",
               trustees == 5 ? ", 'tr4', 'tr5'" : "");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'p', 'title': 'T', 'open_for_ms': 86400000, %s, 'questions': "
               "[{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}",
               fields);
}

static bool ask(void *context, const char *method, struct slice params, struct buffer *answer)
{
    (void)context;
    return machine_ask_packed(&fixture, slice_of_text(method), params, answer) == CONCLAVE_OK;
}

static const struct hidden_play play = {.ask = ask, .poll = "p"};

/* A command that was made, and can be sent later. */
struct made {
    const char *kind;
    char body[4096];
};

static void keep_body(struct made *made, struct buffer *body)
{
    json_t *map = machine_unpack(buffer_slice(body));
    size_t size = json_dumpb(map, made->body, sizeof made->body - 1, JSON_COMPACT);
    assert_in_range(size, 1, sizeof made->body - 1);
    made->body[size] = '\0';
    json_decref(map);
    buffer_close(body);
}

static struct made make(const char *trustee, enum hidden_lie lie)
{
    struct buffer body;
    struct hidden_step step;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    assert_true(hidden_play_trustee(&play, trustee, lie, &body, &step));
    assert_int_equal(step.is_false, lie != HIDDEN_HONEST);
    struct made made = {.kind = step.kind};
    keep_body(&made, &body);
    return made;
}

static void send_lie(const char *trustee, enum hidden_lie lie)
{
    struct made made = make(trustee, lie);
    machine_ok(&fixture, trustee, made.kind, "%s", made.body);
}

/* Lets trustees send their next commands in turn: "121" stands for tr1, tr2 and tr1 again. */
static void work(const char *digits)
{
    for (; *digits != '\0'; digits++) {
        const char id[] = {'t', 'r', *digits, '\0'};
        send_lie(id, HIDDEN_HONEST);
    }
}

static void expect_refused(const char *reason, const char *trustee, const struct made *made)
{
    machine_submit(&fixture, trustee, made->kind, "%s", made->body);
    tracks_expect_reason(&fixture, reason);
}

/* Expects the attempt, its stage, and the digits of its seats: "2 join 13". */
static void expect(const char *expected)
{
    char found[64];
    json_t *answer = machine_ask(&fixture, "poll.ceremony", "{'id': 'p'}");
    const json_t *seats = json_object_get(answer, "seats");
    int size = snprintf(found, sizeof found, "%lld %s ",
                        json_integer_value(json_object_get(answer, "attempt")),
                        json_string_value(json_object_get(answer, "stage")));
    assert_in_range(size, 1, sizeof found - LIMIT_TRUSTEES - 1);
    for (size_t i = 0; i < json_array_size(seats); i++) {
        found[size++] = json_string_value(json_object_get(json_array_get(seats, i), "trustee"))[2];
    }
    found[size] = '\0';
    json_decref(answer);
    assert_string_equal(found, expected);
}

static void expect_at(const char *method, const char *path, const char *expected)
{
    json_t *answer = machine_ask(&fixture, method, "{'id': 'p'}");
    machine_expect_at(answer, path, "%s", expected);
    json_decref(answer);
}

/* Returns the time until the next timer or deadline is due. */
static uint64_t next_due_in(void)
{
    struct kv_transaction *transaction;
    uint64_t due_ms;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_next_due(transaction, &due_ms), CONCLAVE_OK);
    kv_abort(transaction);
    return due_ms - fixture.time_ms;
}

static void test_three_commands_of_each_trustee_make_the_key(void **state)
{
    (void)state;
    open_poll(3, "'hidden': 'secret'");
    expect("1 join 123");
    work("12312");
    expect_at("poll.ceremony", "terms", "null");
    work("312");
    expect("1 confirm 123");
    machine_ask_refused(&fixture, CONCLAVE_PREPARING, "poll.key", "{'id': 'p'}");
    expect_at("poll.get", "hidden.phase", "'preparing'");
    work("3");
    expect("1 done 123");
    expect_at("poll.get", "hidden.phase", "'open'");
    assert_true(next_due_in() >= DAY);

    /* The stored confirm is the command of the log, byte for byte. */
    json_t *key = machine_ask(&fixture, "poll.key", "{'id': 'p'}");
    machine_expect_at(key, "confirms.2.index", "%llu", (unsigned long long)fixture.index);
    json_t *batch = machine_unpack(buffer_slice(&fixture.log[fixture.index]));
    char *text = json_dumps(batch, 0);
    assert_non_null(strstr(text, json_string_value(machine_at(key, "confirms.2.command"))));
    free(text);
    json_decref(batch);
    json_decref(key);
}

static void test_commands_out_of_turn_are_refused(void **state)
{
    (void)state;
    open_poll(3, "'hidden': 'sealed'");
    struct made join = make("tr1", HIDDEN_HONEST);
    struct made late = make("tr3", HIDDEN_HONEST);
    expect_refused("author_not_trustee", "ann", &join);
    expect_refused("trustee_idle", "tr4", &join);
    machine_ok(&fixture, "chair", "cluster.set", "{'trustees': ['tr2', 'tr4', 'tr5']}");
    expect_refused("ceremony_no_seat", "tr4", &join);
    work("1"); /* the poll keeps it in service */
    expect_refused("ceremony_twice", "tr1", &join);
    expect_refused("ceremony_stage", "tr1",
                   &(struct made){"trustee.deal", "{'poll':'p','attempt':1,'words':" WORD "}"});
    expect_refused("ceremony_stage", "tr2",
                   &(struct made){"trustee.complain", "{'poll':'p','attempt':1,'seed':" WORD "}"});
    expect_refused("poll_unknown", "tr2",
                   &(struct made){"trustee.join", "{'poll':'x','attempt':1,'words':" WORD "}"});
    work("2");
    tracks_pass(&fixture, 10 * SECOND + 1);
    expect_refused("ceremony_stage", "tr3", &late);
    expect_refused("ceremony_stage", "tr1", &join);
    expect("2 join 12");
}

static void test_false_words_and_terms_are_refused(void **state)
{
    (void)state;
    open_poll(3, "'hidden': 'secret'");
    expect_refused("hidden_field", "tr1",
                   &(struct made){"trustee.join",
                                  "{'poll':'p','attempt':1,'words':" WORD ",'salt':" WORD "}"});
    for (unsigned stage = 0; stage < 3; stage++) {
        struct made made = make("tr1", HIDDEN_LIE_SIZE);
        expect_refused("ceremony_words", "tr1", &made);
        if (stage > 0) { /* the words of another seat */
            made = make("tr2", HIDDEN_HONEST);
            expect_refused("ceremony_words", "tr1", &made);
        }
        if (stage == 2) {
            made = make("tr1", HIDDEN_LIE_TERMS);
            expect_refused("ceremony_terms", "tr1", &made);
        }
        work("123");
    }
    expect("1 done 123");
}

static void test_no_timer_runs_while_too_few_have_joined(void **state)
{
    (void)state;
    open_poll(3, "'hidden': 'sealed'");
    work("1");
    assert_true(next_due_in() >= DAY / 2); /* when the poll gives up */
    tracks_pass(&fixture, HOUR);
    work("3");
    tracks_pass(&fixture, 10 * SECOND);
    expect("1 join 123");
    tracks_pass(&fixture, 1);
    expect("2 join 13");
    expect_at("poll.ceremony", "seats.0.join", "null");
    work("131313");
    expect("2 done 13");
    expect_at("poll.get", "hidden.may_lose", "0");
}

static void test_each_stage_leaves_out_those_behind_but_keeps_need(void **state)
{
    (void)state;
    open_poll(5, "'hidden': 'sealed'");
    work("123451235");
    tracks_pass(&fixture, 10 * SECOND + 1);
    expect("2 join 1235");
    work("12351235235");
    tracks_pass(&fixture, 10 * SECOND + 1);
    expect("3 join 235");
    expect_at("poll.ceremony", "need", "3");
    work("23");
    tracks_pass(&fixture, 10 * SECOND + 1);
    expect("4 join 12345");
}

static void test_the_time_of_a_stage_doubles_up_to_ten_minutes(void **state)
{
    (void)state;
    static const uint64_t seconds[] = {10, 20, 40, 80, 160, 320, 600, 600};
    open_poll(3, "'hidden': 'sealed'");
    for (size_t i = 0; i < sizeof seconds / sizeof seconds[0]; i++) {
        work("123");
        assert_int_equal(next_due_in(), seconds[i] * SECOND + 1);
        tracks_pass(&fixture, seconds[i] * SECOND + 1);
    }
    expect("9 join 123");
}

/* Lets tr1 deal a false share, and its receiver complain. The other one confirms first. */
static void expose_first_dealer(void)
{
    work("123");
    send_lie("tr1", HIDDEN_LIE_BOX);
    work("23");
    bool second_complains = strcmp(make("tr2", HIDDEN_HONEST).kind, "trustee.complain") == 0;
    work(second_complains ? "32" : "23");
}

static void test_a_false_share_expels_its_dealer_for_good(void **state)
{
    (void)state;
    open_poll(3, "'hidden': 'secret'");
    expose_first_dealer();
    expect("2 join 23");
    work("23");
    tracks_pass(&fixture, 10 * SECOND + 1);
    expect("3 join 23");
    work("232323");
    expect("3 done 23");
}

static void test_a_false_complaint_expels_its_author(void **state)
{
    (void)state;
    open_poll(5, "'hidden': 'sealed'");
    work("1345");
    tracks_pass(&fixture, 10 * SECOND + 1);
    work("13451345");
    send_lie("tr4", HIDDEN_LIE_COMPLAINT); /* the third seat */
    expect("3 join 135");
    work("135135");
    machine_ok(&fixture, "tr3", "trustee.complain", "{'poll':'p','attempt':3,'seed':" WORD "}");
    expect("4 join 125");
}

static void test_a_seat_that_has_confirmed_cannot_complain(void **state)
{
    (void)state;
    open_poll(3, "'hidden': 'sealed'");
    work("123123");
    struct made complaint = make("tr1", HIDDEN_LIE_COMPLAINT);
    work("1");
    expect_refused("ceremony_twice", "tr1", &complaint);
    work("23");
    expect_refused("ceremony_stage", "tr1", &complaint);
    expect("1 done 123");
}

static void test_too_many_liars_end_the_poll_at_its_deadline(void **state)
{
    (void)state;
    open_poll(3, "'hidden': 'sealed'");
    expose_first_dealer();
    work("2323");
    send_lie("tr3", HIDDEN_LIE_COMPLAINT);
    expect("3 stopped 2");
    machine_ask_refused(&fixture, CONCLAVE_POLL_CLOSED, "poll.key", "{'id': 'p'}");
    tracks_pass(&fixture, DAY + 1);
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'p', 'question': 'q'}");
    machine_expect_at(decision, "outcome", "'not_opened'");
    json_decref(decision);
}

static void test_the_second_round_has_a_new_attempt_without_the_liars(void **state)
{
    (void)state;
    struct buffer answers;
    struct buffer body;
    struct made ballot;
    open_poll(3, "'hidden': 'sealed', 'second': {'for_ms': 60000}");
    expose_first_dealer();
    work("232323");
    json_t *yes = machine_json("[{'q': 'q', 'a': 'yes'}]");
    buffer_init(&answers, LIMIT_COMMAND_BYTES);
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    machine_pack(&answers, yes);
    struct hidden_vote vote = {.member = "ann", .number = 1, .answers = buffer_slice(&answers)};
    assert_true(hidden_play_ballot(&play, &vote, &body));
    keep_body(&ballot, &body);
    buffer_close(&answers);
    json_decref(yes);
    machine_ok(&fixture, "ann", "ballot.cast", "%s", ballot.body);
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "poll.ceremony", "{'id': 'p', 'round': 2}");

    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p'}");
    work("23");
    tracks_pass(&fixture, 1); /* opens the ballots */
    tracks_pass(&fixture, 1); /* ends the round */
    expect("3 join 23");
    expect_at("poll.ceremony", "round", "2");
    json_t *first = machine_ask(&fixture, "poll.ceremony", "{'id': 'p', 'round': 1}");
    machine_expect_at(first, "stage", "'done'");
    json_decref(first);
}

static void test_a_cancelled_poll_stops_its_timer_and_releases_its_trustees(void **state)
{
    (void)state;
    open_poll(3, "'hidden': 'sealed'");
    work("12");
    struct made join = make("tr3", HIDDEN_HONEST);
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'p', 'reason': 'Mistake'}");
    tracks_pass(&fixture, HOUR);
    expect("1 stopped 123");
    expect_refused("ceremony_stage", "tr3", &join);
    machine_ok(&fixture, "chair", "cluster.set", "{'trustees': []}");
    expect_refused("trustee_idle", "tr3", &join);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(test_three_commands_of_each_trustee_make_the_key, &fixture, 5),
        MACHINE_TEST(test_commands_out_of_turn_are_refused, &fixture, 5),
        MACHINE_TEST(test_false_words_and_terms_are_refused, &fixture, 5),
        MACHINE_TEST(test_no_timer_runs_while_too_few_have_joined, &fixture, 5),
        MACHINE_TEST(test_each_stage_leaves_out_those_behind_but_keeps_need, &fixture, 5),
        MACHINE_TEST(test_the_time_of_a_stage_doubles_up_to_ten_minutes, &fixture, 5),
        MACHINE_TEST(test_a_false_share_expels_its_dealer_for_good, &fixture, 5),
        MACHINE_TEST(test_a_false_complaint_expels_its_author, &fixture, 5),
        MACHINE_TEST(test_a_seat_that_has_confirmed_cannot_complain, &fixture, 5),
        MACHINE_TEST(test_too_many_liars_end_the_poll_at_its_deadline, &fixture, 5),
        MACHINE_TEST(test_the_second_round_has_a_new_attempt_without_the_liars, &fixture, 5),
        MACHINE_TEST(test_a_cancelled_poll_stops_its_timer_and_releases_its_trustees, &fixture, 5),
    };
    hidden_play_seed(1);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
