/* The stored policies with all their versions, and the command policy.put. */
#ifndef GOVERNANCE_POLICY_STORE_H
#define GOVERNANCE_POLICY_STORE_H

#include "governance/policy/policy.h"

struct policy_version {
    uint32_t version; /* from 1; 0 for policy_quick */
    struct slice author;
    uint64_t index;
    uint64_t time_ms;
    struct policy policy;
};

/* Loads a version of a policy, or the one in force if `version` is 0. Returns NOT_FOUND if there is
 * none. The slices point into the store. */
enum conclave_code policy_load(struct kv_transaction *transaction, struct slice id,
                               uint32_t version, struct policy_version *out) MUST_USE;

/* Loads the policy in force or else, from STATE_VERSION_6 on, that of a quick question. */
enum conclave_code policy_load_or_quick(struct kv_transaction *transaction, uint32_t state_version,
                                        struct slice id, struct policy_version *out) MUST_USE;

/* Stores the next version of a policy and sends the event. */
enum conclave_code policy_insert(struct machine_context *context, struct slice id,
                                 struct slice author, const struct policy *policy,
                                 uint32_t *version) MUST_USE;

/* A constitution replaces all policies. policies_begin_file takes them out of force. policy_adopt
 * puts one into force, with a new version if it has changed. No argument may point into the
 * store. */
enum conclave_code policies_begin_file(struct machine_context *context) MUST_USE;
enum conclave_code policy_adopt(struct machine_context *context, struct slice id,
                                struct slice author, const struct policy *policy) MUST_USE;

/* Stores the policies that state machine version 4 adds, when it comes into force. */
enum conclave_code policy_begin_presets(struct machine_context *context, struct slice author)
    MUST_USE;

/* Gives a new version to each unchanged preset that breaks ties by the listed order. Call it when
 * version 8 comes into force. */
[[nodiscard]] enum conclave_code policy_correct_presets(struct machine_context *context,
                                                        struct slice author);

#endif
