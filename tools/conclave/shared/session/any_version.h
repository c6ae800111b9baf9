/* The commands that work at every stored state machine version, because an operator needs them to
 * get an old cluster raised. All others refuse such a cluster (client/library/old_cluster.h). */
#ifndef CONCLAVE_ANY_VERSION_H
#define CONCLAVE_ANY_VERSION_H

#include "shell/frame/cli.h"

/* Returns true if the running command is one of them. */
[[nodiscard]] bool any_version_suffices(const struct cli *cli);

#endif
