/* The track and step of a proposal in the answers of proposal.get and proposal.list. */
#ifndef GOVERNANCE_QUERY_RUN_H
#define GOVERNANCE_QUERY_RUN_H

#include "governance/state/query.h"
#include "governance/workflow/review/reviewers.h"

/* Writes the pairs `track`, `step` and `constitution` of a proposal in an answer. `known` is a
 * cache for a list of proposals (workflow/review/reviewers.h), or NULL. */
enum conclave_code workflow_write(const struct query *query, struct reviewers_known *known,
                                  const struct proposal *proposal, struct buffer *buffer) MUST_USE;

#endif
