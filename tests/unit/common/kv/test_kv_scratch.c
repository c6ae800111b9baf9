/* Tests the temporary backend of kv.h: the parts of the contract that need no rollback, and stores
 * that are larger than their memory. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

#include "common/kv/kv_memory.h"
#include "common/kv/kv_scratch.h"
#include "support/contract_kv.h"
#include "unit/support/random_rule.h"

#define MEGABYTE    (1024u * 1024u)
#define VALUE_BYTES 1000u
#define PAIRS       60000u

static struct resident_limit limit;

static void reopen(struct contract_kv *stored)
{
    assert_non_null(stored->kv); /* the data exists only while the store is open */
}

static struct contract_kv contract = {.reopen = reopen};

static int setup(void **state)
{
    char directory[] = "/tmp/conclave-test-scratch-XXXXXX";
    assert_non_null(mkdtemp(directory));
    resident_limit_open(&limit, 4 * MEGABYTE);
    assert_int_equal(kv_scratch_open(directory, &limit, &contract.kv), CONCLAVE_OK);
    *state = &contract;
    return rmdir(directory); /* it is empty, because the file has no name */
}

static int teardown(void **state)
{
    kv_close(((struct contract_kv *)*state)->kv);
    resident_limit_close(&limit);
    return 0;
}

/* Writes pairs whose value begins with their key, in scattered order. Returns the first error. */
static enum conclave_code fill(struct kv_transaction *transaction)
{
    uint8_t value[VALUE_BYTES] = {0};
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < PAIRS; i++) {
        uint32_t key = htobe32(i * 7u % PAIRS);
        memcpy(value, &key, sizeof key);
        code = kv_put(transaction, slice_of(&key, sizeof key), slice_of(value, sizeof value));
    }
    return code;
}

static long mapped_kilobytes(void)
{
    char line[128];
    long sum = 0;
    FILE *status = fopen("/proc/self/status", "re");
    assert_non_null(status);
    while (fgets(line, sizeof line, status) != NULL) {
        if (strncmp(line, "RssFile:", 8) == 0 || strncmp(line, "RssShmem:", 9) == 0) {
            sum += strtol(strchr(line, ':') + 1, NULL, 10);
        }
    }
    assert_int_equal(fclose(status), 0);
    return sum;
}

static void a_large_store_is_not_resident(void **state)
{
    (void)state;
    struct kv_transaction *transaction;
    struct slice first;
    assert_int_equal(kv_begin(contract.kv, true, &transaction), CONCLAVE_OK);
    assert_int_equal(fill(transaction), CONCLAVE_OK);
    assert_int_equal(kv_get(transaction, slice_of("\0\0\0\7", 4), &first), CONCLAVE_OK);
    long before = mapped_kilobytes();
    for (uint32_t i = 0; i < PAIRS; i++) {
        uint32_t key = htobe32(i);
        struct slice value;
        assert_int_equal(kv_get(transaction, slice_of(&key, sizeof key), &value), CONCLAVE_OK);
        assert_int_equal(value.size, VALUE_BYTES);
        assert_memory_equal(value.data, &key, sizeof key);
    }
    assert_true(mapped_kilobytes() - before < 20000); /* of 60 MB that were read */
    assert_memory_equal(first.data, "\0\0\0\7", 4);
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
}

/* Runs an operation in both stores, and compares the results. */
static void operate(struct kv_transaction *const both[2], uint32_t operation, struct slice key,
                    struct slice value)
{
    struct slice keys[2] = {key, key};
    struct slice values[2] = {value, value};
    enum conclave_code codes[2];
    for (unsigned i = 0; i < 2; i++) {
        codes[i] = operation == 0   ? kv_get(both[i], key, &values[i])
                   : operation == 1 ? kv_seek(both[i], key, &keys[i], &values[i])
                   : operation == 2 ? kv_seek_last(both[i], key, &keys[i], &values[i])
                   : operation == 3 ? kv_remove(both[i], key)
                                    : kv_put(both[i], key, value);
    }
    assert_int_equal(codes[0], codes[1]);
    assert_true(codes[0] == CONCLAVE_NOT_FOUND ||
                (codes[0] == CONCLAVE_OK && slice_equal(keys[0], keys[1]) &&
                 slice_equal(values[0], values[1])));
}

