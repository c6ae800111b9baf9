/* The record of an election: its group, its seats and its winners. See
 * workflow/election/election.h. */
#ifndef GOVERNANCE_ELECTION_RECORD_H
#define GOVERNANCE_ELECTION_RECORD_H

#include "governance/group/seats.h"
#include "governance/run/workflow_run.h"

struct election {
    char group[LIMIT_LABEL_BYTES + 1];
    uint32_t group_number;
    uint32_t seats; /* 1 to LIMIT_OPTIONS; fixed at the submission, like `stake` */
    struct stake stake;
    bool is_called; /* by group.call-election */
    /* The enactment sets these fields. `members` has the candidates that it considered, best first.
     * Bit i of `seated` or of `skipped` says what happened to members[i]. */
    uint32_t members[LIMIT_OPTIONS];
    uint32_t seated, skipped;
    enum refusal_reason reasons[LIMIT_OPTIONS]; /* of the skipped, from STATE_VERSION_6 on */
};

static inline bool workflow_run_is_election(const struct workflow_run *run)
{
    return run->author == 0;
}

/* Returns NOT_FOUND if the proposal with this number is not an election. */
enum conclave_code election_load(struct kv_transaction *transaction, uint32_t proposal,
                                 struct election *election) MUST_USE;
enum conclave_code election_save(struct machine_context *context, uint32_t proposal,
                                 const struct election *election) MUST_USE;

/* Sets `seats` to the number of winners of a proposal: 1 unless it is an election. */
enum conclave_code election_seats(struct kv_transaction *transaction, uint32_t proposal,
                                  uint32_t *seats) MUST_USE;

/* Returns whether the election has ended, or cannot go on by itself. */
bool election_is_stalled(const struct workflow_run *run);

/* Call this after saving a workflow run. If the run belongs to an election that has ended or
 * stalled, sets the timer that handles this. */
enum conclave_code election_follow(struct machine_context *context, const struct workflow_run *run)
    MUST_USE;

#endif
