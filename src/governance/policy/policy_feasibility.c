/* See policy_feasibility.h. */
#include "governance/policy/policy_feasibility.h"

#include "common/base/state_version.h"
#include "governance/state/labels.h"

#define EXPERT_PREFIX_BYTES (sizeof LABEL_EXPERT_PREFIX - 1)

/* Returns true if another section contains this one, so that a rationale needs no extra bytes for
 * it. */
static bool section_is_contained(const struct policy *policy, uint32_t section)
{
    struct slice own = policy->sections[section];
    for (uint32_t i = 0; i < policy->section_count; i++) {
        struct slice other = policy->sections[i];
        bool may_contain = other.size > own.size || (other.size == own.size && i < section);
        if (may_contain && memmem(other.data, other.size, own.data, own.size) != NULL) {
            return true;
        }
    }
    return false;
}

uint32_t policy_sections_bytes(const struct policy *policy)
{
    size_t size = 0;
    for (uint32_t i = 0; i < policy->section_count; i++) {
        size += section_is_contained(policy, i) ? 0 : policy->sections[i].size;
    }
    return (uint32_t)size;
}

enum conclave_code policy_check_feasibility(struct machine_context *context, struct slice id,
                                            const struct policy *policy)
{
    const struct tally_rule *rule = &policy->rule;
    bool takes_rationale = policy->rationale != RATIONALE_NONE;
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    bool has_pass = rule->pass.denominator > 0; /* some methods have no pass threshold */
    if (has_pass && rule->comparison == TALLY_GREATER &&
        rule->pass.numerator == rule->pass.denominator) {
        return refuse(context, REFUSAL_POLICY_NEVER_PASSES, .policy = id,
                      .numerator = rule->pass.numerator, .denominator = rule->pass.denominator);
    }
    if (takes_rationale && policy->rationale_max == 0) {
        return refuse(context, REFUSAL_POLICY_RATIONALE_MAX, .policy = id);
    }
    if (takes_rationale && policy_sections_bytes(policy) > policy->rationale_max) {
        return refuse(context, REFUSAL_POLICY_SECTIONS_LONG, .policy = id,
                      .got = policy_sections_bytes(policy), .limit = policy->rationale_max);
    }
    if (rule->has_veto && rule->trigger == TALLY_TRIGGER_SCORE &&
        rule->trigger_score >= rule->score_max) {
        return refuse(context, REFUSAL_POLICY_ALWAYS_VETO, .policy = id, .got = rule->trigger_score,
                      .limit = rule->score_max);
    }
    if (rule->has_experts && rule->expert_approvals > 0 &&
        policy->expert_domain.size > LIMIT_LABEL_BYTES - EXPERT_PREFIX_BYTES) {
        return refuse(context, REFUSAL_POLICY_DOMAIN_LONG, .policy = id,
                      .got = policy->expert_domain.size,
                      .limit = LIMIT_LABEL_BYTES - EXPERT_PREFIX_BYTES);
    }
    return CONCLAVE_OK;
}
