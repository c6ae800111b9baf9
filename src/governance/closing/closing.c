/* See closing.h. */
#include "governance/closing/closing.h"

#include "common/base/memory.h"
#include "governance/closing/carried_by.h"
#include "governance/closing/closing_lines.h"
#include "governance/closing/closing_voters.h"
#include "governance/poll/ballot.h"
#include "governance/poll/meter_store.h"
#include "governance/poll/poll_conditions.h"
#include "governance/poll/poll_contest.h"
#include "governance/poll/poll_meter.h"
#include "governance/state/timer.h"

#define VOTERS_A_LOAD 16u /* voters that are read for one unit of TIMER_LOAD_MAX */

struct counting {
    struct kv_transaction *transaction;
    struct poll *poll;
    struct closing *closing;
    bool counts_present; /* a condition of the poll has the measure `present` */
    struct ballot ballot;
};

/* Counts a delegate's ballot for the absent voters who delegated to them. */
static void carry_ballot(struct poll *poll, const struct closing_line *line,
                         const struct ballot *ballot)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        const struct tally_answer *answer = &ballot->answers[i];
        tally_carry(&poll->carried.tallies[i], answer, line->heads, line->carries);
        if (question->option_count > 0 && answer->choice == TALLY_CHOSEN) {
            struct contest contest = poll_contest(poll, i);
            struct contest_answer options = ballot->options[i];
            options.vetoes = options.approvals = options.objections = 0; /* never delegated */
            struct contest_sums *carried = &poll->sums[question->contest].carried;
            contest_add(carried, &contest, &options, line->carries);
            contest_add_none(carried, &contest, &options, line->carries, true);
        }
    }
}

/* Adds the same votes to the meters. Sums the absent voters first, so that each counter changes
 * once for a ballot, however many votes the ballot carries. */
static enum conclave_code carry_to_meters(const struct counting *counting,
                                          const struct closing_line *delegate)
{
    const struct closing *closing = counting->closing;
    struct poll_meter_absent absent = {0};
    uint32_t at = delegate->next;
    for (uint32_t i = 0; i < delegate->heads; i++, at = closing->lines[at].next) {
        const struct closing_voter *voter = &closing->voters[at];
        bool attends = false;
        if (counting->counts_present) {
            TRY(meter_attends(counting->transaction, counting->poll, voter->member, &attends));
        }
        poll_meter_add_absent(&absent, voter->veto_mask, voter->weight, attends);
    }
    poll_meter_carry(counting->poll, &absent, &counting->ballot);
    return CONCLAVE_OK;
}

static enum conclave_code count_ballot(void *context, uint32_t at, struct slice record)
{
    struct counting *counting = context;
    struct poll *poll = counting->poll;
    const struct closing *closing = counting->closing;
    const struct closing_line *line = closing->lines == NULL ? NULL : &closing->lines[at];
    uint64_t weight = closing->voters[at].weight + (line == NULL ? 0 : line->carries);
    TRY(ballot_decode(record, &counting->ballot));
    if (line != NULL && line->heads > 0) {
        carry_ballot(poll, line, &counting->ballot);
        if (poll->metered) {
            TRY(carry_to_meters(counting, line));
        }
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        if (question->policy.rule.method == TALLY_STV &&
            counting->ballot.answers[i].choice == TALLY_CHOSEN) {
            TRY(stv_papers_add(&closing->papers[question->contest], &counting->ballot.options[i],
                               weight));
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code count_ballots(struct machine_context *context, struct poll *poll,
                                        struct closing *closing)
{
    struct counting *counting = memory_allocate(sizeof *counting);
    if (counting == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    counting->transaction = context->transaction;
    counting->poll = poll;
    counting->closing = closing;
    counting->counts_present = poll->metered && poll_meter_counts_present(poll);
    enum conclave_code code =
        closing_visit_ballots(context->transaction, poll, closing, count_ballot, counting);
    timer_add_load(context, closing->voter_count / VOTERS_A_LOAD);
    memory_free(counting);
    return code;
}

static uint32_t count_stv(const struct poll *poll)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (poll->questions[i].policy.rule.method == TALLY_STV) {
            count++;
        }
    }
    return count;
}

/* Allocates the result, and the lists of stv ballots, for the poll's questions with options. */
static enum conclave_code prepare_contests(const struct poll *poll, struct closing *closing)
{
    if (poll->contest_count == 0) {
        return CONCLAVE_OK;
    }
    closing->result = memory_allocate_zeroed(1, sizeof *closing->result);
    closing->papers = memory_allocate_zeroed(poll->contest_count, sizeof *closing->papers);
    if (closing->result == NULL || closing->papers == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        if (question->option_count > 0) {
            stv_papers_open(&closing->papers[question->contest], question->option_count);
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code closing_open(struct machine_context *context, struct poll *poll, bool reads,
                                struct closing *closing)
{
    *closing = (struct closing){0};
    if (poll->delegation_steps > 0) {
        poll->carried = (struct poll_carried){0};
        poll_meter_clear_carried(poll);
    }
    TRY(prepare_contests(poll, closing));
    if (!reads || (poll->delegation_steps == 0 && count_stv(poll) == 0)) {
        return CONCLAVE_OK;
    }
    closing->has_papers = true;
    TRY(closing_load_voters(context, poll, closing));
    if (poll->delegation_steps > 0) {
        TRY(closing_follow_lines(context, poll, closing));
    }
    return count_ballots(context, poll, closing);
}

enum conclave_code closing_add_rankings(struct closing *closing, const struct poll *poll,
                                        const struct contest_answer *rankings, uint32_t count)
{
    enum conclave_code code = CONCLAVE_OK;
    closing->has_papers = true;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        bool is_stv = question->policy.rule.method == TALLY_STV;
        for (uint32_t j = 0; code == CONCLAVE_OK && is_stv && j < count; j++) {
            code = stv_papers_add(&closing->papers[question->contest], &rankings[j],
                                  poll_equal_weight(poll));
        }
    }
    return code;
}

enum conclave_code closing_save(struct machine_context *context, const struct poll *poll,
                                const struct closing *closing)
{
    if (poll->delegation_steps == 0) {
        return CONCLAVE_OK;
    }
    TRY(poll_save_carried(context, poll));
    return carried_by_save(context, poll, closing);
}

void closing_close(struct closing *closing, const struct poll *poll)
{
    for (uint32_t i = 0; closing->papers != NULL && i < poll->contest_count; i++) {
        stv_papers_close(&closing->papers[i]);
    }
    memory_free(closing->papers);
    memory_free(closing->result);
    memory_free(closing->lines);
    memory_free(closing->voters);
    *closing = (struct closing){0};
}

enum conclave_code closing_decide(struct closing *closing, const struct poll *poll,
                                  uint32_t question, struct tally_verdict *verdict)
{
    const struct poll_question *asked = &poll->questions[question];
    if (asked->option_count > 0) {
        *closing->result = (struct contest_result){0};
    }
    if (asked->policy.rule.method == TALLY_STV && closing->has_papers) {
        struct contest contest = poll_conditions_contest(
            poll, question, poll_question_roll(poll, question).absent_halvings);
        closing->papers[asked->contest].other_contests = count_stv(poll) - 1;
        TRY(stv_count(&contest, &closing->papers[asked->contest], closing->result));
    }
    poll_verdict_now(poll, question, verdict, closing->result);
    return CONCLAVE_OK;
}
