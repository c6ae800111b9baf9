/* Upgrades of the state machine version (docs/internals/ARCHITECTURE.md, "Versions"): which
 * commands ask for one, which version each node supports, and when the leader accepts such a
 * command.
 *
 * Releases without state machine versions do not announce one, so a node that announces none
 * supports only the first version. A node that is not connected cannot be asked. So the leader
 * accepts a cluster.upgrade only when all nodes of the configuration are connected and support the
 * requested version. A node then stops at that command only if its program is later replaced by an
 * older one.
 */
#ifndef CONSENSUS_UPGRADE_H
#define CONSENSUS_UPGRADE_H

#include "common/codec/envelope.h"

struct replica;

/* Commands that need the leader's approval, because it knows facts that the state machine cannot
 * know. */
enum upgrade_approval {
    UPGRADE_APPROVAL_NONE,
    UPGRADE_APPROVAL_VERSION, /* cluster.upgrade: the versions that the nodes support */
    UPGRADE_APPROVAL_TIME     /* cluster.time: the nodes' clocks */
};

/* Returns which approval a command of this kind needs. */
enum upgrade_approval upgrade_approval(struct slice kind);

/* Records the latest state machine version that a node supports; 0: it is no longer connected. */
void upgrade_record(struct replica *replica, uint64_t node_id, uint32_t version);

/* Returns the latest state machine version that a node, or this one, supports; 0: not connected. */
uint32_t upgrade_runs(const struct replica *replica, uint64_t node_id);

/* Returns true if this node supports batch format 2, which an upgrade needs. To an older program a
 * cluster.upgrade is just a command of an unknown kind. */
bool upgrade_writes(const struct replica *replica);

/* Approves or refuses the waiting commands that need approval. Does nothing unless this node
 * leads. */
void upgrade_run(struct replica *replica);

#endif
