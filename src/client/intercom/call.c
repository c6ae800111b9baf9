/* The calling side. See intercom.h. */
#include "client/intercom/intercom.h"

#include <string.h>

#include "client/library/further_endpoints.h"
#include "common/auth/auth.h"
#include "common/base/clock.h"
#include "common/base/memory.h"
#include "common/codec/reader.h"
#include "common/codec/writer.h"

#define LIST_EVERY_MS   2000u
#define LIST_TIMEOUT_MS 2000u

struct known_host {
    struct intercom_host host;
    struct client_address address;
    struct conclave_client *client; /* NULL until the first call */
};

struct intercom {
    struct conclave_options options;
    struct conclave_client *home; /* has the endpoints of the options, and then all known nodes */
    uint64_t listed_ms;           /* monotonic time of the last attempt to list the nodes */
    size_t count;
    struct known_host hosts[LIMIT_NODES];
};

enum conclave_code intercom_open(const struct conclave_options *options, struct intercom **intercom)
{
    struct conclave_client *home;
    *intercom = NULL;
    TRY(conclave_open(options, &home));
    conclave_set_timeout(home, LIST_TIMEOUT_MS);
    *intercom = memory_allocate(sizeof **intercom);
    if (*intercom == NULL) {
        conclave_close(home);
        return CONCLAVE_NO_MEMORY;
    }
    **intercom = (struct intercom){.options = *options, .home = home};
    (*intercom)->options.failure = NULL;
    return CONCLAVE_OK;
}

static void close_hosts(struct intercom *intercom)
{
    for (size_t i = 0; i < intercom->count; i++) {
        conclave_close(intercom->hosts[i].client);
    }
}

void intercom_close(struct intercom *intercom)
{
    if (intercom != NULL) {
        close_hosts(intercom);
        conclave_close(intercom->home);
        memory_free(intercom);
    }
}

/* --- The list of hosts --- */

static struct known_host *find_host(struct intercom *intercom, uint64_t node_id)
{
    for (size_t i = 0; i < intercom->count; i++) {
        if (intercom->hosts[i].host.node_id == node_id) {
            return &intercom->hosts[i];
        }
    }
    return NULL;
}

/* Reads an item of node.list. Returns false if the node is removed or cannot be called. */
static bool decode_host(const msgpack_object *item, struct slice own_key, struct known_host *host)
{
    struct node {
        uint64_t id;
        struct slice role, client, reader;
    } node = {.id = 0};
    static const struct codec_field fields[] = {
        {"id", CODEC_U64, true, offsetof(struct node, id), 0, 0},
        {"role", CODEC_STRING, true, offsetof(struct node, role), 0, 0},
        {"client", CODEC_STRING, true, offsetof(struct node, client), 1,
         CLIENT_ADDRESS_TEXT_BYTES - 1},
        {"reader", CODEC_BYTES, false, offsetof(struct node, reader), 0, 0},
    };
    struct codec_error error;
    char address[CLIENT_ADDRESS_TEXT_BYTES] = "";
    if (codec_decode_map(item, fields, sizeof fields / sizeof *fields, false, &node, &error) !=
            CONCLAVE_OK ||
        slice_is_text(node.role, "removed")) {
        return false;
    }
    memcpy(address, node.client.data, node.client.size);
    *host = (struct known_host){.host = {node.id, slice_equal(node.reader, own_key)}};
    return client_address_parse(&host->address, address) == CONCLAVE_OK;
}

/* Replaces the list, and keeps the connections to the hosts that have not changed. */
static void keep_hosts(struct intercom *intercom, const msgpack_object_array *items,
                       struct slice own_key)
{
    struct known_host hosts[LIMIT_NODES] = {0};
    struct client_address addresses[LIMIT_NODES] = {0};
    size_t count = 0;
    for (uint32_t i = 0; i < items->size && count < LIMIT_NODES; i++) {
        struct known_host *host = &hosts[count];
        if (decode_host(&items->ptr[i], own_key, host)) {
            struct known_host *old = find_host(intercom, host->host.node_id);
            if (old != NULL && strcmp(old->address.text, host->address.text) == 0) {
                host->client = old->client;
                old->client = NULL;
            }
            addresses[count++] = host->address;
        }
    }
    close_hosts(intercom);
    memcpy(intercom->hosts, hosts, count * sizeof *hosts);
    intercom->count = count;
    client_set_further_endpoints(intercom->home, addresses, count);
}

