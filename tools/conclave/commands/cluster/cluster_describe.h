/* `conclave cluster describe`: sets the group's name and logo. */
#ifndef CONCLAVE_CLUSTER_DESCRIBE_H
#define CONCLAVE_CLUSTER_DESCRIBE_H

#include "shell/frame/cli.h"

extern const struct args_option cluster_describe_options[];

int cluster_run_describe(struct cli *cli);

#endif
