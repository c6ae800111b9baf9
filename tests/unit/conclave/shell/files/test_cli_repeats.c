/* Tests the search for repeated texts, in memory and with a temporary file. The texts are numbers,
 * so the test knows how often each one comes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/conclave/shell/files/repeats.h"

#define IN_MEMORY 1024u
#define NUMBERS   20000u

static unsigned repeated[NUMBERS];

static void on_repeat(void *context, uint64_t value)
{
    (void)context;
    assert_true(value < NUMBERS);
    repeated[value]++;
}

static struct repeats *begin(void)
{
    memset(repeated, 0, sizeof repeated);
    struct repeats *repeats = repeats_open(IN_MEMORY, on_repeat, NULL);
    assert_non_null(repeats);
    return repeats;
}

static void add(struct repeats *repeats, unsigned number)
{
    char text[16];
    (void)snprintf(text, sizeof text, "%u", number);
    repeats_add(repeats, slice_of_text(text), number);
}

/* Adds each number n below `count` 1 + n % 3 times, far apart. */
static void check_numbers(unsigned count)
{
    struct repeats *repeats = begin();
    for (unsigned round = 0; round < 3; round++) {
        for (unsigned n = 0; n < count; n++) {
            if (n % 3 >= round) {
                add(repeats, n);
            }
        }
    }
    assert_int_equal(repeats_finish(repeats), 0);
    repeats_close(repeats);
    for (unsigned n = 0; n < NUMBERS; n++) {
        assert_int_equal(repeated[n], n < count ? n % 3 : 0);
    }
}

static void repeats_are_found_at_any_size(void **state)
{
    (void)state;
    static const unsigned counts[] = {0, 1, 300, 512, 513, 514, 1024, NUMBERS};
    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        check_numbers(counts[i]);
    }
}

/* There are more runs than records in memory, and each run has the same text. */
static void one_text_can_fill_the_memory_many_times(void **state)
{
    (void)state;
    const unsigned count = IN_MEMORY * (IN_MEMORY + 10);
    struct repeats *repeats = begin();
    for (unsigned i = 0; i < count; i++) {
        repeats_add(repeats, slice_of_text("7"), 7);
    }
    assert_int_equal(repeats_finish(repeats), 0);
    repeats_close(repeats);
    assert_int_equal(repeated[7], count - 1);
}

static void a_missing_directory_is_reported_if_it_is_needed(void **state)
{
    (void)state;
    assert_int_equal(setenv("TMPDIR", "/nonexistent", 1), 0);
    check_numbers(300);
    struct repeats *repeats = begin();
    for (unsigned n = 0; n < NUMBERS; n++) {
        add(repeats, n);
    }
    assert_int_equal(repeats_finish(repeats), ENOENT);
    repeats_close(repeats);
    assert_int_equal(unsetenv("TMPDIR"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(repeats_are_found_at_any_size),
        cmocka_unit_test(one_text_can_fill_the_memory_many_times),
        cmocka_unit_test(a_missing_directory_is_reported_if_it_is_needed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
