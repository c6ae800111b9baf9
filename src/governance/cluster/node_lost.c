/* See node_lost.h. */
#include "governance/cluster/node_lost.h"

#include "common/base/state_version.h"
#include "common/codec/writer.h"

void node_lost_write(struct buffer *buffer, uint64_t node_id,
                     const uint8_t token_hash[NODE_TOKEN_BYTES])
{
    codec_write_array(buffer, 3);
    codec_write_u64(buffer, NODE_LOST_INTERNAL_TYPE);
    codec_write_u64(buffer, node_id);
    codec_write_bytes(buffer, slice_of(token_hash, NODE_TOKEN_BYTES));
}

enum conclave_code node_lost_apply(struct machine_context *context,
                                   const struct internal_command *internal_command)
{
    struct node_list list;
    uint64_t id;
    struct slice hash;
    if (internal_command->item_count != 2 ||
        codec_get_u64(&internal_command->items[0], &id) != CONCLAVE_OK ||
        codec_get_bytes(&internal_command->items[1], &hash) != CONCLAVE_OK ||
        hash.size != NODE_TOKEN_BYTES) {
        return CONCLAVE_BAD_VALUE;
    }
    TRY(node_list_load(context->transaction, &list));
    const struct node_record *found = node_list_find(&list, id);
    if (found == NULL || found->role == NODE_REMOVED) {
        return CONCLAVE_UNKNOWN_NODE;
    }
    if (found->has_token && memcmp(found->token, hash.data, sizeof found->token) == 0) {
        return CONCLAVE_DUPLICATE_ID; /* reported twice */
    }
    struct node_record node = *found;
    node.has_token = true;
    memcpy(node.token, hash.data, sizeof node.token);
    if (context->head.state_version >= STATE_VERSION_4 && node.role == NODE_VOTER &&
        node.replaces == 0) {
        node.replaces = node.id; /* lets a standby replace this voter (replacement.h) */
    }
    return node_change(context, &node);
}
