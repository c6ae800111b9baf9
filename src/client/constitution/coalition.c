/* Searches the ways through a track, and turns the gates on each (gates.h) into a demand for
 * cover.h. See coalition.h. */
#include "client/constitution/coalition.h"

#include <string.h>

#include "client/constitution/gates.h"

#define WAYS_MAX 64u /* that are tried for one author */

/* How a proposal can leave a step, if its supporters need no help from others for it. */
static const struct exit {
    const char *kind, *end;
    bool if_unopposed, if_opposed;
} exits[] = {
    {"review", "late", true, true},      {"review", "done", true, true},
    {"review", "objected", false, true}, {"vote", "passed", true, true},
    {"vote", "failed", false, true},     {"vote", "no_quorum", true, false},
    {"discussion", "done", true, true},  {"discussion", "late", false, true},
    {"work", "done", true, true},
};

#define EXIT_COUNT (sizeof exits / sizeof exits[0])

struct block {
    uint32_t heads;
    unsigned ways;
};

/* What the steps so far demand, and the fewest who can stop a proposal in one of them. */
struct way {
    uint32_t steps; /* a bitmap */
    bool if_unopposed, if_opposed;
    struct cover_demand unopposed, opposed;
    struct block block;
};

struct counting {
    struct gates gates;
    size_t next[LIMIT_STEPS + 1][EXIT_COUNT]; /* the step to which each exit leads */
    struct cover cover;
    uint32_t author; /* the author's kind; COVER_NONE: an applicant, or the cluster */
    uint32_t visits; /* of steps, for this author */
    bool has_way;
    struct block hardest; /* of the ways that this author has */
    struct coalition result;
    uint64_t *alone;
};

/* --- Reading a track --- */

struct answer coalition_vote_step(struct answer track)
{
    struct answer review = answer_borrow(track.scope, NULL);
    bool is_enacted = false;
    answer_foreach (step, track, "steps") {
        if (answer_is(step, "kind", "vote")) {
            return step;
        }
        is_enacted = is_enacted || answer_is(step, "kind", "enact");
        review = !is_enacted && answer_is(step, "kind", "review") ? step : review;
    }
    return review;
}

/* Returns a list of groups, also for a single name. */
static struct answer names_or(struct answer names, const char *otherwise)
{
    return answer_count(names, "") > 0
               ? names
               : answer_own(names.scope,
                            json_pack("[s]", json_is_string(names.json) ? answer_text(names, "")
                                                                        : otherwise));
}

struct answer coalition_step_groups(struct answer step)
{
    return names_or(answer_at(step, answer_has(step, "by") ? "by" : "classes"), "members");
}

struct answer coalition_authors(struct answer track)
{
    return answer_has(track, "elects")
               ? words_list(track.scope)
               : names_or(answer_at(track, "from"),
                          answer_has(track, "admits") ? "applicants" : "members");
}

bool coalition_falls_back(const struct census *census, struct answer track)
{
    bool can_vote = !answer_contains(track, "may", "rules");
    answer_foreach (group, coalition_step_groups(coalition_vote_step(track)), "") {
        can_vote = can_vote || answer_is(group, "", "members") ||
                   census_can_vote(census, answer_text(group, ""));
    }
    return !can_vote;
}

uint64_t coalition_least_ballots(struct answer vote, struct answer policy)
{
    uint64_t ballots = answer_u64(vote, "least");
    bool is_secret = answer_is(policy, "hidden", "secret") || answer_is(vote, "hidden", "secret");
    return !is_secret ? 0 : ballots > LIMIT_SECRET_LEAST ? ballots : LIMIT_SECRET_LEAST;
}

/* --- Passing --- */

static void add_gates(struct cover_demand *demand, const struct gate_list *list)
{
    for (const struct gate *gate = list->all; gate < list->all + list->count; gate++) {
        uint32_t *heads = &demand->heads[gate->set];
        *heads = gate->heads > *heads ? gate->heads : *heads;
        demand->weight = gate->weight > demand->weight ? gate->weight : demand->weight;
    }
}

static bool is_possible(const struct counting *counting, const struct cover_demand *demand)
{
    const struct cover_demand *total = &counting->gates.total;
    bool is_met = demand->weight <= total->weight;
    for (uint32_t set = 0; set < COVER_SETS; set++) {
        is_met = is_met && demand->heads[set] <= total->heads[set];
    }
    return is_met;
}

