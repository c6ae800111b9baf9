/* The roll of a review: the reviewers whom its conditions count, each with the weight and the
 * groups that they had on entering the roll.
 *
 * Most reviews only count the heads of approvals and objections, and have no roll. The others have
 * one of two kinds:
 *
 * - A frozen roll serves conditions that count members who have not reviewed. All reviewers enter
 *   it when the round (review.h) begins, and nobody enters it later. It is one record.
 * - An open roll has no limit, so that reviewers cannot shut out others by filling it. Reviewers
 *   enter it with their first review. Its record has only sums, and each row has its own key.
 *
 * The next round of the same step replaces the record. */
#ifndef GOVERNANCE_REVIEW_ROLL_H
#define GOVERNANCE_REVIEW_ROLL_H

#include "governance/member/member.h"
#include "governance/workflow/review/review_rule.h"

struct workflow_run;

#define REVIEW_ROLL_ROWS  LIMIT_APPROVALS
#define REVIEW_ROLL_WHOLE REVIEW_RULE_GROUPS /* in place of the index of a group */

struct review_row {
    uint32_t member;
    uint32_t weight;
    uint32_t affiliation; /* its number; 0: none */
    uint64_t groups;      /* bit i: holds review_rule.groups[i] */
    uint8_t verdict;      /* enum review_verdict; 0: the member has no review that counts */
};

struct review_roll {
    uint64_t moment; /* affiliations count as they were when the round began */
    bool is_frozen;

    /* An open roll: by the index of a group, the approvals and then the objections in each unit. */
    uint64_t sums[REVIEW_RULE_GROUPS + 1][2][CONDITION_AFFILIATIONS + 1];

    /* A frozen roll. */
    uint32_t seats[REVIEW_RULE_GROUPS + 1]; /* by the index of a group; 0: it has no seats */
    uint32_t count;
    struct review_row rows[REVIEW_ROLL_ROWS]; /* ordered by affiliation, and then by member */
};

/* Makes the empty roll of a round that begins now. */
void review_roll_begin(const struct machine_context *context, bool is_frozen,
                       struct review_roll *roll);

/* Load and save the roll of the latest round of a step. It must exist to be loaded. */
enum conclave_code review_roll_load(struct kv_transaction *transaction, uint32_t proposal,
                                    uint8_t step, struct review_roll *roll) MUST_USE;
enum conclave_code review_roll_save(struct machine_context *context, uint32_t proposal,
                                    uint8_t step, const struct review_roll *roll) MUST_USE;

/* Loads a roll for counting, without the members who are out (member/out.h) and have not approved.
 */
enum conclave_code review_roll_load_counted(struct kv_transaction *transaction, uint32_t proposal,
                                            uint8_t step, struct review_roll *roll) MUST_USE;

/* Returns the row of a member on a frozen roll, or NULL. */
struct review_row *review_roll_find(struct review_roll *roll, uint32_t member);

/* Adds a new member to a frozen roll. Returns LIMIT_REACHED if the roll is full. */
enum conclave_code review_roll_add(const struct machine_context *context,
                                   const struct review_rule *rule, const struct member *member,
                                   struct review_roll *roll) MUST_USE;

/* Sets a member's verdict on the roll of the run's round. The verdict 0 takes the member's review
 * out of the count. The caller saves the roll. */
enum conclave_code review_roll_mark(struct machine_context *context, const struct workflow_run *run,
                                    const struct review_rule *rule, const struct member *member,
                                    uint8_t verdict, struct review_roll *roll) MUST_USE;

/* Returns a measure of the whole roll, or of those who hold the group with this index. */
uint64_t review_roll_measure(const struct review_roll *roll, enum condition_measure measure,
                             uint32_t group, enum condition_unit unit);

#endif
