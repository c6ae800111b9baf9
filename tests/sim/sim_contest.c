/* Counts questions with options by docs/reference/SEMANTICS.md from the ballots, in the simplest
 * way. */
#include "sim/sim_recount.h"

/* The voters without a ballot. */
struct rest {
    uint64_t heads, weight, vetoers, experts;
};

static unsigned count_options(const struct sim_poll *poll, unsigned question)
{
    return (unsigned)strlen(poll->options[question]);
}

static bool asks_half(const struct sim_rule *rule)
{
    return 2 * rule->pass.numerator >= rule->pass.denominator;
}

static bool meets(const struct sim_rule *rule, uint64_t votes, uint64_t of)
{
    int side = sim_recount_compare(votes, of, rule->pass);
    return votes > 0 && (rule->at_least ? side >= 0 : side > 0);
}

/* --- Approval and scores --- */

/* Returns whether a winner needs more votes than "none of these". */
static bool counts_none(const struct sim_poll *poll, unsigned question)
{
    const struct sim_rule *rule = &poll->rules[question];
    return poll->has_rules_8 && rule->approval && (!poll->is_secret || rule->most == 1);
}

/* Returns the total with which the votes of an option are compared. `answered` is the weight of the
 * voters who did not abstain. */
static uint64_t whole_of(const struct sim_rule *rule, uint64_t answered, uint64_t abstained,
                         uint64_t roll)
{
    if (rule->score) {
        return rule->max * answered;
    }
    return rule->base == 'd' ? answered : rule->base == 'c' ? answered + abstained : roll;
}

static bool votes_pass(const struct sim_rule *rule, uint64_t votes, uint64_t answered,
                       uint64_t abstained, uint64_t roll)
{
    if (rule->approval && asks_half(rule) && votes <= answered - votes) {
        return false; /* a tie does not pass */
    }
    return meets(rule, votes, whole_of(rule, answered, abstained, roll));
}

/* --- Ranked --- */

static bool beats_none(const struct sim_rule *rule, uint64_t before, uint64_t behind)
{
    return !(asks_half(rule) && before <= behind) && meets(rule, before, before + behind);
}

static bool prefers(const struct sim_rule *rule, const struct sim_answer *given, unsigned x,
                    unsigned y)
{
    uint64_t rank = given->values[x];
    uint64_t other = given->values[y];
    return rank > 0 && (other > 0 ? rank < other : !rule->skip);
}

static uint64_t link_of(const struct sim_contest *result, unsigned x, unsigned y)
{
    return result->pairs[x][y] > result->pairs[y][x] ? result->pairs[x][y] : 0;
}

/* Returns the strength of the strongest path between two options: tries all paths that pass each
 * option at most once. `seen` has the options of the path so far, as bits. */
static uint64_t strongest(const struct sim_contest *result, unsigned from, unsigned to,
                          unsigned seen)
{
    uint64_t best = link_of(result, from, to);
    seen |= 1u << from;
    for (unsigned next = 0; next < SIM_OPTIONS; next++) {
        if (next == to || !result->passes[next] || (seen >> next & 1) != 0) {
            continue;
        }
        uint64_t first = link_of(result, from, next);
        uint64_t rest = first > best ? strongest(result, next, to, seen) : 0;
        uint64_t weakest = first < rest ? first : rest;
        best = weakest > best ? weakest : best;
    }
    return best;
}

/* Returns whether an option without a place is better than this one. */
static bool is_beaten(const struct sim_contest *result, unsigned option)
{
    bool beaten = false;
    for (unsigned i = 0; i < SIM_OPTIONS; i++) {
        beaten = beaten || (result->passes[i] && result->order[i] == 0 &&
                            result->paths[i][option] > result->paths[option][i]);
    }
    return beaten;
}

