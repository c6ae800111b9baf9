/* Tests stores on machines with pages of other sizes than 4,096 bytes (arm64, ppc64). The program
 * sets the page size for LMDB and for itself. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <lmdb.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "common/kv/kv_lmdb.h"
#include "node/log/log_lmdb.h"
#include "support/log_pages.h"
#include "support/scratch.h"

static long machine_page_bytes;

/* Replaces the C library's function, also for LMDB. ThreadSanitizer calls it before it can run
 * instrumented code. */
__attribute__((no_sanitize("thread"))) long sysconf(int name)
{
    static long (*system_sysconf)(int);
    if (name == _SC_PAGESIZE && machine_page_bytes != 0) {
        return machine_page_bytes;
    }
    if (system_sysconf == NULL) {
        *(void **)&system_sysconf = dlsym(RTLD_NEXT, "sysconf");
    }
    return system_sysconf(name);
}

static uint32_t page_bytes_of(const char *directory)
{
    char path[SCRATCH_PATH_BYTES];
    uint32_t bytes = 0;
    scratch_join(path, directory, "data.mdb");
    int file = open(path, O_RDONLY | O_CLOEXEC);
    assert_true(file >= 0);
    assert_int_equal(pread(file, &bytes, sizeof bytes, 40), sizeof bytes); /* MDB_meta.mm_psize */
    assert_int_equal(close(file), 0);
    return bytes;
}

static enum conclave_code put(struct kv_transaction *transaction, unsigned number, size_t size)
{
    static const uint8_t value[2000] = {5};
    char key[16];
    (void)snprintf(key, sizeof key, "k%03u", number);
    return kv_put(transaction, slice_of_text(key), slice_of(value, size));
}

/* Fills a page with 16 small nodes and then 16 large ones, until it is nearly full, and inserts
 * another large one among them. LMDB 0.9.24 refuses this with pages of 8,192 bytes and more. */
static void fill_unevenly(struct kv *kv, size_t page_bytes)
{
    struct kv_transaction *transaction;
    size_t large = (page_bytes - 400) / 16 - 24; /* 16 nodes of 24 bytes, and the heads of nodes */
    assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
    for (unsigned number = 0; number < 32; number++) {
        assert_int_equal(put(transaction, 2 * number, number < 16 ? 1 : large), CONCLAVE_OK);
    }
    assert_int_equal(put(transaction, 2 * 25 + 1, large), CONCLAVE_OK);
    kv_abort(transaction);
}

static void test_uneven_pages(void **state)
{
    (void)state;
    const long sizes[] = {4096, 8192, 16384, 65536};
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        char scratch[SCRATCH_PATH_BYTES], directory[SCRATCH_PATH_BYTES];
        struct kv *kv;
        machine_page_bytes = sizes[i];
        scratch_make(scratch);
        scratch_join(directory, scratch, "state");
        size_t lmdb_page = sizes[i] > 32768 ? 32768 : (size_t)sizes[i];
        assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
        fill_unevenly(kv, lmdb_page);
        kv_close(kv);
        assert_int_equal(page_bytes_of(directory), 4096);
        scratch_remove(scratch);
    }
    machine_page_bytes = 0;
}

/* Makes a file as earlier releases did: LMDB creates it with the machine's page size. */
static void make_file(const char *directory)
{
    MDB_env *env;
    assert_int_equal(mkdir(directory, 0750), 0);
    assert_int_equal(mdb_env_create(&env), 0);
    assert_int_equal(mdb_env_open(env, directory, 0, 0640), 0);
    mdb_env_close(env);
}

/* A data directory is copied to another machine. */
static void test_moved(void **state)
{
    (void)state;
    const long sizes[] = {4096, 16384, 65536};
    for (size_t i = 0; i < 9; i++) {
        char scratch[SCRATCH_PATH_BYTES], state_path[SCRATCH_PATH_BYTES];
        char log_path[SCRATCH_PATH_BYTES];
        struct kv *kv;
        struct log *log;
        struct kv_transaction *transaction;
        struct slice value;
        scratch_make(scratch);
        scratch_join(state_path, scratch, "state");
        scratch_join(log_path, scratch, "log");
        machine_page_bytes = sizes[i / 3];
        make_file(state_path);
        make_file(log_path);
        uint32_t page_bytes = page_bytes_of(log_path);
        assert_int_equal(page_bytes, sizes[i / 3] > 32768 ? 32768 : sizes[i / 3]);
        for (unsigned round = 0; round < 3; round++) {
            assert_int_equal(kv_lmdb_open(state_path, 0, &kv), CONCLAVE_OK);
            assert_int_equal(log_lmdb_open(log_path, 0, &log), CONCLAVE_OK);
            assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
            for (unsigned number = 0; number < 50; number++) {
                assert_int_equal(put(transaction, 50 * round + number, 300), CONCLAVE_OK);
            }
            assert_int_equal(kv_get(transaction, slice_of_text("k000"), &value), CONCLAVE_OK);
            assert_int_equal(value.size, 300);
            assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
            log_pages_expect(log, 50 * round);
            assert_int_equal(log_pages_append(log, 50 * round + 1, 50), CONCLAVE_OK);
            kv_close(kv);
            log_close(log);
            machine_page_bytes = sizes[i % 3];
        }
        assert_int_equal(page_bytes_of(log_path), page_bytes);
        scratch_remove(scratch);
    }
    machine_page_bytes = 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_uneven_pages),
        cmocka_unit_test(test_moved),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
