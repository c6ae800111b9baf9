/* Distributes the file descriptors of the process.
 *
 * Clients get only what is left after a reserve for the node's own needs. Otherwise a client that
 * leaks connections would stop the node, because peers, health probes and the data files need
 * descriptors too.
 */
#ifndef DAEMON_DESCRIPTORS_H
#define DAEMON_DESCRIPTORS_H

#include <stdint.h>

struct descriptors {
    uint64_t allowed;     /* descriptors that the process's soft limit allows */
    uint32_t clients;     /* connections served: at most LIMIT_CONNECTIONS */
    uint32_t turned_away; /* further connections, which are answered `busy` */
    uint32_t half_open;   /* unfinished TLS handshakes at each of the two listeners */
};

/* Distributes `allowed` descriptors. Fewer than 256 do not suffice for everything, but some clients
 * are served even then. */
void descriptors_share(uint64_t allowed, struct descriptors *shares);

/* Raises the soft limit as far as needed and as the hard limit allows, and distributes the
 * descriptors. Logs a warning if clients get fewer than LIMIT_CONNECTIONS. */
void descriptors_open(struct descriptors *shares);

#endif
