/* See cluster_view.h. */
#include "commands/cluster/cluster_view.h"

#include "client/library/connection.h"
#include "shell/frame/endpoint_kind.h"
#include "shared/session/session.h"

#define CLIENT_MS 1000u

int cluster_view_find(struct cli *cli, struct cluster_view *view)
{
    int status = session_connect(cli);
    view->is_gateway = endpoint_kind_has_gateway(cli);
    if (status == 0 && view->is_gateway) {
        /* A gateway that cannot be used says nothing about the nodes, so that is a plain error. */
        uint64_t began_ms = client_now_ms();
        status = cli_ask(cli, "hello").json == NULL ? cli->status : 0;
        view->deadline_ms += client_now_ms() - began_ms;
    }
    if (status == 0) {
        cluster_view_look_up(view, cli->client, cli->endpoints, cli->endpoint_count);
    }
    return status;
}

static int open_client(struct cli *cli, struct cluster_view *view)
{
    const char *endpoints[LIMIT_ENDPOINTS];
    cluster_view_endpoints(view, endpoints);
    return session_open_client(cli, endpoints, view->node_count, CLIENT_MS, &view->client);
}

int cluster_view_ask(struct cli *cli, struct cluster_view *view, bool patiently)
{
    if (view->client == NULL && !view->is_gateway) {
        TRY(open_client(cli, view));
    }
    cluster_view_update(view, patiently);
    return 0;
}
