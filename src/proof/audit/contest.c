/* See contest.h. */
#include "proof/audit/contest.h"

static const char PASSED[] = "passed";
static const char FAILED[] = "failed";
static const char NO_QUORUM[] = "no_quorum";
static const char TIED[] = "tied";
static const char EXPERTS_MISSING[] = "experts_missing";

/* --- Adding up ballots --- */

/* Returns whether a ballot prefers one option to another, given their ranks (0: no rank). */
static bool prefers(const struct audit_rule *rule, uint16_t rank, uint16_t other)
{
    return rank != 0 && (other == 0 ? !rule->skips_unranked : rank < other);
}

/* Returns the votes that an option gets from a ballot of weight 1. `value` is the option's value in
 * the answer. */
static uint64_t votes_of(const struct audit_rule *rule, uint16_t value)
{
    return rule->method == AUDIT_METHOD_SCORE ? value
           : rule->method == AUDIT_METHOD_STV ? value == 1
                                              : value != 0;
}

/* Adds the choice of one voter to the result, and the options that the voter marked to the set
 * `ranked`. */
static void add_choice(const struct audit_rule *rule, const struct audit_contest *contest,
                       const struct audit_marks *marks, uint64_t weight, bool carried,
                       struct audit_result *result, uint32_t *ranked)
{
    uint32_t places = contest->options + (rule->none ? 1 : 0);
    uint32_t marked = 0;
    for (uint32_t x = 0; x < places; x++) {
        for (uint32_t y = 0; rule->method == AUDIT_METHOD_RANKED && y < places; y++) {
            result->pairs[x][y] += prefers(rule, marks->values[x], marks->values[y]) ? weight : 0;
        }
        if (x < contest->options) {
            uint64_t votes = votes_of(rule, marks->values[x]) * weight;
            result->votes[x] += votes;
            result->carried[x] += carried ? votes : 0;
            marked |= marks->values[x] != 0 ? 1u << x : 0;
        }
    }
    *ranked |= marked;
    result->none += contest->counts_none && marked == 0 ? weight : 0;
}

static void add_gates(const struct audit_contest *contest, const struct audit_marks *marks,
                      struct audit_result *result)
{
    for (uint32_t i = 0; i < contest->options; i++) {
        result->vetoes[i] += audit_set_has(marks->vetoes, i);
        result->approvals[i] += audit_set_has(marks->approvals, i);
        result->objections[i] += audit_set_has(marks->objections, i);
    }
}

/* Returns the assumed ballot of an absent voter who supports all options (`favour`), or opposes
 * all. In a ranking, all options share one rank, and `none` comes after or before them. */
static struct audit_marks marks_of_rest(const struct audit_rule *rule,
                                        const struct audit_contest *contest,
                                        const struct audit_voter *voter, unsigned question,
                                        bool favour)
{
    struct audit_marks marks = {0};
    ASSERT(contest->options >= 1 && contest->options <= LIMIT_OPTIONS);
    uint32_t all = UINT32_MAX >> (LIMIT_OPTIONS - contest->options);
    for (uint32_t i = 0; i < contest->options; i++) {
        marks.values[i] = rule->method == AUDIT_METHOD_SCORE
                              ? (uint16_t)(favour ? rule->max : rule->min)
                          : rule->method == AUDIT_METHOD_RANKED ? 2
                                                                : favour;
    }
    marks.values[contest->options] = rule->method == AUDIT_METHOD_RANKED ? (favour ? 3 : 1) : 0;
    if ((voter->expert >> question & 1u) != 0) {
        marks.approvals = favour ? all : 0;
        marks.objections = favour ? 0 : all;
    }
    marks.vetoes = !favour && (voter->vetoer >> question & 1u) != 0 ? all : 0;
    return marks;
}

/* Adds up all ballots, including those assumed for the absent voters. Returns the set of options
 * that somebody ranked. */
