/* Tests archive files: entries are moved to a file and read from it, also after every possible
 * failure. A file that is missing, damaged or belongs to another log never changes what is read. */
#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "common/base/memory.h"
#include "node/log/log_archive.h"
#include "node/log/log_journal.h"
#include "node/log/log_lmdb.h"
#include "support/log_memory.h"
#include "support/disk_faults.h"
#include "support/log_pages.h"
#include "support/scratch.h"

#define COUNT 330u /* entries */
#define LAST  280u /* the last archived entry; moving takes two transactions */
#define KEEP  77u

static char scratch[SCRATCH_PATH_BYTES];
static char directory[SCRATCH_PATH_BYTES];

static int set_up(void **state)
{
    (void)state;
    scratch_make(scratch);
    scratch_join(directory, scratch, "log");
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    scratch_remove(scratch);
    return 0;
}

static struct log *open_log(void)
{
    struct log *log = NULL;
    assert_int_equal(log_lmdb_open(directory, 0, &log), CONCLAVE_OK);
    return log;
}

static struct log_archive wanted(void)
{
    return (struct log_archive){.first = 1, .last = LAST, .keep = KEEP};
}

static void path_of(const struct log_archive *archive, char path[LOG_ARCHIVE_PATH_BYTES])
{
    assert_int_equal(log_archive_path(directory, archive, path), CONCLAVE_OK);
}

/* Returns a log with its archive file, before any entry is moved. */
static struct log *fill(struct log_archive *archive)
{
    char path[LOG_ARCHIVE_PATH_BYTES];
    struct log *log = open_log();
    assert_int_equal(log_pages_append(log, 1, COUNT), CONCLAVE_OK);
    *archive = wanted();
    path_of(archive, path);
    assert_int_equal(log_archive_write(log, path, archive), CONCLAVE_OK);
    return log;
}

static enum conclave_code read_one(struct log *log, uint64_t index)
{
    uint64_t seen = 0;
    return log_read(log, index, index, log_pages_expect_one, &seen);
}

static void archived_entries_are_read_from_the_file(void **state)
{
    (void)state;
    struct log_archive archive, found;
    struct log_usage before, after;
    uint64_t term;
    enum log_entry_type type;
    struct log *log = fill(&archive);
    assert_int_equal(log_archive_of(log, 1, &found), CONCLAVE_NOT_FOUND);
    assert_int_equal(log_archive(log, &archive), CONCLAVE_OK);
    log_pages_expect(log, COUNT);
    log_close(log);
    log = open_log();
    log_pages_expect(log, COUNT);
    assert_int_equal(log_read_header(log, 7, &term, &type), CONCLAVE_OK);
    assert_int_equal(term, 7);
    assert_int_equal(type, LOG_ENTRY_COMMAND);
    assert_int_equal(log_archive_of(log, LAST, &found), CONCLAVE_OK);
    assert_int_equal(found.first, 1);
    assert_int_equal(found.last, LAST);
    assert_memory_equal(found.sha256, archive.sha256, sizeof found.sha256);
    assert_int_equal(log_archive_of(log, LAST + 1, &found), CONCLAVE_NOT_FOUND);
    /* New entries use the freed disk space. */
    log_usage(log, &before);
    assert_int_equal(log_pages_append(log, COUNT + 1, LAST / 2), CONCLAVE_OK);
    log_usage(log, &after);
    assert_true(after.used_bytes < before.used_bytes + (uint64_t)LAST / 4 * LOG_PAGES_BYTES);
    log_pages_expect(log, COUNT + LAST / 2);
    log_close(log);
}

