/* The connections to all nodes: the list of peers, sending, and closing. */
#include "common/base/logger.h"
#include "common/base/memory.h"
#include "common/base/mutant.h"
#include "common/net/peers_internal.h"

struct peer *peers_find_any(struct peers *peers, uint64_t node_id)
{
    for (unsigned i = 0; i < peers->peer_count; i++) {
        if (peers->peers[i].node_id == node_id) {
            return &peers->peers[i];
        }
    }
    return NULL;
}

struct peer *peers_find(struct peers *peers, uint64_t node_id)
{
    struct peer *peer = peers_find_any(peers, node_id);
    return peer != NULL && peer->is_member ? peer : NULL;
}

void peer_mark_seen(struct peer *peer)
{
    peer->seen = true;
    peer->last_seen_ms = clock_monotonic_ms(peer->peers->config.clock);
}

void peer_check_lost(struct peer *peer)
{
    const struct peers *peers = peer->peers;
    if (peers->config.lost != NULL && !peers->closing && peer->state != PEER_READY &&
        peer->incoming == NULL) {
        peers->config.lost(peers->config.context, peer->node_id);
    }
}

/* --- The nodes --- */

static void peer_init(struct peer *peer, struct peers *peers, const struct peers_node *node)
{
    ASSERT(node->node_id != 0);
    peer->is_member = true;
    peer->guest = node->guest;
    peer->peers = peers;
    peer->node_id = node->node_id;
    memcpy(peer->address, node->address, sizeof peer->address);
    memcpy(peer->other, node->other, sizeof peer->other);
    peer->called = peer->address;
    peer->state = PEER_WAITING;
    peer->error = NET_CLOSED;
    frame_reader_init(&peer->answers, HANDSHAKE_BYTES_MAX);
    int rv = uv_timer_init(net_loop(peers->config.net), &peer->timer);
    ASSERT(rv == 0);
    peer->timer.data = peer;
    peers->open++;
    for (unsigned i = 0; i < peers->disk_count; i++) {
        if (peers->disks[i].node_id == node->node_id) {
            peer->disk_known = true;
            peer->disk = peers->disks[i].disk;
        }
    }
}

void peer_hang_up(struct peer *peer)
{
    if (peer->outgoing != NULL) {
        net_connection_close(peer->outgoing, NET_OK);
    }
    if (peer->incoming != NULL) {
        net_connection_close(peer->incoming->connection, NET_OK);
    }
}

/* Marks a peer as part of the cluster, and updates its addresses. Reconnects if its address has
 * changed. */
static void peer_set(struct peer *peer, const struct peers_node *node)
{
    bool moved = strcmp(peer->address, node->address) != 0;
    peer->guest = node->guest;
    if (node->other[0] != '\0') {
        memcpy(peer->other, node->other, sizeof peer->other);
    }
    if (peer->is_member && !moved) {
        return;
    }
    memcpy(peer->address, node->address, sizeof peer->address);
    peer->is_member = true;
    if (peer->outgoing != NULL) {
        net_connection_close(peer->outgoing, NET_OK); /* the close callback dials the new address */
    } else if (peer->peers->started) {
        peer_dial_soon(peer);
    }
}

void peer_remove(struct peer *peer)
{
    LOG_INFO("a node was removed from the cluster", FIELD_U64("peer", peer->node_id));
    peer->is_member = false;
    peer->refused = peer->removed = false;
    int rv = uv_timer_stop(&peer->timer);
    ASSERT(rv == 0);
    peer_hang_up(peer);
}

static bool is_among(const struct peers_node *nodes, unsigned count, uint64_t node_id)
{
    for (unsigned i = 0; i < count; i++) {
        if (nodes[i].node_id == node_id) {
            return true;
        }
    }
    return false;
}

