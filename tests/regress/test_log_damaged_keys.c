/* One flipped bit in an LMDB key of the log, or in the key's size, made the log forget data. With a
 * damaged key of the vote, the log reported that no vote was given. With a damaged key of the
 * journal's mark, it forgot the entries that only the journal had. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/logger.h"
#include "node/log/log_journal.h"
#include "support/journal_files.h"
#include "support/scratch.h"

/* size of struct MDB_node, which precedes its key; the key's size is at offset 6 */
#define NODE_HEAD 8u

static char directory[SCRATCH_PATH_BYTES];

/* Makes a log with a vote, an identity, and an entry that is only in the journal. */
static void make_files(struct journal_files *files)
{
    struct log *log;
    const struct log_entry entry = {
        .term = 3, .type = LOG_ENTRY_COMMAND, .data = slice_of_text("a ballot")};
    assert_int_equal(
        log_journal_open(directory, &(struct log_journal_config){.bytes = 65536}, &log),
        CONCLAVE_OK);
    assert_int_equal(log_save_identity(log, slice_of_text("the only disk")), CONCLAVE_OK);
    assert_int_equal(log_save_vote(log, (struct log_vote){.term = 3, .voted_for = 2}), CONCLAVE_OK);
    assert_int_equal(log_append(log, 1, &entry, 1), CONCLAVE_OK);
    journal_files_load(files, directory);
    log_close(log);
}

static bool forgets(void)
{
    struct log *log;
    struct log_vote vote;
    uint8_t identity[LOG_IDENTITY_BYTES];
    size_t size;
    enum conclave_code code =
        log_journal_open(directory, &(struct log_journal_config){.bytes = 65536}, &log);
    if (code != CONCLAVE_OK) {
        assert_int_equal(code, CONCLAVE_CORRUPT);
        return false;
    }
    enum conclave_code voted = log_load_vote(log, &vote);
    bool forgot = (voted == CONCLAVE_OK && vote.term != 3) || log_last_index(log) != 1 ||
                  log_load_identity(log, identity, &size) == CONCLAVE_NOT_FOUND;
    log_close(log);
    return forgot;
}

static void test_damaged_keys_of_records_are_detected(void **state)
{
    (void)state;
    static const char *const keys[] = {"vote", "identity", "journal"};
    char scratch[SCRATCH_PATH_BYTES];
    struct journal_files files;
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    scratch_make(scratch);
    scratch_join(directory, scratch, "log");
    make_files(&files);
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        uint8_t head[NODE_HEAD + 16] = {0};
        size_t key_size = strlen(keys[i]);
        head[0] = (uint8_t)key_size; /* the key's size in two bytes, followed by the key */
        memcpy(head + 2, keys[i], key_size);
        struct slice node = slice_of(head, 2 + key_size);
        for (size_t bit = 0; bit < 8 * node.size; bit++) {
            assert_true(journal_files_flip(&files, node, bit) > 0);
            journal_files_store(&files, directory);
            if (forgets()) {
                fail_msg("%s: bit %zu is not found", keys[i], bit);
            }
            head[bit / 8] ^= (uint8_t)(1u << bit % 8);
            assert_true(journal_files_flip(&files, node, bit) > 0);
            head[bit / 8] ^= (uint8_t)(1u << bit % 8);
        }
    }
    journal_files_free(&files);
    scratch_remove(scratch);
}

static enum conclave_code look(void *context, uint64_t index, const struct log_entry *entry)
{
    (void)context;
    assert_int_equal(entry->term, index);
    return CONCLAVE_OK;
}

/* A damaged key of an entry is found too. The key is one byte longer, and still in order. */
static void test_a_damaged_key_of_an_entry_is_detected(void **state)
{
    (void)state;
    char scratch[SCRATCH_PATH_BYTES];
    struct journal_files files;
    struct log *log;
    scratch_make(scratch);
    scratch_join(directory, scratch, "log");
    assert_int_equal(
        log_journal_open(directory, &(struct log_journal_config){.bytes = 65536}, &log),
        CONCLAVE_OK);
    for (uint64_t index = 1; index <= 3; index++) {
        const struct log_entry entry = {
            .term = index, .type = LOG_ENTRY_COMMAND, .data = slice_of_text("a ballot!")};
        assert_int_equal(log_append(log, index, &entry, 1), CONCLAVE_OK);
    }
    assert_int_equal(log_journal_drain(log), CONCLAVE_OK);
    log_close(log);
    journal_files_load(&files, directory);
    static const uint8_t node[] = {8, 0, 0, 0, 0, 0, 0, 0, 0, 2};
    assert_true(journal_files_flip(&files, slice_of(node, sizeof node), 0) > 0);
    journal_files_store(&files, directory);
    enum conclave_code code =
        log_journal_open(directory, &(struct log_journal_config){.bytes = 65536}, &log);
    if (code == CONCLAVE_OK) {
        code = log_read(log, 1, 3, look, NULL);
        log_close(log);
    }
    assert_int_equal(code, CONCLAVE_CORRUPT);
    journal_files_free(&files);
    scratch_remove(scratch);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_damaged_keys_of_records_are_detected),
        cmocka_unit_test(test_a_damaged_key_of_an_entry_is_detected),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