/* The cursors of several first bytes meet on pages that split, merge and are committed. */
static void it_agrees_with_the_store_in_memory(void **state)
{
    (void)state;
    static uint8_t value[6000];
    struct kv *memory;
    struct kv_transaction *both[2];
    assert_int_equal(kv_memory_open(&memory), CONCLAVE_OK);
    assert_int_equal(kv_begin(memory, true, &both[0]), CONCLAVE_OK);
    assert_int_equal(kv_begin(contract.kv, true, &both[1]), CONCLAVE_OK);
    random_seed(1);
    for (uint32_t i = 0; i < 400000; i++) {
        uint32_t phase = i / 5000; /* the store grows and shrinks in turn */
        uint8_t key[2] = {(uint8_t)random_in(0, 5)};
        key[1] = (uint8_t)random_in(0, 60);
        size_t size = random_in(0, random_one_in(20) ? sizeof value : 900);
        memcpy(value, &i, sizeof i);
        uint32_t operation = random_in(0, 5);
        operate(both, phase % 2 == 1 && operation > 3 ? 3 : operation, slice_of(key, sizeof key),
                slice_of(value, size));
    }
    kv_abort(both[0]);
    assert_int_equal(kv_commit(both[1]), CONCLAVE_OK);
    kv_close(memory);
}

static void a_failed_write_is_remembered(void **state)
{
    (void)state;
    struct kv_transaction *transaction;
    struct rlimit usual;
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &usual), 0);
    assert_true(signal(SIGXFSZ, SIG_IGN) != SIG_ERR);
    assert_int_equal(kv_begin(contract.kv, true, &transaction), CONCLAVE_OK);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){MEGABYTE, usual.rlim_max}), 0);
    enum conclave_code code = fill(transaction);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &usual), 0);
    assert_true(code == CONCLAVE_IO || code == CONCLAVE_DISK_FULL);
    assert_int_equal(kv_get(transaction, slice_of("\0\0\0\0", 4), NULL), code);
    assert_int_equal(kv_commit(transaction), code);
    assert_int_equal(kv_begin(contract.kv, false, &transaction), code);
    assert_int_equal(kv_scratch_failure(contract.kv), code);
}

static void an_aborted_write_ends_the_store(void **state)
{
    (void)state;
    struct kv_transaction *transaction;
    assert_int_equal(kv_begin(contract.kv, true, &transaction), CONCLAVE_OK);
    kv_abort(transaction);
    assert_int_equal(kv_begin(contract.kv, false, &transaction), CONCLAVE_INTERNAL);
    assert_int_equal(kv_scratch_failure(contract.kv), CONCLAVE_OK);
}

static void the_directory_must_exist(void **state)
{
    (void)state;
    struct kv *kv = NULL;
    assert_int_equal(kv_scratch_open("/dev/null/missing", NULL, &kv), CONCLAVE_IO);
    assert_int_equal(errno, ENOTDIR);
    assert_null(kv);
}

/* --- Saved files --- */

#define SAVED_PAIRS 60u

static char saved[64];

static enum conclave_code open_saved(void)
{
    kv_close(contract.kv);
    contract.kv = NULL;
    return kv_scratch_open_as(saved, KV_SCRATCH_CHECK, NULL, &contract.kv);
}

static void save(void)
{
    assert_int_equal(kv_scratch_save(contract.kv, slice_of("note", 4), slice_of("", 0), false),
                     CONCLAVE_OK);
}

/* Writes values of `size` bytes, which all equal their key of one byte. */
static void put_pairs(size_t size)
{
    struct kv_transaction *transaction;
    uint8_t value[VALUE_BYTES];
    assert_int_equal(kv_begin(contract.kv, true, &transaction), CONCLAVE_OK);
    for (uint8_t key = 1; key <= SAVED_PAIRS; key++) {
        memset(value, key, size);
        assert_int_equal(kv_put(transaction, slice_of(&key, 1), slice_of(value, size)),
                         CONCLAVE_OK);
    }
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
}

static void expect_pairs(size_t size)
{
    struct kv_transaction *transaction;
    uint8_t value[VALUE_BYTES];
    struct slice found;
    assert_int_equal(kv_begin(contract.kv, false, &transaction), CONCLAVE_OK);
    for (uint8_t key = 1; key <= SAVED_PAIRS; key++) {
        memset(value, key, size);
        assert_int_equal(kv_get(transaction, slice_of(&key, 1), &found), CONCLAVE_OK);
        assert_true(slice_equal(found, slice_of(value, size)));
    }
    kv_abort(transaction);
}

static int setup_named(void **state)
{
    (void)state;
    (void)snprintf(saved, sizeof saved, "/tmp/conclave-test-saved-XXXXXX");
    assert_int_equal(close(mkstemp(saved)), 0);
    assert_int_equal(unlink(saved), 0);
    return (int)kv_scratch_open_as(saved, KV_SCRATCH_CREATE, NULL, &contract.kv);
}

static int teardown_named(void **state)
{
    (void)state;
    kv_close(contract.kv);
    return unlink(saved);
}

