/* Tests the check of an LMDB file's trees. Every file that LMDB writes must pass, after every
 * commit. A file with a flipped bit must fail the check, or be harmless: LMDB can read and write it
 * without a crash, and gives only stored data or an error. LMDB itself proves that in a process of
 * its own.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <fcntl.h>
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#include "common/base/tree_file.h"
#include "common/base/tree_walk.h"
#include "common/kv/kv_lmdb.h"
#include "node/log/log_lmdb.h"
#include "support/scratch.h"
#include "support/tier.h"

#define KEYS  400u
#define FLIPS ((unsigned)tier_count(500, 2500))
#define SEED  1u

static uint64_t lot = SEED;
static uint64_t stored; /* number of keys or entries in the store */

/* SplitMix64 (Steele, Lea and Flood 2014). */
static uint64_t draw(uint64_t bound)
{
    uint64_t z = (lot += UINT64_C(0x9e3779b97f4a7c15));
    z = (z ^ (z >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94d049bb133111eb);
    return (z ^ (z >> 31)) % bound;
}

static enum conclave_code check(const char *directory)
{
    int folder = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    assert_true(folder >= 0);
    enum conclave_code code = tree_file_prepare(folder);
    assert_int_equal(close(folder), 0);
    return code;
}

/* One in eight values is so large that it has its own pages. */
static size_t value_of(unsigned key, uint8_t value[9000])
{
    size_t size = key % 8 == 0 ? 5000 + key % 4000 : 10 + key % 300;
    memset(value, (int)(key * 7 + 1), size);
    return size;
}

static struct slice key_of(unsigned number, char key[16])
{
    int size = snprintf(key, 16, "key-%05u", number);
    return slice_of(key, (size_t)size);
}

static uint64_t count_keys(struct kv *kv)
{
    struct kv_transaction *transaction;
    struct slice key, value;
    uint8_t next[64] = {0};
    size_t next_size = 0;
    uint64_t count = 0;
    assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
    while (kv_seek(transaction, slice_of(next, next_size), &key, &value) == CONCLAVE_OK) {
        memcpy(next, key.data, key.size);
        next[key.size] = 0;
        next_size = key.size + 1;
        count++;
    }
    kv_abort(transaction);
    return count;
}

/* Puts and removes keys in many commits. */
static void fill_state(const char *directory, bool checked)
{
    struct kv *kv;
    struct kv_transaction *transaction;
    uint8_t value[9000];
    char key[16];
    assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
    for (unsigned round = 0; round < 60; round++) {
        assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
        for (unsigned i = 0; i < 40; i++) {
            unsigned number = (unsigned)draw(KEYS);
            if (draw(4) == 0) {
                enum conclave_code code = kv_remove(transaction, key_of(number, key));
                assert_true(code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND);
            } else {
                size_t size = value_of(number, value);
                assert_int_equal(kv_put(transaction, key_of(number, key), slice_of(value, size)),
                                 CONCLAVE_OK);
            }
        }
        assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
        if (checked) {
            assert_int_equal(check(directory), CONCLAVE_OK);
        }
    }
    stored = count_keys(kv);
    kv_close(kv);
}

static void fill_log(const char *directory, bool checked)
{
    struct log *log;
    uint8_t value[9000];
    assert_int_equal(log_lmdb_open(directory, 0, &log), CONCLAVE_OK);
    for (unsigned round = 0; round < 60; round++) {
        uint64_t first = log_last_index(log) + 1;
        first -= first > 5 && draw(4) == 0 ? 1 + draw(4) : 0;
        const struct log_entry entry = {
            .term = 1 + round,
            .type = LOG_ENTRY_COMMAND,
            /* cppcheck-suppress uninitvar ; only the part that is written is read */
            .data = slice_of(value, value_of((unsigned)draw(KEYS), value))};
        const struct log_entry entries[] = {entry, entry, entry};
        assert_int_equal(log_append(log, first, entries, 3), CONCLAVE_OK);
        assert_int_equal(log_save_vote(log, (struct log_vote){.term = round + 1, .voted_for = 2}),
                         CONCLAVE_OK);
        if (checked) {
            assert_int_equal(check(directory), CONCLAVE_OK);
        }
    }
    stored = log_last_index(log);
    log_close(log);
}

static void test_valid_files_pass(void **state)
{
    (void)state;
    char scratch[SCRATCH_PATH_BYTES], directory[SCRATCH_PATH_BYTES];
    scratch_make(scratch);
    assert_int_equal(check(scratch), CONCLAVE_OK); /* without a file */
    scratch_join(directory, scratch, "state");
    fill_state(directory, true);
    scratch_join(directory, scratch, "log");
    fill_log(directory, true);
    scratch_remove(scratch);
}

static enum conclave_code look(void *context, uint64_t index, const struct log_entry *entry)
{
    (void)context;
    return entry->term >= 1 && index >= 1 ? CONCLAVE_OK : CONCLAVE_INTERNAL;
}

/* Returns 0 if the data is complete, 1 if the store reports damage, and 2 if the data is wrong. */
static int read_keys(struct kv *kv)
{
    struct kv_transaction *transaction;
    struct slice key, found;
    uint8_t value[9000], next[64] = {0};
    size_t next_size = 0;
    if (kv_begin(kv, false, &transaction) != CONCLAVE_OK) {
        return 1;
    }
    enum conclave_code code;
    uint64_t count = 0;
    while ((code = kv_seek(transaction, slice_of(next, next_size), &key, &found)) == CONCLAVE_OK) {
        char text[16] = "";
        memcpy(text, key.data, key.size < 15 ? key.size : 15);
        size_t size = value_of((unsigned)strtoul(text + 4, NULL, 10), value);
        if (size != found.size || memcmp(found.data, value, size) != 0) {
            return 2;
        }
        count++;
        memcpy(next, key.data, key.size);
        next[key.size] = 0;
        next_size = key.size + 1;
    }
    kv_abort(transaction);
    return code != CONCLAVE_NOT_FOUND ? 1 : count == stored ? 0 : 2;
}

/* Removes every third key and puts it again, so that LMDB uses the free space recorded in the
 * pages. */
static int write_keys(struct kv *kv)
{
    struct kv_transaction *transaction;
    uint8_t value[9000];
    char key[16];
    if (kv_begin(kv, true, &transaction) != CONCLAVE_OK) {
        return 1;
    }
    for (unsigned i = 0; i < KEYS; i += 3) {
        enum conclave_code code = kv_remove(transaction, key_of(i, key));
        if (code == CONCLAVE_OK) {
            size_t size = value_of(i, value);
            code = kv_put(transaction, key_of(i, key), slice_of(value, size));
        }
        if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
            return 1;
        }
    }
    return kv_commit(transaction) == CONCLAVE_OK ? 0 : 1;
}