static void put_in_order(struct sim_contest *result)
{
    for (unsigned x = 0; x < SIM_OPTIONS; x++) {
        for (unsigned y = 0; y < SIM_OPTIONS; y++) {
            bool both = x != y && result->passes[x] && result->passes[y];
            result->paths[x][y] = both ? strongest(result, x, y, 0) : 0;
        }
    }
    for (unsigned place = 1; place <= SIM_OPTIONS; place++) {
        bool best[SIM_OPTIONS];
        for (unsigned i = 0; i < SIM_OPTIONS; i++) {
            best[i] = result->passes[i] && result->order[i] == 0 && !is_beaten(result, i);
        }
        for (unsigned i = 0; i < SIM_OPTIONS; i++) {
            result->order[i] = best[i] ? place : result->order[i];
        }
    }
}

/* --- Seats --- */

/* Gives the seats to the options in the order of `places` (from 1; 0: cannot win). Stops at a tie
 * that no rule resolves. */
static void seat(const struct sim_rule *rule, unsigned seats, const unsigned places[SIM_OPTIONS],
                 struct sim_contest *result)
{
    for (unsigned place = 1; place <= SIM_OPTIONS && !result->tied; place++) {
        unsigned equals = 0;
        for (unsigned i = 0; i < SIM_OPTIONS; i++) {
            equals += places[i] == place;
        }
        unsigned left = seats - result->leader_count;
        result->tied = left > 0 && equals > left && !rule->listed;
        for (unsigned i = 0; i < SIM_OPTIONS && !result->tied; i++) {
            if (places[i] == place && result->leader_count < seats) {
                result->leaders[result->leader_count++] = i;
            }
        }
    }
}

static void seat_by_votes(const struct sim_rule *rule, unsigned seats, struct sim_contest *result)
{
    unsigned places[SIM_OPTIONS] = {0};
    for (unsigned i = 0; i < SIM_OPTIONS; i++) {
        places[i] = result->passes[i] ? 1 : 0;
        for (unsigned j = 0; j < SIM_OPTIONS && result->passes[i]; j++) {
            places[i] += result->passes[j] && result->votes[j] > result->votes[i];
        }
    }
    seat(rule, seats, places, result);
}

/* --- Counting --- */

static void add_answer(const struct sim_rule *rule, unsigned options, const struct sim_voter *voter,
                       const struct sim_answer *given, struct sim_contest *result)
{
    bool is_empty = true;
    for (unsigned i = 0; i < options; i++) {
        uint64_t value = given->values[i];
        is_empty = is_empty && value == 0;
        uint64_t times = rule->score ? value : rule->stv ? value == 1 : value > 0;
        result->votes[i] += times * voter->weight;
    }
    result->none += is_empty ? voter->weight : 0;
    unsigned places = !rule->ranked ? 0 : options + (rule->none ? 1 : 0);
    for (unsigned x = 0; x < places; x++) {
        for (unsigned y = 0; y < places; y++) {
            result->pairs[x][y] += prefers(rule, given, x, y) ? voter->weight : 0;
        }
    }
}

/* Adds the vetoes and reviews of an option to the sums. */
static void add_gates(const struct sim_poll *poll, unsigned question, unsigned option,
                      struct sim_sums *sums)
{
    for (unsigned i = 0; i < poll->voter_count; i++) {
        const struct sim_answer *given = &poll->voters[i].answers[question];
        if (poll->voters[i].ballots > 0) {
            sums->vetoes += given->vetoes[option];
            sums->approvals += given->reviews[option] > 0;
            sums->objections += given->reviews[option] < 0;
        }
    }
}

