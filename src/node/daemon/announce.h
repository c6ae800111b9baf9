/* Keeps the node's record in the replicated state equal to its settings: the advertised addresses,
 * the keys of its host's reader and trustee, and whether its certificate has its own key.
 *
 * The happy path is: a linearizable read has succeeded, so the local state is current -> the record
 * differs from the settings -> the node signs node.announce with its own key, and submits it like a
 * client's command -> the leader puts a new address into Raft's configuration. The failure modes
 * are: no leader, a refusal, or an unknown outcome. After each the node compares again, with
 * increasing delays. */
#ifndef DAEMON_ANNOUNCE_H
#define DAEMON_ANNOUNCE_H

#include <conclave/codes.h>

#include "common/base/slice.h"

struct node;

struct announce {
    bool submitted;       /* a command is in progress */
    uint64_t read_ms;     /* time of the read after which the state was last compared */
    uint64_t next_ms;     /* monotonic time before which no command is submitted */
    uint64_t delay_ms;    /* the delay after the last command; 0: the record was up to date */
    const char *obstacle; /* the logged reason why nothing can be announced, or NULL */
    uint8_t noted[32];    /* SHA-256 of the list last given to start_note_save_nodes */
};

/* The token of the node's own command. The RPC server counts its tokens up from 1. */
#define ANNOUNCE_TOKEN (UINT64_MAX - 1)

/* Submits node.announce if that is needed and due. Call it in each iteration of the event loop. */
void announce_update(struct node *node);

/* Receives the result of the command. */
void announce_decided(struct node *node, enum conclave_code code, struct slice reply);

#endif
