/* Counts single transferable votes by docs/reference/SEMANTICS.md, "STV", with a separate paper for
 * each voter. */
#include "sim/sim_recount.h"

#define UNITS 100000u

struct paper {
    const uint64_t *ranks; /* by option, from 1; 0: not ranked */
    uint64_t weight, value;
    unsigned at; /* the option that has the paper; SIM_OPTIONS: none */
};

struct count {
    struct paper papers[SIM_MEMBERS];
    unsigned paper_count;
    unsigned seats;
    bool in[SIM_OPTIONS];      /* neither elected nor excluded */
    bool surplus[SIM_OPTIONS]; /* has a surplus that was not transferred yet */
    struct sim_stage_votes now;
    struct sim_contest *result;
};

/* Gives the paper to the option that it ranks best among those in count->in. */
static void give(struct count *count, struct paper *paper)
{
    uint64_t best = UINT64_MAX;
    paper->at = SIM_OPTIONS;
    for (unsigned i = 0; i < SIM_OPTIONS; i++) {
        if (count->in[i] && paper->ranks[i] > 0 && paper->ranks[i] < best) {
            best = paper->ranks[i];
            paper->at = i;
        }
    }
    uint64_t units = paper->weight * paper->value;
    *(paper->at == SIM_OPTIONS ? &count->now.spent : &count->now.votes[paper->at]) += units;
}

/* Keeps only the options in `set` that have the most (or the fewest) votes. */
static void narrow(const uint64_t votes[SIM_OPTIONS], bool most, bool set[SIM_OPTIONS])
{
    bool beaten[SIM_OPTIONS] = {false};
    for (unsigned i = 0; i < SIM_OPTIONS; i++) {
        for (unsigned j = 0; j < SIM_OPTIONS; j++) {
            beaten[i] = beaten[i] || (set[j] && (most ? votes[j] > votes[i] : votes[j] < votes[i]));
        }
    }
    for (unsigned i = 0; i < SIM_OPTIONS; i++) {
        set[i] = set[i] && !beaten[i];
    }
}

/* Chooses the option with the most (or fewest) votes. The latest earlier stage at which tied
 * options differ resolves a tie. If there is none, chooses the first option in the listed order for
 * a surplus, and the last one for an exclusion. */
static unsigned choose(const struct count *count, const bool from[SIM_OPTIONS], bool most)
{
    bool set[SIM_OPTIONS];
    unsigned chosen = SIM_OPTIONS;
    memcpy(set, from, sizeof set);
    narrow(count->now.votes, most, set);
    for (unsigned stage = count->result->stage_count; stage > 0; stage--) {
        narrow(count->result->stages[stage - 1].votes, most, set);
    }
    for (unsigned i = 0; i < SIM_OPTIONS; i++) {
        chosen = set[i] && (chosen == SIM_OPTIONS || !most) ? i : chosen;
    }
    ASSERT(chosen < SIM_OPTIONS);
    return chosen;
}

/* Elects the options in count->in that have at least this many votes, in descending order. */
static void elect(struct count *count, uint64_t least)
{
    struct sim_contest *result = count->result;
    for (;;) {
        unsigned best = SIM_OPTIONS;
        for (unsigned i = 0; i < SIM_OPTIONS; i++) {
            if (count->in[i] && count->now.votes[i] >= least &&
                (best == SIM_OPTIONS || count->now.votes[i] > count->now.votes[best])) {
                best = i;
            }
        }
        if (best == SIM_OPTIONS) {
            return;
        }
        count->in[best] = false;
        count->surplus[best] = count->now.votes[best] > result->quota * UNITS;
        result->leaders[result->leader_count++] = best;
    }
}

/* Ends a stage: elects options, and records the votes. Returns whether the count continues. */
static bool end_stage(struct count *count)
{
    struct sim_contest *result = count->result;
    elect(count, result->quota * UNITS);
    unsigned left = 0;
    for (unsigned i = 0; i < SIM_OPTIONS; i++) {
        left += count->in[i];
    }
    if (left <= count->seats - result->leader_count) {
        elect(count, 0);
        left = 0;
    }
    ASSERT(result->stage_count < SIM_STAGES);
    result->stages[result->stage_count++] = count->now;
    return left > 0 && result->leader_count < count->seats;
}

static void next_stage(struct count *count)
{
    bool moves = false;
    for (unsigned i = 0; i < SIM_OPTIONS; i++) {
        moves = moves || count->surplus[i];
    }
    unsigned option = choose(count, moves ? count->surplus : count->in, moves);
    uint64_t votes = count->now.votes[option];
    uint64_t surplus = moves ? votes - count->result->quota * UNITS : votes;
    uint64_t moved = 0;
    count->surplus[option] = count->in[option] = false;
    count->now.votes[option] = votes - surplus;
    for (unsigned i = 0; i < count->paper_count; i++) {
        struct paper *paper = &count->papers[i];
        if (paper->at == option) {
            paper->value = moves ? paper->value * surplus / votes : paper->value;
            moved += paper->weight * paper->value;
            give(count, paper);
        }
    }
    count->now.lost += surplus - moved;
}

void sim_transfer_count(const struct sim_poll *poll, unsigned question, struct sim_contest *result)
{
    struct count count = {.seats = poll->seats[question], .result = result};
    for (unsigned i = 0; i < poll->voter_count; i++) {
        const struct sim_voter *voter = &poll->voters[i];
        const struct sim_answer *given = &voter->answers[question];
        bool ranks_one = false;
        for (unsigned j = 0; j < SIM_OPTIONS; j++) {
            ranks_one = ranks_one || (given->values[j] > 0 && !poll->withdrawn[question][j]);
        }
        if (!sim_recount_counts(voter) || given->choice != SIM_CHOSEN || !ranks_one) {
            continue;
        }
        count.papers[count.paper_count++] =
            (struct paper){.ranks = given->values, .weight = voter->weight, .value = UNITS};
        result->of += voter->weight;
        for (unsigned j = 0; j < SIM_OPTIONS; j++) {
            count.in[j] = count.in[j] || (given->values[j] > 0 && !poll->withdrawn[question][j]);
        }
    }
    result->quota = result->of / (count.seats + 1) + 1;
    if (count.paper_count == 0) {
        return;
    }
    memcpy(result->passes, count.in, sizeof count.in);
    for (unsigned i = 0; i < count.paper_count; i++) {
        give(&count, &count.papers[i]);
    }
    while (end_stage(&count)) {
        next_stage(&count);
    }
}