static void list_hosts(struct intercom *intercom)
{
    static const uint8_t stale[] = {0x81, 0xa5, 's', 't', 'a', 'l', 'e', 0xc3};
    static const struct codec_field page[] = {{"items", CODEC_ARRAY, true, 0, 0, 0}};
    const struct conclave_options *options = &intercom->options;
    struct conclave_identity identity;
    struct conclave_bytes answer;
    if (options->identify == NULL || !options->identify(options->identify_context, &identity) ||
        conclave_query(intercom->home, "node.list", stale, sizeof stale, &answer) != CONCLAVE_OK) {
        return;
    }
    const struct slice own_key = auth_public_key_in(identity.secret_key);
    struct codec_tree tree = {0};
    struct codec_error error;
    const msgpack_object *items = NULL;
    if (codec_parse(&tree, slice_of(answer.data, answer.size)) == CONCLAVE_OK &&
        codec_decode_map(&tree.root, page, 1, false, (void *)&items, &error) == CONCLAVE_OK) {
        keep_hosts(intercom, &items->via.array, own_key);
    }
    codec_tree_close(&tree);
}

void intercom_add_endpoints(struct intercom *intercom, const struct client_address *addresses,
                            size_t count)
{
    if (count > 0) {
        client_set_further_endpoints(intercom->home, addresses, count);
    }
}

size_t intercom_hosts(struct intercom *intercom, struct intercom_host hosts[LIMIT_NODES])
{
    bool is_host = false;
    if (intercom->count == 0 || monotonic_now_ms() - intercom->listed_ms >= LIST_EVERY_MS) {
        list_hosts(intercom);
        intercom->listed_ms = monotonic_now_ms();
    }
    for (size_t i = 0; i < intercom->count; i++) {
        hosts[i] = intercom->hosts[i].host;
        is_host = is_host || hosts[i].is_own;
    }
    return is_host ? intercom->count : 0;
}

/* --- Calls --- */

/* Behind NAT, a host may not reach its own public address. Its first endpoint is tried first. */
static enum conclave_code connect_host(const struct intercom *intercom, struct known_host *host)
{
    const char *const endpoints[] = {host->address.text, intercom->options.endpoints[0]};
    struct conclave_options options = intercom->options;
    options.endpoints = endpoints;
    options.endpoint_count = host->host.is_own ? 2 : 1;
    return conclave_open(&options, &host->client);
}

static enum conclave_code ask_host(const struct known_host *host, struct slice params,
                                   uint32_t timeout_ms, struct conclave_bytes *answer)
{
    enum conclave_code code = CONCLAVE_UNREACHABLE;
    for (size_t endpoint = host->host.is_own ? 2 : 1;
         endpoint-- > 0 && (code == CONCLAVE_UNREACHABLE || code == CONCLAVE_UNAUTHORISED);) {
        code = conclave_ask(host->client, endpoint, "host.call", params.data, params.size,
                            timeout_ms, answer);
    }
    return code;
}

static enum conclave_code append_body(struct conclave_bytes answer, struct buffer *reply)
{
    static const struct codec_field fields[] = {{"body", CODEC_BYTES, true, 0, 0, 0}};
    struct codec_tree tree = {0};
    struct codec_error error;
    struct slice body;
    bool is_valid = codec_parse(&tree, slice_of(answer.data, answer.size)) == CONCLAVE_OK &&
                    codec_decode_map(&tree.root, fields, 1, false, &body, &error) == CONCLAVE_OK;
    if (is_valid) {
        buffer_append(reply, body.data, body.size);
    }
    codec_tree_close(&tree);
    return is_valid ? reply->status : CONCLAVE_INTERNAL;
}

enum conclave_code intercom_call(struct intercom *intercom, uint64_t node_id, const char *service,
                                 struct slice request, uint32_t timeout_ms, struct buffer *reply)
{
    struct known_host *host = find_host(intercom, node_id);
    if (host == NULL) {
        return CONCLAVE_NOT_FOUND;
    }
    if (host->client == NULL) {
        TRY(connect_host(intercom, host));
    }
    struct buffer params;
    struct conclave_bytes answer = {.size = 0};
    buffer_init(&params, LIMIT_FRAME_BYTES);
    struct codec_map map = codec_map_begin(&params);
    codec_write_text(&params, "node");
    codec_write_u64(&params, node_id);
    codec_write_text(&params, "service");
    codec_write_text(&params, service);
    codec_write_text(&params, "body");
    codec_write_bytes(&params, request);
    codec_map_end(map);
    enum conclave_code code = params.status != CONCLAVE_OK
                                  ? params.status
                                  : ask_host(host, buffer_slice(&params), timeout_ms, &answer);
    buffer_close(&params);
    return code == CONCLAVE_OK ? append_body(answer, reply) : code;
}
