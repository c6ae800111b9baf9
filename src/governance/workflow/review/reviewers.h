/* The members who may review a proposal in its present step, and what their reviews add up to. */
#ifndef GOVERNANCE_REVIEWERS_H
#define GOVERNANCE_REVIEWERS_H

#include "governance/run/workflow_run.h"
#include "governance/workflow/review/review_roll.h"

/* The reviewers of one step of a track at one time. The slices point into the track. */
struct reviewers {
    struct kv_transaction *transaction;
    uint64_t now_ms;
    uint32_t state_version;
    bool of_constitution;
    struct slice by;      /* their class or role, or the names of their groups */
    struct labels groups; /* under a constitution: those groups that can review now */
    uint32_t approvals;   /* as the track says */
    struct review_rule rule;
    bool self_review; /* present and former authors can review */
    bool timed;       /* the step has `at_least`, so silence counts */
    bool sponsors;    /* objections do not count */
    bool capped;      /* the step is also done when all joined reviewers approve */
};

/* Finds the reviewers of a review step. `track` may be NULL: then the function loads the run's
 * track if it needs it, and the slices point into the store. */
enum conclave_code reviewers_find(struct kv_transaction *transaction, uint64_t now_ms,
                                  uint32_t state_version, const struct workflow_run *run,
                                  const struct track *track, struct reviewers *reviewers) MUST_USE;

/* Sets `included` to whether the member is active and one of the reviewers. Does not exclude the
 * authors of a proposal, or the recused member. */
enum conclave_code reviewers_include(const struct reviewers *reviewers, const struct member *member,
                                     bool *included) MUST_USE;

/* Sets `admitted` to whether the member may review the run's proposal now. The member must be a
 * reviewer, be on the roll if it is frozen, and be neither recused nor an excluded author. */
enum conclave_code reviewers_admit(const struct reviewers *reviewers,
                                   const struct workflow_run *run, const struct member *member,
                                   bool *admitted) MUST_USE;

/* Sets `needed` to whether the step would have fewer reviewers than it needs approvals, if this
 * reviewer became an owner of the proposal. */
enum conclave_code reviewers_need(const struct reviewers *reviewers, const struct workflow_run *run,
                                  const struct member *member, bool *needed) MUST_USE;

/* Makes the roll with which a round begins. Returns LIMIT_REACHED, with an empty roll, if it would
 * have too many rows. */
enum conclave_code reviewers_enrol(const struct machine_context *context,
                                   const struct reviewers *reviewers,
                                   const struct workflow_run *run, struct review_roll *roll)
    MUST_USE;

/* A cache of the numbers of reviewers. Set it to zeros before the first use. It is valid until the
 * next write, because the slices point into the store. */
#define REVIEWERS_KNOWN 8u
struct reviewers_known {
    uint32_t count;
    struct {
        struct slice by;
        uint32_t members;
        uint32_t most; /* where the count stopped, or would have */
    } items[REVIEWERS_KNOWN];
};

/* The state of the present round of reviews. */
struct review_tally {
    uint32_t approvals;
    uint32_t objections;
    uint32_t needed;
    bool can_end; /* the members who may still review can end the step */
};

/* Counts the reviews of the run's round, and the members who may still review: the reviewers,
 * without the recused member, and without present and former authors unless `self_review` is set.
 * A step with `at_least` cannot end unless at least one of these members has joined.
 *
 * From STATE_VERSION_5 on, the reviews of revoked members do not count. Nor do the objections of
 * members who are out (member/out.h). Other reviews stay, even if they cannot be changed. `known`
 * may be NULL. */
enum conclave_code reviewers_tally(const struct reviewers *reviewers,
                                   const struct workflow_run *run, struct reviewers_known *known,
                                   struct review_tally *tally) MUST_USE;

/* Sets `stuck` to whether the run is marked as stuck, and still is. An admission does not clear
 * STUCK_NO_REVIEWERS, because that would cost log entries, so this counts the reviewers again.
 * A step with `at_least` stays stuck until its time has started again.
 * `known` may be NULL. */
enum conclave_code reviewers_confirm_stuck(struct kv_transaction *transaction, uint64_t now_ms,
                                           uint32_t state_version, const struct workflow_run *run,
                                           struct reviewers_known *known, bool *stuck) MUST_USE;

#endif
