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

/* Returns whether an election has failed only because its ballots are hidden. */
bool words_election_is_uncounted(struct answer proposal);

/* Says who could not take a seat, and why. `election` is that field of a proposal or a tally. */
const char *words_skipped(struct answer election);

/* Names the winners of a vote who could not take a seat, and the members who were seated. Returns
 * "" if the count itself says who was seated. */
const char *words_seated_instead(struct answer tally);

/* Names the winners of all rounds after the last one, or returns "" if it had them all. */
const char *words_seated_in_all(struct answer tally);

/* Returns the ids of the winners, or of those whom an election has seated instead. */
struct answer words_chosen(struct answer tally);

/* Says who got a seat in an election that was enacted, and who was skipped. */
const char *words_elected(struct answer election);

#endif
