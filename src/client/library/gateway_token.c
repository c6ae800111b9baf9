/* Proves the client's identity to a gateway with a bearer token: docs/reference/HTTP.md, "Reading
 * as a member". */
#include <sodium.h>
#include <string.h>

#include "client/library/client.h"
#include "client/library/gateway.h"
#include "common/auth/statement.h"
#include "common/base/clock.h"

/* A gateway accepts 15 minutes. The margins allow for clocks that differ by five minutes. */
#define VALID_MS (600u * 1000u)
#define RENEW_MS (300u * 1000u)

/* A gateway that reports a later clock could collect tokens for the time after its removal. */
#define AHEAD_MAX_MS (24u * 3600u * 1000u)

#define TOKEN_BINARY_BYTES (GATEWAY_TOKEN_BYTES / 4 * 3 - 3)

/* Signs a token. Keeps the old one if there is no memory. */
static enum conclave_code sign_token(const struct conclave_client *client,
                                     struct client_gateway *gateway)
{
    uint64_t now_ms = client_time_now(&gateway->clock, client->clock);
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    struct buffer token;
    buffer_init(&token, TOKEN_BINARY_BYTES);
    statement_web(&token, gateway->cluster_id, now_ms + VALID_MS, slice_of_text(client->member));
    if (token.status == CONCLAVE_OK) {
        client_sign_statement(client, buffer_slice(&token), signature);
        buffer_append(&token, signature, sizeof signature);
    }
    enum conclave_code rv = token.status;
    if (rv == CONCLAVE_OK) {
        (void)sodium_bin2base64(gateway->token, sizeof gateway->token, token.data, token.size,
                                sodium_base64_VARIANT_URLSAFE_NO_PADDING);
        gateway->token_renew_ms = now_ms + RENEW_MS;
    }
    buffer_close(&token);
    return rv;
}

const char *gateway_token(struct client_route route)
{
    struct client_gateway *gateway = route.endpoint->gateway;
    if (gateway->token[0] != '\0' &&
        client_time_now(&gateway->clock, route.client->clock) >= gateway->token_renew_ms) {
        (void)sign_token(route.client, gateway); /* the old one is still valid for a while */
    }
    return gateway->token;
}

enum conclave_code gateway_prove(struct client_route route, uint64_t deadline_ms,
                                 struct client_rpc_outcome *outcome)
{
    struct client_gateway *gateway = route.endpoint->gateway;
    struct client_hello hello;
    gateway->token[0] = '\0';
    if (gateway_exchange(route, "hello", client_no_params, false, deadline_ms, outcome) !=
            CONCLAVE_OK ||
        client_check_hello(route, &hello, outcome) != CONCLAVE_OK) {
        return outcome->code;
    }
    if (hello.clock_ms > clock_wall_ms(route.client->clock) + AHEAD_MAX_MS) {
        *outcome = (struct client_rpc_outcome){.lasting = CONCLAVE_CONFIG};
        return client_rpc_fail(outcome, CONCLAVE_UNREACHABLE,
                               "the cluster's clock is more than a day ahead of this machine's, so "
                               "no token is signed: check both clocks");
    }
    memcpy(gateway->cluster_id, hello.cluster.data, sizeof gateway->cluster_id);
    client_time_update(&gateway->clock, route.client->clock, hello.clock_ms,
                       outcome->round_trip_ms);
    enum conclave_code rv = sign_token(route.client, gateway);
    if (rv != CONCLAVE_OK) {
        outcome->answered = false;
        return client_rpc_fail(outcome, rv, conclave_code_text(rv));
    }
    /* The gateway verifies a token even if the method needs none. */
    rv = gateway_exchange(route, "hello", client_no_params, true, deadline_ms, outcome);
    if (rv != CONCLAVE_OK) {
        gateway->token[0] = '\0';
    }
    /* A gateway notices a step of the cluster's clock some seconds late, so try again. */
    if (rv == CONCLAVE_PROOF_NEEDED && (strcmp(outcome->message, STATEMENT_WEB_EXPIRED) == 0 ||
                                        strcmp(outcome->message, STATEMENT_WEB_TOO_LONG) == 0)) {
        outcome->answered = false;
        return client_rpc_fail(outcome, CONCLAVE_UNREACHABLE,
                               "the gateway and its nodes disagree about the time");
    }
    if (rv == CONCLAVE_PROOF_NEEDED) {
        outcome->code = CONCLAVE_BAD_SIGNATURE; /* as a node refuses a proof */
    }
    return outcome->code;
}
