/* See gates.h. */
#include "client/constitution/gates.h"

#include <string.h>

#include "common/base/numbers.h"

#define NOBODY_CAN (LIMIT_MEMBERS + 1) /* more heads than any set has */
#define ROLL_TRIED 1001u               /* a size to which a body without `seats` may grow */

static const struct gate_miss unapproved = {COALITION_REVIEW, "late"},
                              objected = {COALITION_REVIEW, "objected"},
                              held_up = {COALITION_CONCERN, "late"},
                              outvoted = {COALITION_VOTE, "failed"},
                              no_quorum = {COALITION_QUORUM, "no_quorum"},
                              veto_revises = {COALITION_VETO, "to_revision"},
                              veto_rejects = {COALITION_VETO, "rejected_by_veto"},
                              no_experts = {COALITION_EXPERTS, "experts_missing"};

static uint32_t least(uint64_t a, uint64_t b)
{
    return (uint32_t)(a < b ? a : b);
}

/* Returns a - b, or 0 if that is negative. */
static uint32_t surplus(uint32_t a, uint64_t b)
{
    return a - least(a, b);
}

/* --- Gates --- */

/* The step whose gates are being listed. */
struct listing {
    struct gates *gates;
    struct answer step;
    const struct gates_step *own;
    const char *end;
    enum gates_mode mode;
    bool bars_author; /* the step is a review without `self_review` */
    struct gate_list *list;
};

/* Returns 1 if the set contains the author, and the step bars the author. */
static uint32_t barred_in(const struct listing *listing, uint32_t set)
{
    return listing->bars_author ? listing->gates->author_sets >> set & 1u : 0;
}

/* Returns how many members of a set take part in the step. */
static uint32_t heads_of(const struct listing *listing, uint32_t set)
{
    return listing->gates->total.heads[set] - barred_in(listing, set);
}

/* Returns the part of a set's `total` heads or weight that can take sides. */
static uint64_t joined_of(const struct listing *listing, uint32_t set, uint64_t total, bool weighs)
{
    uint64_t idle = listing->mode == GATES_OPPOSED ? listing->gates->invitees[set][weighs] : 0;
    return max_u64(total, idle) - idle;
}

static uint32_t opponents_in(const struct listing *listing, uint32_t set)
{
    return (uint32_t)joined_of(listing, set, heads_of(listing, set), false);
}

/* Returns whether further calls count. They discount the absent and the vacant seats, and waive a
 * condition if all are in favour. */
static bool has_calls(const struct listing *listing)
{
    return listing->mode >= GATES_OPPOSED && listing->own->policy.json != NULL &&
           answer_contains(listing->gates->track, "may", "rules");
}

/* Adds a gate, unless it demands nothing, or missing it leads to the wanted end. */
static void add_gate(const struct listing *listing, struct gate gate)
{
    ASSERT(listing->list->count < GATES_MAX);
    if ((gate.heads == 0 && gate.weight == 0) || listing->list->is_complete) {
        return;
    }
    if (strcmp(gate.miss.end, listing->end) != 0) {
        listing->list->all[listing->list->count++] = gate;
    } else {
        listing->list->is_complete = listing->mode != GATES_BLOCKED;
    }
}

static void need_heads(const struct listing *listing, struct gate_miss miss, uint32_t set,
                       uint64_t heads)
{
    uint32_t with_author = heads == 0 ? 0 : least(heads, NOBODY_CAN) + barred_in(listing, set);
    add_gate(listing, (struct gate){.miss = miss, .set = set, .heads = with_author});
}

static bool has_own_weights(const struct listing *listing, uint32_t set)
{
    return set == SET_VOTERS && !listing->bars_author;
}

/* Returns the total weight of a set. The search knows only the weights in SET_VOTERS. In other sets
 * this assumes that all members are as heavy as the heaviest. */
static uint64_t weight_of(const struct listing *listing, uint32_t set)
{
    return has_own_weights(listing, set) ? listing->gates->total.weight
                                         : heads_of(listing, set) * listing->gates->heaviest[set];
}

