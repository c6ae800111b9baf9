/* conclave cluster time: shows how far log time is ahead of the nodes' clocks, and sets it back. */
#ifndef CONCLAVE_CLUSTER_TIME_H
#define CONCLAVE_CLUSTER_TIME_H

#include "shell/frame/cli.h"

extern const struct args_option cluster_time_options[];

int cluster_run_time(struct cli *cli);

#endif
