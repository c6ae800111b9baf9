/* Ballots in the simulator's own model of governance (sim_model.h). */
#ifndef SIM_SIM_BALLOT_H
#define SIM_SIM_BALLOT_H

#include "sim/sim_model.h"

/* Applies ballot.cast. `poll` is the poll that it names, or NULL. Returns the result code. */
const char *sim_ballot_cast(struct sim *sim, struct sim_poll *poll, unsigned author,
                            const msgpack_object *body) MUST_USE;

/* Reads a list of answers into zeroed `answers`, by question. Returns false if it must be refused.
 */
bool sim_ballot_read(const struct sim_poll *poll, struct sim_voter *voter,
                     const msgpack_object *list, struct sim_answer *answers);

#endif
