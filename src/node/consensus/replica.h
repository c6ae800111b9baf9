/* A replica is the part of a node that runs consensus, the state machine and queries. It takes
 * events and produces effects.
 *
 * It does no I/O of its own. The log store, the key-value store, the clock and the random numbers
 * are passed in. Messages to peers, writes of entries and replies leave through the host's
 * functions. The daemon is a host over libuv, a test or the simulator is a host over a virtual
 * world.
 *
 * The happy path of a command is: replica_submit (on the leader, or forwarded to it) -> the open
 * batch -> one Raft entry, given to host->persist in parallel with AppendEntries -> a majority ->
 * machine_apply -> host->decided. While a write is in progress, new commands collect for the next
 * batch.
 *
 * The failure modes are:
 * - No leader is known: the command is refused at once with NO_LEADER.
 * - The leader is lost after the command was sent: the command is kept and sent to the next leader
 *   until its deadline. Sending it again is safe. After the deadline the result is UNKNOWN_OUTCOME.
 * - The disk is full: see disk_space.h.
 * - A bug keeps an entry from being applied: the replica halts (halt/halt.h).
 * - A write fails: the replica calls host->failed and then does nothing more.
 *
 * Host functions are called from inside replica functions. They may queue work, but must not call
 * the replica. All slices are valid during the call only. The replica is single-threaded.
 */
#ifndef CONSENSUS_REPLICA_H
#define CONSENSUS_REPLICA_H

#include <conclave/codes.h>
#include <conclave/limits.h>

#include "node/consensus/mitigation.h"
#include "common/base/buffer.h"
#include "common/base/clock.h"
#include "common/codec/part.h"
#include "common/codec/reader.h"
#include "common/kv/kv.h"
#include "node/log/log.h"

struct replica;

/* Entries that the host must write, in order, one write at a time: it calls log_append(log,
 * first_index, entries, entry_count) on any thread, then replica_persisted on the event loop's
 * thread. The entries stay valid until then. */
struct replica_write {
    uint64_t first_index;
    const struct log_entry *entries;
    size_t entry_count;
};

enum replica_state {
    REPLICA_UNAVAILABLE,
    REPLICA_FOLLOWER,
    REPLICA_CANDIDATE,
    REPLICA_LEADER
};

/* A node of the cluster, and whether it votes. */
struct replica_node_role {
    uint64_t node_id;
    bool voter;
    char address[LIMIT_ADDRESS_BYTES + 1]; /* address of its port for peers */
};

/* A request to read log entries for another node (catchup.h). */
struct replica_log_read;

/* A signature to verify (common/auth/verification.h). */
struct auth_verification;

/* Besides the named trustees, those of earlier polls are in service. */
constexpr uint32_t REPLICA_TRUSTEES = 8 * LIMIT_TRUSTEES;

/* What a host says to a raise of the state machine version (propose/consent.h). */
struct replica_consent {
    bool is_held;      /* by its operator */
    bool lacks_backup; /* it makes backups, and has none that is recent and verified */
    uint64_t since_ms; /* the wall time from which this node has supported the version */
    /* the keys of the trustees that have told this node that they support the version */
    uint32_t trustee_count;
    uint8_t trustees[REPLICA_TRUSTEES][32];
};

/* One reason why the version is not raised yet. */
struct replica_wait {
    enum replica_wait_kind {
        REPLICA_WAIT_NODE, /* it is down, or its program is too old */
        REPLICA_WAIT_HOLD,
        REPLICA_WAIT_BACKUP,
        REPLICA_WAIT_TRUSTEE,
        REPLICA_WAIT_OPERATOR /* a member with that role would get a power */
    } kind;
    uint64_t node_id;    /* 0 for a trustee or an operator */
    uint8_t trustee[32]; /* its key */
};

struct replica_raise {
    bool is_wanted; /* this node supports a later version; otherwise the other fields are void */
    uint64_t since_ms;
    unsigned wait_count;
    struct replica_wait waits[LIMIT_NODES + LIMIT_TRUSTEES];
};

