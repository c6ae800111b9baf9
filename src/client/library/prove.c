/* The client's identity, which each transport proves in its own way. */
#include "client/library/client.h"

void client_sign_statement(const struct conclave_client *client, struct slice text,
                           uint8_t signature[AUTH_SIGNATURE_BYTES])
{
    ASSERT(client->secret_key != NULL);
    struct auth_key key;
    memcpy(key.secret_key, client->secret_key, AUTH_SECRET_KEY_BYTES);
    auth_sign(&key, text, signature);
    auth_key_wipe(&key);
}

bool client_identify(struct conclave_client *client)
{
    ASSERT(client != NULL);
    if (client->secret_key != NULL) {
        return true;
    }
    if (client->identify == NULL || client->identify_asked) {
        return false;
    }
    client->identify_asked = true;
    struct conclave_identity identity = {.member = NULL};
    if (!client->identify(client->identify_context, &identity)) {
        return false;
    }
    ASSERT(identity.member != NULL && identity.secret_key != NULL);
    if (strlen(identity.member) >= sizeof client->member || identity.member[0] == '\0') {
        return false;
    }
    memcpy(client->member, identity.member, strlen(identity.member) + 1);
    client->secret_key = identity.secret_key;
    return true;
}

enum conclave_code conclave_prove(struct conclave_client *client)
{
    ASSERT(client != NULL);
    client_clear_failure(client);
    if (!client_identify(client)) {
        return client_fail(client, CONCLAVE_PROOF_NEEDED, NULL,
                           "the client has no key to prove its identity");
    }
    const struct client_call call = {.method = "hello", .params = client_no_params};
    uint64_t deadline_ms = client_now_ms() + client->timeout_ms;
    struct client_rpc_outcome outcome = {.code = CONCLAVE_UNREACHABLE};
    for (size_t i = 0; i < client->endpoint_count; i++) {
        struct client_endpoint *endpoint = &client->endpoints[client->current];
        uint64_t now_ms = client_now_ms();
        uint64_t left_ms = deadline_ms > now_ms ? deadline_ms - now_ms : 1;
        const struct client_route route = {client, endpoint, &endpoint->connection};
        client_try_addresses(route, &call, left_ms / (client->endpoint_count - i) + 1, &outcome);
        if (outcome.code == CONCLAVE_OK &&
            endpoint->transport->prove(route, deadline_ms, &outcome) == CONCLAVE_OK) {
            return CONCLAVE_OK;
        }
        (void)client_fail(client, outcome.code, endpoint->address.text, outcome.message);
        client->current = client_next_endpoint(client, client->current);
    }
    return outcome.code;
}
