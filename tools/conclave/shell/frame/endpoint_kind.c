/* See endpoint_kind.h. */
#include "shell/frame/endpoint_kind.h"

#include "client/library/address.h"

bool endpoint_kind_has_gateway(const struct cli *cli)
{
    for (size_t i = 0; i < cli->endpoint_count; i++) {
        if (client_endpoint_is_url(cli->endpoints[i])) {
            return true;
        }
    }
    return false;
}

int endpoint_kind_require_nodes(struct cli *cli, const char *reason)
{
    return endpoint_kind_has_gateway(cli) ? endpoint_kind_refuse_gateway(cli, reason) : 0;
}

int endpoint_kind_refuse_gateway(struct cli *cli, const char *reason)
{
    return cli_error(cli, CONCLAVE_USAGE,
                     "name the nodes with --endpoint HOST:PORT, and the cluster's CA with --ca",
                     "this command does not work through a gateway, because %s", reason);
}
