/* Serves /metrics, /livez and /readyz by HTTP, read-only.
 *
 * The server runs on its own thread, with libmicrohttpd. The event loop publishes a view of the
 * node a few times a second (monitoring_server_publish, which copies the view under a short lock)
 * and updates lock-free instruments (common/base/metric.h). The HTTP thread reads the rest from a
 * snapshot of the state.
 *
 * The happy path is: connection -> request -> an answer from the view -> the connection is closed.
 * The failure modes are: too many connections (refused), a slow or silent client (closed after
 * MONITORING_CONNECTION_MS, even if it sends single bytes), and too many requests (the thread has a
 * low priority and uses at most a fifth of one core). If the event loop hangs, the age of the view
 * shows it.
 *
 * The connections are neither encrypted nor authenticated. The answers name no members, polls or
 * votes. Still, only operators should be able to reach the address. */
#ifndef MONITORING_HTTP_H
#define MONITORING_HTTP_H

#include <sys/socket.h>

#include "node/rpc/rpc.h"
#include "node/rpc/rpc_metrics.h"
#include "node/consensus/replica_metrics.h"
#include "common/kv/kv.h"
#include "node/log/log.h"

/* The daemon's own instruments. Times are microseconds. */
struct monitoring_instruments {
    struct metric_histogram sync_us;       /* duration of each log write, with its sync */
    struct metric_histogram write_entries; /* log entries in each write */
    /* Progress and findings of the scrub. */
    struct metric_counter scrub_bytes, scrub_rounds, scrub_log_findings, scrub_state_findings;
    struct metric_counter repairs;    /* repaired log entries */
    struct metric_counter late_turns; /* event-loop iterations longer than LIMIT_TURN_MS */
    _Atomic uint64_t scrub_index;
};

enum monitoring_phase {
    MONITORING_STARTING,
    /* the log is lost: the node waits for its removal from the configuration
     * (node/daemon/lost_log.h) */
    MONITORING_LOST,
    MONITORING_RUNNING,
    MONITORING_STOPPING
};

/* The node's condition, as the event loop last published it. */
struct monitoring_view {
    enum monitoring_phase phase;
    uint64_t taken_ms; /* monotonic time of the view; set by monitoring_server_publish */
    struct replica_status replica;
    const char *data_dir;
    uint64_t write_since_ms; /* monotonic start of the log write under way; 0: none */
    bool files_lost;         /* a data file was deleted or replaced under the running node */
    char why[128]; /* MONITORING_LOST: reason for waiting; MONITORING_STARTING: current step */
    unsigned walked_percent; /* MONITORING_STARTING: progress of reading a file; 0: unknown */
    struct rpc_peer peers[LIMIT_NODES];
    unsigned peer_count;
    uint64_t connections, connections_limit, commands_under_way, reads_under_way;
    bool read_known;       /* a test read (linearizable) was answered at least once */
    uint64_t read_ok_ms;   /* monotonic time of the last answered test read */
    uint64_t loop_idle_us; /* total time that the event loop has waited for events */
    uint64_t wall_ms;      /* the wall clock when the view was taken, ms since 1970 */
    /* When the certificates expire, ms since 1970; 0: connections are not encrypted. */
    uint64_t certificate_ends_ms, ca_ends_ms;
    uint64_t certificate_begins_ms;
    /* new certificate files could not be loaded: the old ones are in use */
    bool certificates_refused;
};

struct monitoring_config {
    const struct sockaddr *address;
    socklen_t address_bytes;
    const char *version;  /* version of the program */
    const char *data_dir; /* a directory on the disk whose free space is reported */
    uint64_t node_id;
    const struct clock *clock;
    struct log *log; /* log and kv are NULL until monitoring_server_show_stores */
    struct kv *kv;
    const struct monitoring_instruments *instruments;
};

struct monitoring_server;

/* Listens and starts the HTTP thread. All that `config` points to must live until
 * monitoring_server_close. BUSY (address in use), BAD_VALUE (not an address of this machine),
 * UNAUTHORISED (no permission for this port), IO (see errno), NO_MEMORY. */
enum conclave_code monitoring_server_open(const struct monitoring_config *config,
                                          struct monitoring_server **http) MUST_USE;

/* Publishes the metrics of log and state from now on. Both must be open. */
void monitoring_server_show_stores(struct monitoring_server *http, struct log *log, struct kv *kv);

/* Publishes the metrics of the replica and the RPC server from now on. */
void monitoring_server_serve(struct monitoring_server *http, const struct replica_metrics *replica,
                             const struct rpc_metrics *rpc);

/* Stops reading the stores, the replica and the RPC server, so that they can be closed. Waits for
 * the request that is being answered. */
void monitoring_server_withdraw(struct monitoring_server *http);

/* Publishes a new view. Any thread may call this function. */
void monitoring_server_publish(struct monitoring_server *http, const struct monitoring_view *view);

/* Ends the connections and the thread. NULL is allowed. */
void monitoring_server_close(struct monitoring_server *http);

/* Limits of the HTTP server. Those of the nodes' own protocol are in limits.h. */
#define MONITORING_CONNECTIONS      32u
#define MONITORING_CONNECTION_MS    10000u /* longest duration of a connection */
#define MONITORING_CONNECTION_BYTES 16384u /* memory for the request line and the headers */
#define MONITORING_ANSWER_BYTES     (1024u * 1024u)
#define MONITORING_OVERVIEW_AGE_MS  1000u /* shortest interval between reads of the state */

#endif
