/* Linearizable reads without log entries: ReadIndex (Ongaro, "Consensus: Bridging Theory and
 * Practice", section 6.4). The Raft library does not have it.
 *
 * The leader records its commit index, then asks the voters whether they are still in its term.
 * When a majority is (including itself), every read that arrived before the round may be served as
 * soon as the state has applied that index. There is one round at a time, and it serves all waiting
 * reads. It begins at the end of an iteration of the host's event loop, with all reads of that
 * iteration. At first the leader asks only as many voters as a majority needs, beginning with those
 * that answered the last round.
 *
 * A follower asks the leader for the index, with one request at a time for all its reads.
 *
 * The failure modes are:
 * - A message is lost, or a voter is down: all voters are asked after 5 ms, and again after each
 *   heartbeat interval.
 * - The leader is lost: the reads wait for the next one.
 * - There is no leader until the deadline: the read fails.
 */
#ifndef CONSENSUS_READ_H
#define CONSENSUS_READ_H

#include "node/consensus/raft/message.h"
#include "node/consensus/replica.h"

struct read_request {
    struct read_request *next;
    uint64_t node_id; /* the peer that has requested the read; 0: this node's host */
    uint64_t token;   /* the host's token, or the number that the peer gave its request */
    uint64_t deadline_ms;
    uint64_t index; /* the read may be served once this entry is applied */
};

struct read_list {
    struct read_request *first;
    struct read_request *last;
};

struct reads {
    struct read_list waiting; /* reads that wait for the next round or request */
    struct read_list asked;   /* reads in the present round or request */
    struct read_list indexed; /* reads that wait until their `index` is applied */
    size_t local_count;
    size_t remote_count;
    uint64_t deadline_ms; /* at or before the earliest deadline; UINT64_MAX: none */

    bool iteration_ends; /* the event loop's iteration ends, so a round or request may begin */
    bool active;         /* a round or request is in progress */
    bool commit_wanted;  /* ask the leader for its commit index even if no read waits */
    uint64_t number;
    uint64_t again_ms; /* when the present round or request is repeated */
    /* The present round: */
    uint64_t term;
    uint64_t index;
    uint64_t voted[LIMIT_NODES]; /* nodes that have answered */
    unsigned voted_count;
    uint64_t quick[LIMIT_NODES]; /* nodes that answered the previous round */
    unsigned quick_count;
};

void read_init(struct reads *reads, uint64_t number_first);
void read_close(struct reads *reads);

/* Adds a read of this node's host. Returns NO_MEMORY. */
enum conclave_code read_enter(struct replica *replica, uint64_t token, uint64_t deadline_ms)
    MUST_USE;

/* Makes a follower ask the leader for its commit index, as a read does. */
void read_want_commit(struct replica *replica);

/* Starts a round or a request if possible, or repeats the present one. Does not serve reads. */
void read_run(struct replica *replica);

/* Ends a round that has a majority, serves the reads whose index is applied, and ends the expired
 * ones. */
void read_serve(struct replica *replica);

/* End the reads whose deadlines have passed, or all reads. */
void read_expire(struct replica *replica);
void read_give_up(struct replica *replica);

/* Starts again after a change of leader. Drops the requests of peers, because they repeat them. */
void read_reset(struct replica *replica);

/* Returns when read_run or read_serve must run next. */
uint64_t read_deadline_ms(const struct replica *replica);

/* Handle the messages of other nodes. */
void read_ping(struct replica *replica, uint64_t node_id, const struct message_read_round *ping);
void read_pong(struct replica *replica, uint64_t node_id, const struct message_read_round *pong);
void read_ask(struct replica *replica, uint64_t node_id, const struct message_read_ask *ask);
void read_answer(struct replica *replica, uint64_t node_id, const struct message_read_ask *answer);

#endif
