/* Finds out whether the ties of an stv count decide a seat, by counting with each way to break them
 * (docs/reference/SEMANTICS.md, "STV"). */
#include "proof/audit/contest.h"

static constexpr uint64_t UNITS = 100000; /* units in one vote */
static constexpr uint64_t PAPERS_READ_MAX = 1600000;
static constexpr uint64_t PAPERS_LEAST = 1600;

/* Returns the options that are neither elected nor excluded after this many stages, and sets the
 * number of free seats. */
static uint32_t continuing(const struct audit_contest *contest, const struct audit_result *result,
                           uint32_t stages, uint32_t *seats)
{
    uint32_t in = result->passes;
    *seats = contest->seats;
    for (uint32_t i = 0; i < stages; i++) {
        const struct audit_stage *stage = &result->stages[i];
        in &= stage->first ? in : ~(1u << stage->option);
        for (uint32_t j = 0; j < stage->elected_count; j++) {
            in &= ~(1u << stage->elected[j]);
        }
        *seats -= stage->elected_count;
    }
    return in;
}

/* Returns how many of the weakest options go out in any order, because together they have fewer
 * votes than each other one. Of several such groups it takes the smallest. Returns 0 if there is
 * none that leaves an option for each seat. */
static uint32_t count_hopeless(const uint64_t *votes, uint32_t in, uint32_t seats)
{
    uint32_t smallest = 0;
    for (uint32_t next = 0; next < LIMIT_OPTIONS; next++) {
        uint32_t weaker = 0;
        uint64_t sum = 0;
        for (uint32_t i = 0; audit_set_has(in, next) && i < LIMIT_OPTIONS; i++) {
            if (audit_set_has(in, i) && votes[i] < votes[next]) {
                weaker++;
                sum += votes[i];
            }
        }
        if (weaker > 0 && sum < votes[next] && audit_set_count(in) - weaker >= seats &&
            (smallest == 0 || weaker < smallest)) {
            smallest = weaker;
        }
    }
    return smallest;
}

/* Returns true if the tie only decides the order of some transfers, during which no surplus arises
 * that would be transferred. */
static bool only_orders(const struct audit_contest *contest, const struct audit_result *result,
                        const struct audit_tie *tie)
{
    const uint32_t before = tie->stage - 1;
    uint32_t seats;
    const uint32_t in = continuing(contest, result, before, &seats);
    const uint32_t moves = tie->out ? count_hopeless(result->stages[before - 1].votes, in, seats)
                                    : audit_set_count(tie->options);
    for (uint32_t i = before; seats > 1 && i < before + moves && i < result->stage_count; i++) {
        const struct audit_stage *stage = &result->stages[i];
        for (uint32_t j = 0; j < stage->elected_count; j++) {
            if (stage->votes[stage->elected[j]] >= result->quota * UNITS) {
                return false;
            }
        }
    }
    return moves > 0;
}

/* Sets the choices for the next count, and returns false if there is none. Sets `first` to the
 * index of the first tie with several choices that are worth a count. */
static bool choose_next(const struct audit_contest *contest, const struct audit_result *result,
                        struct audit_choices *choices, uint32_t *first)
{
    bool has_next = false;
    bool later_matters = false;
    for (uint32_t i = result->tie_count; i-- > 0;) {
        const struct audit_tie *tie = &result->ties[i];
        const bool moves_nothing =
            result->stages[tie->stage - 2].votes[__builtin_ctz(tie->options)] == 0;
        const bool matters = !only_orders(contest, result, tie);
        const bool branches = choices->possible[i] > 1 &&
                              (matters || (later_matters && !moves_nothing));
        later_matters = later_matters || matters;
        *first = branches ? i : *first;
        if (!has_next) {
            has_next = branches && choices->taken[i] + 1 < choices->possible[i];
            choices->taken[i] = has_next ? choices->taken[i] + 1 : 0;
        }
    }
    return has_next;
}

static uint64_t count_papers(const struct audit_roll *roll, const struct audit_contest *contest,
                             unsigned question)
{
    uint64_t papers = 0;
    for (size_t i = 0; i < roll->count; i++) {
        const struct audit_voter *voter = audit_roll_at(roll, i);
        papers += voter->answers != nullptr && audit_marks_for(voter, contest, question) != nullptr;
    }
    return papers;
}

/* Ends the count before a tie, and lets the `open` options tie for the seats that are not sure. */
static void stop(const struct audit_contest *contest, struct audit_result *result, uint32_t index,
                 uint32_t open)
{
    const uint32_t count = result->leader_count;
    result->leader_count = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (!audit_set_has(open, result->leaders[i])) {
            result->leaders[result->leader_count++] = result->leaders[i];
        }
    }
    result->stage_count = result->ties[index].stage - 1;
    result->ties[index] = (struct audit_tie){
        .seats = contest->seats - result->leader_count, .options = open, .by = AUDIT_TIE_BY_NOBODY};
    result->tie_count = index + 1;
    result->tied = true;
}

void audit_stv_untied(const struct audit_roll *roll, const struct audit_contest *contest,
                      unsigned question, struct audit_result *result)
{
    const uint64_t papers = count_papers(roll, contest, question);
    const uint64_t counts_max = PAPERS_READ_MAX / (contest->other_stv + 1) /
                                (papers > PAPERS_LEAST ? papers : PAPERS_LEAST);
    const uint64_t weight = result->of;
    struct audit_choices choices = {};
    uint32_t first = 0;
    uint32_t unused = 0;
    uint32_t open = 0;
    audit_stv(roll, contest, question, &choices, result);
    bool has_next = choose_next(contest, result, &choices, &first);
    for (uint64_t counts = 1; has_next && counts < counts_max; counts++) {
        struct audit_result other = {.of = weight, .passes = result->passes};
        audit_stv(roll, contest, question, &choices, &other);
        open |= audit_leaders(&other) ^ audit_leaders(result);
        has_next = choose_next(contest, &other, &choices, &unused);
    }
    if (has_next) {
        open = continuing(contest, result, result->ties[first].stage - 1, &unused);
    }
    if (open != 0) {
        stop(contest, result, first, open);
    }
}
