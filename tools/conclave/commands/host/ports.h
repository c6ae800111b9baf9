/* Gives each assembly of this machine its own ports. A port is taken if a program listens on it, or
 * if the settings of another assembly name it, because that assembly may be stopped just now.
 *
 * The functions return 0, or the exit status of an error that they have reported. */
#ifndef CONCLAVE_HOST_PORTS_H
#define CONCLAVE_HOST_PORTS_H

#include "shared/hosts/host.h"

/* Sets each port that has no setting to the first free one from its default on. The gateway's port
 * is the site's. It is chosen only behind a proxy, or by a founder who names no site. */
int ports_choose(struct cli *cli, struct host *host, bool is_founder) MUST_USE;

/* Checks that the host's ports are free, unless its own services hold them. */
int ports_check(struct cli *cli, const struct host *host) MUST_USE;

#endif
