/* Tests repeated log lines: when they are written, and how many they report as left out. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "common/base/log_repeat.h"
#include "support/scratch.h"

#define SECOND UINT64_C(1000)
#define MINUTE (60 * SECOND)
#define HOUR   (60 * MINUTE)

static struct log_repeats repeats;

static int setup(void **state)
{
    (void)state;
    memset(&repeats, 0, sizeof repeats);
    return 0;
}

static bool count(uint64_t subject, uint64_t now_ms, uint64_t *repeated)
{
    return log_repeats_count(&repeats, "refused", subject, now_ms, repeated);
}

/* With one event a second, lines are written after 0, 10, 30, 70 and 150 s and so on, and later
 * once an hour. */
static void test_the_interval_doubles_up_to_an_hour(void **state)
{
    static const uint64_t written_s[] = {0,   10,   30,   70,   150,  310,
                                         630, 1270, 2550, 5110, 8710, 12310};
    size_t lines = 0;
    uint64_t last_s = 0;
    (void)state;
    for (uint64_t second = 0; second < 15000; second++) {
        uint64_t repeated;
        if (count(4, (second + 1) * SECOND, &repeated)) {
            assert_true(lines < sizeof written_s / sizeof *written_s);
            assert_int_equal(second, written_s[lines++]);
            assert_int_equal(repeated, second == 0 ? 0 : second - last_s - 1);
            last_s = second;
        }
    }
    assert_int_equal(lines, sizeof written_s / sizeof *written_s);
}

static void test_each_subject_and_message_is_counted_separately(void **state)
{
    uint64_t repeated;
    (void)state;
    assert_true(count(4, SECOND, &repeated));
    assert_false(count(4, SECOND, &repeated));
    assert_true(count(5, SECOND, &repeated));
    assert_true(log_repeats_count(&repeats, "lost", 4, SECOND, &repeated));
    assert_int_equal(repeated, 0);
    assert_int_not_equal(log_repeat_subject(4, "removed"), log_repeat_subject(4, "stale_disk"));
    assert_int_not_equal(log_repeat_subject(4, "removed"), log_repeat_subject(5, "removed"));
}

static void test_after_a_pause_a_line_is_written_at_once(void **state)
{
    uint64_t repeated;
    uint64_t now_ms = SECOND;
    (void)state;
    for (; now_ms < HOUR; now_ms += SECOND) {
        (void)count(4, now_ms, &repeated);
    }
    now_ms += 10 * MINUTE;
    assert_true(count(4, now_ms, &repeated));
    assert_true(repeated > 0); /* events at the end of the previous period */
    assert_false(count(4, now_ms + 9 * SECOND, &repeated));
    assert_true(count(4, now_ms + 10 * SECOND, &repeated));
    assert_int_equal(repeated, 1);
}

/* A stranger uses another name at each attempt, 100 times a second for an hour. */
static void test_changing_subjects_do_not_fill_the_log(void **state)
{
    uint64_t lines = 0, left_out = 0, repeated;
    const uint64_t events = 100 * HOUR / SECOND;
    (void)state;
    for (uint64_t i = 0; i < events; i++) {
        if (count(1000 + i, SECOND + 10 * i, &repeated)) {
            lines++;
            left_out += repeated;
        }
    }
    /* Each of the 64 entries is free again after ten minutes, which allows at most 7 lines an hour
     * for each. */
    assert_in_range(lines, LOG_REPEAT_LINES, 7 * LOG_REPEAT_LINES + 12);
    assert_true(lines + left_out <= events && left_out > events / 4);
}

static void test_a_repeated_line_is_written_once(void **state)
{
    char directory[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES], text[4096];
    struct logger_field field;
    (void)state;
    scratch_make(directory);
    scratch_join(path, directory, "log");
    assert_int_equal(logger_open(path), CONCLAVE_OK);
    for (unsigned i = 0; i < 1000; i++) {
        LOG_REPEATING(LOGGER_WARN, 4, "refused", FIELD_U64("from", 4));
        LOG_REPEATING(LOGGER_DEBUG, 4, "not enabled, so not counted");
    }
    logger_close();
    FILE *file = fopen(path, "re");
    assert_non_null(file);
    text[fread(text, 1, sizeof text - 1, file)] = '\0';
    assert_int_equal(fclose(file), 0);
    scratch_remove(directory);
    const char *line = strstr(text, "msg=\"refused\" from=4\n");
    assert_non_null(line);
    assert_string_equal(line, "msg=\"refused\" from=4\n"); /* the only such line */
    assert_true(log_repeat_due("not enabled, so not counted", 4, &field));
    assert_int_equal(field.type, LOGGER_FIELD_END);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(test_the_interval_doubles_up_to_an_hour, setup),
        cmocka_unit_test_setup(test_each_subject_and_message_is_counted_separately, setup),
        cmocka_unit_test_setup(test_after_a_pause_a_line_is_written_at_once, setup),
        cmocka_unit_test_setup(test_changing_subjects_do_not_fill_the_log, setup),
        cmocka_unit_test_setup(test_a_repeated_line_is_written_once, setup),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
