/* See health.h. */
#include "shared/session/health.h"

#include "client/library/client.h"
#include "shell/frame/endpoint_kind.h"
#include "shared/session/session.h"

#define CLIENT_MS  1000u
#define GATEWAY_MS 4000u /* the gateway itself waits for dead hosts */
/* A glance may take this long, and the round trips with which distant nodes are asked. */
#define GLANCE_MS          900u
#define GLANCE_ROUND_TRIPS 16u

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

struct answer health_ask_gateway(struct cli *cli)
{
    conclave_set_timeout(cli->client, cli->timeout_ms < GATEWAY_MS ? cli->timeout_ms : GATEWAY_MS);
    struct answer health = cli_ask(cli, TROUBLE_GATEWAY_METHOD, .is_quiet = true, .is_fresh = true);
    conclave_set_timeout(cli->client, cli->timeout_ms);
    return health;
}

struct answer health_glance(struct cli *cli)
{
    ASSERT(cli->client != NULL);
    if (endpoint_kind_has_gateway(cli)) {
        return health_ask_gateway(cli);
    }
    uint64_t trip_ms = cli->client->round_trip_ms;
    struct cluster_view view = {
        .leader = SIZE_MAX,
        .deadline_ms = client_now_ms() + GLANCE_MS +
                       GLANCE_ROUND_TRIPS * (trip_ms < CLIENT_MS / 2 ? trip_ms : CLIENT_MS / 2)};
    struct answer health = answer_borrow(&cli->scope, NULL);
    if (cluster_view_find(cli, &view) == 0 && view.named &&
        cluster_view_ask(cli, &view, true) == 0) {
        health = trouble_health(&cli->scope, &view);
    }
    cluster_view_close(&view);
    return health;
}

void health_print(const struct output *output, struct answer trouble)
{
    output_print(output, OUTPUT_NOTICE, "! ");
    if (answer_is(trouble, "kind", "token")) { /* line breaks would split its long commands */
        output_block(output, 0, answer_text(trouble, "text"));
    } else {
        output_words(output, strlen("! "), answer_text(trouble, "text"));
    }
}
