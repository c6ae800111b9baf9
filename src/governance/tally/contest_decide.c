/* Decides questions with several options. See contest.h. */
#include "governance/tally/contest_decide.h"

#include "common/base/mutant.h"

/* --- Which options may win --- */

/* Returns whether an option needs at least half of the votes. Then a tie between the votes for and
 * against it fails. If it needs less, a minority can win, so a tie can pass. */
static bool asks_half(const struct tally_rule *rule)
{
    return (uint64_t)rule->pass.numerator * 2 >= rule->pass.denominator;
}

uint64_t contest_base_of(const struct tally_rule *rule, const struct contest_base *base)
{
    if (rule->method == TALLY_SCORE) {
        return base->answered * rule->score_max;
    }
    ASSERT(rule->method == TALLY_APPROVAL);
    return rule->base == TALLY_DECISIVE ? base->answered
           : rule->base == TALLY_CAST   ? base->answered + base->abstained
                                        : base->roll;
}

bool contest_votes_pass(const struct tally_rule *rule, uint64_t votes,
                        const struct contest_base *base)
{
    bool equal = rule->method == TALLY_APPROVAL && asks_half(rule) &&
                 votes == base->answered - votes;
    return votes > base->none && !equal &&
           tally_share_reaches(votes, contest_base_of(rule, base), rule->pass, rule->comparison);
}

bool contest_beats_none(const struct tally_rule *rule, uint64_t preferred, uint64_t against)
{
    return preferred > 0 && !(asks_half(rule) && preferred == against) &&
           tally_share_reaches(preferred, preferred + against, rule->pass, rule->comparison);
}

static bool stands(const struct contest *contest, uint32_t option)
{
    return !contest_set_has(&contest->withdrawn, option) || MUTANT(withdrawn_option_wins);
}

static contest_set passing_votes(const struct contest *contest, const struct contest_sums *sums,
                                 const struct contest_base *base)
{
    contest_set passes = CONTEST_SET_EMPTY;
    for (uint32_t i = 0; i < contest->options; i++) {
        if (stands(contest, i) && contest_votes_pass(contest->rule, sums->votes[i], base)) {
            contest_set_add(&passes, i);
        }
    }
    return passes;
}

/* Returns the options that may win a ranked contest. Options that nobody ranked cannot win. */
static contest_set passing_ranks(const struct contest *contest, const struct contest_sums *sums)
{
    const struct tally_rule *rule = contest->rule;
    uint32_t none = contest->options;
    contest_set passes = CONTEST_SET_EMPTY;
    for (uint32_t i = 0; i < contest->options; i++) {
        bool may_win = stands(contest, i) && sums->votes[i] > 0 &&
                       (!rule->has_none || MUTANT(none_ignored) ||
                        contest_beats_none(rule, sums->pairs[i][none], sums->pairs[none][i]));
        if (may_win) {
            contest_set_add(&passes, i);
        }
    }
    return passes;
}

/* --- Seats --- */

/* Gives the free seats to the options in the listed order. Returns those that got one. */
static contest_set give_seats(const struct contest *contest, struct contest_result *result,
                              const contest_set *options)
{
    contest_set seated = CONTEST_SET_EMPTY;
    CONTEST_SET_EACH (i, options) {
        if (result->leader_count < contest->seats) {
            result->leaders[result->leader_count++] = (contest_index)i;
            contest_set_add(&seated, i);
        }
    }
    return seated;
}

/* Gives seats to options with equal results. If there are more of them than free seats, the
 * policy's rule for ties decides. Returns false if the tie stays unresolved. */
static bool seat_equals(const struct contest *contest, struct contest_result *result,
                        const contest_set *options)
{
    uint32_t seats = contest->seats - result->leader_count;
    if (seats == 0 || contest_set_count(options) <= seats) {
        (void)give_seats(contest, result, options);
        return true;
    }
    bool listed = contest->rule->tie == TALLY_TIE_LISTED || MUTANT(listed_order_breaks_tie);
    contest_set chosen = listed ? give_seats(contest, result, options) : CONTEST_SET_EMPTY;
    result->ties[result->tie_count++] =
        (struct contest_tie){.seats = (contest_index)seats,
                             .by = listed ? CONTEST_BY_LISTED : CONTEST_BY_NOBODY,
                             .options = *options,
                             .chosen = chosen};
    return listed;
}