/* Demands a weight. Outside SET_VOTERS this converts it to heads, so that the figures can only be
 * too high: supporters count as light when they want to pass, and as heavy when others block. */
static void need_weight(const struct listing *listing, struct gate_miss miss, uint32_t set,
                        uint64_t weight)
{
    struct gates *gates = listing->gates;
    uint64_t each = listing->mode == GATES_BLOCKED ? gates->heaviest[set] : gates->lightest[set];
    if (has_own_weights(listing, set)) {
        add_gate(listing, (struct gate){.miss = miss, .set = set, .weight = weight});
    } else if (weight > 0) {
        gates->is_exact &= gates->lightest[set] == gates->heaviest[set];
        need_heads(listing, miss, set,
                   weight > weight_of(listing, set)
                       ? NOBODY_CAN
                       : least((weight + each - 1) / each, heads_of(listing, set)));
    }
}

/* --- Conditions --- */

/* A vote or review in which `support` of `total` are in favour, and the rest answer `others`. */
struct outcome {
    uint64_t support, total;
    uint64_t idle; /* of `total`: they answer only if they are in favour */
    uint64_t roll; /* of the whole step, for a measure without a group */
    uint64_t seats;
    enum condition_measure others; /* no, abstain, veto, object or missing */
    uint64_t score_min, score_max;
};

static uint64_t measure(const void *context, const struct condition_term *term,
                        enum condition_unit unit)
{
    const struct outcome *outcome = context;
    const uint64_t others = max_u64(outcome->total - outcome->idle, outcome->support) -
                            outcome->support;
    const uint64_t against =
        outcome->others == MEASURE_NO || outcome->others == MEASURE_VETO ? others : 0;
    const uint64_t roll = term->group.size > 0 ? outcome->total : outcome->roll;
    (void)unit;
    switch (term->measure) {
    case MEASURE_YES:
    case MEASURE_APPROVE:
        return outcome->support;
    case MEASURE_NO:
        return against;
    case MEASURE_SCORE:
        return outcome->support * outcome->score_max + against * outcome->score_min;
    case MEASURE_MAX_SCORE:
        return (outcome->support + against) * outcome->score_max;
    case MEASURE_PRESENT:
        return outcome->others == MEASURE_MISSING ? outcome->support : outcome->support + others;
    case MEASURE_ROLL:
        return roll;
    case MEASURE_SEATS:
        return max_u64(roll, outcome->seats);
    default:
        return term->measure == outcome->others ? others : 0;
    }
}

/* Returns the least support that meets a condition, or more than the total if none does. */
static uint64_t support_to_meet(const struct condition *condition, struct outcome outcome)
{
    uint64_t low = 0;
    for (uint64_t high = outcome.total + 1; low < high;) {
        struct condition_figures figures;
        outcome.support = low + (high - low) / 2;
        condition_test(condition, measure, &outcome, &figures);
        high = figures.met ? outcome.support : high;
        low = figures.met ? low : outcome.support + 1;
    }
    return low;
}

/* Demands enough support to meet a condition against each of the `count` answers in `others`,
 * or with the best of them if the others help. */
static void need_condition(const struct listing *listing, const struct gates_condition *condition,
                           struct gate_miss miss, const enum condition_measure *others,
                           size_t count)
{
    const struct condition *parsed = &condition->parsed;
    const bool weighs = parsed->unit == CONDITION_WEIGHT;
    const uint32_t whole = listing->own->set;
    struct outcome outcome = {.total = weighs ? weight_of(listing, condition->set)
                                              : heads_of(listing, condition->set),
                              .roll = weighs ? weight_of(listing, whole) : heads_of(listing, whole),
                              .score_min = answer_u64(listing->own->policy, "min"),
                              .score_max = answer_u64(listing->own->policy, "max")};
    outcome.idle = outcome.total - joined_of(listing, condition->set, outcome.total, weighs);
    if (has_calls(listing)) {
        outcome.roll = joined_of(listing, whole, outcome.roll, weighs);
        outcome.total -= outcome.idle;
        outcome.idle = 0;
    } else {
        outcome.seats = condition->seats;
    }
    uint64_t needed = 0;
    for (size_t i = 0; i < count; i++) {
        outcome.others = others[i];
        uint64_t support = support_to_meet(parsed, outcome);
        needed = i == 0 || (support < needed) == (listing->mode == GATES_HELPED) ? support : needed;
    }
    if (has_calls(listing) && needed > outcome.total) {
        need_heads(listing, outvoted, whole, opponents_in(listing, whole));
        return;
    }
    (weighs ? need_weight : need_heads)(listing, miss, condition->set, needed);
}

