/* Reads entry headers and configurations. See the header. */
#include "node/consensus/raft/log_scan.h"

#include "common/base/logger.h"

/* Number of entry headers that are checked before the first entry given to the core. Damage is best
 * found before the node takes part in the cluster. The scrub checks the older entries. */
#define HEADS_CHECKED 256u

void log_scan_init(struct log_scan *log_scan)
{
    *log_scan = (struct log_scan){.first_index = 1};
    buffer_init(&log_scan->configurations, SIZE_MAX);
    buffer_init(&log_scan->terms, SIZE_MAX);
}

void log_scan_close(struct log_scan *log_scan)
{
    buffer_close(&log_scan->configurations);
    buffer_close(&log_scan->terms);
    raft_free(log_scan->batch);
    raft_free(log_scan->entries);
}

static enum conclave_code read_head(struct log *log, uint64_t index, uint64_t *term,
                                    enum log_entry_type *type)
{
    enum conclave_code rv = log_read_header(log, index, term, type);
    return rv == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : rv;
}

static enum conclave_code refuse_order(uint64_t index, uint64_t term, uint64_t expected_term)
{
    LOG_ERROR("the log is not in order", FIELD_U64("index", index), FIELD_U64("term", term),
              FIELD_U64("expected_term", expected_term));
    return CONCLAVE_CORRUPT;
}

/* --- Entries --- */

static enum conclave_code load_configuration(void *context, uint64_t index,
                                             const struct log_entry *entry)
{
    struct log_scan *log_scan = context;
    if (!configuration_valid(entry->data)) {
        return CONCLAVE_CORRUPT;
    }
    struct raft_entry *target = &log_scan->entries[index - log_scan->first_index];
    /* The buffer may move, so store the offset now, and the address when all configurations are
     * read. */
    target->buf.base = (void *)(uintptr_t)log_scan->configurations.size;
    target->buf.len = entry->data.size;
    buffer_append(&log_scan->configurations, entry->data.data, entry->data.size);
    return log_scan->configurations.status;
}

