/* See node_address.h. */
#include "shared/session/node_address.h"

#include <inttypes.h>

#include "common/net/endpoint.h"

int node_address_check(struct cli *cli, const char *what, const char *text, bool *loopback)
{
    struct net_endpoint endpoint;
    struct codec_error why;
    if (net_endpoint_parse(text, &endpoint, &why) != CONCLAVE_OK) {
        return cli_usage(cli, "%s: %s", what, why.text);
    }
    if (net_endpoint_is_wildcard(&endpoint) || endpoint.kind == NET_HOST_AUTO) {
        return cli_usage(cli,
                         "%s: other nodes cannot connect to %s: give the address that they use "
                         "(listen_peer in the node's configuration may differ)",
                         what, text);
    }
    *loopback = net_endpoint_is_loopback(&endpoint);
    return 0;
}
