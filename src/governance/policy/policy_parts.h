/* Reads the nested maps of a policy: veto, experts and rationale. */
#ifndef GOVERNANCE_POLICY_PARTS_H
#define GOVERNANCE_POLICY_PARTS_H

#include "governance/policy/policy.h"

/* Read a map into the fields of the policy, whose method must already be set. */
enum conclave_code policy_read_veto(struct machine_context *context, const msgpack_object *map,
                                    struct policy *policy) MUST_USE;
enum conclave_code policy_read_experts(struct machine_context *context, const msgpack_object *map,
                                       struct policy *policy) MUST_USE;
enum conclave_code policy_read_rationale(struct machine_context *context, const msgpack_object *map,
                                         struct policy *policy) MUST_USE;

#endif
