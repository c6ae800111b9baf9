/* A flipped bit in a stored value of the state is found. LMDB checks only its own structure, so a
 * node once answered a tally with a number that was never counted (35184372088893 votes). Found by
 * tests/chaos/run --only state-rot --seed 1. */
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "common/kv/kv_buffered.h"
#include "common/kv/kv_lmdb.h"
#include "support/scratch.h"

#define RECORDS    20u
#define FILE_BYTES ((size_t)1 << 20)

static char directory[SCRATCH_PATH_BYTES];
static uint8_t file_bytes[FILE_BYTES];

static struct slice text_slice(const char *text)
{
    return slice_of(text, strlen(text));
}

static void write_records(void)
{
    struct kv *kv;
    struct kv_transaction *transaction;
    char key[16], value[32];
    assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
    assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
    for (unsigned i = 0; i < RECORDS; i++) {
        (void)snprintf(key, sizeof key, "key %02u", i);
        (void)snprintf(value, sizeof value, "the value of %02u", i);
        assert_int_equal(kv_put(transaction, text_slice(key), text_slice(value)), CONCLAVE_OK);
    }
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
    kv_close(kv);
}

/* Returns the offset of record 7's value in the file. The record's key precedes the value. */
static off_t find_value(int file)
{
    ssize_t size = pread(file, file_bytes, sizeof file_bytes, 0);
    assert_true(size > 0);
    const uint8_t *found = memmem(file_bytes, (size_t)size, "the value of 07", 15);
    assert_non_null(found);
    return found - file_bytes;
}

static void flip(int file, off_t offset, unsigned bit)
{
    uint8_t byte;
    assert_int_equal(pread(file, &byte, 1, offset), 1);
    byte ^= (uint8_t)(1u << bit);
    assert_int_equal(pwrite(file, &byte, 1, offset), 1);
}

/* Expects the damage in a key to be found: when the store is opened, if the key is now out of
 * order, and otherwise when the key is read. */
static void expect_key_missed(unsigned place)
{
    struct kv *kv;
    struct kv_transaction *transaction;
    struct slice value;
    enum conclave_code opened = kv_lmdb_open(directory, 0, &kv);
    if (opened == CONCLAVE_CORRUPT) {
        return;
    }
    assert_int_equal(opened, CONCLAVE_OK);
    assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
    enum conclave_code rv = kv_get(transaction, text_slice("key 07"), &value);
    if (rv != CONCLAVE_CORRUPT) {
        fail_msg("byte %u of the key: kv_get says %s", place, conclave_code_name(rv));
    }
    kv_abort(transaction);
    assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
    assert_int_equal(kv_get(transaction, text_slice("key 03x"), &value), CONCLAVE_NOT_FOUND);
    kv_abort(transaction);
    kv_close(kv);
}

static void expect_found(unsigned place)
{
    struct kv *kv;
    struct kv_transaction *transaction;
    struct slice key, value;
    assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
    assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
    enum conclave_code rv = kv_get(transaction, text_slice("key 07"), &value);
    if (rv != CONCLAVE_CORRUPT) {
        fail_msg("byte %u of the value: kv_get says %s", place, conclave_code_name(rv));
    }
    kv_abort(transaction);
    assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
    assert_int_equal(kv_seek(transaction, text_slice("key 07"), &key, &value), CONCLAVE_CORRUPT);
    kv_abort(transaction);
    assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
    assert_int_equal(kv_seek_last(transaction, text_slice("key 08"), &key, &value),
                     CONCLAVE_CORRUPT);
    assert_int_equal(kv_commit(transaction), CONCLAVE_CORRUPT);
    assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
    assert_int_equal(kv_get(transaction, text_slice("key 08"), &value), CONCLAVE_OK);
    kv_abort(transaction);
    kv_close(kv);
}

/* Flips one bit in each byte of a value and of its key, one at a time. The other records stay
 * readable. */
