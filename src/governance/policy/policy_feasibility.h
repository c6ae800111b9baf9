/* Refuses policies that can never work (docs/reference/SEMANTICS.md, "What can never work"): no
 * question could pass under them, or no rationale could be written. This check exists from
 * STATE_VERSION_4 on.
 */
#ifndef GOVERNANCE_POLICY_FEASIBILITY_H
#define GOVERNANCE_POLICY_FEASIBILITY_H

#include "governance/policy/policy.h"
#include "governance/state/context.h"

/* Refuses a policy that can never work. `policy` is a result of policy_parse. */
enum conclave_code policy_check_feasibility(struct machine_context *context, struct slice id,
                                            const struct policy *policy) MUST_USE;

/* Returns how many bytes a rationale needs just to name the sections that the policy requires. */
uint32_t policy_sections_bytes(const struct policy *policy);

#endif
