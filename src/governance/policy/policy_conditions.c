/* See policy_conditions.h. */
#include "governance/policy/policy_conditions.h"

#include "common/base/state_version.h"

/* Parses the condition with this index. `close_when` comes after the others. Returns false at the
 * end. */
static bool condition_at(const struct policy *policy, uint32_t index, struct condition *condition)
{
    uint32_t count = policy->conditions.count;
    if (index >= count + (policy->close_when.size > 0 ? 1 : 0)) {
        return false;
    }
    *condition = condition_of(index < count ? policy->conditions.texts[index] : policy->close_when,
                              CONDITION_OF_VOTE);
    return true;
}

/* Returns false if the conditions then name more than METER_GROUPS groups. */
static bool add_needs(struct policy_needs *needs, const struct condition *condition)
{
    needs->affiliations = needs->affiliations || condition->unit == CONDITION_AFFILIATIONS;
    needs->present = needs->present || condition_counts(condition, MEASURE_PRESENT);
    return condition_add_groups(condition, needs->groups, &needs->group_count, METER_GROUPS);
}

struct policy_needs policy_needs_of(const struct policy *policy)
{
    struct policy_needs needs = {0};
    struct condition condition;
    for (uint32_t i = 0; condition_at(policy, i, &condition); i++) {
        bool fits = add_needs(&needs, &condition);
        ASSERT(fits);
    }
    return needs;
}

/* --- Reading --- */

enum conclave_code policy_check_measures(struct machine_context *context,
                                         const struct tally_rule *rule,
                                         const struct condition *condition)
{
    const bool has_scores = rule->method == TALLY_SCORE;
    const struct {
        enum condition_measure measure;
        bool exists;
        const char *needs;
    } measures[] = {
        {MEASURE_YES, !has_scores, "a method other than score"},
        {MEASURE_NO, !has_scores, "a method other than score"},
        {MEASURE_SCORE, has_scores, "the method score"},
        {MEASURE_MAX_SCORE, has_scores, "the method score"},
        {MEASURE_VETO, rule->has_veto, "the key veto in the policy"},
    };
    for (size_t i = 0; i < sizeof measures / sizeof measures[0]; i++) {
        if (!measures[i].exists && condition_counts(condition, measures[i].measure)) {
            return refuse(context, REFUSAL_CONDITION_MEASURE, .value = condition->text,
                          .kind = slice_of_text(condition_measure_name(measures[i].measure)),
                          .state = slice_of_text(measures[i].needs));
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code refuse_pair(struct machine_context *context, enum refusal_reason reason,
                                      const char *key, const char *other)
{
    return refuse(context, reason, .field = slice_of_text(key), .other = slice_of_text(other));
}

static enum conclave_code read_close_when(struct machine_context *context,
                                          const struct policy_condition_keys *keys,
                                          struct policy *policy)
{
    struct condition condition;
    bool has_time = keys->min_open_ms != UINT64_MAX;
    if (keys->close_when.data == NULL) {
        return has_time ? refuse_pair(context, REFUSAL_POLICY_KEY_NEEDS, "min_open", "close_when")
                        : CONCLAVE_OK;
    }
    TRY(condition_read(context, "close_when", keys->close_when, CONDITION_OF_VOTE, &condition));
    if (policy->rule.method > TALLY_SCORE) {
        return refuse_pair(context, REFUSAL_POLICY_KEY_NEEDS, "close_when",
                           "the method yesno or score");
    }
    if (condition.outcome != TALLY_FAILED) {
        return refuse_pair(context, REFUSAL_POLICY_KEY_EXCLUDES, "close_when", "\"else\"");
    }
    if (has_time && keys->min_open_ms > LIMIT_POLL_DURATION_MS) {
        return refuse(context, REFUSAL_NUMBER_RANGE, .field = slice_of_text("min_open_ms"),
                      .got = keys->min_open_ms, .limit = LIMIT_POLL_DURATION_MS);
    }
    if (has_time && policy->early_close) {
        return refuse_pair(context, REFUSAL_POLICY_KEY_EXCLUDES, "early_close",
                           "a second min_open outside it");
    }
    policy->close_when = keys->close_when;
    if (has_time) {
        policy->min_open_ms = keys->min_open_ms;
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_each(struct machine_context *context, const struct policy *policy)
{
    struct policy_needs needs = {0};
    struct condition condition;
    for (uint32_t i = 0; condition_at(policy, i, &condition); i++) {
        TRY(policy_check_measures(context, &policy->rule, &condition));
        if (!add_needs(&needs, &condition)) {
            return refuse(context, REFUSAL_CONDITION_GROUPS, .value = condition.text,
                          .limit = METER_GROUPS);
        }
    }
    /* `close_when` counts all missing voters as a no, but the meter does not know their
     * affiliations. */
    return needs.affiliations && policy->close_when.size > 0
               ? refuse_pair(context, REFUSAL_POLICY_KEY_EXCLUDES, "close_when",
                             "\"by affiliation\"")
               : CONCLAVE_OK;
}

/* Refuses a policy that omits `pass` or the thresholds of its veto, unless a condition tests the
 * support or the vetoes instead. */
static enum conclave_code check_omitted(struct machine_context *context,
                                        const struct policy *policy)
{
    bool tests_support = false;
    bool tests_vetoes = false;
    for (uint32_t i = 0; i < policy->conditions.count; i++) {
        const struct condition condition =
            condition_of(policy->conditions.texts[i], CONDITION_OF_VOTE);
        tests_support = tests_support || condition.outcome != TALLY_NO_QUORUM;
        tests_vetoes = tests_vetoes || condition_counts(&condition, MEASURE_VETO);
    }
    if (policy->omits_pass && !tests_support) {
        return refuse_pair(context, REFUSAL_POLICY_KEY_NEEDS, "conditions",
                           "one on the support, such as \"yes > no\", or the key pass");
    }
    return policy->rule.has_veto && !tally_has_veto_shares(&policy->rule) && !tests_vetoes
               ? refuse_pair(context, REFUSAL_POLICY_KEY_NEEDS, "veto",
                             "share_of, reject and revise, or a condition that counts veto")
               : CONCLAVE_OK;
}

enum conclave_code policy_read_conditions(struct machine_context *context,
                                          const struct policy_condition_keys *keys,
                                          struct policy *policy)
{
    const char *key = keys->conditions != NULL        ? "conditions"
                      : keys->close_when.data != NULL ? "close_when"
                                                      : NULL;
    if (key != NULL && !has_constitution(context)) {
        return refuse(context, REFUSAL_CONDITIONS_UNBOUND, .field = slice_of_text(key));
    }
    bool may_have_both = keys->conditions == NULL && context->head.state_version >= STATE_VERSION_7;
    if (key != NULL && policy->early_close && !may_have_both) {
        return refuse_pair(context, REFUSAL_POLICY_KEY_EXCLUDES, "early_close", key);
    }
    TRY(read_close_when(context, keys, policy));
    if (keys->conditions != NULL) {
        TRY(condition_list_read(context, keys->conditions, CONDITION_OF_VOTE, &policy->conditions));
    }
    TRY(check_each(context, policy));
    return check_omitted(context, policy);
}
