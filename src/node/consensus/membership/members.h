/* Tells the host which nodes make up the cluster, so that it connects to them. */
#ifndef CONSENSUS_MEMBERS_H
#define CONSENSUS_MEMBERS_H

#include "node/consensus/replica.h"

/* The list that the host was last given. */
struct members {
    struct replica_node_role nodes[LIMIT_NODES];
    unsigned count;
    uint64_t index;       /* index of the configuration from which the list was made */
    bool applied;         /* whether the state had applied that configuration */
    uint64_t state_index; /* applied index of the state when the wanted nodes were read from it */
};

/* Gives the host the list of nodes if it has changed. */
void members_report(struct replica *replica);

#endif