static void find_leaders(const struct sim_poll *poll, unsigned question,
                         const struct sim_sums *sums, uint64_t roll, struct sim_contest *result)
{
    const struct sim_rule *rule = &poll->rules[question];
    unsigned options = count_options(poll, question);
    if (rule->stv) {
        if (strcmp(poll->state, "closed") == 0) {
            sim_transfer_count(poll, question, result);
        }
        return;
    }
    for (unsigned i = 0; i < options; i++) {
        result->passes[i] = !rule->ranked
                                ? votes_pass(rule, result->votes[i], sums->all.scored[1],
                                             sums->all.abstain[1], roll)
                                : result->votes[i] > 0 &&
                                      (!rule->none || beats_none(rule, result->pairs[i][options],
                                                                 result->pairs[options][i]));
        result->passes[i] = result->passes[i] && !poll->withdrawn[question][i] &&
                            result->votes[i] > result->none;
    }
    if (rule->ranked) {
        put_in_order(result);
        seat(rule, poll->seats[question], result->order, result);
    } else {
        result->of = whole_of(rule, sums->all.scored[1], sums->all.abstain[1], roll);
        seat_by_votes(rule, poll->seats[question], result);
    }
}

static const char *decide(const struct sim_gates *gates, const struct sim_contest *result,
                          bool passes)
{
    return !gates->quorum ? "no_quorum"
           : !passes      ? "failed"
           : result->tied ? "tied"
           : result->leader_count > 0 && result->removed_leaders == result->leader_count ? "failed"
           : gates->rejects  ? "rejected_by_veto"
           : gates->revises  ? "to_revision"
           : !gates->experts ? "experts_missing"
                             : "passed";
}

void sim_contest_count(const struct sim_poll *poll, unsigned question, const struct sim_sums *sums,
                       struct sim_figures *figures)
{
    const struct sim_rule *rule = &poll->rules[question];
    struct sim_contest *result = &figures->result;
    struct sim_sums all = *sums;
    unsigned options = count_options(poll, question);
    for (unsigned i = 0; i < poll->voter_count; i++) {
        const struct sim_voter *voter = &poll->voters[i];
        const struct sim_answer *given = &voter->answers[question];
        if (sim_recount_counts(voter) && given->choice == SIM_CHOSEN) {
            add_answer(rule, options, voter, given, result);
        }
    }
    result->none = counts_none(poll, question) ? result->none : 0;
    find_leaders(poll, question, sums, figures->weight, result);
    for (unsigned i = 0; i < result->leader_count; i++) {
        result->removed_leaders += poll->removed[question][result->leaders[i]];
    }
    bool passes = rule->stv && sums->all.scored[1] > 0 && strcmp(poll->state, "closed") != 0;
    for (unsigned i = 0; i < options; i++) {
        passes = passes || result->passes[i];
    }
    if (result->leader_count > 0 && !rule->stv) {
        unsigned first = result->leaders[0];
        uint64_t before = result->pairs[first][options];
        figures->support[0] = rule->ranked ? before : result->votes[first];
        figures->support[1] = rule->ranked ? before + result->pairs[options][first] : result->of;
        if (poll->seats[question] == 1) {
            add_gates(poll, question, first, &all);
        }
    }
    struct sim_gates gates = sim_recount_gates(rule, &all, figures);
    figures->outcome = decide(&gates, result, passes);
}

/* --- Closing early --- */

static struct rest find_rest(const struct sim_poll *poll, unsigned question)
{
    struct rest rest = {0};
    for (unsigned i = 0; i < poll->voter_count; i++) {
        const struct sim_voter *voter = &poll->voters[i];
        if (voter->ballots == 0) {
            rest.heads += voter->elector;
            rest.weight += voter->elector ? voter->weight : 0;
            rest.vetoers += voter->vetoer[question];
            rest.experts += voter->expert[question];
        }
    }
    return rest;
}

/* Returns the conditions that hold if all of the rest answer, for the winner or against it. */
static struct sim_gates complete(const struct sim_rule *rule, struct sim_sums sums,
                                 const struct rest *rest, struct sim_figures figures, bool favour)
{
    sums.all.scored[0] += rest->heads;
    sums.all.scored[1] += rest->weight;
    sums.veto_answered += rest->vetoers;
    sums.vetoes += favour ? 0 : rest->vetoers;
    sums.approvals += favour ? rest->experts : 0;
    sums.objections += favour ? 0 : rest->experts;
    return sim_recount_gates(rule, &sums, &figures);
}