contest_set contest_extreme(const uint64_t *votes, const contest_set *options, bool most)
{
    contest_set found = CONTEST_SET_EMPTY;
    uint64_t best = most ? 0 : UINT64_MAX;
    CONTEST_SET_EACH (i, options) {
        if (most ? votes[i] > best : votes[i] < best) {
            best = votes[i];
            found = CONTEST_SET_EMPTY;
        }
        if (votes[i] == best) {
            contest_set_add(&found, i);
        }
    }
    return found;
}

static void seat_by_votes(const struct contest *contest, const struct contest_sums *sums,
                          struct contest_result *result)
{
    contest_set left = result->passes;
    bool clear = true;
    while (clear && !contest_set_is_empty(&left) && result->leader_count < contest->seats) {
        contest_set best = contest_extreme(sums->votes, &left, true);
        clear = seat_equals(contest, result, &best);
        contest_set_remove_all(&left, &best);
    }
}

/* --- Schulze's method --- */

/* Finds the strongest paths with the algorithm of Floyd and Warshall: M. Schulze, "A new monotonic,
 * clone-independent, reversal symmetric, and Condorcet-consistent single-winner election method"
 * (2011), section 2.3.1, with the winning votes as the strength of a link. */
static void find_paths(const struct contest_sums *sums, uint32_t options,
                       struct contest_result *result)
{
    const contest_set *in = &result->passes;
    for (uint32_t x = 0; x < options; x++) {
        for (uint32_t y = 0; y < options; y++) {
            bool both = x != y && contest_set_has(in, x) && contest_set_has(in, y);
            uint64_t votes = sums->pairs[x][y];
            result->paths[x][y] = both && votes > sums->pairs[y][x] ? votes : 0;
        }
    }
    for (uint32_t middle = 0; middle < options; middle++) {
        for (uint32_t x = 0; x < options; x++) {
            for (uint32_t y = 0; y < options; y++) {
                uint64_t first = result->paths[x][middle];
                uint64_t second = result->paths[middle][y];
                uint64_t weakest = first < second ? first : second;
                if (x != y && weakest > result->paths[x][y]) {
                    result->paths[x][y] = weakest;
                }
            }
        }
    }
}

/* Returns the options that no other option of the set beats by strongest paths. */
static contest_set unbeaten(const struct contest_result *result, const contest_set *options)
{
    contest_set best = *options;
    CONTEST_SET_EACH (x, options) {
        CONTEST_SET_EACH (y, options) {
            if (result->paths[y][x] > result->paths[x][y]) {
                contest_set_remove(&best, x);
                break;
            }
        }
    }
    ASSERT(!contest_set_is_empty(&best)); /* "beats" is transitive: Schulze 2011, 4.1 */
    return best;
}

static void seat_by_order(const struct contest *contest, struct contest_result *result)
{
    contest_set left = result->passes;
    bool clear = true;
    for (contest_index place = 1; !contest_set_is_empty(&left); place++) {
        contest_set best = unbeaten(result, &left);
        CONTEST_SET_EACH (i, &best) {
            result->order[i] = place;
        }
        clear = clear && seat_equals(contest, result, &best);
        contest_set_remove_all(&left, &best);
    }
}

/* --- The outcome --- */

/* Evaluates quorum, vetoes and expert reviews for the leading option. Only contests for one seat
 * have vetoes and reviews. */
static void decide_gates(const struct contest_parts *parts, const struct contest *contest,
                         const struct tally_roll *roll, const struct contest_result *result,
                         struct tally_verdict *verdict)
{
    struct tally cast = *parts->tally.cast;
    struct tally_roll of_leader = *roll;
    if (result->leader_count > 0 && contest->seats == 1) {
        uint32_t first = result->leaders[0];
        of_leader.overruled = first < LIMIT_OPTIONS ? roll->overruled >> first : 0;
        cast.veto_heads = parts->cast->vetoes[first];
        cast.approvals = parts->cast->approvals[first];
        cast.objections = parts->cast->objections[first];
    }
    struct tally_parts gated = parts->tally;
    gated.cast = &cast;
    tally_decide_gates(&gated, contest->rule, &of_leader, verdict);
}

