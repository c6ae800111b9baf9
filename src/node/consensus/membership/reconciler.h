/* Membership reconciler: the leader changes the Raft configuration step by step until it is the one
 * that the replicated state wants (governance/cluster/node.h).
 *
 * The happy path is: a command changes what the state wants -> the leader compares it with the
 * configuration every RECONCILER_PERIOD_MS -> reconciler_plan.h chooses the next single change ->
 * membership.c makes it, if its safety rules allow it now. If nothing is left to change, the leader
 * looks for failed voters and proposes their replacement (replacement.h).
 *
 * A step that is impossible now is tried again later. If the leader dies, the next one reads the
 * same state and continues.
 */
#ifndef CONSENSUS_RECONCILER_H
#define CONSENSUS_RECONCILER_H

#include <stdint.h>

struct replica;

struct reconciler {
    uint64_t next_ms;            /* time of the next comparison */
    unsigned wait_ms;            /* pause after the last failed leadership transfer */
    uint64_t transfer_target_id; /* target of the last transfer */
    /* requests to make a certain node leader are ignored up to this log index */
    uint64_t lead_after;
};

/* Takes the next step, if this node leads, it is time, and a step is possible. */
void reconciler_run(struct replica *replica);

#endif
