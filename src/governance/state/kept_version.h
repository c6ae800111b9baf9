/* The state machine version under which the constitution in force is still read.
 *
 * A cluster reaches STATE_VERSION_8 without anybody's consent. But some corrections of versions 6
 * and 7 give a power, override a key of the file, or change the count of an open poll. So the raise
 * stores the former version, and these corrections wait until the group adopts its next file.
 *
 * The record is a u32 under KEY_CLUSTER with the suffix 0. It never exists before version 8. */
#ifndef GOVERNANCE_KEPT_VERSION_H
#define GOVERNANCE_KEPT_VERSION_H

#include "governance/state/context.h"

/* Call this when the cluster reaches STATE_VERSION_8 or later from the version `former`. */
[[nodiscard]] enum conclave_code kept_version_begin(struct machine_context *context,
                                                    uint32_t former);

/* Ends the wait of all corrections. Call this when a constitution is adopted. */
[[nodiscard]] enum conclave_code kept_version_end(struct kv_transaction *transaction);

/* Sets `defers` to whether the corrections of `version` wait for the next adoption. The caller must
 * still check that the cluster has reached that version. */
[[nodiscard]] enum conclave_code kept_version_defers(struct kv_transaction *transaction,
                                                     uint32_t version, bool *defers);

#endif
