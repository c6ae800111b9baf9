/* From STATE_VERSION_6 on, proposals that can change the constitution take turns. So the file that
 * voters compare an amendment with is still in force when the amendment is enacted.
 *
 * A turn begins with a poll, or at `enact` if there was none. It ends when the proposal is enacted,
 * revised, returned or rejected, or its vote is stuck, so no author can prolong it. The others wait
 * in a queue that serves their authors round robin (workflow_vote.c). */
#ifndef GOVERNANCE_TURN_H
#define GOVERNANCE_TURN_H

#include "governance/workflow/workflow_step.h"

#define TURN_QUEUE UINT8_MAX /* the `pool` of a workflow run that waits for its turn */

/* Sets `carries` to whether the newest revision of a proposal has the effect constitution.apply. */
enum conclave_code turn_carries_file(struct kv_transaction *transaction, struct slice id,
                                     bool *carries) MUST_USE;

/* Sets `needs` to whether the proposal takes turns, because it or a rival text carries a file. */
enum conclave_code turn_is_needed(const struct workflow *workflow, bool *needs) MUST_USE;

/* Returns whether a proposal that is not attached has the turn. */
bool turn_is_held(const struct workflow_run *run);

/* Loads the workflow run that has the turn, or else had it last, or else clears `run`. The slices
 * point into the store. */
enum conclave_code turn_load(struct kv_transaction *transaction, struct workflow_run *run) MUST_USE;

/* Gives the proposal the turn. The caller saves the workflow run. */
enum conclave_code turn_grant(struct workflow *workflow) MUST_USE;

/* Gives the turn to a proposal whose vote opened before the upgrade. Several of these can share it.
 */
enum conclave_code turn_inherit(struct workflow *workflow) MUST_USE;

#endif
