/* See task_subject.h. */
#include "governance/task/task_subject.h"

#include "governance/decision/decision.h"
#include "governance/group/power.h"
#include "governance/proposal/proposal.h"
#include "governance/run/manager.h"

static void add_proposal(struct task_proposals *proposals, struct slice id)
{
    ASSERT(proposals->count < LIMIT_OPTIONS && id.size <= LIMIT_ID_BYTES);
    if (id.size > 0) {
        char *copy = proposals->ids[proposals->count++];
        memcpy(copy, id.data, id.size);
        copy[id.size] = '\0';
    }
}

/* Adds the proposals that a decision is about, or accepted as options. */
static enum conclave_code add_decided(struct kv_transaction *transaction,
                                      const struct decision *decision,
                                      struct task_proposals *proposals)
{
    struct poll *poll = poll_new();
    if (poll == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = poll_load(transaction, decision->poll, poll);
    if (code == CONCLAVE_OK && decision->question >= poll->question_count) {
        code = CONCLAVE_CORRUPT;
    }
    if (code == CONCLAVE_OK) {
        const struct poll_question *question = &poll->questions[decision->question];
        uint32_t winners = decision->verdict.outcome == TALLY_PASSED ? decision->leader_count : 0;
        add_proposal(proposals, question->proposal);
        for (uint32_t i = 0; code == CONCLAVE_OK && i < winners; i++) {
            uint32_t winner = decision->leaders[i];
            if (winner < question->option_count) {
                add_proposal(proposals, poll_options(poll, question)[winner].proposal);
            } else {
                code = CONCLAVE_CORRUPT;
            }
        }
    }
    poll_free(poll);
    return code;
}

enum conclave_code task_subject_proposals(struct kv_transaction *transaction,
                                          const struct subject *subject,
                                          struct task_proposals *proposals)
{
    struct slice poll;
    struct slice question;
    struct decision decision;
    proposals->count = 0;
    if (subject->kind == SUBJECT_PROPOSAL) {
        add_proposal(proposals, subject->id);
        return CONCLAVE_OK;
    }
    if (subject->kind == SUBJECT_MEETING) {
        return CONCLAVE_OK;
    }
    ASSERT(subject->kind == SUBJECT_DECISION);
    if (!decision_id_split(subject->id, &poll, &question)) {
        return CONCLAVE_CORRUPT;
    }
    TRY(decision_load(transaction, poll, question, &decision));
    return add_decided(transaction, &decision, proposals);
}

enum conclave_code task_subject_rights(struct kv_transaction *transaction, bool has_constitution,
                                       uint64_t now_ms, const struct subject *subject,
                                       const struct member *member, struct task_rights *rights)
{
    struct task_proposals proposals;
    struct proposal proposal;
    *rights =
        (struct task_rights){.moderates = !has_constitution && member_is_active_chair(member)};
    if (member->status != MEMBER_ACTIVE || rights->moderates) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = task_subject_proposals(transaction, subject, &proposals);
    if (code == CONCLAVE_OK && proposals.count == 1) {
        code = proposal_load(transaction, slice_of_text(proposals.ids[0]), &proposal);
        rights->is_author = code == CONCLAVE_OK && proposal_is_owner(&proposal, member->id);
    }
    if (code == CONCLAVE_OK && proposals.count == 1 && has_constitution) {
        memcpy(rights->proposal, proposals.ids[0], proposal.id.size + 1u);
        code = manager_is(transaction, proposal.id, member, now_ms, &rights->manages);
    }
    if (code == CONCLAVE_OK && rights->is_author && has_constitution) {
        bool is_newcomer = false;
        code = manager_plans(transaction, proposal.number, &is_newcomer);
        rights->is_author = !is_newcomer;
    }
    if (code == CONCLAVE_OK && has_constitution) {
        code = power_holds(transaction, member, POWER_MODERATE, slice_of("", 0), now_ms,
                           &rights->moderates);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}
