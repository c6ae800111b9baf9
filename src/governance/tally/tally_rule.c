/* Validates tally rules from untrusted input. Each refusal names the fault. */
#include "governance/tally/tally.h"

#include <conclave/limits.h>

static bool fraction_valid(struct tally_fraction fraction)
{
    return fraction.denominator >= 1 && fraction.denominator <= LIMIT_FRACTION &&
           fraction.numerator <= fraction.denominator;
}

static const char *pass_fault(const struct tally_rule *rule)
{
    if (!fraction_valid(rule->pass)) {
        return "the fraction to pass is not between 0 and 1 with a denominator of 1 to 1000000";
    }
    if (rule->comparison != TALLY_GREATER && rule->comparison != TALLY_AT_LEAST) {
        return "the comparison is neither > nor >=";
    }
    return NULL;
}

/* Returns the error in a rule whose method needs several options, or NULL. */
static const char *contest_fault(const struct tally_rule *rule)
{
    if (rule->method == TALLY_RANKED && rule->unranked != TALLY_UNRANKED_LAST &&
        rule->unranked != TALLY_UNRANKED_SKIP) {
        return "options that are not ranked are neither last nor skipped";
    }
    if (rule->method == TALLY_STV && (rule->has_veto || rule->has_experts)) {
        return "stv has neither vetoes nor reviews";
    }
    bool has_pass = rule->method == TALLY_APPROVAL ||
                    (rule->method == TALLY_RANKED && rule->has_none);
    return has_pass ? pass_fault(rule) : NULL;
}

/* Returns what is wrong with the rule for support, or NULL. */
static const char *support_fault(const struct tally_rule *rule)
{
    if (rule->method < TALLY_YESNO || rule->method > TALLY_STV) {
        return "the method is unknown";
    }
    if (rule->tie != TALLY_TIE_SAID && rule->tie != TALLY_TIE_LISTED) {
        return "the rule for ties is neither said nor listed";
    }
    if (rule->method == TALLY_SCORE && rule->score_min >= rule->score_max) {
        return "the least score is not below the greatest";
    }
    if (rule->method == TALLY_SCORE && rule->score_max > LIMIT_SCORE) {
        return "the greatest score is over the limit of 1000";
    }
    bool has_base = rule->method == TALLY_YESNO || rule->method == TALLY_APPROVAL;
    if (has_base && rule->base != TALLY_DECISIVE && rule->base != TALLY_CAST &&
        rule->base != TALLY_ELIGIBLE) {
        return "the base is none of decisive, cast and eligible";
    }
    return rule->method >= TALLY_APPROVAL ? contest_fault(rule) : pass_fault(rule);
}

static const char *quorum_fault(const struct tally_rule *rule)
{
    if (rule->quorum == TALLY_QUORUM_NONE) {
        return NULL;
    }
    if (rule->quorum != TALLY_QUORUM_HEADS && rule->quorum != TALLY_QUORUM_WEIGHT) {
        return "the quorum is neither of heads nor of weight";
    }
    if (!fraction_valid(rule->quorum_share)) {
        return "the quorum is not between 0 and 1 with a denominator of 1 to 1000000";
    }
    return NULL;
}

static const char *veto_fault(const struct tally_rule *rule)
{
    if (!rule->has_veto) {
        return NULL;
    }
    if (rule->trigger != TALLY_TRIGGER_EXPLICIT && rule->trigger != TALLY_TRIGGER_SCORE) {
        return "the veto's trigger is neither explicit nor a score";
    }
    if (rule->trigger == TALLY_TRIGGER_SCORE && rule->method != TALLY_SCORE) {
        return "a score can trigger a veto only where the method is score";
    }
    if (rule->trigger == TALLY_TRIGGER_SCORE &&
        (rule->trigger_score < rule->score_min || rule->trigger_score > rule->score_max)) {
        return "the score that triggers a veto is outside the range of scores";
    }
    if (rule->veto_share_of != TALLY_OF_ROLL && rule->veto_share_of != TALLY_OF_ANSWERED) {
        return "the veto's share is neither of the roll nor of those who answered";
    }
    if (!tally_has_veto_shares(rule)) {
        return NULL;
    }
    if (!fraction_valid(rule->veto_reject) || !fraction_valid(rule->veto_revise)) {
        return "a veto's threshold is not between 0 and 1 with a denominator of 1 to 1000000";
    }
    if (rule->veto_reject.numerator == 0 || rule->veto_revise.numerator == 0) {
        return "a veto's threshold of 0 would need no veto";
    }
    if ((uint64_t)rule->veto_revise.numerator * rule->veto_reject.denominator >
        (uint64_t)rule->veto_reject.numerator * rule->veto_revise.denominator) {
        return "the veto's threshold for revision is above the one for rejection";
    }
    return NULL;
}

static const char *experts_fault(const struct tally_rule *rule)
{
    if (rule->has_experts &&
        (rule->expert_approvals > LIMIT_MEMBERS || rule->expert_objections > LIMIT_MEMBERS)) {
        return "the expert gate asks for more experts than there can be members";
    }
    return NULL;
}

bool tally_rule_valid(const struct tally_rule *rule, const char **why)
{
    ASSERT(rule != NULL && why != NULL);
    const char *fault = support_fault(rule);
    fault = fault != NULL ? fault : quorum_fault(rule);
    fault = fault != NULL ? fault : veto_fault(rule);
    fault = fault != NULL ? fault : experts_fault(rule);
    if (fault != NULL) {
        *why = fault;
    }
    return fault == NULL;
}
