/* conclave change: proposes a change in git, and lets it pass only if the members have approved
 * it. docs/reference/CHANGES.md says what that proves. */
#ifndef CONCLAVE_CHANGE_H
#define CONCLAVE_CHANGE_H

#include "shell/frame/cli.h"

int change_run_propose(struct cli *cli);
int change_run_check(struct cli *cli);

#endif