bool peers_was_removed(const struct peers *peers, uint64_t node_id)
{
    if (peers->config.removed != NULL) {
        return peers->config.removed(peers->config.context, node_id);
    }
    bool was = false;
    for (unsigned i = 0; i < peers->peer_count && !was; i++) {
        was = peers->peers[i].node_id == node_id && !peers->peers[i].is_member;
    }
    for (unsigned i = 0; i < peers->disk_count && !was; i++) {
        was = peers->disks[i].node_id == node_id;
    }
    return was;
}

static void add(struct peers *peers, const struct peers_node *node)
{
    if (peers->peer_count == LIMIT_NODE_IDS) {
        LOG_ERROR("too many nodes since the start of this process: restart it",
                  FIELD_U64("node", node->node_id));
        return;
    }
    struct peer *peer = &peers->peers[peers->peer_count++];
    peer_init(peer, peers, node);
    if (peers->started) {
        peer_dial_after(peer, 0);
    }
}

void peers_set_nodes(struct peers *peers, const struct peers_node *nodes, unsigned count)
{
    ASSERT(peers != NULL && !peers->closing && count <= LIMIT_NODES);
    for (unsigned i = 0; i < peers->peer_count; i++) {
        struct peer *peer = &peers->peers[i];
        bool goes = !peer->guest || peers_was_removed(peers, peer->node_id);
        if (peer->is_member && goes && !is_among(nodes, count, peer->node_id)) {
            peer_remove(peer);
        }
    }
    for (unsigned i = 0; i < count; i++) {
        struct peer *peer = peers_find_any(peers, nodes[i].node_id);
        if (peer != NULL) {
            peer_set(peer, &nodes[i]);
        } else if (nodes[i].node_id != peers->config.node_id) {
            add(peers, &nodes[i]);
        }
    }
}

void peers_meet(struct peers *peers, const struct peers_node *node)
{
    ASSERT(peers != NULL && node->guest);
    struct peer *known = peers_find_any(peers, node->node_id);
    /* A node that is connected to this one has announced its address itself. */
    bool told = known != NULL && known->incoming != NULL && known->incoming->address[0] != '\0';
    if (known != NULL && known->state != PEER_READY && !told &&
        strcmp(known->address, node->address) != 0) {
        memcpy(known->other, node->address, sizeof known->other); /* the node may have moved */
    }
    if (node->node_id != peers->config.node_id && known == NULL &&
        !peers_was_removed(peers, node->node_id)) {
        LOG_INFO("learned of a new node from another one", FIELD_U64("peer", node->node_id),
                 FIELD_TEXT("address", node->address));
        add(peers, node);
    }
}

/* --- All connections --- */

enum conclave_code peers_open(const struct peers_config *config, struct peers **peers)
{
    ASSERT(config != NULL && config->net != NULL && config->received != NULL && peers != NULL);
    ASSERT(config->node_id != 0 && config->node_count <= LIMIT_NODES);
    struct peers *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    made->config = *config;
    size_t version_size = strnlen(config->program_version, HANDSHAKE_VERSION_BYTES);
    memcpy(made->program_version, config->program_version, version_size);
    ASSERT(config->disk_count <= LIMIT_NODE_IDS);
    made->disk_count = config->disk_count;
    for (unsigned i = 0; i < config->disk_count; i++) {
        made->disks[i] = config->disks[i];
    }
    peers_set_nodes(made, config->nodes, config->node_count);
    made->config.nodes = NULL;
    made->config.disks = NULL;
    ASSERT(config->token.size <= HANDSHAKE_TOKEN_BYTES);
    if (config->token.size > 0) {
        memcpy(made->token, config->token.data, config->token.size);
    }
    made->config.token = slice_of(made->token, config->token.size);
    int rv = uv_timer_init(net_loop(config->net), &made->own_timer);
    ASSERT(rv == 0);
    made->own_timer.data = made;
    made->open++;
    *peers = made;
    return CONCLAVE_OK;
}

