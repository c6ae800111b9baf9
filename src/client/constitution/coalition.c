/* Follows the paths through a track, and turns their gates (gates.h) into demands for cover.h. See
 * coalition.h. */
#include "client/constitution/coalition.h"

#include <string.h>

#include "client/constitution/gates.h"
#include "client/constitution/planning.h"

#define VISITS_MAX 1024u /* of one search for one author */

/* Sets of modes (enum gates_mode). */
#define HELPED    (1u << GATES_HELPED)
#define UNOPPOSED (1u << GATES_UNOPPOSED)
#define OPPOSED   (1u << GATES_OPPOSED)
#define BLOCKED   (1u << GATES_BLOCKED)
#define PASSING   (HELPED | UNOPPOSED | OPPOSED)

/* The ends of a step, and the modes in which the supporters can bring them about: by meeting the
 * step's gates, or without any. */
static const struct exit {
    const char *kind, *end;
    unsigned gated, ungated;
} exits[] = {
    {"review", "late", PASSING | BLOCKED, 0},
    {"review", "done", PASSING | BLOCKED, 0},
    {"review", "objected", HELPED | OPPOSED | BLOCKED, 0},
    {"vote", "passed", PASSING | BLOCKED, 0},
    {"vote", "failed", UNOPPOSED | OPPOSED | BLOCKED, HELPED},
    {"vote", "runoff", UNOPPOSED | OPPOSED | BLOCKED, HELPED},
    {"vote", "no_meeting", PASSING | BLOCKED, 0},
    {"vote", "tied", PASSING | BLOCKED, 0},
    {"vote", "no_quorum", UNOPPOSED | OPPOSED, HELPED},
    {"vote", "to_revision", UNOPPOSED | OPPOSED, HELPED},
    {"vote", "rejected_by_veto", UNOPPOSED | OPPOSED, HELPED},
    {"vote", "experts_missing", PASSING, 0},
    {"vote", "not_opened", 0, PASSING},
    {"vote", "unopposed", 0, PASSING},
    {"discussion", "done", PASSING | BLOCKED, 0},
    {"discussion", "late", PASSING | BLOCKED, 0},
    {"discussion", "no_meeting", PASSING | BLOCKED, 0},
    {"work", "done", PASSING | BLOCKED, 0},
    {"work", "late", PASSING | BLOCKED, 0},
};

#define EXIT_COUNT (sizeof exits / sizeof exits[0])

/* The steps that a proposal has taken so far, and their demands on its supporters. */
struct path {
    uint32_t steps;                             /* a bitmap */
    unsigned modes;                             /* in which it can take them */
    struct cover_demand demands[GATES_BLOCKED]; /* by mode */
};

/* A partial choice of the exits that the opponents close. */
struct blockade {
    uint32_t reached;                 /* a bitmap of the steps that the proposal can reach */
    uint8_t decided[LIMIT_STEPS + 1]; /* for each step, how many of `exits` are decided */
    struct cover_demand demand;       /* the opponents that the closed exits need */
    uint32_t heads;                   /* the fewest members who meet `demand` */
    unsigned ways;                    /* that stop the proposal */
    unsigned diverting_ways; /* that send it to a later step, which may be impossible to pass */
};

struct counting {
    struct gates gates;
    size_t next[LIMIT_STEPS + 1][EXIT_COUNT]; /* the step to which each exit leads */
    uint32_t moves[LIMIT_STEPS + 1];          /* a bitmap of the steps to which motions lead */
    struct cover cover;
    uint32_t author; /* the author's kind; COVER_NONE: an applicant, or the cluster */
    uint32_t visits; /* in the current search */
    bool can_pass;   /* a proposal of this author can pass */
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
    struct answer voters = coalition_step_groups(coalition_vote_step(track));
    return answer_contains(track, "may", "rules") &&
           census_count(census, census_groups(census, voters, CENSUS_VOTING)) == 0;
}

uint64_t coalition_least_ballots(const struct census *census, struct answer vote,
                                 struct answer policy)
{
    uint64_t ballots = answer_u64(vote, "least");
    bool is_secret = census_is_secret(census, vote, policy);
    return !is_secret ? 0 : ballots > LIMIT_SECRET_LEAST ? ballots : LIMIT_SECRET_LEAST;
}

/* --- Passing --- */

