/* conclave cluster upgrade, which puts a later state machine version in force
 * (docs/internals/ARCHITECTURE.md, "Versions"). */
#ifndef CONCLAVE_CLUSTER_UPGRADE_H
#define CONCLAVE_CLUSTER_UPGRADE_H

#include "commands/cluster/cluster_view.h"
#include "client/view/cluster_rules.h"

#define CLUSTER_KEEP_OPERATORS_OPTION                                                      \
    {                                                                                      \
        .name = "keep-operators",                                                          \
        .help = "Let version 5 give the power nodes to members who have the role operator" \
    }

extern const struct args_option cluster_upgrade_options[];

/* Prints the version in force, and what to do if nodes support a later one. */
void cluster_rules_print(const struct output *output, const struct cluster_view *view);

/* Puts the version `*to` in force. If that is 0, sets it to the latest version that a node
 * supports. Returns the reply as cli_submit does. */
struct answer cluster_upgrade_submit(struct cli *cli, uint64_t *to) MUST_USE;

int cluster_run_upgrade(struct cli *cli);

#endif
