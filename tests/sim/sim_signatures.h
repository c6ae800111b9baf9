/* The checks of signatures on the nodes, and a node that skips them.
 *
 * Checks end after a random time, as on threads. Nodes keep few results in most runs, so the state
 * machine often has to check by itself. What a node has checked is saved at random times.
 *
 * In some runs one node is careless: it gets commands that a stranger has signed in the chair's
 * name, and takes them for valid. As a follower it forwards them. As the leader it
 * proposes and accepts them, so its state and its Merkle tree are not compared until it is
 * repaired. The other nodes must refuse each forgery, must name no node but this one, and must not
 * be quarantined.
 */
#ifndef TESTS_SIM_SIGNATURES_H
#define TESTS_SIM_SIGNATURES_H

#include "sim/sim.h"

void sim_signatures_open(struct sim *sim, uint64_t seed);
void sim_signatures_close(struct sim *sim);

/* Sends forgeries to the careless node, and repairs it in the end. */
void sim_signatures_run(struct sim *sim);

/* Completes the configuration and the host of a node that starts. */
void sim_signatures_start(struct sim_node *node, struct replica_config *config);

/* Returns the checks that the node's threads have finished to its replica. */
void sim_signatures_finish(struct sim_node *node);

/* Checks a command as a node's api does before it submits it. Returns false if the node knows no
 * key of the author that has signed it. */
bool sim_signatures_admit(struct sim_node *node, struct slice command);

/* Called after each event of a node. */
void sim_signatures_check(struct sim_node *node, const struct replica_status *status);

/* Returns true if the command with this hash is one of the forgeries. */
bool sim_signatures_is_forged(const struct sim *sim, uint64_t hash);

/* Return true if the node may have accepted a forgery, or if any node of this run may have. */
bool sim_signatures_misled(const struct sim *sim, unsigned node);
bool sim_signatures_any_misled(const struct sim *sim);

/* Returns true if a node has ignored the careless one after the faults were over. */
bool sim_signatures_ignored_late(const struct sim *sim);

#endif
