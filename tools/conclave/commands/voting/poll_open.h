/* `conclave poll open`: opens a poll from options or from a file. */
#ifndef CONCLAVE_POLL_OPEN_H
#define CONCLAVE_POLL_OPEN_H

#include "shell/frame/cli.h"

int poll_open_run(struct cli *cli);

/* Runs `conclave poll extend`, which reads --for and --until as `poll open` does. */
int poll_extend_run(struct cli *cli);

#endif
