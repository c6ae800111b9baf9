/* Describes the elections that the cluster itself begins. */
#ifndef CLIENT_WORDS_ELECTION_H
#define CLIENT_WORDS_ELECTION_H

#include "client/words/words.h"

/* Says of an answer to group.get whether an election is running, or when the next one begins.
 * Returns "" if no track elects the group. */
const char *words_next_election(struct answer group);

/* Says in sentences what an election is for, and whom it has seated and skipped. Returns "" for
 * any other proposal. */
const char *words_election(struct answer proposal);

/* Says whom an election has skipped among the winners of its vote, and whom it has seated. Returns
 * "" if it has skipped nobody. */
const char *words_seated_instead(struct answer tally);

#endif
