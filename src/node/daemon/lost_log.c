/* See the header. */
#include "node/daemon/lost_log.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "common/auth/auth.h"
#include "common/base/log_repeat.h"
#include "common/base/state_version.h"
#include "common/base/version.h"
#include "common/service/settings_file.h"
#include "node/consensus/raft/message.h"
#include "node/consensus/replica.h"
#include "node/daemon/certificates.h"
#include "node/daemon/join_file.h"
#include "node/daemon/known_disks.h"
#include "node/daemon/readdress.h"
#include "node/daemon/signals.h"
#include "common/net/peers.h"
#include "common/service/notify.h"

#define SEND_MS 300u   /* interval between messages to each node */
#define LOG_MS  30000u /* interval between log lines */

struct lost {
    const struct config *config;
    const char *data_dir;
    struct node_file *node_file;
    struct settings_error *error;
    uv_loop_t loop;
    uv_timer_t timer;
    struct signals signals;
    bool signals_open;
    struct net *net;
    struct tls_context *tls;
    struct certificates_warnings certificates;
    /* certificates_stamp of the files when last loaded, and when last checked */
    uint64_t certificates_read, certificates_seen;
    uint64_t certificates_checked_ms;
    struct known_disks *known_disks;
    struct peers *peers;
    struct monitoring_server *http; /* NULL: no HTTP address is configured */
    struct buffer message;
    uint8_t token_hash[AUTH_SHA256_BYTES];
    uint64_t logged_ms;
    bool closing;
    enum lost_log_end end;
};

static const char *data_dir_of(const struct config *config)
{
    return settings_text(&config->settings, SETTING_DATA_DIR);
}

/* Counts this start, as replica_count_start does for a node with a log. */
static enum conclave_code count_start(struct lost *lost)
{
    struct disk_shown *disk = &lost->node_file->disk;
    const uint64_t number = random_next(&random_system);
    if (disk->start_count == DISK_STARTS) {
        memmove(disk->starts[0], disk->starts[1], (size_t)(DISK_STARTS - 1) * DISK_START_BYTES);
        disk->start_count--;
    }
    memcpy(disk->starts[disk->start_count], &number, DISK_START_BYTES);
    disk->start_count++;
    disk->generation++;
    return node_file_save(lost->data_dir, lost->node_file, lost->error);
}

/* --- The end --- */

static void on_net_closed(void *context)
{
    ((struct lost *)context)->net = NULL;
}

static void on_peers_closed(void *context)
{
    struct lost *lost = context;
    lost->peers = NULL;
    net_close(lost->net, on_net_closed, lost);
}

static void finish(struct lost *lost, enum lost_log_end end)
{
    if (lost->closing) {
        return;
    }
    lost->closing = true;
    lost->end = end;
    uv_close((uv_handle_t *)&lost->timer, NULL);
    if (lost->signals_open) {
        uv_close((uv_handle_t *)&lost->signals.poll, NULL);
        signals_install(SIGNALS_STARTING, 0);
    }
    if (lost->peers != NULL) {
        peers_close(lost->peers, on_peers_closed, lost);
    } else if (lost->net != NULL) {
        net_close(lost->net, on_net_closed, lost);
    }
}

static enum conclave_code load_certificates(struct lost *lost, enum certificates_time time,
                                            struct settings_error *error)
{
    struct tls_context *tls;
    lost->certificates_read = lost->certificates_seen = certificates_stamp(lost->config);
    enum conclave_code code =
        certificates_open(lost->config, lost->node_file->ticket.cluster_id, time, &tls, error);
    if (code != CONCLAVE_OK) {
        lost->certificates_read = 0; /* try again at each check */
        return code;
    }
    tls_context_release(lost->tls);
    lost->tls = tls;
    net_set_tls(lost->net, tls);
    lost->certificates = (struct certificates_warnings){0};
    return CONCLAVE_OK;
}

/* Loads the certificates if their files were replaced. A renewed certificate may be what this node
 * needs to reach the other nodes. */
