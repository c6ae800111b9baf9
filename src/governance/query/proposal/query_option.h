/* Writes options and casting votes in the answers to queries. */
#ifndef GOVERNANCE_QUERY_OPTION_H
#define GOVERNANCE_QUERY_OPTION_H

#include "governance/state/query.h"
#include "governance/workflow/attached/option.h"

/* Writes the pairs `effects` and `replaces` of a text in the poll on the proposal `main_id`. */
enum conclave_code option_write_effects(const struct query *query, const struct poll_option *option,
                                        struct slice main_id, struct buffer *buffer) MUST_USE;

/* Writes the pairs `option`, `casting` and `runoff` of a proposal's step if it has them. */
enum conclave_code option_write_step(struct kv_transaction *transaction,
                                     const struct workflow_run *run, struct buffer *pairs) MUST_USE;

#endif
