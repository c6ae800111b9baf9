/* Tests when the stored state is trusted, wiped and marked as clean. */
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

#include "node/daemon/state_trust.h"

#define BOOT  "11111111-2222-3333-4444-555555555555"
#define OTHER "99999999-2222-3333-4444-555555555555"

/* Replaces the C library's function and returns the error that follows a failed write-back by the
 * kernel. */
static int write_back_error;

int sync_file_range(int file, off_t offset, off_t size, unsigned flags)
{
    (void)file;
    (void)offset;
    (void)size;
    (void)flags;
    errno = write_back_error;
    return write_back_error == 0 ? 0 : -1;
}

struct fixture {
    char directory[64];
    char data[96], trust[96];
};

static int setup(void **state)
{
    struct fixture *fixture = calloc(1, sizeof *fixture);
    assert_non_null(fixture);
    (void)snprintf(fixture->directory, sizeof fixture->directory, "/tmp/conclave-trust-XXXXXX");
    assert_non_null(mkdtemp(fixture->directory));
    (void)snprintf(fixture->data, sizeof fixture->data, "%s/data.mdb", fixture->directory);
    (void)snprintf(fixture->trust, sizeof fixture->trust, "%s/TRUST", fixture->directory);
    *state = fixture;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *fixture = *state;
    (void)unlink(fixture->data);
    (void)unlink(fixture->trust);
    assert_int_equal(rmdir(fixture->directory), 0); /* the directory has no other files */
    free(fixture);
    return 0;
}