/* --- Votes --- */

/* Returns the least whole number that is at least a share [n, d] of `total`, or 0 for no share. */
static uint64_t share_of(struct answer share, uint64_t total)
{
    uint64_t denominator = answer_u64(share, "1");
    return denominator == 0
               ? 0
               : (uint64_t)(((unsigned __int128)total * answer_u64(share, "0") + denominator - 1) /
                            denominator);
}

/* Returns the least weight in favour that meets `pass`, or more than `total` if none does. The rest
 * of `turnout` votes against, and the others stay away. */
static uint64_t support_needed(struct answer policy, uint64_t total, uint64_t turnout)
{
    bool is_score = answer_is(policy, "method", "score");
    bool is_eligible = answer_is(policy, "base", "eligible");
    bool must_exceed = answer_is(policy, "pass.2", ">");
    uint64_t top = is_score ? answer_u64(policy, "max") : 1;
    uint64_t bottom = is_score ? answer_u64(policy, "min") : 0;
    bool is_default = answer_is(policy, "method", "ranked") && !answer_has(policy, "pass") &&
                      !json_is_false(answer_at(policy, "none").json);
    uint64_t numerator = is_default ? 1 : answer_u64(policy, "pass.0");
    uint64_t denominator = is_default ? 2 : answer_u64(policy, "pass.1");
    uint64_t low = bottom > 0 && turnout > 0 ? 0 : 1; /* the lowest score may be enough */
    for (uint64_t high = total + 1; low < high && denominator > 0;) {
        uint64_t yes = low + (high - low) / 2;
        uint64_t no = max_u64(turnout, yes) - yes;
        unsigned __int128 have = (unsigned __int128)(yes * top + no * bottom) * denominator;
        unsigned __int128 need = (unsigned __int128)(is_eligible ? total : yes + no) * top *
                                 numerator;
        bool is_tie = !is_score && yes == no && 2 * numerator >= denominator;
        if (!is_tie && have >= need + must_exceed) {
            high = yes;
        } else {
            low = yes + 1;
        }
    }
    return low;
}

bool gates_has_rivals(struct answer policy)
{
    return !answer_is(policy, "method", "yesno") && !answer_is(policy, "method", "score");
}

bool gates_counts_abstentions(const struct gates_step *vote)
{
    bool counts = answer_is(vote->policy, "base", "cast");
    for (uint32_t i = 0; i < vote->condition_count; i++) {
        const struct condition *condition = &vote->conditions[i].parsed;
        counts |= condition->outcome != TALLY_NO_QUORUM && condition->right.count > 0 &&
                  !condition_counts(condition, MEASURE_ROLL) &&
                  (condition_counts(condition, MEASURE_ABSTAIN) ||
                   condition_counts(condition, MEASURE_PRESENT));
    }
    return counts;
}