static void mark_alone(const struct counting *counting, const struct cover_demand *demand)
{
    const struct cover *cover = &counting->cover;
    for (uint32_t i = 0; i < cover->kind_count; i++) {
        const struct cover_kind *kind = &cover->kinds[i];
        bool is_enough = (demand->weight == 0 || cover_is_in(kind, SET_VOTERS)) &&
                         (counting->author == COVER_NONE || counting->author == i);
        for (uint32_t set = 0; set < COVER_SETS && is_enough; set++) {
            is_enough = demand->heads[set] <= cover_is_in(kind, set);
        }
        for (uint32_t k = 0;
             is_enough && k < kind->count && kind->sums[k + 1] - kind->sums[k] >= demand->weight;
             k++) {
            /* If the absent member has an equal, either of them can be the one who stays. */
            bool has_equal = k + 1 < kind->count && kind->sums[k + 2] - kind->sums[k + 1] ==
                                                        kind->sums[k + 1] - kind->sums[k];
            census_put(k != kind->absent || has_equal ? counting->alone : NULL, kind->ranks[k]);
        }
    }
}

/* --- Blocking --- */

static void prefer_block(struct block *best, struct block other)
{
    if (other.heads < best->heads) {
        *best = other;
    } else if (other.heads == best->heads && other.heads != COVER_NONE) {
        best->ways |= other.ways;
    }
}

/* Offers to leave too few supporters for a gate. The author always supports. */
static void offer_block(struct counting *counting, const struct gate *gate, struct block *block)
{
    const struct gates *gates = &counting->gates;
    struct block offer = {COVER_NONE, (unsigned)gate->way};
    if (gate->weight > 0 && gate->weight <= gates->total.weight) {
        offer.heads = cover_fewest_by_weight(
            &counting->cover, gates->total.weight - gate->weight + 1, counting->author);
    } else if (gate->heads > (gates->author_sets >> gate->set & 1u) &&
               gate->heads <= gates->total.heads[gate->set]) {
        offer.heads = gates->total.heads[gate->set] - gate->heads + 1;
    }
    prefer_block(block, offer);
}

/* --- The ways of one author --- */

static void take_exit(struct counting *counting, size_t index, const struct exit *exit,
                      struct way *way)
{
    struct gate_list list;
    way->if_unopposed = way->if_unopposed && exit->if_unopposed;
    way->if_opposed = way->if_opposed && exit->if_opposed;
    gates_of(&counting->gates, index, exit->end, GATES_UNOPPOSED, &list);
    add_gates(&way->unopposed, &list);
    gates_of(&counting->gates, index, exit->end, GATES_OPPOSED, &list);
    add_gates(&way->opposed, &list);
    gates_of(&counting->gates, index, exit->end, GATES_BLOCKED, &list);
    for (uint32_t i = 0; i < list.count; i++) {
        offer_block(counting, &list.all[i], &way->block);
    }
}

static void count_way(struct counting *counting, const struct way *way)
{
    struct coalition *result = &counting->result;
    if (way->if_unopposed && is_possible(counting, &way->unopposed)) {
        result->unopposed =
            cover_fewest(&counting->cover, &way->unopposed, counting->author, result->unopposed);
    }
    if (!way->if_opposed || !is_possible(counting, &way->opposed)) {
        return;
    }
    result->pass = cover_fewest(&counting->cover, &way->opposed, counting->author, result->pass);
    if (result->pass <= 1) {
        mark_alone(counting, &way->opposed);
    }
    if (!counting->has_way || way->block.heads > counting->hardest.heads) {
        counting->hardest = way->block;
    } else if (way->block.heads == counting->hardest.heads) {
        counting->hardest.ways |= way->block.ways;
    }
    counting->has_way = true;
}

/* Follows each way from a step to `enact` that has no step twice. */
static void follow(struct counting *counting, size_t index, const struct way *so_far)
{
    if (++counting->visits > WAYS_MAX * counting->gates.flow.count ||
        (counting->has_way && !cover_spend(&counting->cover))) {
        counting->gates.is_exact = false;
        return;
    }
    if (index == counting->gates.flow.enact) {
        count_way(counting, so_far);
        return;
    }
    for (size_t i = 0; i < EXIT_COUNT; i++) {
        size_t next = counting->next[index][i];
        if (next != FLOW_NO_STEP && (so_far->steps >> next & 1u) == 0) {
            struct way way = *so_far;
            way.steps |= 1u << next;
            take_exit(counting, index, &exits[i], &way);
            follow(counting, next, &way);
        }
    }
}

