/* Binds a client to one cluster. It is not part of the public interface. */
#ifndef CLIENT_LIBRARY_PIN_H
#define CLIENT_LIBRARY_PIN_H

#include <conclave/client.h>

/* Makes a new client sign only for the cluster `id`. Its first query, watch or command asks
 * `hello`, and fails with WRONG_CLUSTER if another cluster answers. */
void client_pin_cluster(struct conclave_client *client,
                        const uint8_t id[CONCLAVE_CLUSTER_ID_BYTES]);

/* Returns the id with which another cluster has answered `hello`, or NULL if none has. */
const uint8_t *client_other_cluster(const struct conclave_client *client);

#endif
