/* Creates the log of a restored cluster from a backup.
 *
 * The happy path is: write the entries of the former cluster, with their indexes, terms and times
 * -> append the command that founds the new cluster, in an entry and a term of its own -> save the
 * vote -> save the identity. The identity comes last, because a log without one is never started.
 * Every configuration is replaced by that of the new nodes, so the nodes of the former cluster have
 * no vote in the new one. All nodes that are restored from one backup with one command write the
 * same bytes.
 */
#include "node/consensus/restore.h"

#include "common/base/memory.h"
#include "common/base/state_version.h"
#include "common/codec/envelope.h"
#include "node/consensus/bootstrap.h"

#define FLUSH_ENTRIES 256u
#define FLUSH_BYTES   (4u * 1024u * 1024u)

struct replica_restore {
    struct log *log;
    struct random random;
    uint64_t node_id;
    struct genesis genesis;
    struct slice command; /* owned by the caller */
    struct raft_buffer configuration;
    uint64_t last_index, last_term, time_ms; /* of the last entry received */
    uint64_t stored;                         /* index of the last entry in the log */
    struct buffer data;                      /* data of the entries that are not written yet */
    struct log_entry waiting[FLUSH_ENTRIES];
    size_t offsets[FLUSH_ENTRIES];
    size_t count;
};

/* Checks the log and the genesis, and creates the configuration of the restored cluster. */
static enum conclave_code prepare(struct replica_restore *restore, struct codec_error *error)
{
    TRY(bootstrap_check(restore->log, restore->command, restore->node_id, &restore->genesis,
                        error));
    if (log_last_index(restore->log) > 0) {
        codec_error_set(error, "the log is not empty");
        return CONCLAVE_DUPLICATE_ID;
    }
    if (restore->genesis.former.count == 0) {
        codec_error_set(error, "the genesis is that of a new cluster: it restores nothing");
        return CONCLAVE_BAD_REQUEST;
    }
    return bootstrap_configuration(&restore->genesis, &restore->configuration);
}

enum conclave_code replica_restore_open(const struct replica_restore_config *config,
                                        struct replica_restore **restore, struct codec_error *error)
{
    ASSERT(config != NULL && config->log != NULL && restore != NULL && error != NULL);
    struct replica_restore *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *made = (struct replica_restore){.log = config->log,
                                     .random = *config->random,
                                     .node_id = config->node_id,
                                     .command = config->command};
    buffer_init(&made->data, 2u * FLUSH_BYTES);
    enum conclave_code rv = prepare(made, error);
    if (rv != CONCLAVE_OK) {
        replica_restore_close(made);
        return rv;
    }
    *restore = made;
    return CONCLAVE_OK;
}

void replica_restore_close(struct replica_restore *restore)
{
    if (restore == NULL) {
        return;
    }
    buffer_close(&restore->data);
    raft_free(restore->configuration.base);
    memory_free(restore);
}

const uint8_t *replica_restore_backup(const struct replica_restore *restore)
{
    ASSERT(restore != NULL);
    return restore->genesis.former.backup;
}

/* Writes the collected entries to the log. */
static enum conclave_code flush(struct replica_restore *restore)
{
    if (restore->count == 0) {
        return CONCLAVE_OK;
    }
    for (size_t i = 0; i < restore->count; i++) {
        struct log_entry *entry = &restore->waiting[i];
        if (entry->type == LOG_ENTRY_CONFIGURATION) {
            entry->data = slice_of(restore->configuration.base, restore->configuration.len);
        } else {
            entry->data = slice_of(restore->data.data + restore->offsets[i], entry->data.size);
        }
    }
    TRY(log_append(restore->log, restore->stored + 1, restore->waiting, restore->count));
    restore->stored += restore->count;
    restore->count = 0;
    buffer_clear(&restore->data);
    return CONCLAVE_OK;
}

static enum conclave_code check_entry(const struct replica_restore *restore,
                                      const struct replica_restore_entry *entry,
                                      struct codec_error *error)
{
    if (entry->with_internal_commands && STATE_VERSION_MAX < STATE_VERSION_3) {
        codec_error_set(
            error,
            "entry %llu needs state machine version %u, and this program knows at most %u: restore "
            "it with a newer conclaved",
            (unsigned long long)entry->index, STATE_VERSION_3, STATE_VERSION_MAX);
        return CONCLAVE_BAD_REQUEST;
    }
    if (entry->index != restore->last_index + 1) {
        codec_error_set(error, "entry %llu is missing: the next one is %llu",
                        (unsigned long long)restore->last_index + 1,
                        (unsigned long long)entry->index);
        return CONCLAVE_BAD_REQUEST;
    }
    if (entry->index > restore->genesis.former.index) {
        codec_error_set(error, "it goes beyond entry %llu, where the backup must end",
                        (unsigned long long)restore->genesis.former.index);
        return CONCLAVE_BAD_REQUEST;
    }
    bool first = entry->index == 1;
    if (entry->term < 1 || entry->term < restore->last_term ||
        (first && entry->type != REPLICA_RESTORE_CONFIGURATION)) {
        codec_error_set(error, "entry %llu is not in order: of term %llu after %llu",
                        (unsigned long long)entry->index, (unsigned long long)entry->term,
                        (unsigned long long)restore->last_term);
        return CONCLAVE_BAD_REQUEST;
    }
    return CONCLAVE_OK;
}

