/* node.list: the nodes that are, or were, in the cluster. */
#include "common/schema/node.h"
#include "governance/cluster/cluster.h"
#include "governance/cluster/node.h"
#include "governance/cluster/replacement.h"
#include "governance/state/query.h"

static void write_node(struct buffer *buffer, const struct node_record *node)
{
    struct codec_map map = codec_map_begin(buffer);
    pair_u64(buffer, "id", node->id);
    pair_string(buffer, "peer", node->peer);
    pair_string(buffer, "client", node->client);
    pair_text(buffer, "role", node_role_name(node->role));
    codec_write_text(buffer, "spare");
    codec_write_bool(buffer, node->role == NODE_STANDBY && !node->held_back);
    codec_write_text(buffer, "replaces");
    if (node->replaces == 0 || node->replaces == node->id) {
        codec_write_nil(buffer);
    } else {
        codec_write_u64(buffer, node->replaces);
    }
    pair_u64(buffer, "index", node->index);
    if (node->pinned) {
        pair_bytes(buffer, "key", node->identity);
        pair_bool(buffer, "pinned", true);
    }
    if (node->reader.size > 0) {
        pair_bytes(buffer, "reader", node->reader);
    }
    if (node->trustee.size > 0) {
        pair_bytes(buffer, "trustee", node->trustee);
    }
    codec_map_end(map);
}

enum conclave_code query_node_list(const struct query *query)
{
    struct node_list_params params;
    struct node_list list;
    struct replacement_record replacement = {.auto_replace_s = 0};
    TRY(query_decode(query, &params));
    TRY(node_list_load(query->transaction, &list));
    TRY(replacement_load(query->transaction, &replacement));
    uint64_t archive_before = 0;
    TRY(cluster_archive_before(query->transaction, &archive_before));
    query_begin(query);
    pair_u64(query->answer, "auto_replace_s", replacement.auto_replace_s);
    pair_u64(query->answer, "archive_before", archive_before);
    codec_write_text(query->answer, "items");
    codec_write_array(query->answer, list.count);
    for (uint32_t i = 0; i < list.count; i++) {
        write_node(query->answer, &list.nodes[i]);
    }
    return CONCLAVE_OK;
}
