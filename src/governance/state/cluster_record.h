/* The records that say which cluster this is, and from which ones it was restored.
 * governance/cluster has the commands that write them. */
#ifndef GOVERNANCE_CLUSTER_RECORD_H
#define GOVERNANCE_CLUSTER_RECORD_H

#include "common/auth/genesis.h"
#include "governance/state/context.h"

enum cluster_reads {
    CLUSTER_READS_PUBLIC = 1,
    CLUSTER_READS_MEMBERS = 2
};

struct cluster_record {
    uint8_t id[ENVELOPE_CLUSTER_BYTES];
    struct slice name;
    struct slice chair; /* the member who founded or restored the cluster */
    struct slice nodes; /* packed array of [id, peer address, client address, key] */
    uint64_t created_ms;
    enum cluster_reads reads;
};

/* The origin of a restored cluster. */
struct restore_record {
    uint64_t index; /* log index of the latest cluster.restore */
    uint32_t count;
    uint8_t clusters[GENESIS_FORMER_MAX][ENVELOPE_CLUSTER_BYTES]; /* earlier ids, oldest first */
    /* The backup's last entries came from a single node, and a majority may never have had them.
     * The next three fields are then set (common/auth/genesis.h). */
    bool recovered;
    uint64_t recovered_node, decided_index, signed_leaves;
};

/* Loads the record of the cluster. Returns NOT_FOUND before genesis. The slices point into the
 * store. */
enum conclave_code cluster_load(struct kv_transaction *transaction, struct cluster_record *cluster)
    MUST_USE;

/* Writes the record of the cluster. The slices of `cluster` must not point into the store. */
enum conclave_code cluster_save(struct machine_context *context,
                                const struct cluster_record *cluster) MUST_USE;

/* Returns NOT_FOUND if the cluster began with a genesis, or CORRUPT. */
enum conclave_code restore_load(struct kv_transaction *transaction, struct restore_record *record)
    MUST_USE;
enum conclave_code restore_save(struct machine_context *context,
                                const struct genesis_former *former) MUST_USE;

#endif
