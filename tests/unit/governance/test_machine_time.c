/* Tests cluster.time: log time that ran ahead is set back, and no earlier command can take effect
 * again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "governance/machine.h"
#include "unit/support/machine_fixture.h"

#define AHEAD_MS (400 * DAY_MS)

static struct machine_fixture fixture;
static struct buffer command;
static uint64_t nonces;

static int open_fixture(void **state)
{
    (void)state;
    machine_open_rules(&fixture, NULL, 4);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    return 0;
}

static int close_fixture(void **state)
{
    (void)state;
    machine_close(&fixture);
    buffer_close(&command);
    return 0;
}

static struct machine_times times(void)
{
    struct kv_transaction *transaction;
    struct machine_times found;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_times(transaction, &found), CONCLAVE_OK);
    kv_abort(transaction);
    return found;
}

/* Applies `command` in its own batch. Returns the reply's code. */
static const char *apply(void)
{
    machine_add_bytes(&fixture, buffer_slice(&command));
    machine_apply_batch(&fixture, NULL);
    return json_string_value(json_object_get(json_array_get(fixture.replies, 0), "code"));
}

/* Signs a member.admit into `command`, with a nonce that ends with `epoch` (NULL: with zeros). */
static void sign(const char *id, uint64_t not_after_ms, const uint8_t *epoch)
{
    uint8_t nonce[16] = {0};
    nonces++;
    memcpy(nonce, &nonces, sizeof nonces);
    if (epoch != NULL) {
        memcpy(nonce + 10, epoch, 6);
    }
    json_t *body = json_pack("{s:s, s:s}", "id", id, "key", machine_key(id));
    machine_command(&fixture, &command, "chair", nonce, not_after_ms, "member.admit", body);
    json_decref(body);
}

static void it_goes_back(void **state)
{
    (void)state;
    fixture.time_ms += AHEAD_MS; /* a node's clock was wrong */
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ada', 'key': '%s'}", machine_key("ada"));
    fixture.time_ms += 5;
    json_t *reply = machine_submit(&fixture, "chair", "cluster.time", "{'time': %llu}",
                                   (unsigned long long)(MACHINE_START_MS + 7000));
    /* The entry with the command itself still has the old log time. */
    machine_expect_at(reply, "code", "'ok'");
    machine_expect_at(reply, "time", "%llu", (unsigned long long)(MACHINE_START_MS + AHEAD_MS + 5));
    machine_expect_at(reply, "result.back_ms", "%llu", (unsigned long long)(AHEAD_MS + 5 - 7000));
    machine_expect(fixture.events,
                   "[{'type': 'time.set', 'index': 3, 'time': %llu, 'back_to': %llu}]",
                   (unsigned long long)(MACHINE_START_MS + AHEAD_MS + 5),
                   (unsigned long long)(MACHINE_START_MS + 7000));
    struct machine_times now = times();
    assert_int_equal(now.time_ms, MACHINE_START_MS + 7000);
    assert_int_equal(now.stamp_ms, MACHINE_START_MS + AHEAD_MS + 5);

    /* The next entry's timestamp is a second later, and so is its log time. */
    fixture.time_ms += 1000;
    sign("bob", MACHINE_START_MS + 8000 + HOUR_MS, now.epoch);
    assert_string_equal(apply(), "ok");
    machine_expect_at(json_array_get(fixture.replies, 0), "time", "%llu",
                      (unsigned long long)(MACHINE_START_MS + 8000));

    /* A batch with an earlier timestamp does not change log time. */
    fixture.time_ms -= 900;
    sign("eve", MACHINE_START_MS + 8000 + HOUR_MS, now.epoch);
    assert_string_equal(apply(), "ok");
    assert_int_equal(times().time_ms, MACHINE_START_MS + 8000);
}

