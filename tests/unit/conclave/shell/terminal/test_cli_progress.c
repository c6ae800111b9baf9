/* Tests the progress line of the command line, with a virtual clock. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tools/conclave/shell/terminal/progress.h"

static uint64_t now_ms;
static char *printed;
static size_t printed_size, checked_size;
static struct output output;
static struct progress progress;

static uint64_t read_clock(void *context)
{
    (void)context;
    return now_ms;
}

static int setup(void **state)
{
    static const struct clock clock = {.monotonic_ms = read_clock};
    (void)state;
    now_ms = 5000;
    checked_size = 0;
    output =
        (struct output){.error = open_memstream(&printed, &printed_size), .error_terminal = true};
    progress = (struct progress){
        .output = &output, .clock = &clock, .action = "verifying", .items = "lines", .total = 400};
    return output.error == NULL;
}

static int teardown(void **state)
{
    (void)state;
    int failed = fclose(output.error);
    free(printed);
    return failed;
}

/* Compares the output since the last call. */
static void expect(const char *text)
{
    assert_int_equal(fflush(output.error), 0);
    assert_string_equal(printed + checked_size, text);
    checked_size = printed_size;
}

static void shows_share_and_time_left(void **state)
{
    (void)state;
    progress_begin(&progress);
    expect("\rverifying  ....................   0 %  0 lines\033[K");
    now_ms += 99;
    progress_show(&progress, 10, 1);
    expect("");
    now_ms += 1;
    progress_show(&progress, 20, 2);
    expect("\rverifying  #...................   5 %  2 lines\033[K");
    now_ms += 29900; /* a quarter in 30 s */
    progress_show(&progress, 100, 7);
    expect("\rverifying  #####...............  25 %  7 lines, 1m 30s left\033[K");
    now_ms += 100;
    progress_show(&progress, 500, 9);
    expect("\rverifying  #################### 100 %  9 lines\033[K");
    progress_end(&progress);
    progress_end(&progress);
    expect("\r\033[K");
}

static void only_counts_without_a_total(void **state)
{
    (void)state;
    progress.total = 0;
    progress_begin(&progress);
    now_ms += 2000;
    progress_show(&progress, 100, 7);
    expect("\rverifying  0 lines\033[K\rverifying  7 lines\033[K");
}

static void fits_a_narrow_terminal(void **state)
{
    (void)state;
    output.width = 22;
    progress_begin(&progress);
    expect("\rverifying    0 %  0 l\033[K");
}

static void is_silent_in_a_pipe_and_with_quiet(void **state)
{
    (void)state;
    for (int quiet = 0; quiet <= 1; quiet++) {
        output.error_terminal = output.quiet = quiet;
        progress_begin(&progress);
        now_ms += 2000;
        progress_show(&progress, 100, 7);
        progress_end(&progress);
        expect("");
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(shows_share_and_time_left, setup, teardown),
        cmocka_unit_test_setup_teardown(only_counts_without_a_total, setup, teardown),
        cmocka_unit_test_setup_teardown(fits_a_narrow_terminal, setup, teardown),
        cmocka_unit_test_setup_teardown(is_silent_in_a_pipe_and_with_quiet, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