static uint32_t add_up(const struct audit_roll *roll, const struct audit_rule *rule,
                       const struct audit_contest *contest, unsigned question, enum audit_rest rest,
                       struct audit_result *result)
{
    uint32_t ranked = 0;
    audit_count_answers(roll, rule, question, rest, &result->figures);
    for (size_t i = 0; i < roll->count; i++) {
        const struct audit_voter *voter = audit_roll_at(roll, i);
        const struct audit_marks *marks = audit_marks_for(voter, contest, question);
        if (voter->answers != NULL) {
            add_gates(contest, &voter->marks[contest->number], result);
        } else if (rest != AUDIT_REST_SILENT) {
            const struct audit_marks assumed =
                marks_of_rest(rule, contest, voter, question, rest == AUDIT_REST_IN_FAVOUR);
            add_gates(contest, &assumed, result);
            if (voter->elector) {
                add_choice(rule, contest, &assumed, voter->weight, false, result, &ranked);
            }
            continue;
        }
        if (marks != NULL) {
            add_choice(rule, contest, marks, voter->weight, voter->answers == NULL, result,
                       &ranked);
        }
    }
    if (contest->counts_none && contest->has_only_sums) { /* each voter has at most one vote */
        result->none = result->figures.scored[1];
        for (uint32_t i = 0; i < contest->options; i++) {
            result->none -= result->votes[i] < result->none ? result->votes[i] : result->none;
        }
    }
    return ranked;
}

/* --- Who may win --- */

static uint64_t base_of(const struct audit_roll *roll, const struct audit_rule *rule,
                        const struct audit_figures *figures)
{
    uint64_t answered = figures->scored[1] + figures->carried.scored[1];
    if (rule->method == AUDIT_METHOD_SCORE) {
        return rule->max * answered;
    }
    if (rule->method != AUDIT_METHOD_APPROVAL || rule->base == AUDIT_BASE_DECISIVE) {
        return answered;
    }
    uint64_t cast = answered + figures->abstain[1] + figures->carried.abstain[1];
    return rule->base == AUDIT_BASE_CAST
               ? cast
               : audit_counted_of(roll->halvings, figures->roll_weight, cast);
}

static bool may_win(const struct audit_rule *rule, const struct audit_contest *contest,
                    const struct audit_result *result, uint32_t option, uint32_t ranked)
{
    const struct audit_figures *figures = &result->figures;
    uint64_t votes = result->votes[option];
    uint64_t over_none = result->pairs[option][contest->options];
    uint64_t under_none = result->pairs[contest->options][option];
    switch (rule->method) {
    case AUDIT_METHOD_RANKED:
        return audit_set_has(ranked, option) &&
               (!rule->none ||
                audit_count_passes(rule, over_none, over_none + under_none, under_none));
    case AUDIT_METHOD_STV:
        return audit_set_has(ranked, option);
    default:
        return votes > result->none &&
               audit_count_passes(rule, votes, result->of,
                                  figures->scored[1] + figures->carried.scored[1] - votes);
    }
}

/* --- Seats --- */

/* Sets the places of the options that may win, in the order of their votes. */
static void place_by_votes(const struct audit_contest *contest, struct audit_result *result)
{
    for (uint32_t x = 0; x < contest->options; x++) {
        result->place[x] = audit_set_has(result->passes, x);
        for (uint32_t y = 0; result->place[x] > 0 && y < contest->options; y++) {
            result->place[x] += audit_set_has(result->passes, y) &&
                                result->votes[y] > result->votes[x];
        }
    }
}

static void seat(struct audit_result *result, uint32_t set, uint32_t most)
{
    for (uint32_t i = 0; i < LIMIT_OPTIONS && most > 0; i++) {
        if (audit_set_has(set, i)) {
            result->leaders[result->leader_count++] = i;
            most--;
        }
    }
}

/* Gives the seats to the options in the order of their places. If more options share a place than
 * seats are left, they are tied. */
static void fill_seats(const struct audit_rule *rule, const struct audit_contest *contest,
                       struct audit_result *result)
{
    for (uint32_t place = 1; place <= contest->options; place++) {
        uint32_t left = contest->seats - result->leader_count;
        uint32_t here = 0;
        for (uint32_t i = 0; i < contest->options; i++) {
            here |= result->place[i] == place ? 1u << i : 0;
        }
        if (left == 0 || audit_set_count(here) <= left) {
            seat(result, here, left);
            continue;
        }
        struct audit_tie tie = {.seats = left, .options = here, .by = AUDIT_TIE_BY_NOBODY};
        result->tied = !rule->listed;
        if (rule->listed) {
            uint32_t first = result->leader_count;
            seat(result, here, left);
            tie.by = AUDIT_TIE_BY_LISTED;
            for (uint32_t i = first; i < result->leader_count; i++) {
                tie.chosen |= 1u << result->leaders[i];
            }
        }
        result->ties[result->tie_count++] = tie;
        return;
    }
}

