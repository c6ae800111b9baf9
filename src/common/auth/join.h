/* A join ticket: the file with which a node joins an existing cluster. `conclave cluster add`
 * writes it, and `conclaved --join` reads it.
 *
 * Lines that start with # and empty lines are comments. The others, in this order:
 *   conclave-join-v1 <cluster id, 32 hex digits> <node id> <token>
 *   self <address for peers> <address for clients>
 *   node <id> <address for peers>        (one line for each existing node)
 *
 * The token is 32 random bytes, as base64url without padding. The cluster stores its SHA-256. The
 * first disk that presents the token under this node id is accepted as this node, if it also has
 * the node's certificate where TLS is used. From then on the disk is known, and the token is no
 * longer valid. A ticket with the token "-" only tells a known node the current addresses of the
 * others.
 */
#ifndef AUTH_JOIN_H
#define AUTH_JOIN_H

#include <conclave/limits.h>

#include "common/auth/auth.h"
#include "common/base/buffer.h"

#define JOIN_TOKEN_BYTES  32u
#define JOIN_TICKET_BYTES 8192u /* the largest size of a ticket file */

struct join_node {
    uint64_t node_id;
    char address[LIMIT_ADDRESS_BYTES + 1]; /* for peers */
};

struct join_ticket {
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    uint64_t node_id;
    bool has_token;
    uint8_t token[JOIN_TOKEN_BYTES];
    char peer_address[LIMIT_ADDRESS_BYTES + 1];
    char client_address[LIMIT_ADDRESS_BYTES + 1];
    unsigned node_count;
    struct join_node nodes[LIMIT_NODES];
};

/* Appends the ticket as text. */
void join_ticket_write(struct buffer *buffer, const struct join_ticket *ticket);

/* Parses a ticket. Does not check the form of addresses. Returns BAD_REQUEST with the number of the
 * wrong line in `*line`, or 0 if something is missing. */
enum conclave_code join_ticket_parse(struct slice text, struct join_ticket *ticket, unsigned *line)
    MUST_USE;

/* Adds the nodes of `other` that `ticket` lacks. A ticket has space for LIMIT_NODES - 1 nodes. If
 * the two lists do not fit together, each gets half of the space, because either may be outdated.
 * Dropping nodes is harmless as long as one listed node is reachable, because it reports the
 * others. */
void join_ticket_add_nodes(struct join_ticket *ticket, const struct join_ticket *other);

/* Computes the hash of a token, which the cluster stores. */
void join_token_hash(struct slice token, uint8_t hash[AUTH_SHA256_BYTES]);

#endif