static void the_seal_follows_all_writes(void **state)
{
    struct kv_transaction *transaction;
    save();
    kv_close(contract.kv);
    assert_int_equal(kv_scratch_open_as(saved, KV_SCRATCH_REOPEN, NULL, &contract.kv), CONCLAVE_OK);
    assert_int_equal(kv_begin(contract.kv, true, &transaction), CONCLAVE_OK);
    assert_int_equal(kv_remove(transaction, slice_of("note", 4)), CONCLAVE_OK);
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
    it_agrees_with_the_store_in_memory(state);
    save();
    assert_int_equal(open_saved(), CONCLAVE_OK);
}

static void unsaved_changes_are_never_opened(void **state)
{
    (void)state;
    put_pairs(100);
    save();
    put_pairs(50);
    assert_int_equal(open_saved(), CONCLAVE_OK);
    expect_pairs(100);
    for (unsigned i = 0; i < 1000; i++) {
        put_pairs(50);
    }
    assert_int_not_equal(open_saved(), CONCLAVE_OK);
}

static void a_flipped_bit_is_noticed_or_harmless(void **state)
{
    (void)state;
    unsigned noticed = 0;
    uint8_t byte;
    put_pairs(100);
    save();
    int file = open(saved, O_RDWR | O_CLOEXEC);
    for (off_t at = 0; pread(file, &byte, 1, at) == 1; at++) {
        assert_int_equal(pwrite(file, &(uint8_t){(uint8_t)(byte ^ 1u << at % 7)}, 1, at), 1);
        if (open_saved() == CONCLAVE_OK) {
            expect_pairs(100);
        } else {
            noticed++;
        }
        assert_int_equal(pwrite(file, &byte, 1, at), 1);
    }
    assert_int_equal(close(file), 0);
    assert_true(noticed >= SAVED_PAIRS * 101);
    assert_int_equal(open_saved(), CONCLAVE_OK);
}

/* The damage comes after the opening, so only the reads can find it. */
static void a_read_notices_damage(void **state)
{
    (void)state;
    static uint8_t bytes[MEGABYTE];
    struct kv_transaction *transaction;
    put_pairs(100);
    save();
    int file = open(saved, O_RDWR | O_CLOEXEC);
    ssize_t size = read(file, bytes, sizeof bytes);
    const uint8_t *pair = memmem(bytes, (size_t)size, "<<<<", 4); /* the last one: 60 is '<' */
    assert_non_null(pair);
    const off_t key = pair - bytes;
    const off_t places[] = {key, key + 50, key / 4096 * 4096 + 12}; /* the last counts its leaf */
    for (size_t i = 0; i < 3; i++) {
        kv_close(contract.kv);
        assert_int_equal(kv_scratch_open_as(saved, KV_SCRATCH_REOPEN, NULL, &contract.kv),
                         CONCLAVE_OK);
        expect_pairs(100);
        assert_int_equal(pwrite(file, &(uint8_t){(uint8_t)(bytes[places[i]] - 4)}, 1, places[i]),
                         1);
        assert_int_equal(kv_begin(contract.kv, false, &transaction), CONCLAVE_OK);
        assert_int_equal(kv_get(transaction, slice_of("<", 1), NULL), CONCLAVE_CORRUPT);
        kv_abort(transaction);
        assert_int_equal(pwrite(file, &bytes[places[i]], 1, places[i]), 1);
    }
    assert_int_equal(close(file), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CONTRACT_KV_TEST(pairs, setup, teardown),
        CONTRACT_KV_TEST(sizes, setup, teardown),
        CONTRACT_KV_TEST(order, setup, teardown),
        CONTRACT_KV_TEST(walk, setup, teardown),
        CONTRACT_KV_TEST(aliases, setup, teardown),
        cmocka_unit_test_setup_teardown(a_large_store_is_not_resident, setup, teardown),
        cmocka_unit_test_setup_teardown(it_agrees_with_the_store_in_memory, setup, teardown),
        cmocka_unit_test_setup_teardown(a_failed_write_is_remembered, setup, teardown),
        cmocka_unit_test_setup_teardown(an_aborted_write_ends_the_store, setup, teardown),
        cmocka_unit_test_setup_teardown(the_seal_follows_all_writes, setup_named, teardown_named),
        cmocka_unit_test_setup_teardown(unsaved_changes_are_never_opened, setup_named,
                                        teardown_named),
        cmocka_unit_test_setup_teardown(a_flipped_bit_is_noticed_or_harmless, setup_named,
                                        teardown_named),
        cmocka_unit_test_setup_teardown(a_read_notices_damage, setup_named, teardown_named),
        cmocka_unit_test(the_directory_must_exist),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
