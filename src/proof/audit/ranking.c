/* See ranking.h. */
#include "proof/audit/ranking.h"

static uint32_t seat_of(const struct audit_result *result, uint32_t option)
{
    uint32_t seat = 0;
    while (seat < result->leader_count && result->leaders[seat] != option) {
        seat++;
    }
    return seat;
}

/* Returns true if the option `one` finished before `other`. An stv count has no places, so the
 * latest stage in which their votes differ decides. */
static bool comes_first(const struct audit_result *result, uint32_t one, uint32_t other)
{
    bool passes = audit_set_has(result->passes, one);
    if (seat_of(result, one) != seat_of(result, other)) {
        return seat_of(result, one) < seat_of(result, other);
    }
    if (passes != audit_set_has(result->passes, other)) {
        return passes;
    }
    for (uint32_t i = result->stage_count; passes && i > 0; i--) {
        const uint64_t *votes = result->stages[i - 1].votes;
        if (votes[one] != votes[other]) {
            return votes[one] > votes[other];
        }
    }
    return result->place[one] != result->place[other] ? result->place[one] < result->place[other]
                                                      : one < other;
}

struct audit_ranking audit_rank(const struct audit_contest *contest,
                                const struct audit_result *result)
{
    struct audit_ranking ranking = {.seated = (uint8_t)result->leader_count,
                                    .passed = (uint8_t)audit_set_count(result->passes)};
    if (result->tied) {
        ranking.tied = (uint8_t)audit_set_count(result->ties[result->tie_count - 1].options);
    }
    for (uint32_t option = 0; option < contest->options; option++) {
        uint32_t before = 0;
        for (uint32_t other = 0; other < contest->options; other++) {
            before += other != option && comes_first(result, other, option);
            if (result->votes[other] > result->votes[option]) {
                ranking.behind[option]++;
            }
        }
        ranking.order[before] = (uint8_t)option;
    }
    return ranking;
}
