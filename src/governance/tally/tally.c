/* Adds up answers, and decides by the rule. Begin at tally_decide_parts.
 *
 * A "head" is one voter, whatever the voter's weight. Callers have checked every answer against the
 * rule, and refused wrong ones. So a mismatch here is a bug, and is asserted. */
#include "governance/tally/tally.h"

#include <conclave/limits.h>
#include <stdckdint.h>

#include "common/base/mutant.h"
#include "governance/tally/condition.h"

/* Applies the macro X to each field of struct tally. */
#define FIGURES(X)      \
    X(yes_heads)        \
    X(yes_weight)       \
    X(no_heads)         \
    X(no_weight)        \
    X(abstain_heads)    \
    X(abstain_weight)   \
    X(scored_heads)     \
    X(scored_weight)    \
    X(score_sum)        \
    X(veto_heads)       \
    X(veto_class_heads) \
    X(approvals)        \
    X(objections)

#define COUNT_ONE(figure) +1
static_assert(sizeof(struct tally) == sizeof(uint64_t) * (0 FIGURES(COUNT_ONE)),
              "FIGURES names every member of struct tally");

/* The largest possible weight of a roll. */
#define ROLL_WEIGHT_MAX ((uint64_t)LIMIT_MEMBERS * LIMIT_WEIGHT)
static_assert(ROLL_WEIGHT_MAX <= INT64_MAX / LIMIT_SCORE, "the largest score_sum fits");

static void assert_fits(const struct tally_rule *rule, const struct tally_voter *voter,
                        const struct tally_answer *answer)
{
    ASSERT(rule != NULL && voter != NULL && answer != NULL);
    ASSERT(voter->weight >= 1 && voter->weight <= LIMIT_WEIGHT);
    ASSERT(voter->in_electorate || answer->choice == TALLY_NONE);
    if (answer->choice == TALLY_SCORED) {
        ASSERT(rule->method == TALLY_SCORE);
        ASSERT(answer->score >= rule->score_min && answer->score <= rule->score_max);
    }
    if (answer->choice == TALLY_YES || answer->choice == TALLY_NO) {
        ASSERT(rule->method == TALLY_YESNO);
    }
    ASSERT(answer->choice != TALLY_CHOSEN || rule->method != TALLY_YESNO);
    if (answer->veto) {
        ASSERT(rule->has_veto && voter->in_veto_class && answer->choice != TALLY_NONE);
        ASSERT(rule->trigger != TALLY_TRIGGER_SCORE ||
               (answer->choice == TALLY_SCORED && answer->score <= rule->trigger_score));
    }
    ASSERT(answer->review == TALLY_REVIEW_NONE || rule->has_experts);
}

/* Returns a tally that contains only this answer. Adding and removing both use it, so a replaced
 * ballot leaves nothing behind. */
static struct tally figures_of(const struct tally_rule *rule, const struct tally_voter *voter,
                               const struct tally_answer *answer)
{
    assert_fits(rule, voter, answer);
    struct tally figures = {0};
    switch (answer->choice) {
    case TALLY_NONE:
        break;
    case TALLY_ABSTAIN:
        figures.abstain_heads = 1;
        figures.abstain_weight = voter->weight;
        break;
    case TALLY_NO:
        figures.no_heads = 1;
        figures.no_weight = voter->weight;
        break;
    case TALLY_YES:
        figures.yes_heads = 1;
        figures.yes_weight = voter->weight;
        break;
    case TALLY_SCORED:
        figures.scored_heads = 1;
        figures.scored_weight = voter->weight;
        figures.score_sum = voter->weight * answer->score;
        break;
    case TALLY_CHOSEN:
        figures.scored_heads = 1;
        figures.scored_weight = voter->weight;
        break;
    default:
        UNREACHABLE("choice");
    }
    if (answer->choice != TALLY_NONE && rule->has_veto && voter->in_veto_class) {
        figures.veto_class_heads = 1;
    }
    if (answer->veto) {
        figures.veto_heads = 1;
    }
    if (answer->review == TALLY_APPROVE) {
        figures.approvals = 1;
    } else if (answer->review == TALLY_OBJECT) {
        figures.objections = 1;
    }
    return figures;
}

void tally_add(struct tally *tally, const struct tally_rule *rule, const struct tally_voter *voter,
               const struct tally_answer *answer)
{
    ASSERT(tally != NULL);
    struct tally figures = figures_of(rule, voter, answer);
#define ADD(figure) ASSERT(!ckd_add(&tally->figure, tally->figure, figures.figure));
    FIGURES(ADD)
}