static void watch_certificates(struct lost *lost, uint64_t now_ms)
{
    struct settings_error error;
    if (lost->tls == NULL || now_ms - lost->certificates_checked_ms < CERTIFICATES_WATCH_MS) {
        return;
    }
    lost->certificates_checked_ms = now_ms;
    if (certificates_replaced(lost->config, lost->certificates_read, &lost->certificates_seen) ||
        certificates_need_renewal(lost->tls, clock_wall_ms(&clock_system))) {
        if (load_certificates(lost, CERTIFICATES_VALID_NOW, &error) == CONCLAVE_OK) {
            certificates_log_reloaded(lost->config);
        } else {
            LOG_REPEATING(LOGGER_ERROR, log_repeat_subject(0, error.text), CERTIFICATES_KEPT,
                          FIELD_TEXT("reason", error.text));
        }
    }
    certificates_watch(&lost->certificates, lost->tls, &clock_system);
}

/* Handles SIGHUP as a running node does: reopens the log file and loads the certificates. */
static void reload(struct lost *lost)
{
    struct settings_error error;
    notify_reloading();
    signals_reopen_log();
    settings_log_changes(&lost->config->settings);
    if (lost->tls != NULL &&
        load_certificates(lost, CERTIFICATES_VALID_NOW, &error) != CONCLAVE_OK) {
        LOG_ERROR(CERTIFICATES_KEPT, FIELD_TEXT("reason", error.text));
    } else if (lost->tls != NULL) {
        certificates_log_reloaded(lost->config);
    }
    notify_ready();
}

static void on_signal(void *context, int number)
{
    struct lost *lost = context;
    if (number == SIGHUP) {
        reload(lost);
        return;
    }
    LOG_INFO("stopping", FIELD_TEXT("signal", number == SIGTERM ? "SIGTERM" : "SIGINT"));
    notify_stopping();
    finish(lost, LOST_LOG_STOPPED);
}

/* --- Messages --- */

/* Returns the reason for waiting, for the log and /readyz. */
static const char *why_waiting(struct lost *lost)
{
    struct peers_status status[LIMIT_NODES];
    const char *refusal = peers_refusal(lost->peers);
    if (refusal[0] != '\0') {
        return refusal;
    }
    unsigned count = peers_status(lost->peers, status);
    unsigned connected = 0;
    for (unsigned i = 0; i < count; i++) {
        connected += status[i].connected;
    }
    return connected == 0 ? "no other node is reached"
                          : "the other nodes have not removed it from the configuration yet, which "
                            "needs a leader and a majority";
}

static void show(struct lost *lost)
{
    if (lost->http != NULL) {
        struct monitoring_view view = {
            .phase = MONITORING_LOST, .taken_ms = monotonic_now_ms(), .data_dir = lost->data_dir};
        if (lost->tls != NULL) {
            view.wall_ms = clock_wall_ms(&clock_system);
            view.certificate_begins_ms = tls_context_certificate(lost->tls)->begins_ms;
            view.certificate_ends_ms = tls_context_certificate(lost->tls)->ends_ms;
            view.ca_ends_ms = tls_context_ca_expires_ms(lost->tls);
        }
        (void)snprintf(view.why, sizeof view.why, "%s", why_waiting(lost));
        monitoring_server_publish(lost->http, &view);
    }
}

static void on_timer(uv_timer_t *timer)
{
    struct lost *lost = timer->data;
    const struct message_lost_log report = {
        .token_hash = slice_of(lost->token_hash, sizeof lost->token_hash)};
    uint64_t now_ms = monotonic_now_ms();
    buffer_clear(&lost->message);
    message_write_lost_log(&lost->message, MESSAGE_LOST_LOG, &report);
    struct peers_status status[LIMIT_NODES];
    unsigned count = peers_status(lost->peers, status);
    for (unsigned i = 0; i < count && lost->message.status == CONCLAVE_OK; i++) {
        if (status[i].connected) {
            peers_send(lost->peers, status[i].node_id, buffer_slice(&lost->message));
        }
    }
    if (now_ms - lost->logged_ms >= LOG_MS) {
        lost->logged_ms = now_ms;
        LOG_WARN("this node has lost its log, and waits for its removal from the configuration",
                 FIELD_TEXT("why", why_waiting(lost)));
    }
    watch_certificates(lost, now_ms);
    show(lost);
}