static void find_exits(struct counting *counting)
{
    const struct flow *flow = &counting->gates.flow;
    for (size_t index = 0; index < flow->enact; index++) {
        struct answer step = flow->steps[index];
        for (size_t i = 0; i < EXIT_COUNT; i++) {
            size_t next = flow_next(flow, index, exits[i].end);
            bool is_repeated = answer_is(step, "kind", "discussion") &&
                               strcmp(exits[i].end, "late") == 0 &&
                               next == flow_next(flow, index, "done");
            bool is_exit = answer_is(step, "kind", exits[i].kind) && !is_repeated;
            counting->next[index][i] = is_exit && next <= flow->enact ? next : FLOW_NO_STEP;
        }
    }
}

/* --- All authors, and all recused members --- */

static void count_for_author(struct counting *counting, uint32_t author)
{
    struct gates *gates = &counting->gates;
    const struct gate managers = {
        .way = COALITION_MANAGER, .set = SET_MANAGERS, .heads = gates->total.heads[SET_MANAGERS]};
    struct way way = {
        .steps = 1, .if_unopposed = true, .if_opposed = true, .block.heads = COVER_NONE};
    struct block best = {counting->result.block, counting->result.ways};
    counting->author = author;
    counting->visits = 0;
    counting->has_way = false;
    gates->author_sets = author == COVER_NONE ? 0 : counting->cover.kinds[author].sets;
    way.opposed.heads[SET_MANAGERS] = managers.heads;
    offer_block(counting, &managers, &way.block);
    follow(counting, 0, &way);
    if (counting->has_way) {
        prefer_block(&best, counting->hardest);
    }
    counting->result.block = best.heads;
    counting->result.ways = best.ways;
}

/* Returns false if the budget has run out and there is a result. */
static bool goes_on(struct counting *counting)
{
    return cover_spend(&counting->cover) || counting->result.pass == COVER_NONE;
}

static void count_for_authors(struct counting *counting)
{
    struct cover *cover = &counting->cover;
    struct answer track = counting->gates.track;
    counting->gates.total = cover_total(cover);
    if (answer_has(track, "elects") ||
        answer_contains(coalition_authors(track), "", "applicants")) {
        count_for_author(counting, COVER_NONE);
    }
    for (uint32_t i = 0; i < cover->kind_count; i++) {
        if (cover_is_in(&cover->kinds[i], SET_AUTHORS) && cover_present(&cover->kinds[i]) > 0 &&
            goes_on(counting)) {
            count_for_author(counting, i);
        }
    }
}

/* Tries one recused member of each kind and weight. */
static void count_for_recused(struct counting *counting)
{
    struct cover *cover = &counting->cover;
    for (struct cover_kind *kind = cover->kinds; kind < cover->kinds + cover->kind_count; kind++) {
        uint64_t tried_weight = 0;
        for (uint32_t k = 0; k < kind->count && (k == 0 || cover->is_exact); k++) {
            uint64_t weight = kind->sums[k + 1] - kind->sums[k];
            if (weight != tried_weight && goes_on(counting)) {
                kind->absent = k;
                count_for_authors(counting);
            }
            tried_weight = weight;
        }
        kind->absent = COVER_NONE;
    }
}

struct coalition coalition_count(const struct census *census,
                                 const struct coalition_question *question, uint64_t *alone)
{
    struct scope scope = {.parent = census->scope};
    struct coalition_question own = *question;
    struct counting counting = {
        .result = {.pass = COVER_NONE, .unopposed = COVER_NONE, .block = COVER_NONE}};
    counting.alone = alone;
    own.track.scope = &scope;
    gates_init(&counting.gates, census, &own);
    find_exits(&counting);
    counting.result.voters = census_count(census, counting.gates.sets[SET_VOTERS]);
    if (cover_init(&counting.cover, &scope, census, counting.gates.sets, question->budget)) {
        if (answer_has(own.track, "recuse")) {
            count_for_recused(&counting);
        } else {
            count_for_authors(&counting);
        }
        counting.result.is_exact = (counting.cover.is_exact && counting.gates.is_exact) ||
                                   counting.result.pass == COVER_NONE;
    }
    scope_clear(&scope);
    return counting.result;
}
