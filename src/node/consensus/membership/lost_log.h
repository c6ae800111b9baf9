/* Lets a node whose log is lost return with an empty one, without a command by an operator.
 *
 * Such a node may have forgotten entries that it acknowledged, and votes that it gave. It takes no
 * part in the cluster any more, and repeatedly reports the loss to the others (message 19), with
 * the hash of a random token that it has generated. node/daemon/lost_log.h has the node's side. The
 * leader then does the following:
 *
 *   1. It proposes an internal command (governance/cluster/node_lost.h) that writes the hash into
 *      the state. From then on only a disk that presents the token in its handshake may replace the
 *      lost one.
 *   2. It removes the node from the Raft configuration. Once a majority has that configuration, the
 *      node is counted nowhere, so no majority depends on what it has forgotten.
 *   3. It adds the node again as a standby without a log. The node gets a vote when it has all
 *      committed entries. (Demoting it to a standby would not be enough, because the core would
 *      keep counting the entries that the node acknowledged before.)
 *   4. It tells the node (message 20) its term and the last committed entry. Only now does the node
 *      create a new log.
 *
 * The result of each step is in the replicated state or in the configuration. If the leader dies,
 * the next one continues; it may remove the node once more.
 *
 * The new disk has the same node id as the lost one, so a node that lags may confuse the two. Two
 * numbers make that harmless. First, the new log begins in the term that the leader sent. So the
 * node rejects earlier leaders, which might count it in a majority because of its lost log. Second,
 * the node neither votes nor stands for election before its log has the entry that the leader sent.
 * Otherwise it could vote for a candidate that lacks committed entries (a standby may be asked for
 * its vote, inbound.c), or act on an old configuration in which it was a voter.
 */
#ifndef CONSENSUS_LOST_LOG_H
#define CONSENSUS_LOST_LOG_H

#include "node/consensus/raft/message.h"

struct replica;
struct node_list;

/* The condition of a node's disk, for reconciler_plan. */
enum lost_log_stage {
    LOST_LOG_NONE,
    LOST_LOG_REPORTED, /* the log is lost: the node gets no vote */
    /* the log is lost, and the token is in the state: remove the node, then add it again */
    LOST_LOG_REMOVE
};

/* A node's report of its lost log. Only the leader acts on it. */
struct lost_log_report {
    uint64_t node_id; /* 0: free */
    uint8_t token_hash[MESSAGE_TOKEN_HASH_BYTES];
    uint64_t reported_ms;
    unsigned count; /* reports received while this node led */
    bool has_token; /* the replicated state has `token_hash` */
    bool removed;   /* the node has left the configuration since its report */
    bool logged;    /* the report was logged */
    /* the error was logged that the state machine version is too old for the node's return */
    bool logged_version;
    /* the term in which `count` was counted; a new term resets the count */
    uint64_t term;
};

/* Drops a node's report of a lost log, because another message from the node proves that its
 * replica is running. */
void lost_log_clear(struct replica *replica, uint64_t node_id);

/* Handles a node's report of a lost log. */
void lost_log_receive(struct replica *replica, uint64_t node_id, struct slice token_hash);

/* Returns true if the node has recently reported that its log is lost. Every node that it can reach
 * knows this. */
bool lost_log_is_reported(const struct replica *replica, uint64_t node_id);

enum lost_log_stage lost_log_stage(const struct replica *replica, uint64_t node_id);

/* Compares the reports with the state, and takes the next step for each node. Called on the
 * leader. */
void lost_log_run(struct replica *replica, const struct node_list *list);

/* Returns true if this is a new disk in place of a lost one, and its log is not yet complete enough
 * to vote. */
bool lost_log_withholds_vote(const struct replica *replica);

#endif