static void raise_demand(struct cover_demand *demand, uint32_t set, uint32_t heads, uint64_t weight)
{
    demand->heads[set] = heads > demand->heads[set] ? heads : demand->heads[set];
    demand->weight = weight > demand->weight ? weight : demand->weight;
}

static void add_gates(struct counting *counting, size_t index, const char *end,
                      enum gates_mode mode, struct cover_demand *demand)
{
    struct gate_list list;
    gates_of(&counting->gates, index, end, mode, &list);
    for (const struct gate *gate = list.all; gate < list.all + list.count; gate++) {
        raise_demand(demand, gate->set, gate->heads, gate->weight);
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

/* Adds the members who meet the demand on their own to `alone`. */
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
            /* The recused member counts too, if another of equal weight could be recused instead.
             */
            bool has_equal = k + 1 < kind->count && kind->sums[k + 2] - kind->sums[k + 1] ==
                                                        kind->sums[k + 1] - kind->sums[k];
            census_put(k != kind->absent || has_equal ? counting->alone : NULL, kind->ranks[k]);
        }
    }
}

static void count_path(struct counting *counting, const struct path *path)
{
    struct coalition *result = &counting->result;
    uint32_t *figures[] = {[GATES_HELPED] = &result->least,
                           [GATES_UNOPPOSED] = &result->unopposed,
                           [GATES_OPPOSED] = &result->pass};
    for (enum gates_mode mode = 0; mode < GATES_BLOCKED; mode++) {
        const struct cover_demand *demand = &path->demands[mode];
        if ((path->modes >> mode & 1u) == 0 || !is_possible(counting, demand)) {
            continue;
        }
        *figures[mode] = cover_fewest(&counting->cover, demand, counting->author, *figures[mode]);
        counting->can_pass |= mode == GATES_OPPOSED;
        if (mode == GATES_OPPOSED && result->pass <= 1 &&
            !answer_has(counting->gates.track, "elects")) {
            mark_alone(counting, demand);
        }
    }
}

/* Returns whether a search may go on. The budget stops it only if it has a result. */
static bool may_visit(struct counting *counting, bool has_result)
{
    bool may = ++counting->visits <= VISITS_MAX && (cover_spend(&counting->cover) || !has_result);
    counting->gates.is_exact &= may;
    return may;
}

/* Follows each path from a step to `enact` that visits no step twice. */
static void follow(struct counting *counting, size_t index, const struct path *so_far)
{
    if (!may_visit(counting, counting->can_pass)) {
        return;
    }
    if (index == counting->gates.flow.enact) {
        count_path(counting, so_far);
        return;
    }
    for (size_t i = 0; i < EXIT_COUNT; i++) {
        size_t next = counting->next[index][i];
        if (next != FLOW_NO_STEP && (so_far->steps >> next & 1u) == 0) {
            struct path path = *so_far;
            path.steps |= 1u << next;
            path.modes &= exits[i].gated | exits[i].ungated;
            for (enum gates_mode mode = 0; mode < GATES_BLOCKED; mode++) {
                if (((path.modes & exits[i].gated) >> mode & 1u) != 0) {
                    add_gates(counting, index, exits[i].end, mode, &path.demands[mode]);
                }
            }
            follow(counting, next, &path);
        }
    }
    for (uint32_t moves = counting->moves[index] & ~so_far->steps; moves != 0; moves &= moves - 1) {
        struct path path = *so_far;
        size_t next = (size_t)__builtin_ctz(moves);
        path.steps |= 1u << next;
        follow(counting, next, &path);
    }
}

/* --- Blocking ---
 *
 * The opponents must cut all paths to `enact`. For each exit of a step that the proposal can reach,
 * they either leave the exit open, or make the supporters miss one of its gates. The step then ends
 * in another way, which may have a route too. The search is a branch and bound over these choices.
 */

/* Adds so many opponents that the supporters miss a gate. The author always supports. Returns false
 * if that is impossible, or needs more members than the best blockade so far. */
static bool close_gate(struct counting *counting, const struct gate *gate,
                       struct blockade *blockade)
{
    const struct cover_demand *total = &counting->gates.total;
    uint32_t best = counting->result.block;
    uint32_t too_many = best == COVER_NONE ? COVER_NONE : best + 1;
    if (!may_visit(counting, best != COVER_NONE)) {
        return false;
    }
    raise_demand(&blockade->demand, gate->set,
                 gate->heads == 0 ? 0 : total->heads[gate->set] - gate->heads + 1,
                 gate->weight == 0 ? 0 : total->weight - gate->weight + 1);
    blockade->heads =
        cover_fewest_without(&counting->cover, &blockade->demand, counting->author, too_many);
    return blockade->heads < too_many;
}

