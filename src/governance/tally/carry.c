/* See carry.h. */
#include "governance/tally/carry.h"

#include <conclave/limits.h>

#include "common/base/assert.h"
#include "common/base/mutant.h"

static bool has_visited(const uint32_t *line, uint32_t count, uint32_t voter)
{
    for (uint32_t i = 0; i < count; i++) {
        if (line[i] == voter) {
            return true;
        }
    }
    return false;
}

enum carry_result carry_follow(const struct carry_voter *voters, uint32_t from, uint32_t steps,
                               uint32_t *delegate)
{
    ASSERT(voters != NULL && delegate != NULL && !voters[from].voted);
    ASSERT(steps >= 1 && steps <= LIMIT_DELEGATION_STEPS);
    uint32_t line[LIMIT_DELEGATION_STEPS + 1] = {from};
    if (voters[from].to == CARRY_TO_NOBODY) {
        return CARRY_NOT_ASKED;
    }
    for (uint32_t count = 1;; count++) {
        uint32_t to = voters[line[count - 1]].to;
        if (to == CARRY_TO_NOBODY) {
            return CARRY_NO_BALLOT;
        }
        if (count > (MUTANT(delegation_chain_cut) ? 1 : steps)) {
            return CARRY_TOO_FAR;
        }
        if (to == CARRY_TO_OUTSIDE) {
            return CARRY_NOT_ON_ROLL;
        }
        if (has_visited(line, count, to)) {
            return CARRY_CYCLE;
        }
        if (voters[to].voted) {
            *delegate = to;
            return CARRY_DONE;
        }
        ASSERT(count <= LIMIT_DELEGATION_STEPS);
        line[count] = to;
    }
}

const char *carry_result_name(enum carry_result result)
{
    static const char *const names[] = {NULL,     NULL,      "no_ballot", "not_on_roll",
                                        "circle", "too_far", "revoked",   "too_many"};
    ASSERT(result >= CARRY_NO_BALLOT && result < CARRY_RESULTS);
    return names[result];
}