void tally_remove(struct tally *tally, const struct tally_rule *rule,
                  const struct tally_voter *voter, const struct tally_answer *answer)
{
    ASSERT(tally != NULL);
    struct tally figures = figures_of(rule, voter, answer);
#define SUBTRACT(figure) ASSERT(!ckd_sub(&tally->figure, tally->figure, figures.figure));
    FIGURES(SUBTRACT)
}

void tally_carry(struct tally *carried, const struct tally_answer *answer, uint64_t heads,
                 uint64_t weight)
{
    ASSERT(carried != NULL && heads > 0 && heads <= LIMIT_MEMBERS && weight <= ROLL_WEIGHT_MAX);
    switch (answer->choice) {
    case TALLY_NONE:
        break;
    case TALLY_ABSTAIN:
        carried->abstain_heads += heads;
        carried->abstain_weight += weight;
        break;
    case TALLY_NO:
        carried->no_heads += heads;
        carried->no_weight += weight;
        break;
    case TALLY_YES:
        carried->yes_heads += heads;
        carried->yes_weight += weight;
        break;
    case TALLY_SCORED:
    case TALLY_CHOSEN:
        carried->scored_heads += heads;
        carried->scored_weight += weight;
        carried->score_sum += weight * answer->score;
        break;
    default:
        UNREACHABLE("choice");
    }
}

/* Returns the sum of the direct votes and those that delegates carried. */
static struct tally whole_of(const struct tally_parts *parts)
{
    struct tally whole = *parts->cast;
    if (parts->carried != NULL) {
#define INCLUDE(figure) ASSERT(!ckd_add(&whole.figure, whole.figure, parts->carried->figure));
        FIGURES(INCLUDE)
    }
    return whole;
}

bool tally_share_reaches(uint64_t share, uint64_t of, struct tally_fraction fraction,
                         enum tally_comparison comparison)
{
    ASSERT(fraction.denominator > 0);
    ASSERT(comparison == TALLY_GREATER || comparison == TALLY_AT_LEAST);
    return of > 0 && condition_compare(share, (enum condition_comparison)comparison, fraction, of);
}

uint64_t tally_counted_of(uint64_t total, uint64_t present, uint32_t absent_halvings)
{
    if (absent_halvings == 0) {
        return total;
    }
    ASSERT(present <= total);
    if (absent_halvings >= TALLY_ABSENT_IGNORED) {
        return present;
    }
    return present + ((total - present) >> absent_halvings);
}

static void decide_support(const struct tally *tally, const struct tally_rule *rule,
                           const struct tally_roll *roll, struct tally_verdict *verdict)
{
    bool tie_matters = false;
    if (rule->method == TALLY_SCORE) {
        verdict->support = tally->score_sum;
        verdict->support_of = tally->scored_weight * rule->score_max;
    } else {
        verdict->support = tally->yes_weight;
        verdict->support_of = tally->yes_weight + tally->no_weight;
        if (rule->base == TALLY_CAST) {
            verdict->support_of += tally->abstain_weight;
        } else if (rule->base == TALLY_ELIGIBLE) {
            verdict->support_of = tally_counted_of(
                roll->weight, verdict->support_of + tally->abstain_weight, roll->absent_halvings);
        }
        /* A tie fails even under "at least half". But if the rule asks for less than half, a
         * minority may win, and so may a tie. */
        tie_matters = (uint64_t)rule->pass.numerator * 2 >= rule->pass.denominator;
    }
    bool tie = !MUTANT(tie_passes) && tie_matters && tally->yes_weight == tally->no_weight;
    verdict->support_passes =
        verdict->support > 0 && !tie &&
        tally_share_reaches(verdict->support, verdict->support_of, rule->pass, rule->comparison);
}

static void decide_quorum(const struct tally *tally, const struct tally_rule *rule,
                          const struct tally_roll *roll, struct tally_verdict *verdict)
{
    /* A member who abstains has taken part, and so counts for the quorum. */
    uint64_t heads = tally->yes_heads + tally->no_heads + tally->scored_heads;
    if (!MUTANT(quorum_without_abstentions)) {
        heads += tally->abstain_heads;
    }
    uint64_t weight = tally->yes_weight + tally->no_weight + tally->abstain_weight +
                      tally->scored_weight;
    ASSERT(heads <= roll->heads && weight <= roll->weight); /* nobody was counted twice */
    if (rule->quorum == TALLY_QUORUM_WEIGHT) {
        verdict->quorum_have = weight;
        verdict->quorum_of = tally_counted_of(roll->weight, weight, roll->absent_halvings);
    } else {
        verdict->quorum_have = heads;
        verdict->quorum_of = tally_counted_of(roll->heads, heads, roll->absent_halvings);
    }
    verdict->quorum_met = rule->quorum == TALLY_QUORUM_NONE ||
                          tally_share_reaches(verdict->quorum_have, verdict->quorum_of,
                                              rule->quorum_share, TALLY_AT_LEAST);
}

