/* Opens a replica: reads disk and state, checks them against each other, and starts the Raft core
 * with them. */
#ifndef CONSENSUS_START_H
#define CONSENSUS_START_H

#include "node/consensus/core.h"

/* Loads identity, vote, state and the terms of the log, and gives RAFT_START to the core. The other
 * parts of the replica must be initialised. Returns WRONG_CLUSTER, CONFIG, CORRUPT, NOT_FOUND (the
 * log was never bootstrapped), NO_MEMORY or IO. */
enum conclave_code start_run(struct replica *replica) MUST_USE;

#endif
