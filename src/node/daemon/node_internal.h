/* Shared by node.c (start and event loop), node_peers.c (connections to other nodes), node_damage.c
 * (damaged data) and node_stop.c (shutdown). */
#ifndef DAEMON_NODE_INTERNAL_H
#define DAEMON_NODE_INTERNAL_H

#include <sys/types.h>
#include <uv.h>

#include "node/rpc/rpc.h"
#include "node/daemon/announce.h"
#include "node/daemon/certificates.h"
#include "node/daemon/checked_file.h"
#include "node/daemon/clients.h"
#include "node/daemon/descriptors.h"
#include "node/daemon/disk_space.h"
#include "node/daemon/known_disks.h"
#include "node/daemon/known_logs.h"
#include "node/daemon/log_reader.h"
#include "node/daemon/log_writer.h"
#include "node/daemon/loop_time.h"
#include "node/daemon/monitoring.h"
#include "node/daemon/node.h"
#include "node/daemon/probes.h"
#include "node/daemon/readdress.h"
#include "node/daemon/scrub.h"
#include "node/daemon/signals.h"
#include "node/daemon/signing_store.h"
#include "node/daemon/storage.h"
#include "node/daemon/proof_thread.h"
#include "node/daemon/verifier.h"
#include "common/net/peers.h"

/* Identifies a data file that the node opened. */
struct data_file {
    dev_t device;
    ino_t inode; /* 0: not known yet */
};

/*   RUNNING -> HANDING_OVER -> DRAINING -> CLOSING -> ENDED; a failed start: RUNNING -> CLOSING. */
enum node_phase {
    NODE_PHASE_RUNNING,
    NODE_PHASE_HANDING_OVER, /* transferring leadership */
    NODE_PHASE_DRAINING,     /* requests in progress are answered */
    NODE_PHASE_CLOSING,      /* connections are closed */
    NODE_PHASE_ENDED         /* handles are closed, then the event loop ends */
};

struct node {
    const struct config *config;
    struct probes *probes; /* outlives the node */
    struct storage storage;
    uv_loop_t loop;
    struct net *net;
    struct tls_context *tls; /* NULL: connections are not encrypted */
    struct certificates_warnings certificates;
    /* certificates_stamp of the files when last loaded, and when last checked. */
    uint64_t certificates_read, certificates_seen;
    bool certificates_refused; /* the files were replaced and could not be loaded */
    struct log_writer *writer;
    struct log_reader log_reader;
    struct disk_space disk_space;
    struct scrub *scrub;
    uint64_t scrub_index; /* entry at which the scrub is paused; 0: it is not */
    struct signing_store signing_store;
    bool signing_store_open;
    struct verifier *verifier;         /* for the RPC server */
    struct verifier *replica_verifier; /* for commands from other nodes */
    struct proof_thread proof_thread;
    struct checked_file checked_file;
    uint64_t checked_saved_ms; /* when `checked_file` was last saved, in event-loop time */
    struct descriptors descriptors;
    struct clients *clients;
    struct peers *peers;
    struct known_disks *known_disks;
    struct new_addresses moved; /* new addresses of other nodes that the log does not have yet */
    struct known_logs *known_logs;
    bool logs_changed, logs_due; /* `known_logs` has unsaved changes; they must be saved at once */
    uint64_t logs_saved_ms;      /* when `known_logs` was last saved, in event-loop time */
    bool refused;                /* other nodes refuse this node, and that has been logged */
    /* the disk's problems as last logged, so that only changes are logged */
    bool disk_full, disk_hangs;
    struct data_file log_file, state_file;
    bool files_lost;           /* `log_file` or `state_file` was deleted or replaced */
    uint64_t files_checked_ms; /* when the two files were last checked, in event-loop time */
    struct replica_host replica_host;
    uint64_t behind_since_ms; /* behind_file.h; 0: not read yet */
    struct rpc_host rpc_host;
    struct replica *replica;
    struct rpc *rpc;
    struct monitoring monitoring;
    struct announce announce;
    struct loop_time loop_time;
    uv_timer_t timer; /* deadline of the replica or of the shutdown phase */
    uv_timer_t watch; /* checks the certificates periodically */
    struct signals signals;
    bool signals_open;
    enum node_phase phase;
    uint64_t phase_deadline_ms;
    bool peers_closed, clients_closed;
    struct settings_error error; /* reason of a failed start */
};

