/* Nodes vote without consulting their own configuration (Ongaro, 2014, section 4.1). So a node that
 * is no voter by its own log must grant a pre-vote to a candidate with a later term and an
 * up-to-date log, unless it still hears its leader.
 *
 * The final state of a run hardly ever shows this fault, because it needs a bare majority with a
 * node that has not learned of its promotion.
 */
#ifndef TESTS_SIM_VOTES_H
#define TESTS_SIM_VOTES_H

#include "sim/sim.h"

/* Called before a node gets a message. */
void sim_votes_receive(struct sim_node *node, unsigned from, struct slice message);

/* Called for each message that a node sends. */
void sim_votes_sent(struct sim_node *node, unsigned to, struct slice message);

#endif
