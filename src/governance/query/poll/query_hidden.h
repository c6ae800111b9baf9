/* Writes the parts of answers that only sealed and secret polls have. */
#ifndef GOVERNANCE_QUERY_HIDDEN_H
#define GOVERNANCE_QUERY_HIDDEN_H

#include "governance/poll/poll.h"
#include "governance/state/query.h"

/* Write the pair `hidden` of a poll, or of a decision on one of its questions. */
enum conclave_code query_write_hidden(const struct query *query, struct buffer *buffer,
                                      const struct poll *poll) MUST_USE;
enum conclave_code query_write_hidden_decision(const struct query *query, struct buffer *buffer,
                                               const struct poll *poll, uint32_t question) MUST_USE;

#endif
