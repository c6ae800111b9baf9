/* The applied position of the state machine: one record in the key-value store, written in the same
 * transaction as the changes it describes. Its key starts with a zero byte, unlike all keys of the
 * state machine.
 */
#ifndef CONSENSUS_STATE_H
#define CONSENSUS_STATE_H

#include "node/consensus/raft/configuration.h"
#include "common/kv/kv.h"
#include "common/kv/kv_digest.h"

/* A voter, and the index of the configuration that gave it its vote. If the configurations since
 * then changed only addresses, `since_index` is that of the newest one, so that the leader still
 * checks whether the voter has received it (membership.c). */
struct state_voter {
    uint64_t node_id;
    uint64_t since_index;
};

struct state {
    uint64_t applied_index; /* 0: nothing was applied */
    uint64_t applied_term;
    uint8_t digest[KV_DIGEST_BYTES];
    uint64_t configuration_index; /* index of the last configuration applied; 0: none */
    size_t configuration_size;
    uint8_t configuration[CONFIGURATION_BYTES_MAX];
    uint32_t voter_count; /* number of voters in that configuration */
    struct state_voter voters[LIMIT_NODES];
};

/* Replaces the committed configuration by the one at `index`. Returns CORRUPT if the bytes are not
 * a configuration, or NO_MEMORY. */
enum conclave_code state_configure(struct state *state, uint64_t index, struct slice bytes)
    MUST_USE;

/* Loads the record. Sets `state` to zeros if there is none. Returns CORRUPT if the record is
 * invalid, or store errors. */
enum conclave_code state_load(struct kv_transaction *transaction, struct state *state) MUST_USE;

enum conclave_code state_save(struct kv_transaction *transaction, const struct state *state)
    MUST_USE;

#endif