static void write_text(const char *path, const char *text)
{
    FILE *file = fopen(path, "we");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

static void expect_trust(const struct fixture *fixture, const char *text)
{
    char line[128] = "";
    FILE *file = fopen(fixture->trust, "re");
    assert_non_null(file);
    assert_non_null(fgets(line, sizeof line, file));
    assert_int_equal(fclose(file), 0);
    line[strcspn(line, "\n")] = '\0';
    assert_string_equal(line, text);
}

/* An empty file always exists, because it carries the mark. */
static bool has_data(const struct fixture *fixture)
{
    struct stat status;
    assert_int_equal(stat(fixture->data, &status), 0);
    return status.st_size > 0;
}

/* Starts with data and with `trust` in the file (NULL: no file). Returns true if the data is
 * kept. */
static bool kept_with(struct fixture *fixture, const char *trust, const char *boot_id)
{
    bool wiped = false;
    (void)unlink(fixture->trust);
    write_text(fixture->data, "state");
    if (trust != NULL) {
        write_text(fixture->trust, trust);
    }
    assert_int_equal(state_trust_begin(fixture->directory, boot_id, &wiped), CONCLAVE_OK);
    expect_trust(fixture, boot_id);
    bool there = has_data(fixture);
    assert_int_equal(wiped, !there);
    return there;
}

static void test_which_states_are_trusted(void **state)
{
    struct fixture *fixture = *state;
    /* the process died, and the machine ran on */
    assert_true(kept_with(fixture, BOOT "\n", BOOT));
    /* closed properly, so that a reboot does not matter */
    assert_true(kept_with(fixture, "clean\n", BOOT));
    /* the machine was restarted without closing */
    assert_false(kept_with(fixture, OTHER "\n", BOOT));
    assert_false(kept_with(fixture, NULL, BOOT));
    assert_false(kept_with(fixture, "", BOOT));
    assert_false(kept_with(fixture, "nonsense", BOOT));
    assert_false(kept_with(fixture, "cleanly\n", BOOT));
    assert_false(kept_with(fixture, "1111", BOOT));
}

static void test_without_a_boot_id_only_clean_counts(void **state)
{
    struct fixture *fixture = *state;
    bool wiped;
    write_text(fixture->data, "state");
    write_text(fixture->trust, "\n");
    assert_int_equal(state_trust_begin(fixture->directory, "", &wiped), CONCLAVE_OK);
    assert_true(wiped);
    write_text(fixture->data, "state");
    write_text(fixture->trust, "clean\n");
    assert_int_equal(state_trust_begin(fixture->directory, "", &wiped), CONCLAVE_OK);
    assert_false(wiped);
}

static void begin(const struct fixture *fixture, bool expect_wiped)
{
    bool wiped = !expect_wiped;
    assert_int_equal(state_trust_holds(fixture->directory, BOOT), !expect_wiped);
    assert_int_equal(state_trust_begin(fixture->directory, BOOT, &wiped), CONCLAVE_OK);
    assert_int_equal(wiped, expect_wiped);
    write_text(fixture->data, "state"); /* written in place, as LMDB does */
}

/* Another inode simulates a file that was read again after its volume had disappeared. */
static void test_a_state_on_a_returned_volume_is_not_trusted(void **state)
{
    struct fixture *fixture = *state;
    char other[128];
    (void)snprintf(other, sizeof other, "%s.new", fixture->data);
    write_text(fixture->trust, "clean\n");
    begin(fixture, false);
    begin(fixture, false);
    write_text(other, "state");
    assert_int_equal(rename(other, fixture->data), 0);
    begin(fixture, true);
    begin(fixture, false);
    write_text(other, "state");
    assert_int_equal(rename(other, fixture->data), 0);
    write_text(fixture->trust, BOOT "\n"); /* written by an earlier release without the mark */
    begin(fixture, false);
}

static void test_a_state_after_a_refused_write_is_not_trusted(void **state)
{
    struct fixture *fixture = *state;
    write_text(fixture->trust, "clean\n");
    begin(fixture, false);
    write_back_error = EIO;
    begin(fixture, true);
    write_back_error = EINVAL; /* a file system that does not report errors */
    begin(fixture, false);
    write_back_error = 0;
}

static void test_an_empty_directory_does_not_count_as_wiped(void **state)
{
    struct fixture *fixture = *state;
    bool wiped = true;
    assert_int_equal(state_trust_begin(fixture->directory, BOOT, &wiped), CONCLAVE_OK);
    assert_false(wiped);
    expect_trust(fixture, BOOT);
}

static void test_end_marks_clean(void **state)
{
    struct fixture *fixture = *state;
    bool wiped;
    write_text(fixture->data, "state");
    write_text(fixture->trust, "clean");
    assert_int_equal(state_trust_begin(fixture->directory, BOOT, &wiped), CONCLAVE_OK);
    assert_int_equal(state_trust_end(fixture->directory), CONCLAVE_OK);
    expect_trust(fixture, "clean");
    assert_int_equal(state_trust_begin(fixture->directory, OTHER, &wiped), CONCLAVE_OK);
    assert_false(wiped);
    expect_trust(fixture, OTHER);
}

static void test_withdrawn_trust(void **state)
{
    struct fixture *fixture = *state;
    bool wiped;
    write_text(fixture->data, "state");
    write_text(fixture->trust, BOOT "\n");
    assert_int_equal(state_trust_withdraw(fixture->directory), CONCLAVE_OK);
    assert_int_equal(access(fixture->data, F_OK), 0); /* kept, because it may still be open */
    assert_int_equal(state_trust_begin(fixture->directory, BOOT, &wiped), CONCLAVE_OK);
    assert_true(wiped);
    expect_trust(fixture, BOOT);
}

static void test_wipe_on_demand(void **state)
{
    struct fixture *fixture = *state;
    bool wiped;
    write_text(fixture->data, "damaged");
    write_text(fixture->trust, BOOT "\n");
    assert_int_equal(state_trust_wipe(fixture->directory, &wiped), CONCLAVE_OK);
    assert_true(wiped);
    assert_int_equal(access(fixture->data, F_OK), -1);
    expect_trust(fixture, BOOT);
}

static void test_failures_are_reported(void **state)
{
    (void)state;
    bool wiped;
    assert_int_equal(state_trust_begin("/nonexistent/state", BOOT, &wiped), CONCLAVE_IO);
    assert_int_equal(state_trust_end("/nonexistent/state"), CONCLAVE_IO);
    assert_int_equal(state_trust_wipe("/nonexistent/state", &wiped), CONCLAVE_IO);
}

static void test_boot_id_of_this_machine(void **state)
{
    (void)state;
    char first[STATE_TRUST_BOOT_ID_BYTES], second[STATE_TRUST_BOOT_ID_BYTES];
    state_trust_boot_id(first);
    state_trust_boot_id(second);
    assert_string_equal(first, second);
    if (access("/proc/sys/kernel/random/boot_id", R_OK) == 0) {
        assert_int_equal(strlen(first), 36); /* a UUID, RFC 4122 section 3 */
    }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST(test_which_states_are_trusted),
        TEST(test_without_a_boot_id_only_clean_counts),
        TEST(test_a_state_on_a_returned_volume_is_not_trusted),
        TEST(test_a_state_after_a_refused_write_is_not_trusted),
        TEST(test_an_empty_directory_does_not_count_as_wiped),
        TEST(test_end_marks_clean),
        TEST(test_withdrawn_trust),
        TEST(test_wipe_on_demand),
        TEST(test_failures_are_reported),
        TEST(test_boot_id_of_this_machine),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