/* --- The outcome --- */

/* Sets the figure `support` for the leading option, if the method has such a figure. */
static void set_support(const struct audit_rule *rule, const struct audit_contest *contest,
                        struct audit_result *result)
{
    uint64_t *support = result->figures.support;
    uint32_t first = result->leaders[0];
    uint32_t none = contest->options;
    if (result->leader_count == 0 || rule->method == AUDIT_METHOD_STV) {
        return;
    }
    support[0] = result->votes[first];
    support[1] = result->of;
    if (rule->method == AUDIT_METHOD_RANKED) {
        support[0] = result->pairs[first][none];
        support[1] = result->pairs[first][none] + result->pairs[none][first];
    }
}

/* Checks whether vetoes or missing expert reviews stop the option that won the count. Returns the
 * outcome. */
static const char *pass_gates(const struct audit_roll *roll, const struct audit_rule *rule,
                              const struct audit_contest *contest, struct audit_result *result)
{
    struct audit_figures *figures = &result->figures;
    bool one = contest->seats == 1 && result->leader_count == 1;
    uint32_t winner = result->leaders[0];
    figures->veto[0] = one ? result->vetoes[winner] : 0;
    figures->approvals = one ? result->approvals[winner] : 0;
    figures->objections = one ? result->objections[winner] : 0;
    const char *vetoed = audit_count_vetoed(rule, figures);
    vetoed = one && audit_set_has(roll->overruled, winner) ? NULL : vetoed;
    return vetoed != NULL ? vetoed : audit_count_reviewed(rule, figures) ? PASSED : EXPERTS_MISSING;
}

static void count(const struct audit_roll *roll, const struct audit_rule *rule,
                  const struct audit_contest *contest, unsigned question, enum audit_rest rest,
                  struct audit_result *result)
{
    *result = (struct audit_result){0};
    uint32_t ranked = add_up(roll, rule, contest, question, rest, result);
    result->of = base_of(roll, rule, &result->figures);
    for (uint32_t i = 0; i < contest->options; i++) {
        result->passes |= may_win(rule, contest, result, i, ranked) ? 1u << i : 0;
    }
    result->passes &= ~contest->withdrawn;
    if (rule->method == AUDIT_METHOD_STV && rule->listed) {
        audit_stv(roll, contest, question, &(struct audit_choices){}, result);
    } else if (rule->method == AUDIT_METHOD_STV) {
        audit_stv_untied(roll, contest, question, result);
    } else {
        if (rule->method == AUDIT_METHOD_RANKED) {
            audit_schulze(contest, result);
        } else {
            place_by_votes(contest, result);
        }
        fill_seats(rule, contest, result);
    }
    set_support(rule, contest, result);
    bool quorate = audit_count_quorate(roll, rule, &result->figures);
    const char *gates = pass_gates(roll, rule, contest, result);
    if (result->leader_count > 0 && (audit_leaders(result) & ~contest->removed) == 0) {
        gates = FAILED;
    }
    result->figures.outcome = !quorate              ? NO_QUORUM
                              : result->passes == 0 ? FAILED
                              : result->tied        ? TIED
                                                    : gates;
}

void audit_contest_count(const struct audit_roll *roll, const struct audit_rule *rule,
                         const struct audit_contest *contest, unsigned question, bool cancelled,
                         struct audit_result *result)
{
    ASSERT(contest->options >= 1 && contest->options <= LIMIT_OPTIONS && contest->seats >= 1);
    if (!cancelled || rule->method != AUDIT_METHOD_STV) {
        count(roll, rule, contest, question, AUDIT_REST_SILENT, result);
    } else {
        *result = (struct audit_result){0};
        (void)add_up(roll, rule, contest, question, AUDIT_REST_SILENT, result);
        (void)audit_count_quorate(roll, rule, &result->figures);
    }
    result->figures.outcome = cancelled ? "cancelled" : result->figures.outcome;
}

/* --- Closing early --- */

/* Returns whether the vetoes against an option, and its reviews, lead to the same results in both
 * counts. */
