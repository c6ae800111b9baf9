/* Finds the addresses of the nodes of a host's cluster. */
#ifndef CONCLAVE_HOST_ENDPOINTS_H
#define CONCLAVE_HOST_ENDPOINTS_H

#include "common/auth/token.h"
#include "shared/hosts/host.h"

/* Returns the next word of a list and moves `rest` behind it, or returns NULL at the end. */
const char *host_next_word(struct cli *cli, const char **rest, const char *separators);

/* Sets cli->endpoints to the client addresses of the other nodes, unless --endpoint was given. They
 * come from the list that the node keeps beside its key, from host.json, and from the token, which
 * may be NULL. The result may be empty. */
void host_find_others(struct cli *cli, const struct host *host, const struct token *token);

/* Adds the host's own node to cli->endpoints, as the last one, and trusts the host's CA. */
void host_use_own_node(struct cli *cli, const struct host *host);

#endif
