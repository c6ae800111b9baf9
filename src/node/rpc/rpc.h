/* The client side of a node: splits received bytes into MessagePack-RPC requests, checks and limits
 * them, and writes the answers. It does no I/O.
 *
 * The host (the daemon or the simulator) passes on received bytes and sends the answers. It also
 * verifies signatures, on threads of its choice, and forwards the calls of the replica's host
 * functions (rpc_decided, rpc_readable, rpc_event). Those calls only queue their results. rpc_run
 * processes the queue, and may call the replica.
 *
 * The happy path of `submit` is: bytes -> codec_scan -> request -> envelope_decode -> author's key
 * (replica_author) -> host->verify -> rpc_verified -> replica_submit -> rpc_decided -> response.
 * Ballots of hidden polls take further steps before replica_submit (hidden.h).
 * The failure modes are: the refusals of PROTOCOL.md; an author who is unknown on this node but may
 * be known on others (a linearizable read and a second lookup precede `unknown_author`); and a
 * connection that closes early (its requests are dropped, but submitted commands continue).
 *
 * Single-threaded. docs/reference/PROTOCOL.md is the contract with clients.
 */
#ifndef RPC_RPC_H
#define RPC_RPC_H

#include <conclave/codes.h>

#include "node/rpc/operations.h"
#include "node/rpc/proof_check.h"
#include "common/auth/verification.h"
#include "common/base/buffer.h"
#include "common/base/clock.h"
#include "common/base/rate.h"
#include "node/consensus/replica.h"

struct rpc;

/* The value of rpc_peer.error for a connected peer that has lost its log. Such a peer takes no part
 * in the cluster until it has a new log. */
#define RPC_PEER_LOG_LOST "log_lost"

/* The connection to a peer, for `status`. */
struct rpc_peer {
    uint64_t node_id;
    bool connected;
    const char *error; /* static text: "", "refused", "wrong_cluster", "timed_out", ... */
    /* The error as a sentence, or "" or NULL; valid until control returns to the host's caller. */
    const char *reason;
    bool seen;
    uint64_t last_seen_ms_ago;
};

/* The health of the node, for `status`. */
#define RPC_WHY_BYTES 192u
struct rpc_health {
    const char *state;       /* static text: "ok", "degraded", "not ready" */
    char why[RPC_WHY_BYTES]; /* reason; "" if the node is healthy */
    const char *http;        /* address of its HTTP server, or "" */
    /* Size and free space of the disk with the data directory. Both are 0 if they are not known. */
    uint64_t disk_size_bytes, disk_free_bytes;
};

/* The security of the node's connections, for `status`. */
struct rpc_security {
    bool encrypted;
    uint64_t certificate_ends_ms, ca_ends_ms; /* only if encrypted */
    /* All empty unless the node has the CA's key: the SHA-256 of the CA's public key, and the PEM
     * of the trusted certificates and of the key. Valid as long as rpc_peer.reason. */
    struct slice ca_hash, ca, ca_key;
    /* Reason why other nodes refuse this one, or ""; valid as long as rpc_peer.reason. */
    const char *refusal;
};

struct rpc_host {
    void *context;
    /* Sends bytes on a connection, in order. It cannot fail: if the connection cannot take the
     * bytes, the host closes it and calls rpc_connection_closed later. */
    void (*send)(void *context, uint64_t connection_id, struct slice bytes);
    /* Closes a connection after its pending data is sent. rpc_connection_closed follows later. Of
     * all host functions, only `verify` and `check_proofs` may call the RPC server before they
     * return, to hand back their results. */
    void (*close)(void *context, uint64_t connection_id);
    /* Stops or resumes reading from a connection. Data already received may still arrive. NULL:
     * reading cannot be paused. */
    void (*pause)(void *context, uint64_t connection_id, bool paused);
    /* Returns the number of bytes queued on a connection but not sent yet. NULL: always 0. */
    size_t (*unsent)(void *context, uint64_t connection_id);
    void (*verify)(void *context, struct auth_verification *verification);
    /* Calls proof_check_run, on a thread that verifies no signatures, and then rpc_proofs_checked.
     * Only one check is in progress at a time. */
    void (*check_proofs)(void *context, struct proof_check *check);
    /* Fills in random bytes for a challenge. They must be unpredictable. */
    void (*random_bytes)(void *context, uint8_t *bytes, size_t size);
    /* Gets the TLS exporter value of a connection (RFC 9266, `tls-exporter`). Returns false without
     * TLS. NULL: no connection has TLS. */
    bool (*channel_binding)(void *context, uint64_t connection_id, uint8_t binding[32]);
    /* Fills in the current connections to peers, at most LIMIT_NODES. Returns their number. */
    unsigned (*peers)(void *context, struct rpc_peer *peers);
    void (*health)(void *context, struct rpc_health *health);
    /* NULL: connections are not encrypted. */
    void (*security)(void *context, struct rpc_security *security);
};