struct replica_host {
    void *context;
    /* Sends a message to a node. Delivery is best effort: messages may be lost, duplicated or
     * reordered. */
    void (*send)(void *context, uint64_t node_id, struct slice message);
    /* Starts a write. The next write starts only after replica_persisted. */
    void (*persist)(void *context, const struct replica_write *write);
    /* Reports the result of the command that was submitted with `token`, exactly once for each
     * token: OK with the packed reply map; NO_LEADER or BUSY if the command is not in the log;
     * UNKNOWN_OUTCOME; or NOT_SUPPORTED, also not in the log, with an explanation as the reply. */
    void (*decided)(void *context, uint64_t token, enum conclave_code code, struct slice reply);
    /* Reports that the read requested with replica_read may be served now (OK), or that it cannot
     * be served (NO_LEADER, or UNKNOWN_OUTCOME after a timeout). Called exactly once for each
     * token. */
    void (*readable)(void *context, uint64_t token, enum conclave_code code);
    /* Passes on a packed event for watchers (PROTOCOL.md, "Events"). */
    void (*event)(void *context, struct slice event);
    /* Reports the nodes of the cluster, to which the host should keep connections. The list
     * includes this node if it is a member, and nodes that the state wants although they are in no
     * configuration at the moment. Called at the start, if there are any nodes, and after each
     * change. */
    void (*members_changed)(void *context, const struct replica_node_role *nodes, unsigned count);
    /* Stores bytes durably in place of the previous ones. After a crash either the old or the new
     * bytes must be there. The next call comes only after replica_saved. NULL if there is no
     * signer. */
    void (*save)(void *context, struct slice bytes);
    /* Reports that a corrupt log entry has been repaired. May be NULL. */
    void (*repaired)(void *context, uint64_t index);
    /* Reports that a node has reached this term and has stored this committed entry. If its log is
     * ever behind that again, it has lost data (known_progress.h). May be NULL. */
    void (*logged)(void *context, uint64_t node_id, uint64_t term, uint64_t index);
    /* Returns false if the host knows that a message to this node cannot arrive. NULL: every node
     * counts as reachable. */
    bool (*reaches)(void *context, uint64_t node_id);
    /* Fills in the host's consent, which is zeroed. Called about twice a second while the cluster
     * is behind this program's version. NULL: the node never consents. */
    void (*consent)(void *context, struct replica_consent *consent);
    /* Reads log entries: the host calls replica_log_read_run(reading) on any thread, then
     * replica_log_read_done on the event loop's thread. The next request comes only after that.
     * NULL: the replica reads the entries itself, synchronously. */
    void (*read_log)(void *context, struct replica_log_read *reading);
    /* Verifies a signature on any thread, then calls replica_verified on the event loop's thread.
     * NULL: the replica verifies signatures itself, synchronously. */
    void (*verify)(void *context, struct auth_verification *verification);
    /* Reports that the replica cannot go on, so the host must stop the node. The causes are a
     * failed write, a checksum that does not match, no memory for the state machine, or
     * BAD_VERSION: the log needs a later state machine version than this program supports. If
     * `what` is replica_contradicted, with INTERNAL, another node denies entries that were
     * committed here: a disk has lost committed entries. */
    void (*failed)(void *context, enum conclave_code code, const char *what);
};

extern const char replica_contradicted[];

/* Signs checkpoints with this node's key, whose public part is in the genesis (Ed25519, RFC
 * 8032). */
struct replica_signer {
    void *context;
    void (*sign)(void *context, struct slice message, uint8_t signature[64]);
    uint8_t public_key[32];
};

/* Settings of catch-up (catchup.h). 0 selects the default in limits.h. */
struct replica_catchup_config {
    uint64_t behind_entries; /* a node that lacks more entries than this is far behind */
    uint64_t bytes_a_second; /* rate limit for the entries that this node sends */
    size_t chunk_bytes;      /* size of the chunks that this node requests */
};

