/* See node_address.h. */
#include "shared/session/node_address.h"

#include <inttypes.h>

#include "common/base/state_version.h"
#include "common/net/endpoint.h"
#include "shared/session/session.h"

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

int node_address_check_version(struct cli *cli, const char *what, const char *text)
{
    union net_address address;
    struct codec_error why;
    if (net_address_parse(text, false, &address, &why) == CONCLAVE_OK) {
        return 0;
    }
    struct answer cluster = cli_ask(cli, "cluster.get");
    if (cluster.json == NULL) {
        return cli->status;
    }
    uint64_t version = answer_u64(cluster, "rules");
    if (version >= STATE_VERSION_5) {
        return 0;
    }
    return cli_error(cli, CONCLAVE_NOT_SUPPORTED,
                     "give an IP address, or upgrade first: conclave cluster upgrade",
                     "%s %s: host names need state machine version %u, and the cluster runs "
                     "version %" PRIu64,
                     what, text, STATE_VERSION_5, version);
}
