/* The stored data of a node: its directory, log, identity, genesis and state. */
#ifndef DAEMON_STORAGE_H
#define DAEMON_STORAGE_H

#include "common/auth/join.h"
#include "node/consensus/replica.h"
#include "node/daemon/applied_file.h"
#include "node/daemon/config.h"
#include "node/daemon/data_dir.h"
#include "node/daemon/genesis_file.h"
#include "node/daemon/node_file.h"

struct storage {
    struct data_dir data_dir;
    struct log *log;
    struct kv *kv;         /* the state; only for the event loop (common/kv/kv_buffered.h) */
    struct kv *durable_kv; /* its part on disk, which any thread may read */
    struct applied_file applied_file;
    struct replica_identity identity;
    struct genesis_file genesis; /* lists no nodes if this node has joined and its log is empty */
    bool joined;                 /* the node joined with `ticket` */
    struct join_ticket ticket;
    struct node_file node_file; /* what the node knows about itself without its log */
    bool node_file_known;
};

/* Opens the data directory and the log, and counts a start (replica_count_start). With
 * config->bootstrap, initialises an empty directory for a node of a new cluster. A directory with
 * the same genesis is used unchanged. With config->join, initialises an empty directory for a node
 * that joins.
 *
 * Errors, with `error` set for users: CONFIG (no data and no bootstrap, a second bootstrap, or the
 * data of another cluster or node), BUSY (in use), IO, CORRUPT, DISK_FULL, NO_MEMORY. After CORRUPT
 * with a lost log in storage->node_file, call lost_log_wait and then this function again. */
enum conclave_code storage_open(const struct config *config, struct storage *storage,
                                struct settings_error *error) MUST_USE;

/* Opens the state. The log must be open. Errors are those of storage_open, and close everything. */
enum conclave_code storage_open_state(struct storage *storage, struct settings_error *error)
    MUST_USE;

/* Stores the state in the background. Call it in each iteration of the event loop, before data is
 * sent. Errors are final. */
enum conclave_code storage_run(struct storage *storage, struct replica_position applied,
                               uint64_t now_ms) MUST_USE;

/* Call this after a read of log or state returned CORRUPT. The storage must be open. If the log is
 * damaged beyond repair, records durably that it is lost, and returns CORRUPT. Otherwise the next
 * opening rebuilds the state, and the result is OK. Returns other errors, with `error` set, if one
 * of these steps fails. */
enum conclave_code storage_diagnose_damage(struct storage *storage, const char *data_dir,
                                           struct settings_error *error) MUST_USE;

/* Stores the current nodes of the cluster in the file `seat`. */
enum conclave_code storage_set_nodes(struct storage *storage, const char *data_dir,
                                     const struct join_node *nodes, unsigned count,
                                     struct settings_error *error) MUST_USE;

/* Deletes a log that was never used, and opens an empty one. Errors are those of the log. */
enum conclave_code storage_start_log_over(struct storage *storage) MUST_USE;

/* Closes everything after a failure. */
void storage_close(struct storage *storage);

/* Flushes the state, and closes everything, also after IO or DISK_FULL. */
enum conclave_code storage_close_clean(struct storage *storage) MUST_USE;

#endif