/* The command was decided before log time ran ahead, and its reply was dropped long ago. */
static void no_old_command_comes_back(void **state)
{
    (void)state;
    struct buffer old;
    buffer_init(&old, LIMIT_FRAME_BYTES);
    sign("ada", MACHINE_START_MS + DAY_MS, NULL);
    buffer_append(&old, command.data, command.size);
    assert_string_equal(apply(), "ok");
    machine_ok(&fixture, "chair", "member.revoke", "{'id': 'ada'}");

    fixture.time_ms += AHEAD_MS;
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'x1', 'key': '%s'}", machine_key("x1"));
    machine_add_bytes(&fixture, buffer_slice(&old));
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(json_array_get(fixture.replies, 0), "code", "'expired'");
    machine_ok(&fixture, "chair", "cluster.time", "{'time': %llu}",
               (unsigned long long)(MACHINE_START_MS + 1000));
    machine_add_bytes(&fixture, buffer_slice(&old));
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(json_array_get(fixture.replies, 0), "code", "'expired'");

    /* A command that was signed while log time was ahead cannot take effect when the clocks reach
     * that time. */
    struct machine_times now = times();
    sign("bob", MACHINE_START_MS + AHEAD_MS + HOUR_MS, NULL);
    fixture.time_ms = MACHINE_START_MS + AHEAD_MS + now.offset_ms;
    assert_string_equal(apply(), "expired");
    /* For commands that could not have been signed before the change, a client need not know the
     * epoch. */
    fixture.time_ms += 2 * DAY_MS;
    sign("bob", MACHINE_START_MS + AHEAD_MS + 2 * DAY_MS + HOUR_MS, NULL);
    assert_string_equal(apply(), "ok");
    buffer_close(&old);
}

/* Log time is set back twice, also in one batch. Each change begins a new epoch. */
static void each_time_begins_an_epoch(void **state)
{
    (void)state;
    fixture.time_ms += AHEAD_MS;
    machine_add(&fixture, "chair", "cluster.time", "{'time': 9000000}");
    machine_add(&fixture, "chair", "member.admit", "{'id': 'ada', 'key': '%s'}",
                machine_key("ada"));
    machine_add(&fixture, "chair", "cluster.time", "{'time': 9000000}");
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(json_array_get(fixture.replies, 0), "code", "'ok'");
    machine_expect_at(json_array_get(fixture.replies, 1), "code", "'expired'");
    machine_expect_at(json_array_get(fixture.replies, 2), "code", "'expired'");
    struct machine_times first = times();
    sign("ada", 9000000 + HOUR_MS, first.epoch);
    assert_string_equal(apply(), "ok");

    json_t *body = json_pack("{s:I}", "time", (json_int_t)8000000);
    uint8_t nonce[16] = {1, 2, 3};
    memcpy(nonce + 10, first.epoch, 6);
    machine_command(&fixture, &command, "chair", nonce, 9000000 + HOUR_MS, "cluster.time", body);
    json_decref(body);
    assert_string_equal(apply(), "ok");
    assert_int_equal(times().time_ms, 8000000);
    assert_int_equal(times().epoch_until_ms, first.epoch_until_ms);
    sign("eve", 8000000 + HOUR_MS, first.epoch);
    assert_string_equal(apply(), "expired");
    sign("eve", 8000000 + HOUR_MS, times().epoch);
    assert_string_equal(apply(), "ok");
}

/* Adds a cluster.time that has the same bytes in each call. */
static void add_set_back(void)
{
    static const uint8_t nonce[16] = {9};
    json_t *body = json_pack("{s:I}", "time", (json_int_t)MACHINE_START_MS);
    fixture.time_ms += AHEAD_MS;
    machine_command(&fixture, &command, "chair", nonce, fixture.time_ms + HOUR_MS, "cluster.time",
                    body);
    json_decref(body);
    machine_add_bytes(&fixture, buffer_slice(&command));
}

/* Whoever sees a cluster.time before it is applied knows its epoch. Such a command in the same
 * entry must not stay valid for longer than its reply is kept. */