/* The entries in which this node has found no forged signature: all up to `index`, except those in
 * the ranges (signature/checked.h). */
#define REPLICA_CHECKED_RANGES 64u
struct replica_range {
    uint64_t first, last;
};
struct replica_checked {
    uint64_t index;
    unsigned except_count;
    struct replica_range except[REPLICA_CHECKED_RANGES];
};

/* The part of a log entry (a command, for example) that the state machine is applying, or has
 * failed to apply. */
struct replica_place {
    uint64_t entry; /* 0: none */
    struct part part;
    uint64_t warrant_index; /* entry with the last known warrant for `entry`; 0: none */
};

struct replica_crash {
    struct replica_place place;
    bool again; /* the previous crash was in the same entry */
};

/* Gets the entry and part that the calling thread is applying. Returns false if there is none, or
 * during a call to the store. A signal handler may call this. */
bool replica_applying(struct replica_place *place);

#define REPLICA_CAUSE_BYTES 64u

/* Where and why a node is halted. */
struct replica_halt {
    struct replica_place place;
    char cause[REPLICA_CAUSE_BYTES];
};

/* Identifies a log entry. */
struct replica_position {
    uint64_t index, term;
};

struct replica_config {
    uint64_t node_id;
    unsigned heartbeat_ms; /* 50 by default */
    unsigned election_ms;  /* 300 by default; at least 3 heartbeats */
    struct log *log;       /* not owned; must have been initialised by replica_bootstrap */
    struct kv *kv;         /* not owned; empty, or a state that replica_open may trust */
    const struct clock *clock;
    /* a monotonic time that also counts the machine's sleep; NULL: the clock's monotonic time */
    uint64_t (*boot_ms)(void);
    const struct random *random;
    const struct replica_host *host;
    const struct replica_signer *signer; /* NULL: this node signs nothing */
    /* latest state machine version that the node may use; 0: STATE_VERSION_MAX */
    uint32_t state_version_max;
    struct slice saved; /* the bytes last given to host->save; copied */
    /* where this very program has crashed before: the replica halts there without trying */
    struct replica_crash crashed;
    struct replica_catchup_config catchup;
    /* an earlier value of replica_applied, or zeros. A log without that entry is refused */
    struct replica_position applied;
    /* an earlier value of replica_checked for this log; copied. NULL: none */
    const struct replica_checked *checked;
    /* how many results of signature checks are cached; 0: enough for full load */
    uint32_t signature_results;
};

/* Returns true if these bytes are a complete, undamaged copy of what host->save was given. */
bool replica_saved_valid(struct slice saved);

/* Initialises an empty log for a new cluster. It writes the configuration with the nodes of the
 * genesis command (entry 1, term 1) and the batch with the genesis command (entry 2, term 1). Every
 * founding node writes the same bytes, so their logs are identical.
 *
 * `genesis` is a signed command of kind genesis. This function checks its form, its cluster id of
 * zeros, its signature, ids and addresses; `node_id` must be one of its nodes. It also saves the
 * identity: cluster id, node id, a random disk id, and no starts.
 *
 * Returns BAD_REQUEST with `error` set, DUPLICATE_ID if the log is not empty, or log errors. */
enum conclave_code replica_bootstrap(struct log *log, struct slice genesis, uint64_t node_id,
                                     const struct random *random, struct codec_error *error)
    MUST_USE;

/* Number of entries that replica_bootstrap writes. A longer log has taken part in a cluster. */
#define REPLICA_BOOTSTRAP_ENTRIES 2u

/* Initialises an empty log for a node that joins an existing cluster: it saves the identity only,
 * and no entry. The cluster must know the node already (command node.add); the node gets its log
 * from the others. Returns DUPLICATE_ID with `error` set if the log is not empty, or log errors. */
