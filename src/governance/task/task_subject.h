/* The subject of a task: a decision, a proposal or a meeting. */
#ifndef GOVERNANCE_TASK_SUBJECT_H
#define GOVERNANCE_TASK_SUBJECT_H

#include "governance/member/member.h"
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

/* The reasons why a member may give and change the tasks of others on one subject. */
struct task_rights {
    bool moderates;                    /* the member is a chair, or has the power `moderate` */
    bool is_author;                    /* of the subject's only proposal */
    bool manages;                      /* that proposal, under a constitution */
    char proposal[LIMIT_ID_BYTES + 1]; /* its id, if `manages` */
};

static inline bool task_rights_any(const struct task_rights *rights)
{
    return rights->moderates || rights->is_author || rights->manages;
}

/* Finds the rights of a member. Only active members have any. */
enum conclave_code task_subject_rights(struct kv_transaction *transaction, bool has_constitution,
                                       uint64_t now_ms, const struct subject *subject,
                                       const struct member *member, struct task_rights *rights)
    MUST_USE;

#endif
