/* Tests the buffered store in front of LMDB: the contract of kv.h, and what a crash leaves. */
#include <errno.h>
#include <sched.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "common/kv/kv_buffered.h"
#include "common/kv/kv_lmdb.h"
#include "support/contract_kv.h"
#include "support/disk_faults.h"
#include "support/scratch.h"

#define KEYS    40u
#define COMMITS 3000u

static char scratch[SCRATCH_PATH_BYTES], directory[SCRATCH_PATH_BYTES];
static struct kv *durable;
static struct contract_kv contract;

static void open_stores(void)
{
    assert_int_equal(kv_lmdb_open(directory, 0, &durable), CONCLAVE_OK);
    assert_int_equal(kv_buffered_open(durable, &contract.kv), CONCLAVE_OK);
}

static void close_stores(void)
{
    kv_close(contract.kv);
    kv_close(durable);
}

static int setup(void **state)
{
    scratch_make(scratch);
    scratch_join(directory, scratch, "state");
    open_stores();
    *state = &contract;
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    close_stores();
    disk_faults_arm(0, 0);
    scratch_remove(scratch);
    return 0;
}

/* The value of each key of one byte; 0: there is none. Key 0 has the number of the commit. */
struct contents {
    uint32_t values[KEYS];
};

static void note_pair(struct contents *contents, struct slice key, struct slice value)
{
    assert_true(key.size == 1 && key.data[0] < KEYS && value.size >= sizeof(uint32_t));
    memcpy(&contents->values[key.data[0]], value.data, sizeof(uint32_t));
}

/* Reads all pairs in three ways, which must agree. */
static struct contents read_all(struct kv_transaction *transaction)
{
    struct contents got = {0}, forward = {0}, backward = {0};
    struct slice key, value;
    for (uint8_t byte = 0; byte <= KEYS; byte++) {
        const struct slice from = slice_of(&byte, 1);
        if (kv_get(transaction, from, &value) == CONCLAVE_OK) {
            note_pair(&got, from, value);
        }
        if (kv_seek_last(transaction, from, &key, &value) == CONCLAVE_OK) {
            note_pair(&backward, key, value);
        }
    }
    uint8_t next[KV_KEY_BYTES + 1];
    for (struct slice from = slice_of("", 0);
         kv_seek(transaction, from, &key, &value) == CONCLAVE_OK; from = kv_key_after(key, next)) {
        note_pair(&forward, key, value);
    }
    assert_memory_equal(&got, &forward, sizeof got);
    assert_memory_equal(&got, &backward, sizeof got);
    return got;
}

static struct contents contents_of(struct kv *kv)
{
    struct kv_transaction *transaction;
    assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
    struct contents contents = read_all(transaction);
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
    return contents;
}

static uint32_t draw(uint64_t *seed, uint32_t bound)
{
    *seed = *seed * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)(*seed >> 33) % bound;
}

/* Makes random writes in a new transaction, and the same in `model`. */
static struct kv_transaction *write_some(struct contents *model, uint64_t *seed)
{
    struct kv_transaction *transaction;
    const uint32_t number = model->values[0] + 1;
    assert_int_equal(kv_begin(contract.kv, true, &transaction), CONCLAVE_OK);
    for (unsigned i = 0; i < 4; i++) {
        const uint8_t byte = i == 0 ? 0 : (uint8_t)(1 + draw(seed, KEYS - 1));
        if (i == 0 || draw(seed, 2) == 0) {
            assert_int_equal(
                kv_put(transaction, slice_of(&byte, 1), slice_of(&number, sizeof number)),
                CONCLAVE_OK);
            model->values[byte] = number;
        } else {
            assert_int_equal(kv_remove(transaction, slice_of(&byte, 1)),
                             model->values[byte] == 0 ? CONCLAVE_NOT_FOUND : CONCLAVE_OK);
            model->values[byte] = 0;
        }
    }
    const struct contents seen = read_all(transaction);
    assert_memory_equal(&seen, model, sizeof seen);
    return transaction;
}

static void the_disk_always_has_some_commit_whole(void **state)
{
    (void)state;
    static struct contents history[COMMITS + 1];
    uint64_t seed = 1;
    uint32_t newest = 0, stored = 0;
    for (uint64_t step = 0; step < COMMITS; step++) {
        struct contents model = history[newest];
        struct kv_transaction *transaction = write_some(&model, &seed);
        if (draw(&seed, 10) == 0) {
            kv_abort(transaction);
        } else {
            assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
            history[++newest] = model;
        }
        assert_int_equal(kv_buffered_run(contract.kv, 5 * step), CONCLAVE_OK);
        const bool crashes = draw(&seed, 200) == 0;
        if (crashes) {
            close_stores();
            open_stores();
        }
        const struct contents disk = contents_of(durable);
        assert_in_range(disk.values[0], stored, newest);
        stored = disk.values[0];
        assert_memory_equal(&disk, &history[stored], sizeof disk);
        newest = crashes ? stored : newest;
    }
    assert_true(stored > 0);
    assert_int_equal(kv_sync(contract.kv), CONCLAVE_OK);
    assert_int_equal(contents_of(durable).values[0], newest);
}

