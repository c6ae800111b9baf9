/* Connects a node to its peers: certificates, connections, and the disk ids of the peers.
 *
 * The happy path is: load the certificates and the list of known disks -> open the connections ->
 * accept each calling peer once its disk is stored in the list. The failure modes are: invalid
 * certificates (the node does not start; a reload keeps the old ones), and a peer that refuses this
 * node's disk or reports that this node was removed (the node takes no part, see
 * node_check_refused). */
#include "node/daemon/node_internal.h"

#include <stdio.h>

#include "common/base/log_repeat.h"
#include "common/base/state_version.h"
#include "common/base/version.h"

/* --- Certificates --- */

/* Loads the certificates. Existing connections keep the old ones. */
static enum conclave_code load_certificates(struct node *node, enum certificates_time time,
                                            struct settings_error *error)
{
    struct tls_context *context;
    node->certificates_read = node->certificates_seen = certificates_stamp(node->config);
    TRY(certificates_open(node->config, node->storage.identity.cluster_id, time, &context, error));
    tls_context_release(node->tls);
    node->tls = context;
    net_set_tls(node->net, context);
    node->certificates = (struct certificates_warnings){0};
    certificates_watch(&node->certificates, context, &clock_system);
    return CONCLAVE_OK;
}

/* Loads replaced certificates. After a failure every later check tries again, because the operator
 * may fix the cause without changing certificates_stamp: the mode of the key file, for example, or
 * the clock. */
static bool replace_certificates(struct node *node, struct settings_error *error)
{
    node->certificates_refused = load_certificates(node, CERTIFICATES_VALID_NOW, error) !=
                                 CONCLAVE_OK;
    if (node->certificates_refused) {
        node->certificates_read = 0;
        return false;
    }
    certificates_log_reloaded(node->config);
    return true;
}

static void on_watch(uv_timer_t *timer)
{
    struct node *node = timer->data;
    struct settings_error error;
    bool due =
        certificates_replaced(node->config, node->certificates_read, &node->certificates_seen) ||
        certificates_need_renewal(node->tls, clock_wall_ms(&clock_system));
    if (due && !replace_certificates(node, &error)) {
        LOG_REPEATING(LOGGER_ERROR, log_repeat_subject(0, error.text), CERTIFICATES_KEPT,
                      FIELD_TEXT("reason", error.text));
    }
    if (node->tls != NULL) {
        certificates_watch(&node->certificates, node->tls, &clock_system);
    }
    if (node->peers != NULL && node->phase < NODE_PHASE_CLOSING) {
        peers_check_keys(node->peers);
    }
}

enum conclave_code node_open_certificates(struct node *node)
{
    if (!node->config->tls) {
        return CONCLAVE_OK;
    }
    node->watch.data = node;
    int rv = uv_timer_start(&node->watch, on_watch, CERTIFICATES_WATCH_MS, CERTIFICATES_WATCH_MS);
    ASSERT(rv == 0);
    return load_certificates(node, CERTIFICATES_ANY_TIME, &node->error);
}

void node_reload_certificates(struct node *node)
{
    struct settings_error error;
    if (!node->config->tls || node->phase >= NODE_PHASE_CLOSING) {
        return;
    }
    if (!replace_certificates(node, &error)) {
        LOG_ERROR(CERTIFICATES_KEPT, FIELD_TEXT("reason", error.text));
    }
}

/* --- Disks --- */

void node_check_refused(struct node *node)
{
    const char *why = peers_refusal(node->peers);
    bool refused = why[0] != '\0';
    if (refused && !node->refused) {
        LOG_ERROR(peers_removed(node->peers)
                      ? "this node was removed from the cluster, and takes no part in it: stop it, "
                        "and disable its service; to bring this machine back, add it as a new node "
                        "(conclave cluster add)"
                      : "the others refuse this node: it takes no part in the cluster",
                  FIELD_TEXT("reason", why));
        replica_give_up(node->replica);
    } else if (!refused && node->refused) {
        LOG_INFO("the other nodes no longer refuse this node");
    }
    node->refused = refused;
}

static void on_remember(void *context, const struct peers_disk *disk)
{
    known_disks_add(((struct node *)context)->known_disks, disk);
}

static void on_remembered(void *context, uint64_t node_id, enum conclave_code code)
{
    struct node *node = context;
    if (node->peers != NULL) {
        peers_remembered(node->peers, node_id, code);
    }
}

