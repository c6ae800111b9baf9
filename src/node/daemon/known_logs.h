/* Stores the last known position in the log of each other node
 * (node/consensus/membership/known_progress.h). A small file is written on a libuv worker thread,
 * when a connection to a node is lost and at intervals. If positions are missing, this node may
 * fail to notice that a peer's disk was restored from a snapshot. It never refuses a peer wrongly
 * because of that.
 *
 *   conclave-logs-v1
 *   <node id> <disk id, hex> <term> <index>
 *   ...
 *   sha256 <of all lines before, hex>
 */
#ifndef DAEMON_KNOWN_LOGS_H
#define DAEMON_KNOWN_LOGS_H

#include <uv.h>

#include "common/net/peers.h"

struct known_logs;

/* Errors: NO_MEMORY. */
enum conclave_code known_logs_open(uv_loop_t *loop, const char *path, struct known_logs **known)
    MUST_USE;

/* Adds the positions in the file to `disks`. Logs a warning if the file cannot be read. */
void known_logs_read(const struct known_logs *known, struct peers_disk *disks, unsigned count);

/* Starts to write the file. Returns false if a write is in progress; try again later. */
bool known_logs_save(struct known_logs *known, const struct peers_disk *disks, unsigned count)
    MUST_USE;

/* Frees `known`. The event loop must have ended, and no write may be in progress. */
void known_logs_close(struct known_logs *known);

#endif
