/* Records in a ballot which model casts it. This is the field `by` of ballot.cast
 * (docs/reference/SEMANTICS.md).
 *
 *   model      the model in the member's record
 *   version    the option --model-version of `conclave mcp`
 *   prompt     the SHA-256 of the poll as the agent was shown it (shown_digest). This program does
 *              not know what else the model was given
 *   question   the hash `asked` of the poll */
#ifndef CONCLAVE_MCP_ORIGIN_H
#define CONCLAVE_MCP_ORIGIN_H

#include "services/mcp/agent.h"
#include "shared/ballots/ballot_draft.h"

/* Sets `by` of a ballot. Leaves it out if the member's record names no model. `poll` is the result
 * of shown_read. Returns false and sets `result` to the error if a query fails, or if the policy of
 * an answered question requires `by` and the record names no model. */
bool origin_set(struct agent *agent, struct answer poll, struct draft *draft,
                struct mcp_result *result) MUST_USE;

#endif
