/* The proposals that are underway: those that are not decided, and those whose track has not ended.
 *
 * They are found in the indexes of the undecided stages and of open workflow runs. So a query does
 * not read the proposals of the past. */
#ifndef GOVERNANCE_UNDERWAY_H
#define GOVERNANCE_UNDERWAY_H

#include "governance/proposal/proposal.h"
#include "governance/state/query.h"

enum conclave_code underway_is(struct kv_transaction *transaction, const struct proposal *proposal,
                               bool *underway) MUST_USE;

/* Answers a list query with one page of the proposals that are underway, in the order of ids.
 * `write` gets the id as `rest`. As in query_list_matching, the page ends after LIMIT_PAGE_ITEMS
 * omitted items. */
enum conclave_code underway_answer(const struct query *query, struct slice after, uint64_t limit,
                                   query_write_item *write, void *context) MUST_USE;

#endif
