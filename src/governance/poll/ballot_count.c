/* See ballot_count.h. */
#include "governance/poll/ballot_count.h"

#include "governance/poll/poll_meter.h"

static struct tally_voter voter_at(const struct poll_question *question,
                                   const struct roll_voter *voter)
{
    return (struct tally_voter){.weight = voter->weight,
                                .in_electorate = voter->elector,
                                .in_veto_class = question->veto_label != POLL_NO_LABEL &&
                                                 (voter->veto_mask >> question->veto_label & 1u) !=
                                                     0};
}

enum conclave_code ballot_count_answers(struct machine_context *context, struct poll *poll,
                                        const struct roll_voter *voter, const struct ballot *ballot,
                                        bool adds)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        if (!ballot_answers(&ballot->answers[i])) {
            continue;
        }
        struct tally_voter as = voter_at(question, voter);
        (adds ? tally_add : tally_remove)(&poll->counts[i].tally, &question->policy.rule, &as,
                                          &ballot->answers[i]);
        if (question->option_count > 0) {
            struct contest contest = poll_contest(poll, i);
            (adds ? contest_add : contest_remove)(&poll->sums[question->contest].cast, &contest,
                                                  &ballot->options[i], voter->weight);
            poll->sums_dirty |= UINT64_C(1) << question->contest;
        }
    }
    return poll->metered ? poll_meter_answers(context, poll, voter, ballot, adds) : CONCLAVE_OK;
}

static void change(uint64_t *sum, uint64_t amount, bool adds)
{
    ASSERT(adds || *sum >= amount);
    *sum = adds ? *sum + amount : *sum - amount;
}

enum conclave_code ballot_count_voter(struct machine_context *context, struct poll *poll,
                                      const struct roll_voter *voter, bool adds)
{
    ASSERT(adds || poll->voters > 0);
    poll->voters = adds ? poll->voters + 1 : poll->voters - 1;
    if (voter->elector) {
        change(&poll->cast_heads, 1, adds);
        change(&poll->cast_weight, voter->weight, adds);
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        struct poll_count *count = &poll->counts[i];
        if (question->veto_label != POLL_NO_LABEL) {
            change(&count->veto_heads, voter->veto_mask >> question->veto_label & 1u, adds);
        }
        if (question->expert_label != POLL_NO_LABEL) {
            change(&count->expert_heads, voter->expert_mask >> question->expert_label & 1u, adds);
        }
    }
    return poll->metered ? poll_meter_voter(context, poll, voter, adds) : CONCLAVE_OK;
}
