/* Runs a node on one event loop. Events arrive from the network, signals, finished log writes and
 * finished signature checks. Once an iteration, before the loop waits, node_iterate processes what
 * they have collected and sets the timer. Log writes and signature checks run on threads of their
 * own.
 *
 * The happy path is: open storage, replica, RPC server and listeners -> report READY -> run -> shut
 * down (node_stop.c). The failure modes are: an error at the start (one line and an exit status),
 * and a replica that cannot continue. The second ends the process immediately, because after a
 * failed write no request may be answered.
 */
#include "node/daemon/behind_file.h"
#include "common/service/settings_file.h"
#include "node/daemon/crash_note.h"
#include "node/daemon/node_internal.h"

#include <inttypes.h>
#include <signal.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "common/auth/fast_verify.h"
#include "common/base/state_version.h"
#include "common/base/version.h"
#include "node/daemon/port_holder.h"
#include "common/service/notify.h"
#include "common/service/process.h"

/* --- Host functions of the replica --- */

static void host_send(void *context, uint64_t node_id, struct slice message)
{
    struct node *node = context;
    if (node->peers != NULL && node->phase < NODE_PHASE_CLOSING && !node->refused) {
        peers_send(node->peers, node_id, message);
    }
}

static void host_persist(void *context, const struct replica_write *write)
{
    struct node *node = context;
    log_writer_write(node->writer, write);
}

static void host_decided(void *context, uint64_t token, enum conclave_code code, struct slice reply)
{
    struct node *node = context;
    if (token == ANNOUNCE_TOKEN) {
        announce_decided(node, code, reply);
        return;
    }
    ASSERT(node->rpc != NULL);
    rpc_decided(node->rpc, token, code, reply);
}

static void host_readable(void *context, uint64_t token, enum conclave_code code)
{
    struct node *node = context;
    if (token == MONITORING_TOKEN) {
        monitoring_readable(node, code);
        return;
    }
    ASSERT(node->rpc != NULL);
    rpc_readable(node->rpc, token, code);
}

static void host_event(void *context, struct slice event)
{
    struct node *node = context;
    if (node->rpc != NULL) { /* no watchers exist while the replica opens */
        rpc_event(node->rpc, event);
    }
}

static void host_roles_changed(void *context, const struct replica_node_role *roles, unsigned count)
{
    struct node *node = context;
    struct peers_node nodes[LIMIT_NODES] = {0};
    unsigned voters = 0;
    bool own = false;
    for (unsigned i = 0; i < count; i++) {
        own = own || roles[i].node_id == node->config->node_id;
        voters += roles[i].voter;
        nodes[i].node_id = roles[i].node_id;
        memcpy(nodes[i].address, roles[i].address, sizeof nodes[i].address);
    }
    /* Ignore old configurations without this node. A new node reads the log from its beginning, and
     * old configurations do not say which nodes exist now. */
    if (own && node->phase < NODE_PHASE_CLOSING) {
        node_set_peers(node, nodes, count);
    }
    if (own) {
        node_save_nodes(node, nodes, count);
    }
    LOG_INFO("the nodes of the cluster", FIELD_U64("nodes", count), FIELD_U64("voters", voters));
}

static bool host_reaches(void *context, uint64_t node_id)
{
    const struct node *node = context;
    return peers_reaches(node->peers, node_id);
}

static void host_read_log(void *context, struct replica_log_read *log_read)
{
    log_reader_begin(&((struct node *)context)->log_reader, log_read);
}

static void on_log_read(void *context)
{
    struct node *node = context;
    if (node->phase < NODE_PHASE_CLOSING) {
        replica_log_read_done(node->replica);
    }
}