bool gates_minority_wins(const struct gates *gates, size_t index)
{
    const struct gates_step *own = &gates->steps[index];
    struct outcome outcome = {
        .seats = census_seats(gates->census, coalition_step_groups(gates->flow.steps[index])),
        .others = MEASURE_NO,
        .score_min = answer_u64(own->policy, "min"),
        .score_max = answer_u64(own->policy, "max")};
    uint64_t most = outcome.seats > 0 ? outcome.seats : max_u64(gates->census->count, ROLL_TRIED);
    /* A least number of yes is weakest on a large roll, and a greatest number of no on a small one.
     */
    for (uint64_t roll = most; roll >= 3; roll = roll / 2 + 1) {
        uint64_t needed = support_needed(own->policy, roll, roll);
        outcome.total = outcome.roll = roll;
        for (uint32_t i = 0; i < own->condition_count; i++) {
            needed = max_u64(needed, support_to_meet(&own->conditions[i].parsed, outcome));
        }
        if (2 * needed < roll) {
            return true;
        }
    }
    return false;
}

/* Returns the quorum if the policy counts it in `unit` ("heads" or "weight"), and otherwise 0. */
static uint64_t quorum_needed(struct answer policy, const char *unit, uint64_t total)
{
    return answer_is(policy, "quorum.2", unit) ? share_of(answer_at(policy, "quorum"), total) : 0;
}

/* Demands so many holders of the veto that the others stay below the share at `path`. */
static void need_vetoers(const struct listing *listing, struct gate_miss miss, const char *path)
{
    uint32_t vetoers = heads_of(listing, listing->own->veto_set);
    uint64_t vetoes = share_of(answer_at(listing->own->policy, path), vetoers);
    need_heads(listing, miss, listing->own->veto_set,
               vetoes == 0 ? 0
                           : surplus(opponents_in(listing, listing->own->veto_set) + 1, vetoes));
}

static void need_vote_conditions(const struct listing *listing)
{
    static const struct {
        size_t count;
        enum condition_measure all[4];
    } others[] = {
        [GATES_HELPED] = {3, {MEASURE_MISSING, MEASURE_ABSTAIN, MEASURE_NO}},
        [GATES_UNOPPOSED] = {1, {MEASURE_MISSING}},
        [GATES_OPPOSED] = {1, {MEASURE_VETO}},
        [GATES_BLOCKED] = {4, {MEASURE_MISSING, MEASURE_ABSTAIN, MEASURE_NO, MEASURE_VETO}}};
    for (uint32_t i = 0; i < listing->own->condition_count; i++) {
        const struct gates_condition *condition = &listing->own->conditions[i];
        enum tally_outcome outcome = condition->parsed.outcome;
        enum coalition_way way = condition_counts(&condition->parsed, MEASURE_VETO) ? COALITION_VETO
                                 : outcome == TALLY_NO_QUORUM ? COALITION_QUORUM
                                                              : COALITION_VOTE;
        need_condition(listing, condition, (struct gate_miss){way, tally_outcome_name(outcome)},
                       others[listing->mode].all, others[listing->mode].count);
    }
}