static void test_every_flipped_bit_is_detected(void **state)
{
    (void)state;
    char above[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES];
    scratch_make(above);
    scratch_join(directory, above, "state");
    scratch_join(path, directory, "data.mdb");
    write_records();
    int file = open(path, O_RDWR);
    assert_true(file >= 0);
    off_t offset = find_value(file);
    for (unsigned place = 0; place < 15; place++) {
        flip(file, offset + place, place % 8);
        expect_found(place);
        flip(file, offset + place, place % 8);
    }
    for (unsigned place = 0; place < 6; place++) {
        off_t key_offset = offset - 6 + place;
        flip(file, key_offset, place % 8);
        expect_key_missed(place);
        flip(file, key_offset, place % 8);
    }
    assert_int_equal(close(file), 0);
    scratch_remove(above);
}

/* Looks for each key of `count`. Returns how many searches noticed damage. None may be misled. */
static unsigned search_all(struct kv *kv, unsigned count)
{
    unsigned noticed = 0;
    for (unsigned i = 0; i < 3 * count; i++) {
        struct kv_transaction *transaction;
        char name[16];
        const size_t size = (size_t)snprintf(name, sizeof name, "key %03u", i / 3);
        struct slice key = text_slice(name);
        assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
        enum conclave_code code =
            i % 3 == 0   ? kv_get(transaction, key, NULL)
            : i % 3 == 1 ? kv_seek(transaction, slice_of(name, size), &key, NULL)
                         : kv_seek_last(transaction, slice_of(name, size + 1), &key, NULL);
        assert_true(code == CONCLAVE_CORRUPT || (code == CONCLAVE_OK && slice_is_text(key, name)));
        noticed += code == CONCLAVE_CORRUPT;
        kv_abort(transaction);
    }
    return noticed;
}

static void expect_flush_refused(struct kv *kv, const char *key)
{
    struct kv *buffered;
    struct kv_transaction *transaction;
    assert_int_equal(kv_buffered_open(kv, &buffered), CONCLAVE_OK);
    assert_int_equal(kv_begin(buffered, true, &transaction), CONCLAVE_OK);
    assert_int_equal(kv_put(transaction, text_slice(key), text_slice("new")), CONCLAVE_OK);
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
    assert_int_equal(kv_sync(buffered), CONCLAVE_CORRUPT);
    kv_close(buffered);
}

/* The leaves of a large state are not checked when it is opened. So bits flip here while it is
 * open, in the keys of leaves and of their branch. */
static void test_no_flipped_key_misleads_a_search(void **state)
{
    (void)state;
    static const uint8_t value[300];
    const unsigned count = 60;
    char path[SCRATCH_PATH_BYTES], name[16];
    struct kv *kv;
    struct kv_transaction *transaction;
    unsigned keys = 0;
    scratch_make(directory);
    scratch_join(path, directory, "data.mdb");
    assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
    assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
    for (unsigned i = 0; i < count; i++) {
        (void)snprintf(name, sizeof name, "key %03u", i);
        assert_int_equal(kv_put(transaction, text_slice(name), slice_of(value, sizeof value)),
                         CONCLAVE_OK);
    }
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
    int file = open(path, O_RDWR);
    const ssize_t size = pread(file, file_bytes, sizeof file_bytes, 0);
    for (off_t offset = 0; offset + 7 <= size; offset++) {
        unsigned noticed = 0;
        for (unsigned bit = 0; bit < 24 && memcmp(file_bytes + offset, "key ", 4) == 0; bit++) {
            flip(file, offset + 4 + bit / 8, bit % 8);
            noticed += search_all(kv, count);
            flip(file, offset + 4 + bit / 8, bit % 8);
        }
        keys += noticed > 0;
    }
    assert_true(keys > count);         /* those of the branch too */
    const off_t lower = 2 * 4096 + 12; /* in the first leaf, the end of the list of its nodes */
    const uint8_t one_less = (uint8_t)(file_bytes[lower] - 2);
    assert_int_equal(pwrite(file, &one_less, 1, lower), 1);
    assert_true(search_all(kv, count) > 0);
    expect_flush_refused(kv, "key 001");
    assert_int_equal(pwrite(file, file_bytes + lower, 1, lower), 1);
    assert_int_equal(search_all(kv, count), 0);
    assert_int_equal(close(file), 0);
    kv_close(kv);
    scratch_remove(directory);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_every_flipped_bit_is_detected),
                                       cmocka_unit_test(test_no_flipped_key_misleads_a_search)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
