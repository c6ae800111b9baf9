/* Counters of a replica, for the metrics endpoint. Times are in microseconds. */
#ifndef CONSENSUS_REPLICA_METRICS_H
#define CONSENSUS_REPLICA_METRICS_H

#include "common/base/metric.h"

struct replica_metrics {
    struct metric_counter candidacies;    /* elections started by this node */
    struct metric_counter elections_won;  /* elections won by this node */
    struct metric_counter leader_changes; /* times that a leader became known */
    struct metric_counter leader_losses;  /* times that the leader was lost */
    /* commands that the state machine has decided, whichever node received them */
    struct metric_counter commands_applied;
    /* Signature checks, by when they were made: on receipt from a client, before the entry is
     * applied, or while it is applied. */
    struct metric_counter checks_received, checks_ahead, checks_applying;
    struct metric_histogram batch_commands; /* leader: commands in each proposed entry */
    /* leader: time from the proposal of an entry until a majority has stored it */
    struct metric_histogram replicate_us;
    struct metric_histogram apply_us; /* duration of each transaction of the state machine */
};

#endif
