/* See each_address.h. */
#include "client/library/each_address.h"

#include "client/library/client.h"

enum conclave_code client_ask_next_address(struct conclave_client *client, struct ip_filter *asked,
                                           const char *method, struct slice *answer)
{
    ASSERT(asked->mode == IP_FILTER_EXCLUDE);
    struct client_endpoint *endpoint = &client->endpoints[0];
    const struct client_transport *transport = endpoint->transport;
    const struct client_route route = {client, endpoint, &endpoint->connection};
    const uint64_t deadline_ms = client_now_ms() + client->timeout_ms;
    struct client_rpc_outcome outcome = {.code = CONCLAVE_OK};
    route.connection->filter = asked;
    enum conclave_code code = transport->open(route, deadline_ms);
    const char *why = code == CONCLAVE_OK ? outcome.message : route.connection->why;
    if (code == CONCLAVE_OK) {
        code = transport->call(route, method, client_no_params, deadline_ms, &outcome);
    }
    if (code == CONCLAVE_PROOF_NEEDED && client_identify(client) &&
        (code = transport->prove(route, deadline_ms, &outcome)) == CONCLAVE_OK) {
        code = transport->call(route, method, client_no_params, deadline_ms, &outcome);
    }
    (void)ip_filter_add(asked, route.connection->peer);
    *answer = outcome.result;
    return code == CONCLAVE_OK ? code : client_fail(client, code, endpoint->address.text, why);
}

void client_prefer(struct conclave_client *client, size_t endpoint, const struct ip_filter *avoided)
{
    ASSERT(endpoint < client->endpoint_count && avoided->mode == IP_FILTER_AVOID);
    client->endpoints[endpoint].avoided = *avoided;
    client->current = client->watch_endpoint = endpoint;
}