enum conclave_code peers_listen(struct peers *peers, const char *address, struct codec_error *error)
{
    ASSERT(peers != NULL && peers->listener == NULL && !peers->closing);
    TRY(net_listen(peers->config.net, address, PEERS_OUTPUT_BYTES, peers_accepted, peers,
                   &peers->listener, error));
    net_listener_require_certificates(peers->listener, true);
    peers_learn_own_address(peers, address);
    return CONCLAVE_OK;
}

const char *peers_check_certificate(const struct peers *peers,
                                    const struct net_connection *connection, uint64_t node_id)
{
    if (!net_connection_is_secure(connection)) {
        return NULL;
    }
    const struct certificate *shown = net_connection_peer(connection);
    if (shown == NULL || shown->kind != CERTIFICATE_NODE) {
        return "the certificate that was shown is not that of a node";
    }
    if (memcmp(shown->cluster_id, peers->config.cluster_id, HANDSHAKE_ID_BYTES) != 0) {
        return "the certificate that was shown is that of a node of another cluster";
    }
    if (!MUTANT(any_certificate_accepted) && node_id != 0 && shown->node_id != node_id) {
        return "the certificate that was shown is that of another node of this cluster";
    }
    return NULL;
}

void peers_start(struct peers *peers)
{
    ASSERT(peers != NULL && !peers->closing && !peers->started);
    peers->started = true;
    for (unsigned i = 0; i < peers->peer_count; i++) {
        struct peer *peer = &peers->peers[i];
        if (peer->guest && peers_was_removed(peers, peer->node_id)) {
            peer_remove(peer);
        }
        if (peer->is_member) {
            peer_dial_after(peer, 0);
        }
    }
}

void peer_send_frame(struct net_connection *connection, struct slice message)
{
    ASSERT(message.size <= LIMIT_PEER_FRAME_BYTES);
    uint8_t header[FRAME_HEADER_BYTES];
    frame_header((uint32_t)message.size, header);
    net_connection_send(connection, slice_of(header, sizeof header));
    net_connection_send(connection, message);
}

void peers_send(struct peers *peers, uint64_t node_id, struct slice message)
{
    ASSERT(peers != NULL && message.size > 0 && message.size <= LIMIT_PEER_FRAME_BYTES);
    struct peer *peer = peers_find(peers, node_id);
    if (peer == NULL) {
        return; /* not in the known configuration, so there is no connection */
    }
    size_t needed = FRAME_HEADER_BYTES + message.size;
    if (peer->state != PEER_READY ||
        needed + net_connection_unsent_bytes(peer->outgoing) > PEERS_OUTPUT_BYTES) {
        peer->dropped++;
        return;
    }
    peer_send_frame(peer->outgoing, message);
}

bool peers_learn_log(struct peers *peers, uint64_t node_id, uint64_t term, uint64_t index)
{
    ASSERT(peers != NULL);
    struct peer *peer = peers_find_any(peers, node_id);
    if (peer == NULL || !peer->disk_known ||
        (term <= peer->disk.log_term && index <= peer->disk.log_index)) {
        return false;
    }
    disk_learn_log(&peer->disk, term, index);
    return true;
}

unsigned peers_disks(const struct peers *peers, struct peers_disk disks[LIMIT_NODE_IDS])
{
    ASSERT(peers != NULL && disks != NULL);
    unsigned count = 0;
    for (unsigned i = 0; i < peers->peer_count; i++) {
        const struct peer *peer = &peers->peers[i];
        if (peer->disk_known) {
            disks[count++] = (struct peers_disk){.node_id = peer->node_id, .disk = peer->disk};
        }
    }
    return count;
}

