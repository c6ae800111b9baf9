/* The internal command which reports that a node lost its log
 * (node/consensus/membership/lost_log.h): [1, node id, SHA-256 of a token: bin 32].
 *
 * The node may then return with an empty disk, if it presents this token. Its wanted role stays the
 * same.
 */
#ifndef GOVERNANCE_NODE_LOST_H
#define GOVERNANCE_NODE_LOST_H

#include "common/base/buffer.h"
#include "governance/cluster/node.h"

#define NODE_LOST_INTERNAL_TYPE 1u

/* Appends the packed internal command. */
void node_lost_write(struct buffer *buffer, uint64_t node_id,
                     const uint8_t token_hash[NODE_TOKEN_BYTES]);

/* Refuses an unknown or removed node, and a token that is already known. */
enum conclave_code node_lost_apply(struct machine_context *context,
                                   const struct internal_command *internal_command) MUST_USE;

#endif
