/* A state machine and an auditor that read the committed log, without any faults.
 *
 * The model does not know the rules of constitutions. In runs with a constitution it takes results
 * and events from this state machine, and the auditor checks them with its own code
 * (proof/audit/invariant.h). Runs with hidden polls use both too. A fault that the auditor finds
 * ends the run. */
#ifndef TESTS_SIM_REPLAY_H
#define TESTS_SIM_REPLAY_H

#include "node/log/log.h"
#include "sim/sim_query.h"

/* Without a call of sim_replay_open, the next two functions do nothing. */
void sim_replay_open(struct sim *sim);
void sim_replay_close(struct sim *sim);

/* Applies and audits the next committed entry. */
void sim_replay_entry(struct sim *sim, uint64_t index, const struct log_entry *entry);

/* Returns the name of the result code of a command in the latest entry. */
const char *sim_replay_code(const struct sim *sim, uint32_t position);

/* Takes the next event of the latest entry, unless it comes after the first `commands` commands.
 * Returns NULL if there is none. The event is valid until the next call. */
const msgpack_object *sim_replay_event(struct sim *sim, uint32_t commands);

/* Appends the answer of the state after the latest entry to a query with packed params. */
enum conclave_code sim_replay_ask(struct sim *sim, const char *method, struct slice params,
                                  struct buffer *answer) MUST_USE;

/* Queries the state after the latest entry for the item with this id, which must exist. Call
 * sim_query_close afterwards. */
const msgpack_object *sim_replay_get(struct sim *sim, const char *method, const char *id,
                                     struct sim_answered *answer);

/* Returns the earliest time at which a poll closes or a timer runs, or UINT64_MAX. */
uint64_t sim_replay_next_due(const struct sim *sim);

#endif
