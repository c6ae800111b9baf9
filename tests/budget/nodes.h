/* Two nodes of a cluster in one process, whose instructions are counted (count.h).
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

/* Founds the cluster under the latest state machine version, and waits for a leader. It has 2 or 3
 * nodes. The third is down, so each heartbeat sends it the first entries again. */
void nodes_open(const char *directory, struct actor *chair, unsigned count);

/* Send a command or a query to the leader, without waiting for the answer. */
void nodes_submit(struct actor *author, const char *kind, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void nodes_ask(const char *method, const char *format, ...) __attribute__((format(printf, 2, 3)));
void nodes_submit_packed(struct actor *author, const char *kind, struct slice body);

/* Runs the nodes until all requests are answered. nodes_rest also waits for the timers that are
 * due. */
void nodes_wait(void);
void nodes_rest(void);

/* Rests until a full second, so that the nodes' regular work always falls alike into what follows.
 */
void nodes_align(void);

/* Append the leader's answer to a query at once. Only nodes_query counts as the leader's work. */
enum conclave_code nodes_query(const char *method, struct slice params, struct buffer *answer);
enum conclave_code nodes_peek(const char *method, struct slice params, struct buffer *answer);

const uint8_t *nodes_cluster_id(void);

/* Passes each later event of the leader to `handle`. NULL ends that. */
void nodes_watch(void (*handle)(struct slice event));

/* Returns the nodes' wall time. */
uint64_t nodes_now_ms(void);

/* Advance the wall time. nodes_leap also runs the timers that become due. */
void nodes_set_clocks_ahead(uint64_t ms);
void nodes_leap(uint64_t ms);

#endif
