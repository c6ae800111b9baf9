/* The constitution of the third state of the harnesses (state.h). */
#ifndef FUZZ_STATE_BOUND_H
#define FUZZ_STATE_BOUND_H

#include "unit/support/machine_fixture.h"

/* Upgrades to state machine version 5, adopts the constitution, and submits proposals with effects.
 * The poll `recall-vote` is open and would pass. A term in the group `board` is about to end. */
void state_bound_make(struct machine_fixture *fixture);

/* Returns the hash of the file in force. */
struct slice state_bound_hash(void);

#endif
