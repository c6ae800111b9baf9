/* Runs commands of `conclave host` by ssh, on the machines that the option --also names. They run
 * one after the other, with `sudo -n` unless the remote user is root.
 *
 * The functions return 0, or the exit status of an error that they have reported. */
#ifndef CONCLAVE_HOST_REMOTE_H
#define CONCLAVE_HOST_REMOTE_H

#include "shared/hosts/host.h"

int remote_check_options(struct cli *cli) MUST_USE;

/* Lets all machines join, even if one of them fails. The token goes to standard input. */
int remote_join(struct cli *cli, struct host *host, const char *token) MUST_USE;

/* Upgrades the machines, and stops at the first that fails. */
int remote_upgrade(struct cli *cli) MUST_USE;

/* Returns the text as one word for a POSIX shell. */
const char *remote_quote(struct scope *scope, const char *text);

#endif
