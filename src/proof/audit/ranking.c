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

/* Returns true if the figures of `one` are better than those of `other`. An stv count has no
 * places, so the latest stage in which their votes differ decides. */
static bool is_ahead(const struct audit_result *result, uint32_t one, uint32_t other)
{
    for (uint32_t i = result->stage_count; audit_set_has(result->passes, one) && i > 0; i--) {
        const uint64_t *votes = result->stages[i - 1].votes;
        if (votes[one] != votes[other]) {
            return votes[one] > votes[other];
        }
    }
    return result->place[one] < result->place[other];
}

/* Returns true if the option `one` finished before `other`. */
static bool comes_first(const struct audit_result *result, uint32_t one, uint32_t other)
{
    const uint32_t tied = result->tied ? result->ties[result->tie_count - 1].options : 0;
    if (seat_of(result, one) != seat_of(result, other)) {
        return seat_of(result, one) < seat_of(result, other);
    }
    if (audit_set_has(tied, one) != audit_set_has(tied, other)) {
        return audit_set_has(tied, one);
    }
    if (audit_set_has(result->passes, one) != audit_set_has(result->passes, other)) {
        return audit_set_has(result->passes, one);
    }
    return is_ahead(result, one, other) || (!is_ahead(result, other, one) && one < other);
}

/* Returns true if no rule of the group puts one of two options before the other. */
static bool are_equal(const struct audit_rule *rule, const struct audit_result *result,
                      uint32_t one, uint32_t other)
{
    const bool wins = seat_of(result, one) < result->leader_count;
    if (rule->listed || wins != (seat_of(result, other) < result->leader_count)) {
        return false;
    }
    return (rule->method == AUDIT_METHOD_STV && !wins) ||
           (!is_ahead(result, one, other) && !is_ahead(result, other, one));
}

struct audit_ranking audit_rank(const struct audit_rule *rule, const struct audit_contest *contest,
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
        while (ranking.equals[option] < option &&
               !are_equal(rule, result, ranking.equals[option], option)) {
            ranking.equals[option]++;
        }
    }
    return ranking;
}
