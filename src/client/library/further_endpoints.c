/* See further_endpoints.h. */
#include "client/library/further_endpoints.h"

#include <string.h>

#include "client/library/client.h"

static bool is_among_first(const struct conclave_client *client, size_t count, const char *text)
{
    for (size_t i = 0; i < count; i++) {
        if (strcmp(client->endpoints[i].address.text, text) == 0) {
            return true;
        }
    }
    return false;
}

static void put_endpoint(struct conclave_client *client, size_t place,
                         const struct client_address *address)
{
    struct client_endpoint *endpoint = &client->endpoints[place];
    if (place < client->endpoint_count) {
        if (strcmp(endpoint->address.text, address->text) == 0) {
            return;
        }
        client_connection_close(&endpoint->connection);
    }
    *endpoint = (struct client_endpoint){.address = *address, .transport = &client_node_transport};
    client_connection_init(&endpoint->connection);
    endpoint->connection.interrupt = client->interrupt.fd;
}

void client_set_further_endpoints(struct conclave_client *client,
                                  const struct client_address *addresses, size_t count)
{
    ASSERT(client != NULL && client->given_endpoint_count > 0);
    size_t used = client->given_endpoint_count;
    for (size_t i = 0; i < count && used < LIMIT_ENDPOINTS; i++) {
        if (!is_among_first(client, used, addresses[i].text)) {
            put_endpoint(client, used++, &addresses[i]);
        }
    }
    for (size_t i = used; i < client->endpoint_count; i++) {
        client_connection_close(&client->endpoints[i].connection);
    }
    client->endpoint_count = used;
    client->current %= used;
    client->watch_endpoint %= used;
}
