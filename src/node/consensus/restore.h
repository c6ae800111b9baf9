/* Creates a node of a restored cluster: its log is built from a backup and the command that founds
 * the cluster (common/auth/genesis.h). docs/reference/RECORD.md, "Restoring". */
#ifndef CONSENSUS_RESTORE_H
#define CONSENSUS_RESTORE_H

#include "common/base/clock.h"
#include "common/codec/envelope.h"
#include "node/log/log.h"

struct replica_restore;

struct replica_restore_config {
    struct log *log;      /* must be empty */
    struct slice command; /* cluster.restore, [envelope, signature]; must outlive the restore */
    uint64_t node_id;     /* one of the nodes in the command */
    const struct random *random;
};

enum replica_restore_type {
    REPLICA_RESTORE_BATCH,
    REPLICA_RESTORE_BARRIER,
    REPLICA_RESTORE_CONFIGURATION
};

/* An entry of the former cluster. */
struct replica_restore_entry {
    uint64_t index, term;
    enum replica_restore_type type;
    uint64_t time_ms;
    const struct slice *closes;
    uint32_t close_count;
    const struct slice *commands;
    uint32_t command_count;
    bool with_internal_commands; /* batch format 2, which can have internal commands */
    const struct slice *internal_commands;
    uint32_t internal_count;
};

/* Begins a restore. Returns BAD_REQUEST, BAD_SIGNATURE (of the command) or DUPLICATE_ID (the log is
 * not empty), each with `error` set; NO_MEMORY; log errors. */
enum conclave_code replica_restore_open(const struct replica_restore_config *config,
                                        struct replica_restore **restore, struct codec_error *error)
    MUST_USE;

/* Returns the SHA-256 of the backup that the command names. */
const uint8_t *replica_restore_backup(const struct replica_restore *restore);

/* Adds an entry. The caller passes all entries in order, from 1 to the last one that the command
 * names. Returns BAD_REQUEST, NO_MEMORY or log errors. */
enum conclave_code replica_restore_entry(struct replica_restore *restore,
                                         const struct replica_restore_entry *entry,
                                         struct codec_error *error) MUST_USE;

/* Completes the restore after the last entry. Only now does the log belong to a node. Returns
 * BAD_REQUEST if entries are missing, or log errors. */
enum conclave_code replica_restore_finish(struct replica_restore *restore,
                                          struct codec_error *error) MUST_USE;

void replica_restore_close(struct replica_restore *restore);

#endif
