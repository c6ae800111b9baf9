/* conclave decision check: tells scripts by its exit status whether a decision is in force.
 * docs/reference/AUTOMATION.md says what that proves. */
#ifndef CONCLAVE_DECISION_CHECK_H
#define CONCLAVE_DECISION_CHECK_H

#include "shell/frame/cli.h"

extern const struct args_option decision_check_options[];

int decision_check_run(struct cli *cli);

#endif
