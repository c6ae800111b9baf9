/* See call.h. */
#include "governance/poll/call.h"

enum poll_absence poll_absence(const struct poll *poll)
{
    ASSERT(poll->question_count == 1);
    const struct tally *cast = &poll->counts[0].tally;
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
    poll_verdict_now(poll, 0, &counted, NULL);
    poll_verdict_if(poll, 0, TALLY_ABSENT_IGNORED, &without_absent, NULL);
    return counted.outcome != TALLY_PASSED && without_absent.outcome == TALLY_PASSED
               ? ABSENCE_DECIDED
               : ABSENCE_NONE;
}

bool poll_may_overrule(struct poll *poll)
{
    struct tally_verdict verdict;
    const uint32_t overruled = poll->overruled;
    if (poll->isolated == 0) {
        return false;
    }
    poll->overruled = poll->isolated;
    poll_verdict_if(poll, 0, TALLY_ABSENT_IGNORED, &verdict, NULL);
    poll->overruled = overruled;
    /* A veto can settle a poll before its supporters have voted. */
    return verdict.outcome == TALLY_PASSED || poll->closed_by == POLL_BY_SETTLED;
}
