/* The signer set: the nodes whose signatures make a checkpoint final (docs/reference/RECORD.md,
 * "Signers"). From STATE_VERSION_4 on it follows the voters. Under earlier versions, it is always
 * the nodes of genesis.
 *
 * The happy path: a node that joined after genesis sends its key to the leader, and an internal
 * command stores the key. The wanted set is the wanted voters whose keys are known. If it differs
 * from the set in force, nodes of the set in force sign it, and an internal command with their
 * signatures puts it in force (node/consensus/checkpoint/signer_set.h).
 *
 * The failure mode: a majority of the set in force is lost and cannot sign. Then a chair's command
 * puts the wanted set in force.
 */
#ifndef GOVERNANCE_SIGNERS_H
#define GOVERNANCE_SIGNERS_H

#include "common/auth/signers.h"
#include "governance/cluster/node.h"

#define SIGNERS_KEY_INTERNAL_TYPE 3u /* [3, node id, key: bin 32, proof: bin 64] */

/* Loads the set in force. Returns NOT_FOUND before genesis, CORRUPT or NO_MEMORY. */
enum conclave_code signers_load(struct kv_transaction *transaction, struct signer_set *set)
    MUST_USE;

/* Loads only the number of the set in force. */
enum conclave_code signers_number(struct kv_transaction *transaction, uint64_t *number) MUST_USE;

/* Computes the wanted signer set, whose number follows that of the set in force. It contains every
 * wanted voter. A voter whose key is not known yet is represented by the node that it replaces. */
enum conclave_code signers_wanted(struct kv_transaction *transaction, struct signer_set *set)
    MUST_USE;

/* Loads the set with this number, which is or was in force. Returns NOT_FOUND if there is none. */
enum conclave_code signers_load_number(struct kv_transaction *transaction, uint64_t number,
                                       struct signer_set *set) MUST_USE;

/* Calls `on_link` with the chain of links from genesis to the signer set `number`, in order. A link
 * has the signatures that put a set in force. The chain skips a set if a majority of the set before
 * it has also signed a later link. A verifier that starts from a later set than genesis can follow
 * the links whose numbers are greater. The slices point into the store. */
typedef void (*signers_on_link)(void *context, struct slice link);
enum conclave_code signers_path(struct kv_transaction *transaction, uint64_t number,
                                signers_on_link on_link, void *context) MUST_USE;

/* Fills in the keys of nodes that joined after genesis. */
enum conclave_code signers_load_keys(struct kv_transaction *transaction, struct node_list *list)
    MUST_USE;

/* Removes all keys and sets except those of genesis, because a restored cluster has other nodes. */
enum conclave_code signers_forget(struct machine_context *context) MUST_USE;

void signers_write_key_internal_command(struct buffer *buffer, uint64_t node_id,
                                        const uint8_t key[NODE_KEY_BYTES],
                                        const uint8_t proof[AUTH_SIGNATURE_BYTES]);

/* Apply the internal commands that announce a node's key and the next signer set. A key is refused
 * with UNKNOWN_NODE, with BAD_VALUE if the node has a key or another node has this one, or with
 * BAD_SIGNATURE. A set is refused with BAD_VALUE if it is not the next one, or with BAD_SIGNATURE
 * if too few nodes have signed it. */
enum conclave_code signers_apply_key(struct machine_context *context,
                                     const struct internal_command *internal_command) MUST_USE;
enum conclave_code signers_apply_set(struct machine_context *context,
                                     const struct internal_command *internal_command) MUST_USE;

#endif
