/* The web gateway in one thread, whose instructions are counted (count.h).
 *
 * It has the real HTTP server on a loopback port, and the real HTTP API. Its jobs run on the event
 * loop instead of on threads, and a state machine in this process answers its queries. The clocks
 * stand still. So each run has the same instructions. Not counted are the state machine, the
 * connections to the nodes with the pipeline for ballots, and the kernel. */
#ifndef TESTS_BUDGET_GATEWAY_H
#define TESTS_BUDGET_GATEWAY_H

#include "unit/support/machine_fixture.h"

void gateway_open(struct machine_fixture *cluster);

/* Sends a request for a target below /api/v1/, and reads the answer, which must have status 200. */
void gateway_get(const char *target);

/* Posts a ballot, and reads the answer. The cluster answers every ballot with `reply`. */
void gateway_cast(struct slice ballot, struct slice reply);

/* Empties the cache, so that the next requests need the cluster, as after a new log entry. */
void gateway_forget(void);

#endif
