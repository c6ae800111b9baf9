/* Finds the delegates whose ballots count for absent voters, when a poll closes. */
#ifndef GOVERNANCE_CLOSING_LINES_H
#define GOVERNANCE_CLOSING_LINES_H

#include "governance/closing/closing.h"

/* Sets closing->lines. Counts in poll->carried the votes that delegates carry, and those that are
 * lost, by reason. */
enum conclave_code closing_follow_lines(struct machine_context *context, struct poll *poll,
                                        struct closing *closing) MUST_USE;

/* Stores the delegations of a hidden poll that closes now. closing_follow_lines uses these, because
 * by the time of the decision members could have reacted to the opened ballots. */
enum conclave_code closing_freeze_lines(struct machine_context *context, const struct poll *poll)
    MUST_USE;

#endif
