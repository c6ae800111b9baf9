/* Updates a poll's meters, which are the counters for its conditions (governance/tally/meter.h), at
 * each ballot. If one question has conditions, poll->metered is set and every question
 * has a meter. All functions except poll_meter_counts_present and poll_meter_clear_carried need
 * such a poll.
 *
 * Each group that a condition names is added to poll->veto_classes. So the roll marks its voters
 * with a bit in roll_voter.veto_mask. */
#ifndef GOVERNANCE_POLL_METER_H
#define GOVERNANCE_POLL_METER_H

#include "governance/poll/ballot.h"
#include "governance/poll/roll.h"

/* Freezes the totals of a poll whose roll has just been written. */
enum conclave_code poll_meter_open(struct machine_context *context, struct poll *poll) MUST_USE;

/* Adds the answers of a ballot, or removes those of an earlier one. */
enum conclave_code poll_meter_answers(struct machine_context *context, struct poll *poll,
                                      const struct roll_voter *voter, const struct ballot *ballot,
                                      bool adds) MUST_USE;

/* Counts a voter as present at their first ballot, or undoes that if the ballot is void. */
enum conclave_code poll_meter_voter(struct machine_context *context, struct poll *poll,
                                    const struct roll_voter *voter, bool adds) MUST_USE;

/* Returns whether some condition of the poll counts `present`. */
bool poll_meter_counts_present(const struct poll *poll);

/* Notes that a member attends the meeting of the current poll, or has left it. The poll must be in
 * its first round of ballots. Does nothing if the member may not vote. */
enum conclave_code poll_meter_attend(struct machine_context *context, struct poll *poll,
                                     uint32_t member, bool attends) MUST_USE;

/* The absent voters of one delegate, summed for each bit of roll_voter.veto_mask and as a whole. */
struct poll_meter_absent {
    struct absent_sum {
        uint64_t heads, weight;
        uint64_t away_heads, away_weight; /* of the voters who do not attend the meeting */
    } groups[64], whole;
};

void poll_meter_add_absent(struct poll_meter_absent *absent, uint64_t veto_mask, uint32_t weight,
                           bool attends);

/* Counts a delegate's ballot for the absent voters. Carried votes have no vetoes, and no
 * affiliations. */
void poll_meter_carry(struct poll *poll, const struct poll_meter_absent *absent,
                      const struct ballot *ballot);
void poll_meter_clear_carried(struct poll *poll);

/* Add the answers to a question of a secret poll: all at once from its decrypted sums, or one
 * decrypted ranking. */
void poll_meter_take_sums(struct poll *poll, uint32_t question);
void poll_meter_take_ranking(struct poll *poll, uint32_t question, enum tally_choice choice,
                             const struct contest_answer *ranking);

#endif
