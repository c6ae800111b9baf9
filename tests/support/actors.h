/* Members of test clusters: keys made from a seed, and the commands that they sign. Written from
 * docs/reference/PROTOCOL.md.
 */
#ifndef TESTS_SUPPORT_ACTORS_H
#define TESTS_SUPPORT_ACTORS_H

#include <conclave/limits.h>

#include "common/auth/auth.h"
#include "common/auth/genesis.h"
#include "common/base/buffer.h"

struct actor {
    char id[LIMIT_ID_BYTES + 1];
    struct auth_key key;
    uint64_t nonces;  /* nonces used so far */
    uint8_t epoch[6]; /* last bytes of each nonce: PROTOCOL.md, "Log time" */
};

/* Makes an actor. The same id gets the same key in every run. */
void actor_init(struct actor *actor, const char *id);

/* Each of these functions replaces the content of `command` (initialised by the caller) with a
 * signed command that has the actor's next nonce. They abort when memory runs out. */

/* Makes a node's key, the same in every run. */
void actor_node_key(struct auth_key *key, uint64_t node_id);

/* Writes a genesis with the actor as chair, nodes 1 to node_count, the peer addresses
 * "127.0.0.1:7100 + id", and the keys of actor_node_key. */
void actor_genesis(struct actor *actor, struct buffer *command, unsigned node_count,
                   uint64_t created_ms);

/* Writes the same genesis for a cluster that begins with state machine version `rules`. 0 leaves
 * the field out. */
void actor_genesis_of(struct actor *actor, struct buffer *command, unsigned node_count,
                      uint64_t created_ms, unsigned rules);

/* Writes a cluster.upgrade to state machine version `rules`. */
void actor_upgrade(struct actor *actor, struct buffer *command, const uint8_t cluster_id[16],
                   uint64_t not_after_ms, uint64_t rules);

/* Writes a cluster.restore with the actor as chair and the nodes of actor_genesis. `former`
 * describes the cluster that is restored. */
void actor_restore(struct actor *actor, struct buffer *command, unsigned node_count,
                   uint64_t created_ms, const struct genesis_former *former);

/* Writes a command of any other kind. `body` is packed. */
void actor_command(struct actor *actor, struct buffer *command, const uint8_t cluster_id[16],
                   uint64_t not_after_ms, const char *kind, struct slice body);

/* Writes a member.admit of `member` as a general member of weight 1. */
void actor_admit(struct actor *actor, struct buffer *command, const uint8_t cluster_id[16],
                 uint64_t not_after_ms, const struct actor *member);

/* Writes a poll.open with one yes/no question "q" under `policy`, open to all members. */
void actor_open(struct actor *actor, struct buffer *command, const uint8_t cluster_id[16],
                uint64_t not_after_ms, const char *poll, const char *policy, uint64_t open_for_ms);

/* Writes a ballot.cast of "yes", "no" or "abstain" on the question "q". */
void actor_vote(struct actor *actor, struct buffer *command, const uint8_t cluster_id[16],
                uint64_t not_after_ms, const char *poll, const char *answer);

#endif
