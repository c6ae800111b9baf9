/* Determines whether a tie may have decided a seat. See contest.h. */
#include "governance/tally/contest_decide.h"
#include "governance/tally/stv.h"

/* The state of an stv count when it met a tie. */
struct moment {
    const uint64_t *votes;
    contest_set continuing; /* neither elected nor excluded */
    uint32_t seats;         /* number of free seats */
};

static struct moment moment_of(const struct contest_result *result, const struct contest *contest,
                               uint32_t stages)
{
    struct moment moment = {.votes = result->stages[stages - 1].votes,
                            .continuing = result->passes,
                            .seats = contest->seats};
    for (uint32_t i = 0; i < stages; i++) {
        const struct contest_stage *stage = &result->stages[i];
        moment.seats -= contest_set_count(&stage->elected);
        contest_set_remove_all(&moment.continuing, &stage->elected);
        if (stage->kind == CONTEST_EXCLUSION) {
            contest_set_remove(&moment.continuing, stage->option);
        }
    }
    return moment;
}

/* Returns the size of the smallest group of the weakest options that could be excluded at once:
 * together they have fewer votes than the next option, and enough others remain to fill the seats.
 * Returns 0 if there is no such group. */
static uint32_t count_excludable(const struct moment *moment)
{
    contest_set rest = moment->continuing;
    uint64_t sum = 0;
    uint32_t count = 0;
    while (!contest_set_is_empty(&rest) && contest_set_count(&rest) >= moment->seats) {
        contest_set last = contest_extreme(moment->votes, &rest, false);
        uint64_t votes = moment->votes[contest_set_next(&last, 0)];
        if (sum < votes && count > 0) {
            return count;
        }
        count += contest_set_count(&last);
        sum += votes * contest_set_count(&last);
        contest_set_remove_all(&rest, &last);
    }
    return 0;
}

bool contest_has_quota(const struct contest_result *result, uint32_t option)
{
    return result->stage_count > 0 &&
           result->stages[result->stage_count - 1].votes[option] / STV_UNITS >= result->quota;
}

bool contest_tie_matters(const struct contest_result *result, const struct contest *contest,
                         const struct contest_tie *tie)
{
    if (tie->stage < 2 || tie->stage > result->stage_count) {
        return tie->by != CONTEST_BY_NOBODY;
    }
    /* The next `moves` stages (exclusions or transfers of surplus) happen however the tie is
     * resolved. The tie only decides their order. */
    uint32_t before = tie->stage - 1u;
    struct moment moment = moment_of(result, contest, before);
    uint32_t moves = tie->out ? count_excludable(&moment) : contest_set_count(&tie->options);
    if (moves == 0) {
        return true;
    }
    /* That order matters if an option reaches the quota during these stages, because it decides
     * which papers make up the option's surplus. It does not matter for the last seat, whose
     * surplus is never transferred. */
    for (uint32_t i = before; moment.seats > 1 && i < before + moves && i < result->stage_count;
         i++) {
        CONTEST_SET_EACH (option, &result->stages[i].elected) {
            if (contest_has_quota(result, option)) {
                return true;
            }
        }
    }
    return false;
}
