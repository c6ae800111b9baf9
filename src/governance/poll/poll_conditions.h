/* Decides the questions of a poll by their conditions (docs/reference/STEPS.md), and explains
 * the outcome. All functions also accept a question without conditions. */
#ifndef GOVERNANCE_POLL_CONDITIONS_H
#define GOVERNANCE_POLL_CONDITIONS_H

#include "governance/poll/poll.h"

/* Returns the contest of a question with options, in which an option that fails a condition
 * counts as withdrawn. See struct tally_roll for `absent_halvings`. */
struct contest poll_conditions_contest(const struct poll *poll, uint32_t question,
                                       uint32_t absent_halvings);

/* Applies the conditions to the verdict that the other keys of the policy have given. With options,
 * that verdict must be for the contest from poll_conditions_contest. */
void poll_conditions_decide(const struct poll *poll, uint32_t question, uint32_t absent_halvings,
                            struct tally_verdict *verdict);

/* Returns whether a condition with `else no_quorum` is not met. While the answers are hidden, only
 * conditions on the turnout are tested. If the condition needs a number of heads to be present,
 * sets `absent` to the number that it lacks. `absent` may be NULL. */
bool poll_conditions_lack_quorum(const struct poll *poll, uint32_t question, uint64_t *absent);

/* Returns whether the `close_when` of the question's policy lets the poll end now. */
bool poll_conditions_close(const struct poll *poll, uint32_t question);

/* Writes the calculation behind the verdict. Returns false if the conditions did not decide it. */
bool poll_conditions_explain(const struct poll *poll, uint32_t question,
                             const struct tally_verdict *verdict, char text[CONTEST_TEXT_BYTES]);

/* The map "tally" of a question with conditions has one more pair: `dropped` if the question has
 * options, and otherwise `conditions`. Writes that pair if it exists. */
void poll_conditions_write(struct buffer *buffer, const struct poll *poll, uint32_t question);

#endif
