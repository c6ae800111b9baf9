/* See listed_nodes.h. */
#include "node/rpc/listed_nodes.h"

static enum conclave_code decode_nodes(struct listed_nodes *list)
{
    static const struct codec_field page[] = {{"items", CODEC_ARRAY, true, 0, 0, LIMIT_NODE_IDS}};
    static const struct codec_field fields[] = {
        {"id", CODEC_U64, true, offsetof(struct listed_node, id), 0, 0},
        {"role", CODEC_STRING, true, offsetof(struct listed_node, role), 0, 0},
        {"peer", CODEC_STRING, true, offsetof(struct listed_node, peer), 0, 0},
        {"client", CODEC_STRING, true, offsetof(struct listed_node, client), 0, 0},
        {"key", CODEC_BYTES, false, offsetof(struct listed_node, key), 0, 0},
        {"reader", CODEC_BYTES, false, offsetof(struct listed_node, reader), 0, 0},
        {"trustee", CODEC_BYTES, false, offsetof(struct listed_node, trustee), 0, 0},
    };
    struct codec_error error;
    const msgpack_object *items = NULL;
    enum conclave_code rv =
        codec_decode_map(&list->tree.root, page, 1, false, (void *)&items, &error);
    for (uint32_t i = 0; rv == CONCLAVE_OK && i < items->via.array.size; i++) {
        struct listed_node node = {.id = 0};
        rv = codec_decode_map(&items->via.array.ptr[i], fields, sizeof fields / sizeof *fields,
                              false, &node, &error);
        if (rv == CONCLAVE_OK && !slice_is_text(node.role, "removed")) {
            list->nodes[list->count++] = node;
        }
    }
    return rv == CONCLAVE_OK ? rv : CONCLAVE_INTERNAL;
}

enum conclave_code listed_nodes_open(struct rpc *rpc, struct listed_nodes *list)
{
    const msgpack_object no_params = {.type = MSGPACK_OBJECT_MAP};
    struct codec_error error;
    list->count = 0;
    list->tree = (struct codec_tree){0};
    buffer_init(&list->answer, LIMIT_ANSWER_BYTES);
    TRY(rpc->operations->query(rpc->replica, slice_of_text("node.list"), &no_params, &list->answer,
                               &error));
    TRY(list->answer.status);
    TRY(codec_parse(&list->tree, buffer_slice(&list->answer)));
    return decode_nodes(list);
}

void listed_nodes_close(struct listed_nodes *list)
{
    codec_tree_close(&list->tree);
    buffer_close(&list->answer);
}

enum conclave_code listed_nodes_find_host(struct rpc *rpc, const struct rpc_connection *connection,
                                          uint64_t *host, bool *is_own)
{
    const struct slice key = slice_of(connection->member_key, sizeof connection->member_key);
    struct replica_status status;
    struct listed_nodes list;
    rpc->operations->status(rpc->replica, &status);
    enum conclave_code rv = listed_nodes_open(rpc, &list);
    *host = 0;
    for (uint32_t i = 0; i < list.count; i++) {
        const struct listed_node *node = &list.nodes[i];
        if (slice_equal(node->reader, key) && (*host == 0 || node->id == status.node_id)) {
            *host = node->id;
        }
    }
    *is_own = *host != 0 && *host == status.node_id;
    listed_nodes_close(&list);
    return rv;
}

enum conclave_code listed_nodes_find_trustee(struct rpc *rpc,
                                             const struct rpc_connection *connection, bool *is_own)
{
    const struct slice key = slice_of(connection->member_key, sizeof connection->member_key);
    struct replica_status status;
    [[gnu::cleanup(listed_nodes_close)]] struct listed_nodes list;
    rpc->operations->status(rpc->replica, &status);
    enum conclave_code rv = listed_nodes_open(rpc, &list);
    *is_own = false;
    for (uint32_t i = 0; i < list.count; i++) {
        if (list.nodes[i].id == status.node_id) {
            *is_own = slice_equal(list.nodes[i].trustee, key);
        }
    }
    return rv;
}
