/* The commands of `conclave host`. Their table is in host_commands.c. */
#ifndef CONCLAVE_HOST_COMMANDS_H
#define CONCLAVE_HOST_COMMANDS_H

#include "shared/hosts/host.h"

int host_run_found(struct cli *cli);
int host_run_join(struct cli *cli);
int host_run_invitation(struct cli *cli);

/* Does what `join` does for a stored host, without a token. Returns the exit status. */
int host_join_again(struct cli *cli, const struct host_layout *layout, const char *name) MUST_USE;

#endif
