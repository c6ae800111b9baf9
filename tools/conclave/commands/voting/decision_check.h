/* conclave decision check: tells scripts by its exit status whether a decision is in force.
 * docs/reference/AUTOMATION.md says what that proves. */
#ifndef CONCLAVE_DECISION_CHECK_H
#define CONCLAVE_DECISION_CHECK_H

#include "commands/proof/proven_state.h"
#include "commands/voting/force.h"

/* What a command asks of the proven state. */
struct decision_question {
    struct proven_trust trust;
    bool is_strict; /* the cluster must be pinned, and the state fresh or from --export */
    /* Sets the verdict, and `id`, with which its sentence begins. Both belong to the source's
     * scope. Returns 0, or the exit status of an error that it has reported, or the negated code of
     * a failed query. It is called again if the state has changed. */
    int (*judge)(void *context, struct source *source, const char **id, struct force *force);
    void *context;
};

/* Follows --wait, --cluster, --anchor, --fresh and --export, and prints the verdict. Returns the
 * exit status. */
[[nodiscard]] int decision_check_ask(struct cli *cli, const struct decision_question *question);

extern const struct args_option decision_check_options[];

int decision_check_run(struct cli *cli);

#endif
