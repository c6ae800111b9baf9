/* See replica_change.h. */
#include "support/replica_change.h"

#include "node/consensus/core.h"
#include "node/consensus/membership/membership.h"

enum conclave_code replica_change(struct replica *replica, uint64_t node_id, const char *address,
                                  int role)
{
    ASSERT(replica != NULL);
    replica_advance(replica);
    return phase_allows(replica, PHASE_MESSAGES)
               ? membership_change(replica, node_id, address, role)
               : CONCLAVE_NOT_LEADER;
}
