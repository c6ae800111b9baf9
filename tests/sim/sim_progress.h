/* A leader's progress with each follower (Ongaro, 2014, figure 3.1): within a term, matchIndex
 * never decreases, and nextIndex stays above it. nextIndex is checked in the append messages.
 *
 * While nextIndex is not above matchIndex, the core sends no entries to the follower. The final
 * state of a run hardly ever shows this fault, because a late acknowledgement corrects the index,
 * and a follower that is far behind catches up from other nodes.
 */
#ifndef TESTS_SIM_PROGRESS_H
#define TESTS_SIM_PROGRESS_H

#include "sim/sim.h"

void sim_progress_open(struct sim *sim);
void sim_progress_close(struct sim *sim);

/* Called after each event of a node. */
void sim_progress_check(struct sim *sim, unsigned node, const struct replica_status *status);

/* Returns the longest time so far in which some leader's match index for the node did not rise. No
 * leader can have been without contact with the node for longer. */
uint64_t sim_progress_standstill_ms(const struct sim *sim, unsigned node);

/* Called for each message that a node sends. */
void sim_progress_sent(struct sim *sim, unsigned node, unsigned to, struct slice message);

#endif