/* Reads everything, writes a part and reads everything again, in a process of its own. */
static int read_state(const char *directory)
{
    struct kv *kv;
    if (kv_lmdb_open(directory, 0, &kv) != CONCLAVE_OK) {
        return 1;
    }
    int end = read_keys(kv);
    end = end == 0 ? write_keys(kv) : end;
    return end == 0 ? read_keys(kv) : end;
}

static int read_log(const char *directory)
{
    struct log *log;
    if (log_lmdb_open(directory, 0, &log) != CONCLAVE_OK) {
        return 1;
    }
    if (log_last_index(log) != stored) {
        return 2;
    }
    enum conclave_code code = log_read(log, 1, log_last_index(log), look, NULL);
    return code == CONCLAVE_OK ? 0 : code == CONCLAVE_CORRUPT ? 1 : 2;
}

static int in_child(int (*read_all)(const char *directory), const char *directory)
{
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        const struct rlimit none = {0, 0};
        (void)setrlimit(RLIMIT_CORE, &none);
        _exit(read_all(directory));
    }
    int status;
    assert_int_equal(waitpid(child, &status, 0), child);
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

static void flip_bits(void (*fill)(const char *directory, bool checked),
                      int (*read_all)(const char *directory))
{
    char scratch[SCRATCH_PATH_BYTES], directory[SCRATCH_PATH_BYTES], path[SCRATCH_PATH_BYTES];
    unsigned refused = 0, damaged = 0, whole = 0;
    struct stat info;
    scratch_make(scratch);
    scratch_join(directory, scratch, "store");
    fill(directory, false);
    scratch_join(path, directory, "data.mdb");
    assert_int_equal(stat(path, &info), 0);
    uint8_t *bytes = malloc((size_t)info.st_size);
    int file = open(path, O_RDWR | O_CLOEXEC);
    if (file < 0 || bytes == NULL) {
        fail_msg("%s: no file, or no memory", path);
        abort();
    }
    assert_int_equal(pread(file, bytes, (size_t)info.st_size, 0), info.st_size);
    for (unsigned i = 0; i < FLIPS; i++) {
        /* Half of the flips are in the heads of pages, where damage has the most effects. */
        off_t at = draw(2) == 0 ? (off_t)(draw((uint64_t)info.st_size / 4096) * 4096 + draw(40))
                                : (off_t)draw((uint64_t)info.st_size);
        uint8_t flipped = bytes[at] ^ (uint8_t)(1u << draw(8));
        assert_int_equal(pwrite(file, &flipped, 1, at), 1);
        if (check(directory) != CONCLAVE_OK) {
            refused++;
        } else {
            int end = in_child(read_all, directory);
            if (end != 0 && end != 1) {
                fail_msg("a bit of byte %lld passes, and then: %d", (long long)at, end);
            }
            damaged += end == 1;
            whole += end == 0;
        }
        /* Restore the file, because the child may have written to it. */
        assert_int_equal(pwrite(file, bytes, (size_t)info.st_size, 0), info.st_size);
        assert_int_equal(ftruncate(file, info.st_size), 0);
    }
    print_message("%u bits: %u refused, %u found by a checksum, %u where nothing stands\n", FLIPS,
                  refused, damaged, whole);
    assert_true(refused > 0 && damaged > 0 && whole > 0);
    assert_int_equal(close(file), 0);
    free(bytes);
    scratch_remove(scratch);
}

