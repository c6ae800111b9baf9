/* See command_reader.h. */
#include "node/consensus/read/command_reader.h"

void command_reader_open(struct command_reader *reader, struct replica *replica)
{
    ASSERT(reader != NULL && replica != NULL);
    *reader = (struct command_reader){.replica = replica};
    buffer_init(&reader->copy, LIMIT_PEER_FRAME_BYTES);
}

static void drop_entry(struct command_reader *reader)
{
    if (reader->index != 0) {
        batch_close(&reader->batch);
        reader->index = 0;
    }
    if (reader->cached != NULL) {
        cache_entry_release(reader->cached);
        reader->cached = NULL;
    }
}

void command_reader_close(struct command_reader *reader)
{
    ASSERT(reader != NULL);
    drop_entry(reader);
    buffer_close(&reader->copy);
}

static enum conclave_code copy_entry(void *context, uint64_t index, const struct log_entry *entry)
{
    (void)index;
    struct buffer *copy = context;
    if (entry->type != LOG_ENTRY_COMMAND) {
        return CONCLAVE_NOT_FOUND;
    }
    buffer_append(copy, entry->data.data, entry->data.size);
    return copy->status;
}

/* Finds the bytes of the entry at `index`. They stay valid until drop_entry. */
static enum conclave_code find_entry(struct command_reader *reader, uint64_t index,
                                     struct slice *bytes)
{
    struct replica *replica = reader->replica;
    struct cache_entry *cached = cache_get(&replica->cache, index);
    if (cached != NULL) {
        reader->cached = cache_entry_retain(cached);
        *bytes = cache_entry_view(cached).data;
        return cached->type == LOG_ENTRY_COMMAND ? CONCLAVE_OK : CONCLAVE_NOT_FOUND;
    }
    buffer_clear(&reader->copy);
    enum conclave_code rv = log_read(replica->config.log, index, index, copy_entry, &reader->copy);
    replica->archived_index = rv == CONCLAVE_ARCHIVED ? index : replica->archived_index;
    replica->halt.log_damaged |= rv == CONCLAVE_CORRUPT;
    *bytes = buffer_slice(&reader->copy);
    return rv;
}

static enum conclave_code load_entry(struct command_reader *reader, uint64_t index)
{
    struct slice bytes;
    drop_entry(reader);
    TRY(find_entry(reader, index, &bytes));
    enum conclave_code rv = batch_decode(&reader->batch, bytes);
    if (rv != CONCLAVE_OK) {
        return rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_CORRUPT;
    }
    reader->index = index;
    return CONCLAVE_OK;
}

enum conclave_code command_reader_read(void *context, uint64_t index, uint32_t position,
                                       struct buffer *command)
{
    struct command_reader *reader = context;
    struct slice bytes;
    if (index == 0 || index > reader->replica->state.applied_index) {
        return CONCLAVE_NOT_FOUND;
    }
    if (reader->index != index) {
        TRY(load_entry(reader, index));
    }
    if (position >= reader->batch.command_count) {
        return CONCLAVE_NOT_FOUND;
    }
    if (codec_get_bytes(&reader->batch.commands[position], &bytes) != CONCLAVE_OK) {
        return CONCLAVE_CORRUPT;
    }
    buffer_append(command, bytes.data, bytes.size);
    return command->status;
}
