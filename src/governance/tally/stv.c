/* See stv.h. */
#include "governance/tally/stv.h"

#include "common/base/memory.h"
#include "common/base/mutant.h"
#include "governance/tally/contest_decide.h"

#define PAPERS_FIRST_CAPACITY 1024u
#define NO_PAPER              UINT32_MAX

/* --- Papers --- */

void stv_papers_open(struct stv_papers *papers, uint32_t options)
{
    ASSERT(options >= 1 && options <= CONTEST_OPTIONS_MAX);
    *papers = (struct stv_papers){.options = options};
}

void stv_papers_close(struct stv_papers *papers)
{
    memory_free(papers->orders);
    memory_free(papers->weights);
    *papers = (struct stv_papers){0};
}

static enum conclave_code grow(struct stv_papers *papers)
{
    uint32_t capacity = papers->capacity == 0 ? PAPERS_FIRST_CAPACITY : 2 * papers->capacity;
    contest_index *orders =
        memory_resize(papers->orders, (size_t)capacity * papers->options * sizeof *orders);
    if (orders == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    papers->orders = orders;
    uint64_t *weights = memory_resize(papers->weights, capacity * sizeof *weights);
    if (weights == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    papers->weights = weights;
    papers->capacity = capacity;
    return CONCLAVE_OK;
}

enum conclave_code stv_papers_add(struct stv_papers *papers, const struct contest_answer *answer,
                                  uint64_t weight)
{
    if (papers->count == papers->capacity) {
        TRY(grow(papers));
    }
    contest_index *order = papers->orders + (size_t)papers->count * papers->options;
    memset(order, 0xff, papers->options * sizeof *order); /* fills the ranking with STV_END */
    for (uint32_t i = 0; i < papers->options; i++) {
        uint16_t rank = answer->values[i];
        ASSERT(rank <= papers->options && (rank == 0 || order[rank - 1] == STV_END));
        if (rank > 0) {
            order[rank - 1] = (contest_index)i;
        }
    }
    ASSERT(order[0] != STV_END);
    papers->weights[papers->count++] = weight;
    return CONCLAVE_OK;
}

/* --- The count --- */

/* A paper during the count. The papers of an option form a list. */
struct paper {
    uint32_t next;    /* the next paper in the option's list, or NO_PAPER */
    uint32_t value;   /* transfer value for each unit of weight; STV_UNITS is a full vote */
    contest_index at; /* index in the paper's ranking of the option that holds it now */
};

struct count {
    const struct contest *contest;
    const struct stv_papers *papers;
    struct stv_path *path;
    struct contest_result *result;
    struct paper *states;
    uint32_t lists[CONTEST_OPTIONS_MAX]; /* first paper of each option, or NO_PAPER */
    contest_set continuing;              /* options that are neither elected nor excluded */
    contest_set surplus;                 /* elected options whose surplus was not transferred yet */
    uint64_t quota;                      /* in units of 1/STV_UNITS of a vote */
    struct contest_stage now;            /* the running totals: `votes`, `spent` and `lost` */
};

/* Gives the paper to its first continuing option from index `at` on, at its present value. */
static void place_paper(struct count *count, uint32_t paper, uint32_t at)
{
    const struct stv_papers *papers = count->papers;
    const contest_index *order = papers->orders + (size_t)paper * papers->options;
    struct paper *state = &count->states[paper];
    uint64_t units = papers->weights[paper] * state->value;
    while (at < papers->options && order[at] != STV_END &&
           !contest_set_has(&count->continuing, order[at])) {
        at++;
    }
    if (at == papers->options || order[at] == STV_END) {
        count->now.spent += units;
        return;
    }
    contest_index option = order[at];
    state->at = (contest_index)at;
    state->next = count->lists[option];
    count->lists[option] = paper;
    count->now.votes[option] += units;
}

/* Transfers all papers of an option to their next options. Multiplies their value by `surplus` and
 * divides it by `votes`, or keeps it if `votes` is 0. */
static void move_papers(struct count *count, contest_index option, uint64_t surplus, uint64_t votes)
{
    uint32_t paper = count->lists[option];
    count->lists[option] = NO_PAPER;
    uint64_t moved = 0;
    while (paper != NO_PAPER) {
        struct paper *state = &count->states[paper];
        uint32_t next = state->next;
        if (votes > 0) {
            state->value = (uint32_t)((unsigned __int128)state->value * surplus / votes);
        }
        moved += count->papers->weights[paper] * state->value;
        place_paper(count, paper, state->at + 1u);
        paper = next;
    }
    count->now.lost += votes > 0 ? surplus - moved : 0;
}

/* --- Ties --- */

/* Returns the option with the most votes, to transfer its surplus, or with the fewest votes, to
 * exclude it. The latest earlier stage at which tied options differ resolves a tie. If there is
 * none, the path does. Records the tie. */
static contest_index choose(struct count *count, const contest_set *options, bool most)
{
    struct contest_result *result = count->result;
    contest_set equal = contest_extreme(count->now.votes, options, most);
    contest_set left = equal;
    for (uint32_t stage = result->stage_count; stage > 0 && contest_set_count(&left) > 1; stage--) {
        left = contest_extreme(result->stages[stage - 1].votes, &left, most);
    }
    uint32_t chosen = contest_set_next(&left, 0);
    ASSERT(chosen < CONTEST_OPTIONS_MAX);
    if (contest_set_count(&equal) > 1) {
        ASSERT(result->tie_count < CONTEST_TIES_MAX);
        const uint32_t width = contest_set_count(&left);
        const uint32_t choice = count->path->choices[result->tie_count];
        ASSERT(choice < width);
        /* The listed order excludes the option that is listed last. */
        for (uint32_t skip = most ? choice : width - 1 - choice; skip > 0; skip--) {
            chosen = contest_set_next(&left, chosen + 1);
        }
        count->path->widths[result->tie_count] = (contest_index)width;
        struct contest_tie *tie = &result->ties[result->tie_count++];
        *tie = (struct contest_tie){.stage = (contest_index)(result->stage_count + 1),
                                    .by = width == 1 ? CONTEST_BY_EARLIER : CONTEST_BY_LISTED,
                                    .out = !most,
                                    .options = equal};
        contest_set_add(&tie->chosen, chosen);
    }
    return (contest_index)chosen;
}

/* --- Stages --- */

/* Elects the options in descending order of their votes. */
static void elect(struct count *count, contest_set options)
{
    struct contest_result *result = count->result;
    contest_set_remove_all(&count->continuing, &options);
    while (!contest_set_is_empty(&options)) {
        contest_set best = contest_extreme(count->now.votes, &options, true);
        uint32_t option = contest_set_next(&best, 0);
        ASSERT(option < CONTEST_OPTIONS_MAX);
        result->leaders[result->leader_count++] = (contest_index)option;
        contest_set_add(&count->now.elected, option);
        contest_set_remove(&options, option);
        if (count->now.votes[option] > count->quota) {
            contest_set_add(&count->surplus, option);
        }
    }
}

static contest_set with_quota(const struct count *count)
{
    contest_set found = CONTEST_SET_EMPTY;
    CONTEST_SET_EACH (i, &count->continuing) {
        if (count->now.votes[i] >= count->quota) {
            contest_set_add(&found, i);
        }
    }
    return found;
}

/* Ends a stage: elects the options that reach the quota, and all other continuing options if there
 * are enough seats for them. Returns true if the count goes on. */
static bool end_stage(struct count *count)
{
    struct contest_result *result = count->result;
    count->now.elected = CONTEST_SET_EMPTY;
    elect(count, with_quota(count));
    uint32_t seats = count->contest->seats;
    ASSERT(result->leader_count <= seats);
    uint32_t left = contest_set_count(&count->continuing);
    if (left <= seats - result->leader_count) {
        elect(count, count->continuing);
    }
    ASSERT(result->stage_count < CONTEST_STAGES_MAX);
    result->stages[result->stage_count++] = count->now;
    return result->leader_count < seats && !contest_set_is_empty(&count->continuing);
}

/* Begins the next stage: transfers the largest surplus. If there is none, excludes the option with
 * the fewest votes. */
static void next_stage(struct count *count)
{
    struct contest_stage *now = &count->now;
    if (!contest_set_is_empty(&count->surplus) && !MUTANT(surplus_not_moved)) {
        contest_index option = choose(count, &count->surplus, true);
        uint64_t votes = now->votes[option];
        now->kind = CONTEST_SURPLUS;
        now->option = option;
        now->votes[option] = count->quota;
        contest_set_remove(&count->surplus, option);
        move_papers(count, option, votes - count->quota, votes);
        return;
    }
    contest_index option = choose(count, &count->continuing, false);
    now->kind = CONTEST_EXCLUSION;
    now->option = option;
    now->votes[option] = 0;
    contest_set_remove(&count->continuing, option);
    move_papers(count, option, 0, 0);
}

/* Returns whether the paper ranks an option that has not withdrawn. Others are not valid, so they
 * do not raise the quota. */
static bool is_valid(const struct contest *contest, const struct stv_papers *papers, uint32_t paper)
{
    const contest_index *order = papers->orders + (size_t)paper * papers->options;
    for (uint32_t i = 0; i < papers->options && order[i] != STV_END; i++) {
        if (!contest_set_has(&contest->withdrawn, order[i])) {
            return true;
        }
    }
    return false;
}

/* Returns the standing options that some paper ranks, and sets the weight of all valid papers. */
static contest_set ranked_options(const struct contest *contest, const struct stv_papers *papers,
                                  uint64_t *weight)
{
    contest_set ranked = CONTEST_SET_EMPTY;
    *weight = 0;
    for (uint32_t i = 0; i < papers->count; i++) {
        const contest_index *order = papers->orders + (size_t)i * papers->options;
        for (uint32_t j = 0; j < papers->options && order[j] != STV_END; j++) {
            contest_set_add(&ranked, order[j]);
        }
        *weight += is_valid(contest, papers, i) ? papers->weights[i] : 0;
    }
    contest_set_remove_all(&ranked, &contest->withdrawn);
    return ranked;
}

enum conclave_code stv_count_path(const struct contest *contest, const struct stv_papers *papers,
                                  struct stv_path *path, struct contest_result *result)
{
    ASSERT(contest->rule->method == TALLY_STV && papers->options == contest->options);
    result->leader_count = result->tie_count = result->stage_count = 0;
    uint64_t valid;
    result->passes = ranked_options(contest, papers, &valid);
    ASSERT(valid <= LIMIT_STV_WEIGHT);
    result->of = valid;
    result->quota = valid / (contest->seats + 1) + 1;
    if (contest_set_is_empty(&result->passes)) {
        return CONCLAVE_OK;
    }
    struct count count = {.contest = contest,
                          .papers = papers,
                          .path = path,
                          .result = result,
                          .states = memory_allocate(papers->count * sizeof *count.states),
                          .continuing = result->passes,
                          .quota = result->quota * STV_UNITS};
    if (count.states == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    memset(count.lists, 0xff, sizeof count.lists); /* fills the lists with NO_PAPER */
    for (uint32_t i = 0; i < papers->count; i++) {
        count.states[i].value = STV_UNITS;
        if (is_valid(contest, papers, i)) {
            place_paper(&count, i, 0);
        }
    }
    while (end_stage(&count)) {
        next_stage(&count);
    }
    memory_free(count.states);
    return CONCLAVE_OK;
}