/* Describes this node's disk and log for the handshake. */
static enum conclave_code show_disk(struct log *log, const struct replica_identity *identity,
                                    struct disk_shown *disk)
{
    struct log_vote vote = {0};
    static_assert(sizeof disk->starts == sizeof identity->starts, "as many, and as long");
    memcpy(disk->id, identity->disk_id, sizeof disk->id);
    disk->generation = identity->generation;
    disk->start_count = identity->start_count;
    memcpy(disk->starts, identity->starts, sizeof disk->starts);
    enum conclave_code code = log_load_vote(log, &vote);
    disk->log_term = vote.term;
    disk->log_index = log_last_index(log);
    disk->votes_after = identity->votes_after;
    return code;
}

/* --- Positions of the peers' logs --- */

#define LOGS_SAVE_MS 30000u

void node_logged(void *context, uint64_t node_id, uint64_t term, uint64_t index)
{
    struct node *node = context;
    if (node->phase < NODE_PHASE_CLOSING && peers_learn_log(node->peers, node_id, term, index)) {
        node->logs_changed = true;
    }
}

/* Records the last log position that a peer has acknowledged to this leader. */
static void learn_acknowledged(void *context, uint64_t node_id)
{
    struct node *node = context;
    uint64_t term, index;
    if (node->replica != NULL && replica_acknowledged(node->replica, node_id, &term, &index)) {
        node_logged(node, node_id, term, index);
    }
}

void node_save_log_positions(struct node *node)
{
    uint64_t now_ms = uv_now(&node->loop);
    if (!node->logs_changed || (!node->logs_due && now_ms - node->logs_saved_ms < LOGS_SAVE_MS)) {
        return;
    }
    struct peers_disk disks[LIMIT_NODE_IDS];
    unsigned count = peers_disks(node->peers, disks);
    if (known_logs_save(node->known_logs, disks, count)) {
        node->logs_changed = node->logs_due = false;
        node->logs_saved_ms = now_ms;
    }
}

void node_security(void *context, struct rpc_security *security)
{
    const struct node *node = context;
    *security = (struct rpc_security){.encrypted = node->tls != NULL,
                                      .refusal = peers_refusal(node->peers)};
    if (node->tls != NULL) {
        security->certificate_ends_ms = tls_context_certificate(node->tls)->ends_ms;
        security->ca_ends_ms = tls_context_ca_expires_ms(node->tls);
    }
    const struct tls_authority *ca = node->tls == NULL ? NULL : tls_context_authority(node->tls);
    if (ca != NULL) {
        security->ca_hash = slice_of(ca->key_hash, sizeof ca->key_hash);
        security->ca = buffer_slice(&ca->certificates);
        security->ca_key = buffer_slice(&ca->key);
    }
}

/* --- Connections --- */

static void on_message(void *context, uint64_t node_id, struct slice message)
{
    struct node *node = context;
    node_check_refused(node);
    if (node->phase < NODE_PHASE_CLOSING && !node->refused) {
        replica_receive(node->replica, node_id, message);
    }
}

static void on_peer_lost(void *context, uint64_t node_id)
{
    struct node *node = context;
    if (node->replica != NULL && node->phase < NODE_PHASE_CLOSING) {
        learn_acknowledged(node, node_id);
        node->logs_due = true; /* the peer may return with another disk */
        replica_peer_lost(node->replica, node_id);
    }
}

static void on_handshake(void *context, uint64_t node_id, uint32_t rules)
{
    struct node *node = context;
    if (node->replica != NULL && node->phase < NODE_PHASE_CLOSING) {
        replica_peer_runs(node->replica, node_id, rules);
    }
}

static bool on_vouched(void *context, uint64_t node_id, struct slice token)
{
    const struct node *node = context;
    return node->replica != NULL && replica_vouches(node->replica, node_id, token);
}

static bool on_vouched_again(void *context, uint64_t node_id, struct slice token,
                             const uint8_t disk_id[DISK_ID_BYTES], uint64_t votes_after)
{
    const struct node *node = context;
    return node->replica != NULL &&
           replica_vouches_again(node->replica, node_id, token, disk_id, votes_after);
}

static bool on_removed(void *context, uint64_t node_id)
{
    const struct node *node = context;
    return node->replica != NULL && replica_has_removed(node->replica, node_id);
}

static enum peers_pin on_pin(void *context, uint64_t node_id, uint8_t key[CERTIFICATE_KEY_BYTES])
{
    const struct node *node = context;
    bool pinned;
    if (node->replica == NULL || !replica_pin(node->replica, node_id, &pinned, key)) {
        return PEERS_PIN_UNKNOWN;
    }
    return pinned ? PEERS_PIN_SET : PEERS_PIN_NONE;
}

/* Returns the nodes to contact before the log names any: those of the ticket, or those of
 * genesis. */
