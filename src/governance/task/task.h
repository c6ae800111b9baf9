/* Tasks: what members do to carry out a decision or a proposal, or what a meeting agreed on
 * (docs/guides/TRACKS.md).
 *
 * A task is unfinished while its status is open or doing. Unfinished tasks are listed by deadline,
 * so that overdue ones are found without reading the others.
 *
 * task.c           records, indexes and counts
 * task_subject.c   what a task is about
 * task_share.c     how much of the limits one author may use
 * task_abandoned.c unfinished tasks of members who can no longer change them
 *
 * workflow/command/task_apply.c has the commands, because a finished task can end a step.
 */
#ifndef GOVERNANCE_TASK_H
#define GOVERNANCE_TASK_H

#include "governance/state/subject.h"

enum task_status {
    TASK_OPEN = 1,
    TASK_DOING,
    TASK_DONE,
    TASK_DROPPED
};

/* How many tasks are about a subject. */
struct task_counts {
    uint32_t tasks;
    uint32_t unfinished; /* how many of `tasks` are unfinished */
    /* Likewise for the tasks that a work step counts. From STATE_VERSION_5 on, these are only those
     * that the proposal's author, a chair or a manager has added. */
    uint32_t planned;
    uint32_t planned_unfinished;
};

/* Counts the tasks of a subject, such as "proposal/P-001" (state/subject.h). Reads one record,
 * however many tasks there are. A subject without tasks has the counts 0. */
enum conclave_code task_count(struct kv_transaction *transaction, struct slice subject,
                              struct task_counts *counts) MUST_USE;

#endif
