/* Outages under a constitution: all nodes crash during a vote, and their clocks have leapt by hours
 * or days when they are back. The auditor recomputes each extension that a pulse makes. It cannot
 * know when a pulse is missing, so this checks that the first batch afterwards extends the vote.
 *
 * Without a constitution, the model moves its own deadlines, by "Outages" in SEMANTICS. Outages
 * then come from crashes and wrong clocks. A field `beyond_ms` sums up how much more time a period
 * has got than it had left. No gateway reports in the simulator. */
#ifndef TESTS_SIM_OUTAGE_H
#define TESTS_SIM_OUTAGE_H

#include "sim/sim_model.h"

struct sim_outage {
    uint64_t at_ms;     /* not before this time; 0: the run has no further outage */
    uint64_t length_ms; /* of one that awaits its check; 0: none does */
    uint64_t term;      /* the highest term before it */
    uint64_t batch_ms;  /* the log time of the last batch */
    const struct sim_poll *poll;
    uint64_t closes_ms; /* of that poll, after the last batch */
};

/* Lets the outage happen if it is due. Called after each step. */
void sim_outage_run(struct sim *sim);

/* Follows an internal command of a cluster without a constitution, if it is a pulse. */
void sim_outage_internal_command(struct sim *sim, struct slice bytes);

/* Checks a batch of this term, after its internal commands. */
void sim_outage_batch(struct sim *sim, uint64_t term);

#endif