const char *peers_refusal(const struct peers *peers)
{
    ASSERT(peers != NULL);
    const struct peer *removed = NULL;
    unsigned others = 0, saying_so = 0;
    bool connected = false;
    for (unsigned i = 0; i < peers->peer_count; i++) {
        const struct peer *peer = &peers->peers[i];
        if (!peer->is_member) {
            continue;
        }
        if (peer->refused) {
            return peer->refusal;
        }
        /* A guest may no longer exist, so count it only if it reports this node's removal. */
        others += !peer->guest || peer->removed;
        connected = connected || peer->state == PEER_READY || peer->incoming != NULL;
        if (peer->removed) {
            removed = peer;
            saying_so++;
        }
    }
    /* A single peer may lag and know only an older configuration. So most peers must report the
     * removal, and none may be connected. */
    return removed != NULL && !connected && 2 * saying_so > others ? removed->refusal : "";
}

bool peers_removed(const struct peers *peers)
{
    ASSERT(peers != NULL);
    for (unsigned i = 0; i < peers->peer_count; i++) {
        if (peers->peers[i].is_member && peers->peers[i].refused) {
            return false;
        }
    }
    return peers_refusal(peers)[0] != '\0';
}

bool peers_reaches(const struct peers *peers, uint64_t node_id)
{
    ASSERT(peers != NULL);
    for (unsigned i = 0; i < peers->peer_count; i++) {
        const struct peer *peer = &peers->peers[i];
        if (peer->node_id == node_id) {
            return peer->is_member && peer->state == PEER_READY;
        }
    }
    return false;
}

static unsigned add_status(const struct peers *peers, bool guests, struct peers_status *status,
                           unsigned count)
{
    for (unsigned i = 0; i < peers->peer_count && count < LIMIT_NODES; i++) {
        const struct peer *peer = &peers->peers[i];
        bool connected = peer->state == PEER_READY;
        if (!peer->is_member || peer->guest != guests) {
            continue;
        }
        status[count++] = (struct peers_status){
            .node_id = peer->node_id,
            .connected = connected,
            .error = connected ? NET_OK : peer->error,
            .reason = peer->reason,
            .seen = peer->seen,
            .last_seen_ms = peer->last_seen_ms,
            .dropped = peer->dropped,
        };
    }
    return count;
}

unsigned peers_status(const struct peers *peers, struct peers_status *status)
{
    ASSERT(peers != NULL && status != NULL);
    return add_status(peers, true, status, add_status(peers, false, status, 0));
}

void peers_check_closed(struct peers *peers)
{
    if (!peers->closing || peers->open > 0 || peers->incoming != NULL) {
        return;
    }
    void (*closed)(void *context) = peers->closed;
    void *context = peers->closed_context;
    for (unsigned i = 0; i < peers->peer_count; i++) {
        frame_reader_close(&peers->peers[i].answers);
    }
    memory_free(peers);
    closed(context);
}

static void on_timer_closed(uv_handle_t *handle)
{
    struct peer *peer = handle->data;
    peer->peers->open--;
    peers_check_closed(peer->peers);
}

static void on_own_timer_closed(uv_handle_t *handle)
{
    struct peers *peers = handle->data;
    peers->open--;
    peers_check_closed(peers);
}

void peers_close(struct peers *peers, void (*closed)(void *context), void *context)
{
    ASSERT(peers != NULL && closed != NULL && !peers->closing);
    peers->closing = true;
    peers->closed = closed;
    peers->closed_context = context;
    if (peers->listener != NULL) {
        net_listener_close(peers->listener);
    }
    for (struct incoming *at = peers->incoming; at != NULL; at = at->next) {
        net_connection_close(at->connection, NET_OK);
    }
    for (unsigned i = 0; i < peers->peer_count; i++) {
        struct peer *peer = &peers->peers[i];
        peer->state = PEER_ENDED;
        if (peer->outgoing != NULL) {
            net_connection_close(peer->outgoing, NET_OK);
        }
        uv_close((uv_handle_t *)&peer->timer, on_timer_closed);
    }
    uv_close((uv_handle_t *)&peers->own_timer, on_own_timer_closed);
}
