/* Indexes the proposals that were enacted without a vote, so that listing them does not read all
 * accepted ones. They are in PROPOSAL_STAGE under UNVOTED_STAGE, and in the list RECENT_UNVOTED,
 * and stay there when they are replaced. The indexes exist from state machine version 6 on. */
#ifndef GOVERNANCE_UNVOTED_H
#define GOVERNANCE_UNVOTED_H

#include "governance/state/context.h"

#define UNVOTED_STAGE 0x80 /* no enum proposal_stage has this value */

/* Adds a proposal. Does nothing before version 6. */
enum conclave_code unvoted_add(struct machine_context *context, struct slice id) MUST_USE;

/* Adds all earlier proposals, when version 6 comes into force. */
enum conclave_code unvoted_begin(struct machine_context *context) MUST_USE;

#endif
