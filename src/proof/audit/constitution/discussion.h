/* Tracks the concerns that block a discussion, and its `quiet` time (docs/reference/STEPS.md,
 * "Discussions"). */
#ifndef AUDIT_DISCUSSION_H
#define AUDIT_DISCUSSION_H

#include "proof/audit/rights.h"

/* Records the groups of the member who raises or reopens a concern. Errors: NO_MEMORY. */
enum conclave_code audit_concern_raise(const struct audit_action *action,
                                       struct audit_comment *concern) MUST_USE;

/* Keeps the discussion open for its quiet time, if the resolved concern counted in it. */
void audit_concern_resolve(const struct audit_action *action, const struct audit_comment *concern);

/* Returns true if the proposal has an open concern that counts in its present step. */
bool audit_discussion_is_blocked(const struct audit_rights *rights,
                                 const struct audit_authorship *proposal);

/* Keeps a discussion open for its `quiet` time after a revision, a new option or a resolved
 * concern. Returns false if the step has no `quiet`, or is past its deadline. */
bool audit_discussion_stir(struct audit_rights *rights, struct audit_authorship *proposal,
                           uint64_t now_ms);

/* Keeps a discussion open after an attached amendment: for `quiet`, or else for `at_least`. */
void audit_discussion_amended(struct audit *audit, struct audit_authorship *proposal);

/* Gives the discussions of elections their time back, after a backup that ended at `from_ms`. */
void audit_nominations_resume(struct audit *audit, uint64_t from_ms);

/* Returns when the present step's `at_least`, or the wait of `enact`, is over. */
static inline uint64_t audit_step_wait_ms(const struct audit_workflow_run *run)
{
    uint64_t wait_ms = run->since_ms + run->step.at_least_ms;
    return run->held_ms > wait_ms ? run->held_ms : wait_ms;
}

/* Returns the time before which the present step cannot be done. */
static inline uint64_t audit_step_least_ms(const struct audit_workflow_run *run)
{
    return run->quiet_ms > audit_step_wait_ms(run) ? run->quiet_ms : audit_step_wait_ms(run);
}

/* Returns the deadline of the present step. */
static inline uint64_t audit_step_due_ms(const struct audit_workflow_run *run)
{
    return run->moved_due_ms != 0 ? run->moved_due_ms : run->since_ms + run->step.within_ms;
}

/* Returns from when the vote on an item that has the floor can be opened. */
uint64_t audit_discussion_vote_ms(const struct audit *audit,
                                  const struct audit_authorship *proposal);

#endif