/* Ends the process without an ordinary shutdown, so that no buffered reply is sent. */
static void host_failed(void *context, enum conclave_code code, const char *what)
{
    const struct node *node = context;
    const char *data_dir = settings_text(&node->config->settings, SETTING_DATA_DIR);
    char reason[2 * SETTINGS_VALUE_BYTES + 1024];
    node_diagnose_damage(context, code);
    if (code == CONCLAVE_BAD_VERSION) { /* the data is valid, but the program is too old for it */
        (void)snprintf(reason, sizeof reason, "%s", what);
    } else if (what == replica_contradicted) {
        (void)snprintf(reason, sizeof reason,
                       "%s: %s, most likely those of the other nodes, because this node knows of "
                       "committed entries that they lack. Keep this directory: `conclaved recover "
                       "--dry-run %s` shows its contents. To continue with the log of the others, "
                       "discard this one with `conclaved copied running %s`",
                       data_dir, what, data_dir, data_dir);
    } else if (code == CONCLAVE_IO) {
        (void)snprintf(
            reason, sizeof reason,
            "%s: the disk with %s failed (the kernel's log says how: `dmesg`), and its contents "
            "are uncertain: check the disk, and reboot the machine before starting the node",
            what, data_dir);
    } else {
        (void)snprintf(reason, sizeof reason, "%s: %s", what, conclave_code_text(code));
    }
    node_report_error(context, "the node cannot go on and stops", reason);
    _exit(code == CONCLAVE_BAD_VERSION ? NODE_CONFIG
          : code == CONCLAVE_IO        ? NODE_DISK
                                       : NODE_FAILED);
}

/* --- Host functions of the RPC server --- */

static void host_client_send(void *context, uint64_t connection_id, struct slice bytes)
{
    clients_send(((struct node *)context)->clients, connection_id, bytes);
}

static void host_client_close(void *context, uint64_t connection_id)
{
    clients_hang_up(((struct node *)context)->clients, connection_id);
}

static size_t host_client_unsent(void *context, uint64_t connection_id)
{
    return clients_unsent(((struct node *)context)->clients, connection_id);
}

static void host_client_pause(void *context, uint64_t connection_id, bool paused)
{
    clients_pause(((struct node *)context)->clients, connection_id, paused);
}

static bool host_channel_binding(void *context, uint64_t connection_id, uint8_t binding[32])
{
    return clients_binding(((struct node *)context)->clients, connection_id, binding);
}

static void host_random_bytes(void *context, uint8_t *bytes, size_t size)
{
    (void)context;
    randombytes_buf(bytes, size);
}

static unsigned host_peers(void *context, struct rpc_peer *peers)
{
    struct node *node = context;
    struct peers_status status[LIMIT_NODES];
    unsigned count = peers_status(node->peers, status);
    uint64_t now_ms = monotonic_now_ms();
    for (unsigned i = 0; i < count; i++) {
        peers[i] = (struct rpc_peer){
            .node_id = status[i].node_id,
            .connected = status[i].connected,
            .error = net_error_text(status[i].error),
            .reason = status[i].reason,
            .seen = status[i].seen,
            .last_seen_ms_ago = status[i].seen && now_ms > status[i].last_seen_ms
                                    ? now_ms - status[i].last_seen_ms
                                    : 0,
        };
        if (replica_peer_repairs(node->replica, status[i].node_id)) {
            peers[i].error = RPC_PEER_LOG_LOST;
            peers[i].reason = "its log was lost: it returns automatically once a majority of the "
                              "voting nodes has removed it from the configuration";
        }
    }
    return count;
}

static_assert(RPC_WHY_BYTES >= HEALTH_WHY_BYTES, "room for the reason");

static void host_health(void *context, struct rpc_health *health)
{
    struct node *node = context;
    struct health_report report;
    monitoring_report(node, &report);
    health->state = health_name(report.health);
    health_reason(&report, health->why);
    health->http = settings_text(&node->config->settings, SETTING_HTTP_ADDRESS);
    health->disk_size_bytes = node->disk_space.size_bytes;
    health->disk_free_bytes = node->disk_space.free_bytes;
}

/* --- Events of the loop --- */

static void on_written(void *context, enum conclave_code code)
{
    struct node *node = context;
    if (node->phase < NODE_PHASE_CLOSING) {
        replica_persisted(node->replica, code);
    }
}

static void on_timer(uv_timer_t *timer)
{
    struct node *node = timer->data;
    if (node->phase < NODE_PHASE_CLOSING) {
        replica_tick(node->replica);
    }
}