/* Limits for clients. 0 means no limit. */
struct rpc_limits {
    /* requests on one connection; some count more than once (rate_limit.h) */
    struct rate_limit connection;
    struct rate_limit member; /* commands of one member; chairs are exempt */
    struct rate_limit disk;   /* bytes that the commands of one member need; chairs are exempt */
    struct rate_limit proofs; /* microseconds that the secret ballots of one member take */
    uint64_t idle_ms;         /* after this time without a request, a connection may be closed */
    uint64_t silent_ms;       /* like `idle_ms`, for a connection that never sent a request */
    uint64_t message_ms;      /* longest time from a message's first byte to its last */
    /* Time spent on clients in one iteration of the event loop, after which the node does other
     * work. */
    uint64_t turn_us;
    uint32_t connections; /* most connections at once; 0: LIMIT_CONNECTIONS, the maximum */
};

/* Returns the limits of limits.h, with these rates (0: no limit) and this idle time. */
struct rpc_limits rpc_limits_of(uint32_t connection_rate, uint32_t member_rate, uint64_t idle_ms);

/* Returns the value of rpc_limits.disk for this many MiB a day (0: no limit). A member may use a
 * whole day's share at once. */
#define RPC_DISK_MIB_MAX 4000u
struct rate_limit rpc_disk_share(uint32_t mib_a_day);

struct rpc_config {
    struct replica *replica; /* not owned */
    /* NULL: the functions of replica.h; tests pass others */
    const struct rpc_replica_operations *operations;
    const struct clock *clock;
    const struct rpc_host *host;
    const char *version;  /* version of the program */
    const char *data_dir; /* for error messages about the disk; NULL: none */
    const char *services; /* those that must report (reports_expect); NULL: none */
    struct rpc_limits limits;
};

/* Opens the RPC server. Errors: NO_MEMORY. The config is copied. What it points to must outlive the
 * server. */
enum conclave_code rpc_open(const struct rpc_config *config, struct rpc **rpc) MUST_USE;

/* Frees everything. Open requests get no answer. Every verification must have returned, or never
 * return, and the replica must not use its tokens any more. */
void rpc_close(struct rpc *rpc);

/* Adds a client connection. Returns BUSY if there are too many; the host then closes it. Connection
 * ids must never be reused. */
enum conclave_code rpc_connection_opened(struct rpc *rpc, uint64_t connection_id) MUST_USE;

/* Receives bytes of a connection, in order. Ignores them after host->close. */
void rpc_connection_received(struct rpc *rpc, uint64_t connection_id, struct slice bytes);

/* Removes a connection. Call this exactly once for every connection, whoever closed it. */
void rpc_connection_closed(struct rpc *rpc, uint64_t connection_id);

/* Hands a finished verification back to the RPC server, which only queues it. */
void rpc_verified(struct rpc *rpc, struct auth_verification *verification);

/* Hands a finished check of proofs back. May pass the next one to the host. */
void rpc_proofs_checked(struct rpc *rpc, const struct proof_check *check);

/* The host calls these from the replica's host functions `decided`, `readable` and `event`. They
 * only queue the results for rpc_run. */
void rpc_decided(struct rpc *rpc, uint64_t token, enum conclave_code code, struct slice reply);
void rpc_readable(struct rpc *rpc, uint64_t token, enum conclave_code code);
void rpc_event(struct rpc *rpc, struct slice event);

/* Adds what this host's backup and the trustees have reported (replica_host.consent). */
void rpc_consent(const struct rpc *rpc, struct replica_consent *consent);

/* Processes the queue. Call it on the event loop after every call into the replica or the RPC
 * server. */
void rpc_run(struct rpc *rpc);

/* rpc_has_work returns true if work was postponed in favour of other clients. The event loop must
 * not wait then. rpc_deadline_ms returns the monotonic time at which rpc_run must be called at the
 * latest, or UINT64_MAX if only new input requires it. */
bool rpc_has_work(const struct rpc *rpc);
uint64_t rpc_deadline_ms(const struct rpc *rpc);

/* Answers new requests with `shutting_down` from now on. Requests in progress continue. */
void rpc_stop(struct rpc *rpc);

/* Returns the counters since the RPC server was opened. Any thread may read them until the RPC
 * server closes. */
struct rpc_metrics;
const struct rpc_metrics *rpc_metrics(const struct rpc *rpc);

uint64_t rpc_connection_count(const struct rpc *rpc);
uint64_t rpc_commands_in_flight(const struct rpc *rpc);
uint64_t rpc_requests_in_flight(const struct rpc *rpc); /* commands and reads */

#endif
