/* Tells a gateway's URL from a node's address among the command's endpoints. */
#ifndef CONCLAVE_ENDPOINT_KIND_H
#define CONCLAVE_ENDPOINT_KIND_H

#include "shell/frame/cli.h"

/* Returns true if any endpoint is the URL of a gateway. */
bool endpoint_kind_has_gateway(const struct cli *cli);

/* Reports that "this command does not work through a gateway, because `reason`". Returns the exit
 * status. */
int endpoint_kind_refuse_gateway(struct cli *cli, const char *reason);

/* Returns 0 if all endpoints are nodes. Otherwise calls endpoint_kind_refuse_gateway. */
int endpoint_kind_require_nodes(struct cli *cli, const char *reason) MUST_USE;

#endif
