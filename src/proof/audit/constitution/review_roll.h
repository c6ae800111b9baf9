/* Tests the `conditions` of a review step (docs/reference/STEPS.md). The auditor stores a record
 * (../notes.h) for each reviewer who counts in them. Functions that return a code can return
 * NO_MEMORY and the errors of the store. */
#ifndef AUDIT_REVIEW_ROLL_H
#define AUDIT_REVIEW_ROLL_H

#include "proof/audit/rights.h"

struct audit;

/* Returns true if the present step is a review with `conditions` in place of `approvals` and
 * `objections`. */
bool audit_review_has_conditions(const struct audit_workflow_run *run);

/* Begins a new round. If a condition counts members who have not reviewed, stores all reviewers. */
enum conclave_code audit_review_roll_begin(struct audit *audit, struct audit_authorship *proposal)
    MUST_USE;

/* Records whether a reviewer approves or objects. Returns NOT_FOUND if the roll was frozen without
 * that member. */
enum conclave_code audit_review_roll_mark(struct audit *audit, const struct audit_workflow_run *run,
                                          const struct audit_person *person, bool approves)
    MUST_USE;

/* Tests the conditions, and sets `met` and `objected` in run->reviews. The approvals and objections
 * there must be up to date. */
enum conclave_code audit_review_roll_test(const struct audit *audit, struct audit_workflow_run *run)
    MUST_USE;

/* Compares the figures of the conditions in `step`, from the answer to proposal.get, with the
 * auditor's count. Returns NOT_PROVEN after it has recorded a difference. */
enum conclave_code audit_review_roll_compare(struct audit *audit,
                                             const struct audit_authorship *proposal,
                                             const msgpack_object *step) MUST_USE;

#endif
