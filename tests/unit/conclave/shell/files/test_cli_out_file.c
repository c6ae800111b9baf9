/* Tests the files that users name with --out. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <sys/stat.h>

#include "support/scratch.h"
#include "tools/conclave/shell/files/out_file.h"

static char directory[SCRATCH_PATH_BYTES];
static char path[SCRATCH_PATH_BYTES];

static int make_directory(void **state)
{
    (void)state;
    scratch_make(directory);
    scratch_join(path, directory, "report.txt");
    return 0;
}

static int remove_directory(void **state)
{
    (void)state;
    scratch_remove(directory);
    return 0;
}

static void expect_file(mode_t mode, off_t size)
{
    struct stat file;
    assert_int_equal(stat(path, &file), 0);
    assert_int_equal(file.st_mode & 0777u, mode);
    assert_int_equal(file.st_size, size);
}

static void a_private_file_stays_private(void **state)
{
    (void)state;
    struct cli cli = {.output = {.file = stdout, .error = stderr}};
    assert_int_equal(out_file_write(&cli, path, slice_of_text("one"), NULL), 0);
    expect_file(0644, 3);
    assert_int_equal(chmod(path, 0600), 0);
    assert_int_equal(out_file_write(&cli, path, slice_of_text("three"), NULL), 0);
    expect_file(0600, 5);
}

static void the_same_contents_are_not_written_again(void **state)
{
    (void)state;
    struct cli cli = {.output = {.file = stdout, .error = stderr}};
    struct stat first;
    struct stat second;
    bool changed = false;
    assert_int_equal(out_file_write(&cli, path, slice_of_text("one"), &changed), 0);
    assert_true(changed);
    assert_int_equal(stat(path, &first), 0);
    assert_int_equal(out_file_write(&cli, path, slice_of_text("one"), &changed), 0);
    assert_false(changed);
    assert_int_equal(stat(path, &second), 0);
    assert_int_equal(first.st_ino, second.st_ino);
    assert_int_equal(out_file_write(&cli, path, slice_of_text("on"), &changed), 0);
    assert_true(changed);
    expect_file(0644, 2);
}

static void a_directory_is_refused(void **state)
{
    (void)state;
    struct cli cli = {.output = {.file = stdout, .error = stderr}};
    assert_int_equal(out_file_write(&cli, directory, slice_of_text("one"), NULL), 2);
    cli_release(&cli);
}

int main(void)
{
#define OUT_TEST(name_) cmocka_unit_test_setup_teardown(name_, make_directory, remove_directory)
    const struct CMUnitTest tests[] = {
        OUT_TEST(a_private_file_stays_private),
        OUT_TEST(the_same_contents_are_not_written_again),
        OUT_TEST(a_directory_is_refused),
    };
    (void)umask(022);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