static bool same_gates(const struct audit_rule *rule, const struct audit_result *one,
                       const struct audit_result *other, uint32_t option)
{
    const struct audit_result *results[] = {one, other};
    const char *vetoed[2];
    bool reviewed[2];
    for (unsigned i = 0; i < 2; i++) {
        struct audit_figures figures = results[i]->figures;
        figures.veto[0] = results[i]->vetoes[option];
        figures.approvals = results[i]->approvals[option];
        figures.objections = results[i]->objections[option];
        vetoed[i] = audit_count_vetoed(rule, &figures);
        reviewed[i] = audit_count_reviewed(rule, &figures);
    }
    return vetoed[0] == vetoed[1] && reviewed[0] == reviewed[1];
}

/* Three counts of a question: with only the ballots cast, with all absent voters supporting every
 * option, and with all of them opposing every option. */
struct scenarios {
    struct audit_result now, favour, against;
    uint64_t rest; /* total weight of the voters without a ballot */
};

/* Returns whether approvals or scores can no longer change who wins. */
static bool votes_settled(const struct audit_rule *rule, const struct audit_contest *contest,
                          const struct scenarios *scenarios)
{
    const struct audit_result *now = &scenarios->now;
    uint64_t most = scenarios->rest *
                    (rule->method == AUDIT_METHOD_SCORE ? rule->max - rule->min : 1);
    uint32_t always = now->passes & scenarios->favour.passes & scenarios->against.passes;
    uint32_t ever = now->passes | scenarios->favour.passes | scenarios->against.passes;
    uint32_t winners = audit_leaders(now);
    if ((winners & ~always) != 0) {
        return false;
    }
    for (uint32_t other = 0; other < contest->options; other++) {
        if (audit_set_has(winners, other) || !audit_set_has(ever, other)) {
            continue;
        }
        if (now->leader_count < contest->seats) {
            return false; /* the other option could win a free seat */
        }
        for (uint32_t i = 0; i < now->leader_count; i++) {
            uint64_t votes = now->votes[now->leaders[i]];
            if (votes <= now->votes[other] || votes - now->votes[other] <= most) {
                return false;
            }
        }
    }
    return true;
}

/* Returns whether one option beats all others in a ranked count, however the absent voters vote. */
static bool order_settled(const struct audit_contest *contest, const struct scenarios *scenarios)
{
    const struct audit_result *now = &scenarios->now;
    if (contest->seats != 1 || now->leader_count != 1) {
        return false;
    }
    uint32_t winner = now->leaders[0];
    for (uint32_t other = 0; other < contest->options; other++) {
        uint64_t won = now->pairs[winner][other];
        uint64_t lost = now->pairs[other][winner];
        if (other != winner && (won <= lost || won - lost <= scenarios->rest)) {
            return false;
        }
    }
    return audit_set_has(scenarios->against.passes, winner);
}

bool audit_contest_settled(const struct audit_roll *roll, const struct audit_rule *rule,
                           const struct audit_contest *contest, unsigned question)
{
    struct scenarios scenarios = {.rest = 0};
    bool all_voted = true;
    for (size_t i = 0; i < roll->count; i++) {
        const struct audit_voter *voter = audit_roll_at(roll, i);
        bool counts = voter->elector || (voter->expert >> question & 1u) != 0;
        all_voted = all_voted && (voter->answers != NULL || !counts);
        scenarios.rest += voter->answers == NULL && voter->elector ? voter->weight : 0;
    }
    if (rule->method == AUDIT_METHOD_STV || all_voted) {
        return rule->method != AUDIT_METHOD_STV;
    }
    count(roll, rule, contest, question, AUDIT_REST_SILENT, &scenarios.now);
    count(roll, rule, contest, question, AUDIT_REST_IN_FAVOUR, &scenarios.favour);
    count(roll, rule, contest, question, AUDIT_REST_AGAINST, &scenarios.against);
    if (scenarios.against.figures.outcome == NO_QUORUM) {
        return true;
    }
    if (scenarios.now.figures.outcome == NO_QUORUM || scenarios.now.figures.outcome == TIED) {
        return false;
    }
    bool winners = rule->method == AUDIT_METHOD_RANKED ? order_settled(contest, &scenarios)
                                                       : votes_settled(rule, contest, &scenarios);
    uint32_t winner = scenarios.now.leaders[0];
    return winners && (scenarios.now.leader_count == 0 || contest->seats > 1 ||
                       (same_gates(rule, &scenarios.now, &scenarios.favour, winner) &&
                        same_gates(rule, &scenarios.now, &scenarios.against, winner)));
}
