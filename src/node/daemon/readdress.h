/* New addresses of nodes that can no longer find each other.
 *
 * The log has the address of each node. If all nodes have moved at once, there is no leader that
 * could change it. `conclaved readdress` writes the new addresses beside the log of a stopped node,
 * each with the old address that it replaces. After the next start the node connects to the new
 * addresses while the log still has the old ones.
 *
 * If the log has a third address for the node (node.update), that one is tried first. But it may be
 * outdated too, from an entry that this node had not read before it was stopped. So the new address
 * is tried as well, until it appears in the log. An address that an accepted node announces is
 * stored in the same way. Otherwise two nodes that move one after the other could lose each other.
 *
 * Safety does not depend on addresses, because each handshake checks the certificate, the cluster's
 * id and the disk's id.
 *
 *   conclave-addresses-v1
 *   <node id> <address in the log, or -> <new address for peers> <new address for clients>
 *   ...
 *   sha256 <of all lines before, hex>
 */
#ifndef DAEMON_READDRESS_H
#define DAEMON_READDRESS_H

#include "common/net/peers.h"

struct settings_error;

struct new_address {
    uint64_t node_id;
    /* the address in the log that `peer` replaces; "-": none, or the log has changed since */
    char old[LIMIT_ADDRESS_BYTES + 1];
    char peer[LIMIT_ADDRESS_BYTES + 1];
    char client[LIMIT_ADDRESS_BYTES + 1]; /* only needed for the node itself; "-": unknown */
};

struct new_addresses {
    unsigned count;
    struct new_address nodes[LIMIT_NODES];
};

/* Reads the file. Without a file there are no addresses. Errors, with `error` set: CORRUPT, IO. */
enum conclave_code new_addresses_read(const char *data_dir, struct new_addresses *addresses,
                                      struct settings_error *error) MUST_USE;

/* Writes the file durably. Errors, with `error` set: IO, DISK_FULL, NO_MEMORY. */
enum conclave_code new_addresses_save(const char *data_dir, const struct new_addresses *addresses,
                                      struct settings_error *error) MUST_USE;

/* Returns the new address of a node, or NULL if the address in the log is used. */
const struct new_address *new_addresses_find(const struct new_addresses *addresses,
                                             uint64_t node_id);

/* Replaces the old addresses of `nodes`. Where the log has changed since, adds the new address as
 * an alternative. */
void new_addresses_apply(const struct new_addresses *addresses, struct peers_node *nodes,
                         unsigned count);

/* Records the address that a node has announced. Returns true if that changed something, which must
 * then be saved. */
bool new_addresses_learn(struct new_addresses *addresses, uint64_t node_id, const char *address);

/* Compares the stored addresses of other nodes with those in the log (`nodes`). Forgets a new
 * address once the log has it. If the log has a third address, neither old nor new, that one is
 * tried first from now on. Returns true if something changed, which must then be saved. */
bool new_addresses_settle(struct new_addresses *addresses, uint64_t self,
                          const struct peers_node *nodes, unsigned count);

/* Runs `conclaved readdress` with the arguments after `readdress`. Returns the exit status: 0; 1
 * for a disk that failed or is full; 2 for wrong usage, or a data directory that is missing or in
 * use. */
int readdress_run(int argc, char **argv) MUST_USE;

#endif
