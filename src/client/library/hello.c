/* Sends `hello`, which returns the cluster's id and time. */
#include <sodium.h>

#include "client/library/client.h"
#include "client/library/pin.h"

#define BELIEVED_AHEAD_MS LIMIT_NOT_AFTER_AHEAD_MS
#define TRY_MS            1000u
/* The connection to a gateway can outlast its cluster, so a greeting expires. */
#define GREETING_MS 30000u

enum conclave_code client_read_hello(struct slice answer, struct client_hello *hello)
{
    static const struct codec_field fields[] = {
        {"cluster", CODEC_BYTES, true, offsetof(struct client_hello, cluster),
         CONCLAVE_CLUSTER_ID_BYTES, CONCLAVE_CLUSTER_ID_BYTES},
        {"time", CODEC_U64, false, offsetof(struct client_hello, time_ms), 0, INT64_MAX},
        {"clock", CODEC_U64, false, offsetof(struct client_hello, clock_ms), 0, INT64_MAX},
        {"epoch", CODEC_BYTES, false, offsetof(struct client_hello, epoch), 0, CLIENT_EPOCH_BYTES},
        {"challenge", CODEC_BYTES, false, offsetof(struct client_hello, challenge), 0, 0},
        {"node", CODEC_U64, false, offsetof(struct client_hello, node_id), 0, 0},
        {"rules", CODEC_U64, false, offsetof(struct client_hello, state_version), 0, 0},
    };
    struct codec_tree tree;
    struct codec_error error;
    *hello = (struct client_hello){.time_ms = 0};
    TRY(codec_parse(&tree, answer));
    enum conclave_code rv = codec_decode_map(&tree.root, fields, sizeof fields / sizeof fields[0],
                                             false, hello, &error);
    if (rv == CONCLAVE_OK) {
        client_identity_read(&hello->identity, &tree.root);
        memcpy(hello->identity.id, hello->cluster.data, sizeof hello->identity.id);
    }
    codec_tree_close(&tree);
    return rv;
}

enum conclave_code client_check_hello(struct client_route route, struct client_hello *hello,
                                      struct client_rpc_outcome *outcome)
{
    struct conclave_client *client = route.client;
    enum conclave_code rv = client_read_hello(outcome->result, hello);
    if (rv != CONCLAVE_OK) {
        outcome->answered = false;
        return client_rpc_fail(outcome, rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_INTERNAL,
                               "the node's answer to hello has no cluster id");
    }
    (void)sodium_bin2hex(route.connection->cluster, sizeof route.connection->cluster,
                         hello->identity.id, sizeof hello->identity.id);
    if (!client->cluster_known) {
        return CONCLAVE_OK;
    }
    if (memcmp(hello->identity.id, client->cluster.id, sizeof client->cluster.id) == 0) {
        route.connection->greeted_ms = client_now_ms();
        return CONCLAVE_OK;
    }
    client_doubt(client);
    if (hello->identity.is_replaying) {
        *outcome = (struct client_rpc_outcome){.code = CONCLAVE_UNREACHABLE,
                                               .message = "a node of another cluster is starting"};
        return outcome->code;
    }
    client->has_stranger = true;
    client->stranger = hello->identity;
    *outcome = (struct client_rpc_outcome){.code = CONCLAVE_WRONG_CLUSTER};
    client_identity_explain(&client->stranger, client->cluster.id, outcome->message);
    return outcome->code;
}

enum conclave_code client_greet(struct client_route route, uint64_t deadline_ms,
                                struct client_rpc_outcome *outcome)
{
    struct client_hello hello;
    uint64_t greeted_ms = route.connection->greeted_ms;
    bool has_expired = route.endpoint->gateway != NULL &&
                       client_now_ms() - greeted_ms > GREETING_MS;
    bool is_due = route.client->cluster_known
                      ? greeted_ms == 0 || has_expired
                      : route.client->greets_any_cluster && route.connection->cluster[0] == '\0';
    if (!is_due) {
        return CONCLAVE_OK;
    }
    TRY(route.endpoint->transport->call(route, "hello", client_no_params, deadline_ms, outcome));
    return client_check_hello(route, &hello, outcome);
}

void client_check_answer(struct client_route route, struct client_rpc_outcome *outcome)
{
    const char *named = route.connection->cluster;
    char own[CLIENT_CLUSTER_HEX_BYTES];
    if (route.endpoint->gateway == NULL || !outcome->answered || named[0] == '\0') {
        return;
    }
    (void)sodium_bin2hex(own, sizeof own, route.client->cluster.id, CONCLAVE_CLUSTER_ID_BYTES);
    if (strcmp(named, own) != 0) { /* the greeting of the next try learns more */
        *outcome = (struct client_rpc_outcome){.code = CONCLAVE_UNREACHABLE,
                                               .message = "another cluster has answered"};
        client_connection_close(route.connection);
    }
}

void client_doubt(struct conclave_client *client)
{
    for (size_t i = 0; i < client->endpoint_count; i++) {
        client->endpoints[i].connection.greeted_ms = 0;
    }
}

