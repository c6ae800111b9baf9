/* Tests when the stored state is kept, and when it is replaced by an empty one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>

#include "node/daemon/state_trust.h"
#include "support/scratch.h"

static char directory[SCRATCH_PATH_BYTES];

/* Opens the state and stores a pair. Returns whether the state had it already. */
static bool was_kept(void)
{
    const struct slice key = slice_of_text("key");
    struct kv *kv;
    struct kv_transaction *transaction;
    assert_int_equal(state_trust_open(directory, 1, &kv), CONCLAVE_OK);
    assert_true(state_trust_holds(directory, 1));
    assert_false(state_trust_holds(directory, 2));
    assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
    bool kept = kv_get(transaction, key, NULL) == CONCLAVE_OK;
    assert_int_equal(kv_put(transaction, key, key), CONCLAVE_OK);
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
    kv_close(kv);
    return kept;
}

static int setup(void **state)
{
    (void)state;
    scratch_make(directory);
    assert_false(was_kept());
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    scratch_remove(directory);
    return 0;
}

static void write_text(const char *name, const char *text)
{
    char path[SCRATCH_PATH_BYTES];
    scratch_join(path, directory, name);
    FILE *file = fopen(path, "we");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

static void an_unclean_or_foreign_state_is_replaced(void **state)
{
    (void)state;
    static const char *const others[] = {"11111111-2222-3333-4444-555555555555\nmarked\n",
                                         "damaged\n", "", "clea", "clean\nnode 2\n"};
    write_text("TRUST", "clean\n");
    assert_true(was_kept());
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        write_text("TRUST", others[i]);
        assert_false(state_trust_holds(directory, 1));
        assert_false(was_kept());
    }
}

static void a_state_without_trust_is_replaced_once(void **state)
{
    (void)state;
    assert_int_equal(state_trust_withdraw(directory), CONCLAVE_OK);
    assert_int_equal(state_trust_withdraw(directory), CONCLAVE_OK);
    assert_false(was_kept());
    assert_true(was_kept());
}

static void a_damaged_state_is_replaced(void **state)
{
    (void)state;
    write_text("data.mdb", "no store");
    assert_false(was_kept());
    assert_true(was_kept());
}

static void a_missing_directory_is_an_error(void **state)
{
    (void)state;
    char path[SCRATCH_PATH_BYTES];
    struct kv *kv;
    scratch_join(path, directory, "missing");
    assert_int_equal(state_trust_open(path, 1, &kv), CONCLAVE_IO);
    assert_int_equal(state_trust_withdraw(path), CONCLAVE_IO);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(an_unclean_or_foreign_state_is_replaced, setup, teardown),
        cmocka_unit_test_setup_teardown(a_state_without_trust_is_replaced_once, setup, teardown),
        cmocka_unit_test_setup_teardown(a_damaged_state_is_replaced, setup, teardown),
        cmocka_unit_test_setup_teardown(a_missing_directory_is_an_error, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
