/* Lets the active members work together for a proposal under a constitution: they approve it, vote
 * for it, repeat a stuck step, and wait. Random commands alone would hardly ever enact one. */
#ifndef TESTS_GENERATOR_CAMPAIGN_H
#define TESTS_GENERATOR_CAMPAIGN_H

#include "generator/history.h"

/* Works on the present step of a recent proposal. Sometimes few members vote, or none. Now and then
 * it also plays a whole debate (debates.h). */
void campaign_play(struct history *history);

/* Submits an amendment and carries it through. It is a fault if the active members together cannot
 * enact it, because the constitution can always be amended. */
void campaign_amend(struct history *history);

#endif
