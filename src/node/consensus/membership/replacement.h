/* Automatic replacement of failed voters: which voter has failed, and which standby replaces it.
 * governance/cluster/replacement.h has the rules of the state machine for it.
 *
 * While a node leads, it measures how long it has had no contact with each other node. It counts
 * only its own running time, from the beginning of its leadership. So a leader that was paused
 * blames nobody, and a new leader starts to measure anew.
 *
 * The happy path is: a voter is silent for the configured time -> the leader proposes an internal
 * command that names the voter, and the standby that has been up for longest -> when the command is
 * applied, the wanted roles of both have changed -> the reconciler first demotes the failed voter,
 * then promotes the standby. In this order a majority never needs more nodes than before.
 *
 * No replacement happens if no standby is eligible, if no majority of the voters is up, while the
 * reconciler can take another step first, or while a new voter is about to get its vote. A standby
 * that fails before it gets its vote is replaced like a voter. */
#ifndef CONSENSUS_REPLACEMENT_H
#define CONSENSUS_REPLACEMENT_H

#include "node/consensus/raft/configuration.h"
#include <conclave/limits.h>

struct node_list;

/* How long a node has been unreachable, or reachable. */
struct replacement_node {
    uint64_t node_id;
    uint64_t silent_ms; /* time without any contact */
    uint64_t up_ms;     /* time with regular contact */
};

struct replacement {
    uint64_t term;      /* term of the leadership that is being measured; 0: none */
    uint64_t looked_ms; /* time of the last check */
    unsigned count;
    struct replacement_node nodes[LIMIT_NODES];
};

/* Adds the time since the last check to each node's `silent_ms` or `up_ms`. `term` is that of this
 * leadership, and a node counts as up for `within_ms` after a message. */
void replacement_count(struct replacement *replacement, uint64_t term,
                       const struct raft_configuration *configuration, uint64_t now_ms,
                       uint64_t within_ms,
                       bool (*has_contact)(void *context, uint64_t node_id, uint64_t since_ms),
                       void *context);

/* Returns the times of a node; zeros if it is not in the configuration. */
struct replacement_node replacement_of(const struct replacement *replacement, uint64_t node_id);

struct replacement_view {
    void *context;
    const struct replacement *replacement;
    /* whether a standby has all committed entries and may vote */
    bool (*has_log)(void *context, uint64_t node_id);
    bool (*is_up)(void *context, uint64_t node_id);
    uint64_t only_id; /* only this voter can be replaced now; 0: any */
};

struct replacement_step {
    uint64_t voter_id; /* 0: nothing to do */
    uint64_t standby_id;
    uint64_t silent_ms;
};

/* Chooses a failed voter and the standby that replaces it. A voter has failed after `after_ms` of
 * silence (0: never). This is a pure function. Call it when reconciler_plan has no step, or has
 * none that can be taken before `only_id` has lost its vote. */
void replacement_plan(const struct node_list *list, const struct raft_configuration *configuration,
                      uint64_t self, uint64_t after_ms, const struct replacement_view *view,
                      struct replacement_step *step);

#endif
