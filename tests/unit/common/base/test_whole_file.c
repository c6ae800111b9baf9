/* Tests files that are written as a whole: the content of the file, and other files beside it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/whole_file.h"

static char directory[] = "/tmp/conclave-whole-XXXXXX";
static char path[64];

static int setup(void **state)
{
    (void)state;
    memcpy(directory + sizeof directory - 7, "XXXXXX", 6);
    assert_non_null(mkdtemp(directory));
    (void)snprintf(path, sizeof path, "%s/file", directory);
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    (void)unlink(path);
    return rmdir(directory); /* the directory must be empty */
}

static void assert_text(const char *expected)
{
    char text[64] = "";
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    size_t size = fread(text, 1, sizeof text - 1, file);
    assert_int_equal(fclose(file), 0);
    assert_int_equal(size, strlen(expected));
    assert_string_equal(text, expected);
}

static void a_new_file_keeps_the_old_one(void **state)
{
    (void)state;
    struct stat status;
    assert_true(whole_file_write(path, slice_of_text("one"), 0600, WHOLE_FILE_NEW));
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(status.st_mode & 07777, 0600);
    assert_false(whole_file_write(path, slice_of_text("two"), 0600, WHOLE_FILE_NEW));
    assert_int_equal(errno, EEXIST);
    assert_text("one");
    assert_true(whole_file_write(path, slice_of_text("three"), 0600, WHOLE_FILE_REPLACE));
    assert_text("three");
    assert_true(whole_file_write(path, slice_of_text("four"), 0600, WHOLE_FILE_REPLACE_UNSYNCED));
    assert_text("four");
}

/* A write fails in the middle, here at the largest file size that the process may write. */
static void a_failed_write_changes_nothing(void **state)
{
    (void)state;
    struct rlimit before;
    assert_true(whole_file_write(path, slice_of_text("old"), 0600, WHOLE_FILE_NEW));
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
    struct rlimit small = {.rlim_cur = 4, .rlim_max = before.rlim_max};
    void (*handler)(int) = signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &small), 0);
    bool written = whole_file_write(path, slice_of_text("longer"), 0600, WHOLE_FILE_REPLACE);
    int why = errno;
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
    (void)signal(SIGXFSZ, handler);
    assert_false(written);
    assert_int_equal(why, EFBIG);
    assert_text("old");
}

static void a_file_moves_over_another(void **state)
{
    (void)state;
    char other[80];
    (void)snprintf(other, sizeof other, "%s.new", path);
    assert_true(whole_file_write(path, slice_of_text("old"), 0600, WHOLE_FILE_NEW));
    assert_true(whole_file_write(other, slice_of_text("new"), 0600, WHOLE_FILE_NEW));
    assert_true(whole_file_move(other, path));
    assert_text("new");
    assert_false(whole_file_move(other, path));
    assert_int_equal(errno, ENOENT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_new_file_keeps_the_old_one, setup, teardown),
        cmocka_unit_test_setup_teardown(a_failed_write_changes_nothing, setup, teardown),
        cmocka_unit_test_setup_teardown(a_file_moves_over_another, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
