/* Attached proposals in the answers of proposal.get and proposal.list. */
#ifndef GOVERNANCE_QUERY_ATTACHED_H
#define GOVERNANCE_QUERY_ATTACHED_H

#include "governance/proposal/proposal.h"
#include "governance/state/query.h"

/* Writes the pairs `attachment` and `debate` of a proposal. */
enum conclave_code attached_write(const struct query *query, const struct proposal *proposal,
                                  struct buffer *buffer) MUST_USE;

/* Answers with a page of the proposals that are attached to `main_id`, the oldest first. `write`
 * gets the id of each, and puts it into `seen` (see query_list_matching). */
enum conclave_code attached_answer(const struct query *query, struct slice main_id,
                                   struct slice after, uint64_t limit, query_write_item *write,
                                   void *context, const struct buffer *seen) MUST_USE;

#endif
