/* conclave constitution plan, apply and propose: check a file, show its plan, and sign it. */
#ifndef CONCLAVE_ADOPT_H
#define CONCLAVE_ADOPT_H

#include "shell/frame/cli.h"

int adopt_run_plan(struct cli *cli);
int adopt_run_apply(struct cli *cli);
int adopt_run_propose(struct cli *cli);

/* Shows the plan, and asks `question`. Returns 0 if the command may be signed. */
int adopt_confirm(struct cli *cli, struct answer plan, const char *question) MUST_USE;

#endif