static void block(struct counting *counting, struct blockade blockade);

/* Tries each way to close the exit `end` of a step, and tries leaving it open. */
static void decide_exit(struct counting *counting, size_t index, const char *end,
                        struct blockade blockade)
{
    const struct flow *flow = &counting->gates.flow;
    const struct cover_demand *total = &counting->gates.total;
    struct gate_list list;
    gates_of(&counting->gates, index, end, GATES_BLOCKED, &list);
    for (const struct gate *gate = list.all; gate < list.all + list.count; gate++) {
        struct blockade closed = blockade;
        size_t instead = flow_next(flow, index, gate->miss.end);
        /* Missing approvals do not force the exit `late`, because an objection can come first. */
        if (instead != FLOW_NO_STEP && strcmp(gate->miss.end, "late") != 0) {
            closed.reached |= 1u << instead;
        }
        if (gate->heads > total->heads[gate->set] || gate->weight > total->weight) {
            block(counting, closed); /* even all members together miss this gate */
            return;
        }
        bool is_final = instead == FLOW_NO_STEP || instead <= index;
        *(is_final ? &closed.ways : &closed.diverting_ways) |= (unsigned)gate->miss.way;
        if (close_gate(counting, gate, &closed)) {
            block(counting, closed);
        }
    }
    blockade.reached |= 1u << flow_next(flow, index, end);
    block(counting, blockade);
}

/* Completes a blockade in every way, and keeps the smallest in `result`. */
static void block(struct counting *counting, struct blockade blockade)
{
    struct coalition *result = &counting->result;
    size_t enact = counting->gates.flow.enact;
    for (size_t index = 0; index < enact; index++) {
        blockade.reached |= (blockade.reached >> index & 1u) != 0 ? counting->moves[index] : 0;
    }
    if (blockade.reached >> enact != 0 || blockade.heads > result->block) {
        return;
    }
    for (size_t index = 0; index < enact; index++) {
        while ((blockade.reached >> index & 1u) != 0 && blockade.decided[index] < EXIT_COUNT) {
            size_t i = blockade.decided[index]++;
            size_t next = counting->next[index][i];
            if ((exits[i].gated & BLOCKED) != 0 && next != FLOW_NO_STEP &&
                (blockade.reached >> next & 1u) == 0) {
                if (may_visit(counting, result->block != COVER_NONE)) {
                    decide_exit(counting, index, exits[i].end, blockade);
                }
                return;
            }
        }
    }
    result->ways = (blockade.ways != 0 ? blockade.ways : blockade.diverting_ways) |
                   (blockade.heads == result->block ? result->ways : 0);
    result->block = blockade.heads;
}

/* --- All authors, and all recused members --- */

static void find_exits(struct counting *counting, size_t index)
{
    const struct gates *gates = &counting->gates;
    const struct flow *flow = &gates->flow;
    for (size_t i = 0; i < EXIT_COUNT; i++) {
        size_t next = answer_is(flow->steps[index], "kind", exits[i].kind)
                          ? flow_next(flow, index, exits[i].end)
                          : FLOW_NO_STEP;
        /* Except in a review, `late` has the gates of `done`, so one path stands for both. */
        bool is_double = strcmp(exits[i].kind, "review") != 0 &&
                         strcmp(exits[i].end, "late") == 0 &&
                         next == flow_next(flow, index, "done");
        counting->next[index][i] = !is_double && next <= flow->enact ? next : FLOW_NO_STEP;
    }
    answer_foreach (name, flow->steps[index], "takes") {
        size_t next = flow_moved_to(
            flow, answer_field(answer_at(gates->census->file, "tracks"), answer_text(name, "")));
        counting->moves[index] |= next <= flow->enact ? 1u << next : 0;
    }
}

