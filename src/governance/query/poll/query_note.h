/* Writes the notes of a poll in answers. A pair is left out if the poll has no such note. */
#ifndef GOVERNANCE_QUERY_NOTE_H
#define GOVERNANCE_QUERY_NOTE_H

#include "governance/poll/poll_note.h"
#include "governance/state/period.h"

/* Writes the pairs `description`, `extensions` and `extend_until` of a poll, if it has them. */
enum conclave_code poll_notes_write(const struct query *query, const struct poll *poll,
                                    struct buffer *buffer) MUST_USE;

/* Adds up what outages have done to the rounds of a poll. */
enum conclave_code poll_outages_load(struct kv_transaction *transaction, const struct poll *poll,
                                     struct period_record *sum) MUST_USE;

/* Writes the pair `restored` if the poll was undecided at a restore. */
enum conclave_code poll_restored_write(const struct query *query, const struct poll *poll,
                                       struct buffer *buffer) MUST_USE;

/* Writes the pair `options` of a question. */
enum conclave_code poll_options_write(const struct query *query, const struct poll *poll,
                                      const struct poll_question *question, struct buffer *buffer)
    MUST_USE;

/* Writes the pair `statement` with the last of `count` statements, if there is one. With
 * `with_earlier`, also writes the pair `earlier_statements` then. */
enum conclave_code poll_statements_write(const struct query *query, uint32_t poll,
                                         uint32_t question, uint32_t count, bool with_earlier,
                                         struct buffer *buffer) MUST_USE;

#endif
