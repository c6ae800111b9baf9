/* The fields of a proposal that say what it replaces, and whether it is in force. */
#ifndef GOVERNANCE_QUERY_STANDING_H
#define GOVERNANCE_QUERY_STANDING_H

#include "governance/proposal/proposal.h"
#include "governance/state/query.h"

/* Writes the pair `replaces` of a revision. The list is empty if `proposal` is empty. */
enum conclave_code query_write_replaces(const struct query *query, struct buffer *buffer,
                                        struct slice proposal, uint32_t revision) MUST_USE;

/* Writes two pairs: `replaces`, for the revision proposal->revision, and `standing`. */
enum conclave_code query_write_standing(const struct query *query, struct buffer *buffer,
                                        const struct proposal *proposal) MUST_USE;

#endif