/* Commits a megabyte that begins with `number`. */
static enum conclave_code commit_large(uint32_t number)
{
    static uint8_t value[1024 * 1024];
    struct kv_transaction *transaction;
    memcpy(value, &number, sizeof number);
    TRY(kv_begin(contract.kv, true, &transaction));
    assert_int_equal(kv_put(transaction, slice_of("", 1), slice_of(value, sizeof value)),
                     CONCLAVE_OK);
    return kv_commit(transaction);
}

static void a_full_disk_stops_writes_at_the_limit_and_loses_none(void **state)
{
    (void)state;
    uint32_t count = 0;
    disk_faults_arm_all(ENOSPC);
    while (count < 100 && commit_large(count + 1) == CONCLAVE_OK) {
        count++;
    }
    enum conclave_code refusal = commit_large(count + 1);
    disk_faults_arm(0, 0);
    assert_int_equal(refusal, CONCLAVE_DISK_FULL);
    assert_int_equal(kv_reserve(contract.kv, 1), CONCLAVE_DISK_FULL);
    assert_int_equal(count, 32); /* two layers of 16 MiB */
    assert_int_equal(contents_of(contract.kv).values[0], 32);
    assert_int_equal(contents_of(durable).values[0], 0);
    for (uint64_t now_ms = 0; contents_of(durable).values[0] < 32; now_ms += 100) {
        assert_int_equal(kv_buffered_run(contract.kv, now_ms), CONCLAVE_OK);
        (void)sched_yield();
    }
    assert_int_equal(kv_reserve(contract.kv, 1), CONCLAVE_OK);
    assert_int_equal(commit_large(33), CONCLAVE_OK);
}

static void a_failed_flush_is_final_and_leaves_the_last_one(void **state)
{
    (void)state;
    assert_int_equal(commit_large(1), CONCLAVE_OK);
    assert_int_equal(kv_sync(contract.kv), CONCLAVE_OK);
    assert_int_equal(commit_large(2), CONCLAVE_OK);
    disk_faults_arm(1, EIO);
    assert_int_equal(kv_sync(contract.kv), CONCLAVE_IO);
    assert_int_equal(kv_buffered_run(contract.kv, 1000), CONCLAVE_IO);
    assert_int_equal(commit_large(3), CONCLAVE_IO);
    close_stores();
    open_stores();
    assert_int_equal(contents_of(contract.kv).values[0], 1);
}

static void the_map_grows_although_reads_overlap_each_flush(void **state)
{
    (void)state;
    static const uint8_t value[64 * 1024];
    close_stores();
    assert_int_equal(kv_lmdb_open(directory, 8 * sizeof value, &durable), CONCLAVE_OK);
    assert_int_equal(kv_buffered_open(durable, &contract.kv), CONCLAVE_OK);
    for (uint8_t i = 0; i < 20; i++) {
        struct kv_transaction *transaction;
        assert_int_equal(kv_begin(contract.kv, true, &transaction), CONCLAVE_OK);
        assert_int_equal(kv_put(transaction, slice_of(&i, 1), slice_of(value, sizeof value)),
                         CONCLAVE_OK);
        assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
        assert_int_equal(kv_buffered_run(contract.kv, (uint64_t)i * 1000), CONCLAVE_OK);
        assert_int_equal(kv_begin(durable, false, &transaction), CONCLAVE_OK);
        assert_int_equal(kv_sync(contract.kv), CONCLAVE_OK);
        kv_abort(transaction);
    }
}

static void only_a_flush_syncs(void **state)
{
    (void)state;
    const uint64_t syncs = disk_faults_sync_count();
    assert_int_equal(commit_large(1), CONCLAVE_OK);
    assert_int_equal(disk_faults_sync_count(), syncs);
    assert_int_equal(kv_sync(contract.kv), CONCLAVE_OK);
    assert_true(disk_faults_sync_count() > syncs);
}

static void clearing_empties_memory_and_disk(void **state)
{
    (void)state;
    assert_int_equal(commit_large(1), CONCLAVE_OK);
    assert_int_equal(kv_buffered_run(contract.kv, 0), CONCLAVE_OK);
    assert_int_equal(commit_large(2), CONCLAVE_OK);
    assert_int_equal(kv_clear(contract.kv), CONCLAVE_OK);
    assert_int_equal(contents_of(contract.kv).values[0], 0);
    assert_int_equal(contents_of(durable).values[0], 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CONTRACT_KV_TEST(pairs, setup, teardown),
        CONTRACT_KV_TEST(sizes, setup, teardown),
        CONTRACT_KV_TEST(order, setup, teardown),
        CONTRACT_KV_TEST(walk, setup, teardown),
        CONTRACT_KV_TEST(snapshot, setup, teardown),
        CONTRACT_KV_TEST(abort, setup, teardown),
        CONTRACT_KV_TEST(aliases, setup, teardown),
        CONTRACT_KV_TEST(random, setup, teardown),
        CONTRACT_KV_TEST(allocation_failures, setup, teardown),
        CONTRACT_KV_TEST(digest, setup, teardown),
        cmocka_unit_test_setup_teardown(the_disk_always_has_some_commit_whole, setup, teardown),
        cmocka_unit_test_setup_teardown(a_full_disk_stops_writes_at_the_limit_and_loses_none, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(a_failed_flush_is_final_and_leaves_the_last_one, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(the_map_grows_although_reads_overlap_each_flush, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(only_a_flush_syncs, setup, teardown),
        cmocka_unit_test_setup_teardown(clearing_empties_memory_and_disk, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