static void a_command_of_the_same_entry_takes_effect_once_at_most(void **state)
{
    add_set_back();
    machine_apply_batch(&fixture, NULL);
    struct machine_times foreseen = times();
    assert_int_equal(close_fixture(state), 0);
    assert_int_equal(open_fixture(state), 0);

    add_set_back();
    sign("ada", MACHINE_START_MS + AHEAD_MS + HOUR_MS, foreseen.epoch);
    machine_add_bytes(&fixture, buffer_slice(&command));
    machine_apply_batch(&fixture, NULL);
    assert_memory_equal(times().epoch, foreseen.epoch, sizeof foreseen.epoch);
    machine_expect_at(json_array_get(fixture.replies, 1), "code", "'not_after_too_far'");
    fixture.time_ms += AHEAD_MS;
    assert_string_equal(apply(), "not_after_too_far");
}

/* A poll ends at the time that its members were told, even if log time is set back. */
static void polls_keep_their_deadlines(void **state)
{
    (void)state;
    fixture.time_ms += DAY_MS;
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'p', 'title': 'P', 'closes_at': %llu, 'questions': "
               "[{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}",
               (unsigned long long)(MACHINE_START_MS + DAY_MS + HOUR_MS));
    machine_ok(&fixture, "chair", "cluster.time", "{'time': %llu}",
               (unsigned long long)MACHINE_START_MS);
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "closes_at", "%llu",
                      (unsigned long long)(MACHINE_START_MS + DAY_MS + HOUR_MS));
    json_decref(poll);
    uint64_t offset_ms = times().offset_ms;
    assert_int_equal(offset_ms, DAY_MS);
    /* By the timestamps the poll is over, but log time reaches its end only a day later. */
    fixture.time_ms += 2 * HOUR_MS;
    machine_apply_batch(&fixture, "['p']");
    poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "state", "'open'");
    json_decref(poll);
    fixture.time_ms = MACHINE_START_MS + DAY_MS + HOUR_MS + 1 + offset_ms;
    machine_apply_batch(&fixture, "['p']");
    poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "state", "'closed'");
    machine_expect_at(poll, "closed_at", "%llu",
                      (unsigned long long)(MACHINE_START_MS + DAY_MS + HOUR_MS + 1));
    json_decref(poll);
}

static void what_is_refused(void **state)
{
    (void)state;
    static const char *const bodies[] = {"{}", "{'time': 0}", "{'time': '5'}", "{'time': -1}",
                                         "{'time': 5, 'by': 3}"};
    for (size_t i = 0; i < sizeof bodies / sizeof bodies[0]; i++) {
        machine_refused(&fixture, "bad_request", "chair", "cluster.time", "%s", bodies[i]);
    }
    assert_string_equal(
        machine_refused(&fixture, "bad_value", "chair", "cluster.time", "{'time': 1000000}"),
        "log time can only be set back, and 1970-01-01 00:16:40Z is not before 1970-01-01 "
        "00:16:40Z");
    machine_refused(&fixture, "bad_value", "chair", "cluster.time",
                    "{'time': 9223372036854775807}");
    assert_int_equal(times().offset_ms, 0);
    machine_close(&fixture);
    machine_open_rules(&fixture, NULL, 3);
    machine_refused(&fixture, "unknown_kind", "chair", "cluster.time", "{'time': 5}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(it_goes_back, open_fixture, close_fixture),
        cmocka_unit_test_setup_teardown(no_old_command_comes_back, open_fixture, close_fixture),
        cmocka_unit_test_setup_teardown(each_time_begins_an_epoch, open_fixture, close_fixture),
        cmocka_unit_test_setup_teardown(a_command_of_the_same_entry_takes_effect_once_at_most,
                                        open_fixture, close_fixture),
        cmocka_unit_test_setup_teardown(polls_keep_their_deadlines, open_fixture, close_fixture),
        cmocka_unit_test_setup_teardown(what_is_refused, open_fixture, close_fixture),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
