/* Determines whether a tie may have decided a seat. See contest.h, and stv_count in stv.h. */
#include "common/base/memory.h"
#include "common/base/numbers.h"
#include "governance/tally/contest_decide.h"
#include "governance/tally/stv.h"

/* The paths of all stv contests of a poll together read at most this many papers. A count costs at
 * least as much as PAPERS_LEAST of them, so there are at most 1,000 paths. */
static constexpr uint64_t PAPERS_READ_MAX = 4 * LIMIT_STV_PAPERS;
static constexpr uint64_t PAPERS_LEAST = PAPERS_READ_MAX / 1000;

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

/* Returns false if the stages prove that the count comes to the same votes after any choice in this
 * tie of an stv count. */
static bool may_change_votes(const struct contest_result *result, const struct contest *contest,
                             const struct contest_tie *tie)
{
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

bool contest_tie_matters(const struct contest_result *result, const struct contest *contest,
                         const struct contest_tie *tie)
{
    if (tie->stage < 2 || tie->stage > result->stage_count) {
        return tie->by != CONTEST_BY_NOBODY;
    }
    if (tie->by == CONTEST_BY_LISTED && contest->rule->tie != TALLY_TIE_LISTED) {
        return false; /* stv_count has tried the other choices */
    }
    return may_change_votes(result, contest, tie);
}

/* --- Trying all paths of an stv count --- */

/* Leaves one choice to each tie of a counted path that cannot change the winners. A tie that only
 * orders some transfers still can if a later tie matters, because earlier stages resolve that one.
 * But an option without votes transfers nothing. */
static void prune_path(const struct contest_result *result, const struct contest *contest,
                       struct stv_path *path)
{
    bool later_matters = false;
    for (uint32_t i = result->tie_count; i-- > 0;) {
        const struct contest_tie *tie = &result->ties[i];
        const uint64_t *votes = result->stages[tie->stage - 2].votes;
        if (may_change_votes(result, contest, tie)) {
            later_matters = true;
        } else if (!later_matters || votes[contest_set_next(&tie->options, 0)] == 0) {
            path->widths[i] = 1;
        }
    }
}

/* Moves on to the next path, as an odometer does. Returns false after the last one. */
static bool advance_path(struct stv_path *path, uint32_t tie_count)
{
    for (uint32_t i = tie_count; i-- > 0;) {
        if (++path->choices[i] < path->widths[i]) {
            return true;
        }
        path->choices[i] = 0;
    }
    return false;
}

/* Ends the count before the tie with this index. The `open` options tie for the seats that the
 * other leaders leave. */
static void stop_at_tie(struct contest_result *result, const struct contest *contest,
                        uint32_t index, const contest_set *open)
{
    contest_index sure = 0;
    for (uint32_t i = 0; i < result->leader_count; i++) {
        if (!contest_set_has(open, result->leaders[i])) {
            result->leaders[sure++] = result->leaders[i];
        }
    }
    result->leader_count = sure;
    result->stage_count = result->ties[index].stage - 1;
    result->tie_count = (contest_index)(index + 1);
    result->ties[index] = (struct contest_tie){
        .seats = (contest_index)(contest->seats - sure), .by = CONTEST_BY_NOBODY, .options = *open};
}

/* Counts `path` and the paths after it, and sets `open` to the options that win on some paths and
 * not on others. Leaves `open` as it is if there are too many paths. */
static enum conclave_code count_other_paths(const struct contest *contest,
                                            const struct stv_papers *papers, struct stv_path *path,
                                            const contest_set *winners, contest_set *open)
{
    /* Only a recount can have more options than a poll. */
    const uint64_t width = (contest->options + LIMIT_OPTIONS - 1) / LIMIT_OPTIONS;
    const uint64_t paths_max = PAPERS_READ_MAX / (papers->other_contests + 1) / (width * width) /
                               max_u64(papers->count, PAPERS_LEAST);
    struct contest_result *other = memory_allocate(sizeof *other);
    enum conclave_code code = other == nullptr ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
    contest_set differing = CONTEST_SET_EMPTY;
    for (uint64_t counted = 1; code == CONCLAVE_OK && counted < paths_max; counted++) {
        code = stv_count_path(contest, papers, path, other);
        if (code != CONCLAVE_OK) {
            break;
        }
        const contest_set leaders = contest_leaders(other);
        CONTEST_SET_EACH (i, &other->passes) {
            if (contest_set_has(&leaders, i) != contest_set_has(winners, i)) {
                contest_set_add(&differing, i);
            }
        }
        prune_path(other, contest, path);
        if (!advance_path(path, other->tie_count)) {
            *open = differing;
            break;
        }
    }
    memory_free(other);
    return code;
}

enum conclave_code stv_count(const struct contest *contest, const struct stv_papers *papers,
                             struct contest_result *result)
{
    struct stv_path path = {};
    TRY(stv_count_path(contest, papers, &path, result));
    if (contest->rule->tie == TALLY_TIE_LISTED) {
        return CONCLAVE_OK;
    }
    prune_path(result, contest, &path);
    uint32_t first = 0; /* the tie at which the paths part */
    while (first < result->tie_count && path.widths[first] == 1) {
        first++;
    }
    if (!advance_path(&path, result->tie_count)) {
        return CONCLAVE_OK;
    }
    const contest_set winners = contest_leaders(result);
    contest_set open = moment_of(result, contest, result->ties[first].stage - 1u).continuing;
    TRY(count_other_paths(contest, papers, &path, &winners, &open));
    if (!contest_set_is_empty(&open)) {
        stop_at_tie(result, contest, first, &open);
    }
    return CONCLAVE_OK;
}
