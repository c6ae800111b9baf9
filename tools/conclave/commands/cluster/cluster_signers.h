/* conclave cluster signers: shows and replaces the signers of checkpoints. */
#ifndef CONCLAVE_CLUSTER_SIGNERS_H
#define CONCLAVE_CLUSTER_SIGNERS_H

#include "shell/arguments/args.h"
#include "shell/frame/cli.h"

extern const struct args_option cluster_signers_options[];
int cluster_run_signers(struct cli *cli);

#endif
