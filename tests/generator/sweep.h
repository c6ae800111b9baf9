/* Sends every query of the state machine for every object of a history. */
#ifndef TESTS_GENERATOR_SWEEP_H
#define TESTS_GENERATOR_SWEEP_H

#include "generator/history.h"

/* Gives each query all combinations of objects in its required fields. Adds one optional field at a
 * time, with all its values. Also reads and counts all stored events. */
void sweep_all(struct history *history);

#endif