static void on_free(struct lost *lost, uint64_t node_id, const struct message_lost_log *message)
{
    struct node_file *node_file = lost->node_file;
    if (node_file->log != NODE_FILE_LOG_LOST ||
        memcmp(message->token_hash.data, lost->token_hash, sizeof lost->token_hash) != 0) {
        return;
    }
    LOG_INFO("this node was removed from the configuration, and returns with a new log",
             FIELD_U64("leader", node_id), FIELD_U64("term", message->term),
             FIELD_U64("index", message->index));
    node_file->log = NODE_FILE_LOG_FREE;
    node_file->leader_id = node_id;
    node_file->term = message->term;
    node_file->votes_after = message->index;
    node_file->since_s = clock_wall_ms(&clock_system) / 1000;
    enum conclave_code code = node_file_save(lost->data_dir, node_file, lost->error);
    finish(lost, code == CONCLAVE_OK ? LOST_LOG_FREE : LOST_LOG_FAILED);
}

static void on_message(void *context, uint64_t node_id, struct slice bytes)
{
    struct lost *lost = context;
    struct message message;
    if (lost->closing || message_decode(&message, node_id, bytes) != CONCLAVE_OK) {
        return;
    }
    if (message.type == MESSAGE_MAY_RETURN) {
        on_free(lost, node_id, &message.lost_log);
    }
    message_close(&message);
}

/* --- Start --- */

static void on_remember(void *context, const struct peers_disk *disk)
{
    known_disks_add(((struct lost *)context)->known_disks, disk);
}

static void on_remembered(void *context, uint64_t node_id, enum conclave_code code)
{
    struct lost *lost = context;
    if (lost->peers != NULL) {
        peers_remembered(lost->peers, node_id, code);
    }
}

/* Accepts a peer's new disk if the disk's id was derived from the token that it presents. This node
 * cannot check the token itself, because it has lost its state. Refusing by mistake would do harm,
 * because a single refusal keeps the peer out of the cluster. */
static bool on_vouched_again(void *context, uint64_t node_id, struct slice token,
                             const uint8_t disk_id[DISK_ID_BYTES], uint64_t votes_after)
{
    uint8_t of_token[REPLICA_DISK_BYTES];
    (void)context;
    (void)node_id;
    (void)votes_after;
    replica_disk_of_token(token, of_token);
    return memcmp(of_token, disk_id, sizeof of_token) == 0;
}

static bool on_removed(void *context, uint64_t node_id)
{
    (void)context;
    (void)node_id;
    return false; /* a peer that the other nodes announce is still in the cluster */
}

static enum conclave_code open_peers(struct lost *lost)
{
    const struct node_file *node_file = lost->node_file;
    struct peers_node nodes[LIMIT_NODES] = {0};
    struct new_addresses moved;
    struct codec_error why;
    TRY(new_addresses_read(data_dir_of(lost->config), &moved, lost->error));
    struct peers_config config = {
        .net = lost->net,
        .node_id = node_file->ticket.node_id,
        .program_version = version_number,
        .rules = STATE_VERSION_MAX,
        .nodes = nodes,
        .node_count = node_file->ticket.node_count,
        .clock = &clock_system,
        .random = &random_system,
        .received = on_message,
        .remember = on_remember,
        /* accept any first disk, because the leader may have joined after this node's last
         * contact */
        .vouched = NULL,
        .vouched_again = on_vouched_again,
        .removed = on_removed,
        .shares_ca_key = lost->config->has_ca_key,
        .context = lost,
        .disk = node_file->disk,
    };
    if (node_file->has_lost_token) {
        config.token = slice_of(node_file->lost_token, sizeof node_file->lost_token);
    }
    memcpy(config.cluster_id, node_file->ticket.cluster_id, sizeof config.cluster_id);
    for (unsigned i = 0; i < node_file->ticket.node_count; i++) {
        nodes[i].node_id = node_file->ticket.nodes[i].node_id;
        memcpy(nodes[i].address, node_file->ticket.nodes[i].address, sizeof nodes[i].address);
    }
    new_addresses_apply(&moved, nodes, node_file->ticket.node_count);
    config.disks = known_disks_list(lost->known_disks, &config.disk_count);
    enum conclave_code code = peers_open(&config, &lost->peers);
    if (code != CONCLAVE_OK) {
        settings_error_set(lost->error, "cannot start: %s", conclave_code_text(code));
        return code;
    }
    const char *address = settings_text(&lost->config->settings, SETTING_LISTEN_PEER);
    const struct new_address *own = new_addresses_find(&moved, node_file->ticket.node_id);
    const char *advertised = settings_text(&lost->config->settings, SETTING_ADVERTISE_PEER);
    address = address[0] != '\0' ? address : advertised;
    if (address[0] == '\0') {
        address = own != NULL ? own->peer : node_file->ticket.peer_address;
    }
    code = peers_listen(lost->peers, address, &why);
    if (code != CONCLAVE_OK) {
        settings_error_set(lost->error, "%s", why.text);
        return code;
    }
    peers_advertise(lost->peers, advertised);
    peers_start(lost->peers);
    return CONCLAVE_OK;
}

