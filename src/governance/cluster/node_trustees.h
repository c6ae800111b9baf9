/* The trustees that run beside the nodes.
 *
 * A node announces the key of its host's trustee, and the state machine adds that trustee. Its
 * operator is the member who admitted the node. While the setting `trustees` is ["nodes"], these
 * trustees are named for later polls. If fewer than LIMIT_TRUSTEES_LEAST present nodes have one,
 * the named list stays, so that rules with hidden votes keep working while a node is replaced,
 * and no removal weakens their secrecy.
 *
 * From STATE_VERSION_6 on, a small cluster has hidden polls too: a list of one or two follows the
 * nodes, and an empty list does so while the cluster has one or two nodes. A larger cluster still
 * waits for three trustees. */
#ifndef GOVERNANCE_NODE_TRUSTEES_H
#define GOVERNANCE_NODE_TRUSTEES_H

#include "governance/trustee/trustee.h"

/* Call this after a node has changed. Adds its trustee if that is new, and follows the nodes. Never
 * refuses, because an announcement may also have a new address. So a node has no trustee if its id
 * is taken, if the node has added LIMIT_NODE_TRUSTEES, or if the cluster has no room for a member.
 */
enum conclave_code node_trustees_update(struct machine_context *context, uint64_t node_id) MUST_USE;

/* Names the trustees of the present nodes, if the setting asks for that and they are enough. */
enum conclave_code node_trustees_follow(struct machine_context *context) MUST_USE;

/* Call this before a restore replaces the nodes. A list that follows them stays, because its
 * trustees may come back. But the new nodes' trustees replace it as if it were empty. */
enum conclave_code node_trustees_forget(struct machine_context *context) MUST_USE;

/* Applies the setting `trustees`, as trustees_parse has read it. */
enum conclave_code trustees_set(struct machine_context *context, const struct trustee_list *list)
    MUST_USE;

/* Lists the trustees of the present nodes, each once. `node_ids` gets the node of each. */
enum conclave_code node_trustees_list(struct kv_transaction *transaction, struct trustee_list *list,
                                      uint64_t node_ids[LIMIT_TRUSTEES]) MUST_USE;

#endif
