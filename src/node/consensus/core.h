/* Internals of the replica, shared by its parts. Only files of this folder include it.
 *
 * Every public function of replica.h that handles an event ends in settle (replica.c), which does
 * the work that the event has caused, and asserts the invariants (invariants.h). No part calls
 * another one back from within a raft_step.
 *
 * "The core" is libraft without its I/O: raft_step takes an event, and returns what to write and
 * send.
 */
#ifndef CONSENSUS_CORE_H
#define CONSENSUS_CORE_H

#include <raft.h>

#include "common/base/numbers.h"
#include "node/consensus/catchup/catchup.h"
#include "node/consensus/catchup/repair.h"
#include "node/consensus/checkpoint/checkpoint.h"
#include "node/consensus/checkpoint/signer_set.h"
#include "node/consensus/disk_space.h"
#include "node/consensus/halt/halt.h"
#include "node/consensus/invariants.h"
#include "node/consensus/membership/contact.h"
#include "node/consensus/membership/lost_log.h"
#include "node/consensus/membership/members.h"
#include "node/consensus/membership/reconciler.h"
#include "node/consensus/membership/replacement.h"
#include "node/consensus/phase.h"
#include "node/consensus/propose/clocks.h"
#include "node/consensus/propose/consent.h"
#include "node/consensus/propose/gateway_watch.h"
#include "node/consensus/propose/pending.h"
#include "node/consensus/propose/pulses.h"
#include "node/consensus/raft/cache.h"
#include "node/consensus/raft/configuration.h"
#include "node/consensus/raft/election.h"
#include "node/consensus/raft/message.h"
#include "node/consensus/raft/writer.h"
#include "node/consensus/read/read.h"
#include "node/consensus/replica.h"
#include "node/consensus/replica_metrics.h"
#include "node/consensus/signature/signatures.h"
#include "node/consensus/state.h"
#include "governance/machine.h"
#include "proof/tlog/tree.h"

/* Records which attempts of a peer to forward a command have arrived, as a sliding window over the
 * attempts' numbers (RFC 4303, section 3.4.3). So an attempt that was answered with `busy` is never
 * accepted if it arrives again. */
struct forward_window {
    uint64_t node_id; /* 0: free */
    uint64_t incarnation;
    uint64_t highest;
    uint64_t seen; /* bit i: attempt highest - i has arrived */
};

#define CORE_PROPOSED_ENTRIES (2u * LIMIT_UNCOMMITTED_ENTRIES)

/* When an entry was proposed, to measure how long its replication to a majority takes. */
struct proposed_entry {
    uint64_t index, proposed_us;
};

/* The latest state machine version that a node supports (upgrade.c). */
struct node_runs {
    uint64_t node_id; /* 0: free */
    uint32_t version;
};

struct replica {
    struct replica_config config;
    struct raft raft;
    uint8_t cluster_id[16];
    /* index of the cluster.restore command that founded the cluster; 0: genesis founded it */
    uint64_t founded_index;
    enum replica_phase phase;
    struct invariants invariants;
    bool work_pending; /* there is work that can start at once, so the next tick is due */
    uint64_t now_ms;   /* monotonic time of the event being handled; never decreases */

    /* --- Timer (driver.c) --- */
    uint64_t timer_ms;     /* when RAFT_TIMEOUT is due */
    uint64_t timed_out_ms; /* when RAFT_TIMEOUT was last given to the core; 0: never */
    /* this node was delayed at the last timeout, so the election timer was restarted */
    bool restarted_late;

    struct election election;
    struct disk_space disk_space;
    struct repair repair;
    /* the last entry that a query could not read because its archive file is missing */
    uint64_t archived_index;
    struct lost_log_report lost_logs[LIMIT_NODES]; /* reports of lost logs (lost_log.c) */
    /* after a lost log: the node does not vote until its log has this entry */
    uint64_t votes_after;
    struct catchup catchup;

    /* --- The leader, as known to this node (replica.c) --- */
    uint64_t leader_id;
    uint64_t leader_term;
    uint64_t leader_announced_term; /* term of the last leader.changed event */

    uint64_t commit_index;      /* the highest commit index seen so far (M7, mitigation.h) */
    uint64_t core_commit_index; /* the commit index that the core last reported */
    uint64_t ready_index;       /* leader: serves requests once this entry is committed */
    uint64_t term_index; /* leader: index of its term's first entry, even if not written yet */
    struct cache cache;
    struct writer writer;

