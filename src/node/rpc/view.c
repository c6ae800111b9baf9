/* This node's view of the cluster, for answers that the RPC server writes itself. */
#include "node/rpc/view.h"

#include <inttypes.h>

#include "common/codec/writer.h"

#define VIEW_HEX_BYTES (2u * AUTH_CLUSTER_ID_BYTES + 1u)

const uint8_t *view_cluster_id(struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    static const uint8_t unknown[AUTH_CLUSTER_ID_BYTES];
    if (memcmp(rpc->cluster_id, unknown, sizeof unknown) == 0) {
        struct replica_status status;
        rpc->operations->status(rpc->replica, &status);
        memcpy(rpc->cluster_id, status.cluster_id, sizeof rpc->cluster_id);
    }
    return rpc->cluster_id;
}

const char *view_refusal(const struct rpc *rpc)
{
    ASSERT(rpc != NULL);
    struct rpc_security security = {.refusal = ""};
    if (rpc->host->security != NULL) {
        rpc->host->security(rpc->host->context, &security);
    }
    return security.refusal;
}

static void hex_of(const uint8_t *bytes, char hex[VIEW_HEX_BYTES])
{
    static const char digits[] = "0123456789abcdef";
    for (size_t i = 0; i < AUTH_CLUSTER_ID_BYTES; i++) {
        hex[2 * i] = digits[bytes[i] >> 4];
        hex[2 * i + 1] = digits[bytes[i] & 0x0f];
    }
    hex[VIEW_HEX_BYTES - 1] = '\0';
}

void view_wrong_cluster(struct rpc *rpc, struct answer_error *error, const char *subject,
                        struct slice cluster)
{
    ASSERT(subject != NULL);
    ASSERT(cluster.size == AUTH_CLUSTER_ID_BYTES);
    const uint8_t *own = view_cluster_id(rpc);
    char named[VIEW_HEX_BYTES], served[VIEW_HEX_BYTES];
    hex_of(cluster.data, named);
    hex_of(own, served);
    answer_error_set(error, CONCLAVE_WRONG_CLUSTER, "%s cluster %s, but this node serves %s",
                     subject, named, served);
    answer_error_add_bytes(error, "cluster", slice_of(own, AUTH_CLUSTER_ID_BYTES));
}

void view_disk_full(struct rpc *rpc, struct answer_error *error, const char *what)
{
    ASSERT(what != NULL);
    struct replica_status status;
    rpc->operations->status(rpc->replica, &status);
    if (status.disk_full) {
        answer_error_set(error, CONCLAVE_DISK_FULL,
                         "the disk with %s of node %" PRIu64
                         " is full: %s. Free space on that disk, and send it again",
                         rpc->data_dir, status.node_id, what);
    } else {
        answer_error_set(error, CONCLAVE_DISK_FULL,
                         "the disk of node %" PRIu64 ", which leads, is full (its log says "
                         "which): %s. Free space on that disk, and send it again",
                         status.leader_id, what);
    }
    answer_error_add_u64(error, "node", status.disk_full ? status.node_id : status.leader_id);
}

void view_halted(struct rpc *rpc, struct answer_error *error, const char *what)
{
    ASSERT(what != NULL);
    struct replica_status status;
    rpc->operations->status(rpc->replica, &status);
    uint64_t entry = status.halt.place.entry;
    if (entry == 0) {
        answer_error_set(error, CONCLAVE_HALTED,
                         "most nodes cannot apply an entry of the log, and are halted: %s", what);
        return;
    }
    answer_error_set(error, CONCLAVE_HALTED,
                     "the nodes cannot apply entry %" PRIu64 " of the log, and are halted: %s",
                     entry, what);
    answer_error_add_u64(error, "entry", entry);
}

static enum conclave_code decode_cluster(struct view_cluster *cluster)
{
    static const struct codec_field fields[] = {
        {"name", CODEC_STRING, true, offsetof(struct view_cluster, name), 0, 0},
        {"nodes", CODEC_ARRAY, true, offsetof(struct view_cluster, nodes), 0, 0},
        {"acme", CODEC_STRING, false, offsetof(struct view_cluster, acme), 0, 0},
        {"cluster", CODEC_BYTES, false, offsetof(struct view_cluster, id), 0, 0},
        {"restored", CODEC_ANY, false, offsetof(struct view_cluster, restored), 0, 0},
        {"way_back", CODEC_MAP, false, offsetof(struct view_cluster, way_back), 0, 0},
        {"privacy", CODEC_STRING, false, offsetof(struct view_cluster, privacy), 0, 0},
    };
    enum conclave_code rv = codec_parse(&cluster->tree, buffer_slice(&cluster->answer));
    if (rv != CONCLAVE_OK) {
        return rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_INTERNAL;
    }
    struct codec_error error;
    rv = codec_decode_map(&cluster->tree.root, fields, sizeof fields / sizeof *fields, false,
                          cluster, &error);
    return rv == CONCLAVE_OK ? rv : CONCLAVE_INTERNAL;
}

enum conclave_code view_cluster_open(struct rpc *rpc, struct view_cluster *cluster)
{
    ASSERT(rpc != NULL && cluster != NULL);
    *cluster = (struct view_cluster){.name = slice_of_text("")};
    buffer_init(&cluster->answer, LIMIT_ANSWER_BYTES);
    const msgpack_object no_params = {.type = MSGPACK_OBJECT_MAP};
    struct codec_error error;
    enum conclave_code rv = rpc->operations->query(rpc->replica, slice_of_text("cluster.get"),
                                                   &no_params, &cluster->answer, &error);
    if (rv == CONCLAVE_NOT_FOUND) { /* genesis is not applied yet */
        buffer_clear(&cluster->answer);
        return CONCLAVE_OK;
    }
    if (rv == CONCLAVE_OK) {
        rv = cluster->answer.status;
    }
    if (rv == CONCLAVE_OK) {
        rv = decode_cluster(cluster);
    }
    if (rv != CONCLAVE_OK) {
        view_cluster_close(cluster);
    }
    return rv;
}

void view_cluster_close(struct view_cluster *cluster)
{
    ASSERT(cluster != NULL);
    codec_tree_close(&cluster->tree);
    buffer_close(&cluster->answer);
}

enum conclave_code view_write_nodes(struct buffer *buffer, const struct view_cluster *cluster)
{
    ASSERT(buffer != NULL && cluster != NULL);
    if (cluster->nodes == NULL) {
        codec_write_array(buffer, 0);
        return CONCLAVE_OK;
    }
    const msgpack_object *nodes, *parts;
    uint32_t count, part_count;
    if (codec_get_array(cluster->nodes, 0, LIMIT_NODES, &nodes, &count) != CONCLAVE_OK) {
        return CONCLAVE_INTERNAL;
    }
    codec_write_array(buffer, count);
    for (uint32_t i = 0; i < count; i++) {
        uint64_t id;
        struct slice peer, client;
        if (codec_get_array(&nodes[i], 3, 4, &parts, &part_count) != CONCLAVE_OK ||
            codec_get_u64(&parts[0], &id) != CONCLAVE_OK ||
            codec_get_string(&parts[1], &peer) != CONCLAVE_OK ||
            codec_get_string(&parts[2], &client) != CONCLAVE_OK) {
            return CONCLAVE_INTERNAL;
        }
        codec_write_array(buffer, 3);
        codec_write_u64(buffer, id);
        codec_write_string(buffer, peer);
        codec_write_string(buffer, client);
    }
    return CONCLAVE_OK;
}
