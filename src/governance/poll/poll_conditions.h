/* Decides the questions of a poll by their conditions (docs/reference/CONDITIONS.md), and explains
 * that. Every function also takes a question without conditions, and then changes nothing. */
#ifndef GOVERNANCE_POLL_CONDITIONS_H
#define GOVERNANCE_POLL_CONDITIONS_H

#include "governance/poll/poll.h"

/* Returns the contest of a question with options, in which those that fail a condition count as
 * withdrawn. `absent_halvings` is that of struct tally_roll. */
struct contest poll_conditions_contest(const struct poll *poll, uint32_t question,
                                       uint32_t absent_halvings);

/* Applies the conditions to the verdict that the other keys of the policy have given. With options,
 * that verdict must be for the contest from poll_conditions_contest. */
void poll_conditions_decide(const struct poll *poll, uint32_t question, uint32_t absent_halvings,
                            struct tally_verdict *verdict);

/* Returns false if the turnout alone shows that the question has no quorum. */
bool poll_conditions_may_be_quorate(const struct poll *poll, uint32_t question);

/* Returns how many more voters must be present for the quorum, if it is a number of heads.
 * Otherwise returns 0. */
uint64_t poll_conditions_quorum_missing(const struct poll *poll, uint32_t question);

/* Returns whether the `close_when` of the question's policy lets the poll end now. */
bool poll_conditions_close(const struct poll *poll, uint32_t question);

/* Writes the calculation for people, if the conditions have decided. Otherwise returns false. */
bool poll_conditions_explain(const struct poll *poll, uint32_t question,
                             const struct tally_verdict *verdict, char text[CONTEST_TEXT_BYTES]);

/* Returns whether the map "tally" has the pair `conditions` or `dropped`, and writes it. */
bool poll_conditions_have_pair(const struct poll *poll, uint32_t question);
void poll_conditions_write(struct buffer *buffer, const struct poll *poll, uint32_t question);

#endif
