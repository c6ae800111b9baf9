/* Adds up the answers to a question with several options. */
#include "governance/tally/contest.h"

#include <stdckdint.h>

#include "common/base/mutant.h"

static void change(uint64_t *sum, uint64_t by, bool adds)
{
    bool overflow = adds ? ckd_add(sum, *sum, by) : ckd_sub(sum, *sum, by);
    ASSERT(!overflow);
}

/* Fills `sorted` with the options in the order of their ranks, the unranked ones last. Returns how
 * many are ranked. */
static uint32_t sort_places(const struct contest_answer *answer, uint32_t places,
                            contest_index sorted[CONTEST_PLACES])
{
    uint32_t ranked = 0;
    uint32_t unranked_from = places;
    for (uint32_t i = 0; i < places; i++) {
        uint16_t rank = answer->values[i];
        uint32_t at = rank == 0 ? --unranked_from : ranked++;
        for (; rank > 0 && at > 0 && answer->values[sorted[at - 1]] > rank; at--) {
            sorted[at] = sorted[at - 1];
        }
        sorted[at] = (contest_index)i;
    }
    return ranked;
}

/* Adds the weight to each pair (x, y) in which the answer ranks x before y, or subtracts it. An
 * unranked y counts only with TALLY_UNRANKED_LAST. */
static void change_pairs(struct contest_sums *sums, const struct contest *contest,
                         const struct contest_answer *answer, uint64_t weight, bool adds)
{
    const struct tally_rule *rule = contest->rule;
    contest_index sorted[CONTEST_PLACES];
    uint32_t places = contest->options + (rule->has_none ? 1 : 0);
    uint32_t ranked = sort_places(answer, places, sorted);
    uint32_t compared = rule->unranked == TALLY_UNRANKED_LAST ? places : ranked;
    uint32_t worse = 0; /* index in `sorted` of the first option that is ranked behind x */
    for (uint32_t x = 0; x < ranked; x++) {
        uint64_t *pairs = sums->pairs[sorted[x]];
        while (worse < ranked && answer->values[sorted[worse]] <= answer->values[sorted[x]]) {
            worse++;
        }
        for (uint32_t y = worse; y < compared; y++) {
            change(&pairs[sorted[y]], weight, adds);
        }
    }
}

/* Returns the votes that an option gets from a ballot of this weight. `value` is the option's value
 * in the answer. */
static uint64_t votes_for(const struct tally_rule *rule, uint16_t value, uint64_t weight)
{
    switch (rule->method) {
    case TALLY_SCORE:
        return weight * value;
    case TALLY_APPROVAL:
    case TALLY_RANKED:
        return value > 0 ? weight : 0;
    case TALLY_STV:
        return value == 1 ? weight : 0;
    default:
        UNREACHABLE("method without options");
    }
}

static void change_all(struct contest_sums *sums, const struct contest *contest,
                       const struct contest_answer *answer, uint64_t weight, bool adds)
{
    ASSERT(contest->options >= 1 && contest->options <= CONTEST_OPTIONS_MAX);
    for (uint32_t i = 0; i < contest->options; i++) {
        change(&sums->votes[i], votes_for(contest->rule, answer->values[i], weight), adds);
        change(&sums->vetoes[i], contest_set_has(&answer->vetoes, i), adds);
        change(&sums->approvals[i], contest_set_has(&answer->approvals, i), adds);
        change(&sums->objections[i], contest_set_has(&answer->objections, i), adds);
    }
    if (contest->rule->method == TALLY_RANKED) {
        change_pairs(sums, contest, answer, weight, adds);
    }
}

void contest_add_none(struct contest_sums *sums, const struct contest *contest,
                      const struct contest_answer *answer, uint64_t weight, bool adds)
{
    bool is_none = contest->counts_none;
    for (uint32_t i = 0; is_none && i < contest->options; i++) {
        is_none = answer->values[i] == 0;
    }
    if (is_none) {
        change(&sums->none, weight, adds);
    }
}

void contest_add(struct contest_sums *sums, const struct contest *contest,
                 const struct contest_answer *answer, uint64_t weight)
{
    change_all(sums, contest, answer, weight, true);
}

void contest_remove(struct contest_sums *sums, const struct contest *contest,
                    const struct contest_answer *answer, uint64_t weight)
{
    change_all(sums, contest, answer, weight, MUTANT(option_revote_added));
}

void contest_sum(struct contest_sums *sums, const struct contest_sums *more)
{
    change(&sums->none, more->none, true);
    for (uint32_t i = 0; i < CONTEST_OPTIONS_MAX; i++) {
        change(&sums->votes[i], more->votes[i], true);
        change(&sums->vetoes[i], more->vetoes[i], true);
        change(&sums->approvals[i], more->approvals[i], true);
        change(&sums->objections[i], more->objections[i], true);
    }
    for (uint32_t x = 0; x < CONTEST_PLACES; x++) {
        for (uint32_t y = 0; y < CONTEST_PLACES; y++) {
            change(&sums->pairs[x][y], more->pairs[x][y], true);
        }
    }
}
