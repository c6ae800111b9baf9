/* See decision_close.h. */
#include "governance/closing/decision_close.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/closing/closing.h"
#include "governance/closing/leavers.h"
#include "governance/closing/missed.h"
#include "governance/closing/overrule.h"
#include "governance/decision/in_force.h"
#include "governance/decision/poll_recent.h"
#include "governance/decision/poll_subjects.h"
#include "governance/decision/replace.h"
#include "governance/decision/supersede.h"
#include "governance/poll/poll_pool.h"
#include "governance/poll/roll_change.h"
#include "governance/poll/straw.h"
#include "governance/run/slate.h"
#include "governance/state/events.h"
#include "governance/trustee/ceremony.h"

/* Returns the outcome for the proposal of one option. If another option was chosen, this is
 * TALLY_TIED: the proposal returns to its earlier stage, because nobody decided against it. */
static enum tally_outcome outcome_of_option(const struct contest_result *result, uint32_t option)
{
    enum tally_outcome outcome = result->verdict.outcome;
    bool leads = false;
    for (uint32_t i = 0; i < result->leader_count; i++) {
        leads = leads || result->leaders[i] == option;
    }
    bool for_all = (outcome == TALLY_FAILED && !MUTANT(failed_options_not_rejected)) ||
                   !tally_decides(outcome);
    return leads || for_all || MUTANT(all_options_win) ? outcome : TALLY_TIED;
}

/* Updates the proposal of a question or an option, and the proposals that it replaces. */
static enum conclave_code settle_proposal(struct machine_context *context, const struct poll *poll,
                                          const struct poll_question *question,
                                          enum tally_outcome outcome)
{
    if (question->proposal.size > 0) {
        TRY(workflow_poll_decided(context, question->proposal, outcome, poll->imported));
    }
    /* Under a constitution only an enactment puts a decision in force (decision/enact.h). */
    if (poll->constitution > 0 && outcome == TALLY_PASSED) {
        return CONCLAVE_OK;
    }
    TRY(in_force_decided(context, poll, question, outcome));
    bool settles = !MUTANT(option_replaces_nothing) || question->option_count == 0;
    return settles ? replace_settle(context, poll, question, outcome) : CONCLAVE_OK;
}

static enum conclave_code decide(struct machine_context *context, const struct poll *poll,
                                 uint32_t i, const struct decision_end *end,
                                 struct closing *closing, struct buffer *decisions)
{
    const struct poll_question *question = &poll->questions[i];
    struct poll_question subject;
    struct tally_verdict verdict;
    TRY(closing_decide(closing, poll, i, &verdict));
    if (end->by == POLL_BY_CANCEL) {
        verdict.outcome = TALLY_CANCELLED;
    } else if (end->uncounted != 0) {
        verdict.outcome = end->uncounted;
    }
    if (end->uncounted == TALLY_NO_QUORUM) {
        poll_judge_quorum(poll, i, &verdict);
    }
    if (question->option_count > 0) {
        closing->result->verdict = verdict;
    }
    TRY(decision_save(context, poll, i, closing->result, &verdict));
    if (poll_has_slate(question)) {
        TRY(slate_counted(context, poll, closing->result));
    }
    if (question->supersedes.size > 0) {
        TRY(supersede_settle(context, poll, question, verdict.outcome));
    }
    TRY(settle_proposal(context, poll, question, verdict.outcome));
    for (uint32_t option = 0; poll_next_option(poll, question, &option, &subject);) {
        TRY(settle_proposal(context, poll, &subject,
                            outcome_of_option(closing->result, option - 1)));
    }
    codec_write_array(decisions, 2);
    codec_write_string(decisions, question->id);
    codec_write_text(decisions, tally_outcome_name(verdict.outcome));
    return CONCLAVE_OK;
}

/* Decides all questions. Writes a packed array of [question id, outcome] to `decisions`. */
static enum conclave_code decide_all(struct machine_context *context, struct poll *poll,
                                     const struct decision_end *end, struct buffer *decisions)
{
    struct closing closing;
    bool cancelled = end->by == POLL_BY_CANCEL;
    bool reads = !cancelled && end->uncounted == 0 && poll->hidden.hiding.mode != HIDING_SECRET;
    enum conclave_code code = closing_open(context, poll, reads, &closing);
    if (code == CONCLAVE_OK && reads) {
        code = overrule_find(context, poll, &closing);
    }
    if (code == CONCLAVE_OK && end->rankings != NULL) {
        code = closing_add_rankings(&closing, poll, end->rankings, end->ranking_count);
    }
    if (code == CONCLAVE_OK && !cancelled) {
        code = closing_save(context, poll, &closing);
    }
    codec_write_array(decisions, poll->question_count);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < poll->question_count; i++) {
        code = decide(context, poll, i, end, &closing, decisions);
    }
    closing_close(&closing, poll);
    return code == CONCLAVE_OK ? decisions->status : code;
}

/* Releases the trustees of a hidden poll that ends. */
static enum conclave_code hidden_end(struct machine_context *context, struct poll *poll)
{
    poll->hidden.phase = PHASE_ENDED;
    if (poll->hidden.closed_at_ms == 0) {
        poll->hidden.closed_at_ms = context->head.time_ms;
    }
    TRY(ceremony_stop(context, poll->number));
    return trustees_release(context, &poll->hidden.trustees);
}

enum conclave_code decision_close(struct machine_context *context, struct poll *poll,
                                  const struct decision_end *end, struct buffer *decisions)
{
    enum poll_closed_by by = end->by;
    ASSERT(poll->held && poll->state == POLL_STATE_OPEN && by != POLL_BY_NOBODY);
    ASSERT(context->head.open_polls > 0);
    if (by != POLL_BY_CANCEL) {
        TRY(leavers_settle(context, poll));
    }
    TRY(poll_remove_due(context->transaction, poll));
    if (poll_is_hidden(poll)) {
        TRY(hidden_end(context, poll));
    }
    poll->state = by == POLL_BY_CANCEL ? POLL_STATE_CANCELLED : POLL_STATE_CLOSED;
    poll->closed_by = by;
    poll->closed_at_ms = context->head.time_ms;
    poll->closed_index = context->index;
    poll->reason = end->reason;
    /* Record who ended the poll only if it ended early. An imported poll never does, because all
     * its ballots are in. Nor does a poll that a chair cancels after its deadline, which is
     * possible if its closing was set aside. */
    bool early = !poll->imported && poll_close_time(poll) <= poll->closes_at_ms;
    if (context->head.state_version >= STATE_VERSION_4 && early) {
        poll->ended_by = end->author;
    }
    poll->dirty = true;
    context->head.open_polls--;
    TRY(roll_change_end(context, poll));
    TRY(poll_move_state(context->transaction, poll, POLL_STATE_OPEN));
    TRY(poll_recent_put(context, poll));
    TRY(poll_pool_release(context, poll));
    TRY(straw_ended(context, poll));
    if (by != POLL_BY_CANCEL && end->uncounted != TALLY_NOT_OPENED) {
        TRY(missed_count(context, poll));
    }
    TRY(decide_all(context, poll, end, decisions));
    /* Save the poll now, because `reason` and `ended_by` point into the command. */
    TRY(poll_flush(context));
    poll->reason = slice_of("", 0);
    poll->ended_by = slice_of("", 0);
    poll->held = false;
    return event_poll_closed(context, poll->id, poll_closed_by_name(by), buffer_slice(decisions));
}
