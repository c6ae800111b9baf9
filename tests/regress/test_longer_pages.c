/* A value may occupy more pages than it needs: if a shorter value replaces it in the transaction
 * that wrote it, LMDB keeps the pages. The check of a store's trees before opening took such a file
 * for a corrupt one, and the state was rebuilt. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include <cmocka.h>

#include "common/base/tree_file.h"
#include "common/kv/kv_lmdb.h"
#include "support/scratch.h"

static const uint8_t value[9000];

static enum conclave_code check(const char *directory)
{
    int folder = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    assert_true(folder >= 0);
    enum conclave_code code = tree_file_prepare(folder);
    assert_int_equal(close(folder), 0);
    return code;
}

static void put(struct kv_transaction *transaction, unsigned number, size_t size)
{
    char key[16];
    (void)snprintf(key, sizeof key, "key-%05u", number);
    assert_int_equal(kv_put(transaction, slice_of_text(key), slice_of(value, size)), CONCLAVE_OK);
}

static void test_a_value_may_have_more_pages_than_it_needs(void **state)
{
    (void)state;
    char scratch[SCRATCH_PATH_BYTES], directory[SCRATCH_PATH_BYTES];
    struct kv *kv;
    struct kv_transaction *transaction;
    scratch_make(scratch);
    scratch_join(directory, scratch, "state");
    assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
    assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
    put(transaction, 1, sizeof value);
    put(transaction, 1, 3000);
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
    kv_close(kv);
    assert_int_equal(check(directory), CONCLAVE_OK);
    scratch_remove(scratch);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_value_may_have_more_pages_than_it_needs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
