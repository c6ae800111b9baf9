/* Numbers of comments, tasks and members on which a step depends. */
#ifndef GOVERNANCE_STEP_COUNTS_H
#define GOVERNANCE_STEP_COUNTS_H

#include "governance/member/member.h"
#include "governance/proposal/proposal.h"
#include "governance/track/workflow_run.h"

struct step_counts {
    uint64_t concerns;   /* open concerns about the proposal */
    uint64_t tasks;      /* tasks on the proposal, and on the decision that accepted it */
    uint64_t unfinished; /* how many of `tasks` are unfinished */
};

/* Counts the concerns and tasks of a proposal, without a scan. */
enum conclave_code step_count(struct kv_transaction *transaction, const struct proposal *proposal,
                              struct step_counts *counts) MUST_USE;

/* Returns true if a chair has opened another poll, proposal->poll, because the poll of the vote
 * step could not be opened or ended without a result. */
bool step_has_other_poll(const struct workflow_run *run, const struct proposal *proposal);

/* Returns whether a member has this class or role. */
bool reviewer_is(const struct member *member, struct slice by);

/* A cache of the number of members with a class or role. Set it to zeros before the first use. It
 * is valid until the next write, because the slices point into the store. */
#define REVIEWERS_KNOWN 8u
struct reviewers {
    uint32_t count;
    struct {
        struct slice by;
        uint32_t members;
    } known[REVIEWERS_KNOWN];
};

/* Sets `enough` to whether the members who may review the proposal can give all approvals that it
 * needs. Its present and former authors may not review it. */
enum conclave_code reviewers_enough(struct kv_transaction *transaction, struct reviewers *reviewers,
                                    const struct workflow_run *run, bool *enough) MUST_USE;

#endif