enum conclave_code replica_join(struct log *log, const uint8_t cluster_id[16], uint64_t node_id,
                                const struct random *random, struct codec_error *error) MUST_USE;

/* Initialises an empty log for a node that has lost its own (lost_log.h). Works like replica_join,
 * but uses the disk id that belongs to `token`, and saves two limits that keep the new disk from
 * contradicting the lost one. The node rejects leaders of terms before `term`, in which its vote
 * counts as given to `leader_id`, and it votes for nobody before its log has the entry
 * `votes_after`. The caller may repeat the call until it returns OK. */
#define REPLICA_DISK_BYTES 16u
struct replica_return {
    const uint8_t *cluster_id; /* 16 bytes */
    uint64_t node_id;
    struct slice token;
    uint64_t leader_id, term, votes_after;
};
enum conclave_code replica_come_back(struct log *log, const struct replica_return *come_back,
                                     struct codec_error *error) MUST_USE;

/* Derives the id of the disk that may return with this token. */
void replica_disk_of_token(struct slice token, uint8_t disk_id[REPLICA_DISK_BYTES]);

#define REPLICA_STARTS      16u
#define REPLICA_START_BYTES 8u

/* Identity of a bootstrapped disk. replica_identity returns NOT_FOUND if the log has none. */
struct replica_identity {
    uint8_t cluster_id[16];
    uint64_t node_id;
    uint8_t disk_id[16];
    uint64_t founded_index; /* index of the cluster.restore command in its log; 0: none */
    bool joined;            /* the node joined an existing cluster, so its log may be empty */
    uint64_t votes_after;   /* this disk replaces a lost one (replica_come_back); else 0 */
    uint64_t generation;    /* number of starts */
    /* Random numbers of the last starts, oldest first, at most REPLICA_STARTS. Two copies of a disk
     * differ in them from the first start on. */
    unsigned start_count;
    uint8_t starts[REPLICA_STARTS][REPLICA_START_BYTES];
};
enum conclave_code replica_identity(struct log *log, struct replica_identity *identity) MUST_USE;

/* Counts a start: raises the generation, generates the start's random number, and makes both
 * durable. Call it once in each process, before any other node hears from this one. Returns
 * NOT_FOUND if there is no identity, or log errors. */
enum conclave_code replica_count_start(struct log *log, const struct random *random,
                                       struct replica_identity *identity) MUST_USE;

/* Starts a replica: applies what the log knows to be committed, then takes part in the cluster.
 *
 * Returns WRONG_CLUSTER if log and state belong to different clusters; CONFIG if node_id is not
 * that of the disk; INTERNAL if the state knows of committed entries that the log lacks: the state
 * must not be rebuilt then; BAD_VERSION if state or log needs a later state machine version than
 * the node may use: nothing is corrupt, and a newer program can continue; NO_MEMORY, IO,
 * CORRUPT. */
enum conclave_code replica_open(const struct replica_config *config, struct replica **replica)
    MUST_USE;

/* Frees everything. Pending tokens get no answer. The host must have reported a write in progress
 * before, or never report it. */
void replica_close(struct replica *replica);

/* Handles the passing of time. Call it at or soon after replica_deadline_ms (monotonic clock);
 * calling it earlier does no harm. */
void replica_tick(struct replica *replica);
uint64_t replica_deadline_ms(const struct replica *replica);

/* Ends an iteration of the host's event loop: does at once the work that the events of that
 * iteration have left, above all the submitted commands. A host that always keeps the deadline need
 * not call it. */
void replica_end_iteration(struct replica *replica);

/* Handles a message from a peer that the network layer has authenticated. Malformed messages are
 * counted and dropped. */
void replica_receive(struct replica *replica, uint64_t node_id, struct slice message);

/* Reports that both connections with a node are lost, so its process may have died. If the node
 * leads, this node starts an election soon instead of after the election timeout, unless the leader
 * sends a message first. This is only a hint: a missing or wrong report does no harm. */
