/* The auditor's record of one proposal on its track: its step, its deadline, and whether the step
 * can end (docs/guides/TRACKS.md, "Steps"). workflow_run.c uses it for clusters without a
 * constitution, and constitution/steps.c for those with one. Functions that return a code can
 * return NO_MEMORY and the errors of the store. */
#ifndef AUDIT_RUN_H
#define AUDIT_RUN_H

#include "proof/audit/rights.h"

struct audit;

/* Begins the step with the index `place`. A review continues the round that a revision has kept. */
enum conclave_code audit_run_begin(struct audit *audit, struct audit_authorship *proposal,
                                   const struct audit_track_steps *track, uint32_t place) MUST_USE;

void audit_run_stop(struct audit *audit, struct audit_authorship *proposal,
                    enum audit_workflow_run_state state);

/* Sets the next deadline of the step. A vote has none, because its poll has one. */
void audit_run_set_timer(struct audit *audit, struct audit_authorship *proposal);

/* Returns a proposal for whose deadline the replayed state has no timer, or NULL. From state
 * machine version 5 on, after an entry. */
struct audit_authorship *audit_run_find_forgotten(struct audit *audit);

/* Sets `obstacle` to why the present step cannot end as "done" yet, or to NULL if it can. */
enum conclave_code audit_run_find_obstacle(struct audit *audit, struct audit_authorship *proposal,
                                           const char **obstacle) MUST_USE;

/* Returns true if commands of this kind can end the present step as "done". */
bool audit_run_can_finish(const struct audit_workflow_run *run, struct slice kind);

/* Returns true if the latest review is one objection too many. */
bool audit_run_is_objected(const struct audit_workflow_run *run);

/* --- Revisions, from state machine version 5 on --- */

/* Records a revision. Sets `goes_back` to whether a step must begin again. */
enum conclave_code audit_run_revise(struct audit *audit, struct audit_authorship *proposal,
                                    const struct audit_track_steps *track, bool *goes_back)
    MUST_USE;

/* Returns the index of the step at which a revised proposal goes on. */
uint32_t audit_run_first_to_repeat(const struct audit_workflow_run *run,
                                   const struct audit_track_steps *track);

/* Returns true if the proposal stays in its step after an attached amendment has passed. */
bool audit_run_stays_if_amended(const struct audit_workflow_run *run,
                                const struct audit_track_steps *track);

/* Follows the routes from `place` past all finished reviews with `keep_reviews`. Returns the target
 * at which the proposal goes on. */
uint32_t audit_run_skip_kept(const struct audit_workflow_run *run,
                             const struct audit_track_steps *track, uint32_t place);

/* Sets `waived` if the step may end despite its obstacle, because all whom it asks agree. */
enum conclave_code audit_run_is_waived(const struct audit *audit,
                                       const struct audit_authorship *proposal, bool *waived)
    MUST_USE;

#endif
