/* Describes the outcome of a question, its reason, and how a poll ended. */
#ifndef WORDS_OUTCOME_H
#define WORDS_OUTCOME_H

#include "client/words/question.h"

/* Returns an outcome in a few words: "no quorum" for `no_quorum`. Returns an unknown outcome as it
 * is. */
const char *words_outcome(struct scope *scope, const char *outcome);

/* Like words_outcome, but says just "passed" only if the tally's proposal has taken effect. */
const char *words_verdict(struct answer tally, const char *outcome);

/* Says that a vote has passed but has not taken effect, and why. Otherwise returns "". */
const char *words_unenacted(struct words_question question);

/* Returns the outcome that an open question would have now: "would pass now". */
const char *words_outcome_so_far(struct scope *scope, const char *outcome);

/* Says how the vote with this title ended: `"Lunch" had no quorum`. `winners` is a list of names,
 * which may be missing. */
const char *words_vote_ended(const char *title, const char *outcome, struct answer winners);

/* Returns the reason for the outcome of a question: the figures of the condition that decided it,
 * or the winners among its options. */
const char *words_reason(struct words_question question);

/* Returns "closed early by alice, 3 h before its end" for a poll, a decision or the answer of the
 * query `tally`. Returns "" if no chair ended the poll, or if the cluster has not recorded who. */
const char *words_closed_early(struct answer object);

/* Explains a special kind of poll or decision: a straw poll, a further call of an amendment, or an
 * open casting vote. Returns "" for an ordinary vote. */
const char *words_poll_kind(struct answer poll);

/* Returns a list that says who could vote on a decision: all, each group, and a recused member. */
struct answer words_voters(struct answer decision);

/* Says whether a decision that has passed under a constitution is in force. Returns "" for any
 * other, and for a straw poll. */
const char *words_force(struct answer decision);

#endif
