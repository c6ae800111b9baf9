/* Experts approve once, and never their own proposal (docs/reference/SEMANTICS.md, "Experts"). */
#ifndef GOVERNANCE_EXPERTS_H
#define GOVERNANCE_EXPERTS_H

#include "governance/poll/poll.h"

/* Tells the opening poll of a vote step about the proposal's authors, and about the approvals of
 * its last review. `caller` is the struct workflow. */
enum conclave_code experts_prepare(const void *caller, struct poll *poll) MUST_USE;

#endif
