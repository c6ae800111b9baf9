/* Nodes exchange their terms with every message of the core (Ongaro, 2014, section 3.3): a
 * message's term is never below its sender's own term, which is read from the disk.
 *
 * A candidate that never learns the higher term of the nodes that refuse it is refused for ever.
 * The final state of a run hardly ever shows this fault, because any other majority elects a
 * leader, and that leader tells all nodes its term.
 *
 * The same holds for the confirmation of a leader before a read (section 6.4). A stale read shows
 * that fault only if a deposed leader hears a majority of confirmations before any later term.
 */
#ifndef TESTS_SIM_TERMS_H
#define TESTS_SIM_TERMS_H

#include "sim/sim.h"

/* Called for each message that a node sends. */
void sim_terms_sent(const struct sim_node *node, unsigned to, struct slice message);

#endif
