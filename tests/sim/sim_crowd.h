/* Overload: for a while, one node gets a new ballot about every millisecond, from clients that do
 * not wait for answers. The answers are still checked. A crowd that rushes sends enough for the
 * leader to reach its limit of uncommitted entries. */
#ifndef TESTS_SIM_CROWD_H
#define TESTS_SIM_CROWD_H

#include "sim/sim.h"

void sim_crowd_open(struct sim *sim);
void sim_crowd_close(struct sim *sim);

/* Starts to send ballots to this node, until `until_ms`. */
void sim_crowd_gather(struct sim *sim, unsigned node, uint64_t until_ms, bool rushes);

void sim_crowd_run(struct sim *sim);

/* Checks at the end of a run that no command that was answered `busy` is in the log. */
void sim_crowd_check_end(struct sim *sim);

#endif