static void set_timer(struct node *node)
{
    uint64_t now_ms = monotonic_now_ms();
    uint64_t deadline_ms = replica_deadline_ms(node->replica);
    uint64_t monitoring_ms = monitoring_deadline_ms(node);
    uint64_t rpc_ms = rpc_deadline_ms(node->rpc);
    deadline_ms = monitoring_ms < deadline_ms ? monitoring_ms : deadline_ms;
    deadline_ms = rpc_ms < deadline_ms ? rpc_ms : deadline_ms;
    if (node->phase > NODE_PHASE_RUNNING && node->phase_deadline_ms < deadline_ms) {
        deadline_ms = node->phase_deadline_ms;
    }
    /* The loop's clock stands still during an iteration. A delay of 0 would make the loop spin, so
     * wait at least 1 ms. */
    uint64_t delay_ms = deadline_ms > now_ms ? deadline_ms - now_ms : 1;
    if (rpc_has_work(node->rpc)) {
        delay_ms = 0; /* requests that were postponed in favour of other clients continue at once */
    }
    int rv = uv_timer_start(&node->timer, on_timer, delay_ms, 0);
    ASSERT(rv == 0);
}

/* Processes the collected events. Called once an iteration, before data is sent and the loop
 * waits. */
static void node_iterate(void *context)
{
    struct node *node = context;
    if (node->rpc == NULL || node->phase >= NODE_PHASE_CLOSING) {
        return;
    }
    node_check_refused(node);
    node_log_disk_problems(node);
    disk_space_update(&node->disk_space);
    announce_update(node);
    node_run_signatures(node);
    enum conclave_code code =
        storage_run(&node->storage, replica_applied(node->replica), uv_now(&node->loop));
    if (code != CONCLAVE_OK) {
        host_failed(node, code, "cannot store the state");
    }
    monitoring_update(node);
    node_save_log_positions(node);
    if (node->phase > NODE_PHASE_RUNNING) {
        node_stop_update(node);
    }
    if (node->phase < NODE_PHASE_CLOSING) {
        set_timer(node);
    }
    loop_time_end_iteration(&node->loop_time);
}

/* Reopens the log file, which log rotation may have moved, and loads the certificates. */
static void reload(struct node *node)
{
    notify_reloading();
    signals_reopen_log();
    settings_log_changes(&node->config->settings);
    node_reload_certificates(node);
    notify_ready();
}

static void on_signal(void *context, int number)
{
    struct node *node = context;
    if (number == SIGHUP) {
        reload(node);
        return;
    }
    if (node->phase != NODE_PHASE_RUNNING) {
        LOG_WARN("stopped at once, on a second request");
        _exit(NODE_FAILED);
    }
    LOG_INFO("stopping", FIELD_TEXT("signal", number == SIGTERM ? "SIGTERM" : "SIGINT"));
    notify_stopping();
    node_stop(node);
}

/* --- Start --- */

/* Opens the parts that need only the event loop. */
static enum conclave_code open_base(struct node *node)
{
    int rv = uv_timer_init(&node->loop, &node->timer);
    ASSERT(rv == 0);
    node->timer.data = node;
    rv = uv_timer_init(&node->loop, &node->watch);
    ASSERT(rv == 0);
    descriptors_open(&node->descriptors);
    TRY(net_open(&node->loop, node_iterate, node, &node->net));
    const struct descriptors *descriptors = &node->descriptors;
    net_limit_half_open(node->net, descriptors->half_open);
    TRY(clients_open(node->net, descriptors->clients + descriptors->turned_away, &node->clients));
    TRY(log_writer_open(&node->loop, node->storage.log, &node->probes->instruments, on_written,
                        node, &node->writer));
    return node_open_signatures(node);
}

static void host_save(void *context, struct slice bytes)
{
    signing_store_save(&((struct node *)context)->signing_store, bytes);
}

static void on_saved(void *context, enum conclave_code code)
{
    struct node *node = context;
    if (node->replica != NULL && node->phase < NODE_PHASE_CLOSING) {
        replica_saved(node->replica, code);
    }
}

static enum conclave_code open_signing_store(struct node *node)
{
    node->signing_store_open = true;
    enum conclave_code code = signing_store_open(&node->signing_store, &node->loop, node->config,
                                                 &node->storage, on_saved, node, &node->error);
    if (code == CONCLAVE_NO_MEMORY) {
        settings_error_set(&node->error, "cannot start: %s", conclave_code_text(code));
    }
    return code;
}

static void host_consent(void *context, struct replica_consent *consent)
{
    struct node *node = context;
    const struct settings *settings = &node->config->settings;
    const char *data_dir = settings_text(settings, SETTING_DATA_DIR);
    if (node->behind_since_ms == 0) {
        struct replica_status status;
        replica_status(node->replica, &status);
        node->behind_since_ms =
            behind_file_since_ms(data_dir, clock_wall_ms(&clock_system), status.time_ms);
    }
    behind_file_touch(data_dir);
    consent->since_ms = node->behind_since_ms;
    consent->is_held = settings_number(settings, SETTING_HOLD_RAISE) != 0;
    rpc_consent(node->rpc, consent);
}

