/* Internal commands ("notices" in the protocol): facts that the leader writes into the log without
 * a member's signature, such as the loss of a node's log.
 *
 * Batches of version 2 contain them, each packed as [type, ...]. docs/reference/PROTOCOL.md,
 * "Batches", has the fields of each type. They are applied after the polls that the batch closes,
 * and before its commands.
 *
 * The leader may be wrong or late. So every node checks an internal command against the state at
 * its place in the log. If the command is invalid or outdated there, it has no effect and is
 * counted as ignored. If the state machine version in force does not have its type, the batch is
 * corrupt.
 */
#ifndef GOVERNANCE_INTERNAL_COMMAND_H
#define GOVERNANCE_INTERNAL_COMMAND_H

#include "governance/state/context.h"

/* Applies the internal command with this index in the batch. Returns only failures
 * (store_failed). */
enum conclave_code internal_apply(struct machine_context *context, const struct batch *batch,
                                  uint32_t number) MUST_USE;

#endif
