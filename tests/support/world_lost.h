/* Nodes of a virtual world that lose their logs, and the part that their processes play without a
 * replica (node/daemon/lost_log.c). Such a node reports the loss, waits until it is removed from
 * the configuration, and returns with an empty log. Fewer than half of the nodes are without a log
 * at a time. A returning node counts as one of them until it votes.
 */
#ifndef TESTS_SUPPORT_WORLD_LOST_H
#define TESTS_SUPPORT_WORLD_LOST_H

#include "support/world.h"
#include "support/world_faults.h"

enum world_lost_state {
    WORLD_WHOLE,
    WORLD_LOST_LOG,    /* and reports the loss */
    WORLD_COUNTED_OUT, /* was removed from the configuration; returns in the next world_lost_run */
    WORLD_COMING_BACK
};

struct world_lost_node {
    enum world_lost_state state;
    uint8_t token[32];
    uint8_t hash[32];
    unsigned leader_id; /* the leader that confirmed the removal, with its term and index */
    uint64_t term, index;
    /* term of a leader that had the node as a voter, and the end of its log at that time */
    uint64_t seen_term, seen_index;
};

struct world_lost {
    struct world *world;
    struct world_faults *faults;
    struct world_lost_node nodes[WORLD_NODES + 1];
    uint64_t next_ms, say_ms, token;
    uint64_t losses, returns;
};

/* Gives a stopped node that has lost its log an empty log (replica_come_back) and an empty
 * state. */
void world_come_back(struct world *world, unsigned node, const struct replica_return *come_back);

/* Starts to observe the world's messages. */
void world_lost_open(struct world_lost *lost, struct world *world, struct world_faults *faults);

/* Does the steps that are due. `more` allows new losses. Call it between steps. */
void world_lost_run(struct world_lost *lost, bool more);

/* Returns true if every node has its log and votes. */
bool world_lost_settled(const struct world_lost *lost);

#endif