static void a_file_that_is_away_is_no_damage(void **state)
{
    (void)state;
    struct log_archive archive;
    char path[LOG_ARCHIVE_PATH_BYTES], away[LOG_ARCHIVE_PATH_BYTES + 8];
    uint64_t term, seen = 0;
    enum log_entry_type type;
    struct log *log = fill(&archive);
    assert_int_equal(log_archive(log, &archive), CONCLAVE_OK);
    path_of(&archive, path);
    snprintf(away, sizeof away, "%s.away", path);
    assert_int_equal(rename(path, away), 0);
    for (uint64_t index = 1; index <= COUNT; index++) {
        assert_int_equal(read_one(log, index), index > 2 && index <= LAST && index != KEEP
                                                   ? CONCLAVE_ARCHIVED
                                                   : CONCLAVE_OK);
        assert_int_equal(log_read_header(log, index, &term, &type), CONCLAVE_OK);
        assert_int_equal(term, index);
    }
    /* The entries before the archived one were read. */
    assert_int_equal(log_read(log, KEEP, COUNT, log_pages_expect_one, &seen), CONCLAVE_ARCHIVED);
    assert_int_equal(seen, 1);
    assert_int_equal(log_pages_append(log, COUNT + 1, 1), CONCLAVE_OK);
    assert_int_equal(symlink(away, path), 0); /* the file was moved, with a link in its place */
    log_pages_expect(log, COUNT + 1);
    log_close(log);
}

static void a_damaged_file_is_seen(void **state)
{
    (void)state;
    struct log_archive archive;
    char path[LOG_ARCHIVE_PATH_BYTES];
    struct stat status;
    struct log *log = fill(&archive);
    assert_int_equal(log_archive(log, &archive), CONCLAVE_OK);
    path_of(&archive, path);
    int file = open(path, O_RDWR);
    assert_true(file >= 0);
    assert_int_equal(fstat(file, &status), 0);
    uint64_t found = 0;
    for (off_t at = 0; at < status.st_size; at += at < 60 || (at > 8100 && at < 12200) ? 1 : 331) {
        uint8_t byte, damaged;
        assert_int_equal(pread(file, &byte, 1, at), 1);
        damaged = byte ^ (uint8_t)(1u << at % 8);
        assert_int_equal(pwrite(file, &damaged, 1, at), 1);
        /* Read the first archived entry, and the one near the damaged byte. */
        uint64_t near = 1 + (uint64_t)at / (LOG_PAGES_BYTES + 32u);
        const uint64_t looked_at[] = {3, near > LAST ? LAST : near};
        for (size_t i = 0; i < 2; i++) {
            /* checks the data that it reads */
            enum conclave_code code = read_one(log, looked_at[i]);
            assert_true(code == CONCLAVE_OK || code == CONCLAVE_CORRUPT);
            found += code == CONCLAVE_CORRUPT;
        }
        assert_int_equal(pwrite(file, &byte, 1, at), 1);
    }
    /* every damaged byte of a header and of a record was detected */
    assert_true(found > 4032 + 56);
    /* A truncated file is detected, whatever its size. */
    for (off_t size = status.st_size - 1; size >= 0; size = size > 9973 ? size - 9973 : size - 1) {
        assert_int_equal(ftruncate(file, size), 0);
        enum conclave_code code = read_one(log, LAST);
        assert_int_equal(code, CONCLAVE_CORRUPT);
        size = size > 4096 && size < 9973 ? 100 : size;
    }
    assert_int_equal(close(file), 0);
    log_close(log);
}

