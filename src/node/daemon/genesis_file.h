/* Reads the genesis of a cluster, which is the signed command in the log's first command entry. It
 * comes from a file or from the log, and contains the addresses of the nodes.
 *
 * A genesis file is text. Empty lines and lines that start with # are comments. One line is
 *   conclave-genesis-v1 <base64url without padding of the signed command [envelope, signature]>
 */
#ifndef DAEMON_GENESIS_FILE_H
#define DAEMON_GENESIS_FILE_H

#include <conclave/limits.h>

#include "common/auth/auth.h"
#include "common/base/buffer.h"
#include "common/codec/reader.h"
#include "node/log/log.h"

struct genesis_file_node {
    uint64_t node_id;
    char peer_address[LIMIT_ADDRESS_BYTES + 1];
    char client_address[LIMIT_ADDRESS_BYTES + 1];
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
};

struct genesis_file {
    struct buffer command; /* the signed command; empty if read from the log */
    uint8_t cluster_id[16];
    unsigned node_count;
    struct genesis_file_node nodes[LIMIT_NODES];
    bool restores;       /* the command is a cluster.restore, so the file belongs to a backup */
    uint64_t created_ms; /* when the genesis was created, by the clock of the creating machine */
};

/* Reads a genesis file. Returns CONFIG with `error` set ("FILE:LINE: what"). After success, the
 * caller frees `genesis` by genesis_file_close. The signature is verified later, by
 * replica_bootstrap. */
struct genesis_file_error {
    char text[2048];
};
enum conclave_code genesis_file_read(const char *path, struct genesis_file *genesis,
                                     struct genesis_file_error *error) MUST_USE;

/* Reads the genesis from the log: the first one, or, if `index` is not 0, the command at `index`
 * that restored the cluster. Errors: NOT_FOUND, CORRUPT, and those of the log. */
enum conclave_code genesis_file_read_log(struct log *log, uint64_t index,
                                         struct genesis_file *genesis) MUST_USE;

/* Returns the addresses of a node, or NULL if genesis does not contain the node. */
const struct genesis_file_node *genesis_file_find(const struct genesis_file *genesis,
                                                  uint64_t node_id);

void genesis_file_close(struct genesis_file *genesis);

#endif