void replica_peer_lost(struct replica *replica, uint64_t node_id);

/* Reports the latest state machine version that a node supports (common/base/state_version.h). The
 * replica remembers it until the connection is lost. */
void replica_peer_runs(struct replica *replica, uint64_t node_id, uint32_t version);

/* Reports that a web gateway runs. If all stop, votes get that time back (gateway_watch.h). */
void replica_gateway_reported(struct replica *replica);

/* Returns true if the node has recently reported that its log is lost. It takes no part in the
 * cluster until it has been removed from the configuration. */
bool replica_peer_repairs(const struct replica *replica, uint64_t node_id);

/* Gets the present term and index of a follower, as reported by host->logged. Returns false if this
 * node does not lead, or if the follower has acknowledged nothing yet. */
bool replica_acknowledged(const struct replica *replica, uint64_t node_id, uint64_t *term,
                          uint64_t *index);

/* Reports the end of the write given to host->persist. After DISK_FULL nothing is acknowledged, and
 * the same write is given to host->persist again later, until it succeeds. Any other error ends the
 * replica (host->failed). */
void replica_persisted(struct replica *replica, enum conclave_code code);

/* Reports that the bytes given to host->save are durable (OK), or may not be (any other code). */
void replica_saved(struct replica *replica, enum conclave_code code);

/* See replica_host.read_log. The replica must not be closed while a read is in progress. */
void replica_log_read_run(struct replica_log_read *reading);
void replica_log_read_done(struct replica *replica);

/* Hands a finished verification (host->verify) back to the replica. The replica must not be closed
 * while a thread works on one. */
void replica_verified(struct replica *replica, struct auth_verification *verification);

/* Reports a signature that the host has verified for a client, so that the replica does not verify
 * it again. */
void replica_note_signature(struct replica *replica, const struct auth_verification *verification);

/* Returns the record of checked entries. The host should save it periodically, and pass it to the
 * next replica_open. Losing it only slows down a rebuild of the state. */
const struct replica_checked *replica_checked(const struct replica *replica);

/* Submits a command whose form and signature were checked. The bytes are copied. `token` is chosen
 * by the host and unique among the pending ones. The result arrives through host->decided within
 * `timeout_ms`, and never before this function returns.
 *
 * Returns BUSY (limits), NO_LEADER, HALTED, TOO_LARGE, NO_MEMORY, SHUTTING_DOWN (the replica has
 * failed) or DISK_FULL (this node could not store the command). After any of these host->decided is
 * not called. It can also report DISK_FULL itself: then the leader's disk is full, and the command
 * is not in the log. */
enum conclave_code replica_submit(struct replica *replica, struct slice command, uint64_t token,
                                  uint64_t timeout_ms) MUST_USE;

/* Requests a linearizable read (ReadIndex; a follower asks the leader). The result arrives through
 * host->readable, by the same rules as for replica_submit. */
enum conclave_code replica_read(struct replica *replica, uint64_t token, uint64_t timeout_ms)
    MUST_USE;

/* Waits until a final checkpoint has at least `size` leaves. The result arrives through
 * host->readable: OK, or NOT_FINAL after the timeout. The other rules are those of replica_read. */
enum conclave_code replica_await_final(struct replica *replica, uint64_t size, uint64_t token,
                                       uint64_t timeout_ms) MUST_USE;

/* Waits like replica_await_final for the leaf that the parameters of record.receipt name, after
 * replica_query has returned NOT_FINAL for it. For wrong parameters it returns the same errors as
 * replica_query, with `error` set. */
enum conclave_code replica_await_receipt(struct replica *replica, const msgpack_object *params,
                                         uint64_t token, uint64_t timeout_ms,
                                         struct codec_error *error) MUST_USE;

/* Answers a query from the present state: machine_query, log.read and record.*. For a linearizable
 * answer call it after host->readable; for a stale read call it at any time. */
