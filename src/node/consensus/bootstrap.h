/* Shared parts of creating a log, from a genesis (bootstrap.c) or from a backup (restore.c). */
#ifndef CONSENSUS_BOOTSTRAP_H
#define CONSENSUS_BOOTSTRAP_H

#include <raft.h>

#include "common/auth/genesis.h"
#include "common/base/clock.h"
#include "node/log/log.h"

/* Decodes the command that founds a cluster, and checks that it names this node and that the log
 * belongs to no cluster yet. Returns BAD_REQUEST, BAD_SIGNATURE or DUPLICATE_ID, each with `error`
 * set; NO_MEMORY; log errors. */
enum conclave_code bootstrap_check(struct log *log, struct slice command, uint64_t node_id,
                                   struct genesis *genesis, struct codec_error *error) MUST_USE;

/* Encodes a configuration in which all nodes of the genesis vote. The caller frees it with
 * raft_free. Returns NO_MEMORY. */
enum conclave_code bootstrap_configuration(const struct genesis *genesis,
                                           struct raft_buffer *buffer) MUST_USE;

/* Saves a new identity. `founded_index` is that of replica_identity. Returns log errors, with
 * `error` set. */
enum conclave_code bootstrap_identity(struct log *log, const uint8_t cluster_id[16],
                                      uint64_t node_id, uint64_t founded_index,
                                      const struct random *random, struct codec_error *error)
    MUST_USE;

#endif
