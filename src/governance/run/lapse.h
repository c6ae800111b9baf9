/* A proposal is idle if no deadline will move it: it is returned, postponed, stuck or late. Its
 * author may have left or gone silent, and its track may have no manager. So under a constitution,
 * from STATE_VERSION_6 on, an undecided proposal lapses once it has been idle for too long.
 *
 * This keeps the time and its timer. workflow/track_timer.c ends the proposal. */
#ifndef GOVERNANCE_LAPSE_H
#define GOVERNANCE_LAPSE_H

#include "governance/run/workflow_run.h"

/* Returns how long a proposal may be idle. Members may have postponed it to an annual meeting. */
static inline uint32_t lapse_days(const struct workflow_run *run)
{
    return run->state == RUN_POSTPONED ? 730 : 180;
}

/* Sets, keeps or clears the timer of a workflow run that may have changed. */
enum conclave_code lapse_follow(struct machine_context *context, const struct workflow_run *run)
    MUST_USE;

/* Sets `due_ms` to the time after which the proposal, which is in `stage`, lapses, or to 0. */
enum conclave_code lapse_due(struct kv_transaction *transaction, const struct workflow_run *run,
                             enum proposal_stage stage, uint64_t *due_ms) MUST_USE;

#endif
