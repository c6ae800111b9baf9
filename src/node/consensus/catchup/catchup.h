/* Catch-up: a node that is far behind fetches committed entries in chunks from another node's log,
 * preferably a follower's, in parallel with Raft's own messages.
 *
 * Why it is safe: a chunk contains only entries that the leader itself could have sent. They were
 * committed when the sender was in the chunk's term. If that term is not later than the receiver's,
 * the leader of the receiver's term has all of them (Leader Completeness: Ongaro, "Consensus:
 * Bridging Theory and Practice", section 3.6.3). So the receiver gives a chunk to its core as an
 * append of that leader. Matching of the previous entry, truncation, configurations, the commit
 * index and the acknowledgement to the leader remain Raft's own, and votes and elections do not
 * change. Only the election timer is not restarted, because a chunk is no sign of life from the
 * leader.
 *
 * The happy path of the receiver is: an append shows that more than `behind_entries` committed
 * entries are missing -> the receiver asks the leader to send no entries for a while, and repeats
 * that request -> it requests the entries after its last one from another node -> it gives the
 * chunk to the core, and requests the next one while this one is written -> when few entries are
 * missing, the leader sends the rest. The state machine applies the entries from the log at the
 * same time, so memory does not grow with the log.
 *
 * The failure modes are:
 * - A connection is lost, or a chunk is corrupt or does not fit the log: use the next source, and
 *   skip this one for a while.
 * - No answer arrives in time: use the leader for a while, because it is reachable.
 * - The source is in a later term: use another source until this node is in that term.
 * - No source can serve: accept the leader's own appends again.
 * - The receiver stops: it continues after its last stored entry when it starts again.
 * - There is no leader: request nothing until there is one. After five seconds the catch-up ends,
 *   and the next leader's first append starts it again.
 *
 * The sender serves one chunk at a time, in the order of the requests, and at most
 * `bytes_a_second`. It slows down while people vote, because a chunk takes disk, processor and
 * network time on the way to the state machine, and votes wait for that. But it always sends faster
 * than the log grows. While nothing is being committed it sends at full speed, because the cluster
 * may need the receiver for a majority. The host reads the log outside the event loop
 * (replica_host.read_log).
 */
#ifndef CONSENSUS_CATCHUP_H
#define CONSENSUS_CATCHUP_H

#include "node/consensus/raft/message.h"
#include "node/consensus/replica.h"

/* A node that is not used as a source until a deadline has passed, or until this node has reached
 * that node's term. */
struct catchup_avoided {
    uint64_t node_id; /* 0: free */
    uint64_t until_ms;
    uint64_t until_term;
};

/* A node that has requested a chunk. */
struct catchup_asking {
    uint64_t node_id;
    struct message_catchup_ask ask;
    bool early; /* the request came before the rate limit allowed the next chunk */
};

/* A node that receives no entries from this leader, because it gets them from another source. */
struct catchup_held {
    uint64_t node_id; /* 0: free */
    uint64_t until_ms;
};

/* A chunk that is being read from the log (replica_log_read_run). */
struct replica_log_read {
    bool active;
    struct log *log;
    uint64_t node_id; /* the node that requested it */
    uint64_t last_index;
    size_t bytes_max;
    struct message_catchup_chunk chunk; /* its body is in `body` */
    size_t bytes;                       /* size of the entries' data */
    enum conclave_code code;
    struct buffer entries, body;
};

struct catchup {
    /* --- Receiver --- */
    bool active;
    uint64_t target_index; /* commit index of the leader */
    uint64_t source_id;    /* the node that chunks are, or were last, requested from; 0: none yet */
    uint64_t asked_index;  /* first entry of the pending request; 0: no request is pending */
    uint64_t ask_ms;       /* time of the next request, or deadline of the pending one */
    uint64_t hold_ms;      /* when to ask the leader again to send no entries */
    uint64_t looked_ms;    /* when the catch-up last ran, to detect a pause of this node */
    uint64_t write_index;  /* entry that must be stored before the next chunk is requested */
    bool served;           /* the source has sent at least one chunk */
    uint64_t end_index;    /* last entry received by catch-up; 0: none */
    /* the leader is the source until this time, because another source did not answer */
    uint64_t leader_ms;
    /* request entries from the commit index on, because later ones may differ from the source's */
    bool from_commit;
    uint64_t quiet_ms; /* no new catch-up begins before this time */
    uint64_t begun_ms, begun_index;
    uint64_t bytes; /* bytes received in this catch-up */
    /* time, log index and `bytes` at the start of the period over which the rates are measured */
    uint64_t window_ms, window_index, window_bytes;
    uint64_t bytes_a_second, entries_a_second;
    struct catchup_avoided avoided[LIMIT_NODES];

    /* --- Sender --- */
    struct catchup_asking asking[LIMIT_NODES];
    unsigned asking_count;
    uint64_t serve_ms; /* earliest time of the next chunk, by the rate limit */
    /* The commit index, and when it last advanced or no entry was uncommitted. They show whether
     * commits are stalled. */
    uint64_t commit_index, commit_ms;
    /* time and cache.pushed_bytes when the log's growth was last measured */
    uint64_t grown_ms, grown_bytes;
    uint64_t growth_bytes_a_second; /* growth of the log in the last measured period */
    struct replica_log_read reading;

    /* --- Leader --- */
    struct catchup_held held[2 * LIMIT_NODES];

    struct replica_catchup_counts counts;
};

void catchup_open(struct catchup *catchup);
void catchup_close(struct catchup *catchup);

/* Handles the leader's commit index from an append. Begins a catch-up if this node is far
 * behind. */
void catchup_learn_commit(struct replica *replica, uint64_t commit_index);

/* Returns true if this node ignores the entries of appends, because it gets them in chunks. */
static inline bool catchup_active(const struct catchup *catchup)
{
    return catchup->active;
}

/* Returns true if this leader must not send entries to the node. */
bool catchup_holds(const struct replica *replica, uint64_t node_id);

/* Requests and serves chunks that are due. */
void catchup_run(struct replica *replica);
uint64_t catchup_deadline_ms(const struct replica *replica);

/* Handles the loss of the connections with a node. */
void catchup_peer_lost(struct replica *replica, uint64_t node_id);

void catchup_status(const struct replica *replica, struct replica_catchup *status);

/* Handle the messages of other nodes. catchup_damaged handles a chunk that did not match its
 * checksum. */
void catchup_asked(struct replica *replica, uint64_t node_id,
                   const struct message_catchup_ask *ask);
void catchup_answered(struct replica *replica, uint64_t node_id, struct message *message);
void catchup_damaged(struct replica *replica, uint64_t node_id);
void catchup_hold(struct replica *replica, uint64_t node_id, uint64_t hold_ms);

/* Returns true while chunks arrive, or while their entries are being applied. */
bool catchup_shows(const struct replica *replica);

/* In catchup_source.c. catchup_serve is the sender's part of catchup_run. catchup_read_done sends a
 * chunk once it has been read from the log. */
void catchup_serve(struct replica *replica);
void catchup_read_done(struct replica *replica);
uint64_t catchup_serve_deadline_ms(const struct replica *replica);

#endif
