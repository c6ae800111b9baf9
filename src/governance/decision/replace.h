/* Replacing: a vote on a proposal also decides about the proposals that it replaces
 * (docs/reference/SEMANTICS.md, "Replacing a proposal"). The functions do nothing before state
 * machine version 4. */
#ifndef GOVERNANCE_REPLACE_H
#define GOVERNANCE_REPLACE_H

#include "governance/poll/poll.h"

/* Refuses a vote on a proposal that another one has replaced. */
enum conclave_code replace_check_own(struct machine_context *context, struct slice proposal)
    MUST_USE;

/* Refuses a new poll if one of its proposals replaces a proposal that is not in force, or that this
 * poll or another open one is about to change. */
enum conclave_code replace_check(struct machine_context *context, const struct poll *poll) MUST_USE;

/* Reserves the decisions that accepted the proposals which the question's proposal would replace,
 * so that no other open poll can supersede them. */
enum conclave_code replace_claim(struct machine_context *context, const struct poll *poll,
                                 const struct poll_question *question) MUST_USE;

/* Ends the reservations when the question is decided, and supersedes or upholds the decisions. */
enum conclave_code replace_settle(struct machine_context *context, const struct poll *poll,
                                  const struct poll_question *question, enum tally_outcome outcome)
    MUST_USE;

/* Replaces the proposals that a revision names, when it is enacted without a vote. */
enum conclave_code replace_without_vote(struct machine_context *context, struct slice proposal,
                                        uint32_t revision) MUST_USE;

#endif
