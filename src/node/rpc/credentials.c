/* See credentials.h. */
#include "node/rpc/credentials.h"

#include "common/base/logger.h"
#include "common/codec/object.h"
#include "common/codec/writer.h"
#include "governance/state/query.h"
#include "node/rpc/answer.h"
#include "node/rpc/listed_nodes.h"
#include "node/rpc/view.h"

/* Returns the id of the pinned node whose key has proved the session, or 0. */
static uint64_t find_caller(const struct listed_nodes *list,
                            const struct rpc_connection *connection)
{
    struct slice key = slice_of(connection->member_key, sizeof connection->member_key);
    for (uint32_t i = 0; i < list->count; i++) {
        if (slice_equal(list->nodes[i].key, key)) {
            return list->nodes[i].id;
        }
    }
    return 0;
}

static void write_nodes(struct buffer *answer, const struct listed_nodes *list)
{
    codec_write_text(answer, "nodes");
    codec_write_array(answer, list->count);
    for (uint32_t i = 0; i < list->count; i++) {
        struct codec_map map = codec_map_begin(answer);
        codec_write_text(answer, "id");
        codec_write_u64(answer, list->nodes[i].id);
        codec_pair_string(answer, "peer", list->nodes[i].peer);
        codec_pair_string(answer, "client", list->nodes[i].client);
        codec_map_end(map);
    }
}

/* Copies the settings of the hosts from an answer of `cluster.get`. */
static void write_hosting(struct buffer *answer, const msgpack_object *cluster)
{
    static const char *const names[] = {
        "site",      "former_sites",  "acme",      "acme_server", "proxies",       "mail_relay",
        "mail_from", "mail_reply_to", "mail_zone", "mail_texts",  "mail_defaults", "privacy"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        const msgpack_object *value = query_map_value(cluster, names[i]);
        if (value != NULL) {
            codec_write_text(answer, names[i]);
            codec_write_object(answer, value);
        }
    }
}

static void answer_node(struct rpc_request *request, const struct rpc_security *security,
                        const struct listed_nodes *list)
{
    uint64_t caller = find_caller(list, request->connection);
    if (caller == 0) {
        answer_refuse_code(request, CONCLAVE_UNAUTHORISED,
                           "only a node that has joined with a token gets the CA's key: copy "
                           "ca.key to any other node by hand");
        return;
    }
    struct view_cluster cluster;
    enum conclave_code rv = view_cluster_open(request->rpc, &cluster);
    if (rv != CONCLAVE_OK) {
        answer_refuse_code(request, rv, "");
        return;
    }
    struct buffer *answer = answer_start(request);
    struct codec_map map = codec_map_begin(answer);
    codec_write_text(answer, "node");
    codec_write_u64(answer, caller);
    codec_pair_string(answer, "ca", security->ca);
    codec_pair_string(answer, "ca_key", security->ca_key);
    write_nodes(answer, list);
    write_hosting(answer, &cluster.tree.root);
    codec_map_end(map);
    view_cluster_close(&cluster);
    LOG_INFO("sent the CA's key to a node", FIELD_U64("to", caller));
    answer_finish(request);
}

void credentials_answer(struct rpc_request *request)
{
    ASSERT(request != NULL && request->connection != NULL);
    const struct rpc_host *host = request->rpc->host;
    struct rpc_security security = {.refusal = ""};
    if (host->security != NULL) {
        host->security(host->context, &security);
    }
    /* A node with the CA's key accepts only TLS connections. */
    if (security.ca_key.size == 0) {
        answer_refuse_code(request, CONCLAVE_NOT_FOUND,
                           "this node does not have the CA's key: ask a node with [tls] ca_key");
        return;
    }
    struct listed_nodes list;
    enum conclave_code rv = listed_nodes_open(request->rpc, &list);
    if (rv == CONCLAVE_OK) {
        answer_node(request, &security, &list);
    } else {
        answer_refuse_code(request, rv, "");
    }
    listed_nodes_close(&list);
}
