/* Writes the settings and keys of a host's node, gateway, trustee, mailer and backup (host.h).
 *
 * The functions return 0, or the exit status of an error that they have reported. */
#ifndef CONCLAVE_HOST_PARTS_H
#define CONCLAVE_HOST_PARTS_H

#include "shared/hosts/host.h"

/* Checks that the settings make valid files. Writes nothing. */
int host_parts_check(struct cli *cli, const struct host *host) MUST_USE;

/* Likewise, but without --acme, whose check needs the assembly's site. */
int host_parts_check_early(struct cli *cli, const struct host *host) MUST_USE;

/* Writes host.json and every file that is missing or differs. The node's directory must have
 * ca.pem. A lost reader key or trustee is replaced by a new one, which the node then announces. */
int host_parts_write(struct cli *cli, struct host *host) MUST_USE;

#endif
