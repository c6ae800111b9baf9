/* Tests the file that remembers the last applied entry. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <unistd.h>

#include "node/daemon/applied_file.h"
#include "support/scratch.h"

static char directory[SCRATCH_PATH_BYTES];
static struct applied_file file;

static void expect_after_restart(uint64_t index, uint64_t term)
{
    applied_file_close(&file);
    assert_int_equal(applied_file_open(&file, directory), CONCLAVE_OK);
    assert_int_equal(file.saved.index, index);
    assert_int_equal(file.saved.term, term);
}

static void save(uint64_t index, uint64_t term)
{
    const struct replica_position applied = {.index = index, .term = term};
    assert_int_equal(applied_file_save(&file, applied), CONCLAVE_OK);
}

static int setup(void **state)
{
    (void)state;
    scratch_make(directory);
    expect_after_restart(0, 0);
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    applied_file_close(&file);
    scratch_remove(directory);
    return 0;
}

static void entries_that_are_applied_again_do_not_lower_it(void **state)
{
    (void)state;
    save(7, 2);
    expect_after_restart(7, 2);
    save(5, 1);
    expect_after_restart(7, 2);
    save(8, 3);
    expect_after_restart(8, 3);
}

static void a_damaged_file_claims_nothing(void **state)
{
    (void)state;
    for (off_t offset = 0; offset < 24; offset++) {
        uint8_t byte;
        save(7, 2);
        assert_int_equal(pread(file.descriptor, &byte, 1, offset), 1);
        byte ^= 1u;
        assert_int_equal(pwrite(file.descriptor, &byte, 1, offset), 1);
        expect_after_restart(0, 0);
        save(7, 2);
        assert_int_equal(ftruncate(file.descriptor, offset), 0);
        expect_after_restart(0, 0);
    }
}

static void a_full_disk_is_no_error(void **state)
{
    (void)state;
    char path[SCRATCH_PATH_BYTES];
    scratch_join(path, directory, "APPLIED");
    assert_int_equal(unlink(path), 0);
    assert_int_equal(symlink("/dev/full", path), 0);
    expect_after_restart(0, 0);
    save(7, 2);
    assert_int_equal(file.saved.index, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(entries_that_are_applied_again_do_not_lower_it, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(a_damaged_file_claims_nothing, setup, teardown),
        cmocka_unit_test_setup_teardown(a_full_disk_is_no_error, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