static void test_bits_of_a_state(void **state)
{
    (void)state;
    flip_bits(fill_state, read_state);
}

static void test_bits_of_a_log(void **state)
{
    (void)state;
    flip_bits(fill_log, read_log);
}

/* --- Large files --- */

#define LARGE_KEYS  (2u * TREE_WALK_LARGE_PAGES + 4000u)
#define LARGE_VALUE 1900u /* two values on a page */
#define PAGE        4096
#define OF_FLAGS    10 /* offset of a page's flags */
#define OF_UPPER    14 /* offset of the end of its free space */

static void fill_large(const char *directory)
{
    struct kv *kv;
    struct kv_transaction *transaction;
    static const uint8_t value[LARGE_VALUE];
    char key[16];
    assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
    assert_int_equal(kv_begin(kv, true, &transaction), CONCLAVE_OK);
    for (unsigned i = 0; i < LARGE_KEYS; i++) {
        assert_int_equal(kv_put(transaction, key_of(i, key), slice_of(value, sizeof value)),
                         CONCLAVE_OK);
    }
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
    kv_close(kv);
}

/* Damages the last page of this kind. Returns the original value. */
static uint16_t break_page(int file, uint16_t flags, off_t *at)
{
    const uint16_t wrong = UINT16_MAX;
    uint16_t found = 0, former;
    for (*at = lseek(file, 0, SEEK_END) - PAGE; found != flags && *at > PAGE; *at -= PAGE) {
        assert_int_equal(pread(file, &found, sizeof found, *at + OF_FLAGS), sizeof found);
    }
    assert_int_equal(found, flags);
    *at += PAGE + OF_UPPER;
    assert_int_equal(pread(file, &former, sizeof former, *at), sizeof former);
    assert_int_equal(pwrite(file, &wrong, sizeof wrong, *at), sizeof wrong);
    return former;
}

