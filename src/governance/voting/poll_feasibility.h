/* Refuses polls that can never work (docs/reference/SEMANTICS.md, "What can never work"): their
 * roll could not pass a question, or their ballots would be too large. This check exists from
 * STATE_VERSION_4 on.
 */
#ifndef GOVERNANCE_POLL_FEASIBILITY_H
#define GOVERNANCE_POLL_FEASIBILITY_H

#include "governance/poll/poll.h"

/* Refuses a poll that can never work. The caller has set its questions, policies and the sums of
 * its roll. */
enum conclave_code poll_check_feasibility(struct machine_context *context, const struct poll *poll)
    MUST_USE;

#endif
