/* Tests a state whose pages the disk cannot read. It counts as damaged, and is rebuilt. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "common/base/tree_walk.h"
#include "node/daemon/state_trust.h"
#include "support/scratch.h"

#define META_BYTES 8192 /* LMDB's two meta pages */
#define MARK       'x'  /* each byte of the long value */

static char directory[SCRATCH_PATH_BYTES];
static int read_error;    /* errno of each read behind the meta pages, or 0 */
static bool reads_short;  /* the first such read still returns half of its bytes */
static bool is_value_bad; /* the later pages of the long value cannot be read */

/* Replaces the C library's function. */
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): libc's names are reserved
ssize_t pread(int file, void *bytes, size_t size, off_t offset)
{
    if (reads_short && offset >= META_BYTES) {
        reads_short = false;
        size /= 2;
    } else if (read_error != 0 && offset >= META_BYTES) {
        errno = read_error;
        return -1;
    }
    ssize_t got = syscall(SYS_pread64, file, bytes, size, offset);
    if (is_value_bad && got > 0 && *(const uint8_t *)bytes == MARK) {
        errno = EIO;
        return -1;
    }
    return got;
}

static struct kv *open_state(void)
{
    struct kv *kv;
    assert_int_equal(state_trust_open(directory, 1, &kv), CONCLAVE_OK);
    return kv;
}

static bool is_kept(void)
{
    struct kv *kv = open_state();
    struct kv_transaction *transaction;
    assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
    bool has_key = kv_get(transaction, slice_of_text("key"), NULL) == CONCLAVE_OK;
    kv_abort(transaction);
    kv_close(kv);
    return has_key;
}

static int setup(void **state)
{
    (void)state;
    uint8_t value[10000];
    memset(value, MARK, sizeof value);
    scratch_make(directory);
    struct kv *kv = open_state();
    struct kv_transaction *transaction;
    assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
    assert_int_equal(kv_put(transaction, slice_of_text("key"), slice_of(value, sizeof value)),
                     CONCLAVE_OK);
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
    kv_close(kv);
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    read_error = 0;
    is_value_bad = false;
    scratch_remove(directory);
    return 0;
}

static void an_unreadable_state_is_replaced(void **state)
{
    (void)state;
    read_error = EIO;
    assert_false(is_kept());
}

static void so_is_one_with_an_unreadable_long_value(void **state)
{
    (void)state;
    is_value_bad = true;
    assert_false(is_kept());
}

static void a_bad_sector_in_the_middle_of_a_read_is_damage(void **state)
{
    (void)state;
    read_error = EIO;
    reads_short = true;
    assert_false(is_kept());
}

static void other_errors_delete_nothing(void **state)
{
    (void)state;
    struct kv *kv;
    read_error = EACCES;
    assert_int_equal(state_trust_open(directory, 1, &kv), CONCLAVE_IO);
    read_error = 0;
    assert_true(is_kept());
}

static void the_scrub_finds_an_unreadable_page(void **state)
{
    (void)state;
    struct kv *kv = open_state();
    struct tree_place place = {.is_within = false};
    uint64_t bytes;
    read_error = EIO;
    assert_int_equal(kv_check_trees(kv, &place, &bytes), CONCLAVE_CORRUPT);
    kv_close(kv);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(an_unreadable_state_is_replaced, setup, teardown),
        cmocka_unit_test_setup_teardown(so_is_one_with_an_unreadable_long_value, setup, teardown),
        cmocka_unit_test_setup_teardown(a_bad_sector_in_the_middle_of_a_read_is_damage, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(other_errors_delete_nothing, setup, teardown),
        cmocka_unit_test_setup_teardown(the_scrub_finds_an_unreadable_page, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
