/* Changes the Raft configuration directly. In operation only the reconciler changes it, after a
 * node.* command (node/consensus/membership/reconciler.h). */
#ifndef TESTS_SUPPORT_REPLICA_CHANGE_H
#define TESTS_SUPPORT_REPLICA_CHANGE_H

#include "node/consensus/replica.h"

/* Calls membership_change as an event of its own. Returns NOT_LEADER if the replica is not
 * running. */
enum conclave_code replica_change(struct replica *replica, uint64_t node_id, const char *address,
                                  int role) MUST_USE;

#endif
