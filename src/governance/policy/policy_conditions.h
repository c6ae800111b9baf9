/* The keys `conditions`, `close_when` and `min_open_ms` of a policy (docs/reference/STEPS.md).
 * Only the policies of a constitution have them. */
#ifndef GOVERNANCE_POLICY_CONDITIONS_H
#define GOVERNANCE_POLICY_CONDITIONS_H

#include "governance/policy/policy.h"
#include "governance/tally/meter.h"

/* The values of these keys in a policy map. */
struct policy_condition_keys {
    const msgpack_object *conditions; /* or NULL */
    struct slice close_when;          /* no data: not given */
    uint64_t min_open_ms;             /* UINT64_MAX: not given */
};

/* Reads the keys into a policy whose other keys have been read. Refuses a policy that lacks a test
 * of its support or its vetoes, and conditions that do not fit the policy. */
enum conclave_code policy_read_conditions(struct machine_context *context,
                                          const struct policy_condition_keys *keys,
                                          struct policy *policy) MUST_USE;

/* Refuses a condition with a measure that is always 0 under the rule. */
enum conclave_code policy_check_measures(struct machine_context *context,
                                         const struct tally_rule *rule,
                                         const struct condition *condition) MUST_USE;

/* The counters that a policy's conditions and its `close_when` need. */
struct policy_needs {
    uint32_t group_count;
    struct slice groups[METER_GROUPS];
    bool affiliations;
    bool present;
};

struct policy_needs policy_needs_of(const struct policy *policy);

#endif
