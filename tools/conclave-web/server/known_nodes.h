/* The client addresses of the cluster's present nodes, for a gateway with `follow_nodes`. The
 * feed's thread reads them from the cluster, and every thread adds them to its client. So the
 * gateway goes on when all nodes in its settings have been replaced, or are down.
 *
 * The node whose reader key the gateway has comes last. A host's settings begin with that node's
 * loopback address, so a client would otherwise wait for it twice in a row if it hangs. */
#ifndef WEB_KNOWN_NODES_H
#define WEB_KNOWN_NODES_H

#include <conclave/client.h>
#include <conclave/limits.h>
#include <limits.h>
#include <pthread.h>

#include "client/library/address.h"

struct known_nodes {
    const struct conclave_key *key;
    bool follows;          /* false: the list stays empty */
    uint64_t read_ms;      /* monotonic time of the last reading; only the reading thread uses it */
    char path[PATH_MAX];   /* of the stored list; "": none */
    const char *endpoints; /* the setting, which is stored with the list */
    pthread_mutex_t lock;  /* protects the rest */
    size_t count;
    struct client_address addresses[LIMIT_NODES];
};

/* `key` is the gateway's, and must outlive `nodes`. */
void known_nodes_open(struct known_nodes *nodes, bool follows, const struct conclave_key *key);
void known_nodes_close(struct known_nodes *nodes);

/* Loads the list from nodes.json in `directory`, and stores later changes there. The first host's
 * settings name only its own node, so its gateway needs this to start while that node is down. Does
 * nothing for "". Ignores a list that was stored under other `endpoints`, because it may belong to
 * another cluster. Borrows `endpoints`. Call it before other threads use `nodes`. */
void known_nodes_keep_in(struct known_nodes *nodes, const char *directory, const char *endpoints);

/* Reads the list from the cluster, unless that was done in the last second. After a failure, the
 * old list stays. Only one thread may call this. */
void known_nodes_read(struct known_nodes *nodes, struct conclave_client *client);

/* Makes the known nodes further endpoints of the calling thread's client. */
void known_nodes_give(struct known_nodes *nodes, struct conclave_client *client);

/* Copies the addresses, and returns their number. */
size_t known_nodes_copy(struct known_nodes *nodes, struct client_address addresses[LIMIT_NODES]);

#endif