static bool same_gates(const struct sim_gates *one, const struct sim_gates *other)
{
    return one->rejects == other->rejects && one->revises == other->revises &&
           one->experts == other->experts;
}

static bool is_leader(const struct sim_contest *result, unsigned option)
{
    bool found = false;
    for (unsigned i = 0; i < result->leader_count; i++) {
        found = found || result->leaders[i] == option;
    }
    return found;
}

/* Returns whether the rest cannot change who has a seat by votes: each winner passes whatever they
 * do, and leads each option that could pass by more than they can add. */
static bool votes_settled(const struct sim_poll *poll, unsigned question,
                          const struct sim_sums *sums, const struct rest *rest,
                          const struct sim_figures *figures)
{
    const struct sim_rule *rule = &poll->rules[question];
    const struct sim_contest *result = &figures->result;
    uint64_t answered = sums->all.scored[1] + rest->weight;
    uint64_t least = rule->score ? rule->min * rest->weight : 0;
    uint64_t most = rule->score ? rule->max * rest->weight : rest->weight;
    bool full = result->leader_count == poll->seats[question];
    for (unsigned i = 0; i < count_options(poll, question); i++) {
        bool leads = is_leader(result, i);
        uint64_t votes = result->votes[i] + (leads ? least : most);
        uint64_t none = result->none + (leads && counts_none(poll, question) ? rest->weight : 0);
        bool passes = votes > none &&
                      votes_pass(rule, votes, answered, sums->all.abstain[1], figures->weight);
        if (passes != leads) {
            if (leads || !full) {
                return false;
            }
            for (unsigned j = 0; j < result->leader_count; j++) {
                if (result->votes[result->leaders[j]] + least <= votes) {
                    return false;
                }
            }
        }
    }
    return true;
}

static bool order_settled(const struct sim_poll *poll, unsigned question, const struct rest *rest,
                          const struct sim_contest *result)
{
    const struct sim_rule *rule = &poll->rules[question];
    unsigned options = count_options(poll, question);
    unsigned first = result->leaders[0];
    bool clear = poll->seats[question] == 1 && result->leader_count == 1;
    for (unsigned i = 0; i < options && clear; i++) {
        clear = i == first || result->pairs[first][i] > result->pairs[i][first] + rest->weight;
    }
    return clear && (!rule->none || beats_none(rule, result->pairs[first][options],
                                               result->pairs[options][first] + rest->weight));
}

bool sim_contest_settled(const struct sim_poll *poll, unsigned question,
                         const struct sim_sums *sums, const struct sim_figures *figures)
{
    const struct sim_rule *rule = &poll->rules[question];
    const struct sim_contest *result = &figures->result;
    struct rest rest = find_rest(poll, question);
    struct sim_figures now = *figures;
    struct sim_sums all = *sums;
    if (rule->stv || (rest.heads == 0 && rest.experts == 0)) {
        return !rule->stv;
    }
    if (result->leader_count > 0 && poll->seats[question] == 1) {
        add_gates(poll, question, result->leaders[0], &all);
    }
    struct sim_gates silent = sim_recount_gates(rule, &all, &now);
    struct sim_gates favour = complete(rule, all, &rest, now, true);
    struct sim_gates against = complete(rule, all, &rest, now, false);
    if (!favour.quorum) {
        return true; /* the quorum cannot be reached any more */
    }
    bool clear = silent.quorum && !result->tied &&
                 (rule->ranked ? order_settled(poll, question, &rest, result)
                               : votes_settled(poll, question, sums, &rest, figures));
    return clear && (result->leader_count == 0 ||
                     (same_gates(&silent, &favour) && same_gates(&silent, &against)));
}
