/* Decisions. A decision is the outcome of one question with its figures, and never changes.
 * supersede.h has the links between decisions. */
#ifndef GOVERNANCE_DECISION_H
#define GOVERNANCE_DECISION_H

#include "governance/poll/poll.h"

/* A stored decision. The slices point into the store. */
struct decision {
    uint32_t poll;     /* poll number */
    uint32_t question; /* index of the question in the poll */
    uint64_t index;
    uint64_t time_ms;
    struct tally_verdict verdict;
    struct slice text; /* the stored explanation of the count; answers use decision_write_text */
    /* For a question with options: the options that the count elects, before quorum, vetoes and
     * reviews are checked. They win if the outcome is passed. `figures` has the rest of the result
     * (contest_record.h). */
    uint8_t leader_count;
    uint8_t leaders[LIMIT_OPTIONS];
    struct slice figures;
};

/* Splits "poll/question" at the slash. Returns false if it is not two valid ids. */
bool decision_id_split(struct slice id, struct slice *poll, struct slice *question);

/* Returns NOT_FOUND if the question is not decided. */
enum conclave_code decision_load(struct kv_transaction *transaction, struct slice poll,
                                 struct slice question, struct decision *decision) MUST_USE;
enum conclave_code decision_decode(struct slice record, struct decision *decision) MUST_USE;

/* Reads the stored result of a question with options. `result` must be all zeros. */
enum conclave_code decision_result(const struct decision *decision, const struct poll *poll,
                                   struct contest_result *result) MUST_USE;

/* Writes the pair `text` of an answer: the arithmetic that led to the outcome. With options, it is
 * made from the stored figures, because the stored text says nothing about resolved ties. */
enum conclave_code decision_write_text(struct buffer *buffer, const struct decision *decision,
                                       const struct poll *poll, enum contest_wording wording)
    MUST_USE;

/* Stores the decision of question number `i`. `result` is read only if it has options. */
enum conclave_code decision_save(struct machine_context *context, const struct poll *poll,
                                 uint32_t i, const struct contest_result *result,
                                 const struct tally_verdict *verdict) MUST_USE;

#endif
