/* Schulze's method with winning votes, by repeated relaxation of all paths until none improves. */
#include "common/base/numbers.h"
#include "proof/audit/contest.h"

/* Extends each path by one link where that makes it stronger. Returns false if no path changed. */
static bool extend(const struct audit_contest *contest, struct audit_result *result)
{
    bool changed = false;
    for (uint32_t from = 0; from < contest->options; from++) {
        for (uint32_t to = 0; to < contest->options; to++) {
            for (uint32_t by = 0; from != to && by < contest->options; by++) {
                uint64_t strength = by == from || by == to
                                        ? 0
                                        : min_u64(result->paths[from][by], result->paths[by][to]);
                if (strength > result->paths[from][to]) {
                    result->paths[from][to] = strength;
                    changed = true;
                }
            }
        }
    }
    return changed;
}

/* Returns the options that no other option of the set beats by strongest paths. */
static uint32_t best_of(const struct audit_contest *contest, const struct audit_result *result,
                        uint32_t set)
{
    uint32_t best = set;
    for (uint32_t x = 0; x < contest->options; x++) {
        for (uint32_t y = 0; y < contest->options; y++) {
            if (audit_set_has(set, x) && audit_set_has(set, y) &&
                result->paths[x][y] > result->paths[y][x]) {
                best &= ~(1u << y);
            }
        }
    }
    return best;
}

void audit_schulze(const struct audit_contest *contest, struct audit_result *result)
{
    for (uint32_t x = 0; x < contest->options; x++) {
        for (uint32_t y = 0; y < contest->options; y++) {
            bool both = audit_set_has(result->passes, x) && audit_set_has(result->passes, y);
            bool wins = result->pairs[x][y] > result->pairs[y][x];
            result->paths[x][y] = both && wins ? result->pairs[x][y] : 0;
        }
    }
    while (extend(contest, result)) {
    }
    uint32_t left = result->passes;
    for (uint32_t place = 1; left != 0; place++) {
        uint32_t best = best_of(contest, result, left);
        ASSERT(best != 0); /* the relation is transitive (Schulze 2011, section 4.1) */
        for (uint32_t x = 0; x < contest->options; x++) {
            result->place[x] = audit_set_has(best, x) ? place : result->place[x];
        }
        left &= ~best;
    }
}
