/* The track and step of a proposal in the answers of proposal.get and proposal.list. */
#ifndef GOVERNANCE_QUERY_RUN_H
#define GOVERNANCE_QUERY_RUN_H

#include "governance/state/query.h"
#include "governance/workflow/review/reviewers.h"

/* Writes the pairs `track`, `step` and `constitution` of a proposal in an answer. `known` is a
 * cache for a list of proposals (workflow/review/reviewers.h), or NULL. */
enum conclave_code workflow_write(const struct query *query, struct reviewers_known *known,
                                  const struct proposal *proposal, struct buffer *buffer) MUST_USE;

/* Writes the pair `unenacted` of a vote that the proposal `asked` has passed, unless this revision
 * of `chosen` is enacted. `chosen` is `asked`, or the rival text that has won. */
enum conclave_code workflow_write_unenacted(const struct query *query, struct slice asked,
                                            struct slice chosen, uint32_t revision,
                                            struct buffer *buffer) MUST_USE;

#endif
