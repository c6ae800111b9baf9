/* Abandoned tasks: the unfinished tasks of members who can no longer change them. Chairs and
 * authors of proposals see them in their to-do lists. */
#ifndef GOVERNANCE_TASK_ABANDONED_H
#define GOVERNANCE_TASK_ABANDONED_H

#include "governance/state/context.h"

/* Updates the index of abandoned tasks. Call it after a change of the member's status, or of a task
 * that the member owns or owned. Writes nothing if the member has no tasks. */
enum conclave_code task_update_abandoned(struct machine_context *context, uint32_t owner) MUST_USE;

#endif
