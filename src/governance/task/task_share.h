/* The shares of an author in tasks (state/share.h).
 *
 * A member *gives* a task by adding it, by changing its owner, or by opening it again. It then
 * counts for that member until it is finished or given again. */
#ifndef GOVERNANCE_TASK_SHARE_H
#define GOVERNANCE_TASK_SHARE_H

#include "governance/task/task_record.h"

/* Refuses a new task (`was` is NULL) or a change that exceeds a share of the command's author.
 * Otherwise counts it, so this must be the last check of the command. `only_finishes` is true for a
 * change that finishes the task and sets nothing but a note, which is never refused. */
enum conclave_code task_share_charge(struct machine_context *context, const struct command *command,
                                     const struct task *was, const struct task *task,
                                     bool only_finishes) MUST_USE;

#endif