uint64_t tally_quorum_missing(const struct tally_verdict *verdict, const struct tally_rule *rule)
{
    if (verdict->quorum_met) {
        return 0;
    }
    ASSERT(rule->quorum != TALLY_QUORUM_NONE && rule->quorum_share.denominator > 0);
    uint64_t needed = condition_needs(CONDITION_AT_LEAST, rule->quorum_share, verdict->quorum_of);
    ASSERT(needed > verdict->quorum_have || verdict->quorum_of == 0);
    return needed - verdict->quorum_have;
}

static void decide_veto(const struct tally *tally, const struct tally_rule *rule,
                        const struct tally_roll *roll, struct tally_verdict *verdict)
{
    if (!rule->has_veto) {
        return;
    }
    ASSERT(tally->veto_heads <= tally->veto_class_heads);
    ASSERT(tally->veto_class_heads <= roll->veto_heads && roll->veto_heads <= roll->heads);
    verdict->veto_have = tally->veto_heads;
    if (rule->veto_share_of == TALLY_OF_ROLL || MUTANT(veto_always_of_roll)) {
        verdict->veto_of = roll->veto_heads;
    } else {
        verdict->veto_of = tally->veto_class_heads;
    }
    const bool is_overruled = (roll->overruled & 1u) != 0;
    if (!tally_has_veto_shares(rule) || is_overruled) {
        return;
    }
    verdict->veto_rejects = tally_share_reaches(verdict->veto_have, verdict->veto_of,
                                                rule->veto_reject, TALLY_AT_LEAST);
    verdict->veto_revises = !verdict->veto_rejects &&
                            tally_share_reaches(verdict->veto_have, verdict->veto_of,
                                                rule->veto_revise, TALLY_AT_LEAST);
}

static void decide_experts(const struct tally *tally, const struct tally_rule *rule,
                           const struct tally_roll *roll, struct tally_verdict *verdict)
{
    verdict->approvals = tally->approvals;
    verdict->objections = tally->objections;
    ASSERT(!rule->has_experts || tally->approvals + tally->objections <= roll->expert_heads);
    verdict->experts_met = !rule->has_experts || (tally->approvals >= rule->expert_approvals &&
                                                  tally->objections <= rule->expert_objections);
}

void tally_decide_gates(const struct tally_parts *parts, const struct tally_rule *rule,
                        const struct tally_roll *roll, struct tally_verdict *verdict)
{
    ASSERT(parts != NULL && rule != NULL && roll != NULL && verdict != NULL);
    const char *why;
    ASSERT(tally_rule_valid(rule, &why));
    ASSERT(roll->heads <= LIMIT_MEMBERS && roll->weight <= ROLL_WEIGHT_MAX);
    *verdict = (struct tally_verdict){0};
    if (parts->carried_in_quorum || MUTANT(carried_always_in_quorum)) {
        struct tally whole = whole_of(parts);
        decide_quorum(&whole, rule, roll, verdict);
    } else {
        decide_quorum(parts->cast, rule, roll, verdict);
    }
    /* A delegate carries votes, but neither vetoes nor reviews. */
    decide_veto(parts->cast, rule, roll, verdict);
    decide_experts(parts->cast, rule, roll, verdict);
}

void tally_decide_parts(const struct tally_parts *parts, const struct tally_rule *rule,
                        const struct tally_roll *roll, struct tally_verdict *verdict)
{
    tally_decide_gates(parts, rule, roll, verdict);
    ASSERT(rule->method == TALLY_YESNO || rule->method == TALLY_SCORE);
    struct tally whole = whole_of(parts);
    decide_support(&whole, rule, roll, verdict);
    /* All tests are computed, so that a decision can show them. The first that fails names the
     * outcome. */
    if (!verdict->quorum_met) {
        verdict->outcome = TALLY_NO_QUORUM;
    } else if (verdict->veto_rejects) {
        verdict->outcome = TALLY_REJECTED_BY_VETO;
    } else if (verdict->veto_revises) {
        verdict->outcome = TALLY_TO_REVISION;
    } else if (!verdict->support_passes) {
        verdict->outcome = TALLY_FAILED;
    } else if (!verdict->experts_met) {
        verdict->outcome = TALLY_EXPERTS_MISSING;
    } else {
        verdict->outcome = TALLY_PASSED;
    }
}

void tally_decide(const struct tally *tally, const struct tally_rule *rule,
                  const struct tally_roll *roll, struct tally_verdict *verdict)
{
    ASSERT(tally != NULL);
    tally_decide_parts(&(const struct tally_parts){.cast = tally}, rule, roll, verdict);
}