static void set_age(const char *path, time_t seconds)
{
    struct timespec now;
    assert_int_equal(clock_gettime(CLOCK_REALTIME, &now), 0);
    now.tv_sec -= seconds;
    const struct timespec times[] = {now, now};
    assert_int_equal(utimensat(AT_FDCWD, path, times, 0), 0);
}

static enum conclave_code walk_open(struct kv *kv)
{
    struct tree_place place = {.is_within = false};
    enum conclave_code code;
    do {
        uint64_t bytes;
        code = kv_check_trees(kv, &place, &bytes);
    } while (code == CONCLAVE_OK || code == CONCLAVE_BUSY);
    return code;
}

/* The leaves of a large tree are checked only after three processes have ended early, or
 * after damage was found while the store was open. The branches are always checked. */
static void test_large_files(void **state)
{
    (void)state;
    char scratch[SCRATCH_PATH_BYTES], directory[SCRATCH_PATH_BYTES];
    char path[SCRATCH_PATH_BYTES], mark[SCRATCH_PATH_BYTES];
    struct stat info;
    struct kv *kv;
    off_t at;
    scratch_make(scratch);
    scratch_join(directory, scratch, "store");
    scratch_join(path, directory, "data.mdb");
    scratch_join(mark, directory, TREE_FILE_MARK);
    fill_large(directory);
    assert_int_not_equal(stat(mark, &info), 0); /* closed properly */
    int file = open(path, O_RDWR | O_CLOEXEC);
    assert_true(file >= 0);

    uint16_t former = break_page(file, 0x02, &at);    /* a leaf */
    for (unsigned deaths = 0; deaths < 3; deaths++) { /* opened a moment ago, and not closed */
        assert_int_equal(check(directory), CONCLAVE_OK);
    }
    assert_int_equal(check(directory), CONCLAVE_CORRUPT);
    set_age(mark, 3600);
    assert_int_equal(check(directory), CONCLAVE_OK); /* open for an hour */
    set_age(mark, 3600);
    assert_int_equal(pwrite(file, &former, sizeof former, at), sizeof former);
    assert_int_equal(check(directory), CONCLAVE_OK);

    set_age(mark, 3600);
    former = break_page(file, 0x01, &at); /* a branch */
    assert_int_equal(check(directory), CONCLAVE_CORRUPT);
    assert_int_equal(pwrite(file, &former, sizeof former, at), sizeof former);
    assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
    assert_int_equal(stat(mark, &info), 0);
    assert_int_equal(walk_open(kv), CONCLAVE_NOT_FOUND);
    kv_close(kv);
    assert_int_not_equal(stat(mark, &info), 0);

    assert_int_equal(kv_lmdb_open(directory, 0, &kv), CONCLAVE_OK);
    former = break_page(file, 0x02, &at); /* a leaf that is not checked at every start */
    assert_int_equal(walk_open(kv), CONCLAVE_CORRUPT);
    kv_close(kv);
    set_age(mark, 3600);
    assert_int_equal(check(directory), CONCLAVE_CORRUPT);
    assert_int_equal(check(directory), CONCLAVE_CORRUPT);
    assert_int_equal(pwrite(file, &former, sizeof former, at), sizeof former);
    assert_int_equal(check(directory), CONCLAVE_OK); /* restored */
    former = break_page(file, 0x02, &at);
    assert_int_equal(check(directory), CONCLAVE_OK);
    assert_int_equal(close(file), 0);
    scratch_remove(scratch);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_valid_files_pass),
        cmocka_unit_test(test_bits_of_a_state),
        cmocka_unit_test(test_bits_of_a_log),
        cmocka_unit_test(test_large_files),
    };
    /* Each mdb_env_open allocates 2 MiB of zeroed memory. New pages from the kernel are already
     * zero. After the first free, glibc would reuse memory instead and clear it each time, which
     * takes half of the time of this test. A fixed threshold prevents this. */
    (void)mallopt(M_MMAP_THRESHOLD, 128 * 1024);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