enum conclave_code replica_query(struct replica *replica, struct slice method,
                                 const msgpack_object *params, struct buffer *answer,
                                 struct codec_error *error) MUST_USE;

/* Looks up the author of a command, to decide whether to admit it: see machine.h. */
struct machine_author;
enum conclave_code replica_author(struct replica *replica, struct slice author,
                                  struct machine_author *out) MUST_USE;

/* Call the functions of governance/machine.h with these names on the present state. */
struct machine_screening;
enum conclave_code replica_reply(struct replica *replica, struct slice author, struct slice nonce,
                                 struct slice envelope, struct buffer *reply) MUST_USE;
enum conclave_code replica_screen(struct replica *replica, struct slice command,
                                  struct buffer *reply) MUST_USE;
enum conclave_code replica_screen_hidden(struct replica *replica, struct slice command,
                                         struct machine_screening *screening) MUST_USE;
enum conclave_code replica_reads_public(struct replica *replica, bool *reads_public) MUST_USE;

/* Ends all waiting requests now, as if their deadlines had passed, because no more messages will
 * arrive. The clients can then try another node. */
void replica_give_up(struct replica *replica);

/* Transfers leadership to the voter with the most complete log, if this node leads and there is
 * one. replica_status shows when the transfer has ended. */
void replica_transfer(struct replica *replica);

/* Returns true if the node was added with this token (node.add). Also returns true for nodes that
 * were added without a token, and for nodes that are not known here yet: any holder of a
 * certificate of the cluster may introduce them. */
bool replica_vouches(struct replica *replica, uint64_t node_id, struct slice token) MUST_USE;

/* Returns true if a committed command has removed this node from the cluster. */
bool replica_has_removed(const struct replica *replica, uint64_t node_id);

/* Reads whether the node is pinned, and if so, the key that its certificate must have. Returns
 * false if the state does not have the node yet, or cannot be read. */
bool replica_pin(const struct replica *replica, uint64_t node_id, bool *pinned, uint8_t key[32])
    MUST_USE;

/* Returns true if the disk `disk_id` may replace the former disk of the peer `node_id`: the peer
 * has reported the loss of that disk, and the state contains the token that the new disk presents.
 * A disk is created from a token only after a majority has the token in its state (lost_log.h);
 * `votes_after` is the last entry that was committed then. If this node has not applied that entry,
 * because it lags or rebuilds its state, it may lack the token. It must accept the disk anyway,
 * because it may need to fetch its log from that peer. */
bool replica_vouches_again(struct replica *replica, uint64_t node_id, struct slice token,
                           const uint8_t disk_id[16], uint64_t votes_after) MUST_USE;

struct replica_peer {
    uint64_t node_id;
    char address[LIMIT_ADDRESS_BYTES + 1];
    bool voter;
    uint32_t state_version; /* latest state machine version that it supports; 0: not connected */
    bool has_match;         /* leader only */
    uint64_t match_index;
    uint64_t lag; /* entries that it lacks of the leader's log */
    /* Its wall clock minus the cluster's time. Unknown if the node has not been connected for a
     * minute, or runs a release that does not send its time. */
    bool has_clock;
    int64_t clock_offset_ms;
    uint64_t forgeries; /* forged commands that it has sent or proposed (signature/blame.h) */
};

/* Counters of catch-up, since the replica opened. */
struct replica_catchup_counts {
    uint64_t begun, ended, given_up;
    uint64_t chunks, bytes; /* chunks received, and their size */
    uint64_t damaged, refused, timeouts;
    uint64_t sources; /* changes of the source */
    uint64_t served_chunks, served_bytes;
};

