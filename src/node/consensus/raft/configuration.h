/* Encodes, decodes and searches Raft configurations.
 *
 * The library's decoder trusts its input, so configuration_valid must check the bytes first.
 */
#ifndef CONSENSUS_CONFIGURATION_H
#define CONSENSUS_CONFIGURATION_H

#include <conclave/codes.h>
#include <conclave/limits.h>
#include <raft.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

/* Largest size of an encoded configuration: version, count, and for each server its id, address
 * with a NUL, and role, padded to 8 bytes. */
#define CONFIGURATION_BYTES_MAX (16u + LIMIT_NODES * (8u + LIMIT_ADDRESS_BYTES + 1u + 1u))

/* Returns true if the bytes are a valid configuration: version 1, 1 to LIMIT_NODES servers,
 * distinct ids other than 0, distinct addresses of 1 to LIMIT_ADDRESS_BYTES, and known roles. */
bool configuration_valid(struct slice bytes) MUST_USE;

/* Decodes untrusted bytes. Returns CORRUPT or NO_MEMORY. The caller frees the result with
 * raft_configuration_close. */
enum conclave_code configuration_decode(struct slice bytes,
                                        struct raft_configuration *configuration) MUST_USE;

/* Copies a configuration. Returns NO_MEMORY. The caller frees the copy with
 * raft_configuration_close. */
enum conclave_code configuration_copy(const struct raft_configuration *configuration,
                                      struct raft_configuration *copy) MUST_USE;

/* Returns the server with this id, or NULL. */
const struct raft_server *configuration_find(const struct raft_configuration *configuration,
                                             uint64_t node_id);

/* Return the number of voters, and whether a node is one of them. */
unsigned configuration_voters(const struct raft_configuration *configuration);
bool configuration_is_voter(const struct raft_configuration *configuration, uint64_t node_id);

/* Sets `sole` to whether this node is the only voter of an encoded configuration. Returns the
 * errors of configuration_decode. */
enum conclave_code configuration_is_sole_voter(struct slice bytes, uint64_t node_id, bool *sole)
    MUST_USE;

/* Replaces the core's configuration for a single step, where the core would act otherwise than Raft
 * requires. The temporary configuration differs from the real one only in this node's role. The
 * step must not change the configuration: it must be neither an append nor the submission of a
 * configuration. */
struct configuration_loan {
    /* the real configuration, which configuration_end_loan restores */
    struct raft_configuration own;
    struct raft_server servers[LIMIT_NODES + 1];
};

/* Makes this node a voter for one step. The core votes and stands for election only if its latest
 * configuration gives it a vote, but Raft requires it in other cases too (Ongaro, sections 4.1 and
 * 4.2.2). */
void configuration_lend_vote(struct raft *raft, struct configuration_loan *loan);

/* Hides this node for one step. A leader without a vote would otherwise count itself when the core
 * checks whether it still reaches a majority (sections 4.2.2 and 6.2). */
void configuration_hide_self(struct raft *raft, struct configuration_loan *loan);

void configuration_end_loan(struct raft *raft, const struct configuration_loan *loan);

#endif
