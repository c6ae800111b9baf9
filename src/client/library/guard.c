/* See guard.h. retry.c decides when the check runs. */
#include "client/library/guard.h"

#include <stdio.h>

#include "client/library/client.h"

struct client_probe {
    struct conclave_client *client;
    struct client_endpoint *endpoint;
    uint64_t deadline_ms;
    bool asked;
    struct client_rpc_outcome *outcome; /* of the last query */
};

void client_guard_set(struct conclave_client *client, struct client_guard guard)
{
    ASSERT(client != NULL && client->guard.check == NULL && guard.check != NULL);
    client->guard = guard;
}

enum conclave_code client_guard_run(struct conclave_client *client)
{
    ASSERT(client != NULL && client->guard.check != NULL);
    const struct client_call call = {.guarded = true,
                                     .deadline_ms = client_now_ms() + client->timeout_ms};
    struct slice nothing;
    client_clear_failure(client);
    return client_run(client, &call, &nothing);
}

enum conclave_code client_probe_ask(struct client_probe *probe, const char *method,
                                    struct slice params, struct slice *answer)
{
    ASSERT(probe != NULL && method != NULL && answer != NULL);
    struct client_connection *connection = &probe->endpoint->connection;
    const struct client_call call = {.method = method, .params = params};
    uint64_t now_ms = client_now_ms();
    client_connection_check(connection);
    if (probe->asked && !client_connection_is_open(connection)) {
        /* Fail instead of reconnecting, because all answers of one check must come from the same
         * node. */
        *probe->outcome = (struct client_rpc_outcome){.code = CONCLAVE_UNREACHABLE,
                                                      .message = "the connection was closed"};
        return CONCLAVE_UNREACHABLE;
    }
    probe->asked = true;
    client_try(probe->client, probe->endpoint, connection, &call,
               probe->deadline_ms > now_ms ? probe->deadline_ms - now_ms : 1, probe->outcome);
    *answer = probe->outcome->result;
    return probe->outcome->code;
}

bool client_probe_may_retry(const struct client_probe *probe)
{
    ASSERT(probe != NULL);
    enum conclave_code code = probe->outcome->code;
    return code != CONCLAVE_OK &&
           (!probe->outcome->answered || code == CONCLAVE_UNKNOWN_OUTCOME ||
            code == CONCLAVE_DISK_FULL ||
            conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_UNREACHABLE));
}

bool client_probe_is_node(const struct client_probe *probe)
{
    return probe->endpoint->gateway == NULL;
}

const char *client_probe_endpoint(const struct client_probe *probe)
{
    return probe->endpoint->address.text;
}

enum conclave_code client_probe_refuse(struct client_probe *probe, const char *message)
{
    ASSERT(probe != NULL && message != NULL);
    *probe->outcome = (struct client_rpc_outcome){.code = CONCLAVE_FORK, .answered = true};
    snprintf(probe->outcome->message, sizeof probe->outcome->message, "%s", message);
    return CONCLAVE_FORK;
}

void client_guard_try(struct conclave_client *client, struct client_endpoint *endpoint,
                      uint64_t wait_ms, struct client_rpc_outcome *outcome)
{
    ASSERT(client != NULL && client->guard.check != NULL && outcome != NULL);
    struct client_probe probe = {.client = client,
                                 .endpoint = endpoint,
                                 .deadline_ms = client_now_ms() + wait_ms,
                                 .outcome = outcome};
    *outcome = (struct client_rpc_outcome){.code = CONCLAVE_OK};
    outcome->code = client->guard.check(client->guard.context, &probe);
    endpoint->connection.checked = outcome->code == CONCLAVE_OK &&
                                   client_connection_is_open(&endpoint->connection);
    endpoint->connection.checked_ms = client_now_ms();
    /* The command was not sent, so a timeout does not make its outcome unknown. */
    outcome->sent_any = false;
    if (outcome->code == CONCLAVE_UNKNOWN_OUTCOME) {
        outcome->code = CONCLAVE_NO_LEADER;
        outcome->answered = true;
    }
}
