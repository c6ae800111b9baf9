/* Tests signals before and during an event loop, each in its own process. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/logger.h"
#include "node/daemon/signals.h"
#include "support/loop.h"
#include "support/scratch.h"

#define WAIT_MS 60000u

static int status_of(int (*process)(void))
{
    int status;
    pid_t pid = fork();
    if (pid == 0) {
        alarm(WAIT_MS / 1000);
        _exit(process());
    }
    assert_true(pid > 0);
    assert_int_equal(waitpid(pid, &status, 0), pid);
    assert_true(WIFEXITED(status));
    return WEXITSTATUS(status);
}

static int terminate(void)
{
    if (signals_open() != CONCLAVE_OK) {
        return 1;
    }
    signals_install("a test ends", 7);
    (void)kill(getpid(), SIGTERM);
    for (;;) { /* like a start that reads a large log */
        (void)pause();
    }
}

static void test_ends_without_a_loop(void **state)
{
    (void)state;
    assert_int_equal(status_of(terminate), 7);
}

static void count(void *context, int number)
{
    *(int *)context += number == SIGHUP;
}

static bool is_counted(void *context)
{
    return *(int *)context > 0;
}

/* Returns 0 if SIGHUP reopens a moved log file before an event loop runs, and the loop then gets
 * the signal as well. */
static int hang_up(void)
{
    char directory[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES];
    struct signals signals;
    uv_loop_t loop;
    int hung_up = 0;
    scratch_make(directory);
    scratch_join(path, directory, "log");
    if (signals_open() != CONCLAVE_OK || logger_open(path) != CONCLAVE_OK || unlink(path) != 0) {
        return 1;
    }
    signals_install("a test ends", 7);
    (void)kill(getpid(), SIGHUP);
    while (access(path, F_OK) != 0) {
        (void)usleep(1000); /* `alarm` limits the wait */
    }
    if (uv_loop_init(&loop) != 0) {
        return 2;
    }
    signals_yield(&signals, &loop, count, &hung_up);
    bool told = loop_run_until(&loop, is_counted, &hung_up, WAIT_MS);
    uv_close((uv_handle_t *)&signals.poll, NULL);
    (void)uv_run(&loop, UV_RUN_DEFAULT);
    logger_close();
    scratch_remove(directory);
    return told && uv_loop_close(&loop) == 0 ? 0 : 3;
}

static void test_sighup_reopens_the_log_file(void **state)
{
    (void)state;
    assert_int_equal(status_of(hang_up), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_ends_without_a_loop),
        cmocka_unit_test(test_sighup_reopens_the_log_file),
    };
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