/* In node_peers.c: load the certificates, reload them, and open the connections to the other nodes.
 * Set node->error on failure. */
enum conclave_code node_open_certificates(struct node *node) MUST_USE;
void node_reload_certificates(struct node *node);
enum conclave_code node_open_peers(struct node *node) MUST_USE;

/* Checks whether other nodes refuse this node. They refuse a node that was removed, and a disk that
 * is an old copy or has lost votes. Sets node->refused and logs it. A refused node neither sends
 * nor accepts Raft messages. */
void node_check_refused(struct node *node);

/* Connects to the nodes of the current configuration, at their addresses in the log or at newer
 * ones that they have announced. */
void node_set_peers(struct node *node, const struct peers_node *nodes, unsigned count);

/* Record the log positions of other nodes. node_logged implements replica_host.logged.
 * node_save_log_positions saves the changes, and is called in each iteration of the event loop. */
void node_logged(void *context, uint64_t node_id, uint64_t term, uint64_t index);
void node_save_log_positions(struct node *node);

/* In node_signatures.c. Opens the verifiers, and reads the file `checked`. Errors: NO_MEMORY, IO.
 */
enum conclave_code node_open_signatures(struct node *node) MUST_USE;

/* The functions `verify` of rpc_host and replica_host. */
void node_verify_for_rpc(void *context, struct auth_verification *verification);
void node_verify_for_replica(void *context, struct auth_verification *verification);

/* The function `check_proofs` of rpc_host. */
void node_check_proofs(void *context, struct proof_check *check);

/* Runs the RPC server and ends the replica's iteration, and starts the verifications that they ask
 * for. Called in each iteration of the event loop. */
void node_run_signatures(struct node *node);

/* Saves the file `checked`, and frees the verifiers. Call it before the replica is closed. */
void node_close_signatures(struct node *node);

/* In node_damage.c. Reports on standard error, and also in the log if the log goes elsewhere. */
void node_report_error(const struct node *node, const char *message, const char *reason);

/* Reports node->error after a failed start. Returns the exit status. */
enum node_status node_report(const struct node *node, enum conclave_code code);

/* Stores the addresses of the cluster's nodes outside the log (node_file.h), so that this node can
 * report a lost log to them. */
void node_save_nodes(struct node *node, const struct peers_node *nodes, unsigned count);

/* After CORRUPT, finds out whether the log or the state is damaged, and records that for the next
 * opening. The next opening rebuilds a damaged state. It treats a log that no peer can repair as
 * lost. */
void node_diagnose_damage(struct node *node, enum conclave_code code);

/* Called after a damaged log entry was repaired (replica_host). */
void node_repaired(void *context, uint64_t index);

/* Logs when the disk is full or hangs, when a data file was deleted or replaced, and when each of
 * these problems has ended. Called in each iteration of the event loop. */
void node_log_disk_problems(struct node *node);

enum conclave_code node_open_scrub(struct node *node) MUST_USE;

/* Maximum number of times that a process opens its storage, including retries after a lost log. */
#define NODE_OPEN_TIMES 4u

/* Opens the storage. If the log is lost, first waits until the other nodes have removed this node
 * from the configuration. Returns NODE_STOPPED if the node can go on, or if it was asked to stop,
 * which sets `ended`. Otherwise returns the exit status. */
enum node_status node_open_storage(struct node *node, bool *ended) MUST_USE;

/* Fills in the security part of the `status` answer (rpc_host). */
void node_security(void *context, struct rpc_security *security);

/* Begins the shutdown, after the first SIGTERM. */
void node_stop(struct node *node);

/* Enters the next shutdown phase when the current one is complete or took too long. Called in each
 * iteration of the event loop. */
void node_stop_update(struct node *node);

/* Closes all open handles, also after a partial start. */
void node_close(struct node *node);

#endif
