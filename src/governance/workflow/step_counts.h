/* Numbers of comments and tasks on which a step depends. */
#ifndef GOVERNANCE_STEP_COUNTS_H
#define GOVERNANCE_STEP_COUNTS_H

#include "governance/proposal/proposal.h"
#include "governance/run/workflow_run.h"

struct step_counts {
    uint64_t concerns;   /* open concerns about the proposal that count in the step */
    uint64_t tasks;      /* planned tasks on the proposal, and on the decision that accepted it */
    uint64_t unfinished; /* how many of `tasks` are unfinished */
};

/* Counts the concerns and tasks of a proposal, without reading them. If `step` is NULL, all
 * concerns count. */
enum conclave_code step_count(struct kv_transaction *transaction, const struct proposal *proposal,
                              const struct track_step *step, struct step_counts *counts) MUST_USE;

/* Returns true if a chair has opened another poll, proposal->poll, because the poll of the vote
 * step could not be opened or ended without a result. */
bool step_has_other_poll(const struct workflow_run *run, const struct proposal *proposal);

#endif
