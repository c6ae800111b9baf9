/* Decides whether further answers can still change the outcome of a question with several options.
 *
 * `rest` is the weight of the voters without a ballot. The conditions are sufficient:
 *
 * - approval and score: an option's share is lowest if all of `rest` vote against it, and highest
 *   if all vote for it (see tally_settled.c). So an option that passes in the first case always
 *   passes, and one that fails in the second case never passes. `rest` can change the difference
 *   between two options by at most rest x (1, or the range of scores). So a greater lead stays.
 * - ranked: an option that beats every other option by more than `rest` does so in every
 *   completion. Schulze's method always elects such an option, because no link leads to it. */
#include "common/base/mutant.h"
#include "governance/tally/contest_decide.h"

/* --- Quorum, vetoes and reviews --- */

enum completion {
    SILENT,
    IN_FAVOUR,
    AGAINST
};

/* Evaluates quorum, vetoes and expert reviews for the option, assuming that all voters without a
 * ballot vote as in `completion`. */
static void complete_gates(const struct contest_parts *parts, const struct contest *contest,
                           const struct tally_roll *roll,
                           const struct tally_outstanding *outstanding, uint8_t option,
                           enum completion completion, struct tally_verdict *verdict)
{
    struct tally cast = *parts->tally.cast;
    const struct contest_sums *sums = parts->cast;
    bool one = contest->seats == 1;
    cast.veto_heads = one ? sums->vetoes[option] : 0;
    cast.approvals = one ? sums->approvals[option] : 0;
    cast.objections = one ? sums->objections[option] : 0;
    if (completion != SILENT) {
        cast.scored_heads += outstanding->heads;
        cast.scored_weight += outstanding->weight;
        cast.veto_class_heads += contest->rule->has_veto ? outstanding->veto_heads : 0;
    }
    if (completion == IN_FAVOUR && contest->rule->has_experts) {
        cast.approvals += outstanding->expert_heads;
    }
    if (completion == AGAINST) {
        cast.veto_heads += contest->rule->has_veto ? outstanding->veto_heads : 0;
        cast.objections += contest->rule->has_experts ? outstanding->expert_heads : 0;
    }
    tally_decide_gates(&(const struct tally_parts){.cast = &cast}, contest->rule, roll, verdict);
}

/* Returns whether vetoes and reviews have the same result for the option, however the voters
 * without a ballot vote. */
static bool gates_settled(const struct contest_parts *parts, const struct contest *contest,
                          const struct tally_roll *roll,
                          const struct tally_outstanding *outstanding, uint8_t option)
{
    struct tally_verdict now;
    complete_gates(parts, contest, roll, outstanding, option, SILENT, &now);
    for (int completion = IN_FAVOUR; completion <= AGAINST; completion++) {
        struct tally_verdict then;
        complete_gates(parts, contest, roll, outstanding, option, (enum completion)completion,
                       &then);
        if (then.veto_rejects != now.veto_rejects || then.veto_revises != now.veto_revises ||
            then.experts_met != now.experts_met) {
            return false;
        }
    }
    return true;
}

/* --- Winners --- */

static uint64_t votes_of_rest(const struct tally_rule *rule, uint64_t rest, bool in_favour)
{
    if (rule->method == TALLY_SCORE) {
        return rest * (in_favour ? rule->score_max : rule->score_min);
    }
    return in_favour ? rest : 0;
}

static bool votes_settled(const struct contest *contest, const struct contest_sums *sums,
                          const struct contest_base *now, uint64_t rest,
                          const struct contest_result *result)
{
    const struct tally_rule *rule = contest->rule;
    struct contest_base whole = *now;
    whole.answered += rest;
    struct contest_base against = whole;
    against.none += contest->counts_none ? rest : 0;
    uint64_t step = rule->method == TALLY_SCORE ? rule->score_max - rule->score_min : 1;
    uint32_t leaders = 0;
    uint64_t least = UINT64_MAX; /* votes of the weakest leader */
    for (uint32_t i = 0; i < result->leader_count; i++) {
        uint8_t leader = result->leaders[i];
        uint64_t votes = sums->votes[leader];
        if (!contest_votes_pass(rule, votes + votes_of_rest(rule, rest, false), &against)) {
            return false;
        }
        leaders |= 1u << leader;
        least = votes < least ? votes : least;
    }
    for (uint32_t i = 0; i < contest->options; i++) {
        uint64_t votes = sums->votes[i];
        bool could_pass = contest_votes_pass(rule, votes + votes_of_rest(rule, rest, true), &whole);
        bool is_behind = result->leader_count == contest->seats && least > votes &&
                         (least - votes > rest * step || MUTANT(lead_settled_too_early));
        if ((leaders >> i & 1u) == 0 && could_pass && !is_behind) {
            return false;
        }
    }
    return true;
}

static bool order_settled(const struct contest *contest, const struct contest_sums *sums,
                          uint64_t rest, const struct contest_result *result)
{
    if (contest->seats != 1 || result->leader_count != 1) {
        return false;
    }
    uint8_t first = result->leaders[0];
    for (uint32_t i = 0; i < contest->options; i++) {
        uint64_t won = sums->pairs[first][i];
        uint64_t lost = sums->pairs[i][first];
        if (i != first && (won < lost || won - lost <= rest)) {
            return false;
        }
    }
    uint32_t none = contest->options;
    return !contest->rule->has_none || contest_beats_none(contest->rule, sums->pairs[first][none],
                                                          sums->pairs[none][first] + rest);
}

bool contest_settled(const struct contest_parts *parts, const struct contest *contest,
                     const struct tally_roll *roll, const struct tally_outstanding *outstanding)
{
    ASSERT(parts->tally.carried == NULL); /* delegated votes are added only when the poll closes */
    const struct tally *cast = parts->tally.cast;
    struct contest_result result = {0};
    struct tally_verdict all;
    if (contest->rule->method == TALLY_STV) {
        return false;
    }
    if (outstanding->heads == 0 && outstanding->expert_heads == 0) {
        return true;
    }
    contest_decide(parts, contest, roll, &result);
    uint8_t first = result.leader_count > 0 ? result.leaders[0] : 0;
    complete_gates(parts, contest, roll, outstanding, first, AGAINST, &all);
    if (!all.quorum_met) {
        return true;
    }
    if (!result.verdict.quorum_met || result.verdict.outcome == TALLY_TIED) {
        return false;
    }
    const struct contest_base base = {.answered = cast->scored_weight,
                                      .abstained = cast->abstain_weight,
                                      .roll = roll->weight,
                                      .none = parts->cast->none};
    bool winners = contest->rule->method == TALLY_RANKED
                       ? order_settled(contest, parts->cast, outstanding->weight, &result)
                       : votes_settled(contest, parts->cast, &base, outstanding->weight, &result);
    return winners &&
           (result.leader_count == 0 || gates_settled(parts, contest, roll, outstanding, first));
}