/* Adds an entry to those that are not written yet. */
static enum conclave_code add(struct replica_restore *restore, uint64_t term,
                              enum log_entry_type type, const struct replica_restore_entry *entry)
{
    size_t before = restore->data.size;
    if (type == LOG_ENTRY_COMMAND) {
        const struct batch_parts parts = {
            .version = entry->with_internal_commands ? BATCH_WITH_INTERNAL_COMMANDS : BATCH_FIRST,
            .time_ms = entry->time_ms,
            .closes = entry->closes,
            .close_count = entry->close_count,
            .commands = entry->commands,
            .command_count = entry->command_count,
            .internal_commands = entry->internal_commands,
            .internal_count = entry->internal_count,
        };
        batch_write_parts(&restore->data, &parts);
    }
    if (restore->data.status != CONCLAVE_OK) {
        return restore->data.status;
    }
    restore->offsets[restore->count] = before;
    restore->waiting[restore->count++] =
        (struct log_entry){term, type, slice_of(NULL, restore->data.size - before)};
    return restore->count == FLUSH_ENTRIES || restore->data.size >= FLUSH_BYTES ? flush(restore)
                                                                                : CONCLAVE_OK;
}

enum conclave_code replica_restore_entry(struct replica_restore *restore,
                                         const struct replica_restore_entry *entry,
                                         struct codec_error *error)
{
    static const enum log_entry_type types[] = {
        [REPLICA_RESTORE_BATCH] = LOG_ENTRY_COMMAND,
        [REPLICA_RESTORE_BARRIER] = LOG_ENTRY_BARRIER,
        [REPLICA_RESTORE_CONFIGURATION] = LOG_ENTRY_CONFIGURATION,
    };
    ASSERT(restore != NULL && entry != NULL && error != NULL);
    TRY(check_entry(restore, entry, error));
    restore->last_index = entry->index;
    restore->last_term = entry->term;
    restore->time_ms = entry->time_ms > restore->time_ms ? entry->time_ms : restore->time_ms;
    enum conclave_code rv = add(restore, entry->term, types[entry->type], entry);
    if (rv != CONCLAVE_OK) {
        codec_error_set(error, "the log could not be written: %s", conclave_code_text(rv));
    }
    return rv;
}

enum conclave_code replica_restore_finish(struct replica_restore *restore,
                                          struct codec_error *error)
{
    ASSERT(restore != NULL && error != NULL);
    if (restore->last_index != restore->genesis.former.index) {
        codec_error_set(error, "it ends with entry %llu, and goes up to %llu",
                        (unsigned long long)restore->last_index,
                        (unsigned long long)restore->genesis.former.index);
        return CONCLAVE_BAD_REQUEST;
    }
    /* Log time must not go back, even if the command was signed on a machine whose clock is
     * behind. */
    uint64_t time_ms = restore->genesis.created_ms > restore->time_ms ? restore->genesis.created_ms
                                                                      : restore->time_ms;
    uint64_t term = restore->last_term + 1;
    /* A recovery uses the later batch format, so that programs which do not know recoveries stop at
     * it. */
    const struct replica_restore_entry founding = {
        .time_ms = time_ms,
        .commands = &restore->command,
        .command_count = 1,
        .with_internal_commands = restore->genesis.former.recovered};
    enum conclave_code rv = add(restore, term, LOG_ENTRY_COMMAND, &founding);
    if (rv == CONCLAVE_OK) {
        rv = flush(restore);
    }
    if (rv == CONCLAVE_OK) {
        rv = log_save_vote(restore->log, (struct log_vote){.term = term});
    }
    if (rv != CONCLAVE_OK) {
        codec_error_set(error, "the log could not be written: %s", conclave_code_text(rv));
        return rv;
    }
    return bootstrap_identity(restore->log, restore->genesis.cluster_id, restore->node_id,
                              restore->genesis.former.index + 1, &restore->random, error);
}
