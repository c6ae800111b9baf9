/* Compares the leaves of the transparency log, as a node reports them, with the model's
 * decisions. */
#ifndef TESTS_SIM_LEAVES_H
#define TESTS_SIM_LEAVES_H

#include "sim/sim.h"

#define SIM_ROOT_BYTES 32u

/* Reads all `size` leaves of a running node and compares each with the model's decision
 * (docs/reference/RECORD.md, "Leaves"). Computes their root as in RFC 6962. Returns false if there
 * is no leaf or an invariant is broken. */
bool sim_leaves_check(struct sim *sim, unsigned node, uint64_t size, uint8_t root[SIM_ROOT_BYTES]);

#endif
