/* Injects faults at critical moments, which random faults hardly ever hit: right after a proposed
 * change of the configuration, an election or a leadership transfer, between the voters of two
 * configurations, and when a timer opens a poll. This can also cause two concurrent changes of the
 * configuration in different parts of a cluster. */
#ifndef TESTS_SIM_AIM_H
#define TESTS_SIM_AIM_H

#include "sim/sim.h"

void sim_aim_open(struct sim *sim);
void sim_aim_close(struct sim *sim);

/* Injects the faults that are due. Called after each step. */
void sim_aim_run(struct sim *sim);

/* Two kinds of faults: several changes of the configuration in a row, and changes that alternate
 * with partitions while clients are idle. */
void sim_aim_members(struct sim *sim);
void sim_aim_reshuffle(struct sim *sim);

/* Lets a new leader replace entries that a slow disk is still writing. Where it can, the last of
 * them is a configuration that follows another one which the node has not applied yet. */
void sim_aim_overtake(struct sim *sim);

/* Called when `leader` has just proposed a change of the configuration, was just elected, or was
 * just asked to transfer leadership. */
void sim_aim_proposed(struct sim *sim, unsigned leader);
void sim_aim_elected(struct sim *sim, unsigned leader);
void sim_aim_transferred(struct sim *sim, unsigned leader);

/* Called when all faults have ended. In half of the runs, only a bare majority is up until the
 * cluster must have made progress. If the terms of a majority prevent an election until its nodes
 * learn each other's terms, this majority is always chosen. */
void sim_aim_end(struct sim *sim);

#endif
