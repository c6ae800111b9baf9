/* Runs seeds of the simulator within a cmocka test. Each kind of run has a test file of its own, so
 * that ctest can run them in parallel. */
#ifndef TESTS_SIM_SEEDS_H
#define TESTS_SIM_SEEDS_H

#include <stddef.h>

#include "sim/sim.h"

/* Runs the first seeds, and returns the sum of their counts. Fails the test if a seed fails.
 * CONCLAVE_SIM_SEEDS sets their number (default 12, and 60 in the long tier). */
struct sim_report sim_seeds_run(struct sim_options options);

/* Expects that runs reach each mark, because a checker proves nothing about a rule that no run
 * reaches. Any change of the simulator gives each seed another run, so a rare mark may be missing
 * from `report` by chance. Further seeds then run until they reach it. */
void sim_seeds_expect(struct sim_report *report, struct sim_options options,
                      const enum sim_count *marks, size_t count);

#endif
