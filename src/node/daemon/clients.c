/* Maps client connections to the connection ids of the RPC server. An id is the slot's number plus
 * a multiple of the number of slots. So it is found without a search, and is never used twice. */
#include "node/daemon/clients.h"

#include "common/base/log_repeat.h"
#include "common/base/memory.h"
#include "common/codec/reader.h"
#include "common/codec/writer.h"

#define CLIENTS_TURN_AWAY_MS 2000u
#define CLIENTS_ANSWER_BYTES 256u

struct client {
    struct clients *clients;
    struct net_connection *connection; /* NULL: the slot is free */
    uint64_t id;
    bool turned_away; /* answered `busy`; unknown to the RPC server */
    struct client *next_free;
};

struct clients {
    struct net *net;
    struct rpc *rpc;
    struct net_listener *listener;
    unsigned count;
    struct client *free;
    void (*closed)(void *context);
    void *closed_context;
    struct client slots[CLIENTS_MAX];
};

enum conclave_code clients_open(struct net *net, uint32_t most, struct clients **clients)
{
    ASSERT(net != NULL && clients != NULL && most > 0 && most <= CLIENTS_MAX);
    struct clients *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    made->net = net;
    for (unsigned i = most; i > 0; i--) {
        struct client *slot = &made->slots[i - 1];
        slot->clients = made;
        slot->id = i - 1;
        slot->next_free = made->free;
        made->free = slot;
    }
    *clients = made;
    return CONCLAVE_OK;
}

static struct client *find(struct clients *clients, uint64_t id)
{
    struct client *slot = &clients->slots[id % CLIENTS_MAX];
    return slot->connection != NULL && slot->id == id ? slot : NULL;
}

/* Reads the msgid of the first request in `bytes`. Returns false if the request is incomplete. */
static bool read_msgid(struct slice bytes, uint64_t *msgid)
{
    struct codec_scan scan = {.offset = 0};
    struct codec_tree tree;
    const msgpack_object *items;
    uint32_t count;
    if (codec_scan(&scan, bytes) != CODEC_SCAN_COMPLETE ||
        codec_parse(&tree, slice_of(bytes.data, scan.offset)) != CONCLAVE_OK) {
        return false;
    }
    bool found = codec_get_array(&tree.root, 4, 4, &items, &count) == CONCLAVE_OK &&
                 codec_get_u64(&items[1], msgid) == CONCLAVE_OK && *msgid <= UINT32_MAX;
    codec_tree_close(&tree);
    return found;
}

/* Answers as docs/reference/PROTOCOL.md, "Connections", says: [1, msgid, [code, message, details],
 * nil]. */
static void answer_busy(struct net_connection *connection, uint64_t msgid)
{
    struct buffer answer;
    buffer_init(&answer, CLIENTS_ANSWER_BYTES);
    codec_write_array(&answer, 4);
    codec_write_u64(&answer, 1);
    codec_write_u64(&answer, msgid);
    codec_write_array(&answer, 3);
    codec_write_text(&answer, conclave_code_name(CONCLAVE_BUSY));
    codec_write_text(&answer, "too many connections to this node");
    codec_write_map(&answer, 0);
    codec_write_nil(&answer);
    if (answer.status == CONCLAVE_OK) {
        net_connection_send(connection, buffer_slice(&answer));
    }
    buffer_close(&answer);
}

static void on_received(void *context, struct net_connection *connection, struct slice bytes)
{
    struct client *client = context;
    uint64_t msgid;
    ASSERT(client->connection == connection);
    if (client->turned_away) {
        if (read_msgid(bytes, &msgid)) {
            answer_busy(connection, msgid);
        }
        net_connection_finish(connection, NET_OK);
        return;
    }
    rpc_connection_received(client->clients->rpc, client->id, bytes);
}

static void on_closed(void *context, struct net_connection *connection, enum net_error error)
{
    struct client *client = context;
    struct clients *clients = client->clients;
    ASSERT(client->connection == connection);
    LOG_DEBUG("a client's connection ended", FIELD_U64("connection", client->id),
              FIELD_TEXT("why", net_error_text(error)));
    if (!client->turned_away) {
        rpc_connection_closed(clients->rpc, client->id);
    }
    client->connection = NULL;
    client->id += CLIENTS_MAX;
    client->next_free = clients->free;
    clients->free = client;
    clients->count--;
    if (clients->count == 0 && clients->closed != NULL) {
        clients->closed(clients->closed_context);
    }
}

