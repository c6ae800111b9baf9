/* conclave cluster upgrade, which puts a later state machine version in force
 * (docs/internals/ARCHITECTURE.md, "Versions"). */
#ifndef CONCLAVE_CLUSTER_UPGRADE_H
#define CONCLAVE_CLUSTER_UPGRADE_H

#include "cluster/cluster_view.h"
#include "client/view/cluster_rules.h"

extern const struct args_option cluster_upgrade_options[];

/* Prints the version in force, and what to do if nodes support a later one. */
void cluster_rules_print(const struct output *output, const struct cluster_view *view);

int cluster_run_upgrade(struct cli *cli);

#endif