/* Returns whether a majority of the endpoints confirm `time_ms`: their own time is later, or less
 * than BELIEVED_AHEAD_MS earlier. The current endpoint, which reported it, counts as one. */
static bool most_report(struct conclave_client *client, uint64_t time_ms, uint64_t deadline_ms)
{
    const struct client_call call = {.method = "hello", .params = client_no_params};
    size_t agree = 1;
    for (size_t i = 0; i < client->endpoint_count; i++) {
        struct client_endpoint *endpoint = &client->endpoints[i];
        uint64_t now_ms = client_now_ms();
        struct client_rpc_outcome outcome;
        struct client_hello hello;
        if (i == client->current || now_ms >= deadline_ms) {
            continue;
        }
        uint64_t left_ms = deadline_ms - now_ms;
        client_try(client, endpoint, &endpoint->connection, &call,
                   left_ms < TRY_MS ? left_ms : TRY_MS, &outcome);
        agree += outcome.code == CONCLAVE_OK &&
                 client_read_hello(outcome.result, &hello) == CONCLAVE_OK &&
                 hello.time_ms + BELIEVED_AHEAD_MS > time_ms;
    }
    return agree * 2 > client->endpoint_count;
}

/* Sends `hello` and stores the answer. Refuses another cluster if the id is already known.
 *
 * A node that reports a false, late time could make the client sign a command that expires much
 * later, hold that command back, and submit it at a time of its choice. So a time that is more than
 * a day ahead of this machine's clock must be confirmed by most endpoints. */
static enum conclave_code ask_hello(struct conclave_client *client, uint64_t deadline_ms)
{
    const struct client_call call = {
        .method = "hello", .params = client_no_params, .deadline_ms = deadline_ms};
    struct slice result;
    struct client_hello hello;
    TRY(client_run(client, &call, &result));
    const char *endpoint = client->endpoints[client->current].address.text;
    enum conclave_code rv = client_read_hello(result, &hello);
    if (rv != CONCLAVE_OK) {
        return client_fail(client, rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_INTERNAL, endpoint,
                           "the node's answer to hello has no cluster id");
    }
    client->cluster = hello.identity;
    client->state_version = hello.state_version;
    client->cluster_known = true;
    client->cluster_unconfirmed = hello.identity.is_replaying;
    client->endpoints[client->current].connection.greeted_ms = client_now_ms();
    client->has_epoch = hello.epoch.size == CLIENT_EPOCH_BYTES;
    if (client->has_epoch) {
        memcpy(client->epoch, hello.epoch.data, sizeof client->epoch);
    }
    client_time_update(&client->time, client->clock, hello.time_ms, client->round_trip_ms);
    if (hello.time_ms > clock_wall_ms(client->clock) + BELIEVED_AHEAD_MS &&
        !most_report(client, hello.time_ms, deadline_ms)) {
        client_time_update(&client->time, client->clock, 0, 0);
    } else if (hello.clock_ms != 0 && hello.time_ms > hello.clock_ms + LIMIT_CLOCK_OFFSET_MS) {
        client->time.ahead_ms = hello.time_ms - hello.clock_ms;
    }
    return CONCLAVE_OK;
}

void client_pin_cluster(struct conclave_client *client, const uint8_t id[CONCLAVE_CLUSTER_ID_BYTES])
{
    ASSERT(client != NULL && !client->cluster_known && id != NULL);
    memcpy(client->cluster.id, id, sizeof client->cluster.id);
    client->cluster_known = true;
    client->cluster_unconfirmed = true;
}

enum conclave_code client_confirm_cluster(struct conclave_client *client, uint64_t deadline_ms)
{
    ASSERT(client != NULL);
    return client->cluster_unconfirmed ? ask_hello(client, deadline_ms) : CONCLAVE_OK;
}

enum conclave_code client_need_time(struct conclave_client *client, uint64_t deadline_ms)
{
    ASSERT(client != NULL);
    return client->cluster_known && client_time_fresh(&client->time, client->clock)
               ? CONCLAVE_OK
               : ask_hello(client, deadline_ms);
}

enum conclave_code conclave_cluster_id(struct conclave_client *client,
                                       uint8_t cluster_id[CONCLAVE_CLUSTER_ID_BYTES])
{
    ASSERT(client != NULL && cluster_id != NULL);
    client_clear_failure(client);
    if (!client->cluster_known || client->cluster_unconfirmed) {
        TRY(ask_hello(client, client_now_ms() + client->timeout_ms));
    }
    memcpy(cluster_id, client->cluster.id, CONCLAVE_CLUSTER_ID_BYTES);
    return CONCLAVE_OK;
}

void conclave_time(const struct conclave_client *client, struct conclave_time *time)
{
    ASSERT(client != NULL && time != NULL);
    const struct client_time none = {.told = false};
    bool known = client->time.told && client_time_fresh(&client->time, client->clock);
    const struct client_time *told = known ? &client->time : &none;
    *time = (struct conclave_time){.known = known,
                                   .now_ms = client_time_now(told, client->clock),
                                   .offset_ms = client_time_offset(told, client->clock)};
}
