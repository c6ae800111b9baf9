/* Receives events on a separate connection, so that they are never mixed with answers. */
#include "client/library/client.h"

#define TRY_MS 3000u

static enum conclave_code read_index(struct slice result, uint64_t *index)
{
    struct watch_answer {
        uint64_t index;
    } answer = {0};
    static const struct codec_field fields[] = {
        {"index", CODEC_U64, true, offsetof(struct watch_answer, index), 0, 0},
    };
    struct codec_tree tree;
    struct codec_error error;
    TRY(codec_parse(&tree, result));
    enum conclave_code rv = codec_decode_map(&tree.root, fields, 1, false, &answer, &error);
    codec_tree_close(&tree);
    *index = answer.index;
    return rv;
}

enum conclave_code conclave_watch(struct conclave_client *client, uint64_t *index)
{
    ASSERT(client != NULL && index != NULL);
    client_clear_failure(client);
    TRY(client_confirm_cluster(client, client_now_ms() + client->timeout_ms));
    const struct client_call call = {.method = "watch", .params = client_no_params};
    struct client_rpc_outcome outcome = {.code = CONCLAVE_UNREACHABLE};
    /* Try each endpoint once. The caller repeats the call if all fail. */
    for (size_t i = 0; i < client->endpoint_count; i++) {
        struct client_endpoint *endpoint = &client->endpoints[client->watch_endpoint];
        client_connection_close(&client->watch);
        client_try_addresses((struct client_route){client, endpoint, &client->watch}, &call,
                             client->timeout_ms < TRY_MS ? client->timeout_ms : TRY_MS, &outcome);
        if (outcome.code == CONCLAVE_OK && read_index(outcome.result, index) == CONCLAVE_OK) {
            return CONCLAVE_OK;
        }
        if (outcome.code == CONCLAVE_OK) {
            outcome.code = CONCLAVE_INTERNAL;
        }
        if (endpoint->gateway != NULL && outcome.lasting != CONCLAVE_OK) {
            outcome.code = outcome.lasting;
        }
        (void)client_fail(client, outcome.code, endpoint->address.text,
                          outcome.message[0] == '\0' ? conclave_code_text(outcome.code)
                                                     : outcome.message);
        client->watch_endpoint = client_next_endpoint(client, client->watch_endpoint);
    }
    client_connection_close(&client->watch);
    if (client->has_stranger) { /* a query decides whether the own cluster is gone */
        struct conclave_bytes hello;
        TRY(conclave_query(client, "hello", NULL, 0, &hello));
        return client_fail(client, CONCLAVE_UNREACHABLE, NULL, "no node could be watched");
    }
    if (outcome.code == CONCLAVE_UNKNOWN_OUTCOME) {
        client->failure.code = CONCLAVE_UNREACHABLE;
    }
    return client->failure.code;
}

enum conclave_code conclave_next_event(struct conclave_client *client, uint64_t timeout_ms,
                                       struct conclave_bytes *event)
{
    ASSERT(client != NULL && event != NULL);
    client_clear_failure(client);
    *event = (struct conclave_bytes){0};
    const struct client_route route = {client, &client->endpoints[client->watch_endpoint],
                                       &client->watch};
    const char *endpoint = route.endpoint->address.text;
    if (!client_connection_is_open(&client->watch)) {
        return client_fail(client, CONCLAVE_UNREACHABLE, endpoint, "nothing is being watched");
    }
    struct slice params;
    client->winner = NULL;
    enum conclave_code rv =
        route.endpoint->transport->next_event(route, client_now_ms() + timeout_ms, &params);
    if (rv == CONCLAVE_OK) {
        *event = (struct conclave_bytes){params.data, params.size};
        return CONCLAVE_OK;
    }
    if (rv != CONCLAVE_UNKNOWN_OUTCOME) {
        client_doubt(client);
        /* begin with another node at the next conclave_watch */
        client->watch_endpoint = client_next_endpoint(client, client->watch_endpoint);
        if (client->winner != NULL &&
            client->current == (size_t)(route.endpoint - client->endpoints)) {
            client->current = client->watch_endpoint; /* spares the next query the same race */
        }
        rv = rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_UNREACHABLE;
    }
    return client_fail(client, rv, endpoint, client->watch.why);
}
