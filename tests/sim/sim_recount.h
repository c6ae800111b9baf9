/* Sums and conditions that all methods of counting share. Part of the simulator's own model of
 * governance (sim_model.h). */
#ifndef TESTS_SIM_RECOUNT_H
#define TESTS_SIM_RECOUNT_H

#include "sim/sim_model.h"

/* Sums that the conditions of a policy use. */
struct sim_sums {
    uint64_t call;              /* as in struct sim_poll */
    struct sim_answer_sums all; /* direct and carried */
    uint64_t outside_quorum[2]; /* the carried votes among these, unless they count for it */
    uint64_t vetoes, veto_answered;
    uint64_t approvals, objections;
};

/* The results of a policy's gates, without its share for passing. */
struct sim_gates {
    bool quorum;
    bool rejects, revises; /* there are enough vetoes */
    bool experts;
};

/* Returns true if the voter has a ballot, or a delegate's ballot counts for the voter. */
static inline bool sim_recount_counts(const struct sim_voter *voter)
{
    return voter->ballots > 0 || voter->carried;
}

/* Compares share/of with a fraction. Returns -1, 0 or 1. */
int sim_recount_compare(uint64_t share, uint64_t of, struct sim_share fraction);

/* Returns the conditions that hold, and sets their figures. The totals of the roll are set. */
struct sim_gates sim_recount_gates(const struct sim_rule *rule, const struct sim_sums *sums,
                                   struct sim_figures *figures);

/* --- sim_contest.c: questions with options --- */

/* Sets the result and the outcome of a question with options. `sums` has no vetoes and reviews. The
 * totals of the roll are set. */
void sim_contest_count(const struct sim_poll *poll, unsigned question, const struct sim_sums *sums,
                       struct sim_figures *figures);

/* Returns whether the question can close early: docs/reference/SEMANTICS.md, "Early close with
 * options". */
bool sim_contest_settled(const struct sim_poll *poll, unsigned question,
                         const struct sim_sums *sums, const struct sim_figures *figures);

/* Counts an stv question into `result` (sim_transfer.c). */
void sim_transfer_count(const struct sim_poll *poll, unsigned question, struct sim_contest *result);

#endif
