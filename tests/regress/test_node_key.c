/* Two faults of a node's signing key, after which the node could not start again:
 *
 * 1. The first start was killed while it wrote the key file, and left an empty file.
 * 2. A founding node without a key file lost its log and was started with a join ticket. It made a
 *    new key, as joining nodes do, but genesis names another key for it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/daemon/signing_store.h"
#include "support/scratch.h"

static bool ends_at_write;

/* Replaces the C library's write(), to stop the program while it writes a file. */
ssize_t write(int file, const void *bytes, size_t size)
{
    if (ends_at_write) {
        _exit(0);
    }
    return syscall(SYS_write, file, bytes, size);
}

static void on_kept(void *context, enum conclave_code code)
{
    (void)context;
    (void)code;
}

/* Opens the signing state store, which has the signing key, for a node with an empty log and a join
 * ticket. `votes_after` is not 0 if the log replaces a lost one. */
static enum conclave_code open_signing_store(const char *data_dir, uint64_t votes_after,
                                             bool *signs)
{
    static struct config config; /* static, because it is large */
    static struct storage storage;
    storage.identity.votes_after = votes_after;
    struct settings_error error;
    struct signing_store signing_store;
    uv_loop_t loop;
    memset(&config, 0, sizeof config);
    config.node_id = 4;
    config.join = "ticket";
    settings_begin(&config.settings, &node_settings);
    assert_int_equal(settings_set(&config.settings, SETTING_DATA_DIR, data_dir, "a test", &error),
                     CONCLAVE_OK);
    assert_int_equal(settings_set(&config.settings, SETTING_NODE_ID, "4", "a test", &error),
                     CONCLAVE_OK);
    assert_int_equal(settings_finish(&config.settings, &error), CONCLAVE_OK);
    enum conclave_code code =
        signing_store_open(&signing_store, &loop, &config, &storage, on_kept, NULL, &error);
    *signs = signing_store.signs;
    signing_store_close(&signing_store);
    return code;
}

static void test_an_interrupted_write_leaves_no_key_file(void **state)
{
    (void)state;
    char path[SCRATCH_PATH_BYTES];
    bool signs;
    int status;
    assert_int_equal(auth_init(), CONCLAVE_OK);
    scratch_make(path);
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        ends_at_write = true;
        (void)open_signing_store(path, 0, &signs);
        _exit(1);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 0);
    assert_int_equal(open_signing_store(path, 0, &signs), CONCLAVE_OK);
    assert_true(signs);
    scratch_remove(path);
}

static void test_a_founding_node_does_not_make_a_new_key(void **state)
{
    (void)state;
    char path[SCRATCH_PATH_BYTES];
    bool signs;
    scratch_make(path);
    assert_int_equal(open_signing_store(path, 9, &signs), CONCLAVE_OK);
    assert_false(signs);
    scratch_remove(path);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_an_interrupted_write_leaves_no_key_file),
        cmocka_unit_test(test_a_founding_node_does_not_make_a_new_key),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