static enum conclave_code open_replica(struct node *node)
{
    node->replica_host = (struct replica_host){
        .context = node,
        .send = host_send,
        .persist = host_persist,
        .decided = host_decided,
        .readable = host_readable,
        .event = host_event,
        .save = host_save,
        .members_changed = host_roles_changed,
        .failed = host_failed,
        .repaired = node_repaired,
        .read_log = host_read_log,
        .verify = node_verify_for_replica,
        .reaches = host_reaches,
        .logged = node_logged,
        .consent = host_consent,
    };
    node->log_reader =
        (struct log_reader){.loop = &node->loop, .done = on_log_read, .context = node};
    node->disk_space = (struct disk_space){
        .loop = &node->loop, .directory = settings_text(&node->config->settings, SETTING_DATA_DIR)};
    node->rpc_host = (struct rpc_host){
        .context = node,
        .send = host_client_send,
        .close = host_client_close,
        .pause = host_client_pause,
        .unsent = host_client_unsent,
        .verify = node_verify_for_rpc,
        .check_proofs = node_check_proofs,
        .random_bytes = host_random_bytes,
        .channel_binding = host_channel_binding,
        .peers = host_peers,
        .health = host_health,
        .security = node_security,
    };
    const struct replica_config replica_config = {
        .node_id = node->config->node_id,
        .heartbeat_ms = node->config->heartbeat_ms,
        .election_ms = node->config->election_ms,
        .log = node->storage.log,
        .kv = node->storage.kv,
        .clock = &clock_system,
        .boot_ms = process_since_boot_ms,
        .random = &random_system,
        .host = &node->replica_host,
        .signer = node->signing_store.signs ? &node->signing_store.signer : NULL,
        .applied = node->storage.applied_file.saved,
        .checked = &node->checked_file.saved,
        .saved = buffer_slice(&node->signing_store.saved),
        .crashed = crash_note_open(settings_text(&node->config->settings, SETTING_DATA_DIR)),
        .catchup = {.behind_entries = node->config->catch_up_entries,
                    .bytes_a_second = node->config->catch_up_bytes_a_second},
    };
    enum conclave_code code = replica_open(&replica_config, &node->replica);
    if (code == CONCLAVE_OK) {
        struct rpc_limits limits = rpc_limits_of(node->config->connection_rate,
                                                 node->config->member_rate, node->config->idle_ms);
        limits.disk = rpc_disk_share(node->config->member_mib);
        limits.connections = node->descriptors.clients;
        const struct rpc_config rpc_config = {
            .replica = node->replica,
            .clock = &clock_system,
            .host = &node->rpc_host,
            .version = version_number,
            .data_dir = settings_text(&node->config->settings, SETTING_DATA_DIR),
            .services = settings_text(&node->config->settings, SETTING_SERVICES),
            .limits = limits,
        };
        code = rpc_open(&rpc_config, &node->rpc);
    }
    if (code == CONCLAVE_BAD_VERSION) {
        settings_error_set(
            &node->error,
            "%s: the cluster uses a later state machine version than %u, the latest that this "
            "conclaved supports: nothing is damaged. Install a newer conclaved, the release that "
            "the other nodes run (conclave status), and start the node with it",
            settings_text(&node->config->settings, SETTING_DATA_DIR), STATE_VERSION_MAX);
        code = CONCLAVE_CONFIG;
    } else if (code == CONCLAVE_INTERNAL) {
        const char *data_dir = settings_text(&node->config->settings, SETTING_DATA_DIR);
        settings_error_set(
            &node->error,
            "%s: the log ends before the last entry that this node had applied, or has other "
            "entries there: it was restored from a copy, or truncated, and lacks acknowledged "
            "entries. Restore the newest log. If there is none, discard this one with `conclaved "
            "copied running %s`, and the node fetches the log from the others",
            data_dir, data_dir);
    } else if (code != CONCLAVE_OK) {
        node_diagnose_damage(node, code);
        settings_error_set(&node->error, "%s: %s",
                           settings_text(&node->config->settings, SETTING_DATA_DIR),
                           conclave_code_text(code));
    }
    return code;
}

