/* Checks addresses of nodes, for `conclave init` and `conclave cluster add`. */
#ifndef CONCLAVE_NODE_ADDRESS_H
#define CONCLAVE_NODE_ADDRESS_H

#include "shell/frame/cli.h"

/* Checks that an address is an IP address or a host name, with a port to which other nodes can
 * connect, as conclaved requires. `what` is the option's name for the error message, such as
 * "--peer". Returns 0, or the exit status. */
int node_address_check(struct cli *cli, const char *what, const char *text, bool *loopback)
    MUST_USE;

#endif
