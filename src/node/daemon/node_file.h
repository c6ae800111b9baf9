/* Stores what a node must know about itself if its log is lost: the file `seat` in the data
 * directory, with a copy (mirrored_file.h). It is written at each start, before the node contacts
 * others, and when the nodes of the cluster change.
 *
 *   conclave-seat-v1
 *   log whole
 *     or: log lost
 *     or: log free <leader's id> <term> <index> <seconds since 1970>
 *   disk <disk id, hex> <generation> <start numbers, hex>
 *   # lost <token, hex>                     (only if the log is lost and its disk had a token)
 *   <the lines of a join ticket, common/auth/join.h>
 *   sha256 <of all lines before, hex>
 *
 * The ticket has the token of this disk or, while the log is lost, the token of the next disk. The
 * line "# lost" then has the token of the lost disk. Older releases skip that line as a comment of
 * the ticket, so they can still read the file and see that the log is lost. A copy of this file is
 * no more dangerous than a copy of the whole disk. The other nodes detect both, because each start
 * is counted (common/net/disk.h).
 */
#ifndef DAEMON_NODE_FILE_H
#define DAEMON_NODE_FILE_H

#include "common/auth/join.h"
#include "node/daemon/settings.h"
#include "common/net/disk.h"

enum node_file_log {
    NODE_FILE_LOG_WHOLE, /* usable, as far as is known */
    NODE_FILE_LOG_LOST,  /* damaged beyond repair (node/consensus/membership/lost_log.h) */
    NODE_FILE_LOG_FREE   /* the node was removed from the configuration: a new log may be made */
};

struct node_file {
    struct join_ticket ticket; /* cluster, this node, addresses of all nodes, token */
    struct disk_shown disk;
    enum node_file_log log;
    /* Only with NODE_FILE_LOG_LOST: the token of the lost disk. Nodes that have not accepted that
     * disk yet need it, and one of them may be the leader. */
    bool has_lost_token;
    uint8_t lost_token[JOIN_TOKEN_BYTES];
    /* Only with NODE_FILE_LOG_FREE: the arguments of replica_come_back, and when that step was
     * reached. */
    uint64_t leader_id, term, votes_after, since_s;
};

/* Errors, with `error` set: NOT_FOUND, CORRUPT (both copies), IO. */
enum conclave_code node_file_read(const char *data_dir, struct node_file *node_file,
                                  struct settings_error *error) MUST_USE;

/* Writes the file durably. Errors, with `error` set: IO, DISK_FULL, NO_MEMORY. */
enum conclave_code node_file_save(const char *data_dir, const struct node_file *node_file,
                                  struct settings_error *error) MUST_USE;

#endif
