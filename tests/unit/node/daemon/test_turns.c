/* Tests slow iterations of the event loop: they are counted and logged with their reason. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <conclave/limits.h>

#include "node/daemon/loop_time.h"

#define HELD_MS (LIMIT_TURN_MS + 50u)

struct fixture {
    uv_loop_t loop;
    uv_prepare_t prepare;
    uv_timer_t timer;
    struct metric_counter late;
    struct loop_time loop_time;
    unsigned rounds;
    uint64_t held_ms; /* duration of the timer's callback */
};

static void on_prepare(uv_prepare_t *prepare)
{
    struct fixture *fixture = prepare->data;
    loop_time_end_iteration(&fixture->loop_time);
}

static void on_timer(uv_timer_t *timer)
{
    struct fixture *fixture = timer->data;
    uv_sleep((unsigned)fixture->held_ms);
    if (--fixture->rounds == 0) {
        uv_close((uv_handle_t *)&fixture->timer, NULL);
        uv_close((uv_handle_t *)&fixture->prepare, NULL);
    }
}

/* Runs a loop that waits `wait_ms` for its timer, `rounds` times, and is delayed by `held_ms` in
 * each iteration. Returns the number of slow iterations. */
static uint64_t late_turns(unsigned rounds, uint64_t wait_ms, uint64_t held_ms)
{
    struct fixture fixture = {.rounds = rounds, .held_ms = held_ms};
    assert_int_equal(uv_loop_init(&fixture.loop), 0);
    assert_int_equal(uv_loop_configure(&fixture.loop, UV_METRICS_IDLE_TIME), 0);
    assert_int_equal(uv_prepare_init(&fixture.loop, &fixture.prepare), 0);
    assert_int_equal(uv_timer_init(&fixture.loop, &fixture.timer), 0);
    fixture.prepare.data = fixture.timer.data = &fixture;
    assert_int_equal(uv_prepare_start(&fixture.prepare, on_prepare), 0);
    assert_int_equal(uv_timer_start(&fixture.timer, on_timer, wait_ms, wait_ms), 0);
    loop_time_open(&fixture.loop_time, &fixture.loop, &fixture.late);
    assert_int_equal(uv_run(&fixture.loop, UV_RUN_DEFAULT), 0);
    loop_time_close(&fixture.loop_time);
    assert_int_equal(uv_loop_close(&fixture.loop), 0);
    return metric_value(&fixture.late);
}

/* The last iteration closes the loop, and is not measured. */
static void slow_iterations_are_counted(void **state)
{
    (void)state;
    assert_int_equal(late_turns(4, 1, HELD_MS), 3);
}

/* Time spent waiting for events does not count. On a busy machine, some of the other iterations may
 * be slow, but not all. */
static void waiting_does_not_count(void **state)
{
    (void)state;
    assert_true(late_turns(6, 2 * HELD_MS, 0) < 5);
}

static void reasons_are_reported(void **state)
{
    (void)state;
    assert_string_equal(loop_time_reason(400, 30, 350),
                        "the machine is busy: it waited for a core");
    assert_string_equal(loop_time_reason(400, 350, 30), "it had much to do");
    assert_string_equal(loop_time_reason(400, 20, 10), "it waited for the disk, or for memory");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(slow_iterations_are_counted),
        cmocka_unit_test(waiting_does_not_count),
        cmocka_unit_test(reasons_are_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
