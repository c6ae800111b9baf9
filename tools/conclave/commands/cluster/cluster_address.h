/* conclave cluster address: changes a node's addresses after it has moved. */
#ifndef CONCLAVE_CLUSTER_ADDRESS_H
#define CONCLAVE_CLUSTER_ADDRESS_H

#include "shell/frame/cli.h"

extern const struct args_option cluster_address_options[];

int cluster_run_address(struct cli *cli);

#endif
