/* Checks the tracks of proposals in tests of the state machine. */
#ifndef TESTS_MODEL_RUNS_H
#define TESTS_MODEL_RUNS_H

#include "unit/support/machine_fixture.h"

/* Compares the step of each proposal with its stage and its reviews. Checks the first 100
 * proposals. */
void machine_check_workflows(struct machine_fixture *fixture);

#endif
