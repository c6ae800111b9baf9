/* Binds a client to one cluster, and tells how its pinned certificates change. It is not part
 * of the public interface. */
#ifndef CLIENT_LIBRARY_PIN_H
#define CLIENT_LIBRARY_PIN_H

#include <conclave/client.h>

#include "common/base/slice.h"

/* Makes a new client sign only for the cluster `id`. Its first query, watch or command asks
 * `hello`, and fails with WRONG_CLUSTER if another cluster answers. */
void client_pin_cluster(struct conclave_client *client,
                        const uint8_t id[CONCLAVE_CLUSTER_ID_BYTES]);

/* Is told that the client trusts `next` instead of `former` now, because a gateway has proven that
 * its certificate has a successor (common/tls/endorsement.h). Both are PEM. An empty `next` stands
 * for the system's CAs. Runs on the thread that uses the client. */
typedef void client_pins_listener(const void *context, struct slice former, struct slice next);

void client_listen_to_pins(struct conclave_client *client, client_pins_listener *listener,
                           const void *context);

#endif
