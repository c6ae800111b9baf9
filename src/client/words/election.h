/* Describes the elections that the cluster itself begins. */
#ifndef WORDS_ELECTION_H
#define WORDS_ELECTION_H

#include "client/words/words.h"

/* Says whether the group has an election running, or when the next one begins. `group` is an answer
 * to group.get. Returns "" if no track elects the group. */
const char *words_next_election(struct answer group);

/* Says in sentences what an election is for, and whom it has seated and skipped. Returns "" for
 * any other proposal. */
const char *words_election(struct answer proposal);

/* Names the winners of a vote who could not take a seat, and the members who were seated. Returns
 * "" if all winners were seated. */
const char *words_seated_instead(struct answer tally);

#endif
