/* Checks that an upgrade changes no decision of a cluster without a constitution, except by the
 * corrections that upgraded.c lists.
 *
 * An entry under state machine version 4 is applied twice on trial: to the state as it is, and to
 * that state after an upgrade. The same commands must be accepted, with the same results and
 * events, up to the first command to which a correction applies. */
#ifndef TESTS_GENERATOR_UPGRADED_H
#define TESTS_GENERATOR_UPGRADED_H

#include "generator/history.h"

/* Compares the entry `history->index`. Call it before the entry is applied. */
void upgraded_check_batch(struct history *history, const struct batch_parts *parts);

#endif
