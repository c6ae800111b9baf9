/* See call.h. */
#include "governance/poll/call.h"

enum poll_absence poll_absence(const struct poll *poll)
{
    ASSERT(poll->question_count == 1 && poll->questions[0].option_count == 0);
    const struct tally_rule *rule = &poll->questions[0].policy.rule;
    const struct tally_parts parts = poll_question_parts(poll, 0);
    const struct tally *cast = parts.cast;
    struct tally_roll roll = poll_question_roll(poll, 0);
    struct tally_verdict counted;
    struct tally_verdict without_absent;
    if (poll->state == POLL_STATE_CANCELLED) {
        return ABSENCE_NONE;
    }
    if (poll_hides_answers(poll) && poll->cast_heads > 0) {
        return ABSENCE_DECIDED; /* nobody knows how the vote went */
    }
    if (cast->yes_heads + cast->no_heads + cast->abstain_heads + cast->scored_heads == 0) {
        return ABSENCE_TOTAL;
    }
    tally_decide_parts(&parts, rule, &roll, &counted);
    roll.absent_halvings = TALLY_ABSENT_IGNORED;
    tally_decide_parts(&parts, rule, &roll, &without_absent);
    return counted.outcome != TALLY_PASSED && without_absent.outcome == TALLY_PASSED
               ? ABSENCE_DECIDED
               : ABSENCE_NONE;
}
