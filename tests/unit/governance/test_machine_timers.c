/* Tests timers: when they are due, and that each runs once. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "governance/state/timer.h"
#include "unit/support/machine_direct.h"

/* Timers whose numbers belong to no step, so that their handlers do nothing. */
#define NUMBERS 4000000000u

static struct machine_fixture fixture;

struct timers {
    uint64_t due_ms;
    uint32_t first, count;
    bool clear;
};

static enum conclave_code change_timers(struct machine_context *context, void *argument)
{
    const struct timers *timers = argument;
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < timers->count; i++) {
        uint32_t number = NUMBERS + timers->first + i;
        code = timers->clear ? timer_clear(context, timers->due_ms, TIMER_STEP, number)
                             : timer_set(context, timers->due_ms, TIMER_STEP, number);
    }
    return code;
}

static void set(uint64_t due_ms, uint32_t first, uint32_t count)
{
    struct timers timers = {.due_ms = due_ms, .first = first, .count = count};
    assert_int_equal(machine_direct(&fixture, change_timers, &timers), CONCLAVE_OK);
}

static void clear(uint64_t due_ms, uint32_t first, uint32_t count)
{
    struct timers timers = {.due_ms = due_ms, .first = first, .count = count, .clear = true};
    assert_int_equal(machine_direct(&fixture, change_timers, &timers), CONCLAVE_OK);
}

/* Counts the timers that are due at `now_ms`. */
static uint32_t due(uint64_t now_ms)
{
    struct kv_transaction *transaction;
    uint32_t count;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_timers_due(transaction, now_ms, UINT32_MAX, &count), CONCLAVE_OK);
    kv_abort(transaction);
    return count;
}

/* Returns the time at which the leader should wake up; 0: never. */
static uint64_t next_due(void)
{
    struct kv_transaction *transaction;
    uint64_t due_ms = 0;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    enum conclave_code code = machine_next_due(transaction, &due_ms);
    kv_abort(transaction);
    assert_true(code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND);
    return due_ms;
}

/* Applies [5, most]. Expects it to have an effect, or to be counted as ignored. */
static void run(const char *most, bool ignored)
{
    json_t *before = machine_ask(&fixture, "cluster.get", "{}");
    machine_add_internal_command(&fixture, "[5, %s]", most);
    machine_apply_batch(&fixture, NULL);
    json_t *after = machine_ask(&fixture, "cluster.get", "{}");
    json_int_t more = json_integer_value(machine_at(after, "notices.ignored")) -
                      json_integer_value(machine_at(before, "notices.ignored"));
    assert_int_equal(more, ignored);
    json_decref(before);
    json_decref(after);
}

static void a_timer_runs_once_after_its_time(void **state)
{
    (void)state;
    uint64_t start_ms = fixture.time_ms;
    assert_int_equal(next_due(), 0);
    set(start_ms + 1000, 0, 1);
    set(start_ms + 1000, 0, 1); /* the same one */
    set(start_ms + 5000, 1, 1);
    assert_int_equal(next_due(), start_ms + 1001);
    fixture.time_ms = start_ms + 1000; /* still in time */
    run("10", true);
    fixture.time_ms = start_ms + 1001;
    assert_int_equal(due(fixture.time_ms), 1);
    run("10", false);
    assert_int_equal(next_due(), start_ms + 5001);
    run("10", true); /* a command of the leader before, which comes late */
    fixture.time_ms = start_ms + 9000;
    run("10", false);
    assert_int_equal(next_due(), 0);
}

static void a_cleared_timer_does_not_run(void **state)
{
    (void)state;
    uint64_t due_ms = fixture.time_ms + 10;
    set(due_ms, 0, 3);
    clear(due_ms, 1, 1);
    clear(due_ms, 1, 1);
    clear(due_ms + 1, 2, 1); /* there is none */
    assert_int_equal(due(due_ms + 1), 2);
    assert_int_equal(due(due_ms), 0);
}

static void many_timers_run_in_several_entries(void **state)
{
    (void)state;
    set(fixture.time_ms, 0, 2500);
    fixture.time_ms++;
    run("0", true);
    run("1001", true);
    run("'5'", true);
    run("5, 5", true);
    assert_int_equal(due(fixture.time_ms), 2500);
    run("1000", false);
    assert_int_equal(due(fixture.time_ms), 1500);
    run("1000", false);
    run("499", false);
    assert_int_equal(due(fixture.time_ms), 1);
    run("1000", false);
    assert_int_equal(due(fixture.time_ms), 0);
}

/* Log time is set back by an hour. A timer set before keeps its place in log time, as the closing
 * of a poll does. */
static void timers_follow_log_time(void **state)
{
    (void)state;
    uint64_t start_ms = fixture.time_ms;
    set(start_ms + 1000, 0, 1);
    fixture.time_ms = start_ms + 900;
    machine_ok(&fixture, "chair", "cluster.time", "{'time': %llu}", (unsigned long long)start_ms);
    fixture.time_ms = start_ms + 1100; /* log time: start + 200 */
    run("10", true);
    fixture.time_ms = start_ms + 1901;
    run("10", false);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(a_timer_runs_once_after_its_time, &fixture, 4),
        MACHINE_TEST(a_cleared_timer_does_not_run, &fixture, 4),
        MACHINE_TEST(many_timers_run_in_several_entries, &fixture, 4),
        MACHINE_TEST(timers_follow_log_time, &fixture, 4),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
