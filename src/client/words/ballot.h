/* What a voter is told before the vote, besides the question and its effects. `poll` is an answer
 * of poll.get. */
#ifndef WORDS_BALLOT_H
#define WORDS_BALLOT_H

#include "client/words/words.h"

/* Says whether the poll binds, and what is special about it, such as a runoff. */
const char *words_binding(struct answer poll);

/* Says for whom else a ballot counts, or returns "". `voter` is the item of poll.roll. */
const char *words_represented(struct answer poll, struct answer voter);

/* Returns whole sentences that say who will read the answer. `cluster` is the answer of
 * cluster.get. If that is missing, they name the wider audience. */
const char *words_readers(struct answer poll, struct answer cluster);

#endif