static void log_refused(const struct clients *clients)
{
    LOG_REPEATING(LOGGER_WARN, 0, "a connection was refused: too many clients",
                  FIELD_U64("connections", clients->count));
}

static void on_accepted(void *context, struct net_connection *connection)
{
    struct clients *clients = context;
    struct client *client = clients->free;
    if (clients->closed != NULL || clients->rpc == NULL || client == NULL) {
        if (client == NULL) {
            log_refused(clients);
        }
        net_connection_close(connection, NET_OK);
        return;
    }
    clients->free = client->next_free;
    clients->count++;
    client->connection = connection;
    client->turned_away = rpc_connection_opened(clients->rpc, client->id) != CONCLAVE_OK;
    const struct net_events events = {client, NULL, on_received, on_closed};
    net_connection_accept(connection, &events);
    if (client->turned_away) {
        log_refused(clients);
        net_connection_set_deadline(connection, CLIENTS_TURN_AWAY_MS);
    } else {
        LOG_DEBUG("a client connected", FIELD_U64("connection", client->id));
    }
}

enum conclave_code clients_listen(struct clients *clients, const char *address,
                                  bool certificates_required, struct codec_error *error)
{
    ASSERT(clients != NULL && clients->listener == NULL);
    TRY(net_listen(clients->net, address, LIMIT_CONNECTION_OUTPUT_BYTES, on_accepted, clients,
                   &clients->listener, error));
    net_listener_require_certificates(clients->listener, certificates_required);
    net_listener_limit_readers(clients->listener, LIMIT_STALLED_MS, LIMIT_OUTPUT_BYTES);
    return CONCLAVE_OK;
}

void clients_serve(struct clients *clients, struct rpc *rpc)
{
    ASSERT(clients != NULL && rpc != NULL);
    clients->rpc = rpc;
}

void clients_send(struct clients *clients, uint64_t connection_id, struct slice bytes)
{
    ASSERT(clients != NULL);
    struct client *client = find(clients, connection_id);
    if (client != NULL) {
        net_connection_send(client->connection, bytes);
    }
}

bool clients_binding(struct clients *clients, uint64_t connection_id, uint8_t binding[32])
{
    const struct client *client = find(clients, connection_id);
    return client != NULL && net_connection_binding(client->connection, binding);
}

size_t clients_unsent(struct clients *clients, uint64_t connection_id)
{
    ASSERT(clients != NULL);
    const struct client *client = find(clients, connection_id);
    return client != NULL ? net_connection_unsent_bytes(client->connection) : 0;
}

void clients_pause(struct clients *clients, uint64_t connection_id, bool paused)
{
    ASSERT(clients != NULL);
    struct client *client = find(clients, connection_id);
    if (client != NULL) {
        net_connection_pause(client->connection, paused);
    }
}

void clients_hang_up(struct clients *clients, uint64_t connection_id)
{
    ASSERT(clients != NULL);
    struct client *client = find(clients, connection_id);
    if (client != NULL) {
        net_connection_finish(client->connection, NET_OK);
    }
}

void clients_stop_listening(struct clients *clients)
{
    ASSERT(clients != NULL);
    if (clients->listener != NULL) {
        net_listener_close(clients->listener);
        clients->listener = NULL;
    }
}

void clients_finish(struct clients *clients, void (*closed)(void *context), void *context)
{
    ASSERT(clients != NULL && closed != NULL && clients->closed == NULL);
    clients->closed = closed;
    clients->closed_context = context;
    for (unsigned i = 0; i < CLIENTS_MAX; i++) {
        if (clients->slots[i].connection != NULL) {
            net_connection_finish(clients->slots[i].connection, NET_OK);
        }
    }
    if (clients->count == 0) {
        closed(context);
    }
}

void clients_close(struct clients *clients)
{
    ASSERT(clients != NULL && clients->count == 0 && clients->listener == NULL);
    memory_free(clients);
}
