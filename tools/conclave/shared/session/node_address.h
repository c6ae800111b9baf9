/* Checks addresses of nodes, for `conclave init` and `conclave cluster add`. */
#ifndef CONCLAVE_NODE_ADDRESS_H
#define CONCLAVE_NODE_ADDRESS_H

#include "shell/frame/cli.h"

/* Checks that an address is an IP address or a host name, with a port to which other nodes can
 * connect, as conclaved requires. `what` is the option's name for the error message, such as
 * "--peer". Returns 0, or the exit status. */
int node_address_check(struct cli *cli, const char *what, const char *text, bool *loopback)
    MUST_USE;

/* Refuses an address with a host name if the cluster's state machine version is below 5, because
 * some of its nodes may then run a release that cannot use names. Returns 0, or the exit status. */
int node_address_check_version(struct cli *cli, const char *what, const char *text) MUST_USE;

#endif