/* Lists the gates in the order in which a count tests them. */
static void list_vote(const struct listing *listing)
{
    const struct gates_step *own = listing->own;
    struct answer policy = own->policy;
    bool is_opposed = listing->mode >= GATES_OPPOSED;
    bool may_tie = strcmp(listing->end, "tied") == 0;
    uint32_t voters = heads_of(listing, own->set);
    uint64_t weight = weight_of(listing, own->set);
    uint64_t turnout = joined_of(listing, own->set, weight, true);
    if (answer_has(listing->gates->track, "recuse") && voters < 2) {
        need_heads(listing, no_quorum, own->set, NOBODY_CAN);
    }
    if (listing->mode == GATES_UNOPPOSED || listing->mode == GATES_BLOCKED) {
        /* A secret vote with too few voters is counted like an open one. trustees.c warns of it. */
        uint64_t ballots = coalition_least_ballots(listing->gates->census, listing->step, policy);
        need_heads(listing, no_quorum, own->set, ballots <= voters ? ballots : 0);
        need_heads(listing, no_quorum, own->set, quorum_needed(policy, "heads", voters));
        need_weight(listing, no_quorum, own->set, quorum_needed(policy, "weight", weight));
    }
    if (is_opposed) {
        need_vetoers(listing, veto_rejects, "veto.reject");
        need_vetoers(listing, veto_revises, "veto.revise");
    }
    need_vote_conditions(listing);
    if (listing->mode == GATES_HELPED && answer_is(policy, "base", "cast") &&
        answer_is(policy, "method", "yesno") &&
        listing->gates->lightest[own->set] == listing->gates->heaviest[own->set] &&
        !answer_has(listing->step, "meeting")) {
        /* All who fill the quorum count in the base. */
        need_heads(listing, outvoted, own->set,
                   share_of(answer_at(policy, "pass"), quorum_needed(policy, "heads", voters)));
    }
    bool needs_none = listing->mode != GATES_UNOPPOSED && listing->mode != GATES_BLOCKED &&
                      support_needed(policy, weight, weight) == 0;
    need_weight(listing, outvoted, own->set,
                needs_none
                    ? 0
                    : max_u64(1, support_needed(policy, has_calls(listing) ? turnout : weight,
                                                is_opposed && !may_tie ? turnout : 0)));
    if (is_opposed && gates_has_rivals(policy)) {
        /* The option must beat a rival that all others support, or else tie with it. */
        need_weight(listing, outvoted, own->set, may_tie ? (turnout + 1) / 2 : turnout / 2 + 1);
    }
    uint32_t objectors = is_opposed ? opponents_in(listing, own->expert_set) : 0;
    need_heads(listing, no_experts, own->expert_set, answer_u64(policy, "experts.approvals"));
    need_heads(listing, no_experts, own->expert_set,
               surplus(objectors, answer_u64(policy, "experts.objections")));
}

/* Demands so many supporters that the quorum fails if they stay away, although all others vote. */
static void list_boycott(const struct listing *listing)
{
    const struct gates_step *own = listing->own;
    struct outcome outcome = {.total = heads_of(listing, own->set), .others = MEASURE_MISSING};
    uint64_t quorum =
        max_u64(quorum_needed(own->policy, "heads", outcome.total),
                coalition_least_ballots(listing->gates->census, listing->step, own->policy));
    outcome.roll = outcome.total;
    listing->gates->is_exact &= !answer_is(own->policy, "quorum.2", "weight");
    for (uint32_t i = 0; i < own->condition_count; i++) {
        const struct gates_condition *condition = &own->conditions[i];
        if (condition->parsed.outcome == TALLY_NO_QUORUM) {
            outcome.seats = condition->seats;
            quorum = max_u64(quorum, support_to_meet(&condition->parsed, outcome));
            listing->gates->is_exact &= condition->set == own->set &&
                                        condition->parsed.unit == CONDITION_HEADS &&
                                        !condition_counts(&condition->parsed, MEASURE_YES);
        }
    }
    need_heads(listing, outvoted, own->set,
               quorum == 0 ? NOBODY_CAN : surplus(opponents_in(listing, own->set) + 1, quorum));
}

/* --- Reviews and discussions --- */

bool gates_passes_by_silence(struct answer step)
{
    bool passes = answer_is(step, "kind", "review") && answer_has(step, "at_least") &&
                  answer_u64(step, "approvals") == 0;
    answer_foreach (condition, step, "conditions") {
        passes = passes && strstr(answer_text(condition, ""), "approve") == NULL;
    }
    return passes;
}

static bool is_for_sponsors(struct answer step)
{
    return answer_is(step, "objections", "ignore");
}

/* Demands the approvals that end the review if the others are silent. */
static void need_approvals(const struct listing *listing)
{
    static const enum condition_measure others[] = {MEASURE_MISSING, MEASURE_OBJECT};
    const struct gates_step *own = listing->own;
    uint32_t reviewers = heads_of(listing, own->set);
    uint64_t approvals = own->condition_count > 0 ? !answer_has(listing->step, "at_least")
                                                  : answer_u64(listing->step, "approvals");
    if (answer_contains(listing->gates->track, "may", "rules") && own->condition_count == 0 &&
        is_for_sponsors(listing->step)) {
        approvals = least(approvals, reviewers);
    } else if (reviewers == 0) {
        approvals = NOBODY_CAN;
    }
    need_heads(listing, unapproved, own->set, approvals);
    for (uint32_t i = 0; i < own->condition_count; i++) {
        need_condition(listing, &own->conditions[i], unapproved, others,
                       listing->mode == GATES_HELPED ? 2 : 1);
    }
}

