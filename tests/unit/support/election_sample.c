/* Draws random elections, and counts them: see election_sample.h. */
#include "unit/support/election_sample.h"

#define NOBODY SAMPLE_CANDIDATES_MAX

uint32_t sample_at(const struct sample *sample, const struct sample_ballot *ballot, uint32_t rank,
                   uint32_t candidates[SAMPLE_CANDIDATES_MAX])
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < sample->candidate_count; i++) {
        if (ballot->ranks[i] == rank) {
            candidates[count++] = i;
        }
    }
    return count;
}

bool sample_approves(const struct sample_ballot *ballot, uint32_t candidate)
{
    return ballot->ranks[candidate] == 1 || ballot->ranks[candidate] == 2;
}

/* --- Counting --- */

/* Gives each ballot to its best candidate who is not excluded. A ballot ends at equal ranks. */
static void count_round(const struct sample *sample, const bool *excluded, uint32_t *votes)
{
    for (uint32_t i = 0; i < sample->ballot_count; i++) {
        const struct sample_ballot *ballot = &sample->ballots[i];
        uint32_t at[SAMPLE_CANDIDATES_MAX];
        for (uint32_t rank = 1; sample_at(sample, ballot, rank, at) == 1; rank++) {
            if (!excluded[at[0]]) {
                votes[at[0]] += ballot->weight;
                break;
            }
        }
    }
}

/* Returns the winner of an instant runoff, or NOBODY if candidates with votes tie for the last
 * place. */
static uint32_t count_runoff(const struct sample *sample)
{
    bool excluded[SAMPLE_CANDIDATES_MAX] = {false};
    for (uint32_t left = sample->candidate_count;; left--) {
        uint32_t votes[SAMPLE_CANDIDATES_MAX] = {0};
        uint32_t last = NOBODY;
        bool tied = false;
        count_round(sample, excluded, votes);
        for (uint32_t i = 0; i < sample->candidate_count; i++) {
            if (!excluded[i] && (last == NOBODY || votes[i] <= votes[last])) {
                tied = last != NOBODY && votes[i] == votes[last] && votes[i] > 0;
                last = i;
            }
        }
        if (tied || last == NOBODY || left == 1) {
            return tied ? NOBODY : last;
        }
        excluded[last] = true;
    }
}

static void add_ballot(struct sample *sample, const struct sample_ballot *ballot)
{
    const uint32_t *ranks = ballot->ranks;
    sample->voters += ballot->weight;
    for (uint32_t a = 0; a < sample->candidate_count; a++) {
        sample->approvals[a] += sample_approves(ballot, a) ? ballot->weight : 0;
        for (uint32_t b = 0; b < sample->candidate_count; b++) {
            bool prefers = ranks[a] != 0 && (ranks[b] == 0 || ranks[a] < ranks[b]);
            sample->pairs[a][b] += prefers ? ballot->weight : 0;
        }
    }
}

/* Sets the results. Returns false unless each method has a clear winner, two candidates have first
 * preferences, and all have approvals. */
static bool set_results(struct sample *sample)
{
    const bool nobody_excluded[SAMPLE_CANDIDATES_MAX] = {false};
    uint32_t with_first = 0;
    uint32_t with_approvals = 0;
    for (uint32_t i = 0; i < sample->ballot_count; i++) {
        add_ballot(sample, &sample->ballots[i]);
    }
    count_round(sample, nobody_excluded, sample->first);
    sample->runoff_winner = count_runoff(sample);
    sample->condorcet_winner = sample->approval_winner = NOBODY;
    for (uint32_t a = 0; a < sample->candidate_count; a++) {
        uint32_t beaten = 0;
        uint32_t less_approved = 0;
        for (uint32_t b = 0; b < sample->candidate_count; b++) {
            beaten += sample->pairs[a][b] > sample->pairs[b][a];
            less_approved += sample->approvals[a] > sample->approvals[b];
        }
        if (beaten == sample->candidate_count - 1) {
            sample->condorcet_winner = a;
        }
        if (less_approved == sample->candidate_count - 1) {
            sample->approval_winner = a;
        }
        with_first += sample->first[a] > 0;
        with_approvals += sample->approvals[a] > 0;
    }
    return sample->runoff_winner != NOBODY && sample->condorcet_winner != NOBODY &&
           sample->approval_winner != NOBODY && with_first >= 2 &&
           with_approvals == sample->candidate_count;
}

/* --- Drawing --- */

static void draw_names(struct sample *sample)
{
    static const char *const people[] = {"Oriel",       "Pell",    "Quince",       "Zoë Müller",
                                         "Li Wei",      "O'Neill", "Ann Marie Ek", "Dodge, Rich",
                                         "J. R. Duson", "蘇業",    "noor_88",      "Sato-Berg"};
    static const char *const numbered[][SAMPLE_CANDIDATES_MAX] = {
        {"Option 1", "Option 2", "Option 3", "Option 4", "Option 5", "Option 6", "Option 7"},
        {"4 days", "5 days", "7 days", "2 weeks", "3 weeks", "1 month", "6 months"}};
    const uint32_t people_count = sizeof people / sizeof people[0];
    const char *const *numbered_names = SAMPLE_PICK(numbered);
    uint32_t start = random_in(0, people_count - 1);
    for (uint32_t i = 0; i < sample->candidate_count; i++) {
        sample->names[i] = sample->is_numbered ? numbered_names[i]
                                               : people[(start + 5 * i) % people_count];
    }
}

static void draw_ballot(const struct sample *sample, struct sample_ballot *ballot)
{
    uint32_t length = sample->candidate_count;
    uint32_t rank = 0;
    if (!sample->is_complete) {
        length = random_in(1, length);
    }
    ballot->weight = random_in(1, SAMPLE_WEIGHT_MAX);
    for (uint32_t i = 0; i < length; i++) {
        uint32_t candidate = random_in(0, sample->candidate_count - 1);
        while (ballot->ranks[candidate] != 0) {
            candidate = (candidate + 1) % sample->candidate_count;
        }
        rank += i == 0 || !sample->has_equal_ranks || !random_one_in(8);
        ballot->ranks[candidate] = rank;
    }
}

void sample_draw(struct sample *sample)
{
    struct sample kind = {0};
    kind.candidate_count = random_in(3, SAMPLE_CANDIDATES_MAX);
    kind.has_equal_ranks = random_one_in(4);
    kind.is_complete = random_one_in(3);
    kind.is_numbered = random_one_in(8);
    draw_names(&kind);
    do {
        *sample = kind;
        sample->ballot_count = random_in(4, SAMPLE_BALLOTS_MAX);
        for (uint32_t i = 0; i < sample->ballot_count; i++) {
            draw_ballot(sample, &sample->ballots[i]);
        }
    } while (!set_results(sample));
}
