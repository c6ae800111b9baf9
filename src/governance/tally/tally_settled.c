/* Decides whether further answers can still change the outcome.
 *
 * It suffices to check three completions: nobody else answers, all outstanding voters are in
 * favour, and all of them are against.
 *
 * - Support: a further answer fully in favour (yes, or the greatest score) never lowers the share,
 *   and one fully against (no, or the least score) never raises it, whatever its weight, because
 *   the mediant of two fractions lies between them. Other answers are between these. So the share
 *   of any completion is between those of the last two, and so is whether it passes.
 * - Veto: a further veto never lowers the share, and a further answer without a veto never raises
 *   it.
 * - Experts: a further approval helps, and a further objection harms.
 * - Quorum: every answer helps, and silence is the worst case. The last two completions have the
 *   same number of answers.
 *
 * If the three completions have the same outcome, all completions have it:
 * - no_quorum: the quorum is not met even if all answer.
 * - In all other cases the quorum is already met, and stays so.
 * - rejected_by_veto: reached even with the fewest vetoes.
 * - to_revision: reached with the fewest and with the most vetoes.
 * - failed: the most vetoes do not lead to a revision, and the greatest support does not pass.
 * - experts_missing and passed: the most vetoes do not lead to a revision, the least support
 *   passes, and the experts' rule has the same result in both cases.
 *
 * The converse holds because the three are completions themselves. */
#include "governance/tally/tally.h"

#include "common/base/mutant.h"

static void assert_outstanding_fits(const struct tally *tally, const struct tally_rule *rule,
                                    const struct tally_roll *roll,
                                    const struct tally_outstanding *outstanding)
{
    ASSERT(outstanding->veto_heads <= outstanding->heads);
    ASSERT(outstanding->weight >= outstanding->heads);
    ASSERT(outstanding->weight <= roll->weight);
    ASSERT(!rule->has_veto ||
           outstanding->veto_heads + tally->veto_class_heads <= roll->veto_heads);
    ASSERT(!rule->has_experts || outstanding->expert_heads <= roll->expert_heads);
}

/* Returns the tally with all outstanding voters in favour. */
static struct tally all_in_favour(const struct tally *tally, const struct tally_rule *rule,
                                  const struct tally_outstanding *outstanding)
{
    struct tally then = *tally;
    if (rule->method == TALLY_SCORE) {
        then.scored_heads += outstanding->heads;
        then.scored_weight += outstanding->weight;
        then.score_sum += outstanding->weight * rule->score_max;
    } else {
        then.yes_heads += outstanding->heads;
        then.yes_weight += outstanding->weight;
    }
    if (rule->has_veto) {
        then.veto_class_heads += outstanding->veto_heads;
    }
    if (rule->has_experts) {
        then.approvals += outstanding->expert_heads;
    }
    return then;
}

/* Returns the tally with all outstanding voters against. Their least score triggers every veto that
 * depends on a score. */
static struct tally all_against(const struct tally *tally, const struct tally_rule *rule,
                                const struct tally_outstanding *outstanding)
{
    struct tally then = *tally;
    if (rule->method == TALLY_SCORE) {
        then.scored_heads += outstanding->heads;
        then.scored_weight += outstanding->weight;
        then.score_sum += outstanding->weight * rule->score_min;
    } else {
        then.no_heads += outstanding->heads;
        then.no_weight += outstanding->weight;
    }
    if (rule->has_veto) {
        then.veto_class_heads += outstanding->veto_heads;
        then.veto_heads += outstanding->veto_heads;
    }
    if (rule->has_experts) {
        then.objections += outstanding->expert_heads;
    }
    return then;
}

bool tally_settled(const struct tally *tally, const struct tally_rule *rule,
                   const struct tally_roll *roll, const struct tally_outstanding *outstanding)
{
    ASSERT(tally != NULL && rule != NULL && roll != NULL && outstanding != NULL);
    assert_outstanding_fits(tally, rule, roll, outstanding);
    struct tally favour = all_in_favour(tally, rule, outstanding);
    struct tally against = all_against(tally, rule, outstanding);
    struct tally_verdict verdict_now, verdict_favour, verdict_against;
    tally_decide(tally, rule, roll, &verdict_now);
    tally_decide(&favour, rule, roll, &verdict_favour);
    tally_decide(&against, rule, roll, &verdict_against);
    return verdict_now.outcome == verdict_favour.outcome &&
           (MUTANT(settled_too_early) || verdict_now.outcome == verdict_against.outcome);
}
