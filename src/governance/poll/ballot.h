/* Ballots. The state has one small record for each voter and poll, with the answers (four bytes a
 * question, and up to two for each option) and the place of the signed ballot in the log. */
#ifndef GOVERNANCE_BALLOT_H
#define GOVERNANCE_BALLOT_H

#include "governance/poll/poll.h"

struct ballot {
    uint64_t index; /* log index of the ballot's command */
    uint32_t position;
    uint64_t time_ms;
    uint32_t number; /* 1 for the member's first ballot in this poll */
    bool has_claimed;
    uint64_t claimed_at_ms; /* when the voter says the ballot was cast; only for display */
    uint32_t answer_count;  /* number of questions in the poll */
    struct tally_answer answers[LIMIT_QUESTIONS];
    /* The answers, vetoes and reviews about the options of each question; zeros for a question
     * without options. Only the first `answer_count` are set. */
    struct contest_answer options[LIMIT_QUESTIONS];
};

/* Returns whether the question is answered or reviewed. */
static inline bool ballot_answers(const struct tally_answer *answer)
{
    return answer->choice != TALLY_NONE || answer->review != TALLY_REVIEW_NONE;
}

/* Returns whether the ballot has no answers, because it stands for an encrypted one. */
bool ballot_is_hidden(const struct ballot *ballot);

/* Returns whether two ballots count alike in a question. */
bool ballot_same_answer(const struct ballot *one, const struct ballot *other, uint32_t question);

/* Loads the member's valid ballot in a poll, both given by number. Returns NOT_FOUND if there is
 * none. */
enum conclave_code ballot_load(struct kv_transaction *transaction, uint32_t poll, uint32_t member,
                               struct ballot *ballot) MUST_USE;
enum conclave_code ballot_decode(struct slice record, struct ballot *ballot) MUST_USE;
enum conclave_code ballot_save(struct machine_context *context, uint32_t poll, uint32_t member,
                               const struct ballot *ballot) MUST_USE;

/* Likewise, for a ballot of a sealed poll's first round that a revision has replaced. */
enum conclave_code ballot_load_first(struct kv_transaction *transaction, uint32_t poll,
                                     uint32_t member, struct ballot *ballot) MUST_USE;
enum conclave_code ballot_save_first(struct machine_context *context, uint32_t poll,
                                     uint32_t member, const struct ballot *ballot) MUST_USE;

#endif
