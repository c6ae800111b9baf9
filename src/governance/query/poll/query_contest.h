/* Writes the parts of answers that only questions with options and polls with delegations have. */
#ifndef GOVERNANCE_QUERY_CONTEST_H
#define GOVERNANCE_QUERY_CONTEST_H

#include "governance/poll/poll.h"
#include "governance/state/query.h"

/* Writes `seats`, `none`, `order`, `result` and `tiebreaks` of a question with options. */
void query_write_contest(struct buffer *buffer, const struct poll *poll, uint32_t question,
                         const struct contest_result *result);

/* Writes the pair `carried`: the part of the question's figures that delegates carried, or nil. */
void query_write_carried(struct buffer *buffer, const struct poll *poll, uint32_t question);

/* Writes the pair `delegation` of a poll: how delegations count, and how many votes they carried.
 * Writes nil if delegations do not count. */
enum conclave_code query_write_delegation(const struct query *query, struct buffer *buffer,
                                          const struct poll *poll) MUST_USE;

#endif
