/* Tests the startup log scan: a core that gets only the end of the log and the earlier terms must
 * be in the same state as one that gets every entry. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "node/consensus/raft/log_scan.h"
#include "support/log_memory.h"

#define SELF_ID   1u
#define VOTE_TERM 1000u

/* Returns a configuration of three voters. The id of the last one varies. */
static struct raft_buffer make_configuration(uint64_t last_id)
{
    struct raft_configuration configuration;
    struct raft_buffer bytes;
    char address[32];
    raft_configuration_init(&configuration);
    assert_int_equal(raft_configuration_add(&configuration, SELF_ID, "a", RAFT_VOTER), 0);
    assert_int_equal(raft_configuration_add(&configuration, 2, "b", RAFT_VOTER), 0);
    (void)snprintf(address, sizeof address, "c%llu", (unsigned long long)last_id);
    assert_int_equal(raft_configuration_add(&configuration, last_id, address, RAFT_VOTER), 0);
    assert_int_equal(raft_configuration_encode(&configuration, &bytes), 0);
    raft_configuration_close(&configuration);
    return bytes;
}

static void append(struct log *log, uint64_t term, enum log_entry_type type, struct slice data)
{
    const struct log_entry entry = {term, type, data};
    assert_int_equal(log_append(log, log_last_index(log) + 1, &entry, 1), CONCLAVE_OK);
}

static void append_configuration(struct log *log, uint64_t term)
{
    struct raft_buffer bytes = make_configuration(10 + log_last_index(log));
    append(log, term, LOG_ENTRY_CONFIGURATION, slice_of(bytes.base, bytes.len));
    raft_free(bytes.base);
}

static void append_commands(struct log *log, uint64_t term, unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        append(log, term, LOG_ENTRY_COMMAND, slice_of("x", 1));
    }
}

static struct log *open_log(void)
{
    struct log *log;
    assert_int_equal(log_memory_open(&log), CONCLAVE_OK);
    append_configuration(log, 1);
    return log;
}

/* --- A core that gets every entry --- */

struct every {
    struct state *committed;
    struct raft_entry *entries;
};

static enum conclave_code take_entry(void *context, uint64_t index, const struct log_entry *entry)
{
    struct every *every = context;
    struct raft_entry *target = &every->entries[index - 1];
    *target = (struct raft_entry){.term = entry->term, .type = (enum raft_entry_type)entry->type};
    target->buf.len = entry->data.size;
    target->buf.base = raft_malloc(entry->data.size);
    target->batch = target->buf.base;
    memcpy(target->buf.base, entry->data.data, entry->data.size);
    if (index <= every->committed->applied_index) {
        every->committed->applied_term = entry->term;
        if (entry->type == LOG_ENTRY_CONFIGURATION) {
            return state_configure(every->committed, index, entry->data);
        }
    }
    return CONCLAVE_OK;
}

static void start_core(struct raft *raft, const struct state *committed, uint64_t first_index,
                       struct raft_entry *entries, size_t entry_count)
{
    struct raft_snapshot_metadata metadata = {
        .index = committed->applied_index,
        .term = committed->applied_term,
        .configuration_index = committed->configuration_index};
    struct raft_update update = {0};
    bool known = committed->applied_index > 0;
    if (known) {
        assert_int_equal(
            configuration_decode(slice_of(committed->configuration, committed->configuration_size),
                                 &metadata.configuration),
            CONCLAVE_OK);
    }
    struct raft_event event = {.type = RAFT_START,
                               .time = 1,
                               .start = {.term = VOTE_TERM,
                                         .metadata = known ? &metadata : NULL,
                                         .start_index = first_index,
                                         .entries = entries,
                                         .n_entries = (unsigned)entry_count}};
    assert_int_equal(raft_init(raft, NULL, NULL, SELF_ID, "-"), 0);
    raft->tracer = NULL;
    raft_seed(raft, 1);
    assert_int_equal(raft_step(raft, &event, &update), 0);
}

static void assert_same_configuration(const struct raft_configuration *one,
                                      const struct raft_configuration *other)
{
    assert_int_equal(one->n, other->n);
    for (unsigned i = 0; i < one->n; i++) {
        assert_int_equal(one->servers[i].id, other->servers[i].id);
    }
}

static void assert_same_core(const struct raft *one, const struct raft *other)
{
    const struct raft_trail *a = &one->trail;
    const struct raft_trail *b = &other->trail;
    assert_int_equal(a->offset, b->offset);
    assert_int_equal(a->snapshot.index, b->snapshot.index);
    assert_int_equal(a->snapshot.term, b->snapshot.term);
    assert_int_equal(a->front, b->front);
    assert_int_equal(a->back, b->back);
    assert_true(a->back < a->size); /* a full ring would look like an empty one */
    assert_memory_equal(a->records, b->records, a->back * sizeof *a->records);
    assert_int_equal(one->last_stored, other->last_stored);
    assert_int_equal(one->commit_index, other->commit_index);
    assert_int_equal(one->configuration_committed_index, other->configuration_committed_index);
    assert_int_equal(one->configuration_uncommitted_index, other->configuration_uncommitted_index);
    assert_same_configuration(&one->configuration, &other->configuration);
    assert_same_configuration(&one->configuration_committed, &other->configuration_committed);
}

