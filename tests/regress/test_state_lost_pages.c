/* A state file that had lost pages was trusted while the machine ran on, because only a reboot was
 * noticed. Pages are lost when the volume disappears and returns, or when the disk refuses a write.
 * A page with its content from before its last write can be valid in every respect, and then the
 * node answered with old values. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "node/daemon/state_trust.h"
#include "common/kv/kv_lmdb.h"
#include "support/scratch.h"

#define BOOT "11111111-2222-3333-4444-555555555555"
#define KEYS 200u
#define PAGE 4096u

/* Replaces the C library's function and returns the error that follows a failed write-back by the
 * kernel. */
static int write_back_error;

int sync_file_range(int file, off_t offset, off_t size, unsigned flags)
{
    assert_true(file >= 0 && offset == 0 && size == 0);
    assert_int_equal(flags, SYNC_FILE_RANGE_WAIT_BEFORE);
    errno = write_back_error;
    return write_back_error == 0 ? 0 : -1;
}

static struct slice key_of(unsigned number, char key[16])
{
    return slice_of(key, (size_t)snprintf(key, 16, "key-%05u", number));
}

static void write_round(struct kv *kv, uint8_t round)
{
    struct kv_transaction *transaction;
    uint8_t value[100];
    char key[16];
    memset(value, round, sizeof value);
    assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
    for (unsigned i = 0; i < KEYS; i++) {
        assert_int_equal(kv_put(transaction, key_of(i, key), slice_of(value, sizeof value)),
                         CONCLAVE_OK);
    }
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
}

/* Returns how many keys have a value of another round, or -1 if the store detects the damage. */
static int count_old(const char *directory, uint8_t round)
{
    struct kv *kv;
    struct kv_transaction *transaction;
    struct slice value;
    char key[16];
    int old = 0;
    if (kv_lmdb_open(directory, 0, &kv) != CONCLAVE_OK) {
        return -1;
    }
    assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
    for (unsigned i = 0; i < KEYS && old >= 0; i++) {
        enum conclave_code code = kv_get(transaction, key_of(i, key), &value);
        old = code != CONCLAVE_OK ? -1 : old + (value.data[0] != round);
    }
    kv_abort(transaction);
    kv_close(kv);
    return old;
}

static size_t load(const char *path, uint8_t *bytes, size_t size)
{
    int file = open(path, O_RDONLY | O_CLOEXEC);
    assert_true(file >= 0);
    ssize_t got = pread(file, bytes, size, 0);
    assert_true(got > 0);
    assert_int_equal(close(file), 0);
    return (size_t)got;
}

/* Stores a file under a new inode, as after the volume has returned. */
static void store(const char *path, const uint8_t *bytes, size_t size)
{
    char other[SCRATCH_PATH_BYTES + 8];
    (void)snprintf(other, sizeof other, "%s.new", path);
    int file = open(other, O_WRONLY | O_CREAT | O_CLOEXEC, 0640);
    assert_true(file >= 0);
    assert_int_equal(write(file, bytes, size), size);
    assert_int_equal(close(file), 0);
    assert_int_equal(rename(other, path), 0);
}

static void test_a_state_with_lost_pages_is_not_trusted(void **state)
{
    (void)state;
    static uint8_t before[1u << 20], after[1u << 20];
    char scratch[SCRATCH_PATH_BYTES], directory[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES];
    struct kv *kv;
    bool wiped;
    int old = 0;
    scratch_make(scratch);
    scratch_join(directory, scratch, "state");
    scratch_join(path, directory, "data.mdb");
    assert_int_equal(mkdir(directory, 0750), 0);
    assert_int_equal(state_trust_begin(directory, BOOT, &wiped), CONCLAVE_OK);
    assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
    for (uint8_t round = 1; round < 10; round++) {
        write_round(kv, round);
    }
    size_t before_size = load(path, before, sizeof before);
    write_round(kv, 10);
    write_round(kv, 11);
    kv_close(kv); /* the process is killed here */
    size_t size = load(path, after, sizeof after);
    for (size_t at = 2 * PAGE; at < before_size && old <= 0; at += PAGE) {
        uint8_t kept[PAGE];
        if (memcmp(before + at, after + at, PAGE) != 0) {
            memcpy(kept, after + at, PAGE);
            memcpy(after + at, before + at, PAGE);
            store(path, after, size);
            old = count_old(directory, 11);
            memcpy(after + at, kept, PAGE);
        }
    }
    assert_true(old > 0); /* the file itself does not show that the values are old */

    assert_int_equal(state_trust_begin(directory, BOOT, &wiped), CONCLAVE_OK);
    assert_true(wiped);
    scratch_remove(scratch);
}

/* The scrub finds the refused write while the state is open. */
static void test_the_scrub_finds_a_refused_write(void **state)
{
    (void)state;
    char scratch[SCRATCH_PATH_BYTES], directory[SCRATCH_PATH_BYTES];
    struct tree_place place = {.is_within = false};
    struct kv *kv;
    uint64_t bytes;
    scratch_make(scratch);
    scratch_join(directory, scratch, "state");
    assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
    write_round(kv, 1);
    assert_int_equal(kv_check_trees(kv, &place, &bytes), CONCLAVE_NOT_FOUND);
    write_back_error = EIO;
    assert_int_equal(kv_check_trees(kv, &place, &bytes), CONCLAVE_CORRUPT);
    write_back_error = 0;
    kv_close(kv);
    scratch_remove(scratch);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_state_with_lost_pages_is_not_trusted),
        cmocka_unit_test(test_the_scrub_finds_a_refused_write),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