/* Reports why listening failed. For a port in use, adds the process that has it. */
static enum conclave_code refuse_listen(struct node *node, enum conclave_code code,
                                        const char *address, const char *why)
{
    long pid = code == CONCLAVE_BUSY ? port_holder_find(address) : 0;
    if (pid != 0) {
        settings_error_set(&node->error, "%s (by the process with pid %ld)", why, pid);
    } else {
        settings_error_set(&node->error, "%s", why);
    }
    return code == CONCLAVE_BAD_VALUE || code == CONCLAVE_UNAUTHORISED ? CONCLAVE_CONFIG : code;
}

/* Returns the address at which to listen for peers or for clients: that of the first of the two
 * settings that is set, else that from `conclaved readdress`, the ticket or genesis. */
static const char *listen_address(const struct node *node, enum setting listen,
                                  enum setting advertise)
{
    const struct storage *storage = &node->storage;
    const char *given = settings_text(&node->config->settings, listen);
    bool for_peers = listen == SETTING_LISTEN_PEER;
    given = given[0] != '\0' ? given : settings_text(&node->config->settings, advertise);
    if (given[0] != '\0') {
        return given;
    }
    const struct new_address *moved = new_addresses_find(&node->moved, node->config->node_id);
    if (moved != NULL) {
        return for_peers ? moved->peer : moved->client;
    }
    if (storage->joined) {
        return for_peers ? storage->ticket.peer_address : storage->ticket.client_address;
    }
    const struct genesis_file_node *self =
        genesis_file_find(&storage->genesis, node->config->node_id);
    ASSERT(self != NULL);
    return for_peers ? self->peer_address : self->client_address;
}

static enum conclave_code listen_all(struct node *node)
{
    struct codec_error why;
    const char *peer = listen_address(node, SETTING_LISTEN_PEER, SETTING_ADVERTISE_PEER);
    const char *client = listen_address(node, SETTING_LISTEN_CLIENT, SETTING_ADVERTISE_CLIENT);
    enum conclave_code code = peers_listen(node->peers, peer, &why);
    if (code != CONCLAVE_OK) {
        return refuse_listen(node, code, peer, why.text);
    }
    peers_advertise(node->peers, settings_text(&node->config->settings, SETTING_ADVERTISE_PEER));
    code = clients_listen(node->clients, client, node->config->client_certificates_required, &why);
    if (code != CONCLAVE_OK) {
        return refuse_listen(node, code, client, why.text);
    }
    LOG_INFO("listening", FIELD_TEXT("peers", peer), FIELD_TEXT("clients", client),
             FIELD_TEXT("tls", node->tls == NULL ? "off" : "on"));
    return CONCLAVE_OK;
}

static enum conclave_code node_open(struct node *node)
{
    enum conclave_code code = open_base(node);
    if (code != CONCLAVE_OK) {
        settings_error_set(&node->error, "cannot start: %s", conclave_code_text(code));
        return code;
    }
    /* With `ca_key`, the certificate is made for the node key, which the signing store may create.
     * Other nodes open that store only once they listen, because it records that they have run. */
    const bool signs_early = node->config->has_ca_key;
    if (signs_early) {
        TRY(open_signing_store(node));
    }
    TRY(node_open_certificates(node));
    TRY(node_open_peers(node));
    /* Listen first, because a node that cannot be reached must not take part in the cluster. */
    code = listen_all(node);
    if (code == CONCLAVE_OK && node->probes->http != NULL) {
        monitoring_server_show_stores(node->probes->http, node->storage.log,
                                      node->storage.durable_kv);
    }
    probes_start(node->probes, "looking for committed entries");
    TRY(code);
    if (!signs_early) {
        TRY(open_signing_store(node));
    }
    TRY(open_replica(node));
    TRY(node_open_scrub(node));
    signals_yield(&node->signals, &node->loop, on_signal, node);
    node->signals_open = true;
    monitoring_serve(node);
    clients_serve(node->clients, node->rpc);
    peers_start(node->peers);
    set_timer(node);
    loop_time_open(&node->loop_time, &node->loop, &node->probes->instruments.late_turns);
    return CONCLAVE_OK;
}

