/* The members who have commented in the present discussion of a proposal. The discussion is on the
 * to-do lists of the others. */
#ifndef GOVERNANCE_DISCUSSED_H
#define GOVERNANCE_DISCUSSED_H

#include "governance/state/context.h"

struct workflow_run;

/* Notes that the member has commented on the run's proposal. Does nothing before
 * STATE_VERSION_5, or if the proposal is not in a discussion. */
enum conclave_code discussed_add(struct machine_context *context, const struct workflow_run *run,
                                 uint32_t member) MUST_USE;

/* Sets `has` to whether the member has commented since the present step began. */
enum conclave_code discussed_has(struct kv_transaction *transaction, const struct workflow_run *run,
                                 uint32_t member, bool *has) MUST_USE;

#endif
