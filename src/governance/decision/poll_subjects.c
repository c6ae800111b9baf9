/* See poll_subjects.h. */
#include "governance/decision/poll_subjects.h"

#include "common/base/mutant.h"
#include "governance/decision/decision.h"
#include "governance/poll/poll_note.h"

enum conclave_code poll_find_chosen(struct kv_transaction *transaction, const struct poll *poll,
                                    uint32_t question, struct poll_question *subject,
                                    bool *is_chosen)
{
    struct decision decision;
    struct poll_note note;
    *subject = poll->questions[question];
    *is_chosen = false;
    if (!poll_has_slate(subject) || poll->state != POLL_STATE_CLOSED) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = decision_load(transaction, poll->id, subject->id, &decision);
    if (code != CONCLAVE_OK || decision.verdict.outcome != TALLY_PASSED) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    if (decision.leader_count == 0 || decision.leaders[0] >= subject->option_count) {
        return CONCLAVE_CORRUPT;
    }
    const struct poll_option *winner = &poll_options(poll, subject)[decision.leaders[0]];
    code = poll_note_load(transaction, poll->number, NOTE_OPTION, decision.leaders[0], &note);
    *is_chosen = code == CONCLAVE_OK && note.member.size == 0;
    if (*is_chosen) {
        subject->proposal = winner->proposal;
        subject->proposal_revision = winner->proposal_revision;
    }
    return code;
}

bool poll_next_option(const struct poll *poll, const struct poll_question *asked, uint32_t *option,
                      struct poll_question *question)
{
    while (asked->proposal.size == 0 && *option < asked->option_count) {
        const struct poll_option *found = &poll_options(poll, asked)[(*option)++];
        if (found->proposal.size > 0) {
            *question = *asked;
            question->proposal = found->proposal;
            question->proposal_revision = found->proposal_revision;
            return true;
        }
    }
    return false;
}

bool poll_next_subject(const struct poll *poll, uint32_t *next, struct poll_question *question)
{
    /* The low 8 bits of `next` count the options of the present question. The bits above are the
     * number of this question. */
    const uint32_t step = 256;
    static_assert(LIMIT_OPTIONS < 256, "the options of a question fit");
    for (; *next / step < poll->question_count; *next = (*next / step + 1) * step) {
        const struct poll_question *asked = &poll->questions[*next / step];
        uint32_t option = *next % step;
        if (asked->proposal.size > 0 && option == 0) {
            *question = *asked;
            *next += 1;
            return true;
        }
        if (poll_next_option(poll, asked, &option, question)) {
            *next = *next / step * step + option;
            return true;
        }
    }
    return false;
}

bool poll_has_proposal(const struct poll *poll, struct slice proposal)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (slice_equal(poll->questions[i].proposal, proposal)) {
            return true;
        }
    }
    for (uint32_t i = 0; i < poll->option_count; i++) {
        if (slice_equal(poll->options[i].proposal, proposal)) {
            return true;
        }
    }
    return false;
}

uint32_t poll_count_proposals(const struct poll *poll)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        count += poll->questions[i].proposal.size > 0 ? 1 : 0;
    }
    for (uint32_t i = 0; i < poll->option_count; i++) {
        count += poll->options[i].proposal.size > 0 ? 1 : 0;
    }
    return count;
}

/* Sets `own` if this question's decision is the one that rejected its proposal. After any other
 * outcome, a rejected proposal was rejected by an earlier poll. */
static enum conclave_code is_own_rejection(struct kv_transaction *transaction,
                                           const struct poll *poll,
                                           const struct poll_question *question, bool *own)
{
    struct decision decision;
    enum conclave_code code = decision_load(transaction, poll->id, question->id, &decision);
    *own = code == CONCLAVE_OK &&
           proposal_stage_after(decision.verdict.outcome) == PROPOSAL_REJECTED;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Sets `was` if a rejected proposal was rejected as one of several options. `poll` is the last poll
 * on the proposal. There are two cases:
 *
 * - The poll has the proposal as an option.
 * - The poll has a question about the proposal alone, which did not reject it, and which names no
 *   decision to supersede. Such a question is allowed only if an earlier poll rejected the proposal
 *   as an option. */
static enum conclave_code was_rejected_as_option(struct kv_transaction *transaction,
                                                 const struct poll *poll, struct slice proposal,
                                                 bool *was)
{
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; i < poll->option_count; i++) {
        *was = *was || slice_equal(poll->options[i].proposal, proposal);
    }
    for (uint32_t i = 0; code == CONCLAVE_OK && i < poll->question_count; i++) {
        const struct poll_question *question = &poll->questions[i];
        if (slice_equal(question->proposal, proposal) && question->supersedes.size == 0) {
            bool own = false;
            code = is_own_rejection(transaction, poll, question, &own);
            *was = !own;
        }
    }
    return code;
}

enum conclave_code poll_may_ask_again(struct kv_transaction *transaction,
                                      const struct proposal *proposal, bool *may)
{
    uint32_t number;
    *may = false;
    if (proposal->stage != PROPOSAL_REJECTED || MUTANT(rejected_option_blocked)) {
        return CONCLAVE_OK;
    }
    if (poll_find(transaction, proposal->poll, &number) != CONCLAVE_OK) {
        return CONCLAVE_CORRUPT;
    }
    struct poll *poll = poll_new();
    enum conclave_code code = poll == NULL ? CONCLAVE_NO_MEMORY
                                           : poll_load(transaction, number, poll);
    if (code == CONCLAVE_OK) {
        code = was_rejected_as_option(transaction, poll, proposal->id, may);
    }
    poll_free(poll);
    return code;
}
