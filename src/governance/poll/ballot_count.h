/* Adds ballots to the running sums of a poll, and removes them again. */
#ifndef GOVERNANCE_BALLOT_COUNT_H
#define GOVERNANCE_BALLOT_COUNT_H

#include "governance/poll/ballot.h"
#include "governance/poll/roll.h"

/* Adds the answers of a ballot, or removes those of an earlier one. */
enum conclave_code ballot_count_answers(struct machine_context *context, struct poll *poll,
                                        const struct roll_voter *voter, const struct ballot *ballot,
                                        bool adds) MUST_USE;

/* Adds a voter to the sums of members who have voted, at the voter's first ballot. Or removes a
 * voter whose hidden ballot has turned out void. */
enum conclave_code ballot_count_voter(struct machine_context *context, struct poll *poll,
                                      const struct roll_voter *voter, bool adds) MUST_USE;

/* What the vote of a track knows about an expert before any ballot. */
enum expert_standing {
    EXPERT_APPROVED = 1, /* counts as an approval, unless the ballot has a review */
    EXPERT_AUTHOR        /* an approval on the ballot does not count */
};

/* Records a member's standing in a poll that is opening, and has one question. Does nothing unless
 * the member is an expert on its roll, and has no standing yet. */
enum conclave_code ballot_count_expert(struct machine_context *context, struct poll *poll,
                                       uint32_t member, enum expert_standing standing) MUST_USE;

#endif