/* Sets the flags of the result, after its figures. */
static void judge_votes(const struct gates *gates, struct coalition *result)
{
    bool amends = answer_contains(gates->track, "may", "rules");
    /* In a further call, two thirds can overrule a group that the policy names. */
    bool may_overrule = amends && 3 * ((uint64_t)result->pass - 1) >= 2 * (uint64_t)result->voters;
    size_t runoff = FLOW_NO_STEP; /* only chooses among options that have passed */
    for (size_t index = 0; index < gates->flow.enact; index++) {
        const struct gates_step *vote = &gates->steps[index];
        if (vote->policy.json == NULL || index == runoff) {
            continue;
        }
        bool minority_wins = gates_minority_wins(gates, index);
        bool names_group = answer_has(vote->policy, "veto");
        for (uint32_t i = 0; i < vote->condition_count; i++) {
            names_group |= vote->conditions[i].set != vote->set;
        }
        result->minority_wins |= minority_wins;
        result->counts_abstentions |= gates_counts_abstentions(vote);
        result->is_pass_open |= (minority_wins && gates_has_rivals(vote->policy)) ||
                                (may_overrule && names_group) || result->pass == 0;
        result->is_least_open |= amends || answer_has(gates->flow.steps[index], "delegation");
        runoff = flow_next(&gates->flow, index, "tied");
    }
}

static void count_for_author(struct counting *counting, uint32_t author)
{
    struct gates *gates = &counting->gates;
    /* Any manager can reject a proposal, so the supporters need all but the one it names. */
    const struct gate managers = {.set = SET_MANAGERS, .heads = gates->total.heads[SET_MANAGERS]};
    struct path path = {.steps = 1, .modes = PASSING};
    struct blockade rejection = {.ways = COALITION_MANAGER};
    bool can_spare_one = managers.heads > 0 && routes_names_member(gates->track) &&
                         !answer_has(gates->track, "recuse");
    path.demands[GATES_OPPOSED].heads[SET_MANAGERS] = managers.heads - can_spare_one;
    gates->author_sets = author == COVER_NONE ? 0 : counting->cover.kinds[author].sets;
    counting->author = author;
    counting->can_pass = false;
    counting->visits = 0;
    follow(counting, 0, &path);
    if (!counting->can_pass) {
        return;
    }
    counting->visits = 0;
    if (managers.heads > 0 && close_gate(counting, &managers, &rejection)) {
        block(counting, rejection);
    }
    block(counting, (struct blockade){.reached = 1});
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
    struct coalition *result = &counting->result;
    uint32_t fewest = COVER_NONE;
    for (struct cover_kind *kind = cover->kinds; kind < cover->kinds + cover->kind_count; kind++) {
        uint64_t tried_weight = 0;
        for (uint32_t k = 0; k < kind->count && (k == 0 || cover->is_exact); k++) {
            uint64_t weight = kind->sums[k + 1] - kind->sums[k];
            if (weight != tried_weight && goes_on(counting)) {
                kind->absent = k;
                result->unopposed = COVER_NONE;
                count_for_authors(counting);
                fewest = result->unopposed < fewest ? result->unopposed : fewest;
                result->enough = result->unopposed > result->enough ? result->unopposed
                                                                    : result->enough;
            }
            tried_weight = weight;
        }
        kind->absent = COVER_NONE;
    }
    result->unopposed = fewest;
}

struct coalition coalition_count(const struct census *census,
                                 const struct coalition_question *question, uint64_t *alone)
{
    struct scope scope = {.parent = census->scope};
    struct coalition_question own = *question;
    struct counting counting = {
        .result = {
            .pass = COVER_NONE, .unopposed = COVER_NONE, .least = COVER_NONE, .block = COVER_NONE}};
    counting.alone = alone;
    own.track.scope = &scope;
    gates_init(&counting.gates, census, &own);
    for (size_t index = 0; index < counting.gates.flow.enact; index++) {
        find_exits(&counting, index);
    }
    counting.result.voters = census_count(census, counting.gates.sets[SET_VOTERS]);
    if (cover_init(&counting.cover, &scope, census, counting.gates.sets, question->budget)) {
        if (answer_has(own.track, "recuse")) {
            count_for_recused(&counting);
        } else {
            count_for_authors(&counting);
            counting.result.enough = counting.result.unopposed;
        }
        counting.result.is_exact = (counting.cover.is_exact && counting.gates.is_exact) ||
                                   counting.result.voters == 0;
    }
    judge_votes(&counting.gates, &counting.result);
    scope_clear(&scope);
    return counting.result;
}
