/* Two nodes of a cluster of three in one process, whose instructions are counted (count.h).
 *
 * They are two replicas with their states in LMDB, and the leader's api, which gets the bytes of
 * requests. Time, random numbers and the order of events are the same in each run. Not counted is
 * the work of the daemon's other threads (verification of signatures, writes of the log) and of the
 * kernel.
 *
 * Bodies and params are JSON in the notation of unit/support/machine_json.h. A refusal ends the
 * program. */
#ifndef TESTS_BUDGET_NODES_H
#define TESTS_BUDGET_NODES_H

#include "support/actors.h"

/* Founds the cluster under the latest state machine version, and waits for a leader. */
void nodes_open(const char *directory, struct actor *chair);

/* Send a command or a query to the leader, without waiting for the answer. */
void nodes_submit(struct actor *author, const char *kind, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void nodes_ask(const char *method, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Runs the nodes until all requests are answered. */
void nodes_wait(void);

#endif