/* Sets verdict.support and support_of for the leading option. The method stv has no such
 * figures. */
static void decide_support(const struct contest *contest, const struct contest_sums *sums,
                           struct contest_result *result)
{
    struct tally_verdict *verdict = &result->verdict;
    verdict->support_passes = !contest_set_is_empty(&result->passes);
    if (result->leader_count == 0) {
        return;
    }
    uint32_t first = result->leaders[0];
    uint32_t none = contest->options;
    if (contest->rule->method == TALLY_RANKED) {
        verdict->support = sums->pairs[first][none];
        verdict->support_of = sums->pairs[first][none] + sums->pairs[none][first];
    } else if (contest->rule->method != TALLY_STV) {
        verdict->support = sums->votes[first];
        verdict->support_of = result->of;
    }
}

static enum tally_outcome outcome_of(const struct contest *contest,
                                     const struct contest_result *result)
{
    const struct tally_verdict *verdict = &result->verdict;
    if (!verdict->quorum_met) {
        return TALLY_NO_QUORUM;
    }
    if (!verdict->support_passes) {
        return TALLY_FAILED;
    }
    if (contest_open_tie(result) != nullptr) {
        return TALLY_TIED;
    }
    contest_set winners = contest_leaders(result);
    contest_set_remove_all(&winners, &contest->removed);
    if (result->leader_count > 0 && contest_set_is_empty(&winners)) {
        return TALLY_FAILED;
    }
    if (verdict->veto_rejects) {
        return TALLY_REJECTED_BY_VETO;
    }
    if (verdict->veto_revises) {
        return TALLY_TO_REVISION;
    }
    return verdict->experts_met ? TALLY_PASSED : TALLY_EXPERTS_MISSING;
}

void contest_decide(const struct contest_parts *parts, const struct contest *contest,
                    const struct tally_roll *roll, struct contest_result *result)
{
    ASSERT(parts != NULL && contest != NULL && result != NULL);
    ASSERT(contest->seats >= 1 && contest->seats <= contest->options);
    const struct tally_rule *rule = contest->rule;
    const struct tally *cast = parts->tally.cast;
    const struct contest_sums *sums = parts->cast;
    struct contest_base base = {
        .answered = cast->scored_weight, .abstained = cast->abstain_weight, .roll = roll->weight};
#ifdef CONTEST_WIDE /* the sums are too large for the stack, and nobody delegates in a recount */
    ASSERT(parts->tally.carried == NULL);
#else
    const struct tally *carried = parts->tally.carried;
    struct contest_sums both;
    if (carried != NULL && !MUTANT(carried_options_ignored)) {
        ASSERT(parts->carried != NULL);
        both = *parts->cast;
        contest_sum(&both, parts->carried);
        sums = &both;
        base.answered += carried->scored_weight;
        base.abstained += carried->abstain_weight;
    }
#endif
    base.roll = tally_counted_of(base.roll, base.answered + base.abstained, roll->absent_halvings);
    base.none = sums->none;
    if (rule->method == TALLY_RANKED) {
        result->passes = passing_ranks(contest, sums);
        find_paths(sums, contest->options, result);
        seat_by_order(contest, result);
    } else if (rule->method != TALLY_STV) {
        result->of = contest_base_of(rule, &base);
        result->passes = passing_votes(contest, sums, &base);
        seat_by_votes(contest, sums, result);
    }
    decide_gates(parts, contest, roll, result, &result->verdict);
    decide_support(contest, sums, result);
    if (rule->method == TALLY_STV) {
        /* `quota` is 0 until the papers are counted. They may rank only withdrawn options. */
        result->verdict.support_passes = base.answered > 0 &&
                                         (result->quota == 0 || result->of > 0);
    }
    result->verdict.outcome = outcome_of(contest, result);
}