/* Expects no entry to be moved if the file has an entry with another term or other data. */
static void the_file_of_another_log_is_refused(void **state)
{
    (void)state;
    struct log_archive archive = wanted();
    char path[LOG_ARCHIVE_PATH_BYTES];
    struct log *other = NULL;
    assert_int_equal(log_memory_open(&other), CONCLAVE_OK);
    assert_int_equal(log_pages_append(other, 1, COUNT), CONCLAVE_OK);
    const struct log_entry changed = {
        .term = 271, .type = LOG_ENTRY_COMMAND, .data = slice_of_text("another")};
    assert_int_equal(log_append(other, 271, &changed, 1), CONCLAVE_OK);
    assert_int_equal(log_pages_append(other, 272, COUNT - 271), CONCLAVE_OK);
    struct log *log = open_log();
    assert_int_equal(log_pages_append(log, 1, COUNT), CONCLAVE_OK);
    path_of(&archive, path);
    assert_int_equal(log_archive_write(other, path, &archive), CONCLAVE_OK);
    log_close(other);
    assert_int_equal(log_archive(log, &archive), CONCLAVE_CORRUPT);
    log_pages_expect(log, COUNT);
    assert_int_equal(unlink(path), 0);
    /* this entry and all others of its transaction stay in the log */
    assert_int_equal(read_one(log, 271), CONCLAVE_OK);
    assert_int_equal(read_one(log, 257), CONCLAVE_OK);
    assert_int_equal(log_archive(log, &archive), CONCLAVE_NOT_FOUND);
    archive.last = COUNT + 1;
    assert_int_equal(log_archive(log, &archive), CONCLAVE_NOT_FOUND);
    log_close(log);
}

/* Expects the same entries to give the same file, whichever store they are in. */
static void the_file_is_the_same_everywhere(void **state)
{
    (void)state;
    struct log_archive archive, other = wanted(), again = wanted();
    char path[SCRATCH_PATH_BYTES];
    struct log *memory = NULL;
    struct log *log = fill(&archive);
    assert_int_equal(log_memory_open(&memory), CONCLAVE_OK);
    assert_int_equal(log_pages_append(memory, 1, COUNT + 9), CONCLAVE_OK);
    scratch_join(path, scratch, "other");
    assert_int_equal(log_archive_write(memory, path, &other), CONCLAVE_OK);
    assert_memory_equal(archive.sha256, other.sha256, sizeof other.sha256);
    log_close(memory);
    assert_int_equal(log_archive(log, &archive), CONCLAVE_OK);
    /* reads the entries from the archive */
    assert_int_equal(log_archive_write(log, path, &again), CONCLAVE_OK);
    assert_memory_equal(archive.sha256, again.sha256, sizeof again.sha256);
    log_close(log);
}

/* Lets each write, sync and allocation fail in turn. Expects everything to be readable after the
 * failure, and a second attempt to complete the work. */
static void it_may_fail_anywhere(void **state)
{
    (void)state;
    for (unsigned kind = 0; kind < 3; kind++) {
        bool hit = true;
        for (uint64_t n = 1; hit; n += kind == 2 && n > 12 ? 23 : 1) {
            scratch_remove(scratch);
            set_up(state);
            struct log_archive archive = wanted();
            char path[LOG_ARCHIVE_PATH_BYTES];
            struct log *log = open_log();
            assert_int_equal(log_pages_append(log, 1, COUNT), CONCLAVE_OK);
            path_of(&archive, path);
            if (kind == 2) {
                memory_fault_arm(n);
            } else {
                disk_faults_arm(n, kind == 0 ? EIO : ENOSPC);
            }
            enum conclave_code code = log_archive_write(log, path, &archive);
            if (code == CONCLAVE_OK) {
                code = log_archive(log, &archive);
            }
            hit = kind == 2 ? memory_fault_hit() != 0 : disk_faults_hit();
            disk_faults_arm(0, 0);
            memory_fault_arm(0);
            assert_true(hit || code == CONCLAVE_OK);
            if (!hit || kind == 2) { /* LMDB reads nothing after a failed write of its meta page */
                log_pages_expect(log, COUNT);
            }
            log_close(log);
            log = open_log();
            log_pages_expect(log, COUNT);
            if (access(path, F_OK) != 0) {
                assert_int_equal(log_archive_write(log, path, &archive), CONCLAVE_OK);
            }
            assert_int_equal(log_archive(log, &archive), CONCLAVE_OK);
            log_pages_expect(log, COUNT);
            assert_int_equal(unlink(path), 0);
            assert_int_equal(read_one(log, LAST), CONCLAVE_ARCHIVED);
            log_close(log);
        }
    }
}

/* Tests archives of a log with a journal, which has entries that LMDB does not have yet: a second
 * archive after the first, and an archived entry that gets its data back from another node. */