/* Progress of catch-up: a node that is far behind fetches the log in chunks (catchup.h). */
struct replica_catchup {
    bool active;          /* if false, all other fields except `counts` are 0 */
    uint64_t source_id;   /* source node; 0: none yet, or all entries are here and being applied */
    uint64_t begun_index; /* last entry at the beginning of the catch-up */
    uint64_t target_index;
    uint64_t bytes; /* bytes received in this catch-up */
    uint64_t bytes_a_second;
    uint64_t seconds_left; /* UINT64_MAX: unknown */
    struct replica_catchup_counts counts;
};

struct replica_status {
    uint8_t cluster_id[16];
    enum replica_state state;
    uint64_t node_id, leader_id, term;
    uint64_t last_index, commit_index, applied_index;
    uint64_t time_ms;    /* log time of the last entry */
    bool checks_ballots; /* every node checks the signatures of ballots */
    /* `log_now_ms` is the log time that an entry written now would get; a command's `not_after` is
     * compared with it. If `not_after` is at most `epoch_until_ms`, the command's nonce must end
     * with `epoch`. `epoch_until_ms` is 0 if log time was never set back. */
    uint64_t log_now_ms;
    uint64_t epoch_until_ms;
    uint8_t epoch[6];
    /* The cluster's time: the median of the voters' wall clocks, as known to this node. If fewer
     * than a majority of them are known, `has_clock` is false and `clock_ms` is this node's clock.
     * `clock_offset_ms` is this node's clock minus the cluster's time. If the offset exceeds
     * LIMIT_CLOCK_OFFSET_MS, this node leaves leadership to others. */
    uint64_t clock_ms;
    bool has_clock;
    int64_t clock_offset_ms;
    /* the state machine version in force, and the latest one that this node supports */
    uint32_t state_version, state_version_max;
    struct replica_raise raise;
    uint8_t digest[16];
    bool member, voter; /* whether this node is in the configuration, and whether it votes */
    bool ready;         /* leads and knows what is committed, or follows a known leader */
    unsigned peer_count;
    struct replica_peer peers[LIMIT_NODES];
    uint64_t tlog_size;    /* number of leaves of the Merkle tree */
    uint8_t tlog_root[32]; /* root of the Merkle tree */
    uint64_t final_size;   /* size of the newest final checkpoint known here; 0: none */
    /* no checkpoint has become final for a long time, although the tree has grown */
    bool final_stuck;
    /* The tree size at which this node's root differs from one that another node signed; the node
     * is quarantined then. 0: no difference. */
    uint64_t diverged_size;
    uint8_t diverged_own[32], diverged_other[32];
    /* how often another node rejected a checkpoint of this node because its root differs */
    uint64_t disagreements;
    uint64_t in_flight; /* pending commands of this node's clients */
    bool disk_full;     /* new commands are refused because the disk is full */
    /* corrupt entry under repair, during which the node does not vote; 0: none */
    uint64_t repairing;
    struct replica_halt halt;
    uint64_t failed_queries; /* queries that a bug has kept from being answered */
    struct replica_catchup catchup;
    uint64_t messages_malformed, messages_dropped;
    /* how often each mitigation acted */
    uint64_t mitigations[MITIGATION_END];
};
void replica_status(struct replica *replica, struct replica_status *status);

/* Repairs a log entry that does not match its checksum: fetches it from another node (repair.h),
 * and calls host->repaired when it is valid again. Returns OK if the repair has begun, or if the
 * entry turned out to be readable (then host->repaired is not called); BUSY while another entry is
 * being repaired: ask again later; CORRUPT if the entry cannot be repaired: the node must be
 * replaced; NOT_FOUND if the entry no longer exists. */
enum conclave_code replica_repair(struct replica *replica, uint64_t index) MUST_USE;

/* Returns the last applied entry. It is committed, and durable in this node's log. */
struct replica_position replica_applied(const struct replica *replica);

/* Returns disk_full of the status. */
bool replica_disk_full(const struct replica *replica);

/* Counters since the replica opened. Any thread may read them until it closes. */
struct replica_metrics;
const struct replica_metrics *replica_metrics(const struct replica *replica);

#endif
