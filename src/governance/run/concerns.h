/* Counts the open concerns about a proposal by the groups of their authors. A discussion with the
 * key `concerns` needs this, because only some groups can block it.
 *
 * A concern belongs to the groups that its author held when raising or reopening it. So removing
 * the author from a group does not resolve the concern. There is one counter for each combination
 * of groups, so counting takes the same time for any number of concerns. */
#ifndef GOVERNANCE_CONCERNS_H
#define GOVERNANCE_CONCERNS_H

#include "governance/state/labels.h"

/* Counts a raised or reopened concern. `author` is a member number. */
enum conclave_code concerns_add(struct machine_context *context, uint32_t proposal,
                                uint64_t comment, uint32_t author) MUST_USE;

/* Stops counting a concern, and sets `counted` to whether it belonged to one of `groups`. Does
 * nothing if the concern was raised without a constitution. */
enum conclave_code concerns_remove(struct machine_context *context, uint32_t proposal,
                                   uint64_t comment, const struct labels *groups, bool *counted)
    MUST_USE;

/* Counts the open concerns that belong to one of the groups, which can include `members`. */
enum conclave_code concerns_count(struct kv_transaction *transaction, uint32_t proposal,
                                  const struct labels *groups, uint64_t *count) MUST_USE;

#endif
