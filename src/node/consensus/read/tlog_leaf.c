/* Recomputes leaves from the log. */
#include "common/base/logger.h"
#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "node/consensus/read/entry_read.h"
#include "node/consensus/read/tlog.h"
#include "governance/machine.h"

struct reading {
    struct replica *replica;
    struct kv_transaction *transaction;
    struct tree_entry entry;
    uint32_t offset; /* position of the first wanted leaf in the entry */
    uint32_t count;
    tlog_on_leaf on_leaf;
    void *context;
    enum conclave_code *codes; /* room for LIMIT_BATCH_COMMANDS codes */
    struct buffer leaf;
};

static enum conclave_code write_command_leaf(struct reading *reading, struct slice command,
                                             uint32_t position)
{
    const struct tree_entry *entry = &reading->entry;
    uint8_t digest[LEAF_DIGEST_BYTES];
    uint8_t kind = entry->kinds.data[position];
    if (kind != LEAF_COMMAND && kind != LEAF_COPY) {
        return CONCLAVE_CORRUPT;
    }
    struct leaf leaf = {
        .kind = (enum leaf_kind)kind,
        .index = entry->index,
        .position = position,
        .time_ms = entry->time_ms,
        .code = slice_of_text(conclave_code_name(reading->codes[position])),
        .reply =
            slice_of(entry->replies.data + (size_t)position * LEAF_DIGEST_BYTES, LEAF_DIGEST_BYTES),
    };
    TRY(leaf_bind(command, digest, &leaf.signature));
    leaf.envelope = slice_of(digest, sizeof digest);
    leaf_write(&reading->leaf, &leaf);
    return CONCLAVE_OK;
}

/* Checks the recomputed leaf against its hash in the tree. */
static enum conclave_code check_hash(const struct reading *reading, uint64_t number)
{
    struct merkle_reader reader = tree_reader(reading->transaction);
    struct merkle_hash written;
    struct merkle_hash stored;
    merkle_hash_leaf(buffer_slice(&reading->leaf), &written);
    TRY(reader.read(reader.context, 0, number, &stored));
    if (!merkle_hash_equal(&written, &stored)) {
        LOG_ERROR("a log entry does not match its leaf in the Merkle tree",
                  FIELD_U64("index", reading->entry.index), FIELD_U64("leaf", number));
        return CONCLAVE_CORRUPT;
    }
    return CONCLAVE_OK;
}

static enum conclave_code pass_leaf(struct reading *reading, const struct batch *batch,
                                    uint32_t offset)
{
    const struct tree_entry *entry = &reading->entry;
    struct tlog_leaf leaf = {.number = entry->first + offset, .index = entry->index};
    buffer_clear(&reading->leaf);
    if (entry->closing && offset == 0) {
        leaf_write_closing(&reading->leaf, entry->index, entry->time_ms, batch->closes,
                           batch->close_count);
    } else if (offset < entry->lead_count) {
        leaf_write_internal_commands(&reading->leaf, entry->index, entry->time_ms,
                                     batch->internal_commands, batch->internal_count);
    } else {
        leaf.position = offset - entry->lead_count;
        TRY(codec_get_bytes(&batch->commands[leaf.position], &leaf.command));
        TRY(write_command_leaf(reading, leaf.command, leaf.position));
    }
    TRY(reading->leaf.status);
    TRY(check_hash(reading, leaf.number));
    leaf.bytes = buffer_slice(&reading->leaf);
    return reading->on_leaf(reading->context, &leaf);
}

static enum conclave_code pass_batch(struct reading *reading, const struct batch *batch)
{
    const struct tree_entry *entry = &reading->entry;
    uint32_t count = 0;
    enum conclave_code rv = machine_codes(reading->transaction, entry->index, reading->codes,
                                          LIMIT_BATCH_COMMANDS, &count);
    if (rv == CONCLAVE_NOT_FOUND && entry->command_count == 0) {
        rv = CONCLAVE_OK;
    }
    if (rv != CONCLAVE_OK) {
        return rv == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : rv;
    }
    if (count != entry->command_count || batch->command_count != entry->command_count ||
        (batch->close_count > 0) != entry->closing ||
        (batch->internal_count > 0) != entry->internal_commands) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; rv == CONCLAVE_OK && i < reading->count; i++) {
        rv = pass_leaf(reading, batch, reading->offset + i);
    }
    return rv;
}

static enum conclave_code read_entry(void *context, uint64_t index, const struct log_entry *entry)
{
    (void)index;
    struct reading *reading = context;
    struct batch batch;
    if (entry->type != LOG_ENTRY_COMMAND) {
        return CONCLAVE_CORRUPT;
    }
    enum conclave_code rv = batch_decode(&batch, entry->data);
    if (rv != CONCLAVE_OK) {
        return rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_CORRUPT;
    }
    rv = pass_batch(reading, &batch);
    batch_close(&batch);
    return rv;
}

enum conclave_code tlog_read_leaves(struct replica *replica, struct kv_transaction *transaction,
                                    uint64_t number, uint64_t limit, tlog_on_leaf on_leaf,
                                    void *context, uint64_t *count)
{
    ASSERT(on_leaf != NULL && count != NULL && limit > 0);
    struct reading reading = {
        .replica = replica, .transaction = transaction, .on_leaf = on_leaf, .context = context};
    *count = 0;
    TRY(tree_entry_of_leaf(transaction, number, &reading.entry));
    uint64_t index = reading.entry.index;
    reading.offset = (uint32_t)(number - reading.entry.first);
    reading.count = reading.entry.leaf_count - reading.offset;
    if (limit < reading.count) {
        reading.count = (uint32_t)limit;
    }
    *count = reading.count;
    reading.codes = memory_allocate(LIMIT_BATCH_COMMANDS * sizeof *reading.codes);
    if (reading.codes == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    buffer_init(&reading.leaf, LEAF_BYTES_MAX);
    enum conclave_code rv = entry_read(replica, transaction, index, index, read_entry, &reading);
    rv = rv == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : rv;
    replica->archived_index = rv == CONCLAVE_ARCHIVED ? index : replica->archived_index;
    buffer_close(&reading.leaf);
    memory_free(reading.codes);
    return rv;
}
