/* The conditions of a review step, and their test. The keys `approvals: N` and
 * `objections: M` are short for the conditions "approve >= N" and "object <= M". */
#ifndef GOVERNANCE_REVIEW_RULE_H
#define GOVERNANCE_REVIEW_RULE_H

#include "governance/tally/condition.h"
#include "governance/track/track.h"

#define REVIEW_RULE_GROUPS (CONDITIONS_MAX * 2u * CONDITION_TERMS)

struct review_roll;

/* The slices point into the track. */
struct review_rule {
    const struct labels *body; /* the groups that review; set only if `written` */
    uint32_t count;
    struct condition conditions[CONDITIONS_MAX];
    bool written;        /* the step has the key `conditions`, not the two numbers */
    bool needs_approval; /* at least one approval is needed, whatever the conditions say */
    bool has_roll;       /* a condition counts more than heads of approvals and objections */
    bool freezes;        /* a condition counts silent reviewers, so the roll is frozen */
    uint32_t group_count;
    struct slice groups[REVIEW_RULE_GROUPS]; /* the distinct groups after `in` */
};

/* Makes the rule for the keys `approvals` and `objections`. */
void review_rule_of_numbers(uint32_t approvals, uint32_t objections, struct review_rule *rule);

/* Makes the rule of a step of a constitution. Returns CORRUPT if a condition is invalid. */
enum conclave_code review_rule_of_step(const struct track_step *step, struct review_rule *rule)
    MUST_USE;

/* The reviews that a rule is tested with. */
struct review_counts {
    uint32_t approvals;
    uint32_t objections;
    /* Without a roll, the conditions that need one count as met. */
    const struct review_roll *roll;
};

struct review_result {
    bool met;      /* all conditions are met */
    bool objected; /* a condition with the measure `object` is not met */
    struct condition_figures figures[CONDITIONS_MAX];
};

void review_rule_test(const struct review_rule *rule, const struct review_counts *counts,
                      struct review_result *result);

#endif
