/* Notices that another cluster answers than the client's, and whether it was restored from that.
 *
 * A client that knows its cluster's id sends `hello` before the first query or watch on each
 * connection. It skips an endpoint of another cluster, so one bad host cannot lead it away. If no
 * endpoint of its own cluster answers, the call fails with WRONG_CLUSTER. A client never changes
 * its id: to go on, open a new one. This is not part of the public interface. */
#ifndef CLIENT_LIBRARY_IDENTITY_H
#define CLIENT_LIBRARY_IDENTITY_H

#include <conclave/client.h>

#include "common/auth/genesis.h"

#define CLIENT_IDENTITY_TEXT_BYTES 512u

/* What a node says about its cluster in `hello`. Nothing of it is proven. */
struct client_identity {
    uint8_t id[CONCLAVE_CLUSTER_ID_BYTES];
    bool is_replaying;     /* the node does not know the other fields yet */
    uint32_t former_count; /* 0: never restored */
    uint8_t former[GENESIS_FORMER_MAX][CONCLAVE_CLUSTER_ID_BYTES]; /* oldest first */
    /* The last restore: its log entry, the lost period, and its signer ("": not public). */
    uint64_t index, lost_from_ms, lost_until_ms;
    char by[LIMIT_ID_BYTES + 1];
};

/* Returns the client's own cluster. It is valid after conclave_cluster_id has succeeded. */
const struct client_identity *client_identity(const struct conclave_client *client);

/* Makes a client that is bound to no cluster ask each node for its id, once for each connection. */
void client_greet_any_cluster(struct conclave_client *client);

/* Returns the id, in hex, of the cluster that has answered the last query, or "" if not known. */
const char *client_answering_cluster(const struct conclave_client *client);

/* Returns the other cluster that has made the last call fail, or NULL. */
const struct client_identity *client_stranger(const struct conclave_client *client);

/* Returns whether a certificate was refused at the last attempt to reach one of the nodes. Restored
 * hosts have a new CA, so they fail in this way. */
bool client_has_distrust(const struct conclave_client *client);

/* Returns whether the last node that asked for a proof of identity did not know the client's key.
 */
bool client_key_is_refused(const struct conclave_client *client);

/* Returns whether the cluster was restored from `id`, directly or over several restores. */
bool client_identity_continues(const struct client_identity *identity, const uint8_t *id);

/* Returns the id with which the cluster's log began. Two restores of one backup share it. */
const uint8_t *client_identity_origin(const struct client_identity *identity);

/* Writes the message for a user who has expected another id. */
void client_identity_explain(const struct client_identity *identity, const uint8_t *expected,
                             char text[CLIENT_IDENTITY_TEXT_BYTES]);

/* Reads all but the id from an answer to `hello`. */
void client_identity_read(struct client_identity *identity, const msgpack_object *hello);

#endif