static enum conclave_code open_parts(struct lost *lost)
{
    char path[SETTINGS_VALUE_BYTES + 16];
    (void)snprintf(path, sizeof path, "%s/peers", lost->data_dir);
    enum conclave_code code = net_open(&lost->loop, NULL, NULL, &lost->net);
    if (code != CONCLAVE_OK) {
        settings_error_set(lost->error, "cannot start: %s", conclave_code_text(code));
        return code;
    }
    if (lost->config->tls) {
        TRY(load_certificates(lost, CERTIFICATES_ANY_TIME, lost->error));
    }
    TRY(known_disks_open(&lost->loop, path, on_remembered, lost, &lost->known_disks, lost->error));
    return open_peers(lost);
}

/* Adds the addresses from the configured join file to `node_file`, because all other nodes may have
 * been replaced since this node's last contact. */
static void add_ticket_addresses(const struct config *config, struct node_file *node_file)
{
    struct join_ticket given;
    struct settings_error why;
    if (config->join == NULL) {
        return;
    }
    if (join_file_read(config->join, &given, &why) != CONCLAVE_OK) {
        LOG_WARN("cannot read the ticket: using the last known addresses of the other nodes",
                 FIELD_TEXT("reason", why.text));
    } else if (given.node_id == node_file->ticket.node_id &&
               memcmp(given.cluster_id, node_file->ticket.cluster_id, sizeof given.cluster_id) ==
                   0) {
        join_ticket_add_nodes(&node_file->ticket, &given);
    }
}

enum lost_log_end lost_log_wait(const struct config *config, const struct probes *probes,
                                struct node_file *node_file, struct settings_error *error)
{
    ASSERT(config != NULL && probes != NULL && node_file != NULL &&
           node_file->log == NODE_FILE_LOG_LOST && error != NULL);
    static struct lost lost; /* static because of its size; there is one per process */
    lost = (struct lost){.config = config,
                         .data_dir = data_dir_of(config),
                         .node_file = node_file,
                         .http = probes->http,
                         .error = error};
    add_ticket_addresses(config, node_file);
    if (count_start(&lost) != CONCLAVE_OK) {
        return LOST_LOG_FAILED;
    }
    int rv = uv_loop_init(&lost.loop);
    if (rv != 0) {
        settings_error_set(error, "cannot start: %s", uv_strerror(rv));
        return LOST_LOG_FAILED;
    }
    join_token_hash(slice_of(node_file->ticket.token, sizeof node_file->ticket.token),
                    lost.token_hash);
    buffer_init(&lost.message, LIMIT_PEER_FRAME_BYTES);
    rv = uv_timer_init(&lost.loop, &lost.timer);
    ASSERT(rv == 0);
    lost.timer.data = &lost;
    if (open_parts(&lost) == CONCLAVE_OK) {
        rv = uv_timer_start(&lost.timer, on_timer, 0, SEND_MS);
        ASSERT(rv == 0);
        signals_yield(&lost.signals, &lost.loop, on_signal, &lost);
        lost.signals_open = true;
        notify_ready();
    } else {
        finish(&lost, LOST_LOG_FAILED);
    }
    rv = uv_run(&lost.loop, UV_RUN_DEFAULT);
    ASSERT(rv == 0);
    rv = uv_loop_close(&lost.loop);
    ASSERT(rv == 0);
    tls_context_release(lost.tls);
    known_disks_close(lost.known_disks);
    buffer_close(&lost.message);
    return lost.end;
}
