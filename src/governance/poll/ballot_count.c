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

static void change(uint64_t *sum, uint64_t amount, bool adds)
{
    ASSERT(adds || *sum >= amount);
    *sum = adds ? *sum + amount : *sum - amount;
}

enum conclave_code ballot_count_expert(struct machine_context *context, struct poll *poll,
                                       uint32_t member, enum expert_standing standing)
{
    struct key key;
    struct roll_voter voter;
    bool is_known = false;
    key_of_u32_u32(&key, KEY_EXPERT, poll->number, member);
    TRY(store_has(context->transaction, &key, &is_known));
    enum conclave_code code = roll_find(context->transaction, poll->roll, member, &voter);
    if (code != CONCLAVE_OK || voter.expert_mask == 0 || is_known) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    poll->counts[0].tally.approvals += standing == EXPERT_APPROVED ? 1 : 0;
    poll->dirty = true;
    return store_put_u32(context->transaction, &key, standing);
}

/* Lets the review in an answer replace the expert's earlier approval, and drops an author's
 * approval. An author's objection counts, or a transfer to a critic would silence her. */
static enum conclave_code apply_standing(struct machine_context *context, struct poll *poll,
                                         uint32_t member, struct tally_answer *answer, bool adds)
{
    struct key key;
    uint32_t standing = 0;
    key_of_u32_u32(&key, KEY_EXPERT, poll->number, member);
    enum conclave_code code = store_get_u32(context->transaction, &key, &standing);
    if (standing == EXPERT_APPROVED) {
        change(&poll->counts[0].tally.approvals, 1, !adds);
    } else if (standing == EXPERT_AUTHOR && answer->review == TALLY_APPROVE) {
        answer->review = TALLY_REVIEW_NONE;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code ballot_count_answers(struct machine_context *context, struct poll *poll,
                                        const struct roll_voter *voter, const struct ballot *ballot,
                                        bool adds)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        struct tally_answer answer = ballot->answers[i];
        if (answer.review != TALLY_REVIEW_NONE) {
            TRY(apply_standing(context, poll, voter->member, &answer, adds));
        }
        if (!ballot_answers(&answer)) {
            continue;
        }
        struct tally_voter as = voter_at(question, voter);
        (adds ? tally_add : tally_remove)(&poll->counts[i].tally, &question->policy.rule, &as,
                                          &answer);
        if (question->option_count > 0) {
            struct contest contest = poll_contest(poll, i);
            (adds ? contest_add : contest_remove)(&poll->sums[question->contest].cast, &contest,
                                                  &ballot->options[i], voter->weight);
            if (answer.choice == TALLY_CHOSEN) {
                contest_add_none(&poll->sums[question->contest].cast, &contest, &ballot->options[i],
                                 voter->weight, adds);
            }
            poll->sums_dirty |= UINT64_C(1) << question->contest;
        }
    }
    return poll->metered ? poll_meter_answers(context, poll, voter, ballot, adds) : CONCLAVE_OK;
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
