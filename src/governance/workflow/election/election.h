/* Elections: proposals that the cluster itself submits, on a track with `elects`. They have no
 * text, no effects and no author (run.author is 0). Their candidates are options.
 *
 * No member can revise, repeat or reject an election. So a timer rejects an election that is
 * returned, postponed or stuck, and a new election follows (group/election_plan.h).
 *
 * election.c       the timer that begins and ends elections
 * election_seat.c  checks candidates, and seats the winners */
#ifndef GOVERNANCE_ELECTION_H
#define GOVERNANCE_ELECTION_H

#include "governance/run/election_record.h"

struct workflow;

/* Refuses an id of the form that elections have, so that no member can imitate an election. */
enum conclave_code election_check_id(struct machine_context *context, struct slice id) MUST_USE;

/* Refuses a candidate who cannot get a seat in this election. Does not check the cap, which depends
 * on the other winners. */
enum conclave_code election_check_candidate(struct machine_context *context, uint32_t proposal,
                                            const struct member *member) MUST_USE;

/* Sets `can_adopt` to whether the workflow is an election that can go on under amended policies,
 * and so keep its nominations. Once it has a slate, its counts rest on the former policies. */
enum conclave_code election_can_adopt_policies(const struct workflow *workflow, bool *can_adopt)
    MUST_USE;

/* Call this before a proposal loses its slate. If it is an election with clear winners beside an
 * unresolved tie, they go on as if their vote had passed, and `goes_on` is set. */
enum conclave_code election_keep_winners(struct workflow *workflow, bool *goes_on) MUST_USE;

/* Seats the winners of an election that is being enacted. Refuses only if its group is gone or,
 * before STATE_VERSION_6, no longer elected by its track. A refusal writes nothing. */
enum conclave_code election_enact(struct machine_context *context, const struct workflow_run *run)
    MUST_USE;

/* Writes the pair `election` of a proposal in an answer. Its value is nil for other proposals. */
enum conclave_code election_write(struct kv_transaction *transaction, uint32_t proposal,
                                  struct buffer *buffer) MUST_USE;

#endif
