/* Tests that the watchdog kills a process that hangs, and spares one that is busy or alone. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "server/watchdog.h"

#define PATIENCE_MS 60000u

struct fixture {
    struct known_nodes nodes;
    struct watchdog watchdog;
    struct event_base *base;
};

static uint64_t time_left_ms(const struct fixture *fixture)
{
    struct itimerspec left;
    assert_int_equal(timer_gettime(fixture->watchdog.timer, &left), 0);
    return (uint64_t)(left.it_value.tv_sec * 1000 + left.it_value.tv_nsec / 1000000);
}

/* Starts a watchdog for one of three hosts, and waits until its timer runs. */
static void fixture_open(struct fixture *fixture, uint64_t timeout_ms)
{
    *fixture = (struct fixture){.watchdog = {.timeout_ms = timeout_ms, .nodes = &fixture->nodes},
                                .base = event_base_new()};
    known_nodes_open(&fixture->nodes, true, NULL);
    fixture->nodes.count = 3;
    watchdog_start(&fixture->watchdog, fixture->base);
    while (time_left_ms(fixture) == 0) {
        assert_int_equal(event_base_loop(fixture->base, EVLOOP_ONCE), 0);
    }
}

static void fixture_close(struct fixture *fixture)
{
    watchdog_stop(&fixture->watchdog);
    known_nodes_close(&fixture->nodes);
    event_base_free(fixture->base);
}

static void expect_killed(int (*hang)(void))
{
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        struct fixture fixture;
        fixture_open(&fixture, WATCHDOG_TIMEOUT_MIN_MS);
        _exit(hang());
    }
    int status;
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFSIGNALED(status));
    assert_int_equal(WTERMSIG(status), SIGKILL);
}

static int stop_all_threads(void)
{
    return raise(SIGSTOP);
}

static void kills_a_stopped_process(void **state)
{
    (void)state;
    expect_killed(stop_all_threads);
}

static void kills_a_process_whose_event_loop_is_blocked(void **state)
{
    (void)state;
    expect_killed(pause);
}

/* Never returns to the event loop, like a long callback. */
static void spares_a_busy_process(void **state)
{
    struct fixture fixture;
    (void)state;
    fixture_open(&fixture, PATIENCE_MS);
    uint64_t before_ms = time_left_ms(&fixture);
    for (unsigned postponed = 0; postponed < 3;) {
        uint64_t left_ms = time_left_ms(&fixture);
        assert_in_range(left_ms, PATIENCE_MS / 2, PATIENCE_MS);
        postponed += left_ms > before_ms;
        before_ms = left_ms;
    }
    fixture_close(&fixture);
}

static void turns_itself_off_on_the_only_host(void **state)
{
    struct fixture fixture;
    (void)state;
    fixture_open(&fixture, PATIENCE_MS);
    assert_int_equal(pthread_mutex_lock(&fixture.nodes.lock), 0);
    fixture.nodes.count = 1;
    assert_int_equal(pthread_mutex_unlock(&fixture.nodes.lock), 0);
    for (unsigned ticks = 0; time_left_ms(&fixture) > 0; ticks++) {
        assert_true(ticks < 300);
        assert_int_equal(event_base_loop(fixture.base, EVLOOP_ONCE), 0);
    }
    fixture_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(kills_a_stopped_process),
        cmocka_unit_test(kills_a_process_whose_event_loop_is_blocked),
        cmocka_unit_test(spares_a_busy_process),
        cmocka_unit_test(turns_itself_off_on_the_only_host),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
