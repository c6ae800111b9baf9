/* The proposals that a poll asks about: those of its questions, and of their options.
 *
 * In the vote of a track, a question can have both a proposal and options. Only that proposal is
 * then a subject, and the workflow handles the options' proposals (run/slate.h). */
#ifndef GOVERNANCE_POLL_SUBJECTS_H
#define GOVERNANCE_POLL_SUBJECTS_H

#include "governance/poll/poll.h"
#include "governance/proposal/proposal.h"

static inline bool poll_has_slate(const struct poll_question *question)
{
    return question->option_count > 0 && question->proposal.size > 0;
}

/* Sets `subject` to a copy of a question. If a text has won the vote on a slate, the copy has that
 * text's proposal and revision, and `is_chosen` is set. */
enum conclave_code poll_find_chosen(struct kv_transaction *transaction, const struct poll *poll,
                                    uint32_t question, struct poll_question *subject,
                                    bool *is_chosen) MUST_USE;

/* Iterates over the proposals that a poll votes on. Begin with `next` = 0. Sets `question` to a
 * copy of the proposal's question. If the proposal is an option, the copy has the option's
 * `proposal` and `proposal_revision`. Returns false at the end. */
bool poll_next_subject(const struct poll *poll, uint32_t *next, struct poll_question *question);

/* Iterates like poll_next_subject over the proposals of one question's options. `option` is 0 at
 * first. After each call, `option` - 1 is the index of the option with this proposal. */
bool poll_next_option(const struct poll *poll, const struct poll_question *asked, uint32_t *option,
                      struct poll_question *question);

/* Returns whether the poll asks about this proposal. */
bool poll_has_proposal(const struct poll *poll, struct slice proposal);
uint32_t poll_count_proposals(const struct poll *poll);

/* Sets `may` for a proposal that was rejected as one of several options. It can be voted on again
 * without superseding that decision, which was not about this proposal alone. */
enum conclave_code poll_may_ask_again(struct kv_transaction *transaction,
                                      const struct proposal *proposal, bool *may) MUST_USE;

#endif