/* Compares both ways for a log that is known to be committed up to this index. */
static void compare(struct log *log, uint64_t committed_index)
{
    struct state committed = {.applied_index = committed_index};
    size_t count = (size_t)log_last_index(log);
    struct every every = {&committed, raft_calloc(count, sizeof *every.entries)};
    assert_non_null(every.entries);
    assert_int_equal(log_read(log, 1, count, take_entry, &every), CONCLAVE_OK);
    struct raft full;
    start_core(&full, &committed, 1, every.entries, count);

    struct log_scan log_scan;
    struct raft raft;
    log_scan_init(&log_scan);
    assert_int_equal(log_scan_load(&log_scan, log, &committed, VOTE_TERM), CONCLAVE_OK);
    assert_int_equal(log_scan.entry_count,
                     committed_index == 0 ? count : count - committed_index + 1);
    start_core(&raft, &committed, log_scan.first_index, log_scan.entries, log_scan.entry_count);
    assert_int_equal(log_scan_add_terms(&log_scan, &raft), CONCLAVE_OK);
    assert_same_core(&raft, &full);

    log_scan_close(&log_scan);
    for (size_t i = 0; i < count; i++) {
        raft_free(every.entries[i].batch);
    }
    raft_free(every.entries);
    raft_close(&raft, NULL);
    raft_close(&full, NULL);
}

/* xorshift64, Marsaglia 2003 */
static uint64_t draw(uint64_t *seed, uint64_t below)
{
    *seed ^= *seed << 13;
    *seed ^= *seed >> 7;
    *seed ^= *seed << 17;
    return *seed % below;
}

static void test_the_core_is_the_same_as_one_that_was_given_every_entry(void **state)
{
    (void)state;
    uint64_t seed = 88172645463325252u;
    for (unsigned round = 0; round < 60; round++) {
        struct log *log = open_log();
        uint64_t term = 1;
        /* The terms range from one for each entry to one for the whole log. */
        uint64_t stay = 1 + round % 6 * (round % 6) * 10;
        for (unsigned i = 0; i < 150; i++) {
            term += draw(&seed, stay) == 0 ? 1 + draw(&seed, 3) : 0;
            if (draw(&seed, 40) == 0) {
                append_configuration(log, term);
            } else {
                append_commands(log, term, 1);
            }
        }
        for (uint64_t committed = 0; committed <= log_last_index(log); committed += 1 + round % 7) {
            compare(log, committed);
        }
        log_close(log);
    }
}

/* --- Number of reads --- */

struct counting {
    struct log base;
    struct log_operations operations;
    struct log *log;
    unsigned heads;
};

static uint64_t counting_last_index(struct log *log)
{
    return log_last_index(((struct counting *)log)->log);
}

static enum conclave_code counting_read_header(struct log *log, uint64_t index, uint64_t *term,
                                               enum log_entry_type *type)
{
    struct counting *counting = (struct counting *)log;
    counting->heads++;
    return log_read_header(counting->log, index, term, type);
}

static unsigned heads_read(struct log *log, uint64_t committed_index)
{
    struct counting counting = {
        .operations = {.last_index = counting_last_index, .read_header = counting_read_header},
        .log = log};
    counting.base.operations = &counting.operations;
    struct state committed = {.applied_index = committed_index};
    struct log_scan log_scan;
    log_scan_init(&log_scan);
    assert_int_equal(log_scan_load(&log_scan, &counting.base, &committed, VOTE_TERM), CONCLAVE_OK);
    assert_int_equal(log_scan.entry_count, log_last_index(log) - committed_index + 1);
    log_scan_close(&log_scan);
    return counting.heads;
}

static void test_a_long_log_costs_a_few_heads_for_each_term(void **state)
{
    (void)state;
    struct log *log = open_log();
    append_commands(log, 1, 20000);
    append_commands(log, 4, 50000);
    append_commands(log, 5, 30000);
    /* The last 256 headers and the listed entries, at most 2 x 17 search steps for each of the two
     * terms that ended (2^17 > 100,000), and one read for the beginning of each term. */
    assert_in_range(heads_read(log, 99990), 256, 256 + 12 + 2 * 34 + 3);
    log_close(log);
}

/* --- Corrupt logs --- */

static enum conclave_code load(struct log *log, uint64_t committed_index, uint64_t committed_term)
{
    struct state committed = {.applied_index = committed_index, .applied_term = committed_term};
    struct log_scan log_scan;
    log_scan_init(&log_scan);
    enum conclave_code rv = log_scan_load(&log_scan, log, &committed, 5);
    log_scan_close(&log_scan);
    return rv;
}

static void test_damaged_heads_and_terms_that_fall_are_found(void **state)
{
    (void)state;
    struct log *log = open_log();
    append_commands(log, 3, 10);
    append_commands(log, 5, 10);
    assert_int_equal(load(log, 15, 5), CONCLAVE_OK);
    for (uint64_t index = 1; index <= 21; index++) {
        log_memory_corrupt_head(log, index, 70);
        assert_int_equal(load(log, 15, 5), CONCLAVE_CORRUPT);
        log_memory_corrupt_head(log, index, 70); /* flips the same bit back */
    }
    assert_int_equal(load(log, 15, 5), CONCLAVE_OK);
    append_commands(log, 4, 1); /* among the listed entries: term 4 after 5 */
    assert_int_equal(load(log, 15, 5), CONCLAVE_CORRUPT);
    /* before the listed entries: term 5 before 4 */
    assert_int_equal(load(log, 22, 4), CONCLAVE_CORRUPT);
    append_commands(log, 6, 1); /* later than the node's saved term */
    assert_int_equal(load(log, 23, 6), CONCLAVE_CORRUPT);
    log_close(log);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_the_core_is_the_same_as_one_that_was_given_every_entry),
        cmocka_unit_test(test_a_long_log_costs_a_few_heads_for_each_term),
        cmocka_unit_test(test_damaged_heads_and_terms_that_fall_are_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
