/* Stores which disk each other node had when it was last accepted (common/net/disk.h). The small
 * file is replaced as a whole and synced, on a libuv worker thread.
 *
 *   conclave-peers-v1
 *   <node id> <disk id, hex> <generation> <start number, hex>
 *   ...
 *   sha256 <of all lines before, hex>
 */
#ifndef DAEMON_KNOWN_DISKS_H
#define DAEMON_KNOWN_DISKS_H

#include <uv.h>

#include "node/daemon/settings.h"
#include "common/net/peers.h"

#define KNOWN_DISKS_MAX LIMIT_NODE_IDS

struct known_disks;

/* Reads the file if it exists. `done` is called on the event loop for each disk given to
 * known_disks_add. Errors: CORRUPT (`error` says what to do), IO, NO_MEMORY. */
enum conclave_code known_disks_open(uv_loop_t *loop, const char *path,
                                    void (*done)(void *context, uint64_t node_id,
                                                 enum conclave_code code),
                                    void *context, struct known_disks **known,
                                    struct settings_error *error) MUST_USE;

const struct peers_disk *known_disks_list(const struct known_disks *known, unsigned *count);

/* Stores a disk durably. Disks of several nodes may be in progress at once. `done` gets OK, IO,
 * DISK_FULL or LIMIT_REACHED. After an error the previous disk stays known. */
void known_disks_add(struct known_disks *known, const struct peers_disk *disk);

/* Frees `known`. The event loop must have ended, and no write may be in progress. */
void known_disks_close(struct known_disks *known);

#endif