static enum conclave_code load_heads(struct log_scan *log_scan, struct log *log, uint64_t vote_term)
{
    uint64_t previous_term = 1;
    for (size_t i = 0; i < log_scan->entry_count; i++) {
        uint64_t index = log_scan->first_index + i;
        uint64_t term;
        enum log_entry_type type;
        enum conclave_code rv = read_head(log, index, &term, &type);
        if (rv != CONCLAVE_OK) {
            return rv;
        }
        if (term < previous_term || term > vote_term) {
            return refuse_order(index, term, term > vote_term ? vote_term : previous_term);
        }
        if (index == 1 && type != LOG_ENTRY_CONFIGURATION) {
            return CONCLAVE_CORRUPT;
        }
        previous_term = term;
        log_scan->entries[i] =
            (struct raft_entry){.term = term, .type = (enum raft_entry_type)type};
        if (type == LOG_ENTRY_CONFIGURATION) {
            rv = log_read(log, index, index, load_configuration, log_scan);
            if (rv != CONCLAVE_OK) {
                return rv;
            }
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code load_entries(struct log_scan *log_scan, struct log *log,
                                       uint64_t vote_term)
{
    log_scan->entries = raft_calloc(log_scan->entry_count, sizeof *log_scan->entries);
    if (log_scan->entries == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    TRY(load_heads(log_scan, log, vote_term));
    uint8_t *block = raft_malloc(log_scan->configurations.size + 1);
    if (block == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    if (log_scan->configurations.size > 0) {
        memcpy(block, log_scan->configurations.data, log_scan->configurations.size);
    }
    for (size_t i = 0; i < log_scan->entry_count; i++) {
        struct raft_entry *entry = &log_scan->entries[i];
        entry->buf.base = block + (uintptr_t)entry->buf.base;
        entry->batch = block;
        if (entry->type == RAFT_CHANGE) {
            log_scan->configuration = slice_of(entry->buf.base, entry->buf.len);
        }
    }
    log_scan->batch = block;
    return CONCLAVE_OK;
}

/* --- Earlier terms --- */

/* Advances `last_index` from any entry of the term to the term's last entry; `later_index` is an
 * entry of a later term. The search doubles its step, then halves it: even with many short terms it
 * costs little more than reading every header. */
static enum conclave_code find_end(struct log *log, struct log_scan_term *term,
                                   uint64_t later_index)
{
    uint64_t step = 1;
    while (later_index - term->last_index > 1) {
        uint64_t left = later_index - term->last_index;
        uint64_t index = term->last_index + (step < left ? step : left / 2);
        uint64_t found;
        enum log_entry_type type;
        enum conclave_code rv = read_head(log, index, &found, &type);
        if (rv != CONCLAVE_OK) {
            return rv;
        }
        if (found < term->term) {
            return refuse_order(index, found, term->term);
        }
        if (found == term->term) {
            term->last_index = index;
            step *= 2;
        } else {
            later_index = index;
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code find_terms(struct log_scan *log_scan, struct log *log, uint64_t next_term)
{
    struct log_scan_term term = {.last_index = 1};
    for (; term.last_index < log_scan->first_index; term.last_index++) {
        enum log_entry_type type;
        TRY(read_head(log, term.last_index, &term.term, &type));
        if (term.term == next_term) {
            break;
        }
        if (term.term > next_term) {
            return refuse_order(term.last_index, term.term, next_term);
        }
        TRY(find_end(log, &term, log_scan->first_index));
        buffer_append(&log_scan->terms, &term, sizeof term);
    }
    return log_scan->terms.status;
}

static enum conclave_code check_heads(struct log *log, uint64_t end_index)
{
    uint64_t first_index = end_index > HEADS_CHECKED ? end_index - HEADS_CHECKED : 1;
    for (uint64_t index = first_index; index < end_index; index++) {
        uint64_t term;
        enum log_entry_type type;
        TRY(read_head(log, index, &term, &type));
    }
    return CONCLAVE_OK;
}

enum conclave_code log_scan_load(struct log_scan *log_scan, struct log *log,
                                 const struct state *committed, uint64_t vote_term)
{
    uint64_t last_index = log_last_index(log);
    ASSERT(last_index >= 1 && committed->applied_index <= last_index);
    log_scan->first_index = committed->applied_index > 0 ? committed->applied_index : 1;
    log_scan->entry_count = (size_t)(last_index - log_scan->first_index + 1);
    log_scan->configuration = slice_of(committed->configuration, committed->configuration_size);
    TRY(check_heads(log, log_scan->first_index));
    TRY(load_entries(log_scan, log, vote_term));
    return find_terms(log_scan, log, log_scan->entries[0].term);
}

enum conclave_code log_scan_add_terms(const struct log_scan *log_scan, struct raft *raft)
{
    struct raft_trail *trail = &raft->trail;
    const struct log_scan_term *terms = (const void *)log_scan->terms.data;
    unsigned count = (unsigned)(log_scan->terms.size / sizeof *terms);
    if (log_scan->entry_count == 0) {
        return CONCLAVE_OK;
    }
    /* The core has compacted nothing yet. */
    ASSERT(trail->offset == log_scan->first_index - 1 && trail->front == 0 && trail->back > 0);
    void *records = raft_malloc((count + trail->size) * sizeof *trail->records);
    if (records == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    void *old = trail->records;
    trail->records = records;
    for (unsigned i = 0; i < count; i++) {
        trail->records[i].index = terms[i].last_index;
        trail->records[i].term = terms[i].term;
    }
    memcpy(trail->records + count, old, trail->back * sizeof *trail->records);
    raft_free(old);
    trail->size += count;
    trail->back += count;
    trail->offset = 0;
    return CONCLAVE_OK;
}