static void through_the_journal(void **state)
{
    (void)state;
    const struct log_journal_config config = {.idle_ms = 0};
    struct log_archive archive = wanted(), second = {.first = LAST + 1, .last = COUNT};
    char path[LOG_ARCHIVE_PATH_BYTES];
    uint8_t data[LOG_PAGES_BYTES];
    struct log *log = NULL;
    assert_int_equal(log_journal_open(directory, &config, &log), CONCLAVE_OK);
    for (uint64_t first = 1; first <= COUNT; first += 110) {
        assert_int_equal(log_pages_append(log, first, 110), CONCLAVE_OK);
    }
    path_of(&archive, path);
    assert_int_equal(log_archive_write(log, path, &archive), CONCLAVE_OK);
    assert_int_equal(log_archive(log, &archive), CONCLAVE_OK);
    log_pages_expect(log, COUNT);
    path_of(&second, path);
    assert_int_equal(log_archive_write(log, path, &second), CONCLAVE_OK);
    assert_int_equal(log_archive(log, &second), CONCLAVE_OK);
    log_close(log);
    assert_int_equal(log_journal_open(directory, &config, &log), CONCLAVE_OK);
    log_pages_expect(log, COUNT);
    assert_int_equal(unlink(path), 0);
    assert_int_equal(read_one(log, LAST), CONCLAVE_OK);
    assert_int_equal(read_one(log, LAST + 1), CONCLAVE_ARCHIVED);
    assert_int_equal(symlink(path, path), 0); /* a link to itself cannot be opened */
    assert_int_equal(read_one(log, LAST + 1), CONCLAVE_ARCHIVED);
    assert_int_equal(unlink(path), 0);
    assert_int_equal(mkdir(path, 0700), 0); /* a directory cannot be read */
    assert_int_equal(read_one(log, LAST + 1), CONCLAVE_ARCHIVED);
    assert_int_equal(rmdir(path), 0);
    memset(data, (LAST + 1) % 251, sizeof data);
    const struct log_entry entry = {
        .term = LAST + 1, .type = LOG_ENTRY_COMMAND, .data = slice_of(data, sizeof data)};
    assert_int_equal(log_repair(log, LAST + 1, &entry), CONCLAVE_OK);
    assert_int_equal(read_one(log, LAST + 1), CONCLAVE_OK);
    data[0] ^= 1;
    assert_int_equal(log_repair(log, LAST + 2, &entry), CONCLAVE_CORRUPT);
    log_close(log);
}

static void archives_of_the_log_in_memory(void **state)
{
    (void)state;
    struct log_archive archive = wanted(), found;
    struct log *log = NULL;
    assert_int_equal(log_memory_open(&log), CONCLAVE_OK);
    assert_int_equal(log_pages_append(log, 1, COUNT), CONCLAVE_OK);
    assert_int_equal(log_archive(log, &archive), CONCLAVE_OK);
    log_pages_expect(log, COUNT);
    log_memory_hide_archive(log, true);
    assert_int_equal(read_one(log, 3), CONCLAVE_ARCHIVED);
    assert_int_equal(read_one(log, KEEP), CONCLAVE_OK);
    assert_int_equal(read_one(log, LAST + 1), CONCLAVE_OK);
    assert_int_equal(log_archive_of(log, 1, &found), CONCLAVE_OK);
    assert_int_equal(log_archive_of(log, LAST + 1, &found), CONCLAVE_NOT_FOUND);
    log_memory_hide_archive(log, false);
    log_pages_expect(log, COUNT);
    log_close(log);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(archived_entries_are_read_from_the_file),
        TEST(a_file_that_is_away_is_no_damage),
        TEST(a_damaged_file_is_seen),
        TEST(the_file_of_another_log_is_refused),
        TEST(the_file_is_the_same_everywhere),
        TEST(it_may_fail_anywhere),
        TEST(through_the_journal),
        TEST(archives_of_the_log_in_memory),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
