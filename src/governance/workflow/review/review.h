/* Reviews. A member has one review in each round, and a later review replaces it. A round begins
 * with a step of the kind `review`, and has that step's number in the history of the proposal.
 * After a revision another round begins, unless the step keeps reviews. */
#ifndef GOVERNANCE_REVIEW_H
#define GOVERNANCE_REVIEW_H

#include "governance/workflow/review/review_rule.h"

struct workflow;
struct workflow_run;

enum review_verdict {
    REVIEW_APPROVE = 1,
    REVIEW_OBJECT
};

struct review {
    uint8_t verdict; /* enum review_verdict */
    uint32_t revision;
    uint8_t step; /* index of the review step in the track */
    uint64_t time_ms;
    uint64_t index; /* log index of the command with the reviewer's reason */
    uint32_t position;
};

const char *review_verdict_name(uint8_t verdict);

void review_key(struct key *key, uint32_t proposal, uint32_t round, uint32_t member);

/* Decodes the value of a REVIEW key. */
enum conclave_code review_read(struct slice value, struct review *review) MUST_USE;

/* Finds the rule of a run's review step, and tests it with the run's stored counts. */
enum conclave_code review_test(struct kv_transaction *transaction, const struct workflow_run *run,
                               const struct track_step *step, struct review_rule *rule,
                               struct review_result *result) MUST_USE;

/* Sets up the review step that is beginning. Starts a new round if `round` is 0, and otherwise
 * continues that one. The caller saves the workflow run. */
enum conclave_code review_begin(struct workflow *workflow, uint32_t round) MUST_USE;

/* Removes the member's review in the present round, if there is one. The caller saves the
 * workflow run. */
enum conclave_code review_drop(struct workflow *workflow, uint32_t member) MUST_USE;

/* Counts the reviews and the reviewers of an active review step again, because members have
 * changed. Ends the step if it is done now. Otherwise saves the workflow run, which is
 * stuck if the step cannot end. */
enum conclave_code review_recount(struct workflow *workflow) MUST_USE;

/* Handles a timer of an active review step. If the step's least time is over, recounts the
 * reviews. Restarts the step instead if the cluster was restored or down. */
enum conclave_code review_timer(struct workflow *workflow) MUST_USE;

/* Sets `given` to whether the member has reviewed the proposal in any round. */
enum conclave_code review_given(struct kv_transaction *transaction, uint32_t proposal,
                                uint32_t member, bool *given) MUST_USE;

/* Counts the present step, which has just become late, as a missed duty of the holders who have not
 * reviewed (run/duty.h). A review by `members` is nobody's duty. */
enum conclave_code review_note_missed(const struct workflow *workflow) MUST_USE;

#endif
