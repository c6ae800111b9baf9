/* Follows a gateway from a pinned self-signed certificate to its successor. See gateway.h and
 * common/tls/endorsement.h. */
#include <stdio.h>

#include "client/library/client.h"
#include "client/library/gateway.h"
#include "common/base/bounded_file.h"
#include "common/base/clock.h"
#include "common/tls/endorsement.h"

#define FETCH_MS 2000u /* the address has just finished most of a handshake */

void client_listen_to_pins(struct conclave_client *client, client_pins_listener *listener,
                           const void *context)
{
    client->pins_listener = listener;
    client->pins_context = context;
}

/* Anybody may be at that address, so the request has no password, token or client certificate. */
static void fetch(struct client_route route, struct ip_filter *filter, uint64_t deadline_ms,
                  struct client_http *http)
{
    const struct client_http_server *server = &route.endpoint->gateway->server;
    const char *password_end = strrchr(server->url, '@');
    char url[CLIENT_HTTP_URL_BYTES + sizeof "https://" ENDORSEMENT_PATH];
    snprintf(url, sizeof url, "%s%s" ENDORSEMENT_PATH, password_end == NULL ? "" : "https://",
             password_end == NULL ? server->url : password_end + 1);
    const struct client_http_request request = {.url = url,
                                                .trusts_anybody = true,
                                                .filter = filter,
                                                .answer_bytes_max = ENDORSEMENT_BYTES,
                                                .timeout_ms = FETCH_MS};
    client_http_start(http, &http->request, &request);
    for (bool in_time = true; in_time && http->request.running;) {
        in_time = client_http_wait(http, route.connection->interrupt, deadline_ms);
    }
}

bool gateway_follow_pin(struct client_route route, const char *ip, uint64_t deadline_ms)
{
    struct conclave_client *client = route.client;
    struct buffer *pins = &client->trust.ca;
    if (pins->size == 0 || !endorsement_may_move(buffer_slice(pins))) {
        return false;
    }
    struct client_http http = {.multi = NULL};
    struct buffer next;
    buffer_init(&next, BOUNDED_FILE_SETTINGS_BYTES);
    struct ip_filter only = {.mode = IP_FILTER_ONLY};
    fetch(route, ip_filter_add(&only, ip) ? &only : NULL, deadline_ms, &http);
    bool follows = http.request.body.size > 0 &&
                   endorsement_follow(buffer_slice(pins), buffer_slice(&http.request.body),
                                      route.endpoint->gateway->server.host,
                                      clock_wall_ms(client->clock), &next);
    client_http_close(&http);
    if (!follows) {
        buffer_close(&next);
        return false;
    }
    if (client->pins_listener != NULL) {
        client->pins_listener(client->pins_context, buffer_slice(pins), buffer_slice(&next));
    }
    buffer_close(pins);
    *pins = next;
    client->trust.ca_version++;
    return true;
}
