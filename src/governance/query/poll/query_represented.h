/* Finds the members for whom a voter's ballot would also count. */
#ifndef GOVERNANCE_QUERY_REPRESENTED_H
#define GOVERNANCE_QUERY_REPRESENTED_H

#include "governance/poll/poll.h"
#include "governance/state/query.h"

/* Writes the pairs `represents` and `represents_more` of a voter, if the poll is open and somebody
 * who has not voted has delegated to that voter. */
enum conclave_code query_write_represented(const struct query *query, struct buffer *buffer,
                                           const struct poll *poll, uint32_t voter) MUST_USE;

#endif
