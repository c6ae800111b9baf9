/* Counts the open concerns about a proposal by the groups of their authors, for discussions in
 * which only some groups can block (`concerns`).
 *
 * A concern belongs to the groups that its author held on raising or reopening it, so removing a
 * critic from a group resolves nothing. There is one counter for each combination of groups, so
 * that no number of concerns by outsiders makes the count slow. */
#ifndef GOVERNANCE_CONCERNS_H
#define GOVERNANCE_CONCERNS_H

#include "governance/state/labels.h"

/* Counts a concern that was raised or reopened under a constitution. `author` is a member number.
 */
enum conclave_code concerns_add(struct machine_context *context, uint32_t proposal,
                                uint64_t comment, uint32_t author) MUST_USE;

/* Stops counting a concern. Does nothing for one that was raised without a constitution. */
enum conclave_code concerns_remove(struct machine_context *context, uint32_t proposal,
                                   uint64_t comment) MUST_USE;

/* Counts the open concerns that belong to one of the groups, which can include `members`. */
enum conclave_code concerns_count(struct kv_transaction *transaction, uint32_t proposal,
                                  const struct labels *groups, uint64_t *count) MUST_USE;

#endif
