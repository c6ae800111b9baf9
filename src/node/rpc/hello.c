/* Answers `hello`. docs/reference/PROTOCOL.md, "Methods", describes it. */
#include "node/rpc/hello.h"

#include "node/rpc/access.h"
#include "node/rpc/answer.h"
#include "node/rpc/view.h"
#include "common/codec/writer.h"
#include "common/codec/object.h"

#define HELLO_PROTOCOL 1u

struct hello_params {
    struct slice cluster;
    struct slice client;
};

static const struct codec_field hello_fields[] = {
    {"cluster", CODEC_BYTES, false, offsetof(struct hello_params, cluster), AUTH_CLUSTER_ID_BYTES,
     AUTH_CLUSTER_ID_BYTES},
    {"client", CODEC_STRING, false, offsetof(struct hello_params, client), 0, LIMIT_NAME_BYTES},
};

/* Copies `restored` of cluster.get. Anybody may send `hello`, so it names a member only if reads
 * are public. */
static void write_restored(struct buffer *answer, const msgpack_object *restored, bool reads_public)
{
    codec_write_text(answer, "restored");
    struct codec_map map = codec_map_begin(answer);
    for (uint32_t i = 0; i < restored->via.map.size; i++) {
        const msgpack_object_kv *pair = &restored->via.map.ptr[i];
        struct slice key = slice_of(pair->key.via.str.ptr, pair->key.via.str.size);
        if (!slice_is_text(key, "recovery") && (reads_public || !slice_is_text(key, "by"))) {
            codec_write_string(answer, key);
            codec_write_object(answer, &pair->val);
        }
    }
    codec_map_end(map);
}

static void write_settings(struct buffer *answer, const struct view_cluster *cluster)
{
    if (cluster->acme.size > 0) {
        codec_write_text(answer, "acme");
        codec_write_bool(answer, true);
    }
    if (cluster->way_back != NULL) {
        codec_write_text(answer, "way_back");
        codec_write_object(answer, cluster->way_back);
    }
    if (cluster->privacy.size > 0) { /* people must be able to read it before they join */
        codec_write_text(answer, "privacy");
        codec_write_string(answer, cluster->privacy);
    }
}

void hello_handle(struct rpc_request *request)
{
    ASSERT(request != NULL && request->params != NULL);
    struct rpc *rpc = request->rpc;
    struct hello_params params = {0};
    struct codec_error error;
    if (codec_decode_map(request->params, hello_fields, 2, false, &params, &error) != CONCLAVE_OK) {
        answer_refuse_code(request, CONCLAVE_BAD_REQUEST, error.text);
        return;
    }
    const uint8_t *own = view_cluster_id(rpc);
    if (params.cluster.size > 0 &&
        !slice_equal(params.cluster, slice_of(own, AUTH_CLUSTER_ID_BYTES))) {
        struct answer_error refusal;
        view_wrong_cluster(rpc, &refusal, "the client asks for", params.cluster);
        answer_refuse(request, &refusal);
        return;
    }
    struct view_cluster cluster;
    enum conclave_code rv = view_cluster_open(rpc, &cluster);
    if (rv != CONCLAVE_OK) {
        answer_refuse_code(request, rv, "");
        return;
    }
    bool reads_public = access_reads_public(rpc, &rv);
    if (rv != CONCLAVE_OK) {
        view_cluster_close(&cluster);
        answer_refuse_code(request, rv, "");
        return;
    }
    struct rpc_connection *connection = request->connection;
    rpc->host->random_bytes(rpc->host->context, connection->challenge,
                            sizeof connection->challenge);
    connection->challenged = true;
    struct replica_status status;
    rpc->operations->status(rpc->replica, &status);
    struct buffer *answer = answer_start(request);
    struct codec_map map = codec_map_begin(answer);
    codec_write_text(answer, "challenge");
    codec_write_bytes(answer, slice_of(connection->challenge, sizeof connection->challenge));
    codec_write_text(answer, "reads");
    codec_write_text(answer, reads_public ? "public" : "members");
    codec_write_text(answer, "cluster");
    codec_write_bytes(answer, slice_of(own, AUTH_CLUSTER_ID_BYTES));
    codec_write_text(answer, "name");
    codec_write_string(answer, cluster.name);
    codec_write_text(answer, "node");
    codec_write_u64(answer, status.node_id);
    codec_write_text(answer, "version");
    codec_write_text(answer, rpc->version);
    codec_write_text(answer, "protocol");
    codec_write_u64(answer, HELLO_PROTOCOL);
    codec_pair_u64(answer, "rules", status.state_version);
    codec_write_text(answer, "leader");
    /* Name no leader if the other nodes refuse this one, because its knowledge is outdated. */
    codec_write_u64(answer, view_refusal(rpc)[0] == '\0' ? status.leader_id : 0);
    codec_write_text(answer, "nodes");
    rv = view_write_nodes(answer, &cluster);
    codec_write_text(answer, "time");
    codec_write_u64(answer, status.log_now_ms);
    codec_write_text(answer, "epoch");
    codec_write_bytes(answer,
                      slice_of(status.epoch, status.epoch_until_ms > 0 ? sizeof status.epoch : 0));
    codec_write_text(answer, "clock");
    codec_write_u64(answer, status.has_clock ? status.clock_ms : 0);
    write_settings(answer, &cluster);
    if (!slice_equal(cluster.id, slice_of(own, AUTH_CLUSTER_ID_BYTES))) {
        codec_write_text(answer, "replaying");
        codec_write_bool(answer, true);
    } else if (cluster.restored != NULL && cluster.restored->type == MSGPACK_OBJECT_MAP) {
        write_restored(answer, cluster.restored, reads_public);
    }
    view_cluster_close(&cluster);
    if (rv != CONCLAVE_OK) {
        answer_refuse_code(request, rv, "");
        return;
    }
    codec_map_end(map);
    answer_finish(request);
}
