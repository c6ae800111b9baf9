/* Lets an audit continue in another process of the same build.
 *
 * Nearly all that the proof needs is in the audit's store, and the rest is a plain struct. The
 * records of the second opinion are not kept, so only an audit that is `proof_only` can continue.
 */
#ifndef AUDIT_RESUME_H
#define AUDIT_RESUME_H

#include "proof/audit/audit.h"

struct audit_progress {
    struct audit_summary summary;
    struct audit_signers founders, signers;
    struct merkle_tree tree;
    uint64_t founded_index, batch_index;
    uint32_t state_version;
    bool time_was_set;
};

/* Describes an audit between two entries. All its signature checks must have passed. */
void audit_suspend(const struct audit *audit, struct audit_progress *progress);

/* Continues in a new audit, whose store must be as it was at audit_suspend. */
void audit_resume(struct audit *audit, const struct audit_progress *progress);

#endif
