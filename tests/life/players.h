/* The members at work: they nominate, review and vote as their opinions of each proposal say. */
#ifndef TESTS_LIFE_PLAYERS_H
#define TESTS_LIFE_PLAYERS_H

#include "life/world.h"

/* Draws what the members think of a proposal: from consent to a tie, and to apathy. */
void players_form_opinion(struct matter *matter);

/* Goes on to the next thing that the cluster or the members do. Returns false if the clock reached
 * `end_ms` first. Releases all answers. */
bool players_step(uint64_t end_ms);

/* Prepares a drill: the members withdraw or vote down all that is under way, except elections. */
void players_clear_agenda(void);

/* Lets those of these members who hold the group resign from it. */
void players_resign(unsigned group, member_set members);

/* Lets another member who has the power remove a holder by hand. */
void players_dismiss(unsigned group, unsigned holder);

/* Let the officers confirm a member's new key, record a departure, or retire a member by hand.
 * Return those who did. */
member_set players_confirm_key(unsigned member);
member_set players_record_departure(unsigned member);
member_set players_retire(unsigned member);

#endif
