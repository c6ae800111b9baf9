/* The subject of a task: a decision, a proposal or a meeting. Only files in this folder include
 * this header. */
#ifndef GOVERNANCE_TASK_SUBJECT_H
#define GOVERNANCE_TASK_SUBJECT_H

#include "governance/state/subject.h"

/* A list of proposal ids. */
struct task_proposals {
    uint32_t count;
    char ids[LIMIT_OPTIONS][LIMIT_ID_BYTES + 1];
};

/* Finds the proposals to which the tasks on `subject` belong. For a proposal, this is the proposal
 * itself. For a decision, it is the proposal of its question, or the proposals of the winning
 * options. A meeting has none. */
enum conclave_code task_subject_proposals(struct kv_transaction *transaction,
                                          const struct subject *subject,
                                          struct task_proposals *proposals) MUST_USE;

/* Sets `is` to whether the member is the author of the subject's only proposal. */
enum conclave_code task_subject_is_author(struct kv_transaction *transaction,
                                          const struct subject *subject, struct slice member,
                                          bool *is) MUST_USE;

/* Sets `may` to whether the command's author may manage all tasks of the subject. Chairs may. The
 * author of the subject's only proposal may, too, but not as an applicant. */
enum conclave_code task_subject_managed(struct machine_context *context,
                                        const struct command *command,
                                        const struct subject *subject, bool *may) MUST_USE;

#endif
