/* Tests data directories with files of another user: the error at the start, and that root leaves
 * none of its own files behind. Some tests need root, to have a second user. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/file_owner.h"
#include "node/daemon/data_dir.h"
#include "node/daemon/data_dir_files.h"
#include "support/scratch.h"

#define SERVICE 54321u /* a user without a name */

struct fixture {
    char above[SCRATCH_PATH_BYTES];
    char directory[SCRATCH_PATH_BYTES];
    struct settings_error error;
};

static const char *const files[] = {"LOCK",        "seat",           "peers.new", "checkpoint",
                                    "log/journal", "state/data.mdb", "log/place", "archive/1-9"};

static void in(const struct fixture *fixture, const char *name, char path[SCRATCH_PATH_BYTES])
{
    scratch_join(path, fixture->directory, name);
}

static void make_file(const struct fixture *fixture, const char *name)
{
    char path[SCRATCH_PATH_BYTES];
    in(fixture, name, path);
    int file = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    assert_true(file >= 0);
    assert_int_equal(close(file), 0);
}

static void give(const struct fixture *fixture, const char *name, uid_t user)
{
    char path[SCRATCH_PATH_BYTES];
    in(fixture, name, path);
    assert_int_equal(chown(path, user, user), 0);
}

static uid_t owner_of(const struct fixture *fixture, const char *name)
{
    char path[SCRATCH_PATH_BYTES];
    struct stat info;
    in(fixture, name, path);
    assert_int_equal(lstat(path, &info), 0);
    return info.st_uid;
}

static int setup(void **state)
{
    static const char *const folders[] = {"", "log", "state", "archive", "lost+found"};
    struct fixture *fixture = calloc(1, sizeof *fixture);
    assert_non_null(fixture);
    scratch_make(fixture->above);
    assert_int_equal(chmod(fixture->above, 0755), 0);
    scratch_join(fixture->directory, fixture->above, "data");
    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        char path[SCRATCH_PATH_BYTES];
        in(fixture, folders[i], path);
        assert_int_equal(mkdir(path, 0750), 0);
        assert_int_equal(chmod(path, 0750), 0); /* independent of the umask */
    }
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        make_file(fixture, files[i]);
    }
    make_file(fixture, "notes");
    *state = fixture;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *fixture = *state;
    scratch_remove(fixture->above);
    free(fixture);
    return 0;
}

/* Gives the node's files to the service's user. The notes and lost+found stay with root. */
static void give_to_service(const struct fixture *fixture)
{
    static const char *const folders[] = {"", "log", "state", "archive"};
    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        give(fixture, folders[i], SERVICE);
    }
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        give(fixture, files[i], SERVICE);
    }
}

static enum conclave_code check_as_service(struct fixture *fixture)
{
    assert_int_equal(setegid(SERVICE), 0);
    assert_int_equal(seteuid(SERVICE), 0);
    enum conclave_code code = data_dir_files_check(fixture->directory, &fixture->error);
    assert_int_equal(seteuid(0), 0);
    assert_int_equal(setegid(0), 0);
    return code;
}

static void test_each_file_of_another_user_is_named(void **state)
{
    struct fixture *fixture = *state;
    if (geteuid() != 0) {
        skip();
    }
    give_to_service(fixture);
    assert_int_equal(check_as_service(fixture), CONCLAVE_OK);
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        char expected[SETTINGS_ERROR_BYTES];
        give(fixture, files[i], 0);
        assert_int_equal(check_as_service(fixture), CONCLAVE_IO);
        (void)snprintf(expected, sizeof expected,
                       "%s/%s: Permission denied: it belongs to root (mode 0600), and this process "
                       "runs as 54321: `chown -R 54321 %s`",
                       fixture->directory, files[i], fixture->directory);
        assert_string_equal(fixture->error.text, expected);
        give(fixture, files[i], SERVICE);
    }
}

static void test_root_leaves_no_file_of_its_own(void **state)
{
    struct fixture *fixture = *state;
    struct data_dir data_dir;
    if (geteuid() != 0) {
        skip();
    }
    give(fixture, "", SERVICE);
    assert_int_equal(data_dir_open(fixture->directory, &data_dir, &fixture->error), CONCLAVE_OK);
    make_file(fixture, "addresses");
    make_file(fixture, "log/journal.new");
    data_dir_close(&data_dir);
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        assert_int_equal(owner_of(fixture, files[i]), SERVICE);
    }
    assert_int_equal(owner_of(fixture, "addresses"), SERVICE);
    assert_int_equal(owner_of(fixture, "log/journal.new"), SERVICE);
    assert_int_equal(owner_of(fixture, "log"), SERVICE);
    assert_int_equal(owner_of(fixture, "notes"), 0);
    assert_int_equal(owner_of(fixture, "lost+found"), 0);
}

/* Expects links not to be followed, because the service's user could have created them to get
 * access to other files. */
static void test_links_are_not_followed(void **state)
{
    struct fixture *fixture = *state;
    char target[SCRATCH_PATH_BYTES], link_path[SCRATCH_PATH_BYTES];
    if (geteuid() != 0) {
        skip();
    }
    give_to_service(fixture);
    in(fixture, "notes", target);
    in(fixture, "log/symbolic", link_path);
    assert_int_equal(symlink(target, link_path), 0);
    in(fixture, "log/hard", link_path);
    assert_int_equal(link(target, link_path), 0);
    data_dir_files_chown(fixture->directory);
    assert_int_equal(owner_of(fixture, "notes"), 0);
}

static void test_other_errors_are_unchanged(void **state)
{
    struct fixture *fixture = *state;
    char text[FILE_OWNER_TEXT_BYTES];
    assert_string_equal(file_owner_why(fixture->directory, ENOSPC, text),
                        "No space left on device");
}

static void test_the_directory_without_access_is_named(void **state)
{
    struct fixture *fixture = *state;
    char text[FILE_OWNER_TEXT_BYTES], path[SCRATCH_PATH_BYTES], expected[SETTINGS_ERROR_BYTES];
    if (geteuid() != 0) {
        skip();
    }
    in(fixture, "log/data.mdb", path);
    assert_int_equal(setegid(SERVICE), 0);
    assert_int_equal(seteuid(SERVICE), 0);
    const char *why = file_owner_why(path, EACCES, text);
    assert_int_equal(seteuid(0), 0);
    assert_int_equal(setegid(0), 0);
    (void)snprintf(expected, sizeof expected,
                   "Permission denied: the directory %s belongs to root (mode 0750): give 54321 "
                   "access to it",
                   fixture->directory);
    assert_string_equal(why, expected);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_each_file_of_another_user_is_named, setup, teardown),
        cmocka_unit_test_setup_teardown(test_root_leaves_no_file_of_its_own, setup, teardown),
        cmocka_unit_test_setup_teardown(test_links_are_not_followed, setup, teardown),
        cmocka_unit_test_setup_teardown(test_other_errors_are_unchanged, setup, teardown),
        cmocka_unit_test_setup_teardown(test_the_directory_without_access_is_named, setup,
                                        teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