static void log_start(const struct node *node)
{
    char cluster[33];
    sodium_bin2hex(cluster, sizeof cluster, node->storage.identity.cluster_id, 16);
    LOG_INFO("started", FIELD_TEXT("version", version_number), FIELD_TEXT("cluster", cluster),
             FIELD_TEXT("data_dir", settings_text(&node->config->settings, SETTING_DATA_DIR)),
             FIELD_U64("nodes", node->storage.genesis.node_count),
             FIELD_U64("last", log_last_index(node->storage.log)),
             FIELD_U64("pid", (uint64_t)getpid()));
}

static void choose_signature_library(const struct config *config)
{
    const char *problem = "the setting lib25519 is off";
    enum fast_verify_state state = config->lib25519 ? fast_verify_start(&problem)
                                                    : FAST_VERIFY_MISSING;
    if (state == FAST_VERIFY_ON) {
        LOG_INFO("checking signatures with lib25519 and libsodium");
    } else if (state == FAST_VERIFY_MISSING) {
        LOG_INFO("checking signatures with libsodium alone", FIELD_TEXT("reason", problem));
    } else {
        LOG_WARN("checking signatures with libsodium alone", FIELD_TEXT("reason", problem));
    }
}

/* Closes everything but the storage. The event loop has ended. */
static void close_parts(struct node *node)
{
    if (node->probes->http != NULL) {
        monitoring_server_withdraw(node->probes->http);
    }
    tls_context_release(node->tls);
    known_disks_close(node->known_disks);
    known_logs_close(node->known_logs);
    node_close_signatures(node);
    if (node->replica != NULL) {
        replica_close(node->replica);
    }
    if (node->signing_store_open) {
        signing_store_close(&node->signing_store);
    }
    rpc_close(node->rpc);
    if (node->clients != NULL) {
        clients_close(node->clients);
    }
}

/* Opens and runs the node until it stops. Sets `again` if its stored data turned out to be damaged
 * and the node can be opened again. */
static enum node_status run_once(struct node *node, bool *again)
{
    bool ended;
    *again = false;
    enum node_status opened = node_open_storage(node, &ended);
    if (opened != NODE_STOPPED || ended) {
        return opened;
    }
    enum conclave_code code = CONCLAVE_OK;
    int rv = uv_loop_init(&node->loop);
    if (rv == 0) {
        rv = uv_loop_configure(&node->loop, UV_METRICS_IDLE_TIME);
    }
    if (rv != 0) {
        settings_error_set(&node->error, "cannot start: %s", uv_strerror(rv));
        storage_close(&node->storage);
        return node_report(node, CONCLAVE_IO);
    }
    enum node_status status = NODE_STOPPED;
    code = node_open(node);
    if (code == CONCLAVE_OK) {
        choose_signature_library(node->config);
        log_start(node);
        notify_ready();
    } else {
        status = node_report(node, code);
        *again = code == CONCLAVE_CORRUPT;
        node_close(node);
    }
    rv = uv_run(&node->loop, UV_RUN_DEFAULT);
    ASSERT(rv == 0);
    rv = uv_loop_close(&node->loop);
    ASSERT(rv == 0);
    close_parts(node);
    if (status != NODE_STOPPED) {
        storage_close(&node->storage);
        return status;
    }
    loop_time_close(&node->loop_time);
    if (storage_close_clean(&node->storage) != CONCLAVE_OK) {
        LOG_WARN("cannot store the state: the next start applies the last entries again");
    }
    LOG_INFO("stopped");
    return status;
}

enum node_status node_run(const struct config *config)
{
    ASSERT(config != NULL);
    static struct node node; /* static, because it is large; a process has one node */
    static struct probes probes;
    node = (struct node){.config = config, .probes = &probes};
    enum conclave_code code = signals_open();
    if (code != CONCLAVE_OK) {
        settings_error_set(&node.error, "cannot start: no descriptor for signals");
        return node_report(&node, code);
    }
    signals_install(SIGNALS_STARTING, NODE_STOPPED);
    code = probes_open(config, &probes, &node.error);
    enum node_status status = code == CONCLAVE_OK ? NODE_STOPPED : node_report(&node, code);
    bool again = code == CONCLAVE_OK;
    for (unsigned times = 0; again && times < NODE_OPEN_TIMES; times++) {
        node = (struct node){.config = config, .probes = &probes};
        status = run_once(&node, &again);
    }
    probes_close(&probes);
    signals_close();
    return status;
}
