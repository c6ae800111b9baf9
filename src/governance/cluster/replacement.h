/* Automatic replacement of a failed voter by a standby.
 *
 * Chairs set how long a voter must be unreachable (`auto_replace_s` of cluster.set). The leader
 * detects the failed voter (node/consensus/membership/replacement.h) and writes an internal
 * command, "seat taken". When it is applied, the voter and the standby exchange their wanted roles.
 * So the decision is in the log, and every later leader knows it. The leader then changes Raft's
 * configuration, as after a chair's command (node/consensus/membership/reconciler.h).
 */
#ifndef GOVERNANCE_REPLACEMENT_H
#define GOVERNANCE_REPLACEMENT_H

#include "governance/state/context.h"

#define REPLACEMENT_INTERNAL_TYPE 2u /* [2, voter id, standby id] */

struct replacement_record {
    /* Seconds for which a voter must be unreachable; 0: never replace one. */
    uint32_t auto_replace_s;
    uint64_t taken; /* voters replaced so far */
};

enum conclave_code replacement_load(struct kv_transaction *transaction,
                                    struct replacement_record *record) MUST_USE;

/* Refuses a value of `auto_replace_s` that is out of range, with BAD_VALUE. */
enum conclave_code replacement_check(struct machine_context *context, uint64_t auto_replace_s)
    MUST_USE;
enum conclave_code replacement_set(struct machine_context *context, uint32_t auto_replace_s)
    MUST_USE;

/* Applies the internal command: the standby replaces the voter. Refuses it with BAD_VALUE if
 * automatic replacement is off, if the voter is no longer a voter, or if the standby may not
 * replace it. */
enum conclave_code replacement_apply_internal_command(
    struct machine_context *context, const struct internal_command *internal_command) MUST_USE;

void replacement_write_internal_command(struct buffer *buffer, uint64_t voter_id,
                                        uint64_t standby_id);

#endif
