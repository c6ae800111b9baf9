/* Questions with several options, delegations and votes of models, in the state of the harnesses
 * (state.h). */
#ifndef FUZZ_STATE_OPTIONS_H
#define FUZZ_STATE_OPTIONS_H

#include "unit/support/machine_fixture.h"

/* Adds policies, polls, ballots and delegations. The poll `which` is open, and `chosen` is closed.
 * Makes `max`, a member whose model votes. */
void state_options_make(struct machine_fixture *fixture);

/* Returns the hash of what the poll `which` asks, for `by.question` in ballots. */
struct slice state_options_asked(void);

#endif