    /* --- The state machine (apply.c) --- */
    struct state state;
    struct merkle_tree tree; /* Merkle tree over the applied entries */
    struct tree_append tree_append;
    /* follower: when to apply the committed entries that it has collected; 0: there are none */
    uint64_t collect_ms;
    struct machine_times times; /* log time of the last entry */
    uint32_t state_version;     /* version in force (common/base/state_version.h) */
    uint64_t next_due_ms;       /* log time of the next poll deadline or timer; UINT64_MAX: none */

    struct halt halt;

    struct pending pending;
    uint64_t incarnation; /* random number of this process, sent with forwarded commands */
    uint64_t attempts;    /* number of attempts to forward a command so far */
    struct forward_window windows[2 * LIMIT_NODES];

    struct signatures signatures;

    struct reads reads;
    struct checkpoints checkpoints;
    struct signing signing;

    struct clocks clocks;
    struct pulses pulses;
    struct gateway_watch gateway_watch;

    /* --- Batches of this node as leader (batch.c) --- */
    uint64_t stamp_ms;       /* timestamp of the last batch that this node proposed in this term */
    uint64_t due_index;      /* log index of the last batch that can end or move deadlines */
    uint64_t internal_index; /* log index of the last batch with an internal command */
    /* ring of the log indexes of the last batches that take long to apply (work.h) */
    uint64_t long_indexes[WORK_LONG_ENTRIES];
    uint32_t long_count;            /* number of such batches in this leadership */
    struct buffer internal_command; /* waits for the next batch; empty: none */
    /* no batch closes polls or runs timers before this time (monotonic) */
    uint64_t due_retry_ms;
    struct buffer batch;       /* scratch */
    struct slice *batch_items; /* scratch, LIMIT_BATCH_COMMANDS items */

    uint64_t progress_ms; /* when this node next sends its log position (known_progress.c) */
    struct contact contacts[LIMIT_NODES];
    uint64_t opened_ms; /* when this replica began to record contacts (monotonic) */
    /* the state machine version that each connected node supports */
    struct node_runs runs[LIMIT_NODES];
    struct consents consents;
    struct members members;
    struct reconciler reconciler;
    struct replacement replacement;

    struct buffer message; /* scratch: one outgoing message */
    struct buffer entries; /* scratch: its entries */

    uint64_t messages_malformed;
    uint64_t messages_dropped;
    uint64_t mitigations[MITIGATION_END];

    struct replica_metrics metrics;
    struct proposed_entry proposed[CORE_PROPOSED_ENTRIES]; /* proposals of this term, by index */
};

/* Ends the replica: enters PHASE_FAILED and reports the error to the host once. `what` describes
 * the failure. */
void replica_fail(struct replica *replica, enum conclave_code code, const char *what);

/* Returns the description to pass to replica_fail for an error in applying entries or reading the
 * state. */
const char *replica_reason(enum conclave_code code);

/* Quarantines this node, because its Merkle tree differs from the cluster's. */
void replica_quarantine(struct replica *replica);

/* Reads the clock at the beginning of an event. */
void replica_advance(struct replica *replica);

/* Returns true if the replica may do this in its present phase. Each event function asks it first,
 * and again after a call that can end the phase. */
static inline bool phase_allows(const struct replica *replica, enum phase_activity activity)
{
    return (phase_activities[replica->phase] & activity) != 0;
}

static inline bool replica_leads(const struct replica *replica)
{
    return replica->raft.state == RAFT_LEADER;
}

/* Returns the index of the last entry, also if it is not durable yet. */
static inline uint64_t replica_last_index(const struct replica *replica)
{
    /* libraft only reads through this pointer, but does not declare it const. */
    return raft_last_index((struct raft *)(uintptr_t)&replica->raft);
}

/* Returns true if this node leads and is not transferring leadership. */
static inline bool replica_can_propose(const struct replica *replica)
{
    return replica_leads(replica) && raft_transferee(&replica->raft) == 0;
}

/* Returns true if this node leads and has committed an entry of its term, or had nothing to
 * commit. */
static inline bool replica_leads_ready(const struct replica *replica)
{
    return replica_leads(replica) && replica->commit_index >= replica->ready_index;
}

/* Sends the message in `replica->message` to a node. If the message could not be built, the replica
 * fails. */
void replica_send(struct replica *replica, uint64_t node_id);

#endif
