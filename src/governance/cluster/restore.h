/* cluster.restore continues the log of a former cluster as a new cluster. It is the entry after the
 * last one of a backup. All earlier entries stay as they were. Clients cannot submit it. */
#ifndef GOVERNANCE_RESTORE_H
#define GOVERNANCE_RESTORE_H

#include "common/auth/genesis.h"
#include "governance/state/context.h"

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

/* Returns NOT_FOUND if the cluster began with a genesis, or CORRUPT. */
enum conclave_code restore_load(struct kv_transaction *transaction, struct restore_record *record)
    MUST_USE;

/* Applies cluster.restore. `bytes` is the whole command, [envelope, signature].
 *
 * The cluster gets a new id and new nodes. Members, policies, proposals, polls, ballots, decisions
 * and replies stay. Sets `command->author` to the author's member number.
 *
 * Refuses a command that does not fit the state with BAD_VALUE, and others with UNKNOWN_AUTHOR,
 * NOT_CHAIR, KEY_REVOKED or an error of genesis_decode. */
enum conclave_code restore_apply(struct machine_context *context, struct command *command,
                                 struct slice bytes) MUST_USE;

#endif