/* Demands so many reviewers that the objections of the others do not end the review. */
static void need_to_outlast(const struct listing *listing)
{
    static const enum condition_measure objecting = MEASURE_OBJECT;
    const struct gates_step *own = listing->own;
    if (is_for_sponsors(listing->step)) {
        return;
    }
    if (own->condition_count == 0) {
        need_heads(
            listing, objected, own->set,
            surplus(opponents_in(listing, own->set), answer_u64(listing->step, "objections")));
    }
    for (uint32_t i = 0; i < own->condition_count; i++) {
        if (condition_counts(&own->conditions[i].parsed, MEASURE_OBJECT)) {
            need_condition(listing, &own->conditions[i], objected, &objecting, 1);
        }
    }
}

/* Demands the reviewers who make the review end with objections. */
static void need_objections(const struct listing *listing)
{
    const struct gates_step *own = listing->own;
    uint64_t objections = answer_u64(listing->step, "objections") + 1;
    if (listing->mode == GATES_BLOCKED || heads_of(listing, own->set) < objections) {
        need_heads(listing, unapproved, own->set, objections);
    }
}

static void list_review(const struct listing *listing, size_t index)
{
    const struct flow *flow = &listing->gates->flow;
    size_t if_late = flow_next(flow, index, "late");
    if (strcmp(listing->end, "objected") == 0) {
        need_objections(listing);
    } else if (strcmp(listing->end, "done") == 0) {
        need_approvals(listing);
        if (listing->mode == GATES_BLOCKED ||
            (listing->mode == GATES_OPPOSED && answer_has(listing->step, "at_least"))) {
            need_to_outlast(listing);
        }
    } else if (listing->mode >= GATES_OPPOSED && flow_next(flow, index, "objected") != if_late) {
        need_to_outlast(listing);
    }
}

/* One concern holds up a discussion for ever, unless it ends by itself or has a manager. */
static void list_discussion(const struct listing *listing, size_t index)
{
    const struct gates *gates = listing->gates;
    if (flow_next(&gates->flow, index, "late") == FLOW_NO_STEP &&
        gates->total.heads[SET_MANAGERS] == 0 &&
        !answer_contains(gates->track, "managers", "author") &&
        (listing->mode == GATES_BLOCKED ||
         (listing->mode == GATES_OPPOSED && answer_u64(listing->step, "at_least") > 0))) {
        need_heads(listing, held_up, listing->own->set, opponents_in(listing, listing->own->set));
    }
}

void gates_of(struct gates *gates, size_t index, const char *end, enum gates_mode mode,
              struct gate_list *list)
{
    struct answer step = gates->flow.steps[index];
    bool reviews = answer_is(step, "kind", "review");
    if (strcmp(end, "runoff") == 0) {
        end = "failed"; /* the supporters' candidate has missed the majority */
    }
    const struct listing listing = {.gates = gates,
                                    .step = step,
                                    .own = &gates->steps[index],
                                    .end = end,
                                    .mode = mode,
                                    .bars_author = reviews && !answer_has(step, "self_review"),
                                    .list = list};
    list->count = 0;
    list->is_complete = false;
    if (strcmp(end, "no_meeting") == 0) {
        return; /* the calendar decides that, and no member */
    }
    if (reviews) {
        list_review(&listing, index);
    } else if (answer_is(step, "kind", "discussion")) {
        list_discussion(&listing, index);
    } else if (mode == GATES_OPPOSED && strcmp(end, "no_quorum") == 0) {
        list_boycott(&listing);
    } else if (answer_is(step, "kind", "vote")) {
        list_vote(&listing);
    }
}