static unsigned first_nodes(const struct storage *storage, struct peers_node nodes[LIMIT_NODES])
{
    unsigned count = 0;
    if (storage->joined) {
        for (; count < storage->ticket.node_count; count++) {
            nodes[count].guest = true;
            nodes[count].node_id = storage->ticket.nodes[count].node_id;
            memcpy(nodes[count].address, storage->ticket.nodes[count].address,
                   sizeof nodes[count].address);
        }
        return count;
    }
    for (; count < storage->genesis.node_count; count++) {
        nodes[count].node_id = storage->genesis.nodes[count].node_id;
        memcpy(nodes[count].address, storage->genesis.nodes[count].peer_address,
               sizeof nodes[count].address);
    }
    return count;
}

/* Saves the announced addresses. After a failure, the next start learns them again. */
static void save_addresses(const struct node *node)
{
    struct settings_error error;
    if (new_addresses_save(settings_text(&node->config->settings, SETTING_DATA_DIR), &node->moved,
                           &error) != CONCLAVE_OK) {
        LOG_WARN("cannot store the addresses of other nodes", FIELD_TEXT("reason", error.text));
    }
}

static void on_found(void *context, uint64_t node_id, const char *address)
{
    struct node *node = context;
    if (new_addresses_learn(&node->moved, node_id, address)) {
        save_addresses(node);
    }
}

void node_set_peers(struct node *node, const struct peers_node *nodes, unsigned count)
{
    struct peers_node called[LIMIT_NODES];
    if (new_addresses_settle(&node->moved, node->config->node_id, nodes, count)) {
        save_addresses(node);
    }
    memcpy(called, nodes, count * sizeof called[0]);
    new_addresses_apply(&node->moved, called, count);
    peers_set_nodes(node->peers, called, count);
}

enum conclave_code node_open_peers(struct node *node)
{
    const struct storage *storage = &node->storage;
    const char *data_dir = settings_text(&node->config->settings, SETTING_DATA_DIR);
    char path[SETTINGS_VALUE_BYTES + 16];
    TRY(new_addresses_read(data_dir, &node->moved, &node->error));
    (void)snprintf(path, sizeof path, "%s/peers", data_dir);
    TRY(known_disks_open(&node->loop, path, on_remembered, node, &node->known_disks, &node->error));
    (void)snprintf(path, sizeof path, "%s/peers-logs", data_dir);
    enum conclave_code code = known_logs_open(&node->loop, path, &node->known_logs);
    if (code != CONCLAVE_OK) {
        settings_error_set(&node->error, "cannot start: %s", conclave_code_text(code));
        return code;
    }
    struct peers_disk disks[KNOWN_DISKS_MAX];
    struct peers_node nodes[LIMIT_NODES] = {0};
    struct peers_config config = {
        .net = node->net,
        .node_id = node->config->node_id,
        .program_version = version_number,
        .rules = STATE_VERSION_MAX,
        .nodes = nodes,
        .node_count = first_nodes(storage, nodes),
        .clock = &clock_system,
        .random = &random_system,
        .received = on_message,
        .greeted = on_handshake,
        .lost = on_peer_lost,
        .remember = on_remember,
        .vouched = on_vouched,
        .vouched_again = on_vouched_again,
        .judging = learn_acknowledged,
        .removed = on_removed,
        .found = on_found,
        .pin = on_pin,
        .shares_ca_key = node->config->has_ca_key,
        .context = node,
    };
    /* Use the saved addresses, because an empty log names no nodes yet. */
    new_addresses_apply(&node->moved, nodes, config.node_count);
    memcpy(config.cluster_id, storage->identity.cluster_id, sizeof config.cluster_id);
    code = show_disk(storage->log, &storage->identity, &config.disk);
    if (code != CONCLAVE_OK) {
        node_diagnose_damage(node, code); /* this is the first read of the vote */
        settings_error_set(&node->error, "%s: %s", storage->data_dir.log, conclave_code_text(code));
        return code;
    }
    if (storage->joined && storage->ticket.has_token) {
        config.token = slice_of(storage->ticket.token, sizeof storage->ticket.token);
    }
    const struct peers_disk *known = known_disks_list(node->known_disks, &config.disk_count);
    memcpy(disks, known, config.disk_count * sizeof disks[0]);
    known_logs_read(node->known_logs, disks, config.disk_count);
    config.disks = disks;
    code = peers_open(&config, &node->peers);
    if (code != CONCLAVE_OK) {
        settings_error_set(&node->error, "cannot start: %s", conclave_code_text(code));
    }
    return code;
}
