/* Tests a journal with sectors that the disk cannot read after a power cut. If the frame's write
 * was not complete, the frame was never acknowledged and is dropped. Any other frame may have been
 * acknowledged, so the log is lost. Each frame in this test has one block of eight sectors. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cmocka.h>

#include "common/base/logger.h"
#include "node/log/log_journal.h"
#include "support/journal_files.h"
#include "support/scratch.h"

#define SECTOR        512u
#define BLOCK         4096u
#define JOURNAL_BYTES (32u * BLOCK)
#define FRAMES        3u

static char directory[SCRATCH_PATH_BYTES];

/* The range of the journal that the disk cannot read. */
static off_t bad_from, bad_to;

/* Replaces the C library's function. */
ssize_t pread(int file, void *bytes, size_t size, off_t offset)
{
    struct stat status;
    if (offset < bad_to && offset + (off_t)size > bad_from && fstat(file, &status) == 0 &&
        status.st_size == (off_t)JOURNAL_BYTES) {
        errno = EIO;
        return -1;
    }
    return syscall(SYS_pread64, file, bytes, size, offset);
}

static enum conclave_code append(struct log *log, uint64_t index)
{
    const struct log_entry entry = {
        .term = index, .type = LOG_ENTRY_COMMAND, .data = slice_of_text("a ballot")};
    return log_append(log, index, &entry, 1);
}

/* Simulates a power cut after three appends, of which the last wrote only `torn` sectors. Then
 * opens the log while the sectors `from` to `to` cannot be read. */
static enum conclave_code open_after(unsigned torn, unsigned from, unsigned to,
                                     uint64_t *last_index)
{
    static const struct log_journal_config config = {.bytes = JOURNAL_BYTES};
    char scratch[SCRATCH_PATH_BYTES];
    struct journal_files files;
    struct log *log;
    scratch_make(scratch);
    scratch_join(directory, scratch, "log");
    assert_int_equal(log_journal_open(directory, &config, &log), CONCLAVE_OK);
    for (uint64_t index = 1; index <= FRAMES; index++) {
        assert_int_equal(append(log, index), CONCLAVE_OK);
    }
    journal_files_load(&files, directory);
    log_close(log);
    assert_int_equal(files.journal_size, JOURNAL_BYTES);
    memset(files.journal + FRAMES * BLOCK + torn * SECTOR, 0, (8 - torn) * SECTOR);
    journal_files_store(&files, directory);
    journal_files_free(&files);

    bad_from = (off_t)from * SECTOR;
    bad_to = (off_t)to * SECTOR;
    enum conclave_code code = log_journal_open(directory, &config, &log);
    bad_from = bad_to = 0;
    if (code == CONCLAVE_OK) {
        *last_index = log_last_index(log);
        assert_int_equal(append(log, *last_index + 1), CONCLAVE_OK);
        log_close(log);
    }
    scratch_remove(scratch);
    return code;
}

/* Frame n (from 1) is in the sectors 8 n to 8 n + 7, after the file's head. */
static void test_unreadable_sectors(void **state)
{
    (void)state;
    static const struct {
        unsigned torn, from, to;
        enum conclave_code code;
        uint64_t last_index;
    } cases[] = {
        {8, 0, 0, CONCLAVE_OK, 3},   /* all sectors are readable */
        {8, 40, 41, CONCLAVE_OK, 3}, /* a place without a frame */
        /* the first sector of the next place, which has no frame */
        {8, 32, 33, CONCLAVE_OK, 3},
        /* the whole next place, where a fourth frame may have been */
        {8, 32, 40, CONCLAVE_CORRUPT, 0},
        {8, 16, 17, CONCLAVE_CORRUPT, 0}, /* a frame that others follow */
        {8, 19, 20, CONCLAVE_CORRUPT, 0},
        {8, 24, 25, CONCLAVE_CORRUPT, 0}, /* the last frame, whose write was complete */
        {8, 31, 32, CONCLAVE_CORRUPT, 0},
        {4, 0, 0, CONCLAVE_OK, 2},   /* the last write was torn */
        {4, 27, 28, CONCLAVE_OK, 2}, /* the last write was torn and left an unreadable sector */
        {4, 28, 29, CONCLAVE_OK, 2},
        {4, 24, 25, CONCLAVE_OK, 2},
        {0, 24, 25, CONCLAVE_OK, 2},
        {4, 24, 32, CONCLAVE_CORRUPT, 0}, /* nothing shows that the last write was torn */
        {8, 0, 1, CONCLAVE_CORRUPT, 0},   /* the file's head */
        {8, 8, 256, CONCLAVE_IO, 0},      /* only the head is readable; the disk may recover */
    };
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        uint64_t last_index = 0;
        enum conclave_code code =
            open_after(cases[i].torn, cases[i].from, cases[i].to, &last_index);
        if (code != cases[i].code || last_index != cases[i].last_index) {
            fail_msg("case %zu: %s, %llu entries", i, conclave_code_name(code),
                     (unsigned long long)last_index);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_unreadable_sectors),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
