/* Lost logs, and how their nodes return automatically: the node's side of
 * node/consensus/membership/lost_log.h, as in node/daemon/lost_log.c. Only in runs whose
 * configuration changes by signed commands.
 *
 *   a node makes a new log only after a committed configuration was without the node
 *   a node with a new log votes only after it has all entries committed when that log was made
 *   I8  when all faults have ended, the node returns
 */
#ifndef TESTS_SIM_LOST_H
#define TESTS_SIM_LOST_H

#include "node/log/log.h"
#include "sim/sim.h"

void sim_lost_open(struct sim *sim);
void sim_lost_close(struct sim *sim);

/* A fault: a node loses its log, if more than half of the voters keep theirs. */
void sim_lost_happen(struct sim *sim);

/* Called after each step. */
void sim_lost_run(struct sim *sim);

/* Handles a message for a node without a log. */
void sim_lost_receive(struct sim *sim, unsigned from, unsigned to, struct slice message);

/* Returns true if the node has no log and therefore cannot start. */
bool sim_lost_is_lost(const struct sim *sim, unsigned node);

/* Returns the token of the node's new disk, which it shows in its handshakes, or an empty slice. */
struct slice sim_lost_token(const struct sim *sim, unsigned node);

/* Returns true if the rules for lost logs allow the node to vote with its current disk. */
bool sim_lost_may_vote(const struct sim *sim, unsigned node);

/* Called when the node saves a vote, and when it sends a message. */
void sim_lost_voted(struct sim *sim, unsigned node, struct log_vote vote);
void sim_lost_sent(const struct sim_node *node, struct slice message);

/* Returns true if the log that the node lost last had this entry. The node may have acknowledged
 * the entry. */
bool sim_lost_had(const struct sim *sim, unsigned node, uint64_t index, uint64_t hash);

/* Returns true if every member of the cluster has returned. */
bool sim_lost_settled(const struct sim *sim);

#endif
