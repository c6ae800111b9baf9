/* The records of nodes. A node of genesis has a record only after a command has changed it. */
#include "governance/cluster/node.h"

#include "common/base/state_version.h"
#include "governance/cluster/node_trustees.h"
#include "governance/cluster/restore.h"
#include "governance/cluster/signers.h"
#include "governance/state/events.h"

/* Record versions. The second adds `held_back`, and is written from STATE_VERSION_3 on. The third
 * adds the fields of STATE_VERSION_5. */
#define NODE_FIRST     1u
#define NODE_HELD_BACK 2u
#define NODE_JOINING   3u

#define JOINING_FIELDS(FIELD) \
    FIELD(SLICE, identity)    \
    FIELD(SLICE, joined_by)   \
    FIELD(SLICE, reader)      \
    FIELD(SLICE, trustee)     \
    FIELD(ENUM, pinned)       \
    FIELD(U8, renewals)       \
    FIELD(U32, admitted_by)
RECORD_FUNCTIONS(node_record, JOINING_FIELDS)

#define GENESIS_NODE_PARTS  4u /* id, peer address, client address, key */
#define GENESIS_INDEX       2u
#define GENESIS_PARTS_LIMIT 8u

const char *node_role_name(enum node_role role)
{
    static const char *const names[] = {"voter", "standby", "removed"};
    ASSERT(role >= NODE_VOTER && role <= NODE_REMOVED);
    return names[role - NODE_VOTER];
}

static enum conclave_code decode(struct slice rest, struct slice record, struct node_record *node)
{
    struct decoder decoder = decoder_of(record);
    uint8_t version = decode_u8(&decoder);
    uint8_t role = decode_u8(&decoder);
    *node = (struct node_record){.role = (enum node_role)role, .commanded = true};
    node->peer = decode_slice(&decoder);
    node->client = decode_slice(&decoder);
    node->forced = decode_u8(&decoder) != 0;
    node->has_token = decode_u8(&decoder) != 0;
    decode_bytes(&decoder, node->token, sizeof node->token);
    node->replaces = decode_u64(&decoder);
    node->index = decode_u64(&decoder);
    node->lead_index = decode_u64(&decoder);
    node->held_back = version >= NODE_HELD_BACK && decode_u8(&decoder) != 0;
    if (version >= NODE_JOINING) {
        node_record_decode(&decoder, node);
    }
    if (!decoder_done(&decoder) || version < NODE_FIRST || version > NODE_JOINING ||
        role < NODE_VOTER || role > NODE_REMOVED || rest.size != sizeof node->id) {
        return CONCLAVE_CORRUPT;
    }
    node->id = load_be64(rest.data);
    return CONCLAVE_OK;
}

/* Inserts a node in the order of ids. If the list has the node already, replaces it but keeps its
 * key. */
static enum conclave_code place(struct node_list *list, const struct node_record *node)
{
    uint32_t at = list->count; /* the store returns ids in order, so most nodes belong at the end */
    while (at > 0 && list->nodes[at - 1].id >= node->id) {
        at--;
    }
    if (at == list->count || list->nodes[at].id != node->id) {
        if (list->count == LIMIT_NODE_IDS) {
            return CONCLAVE_CORRUPT;
        }
        memmove(&list->nodes[at + 1], &list->nodes[at], (list->count - at) * sizeof list->nodes[0]);
        list->count++;
        list->nodes[at].key = slice_of(NULL, 0);
    }
    struct slice key = node->key.size > 0 ? node->key : list->nodes[at].key;
    list->nodes[at] = *node;
    list->nodes[at].key = key;
    return CONCLAVE_OK;
}

static enum conclave_code place_of_genesis(struct node_list *list, const msgpack_object *entry,
                                           uint64_t index)
{
    const msgpack_object *parts;
    uint32_t part_count;
    struct node_record node = {.role = NODE_VOTER, .index = index};
    if (codec_get_array(entry, GENESIS_NODE_PARTS, GENESIS_PARTS_LIMIT, &parts, &part_count) !=
            CONCLAVE_OK ||
        codec_get_u64(&parts[0], &node.id) != CONCLAVE_OK ||
        codec_get_string(&parts[1], &node.peer) != CONCLAVE_OK ||
        codec_get_string(&parts[2], &node.client) != CONCLAVE_OK ||
        codec_get_bytes(&parts[3], &node.key) != CONCLAVE_OK) {
        return CONCLAVE_CORRUPT;
    }
    return place(list, &node);
}

static enum conclave_code load_genesis(struct kv_transaction *transaction, struct node_list *list)
{
    struct cluster_record cluster;
    struct restore_record restored;
    enum conclave_code code = cluster_load(transaction, &cluster);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    code = restore_load(transaction, &restored);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    uint64_t index = code == CONCLAVE_OK ? restored.index : GENESIS_INDEX;
    struct codec_tree tree;
    const msgpack_object *entries;
    uint32_t count;
    code = codec_parse(&tree, cluster.nodes);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_CORRUPT;
    }
    if (codec_get_array(&tree.root, 1, LIMIT_NODES, &entries, &count) != CONCLAVE_OK) {
        code = CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; code == CONCLAVE_OK && i < count; i++) {
        code = place_of_genesis(list, &entries[i], index);
    }
    codec_tree_close(&tree); /* the texts point into the record, which outlives the tree */
    return code;
}

enum conclave_code node_list_load(struct kv_transaction *transaction, struct node_list *list)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    struct slice value;
    list->count = 0;
    TRY(load_genesis(transaction, list));
    key_begin(&prefix, KEY_NODE);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(transaction, &scan, &rest, &value)) == CONCLAVE_OK) {
        struct node_record node;
        TRY(decode(rest, value, &node));
        TRY(place(list, &node));
    }
    code = code == CONCLAVE_NOT_FOUND ? signers_load_keys(transaction, list) : code;
    for (uint32_t i = 0; i < list->count; i++) {
        if (list->nodes[i].key.size > 0) {
            list->nodes[i].identity = list->nodes[i].key;
        }
    }
    return code;
}

const struct node_record *node_list_find(const struct node_list *list, uint64_t id)
{
    for (uint32_t i = 0; i < list->count; i++) {
        if (list->nodes[i].id == id) {
            return &list->nodes[i];
        }
    }
    return NULL;
}

const struct node_record *node_list_find_key(const struct node_list *list, struct slice key)
{
    ASSERT(key.size == NODE_KEY_BYTES);
    for (uint32_t i = 0; i < list->count; i++) {
        if (slice_equal(list->nodes[i].identity, key)) {
            return &list->nodes[i];
        }
    }
    return NULL;
}

enum conclave_code node_save(struct machine_context *context, const struct node_record *node)
{
    uint8_t version = context->head.state_version < STATE_VERSION_3   ? NODE_FIRST
                      : context->head.state_version < STATE_VERSION_5 ? NODE_HELD_BACK
                                                                      : NODE_JOINING;
    struct buffer *record = record_begin(context, version);
    encode_u8(record, (uint8_t)node->role);
    encode_slice(record, node->peer);
    encode_slice(record, node->client);
    encode_u8(record, node->forced ? 1 : 0);
    encode_u8(record, node->has_token ? 1 : 0);
    encode_bytes(record, node->token, sizeof node->token);
    encode_u64(record, node->replaces);
    encode_u64(record, node->index);
    encode_u64(record, node->lead_index);
    if (version >= NODE_HELD_BACK) {
        encode_u8(record, node->held_back ? 1 : 0);
    }
    if (version >= NODE_JOINING) {
        node_record_encode(record, node);
    }
    struct key key;
    key_of_u64(&key, KEY_NODE, node->id);
    return store_put(context->transaction, &key, record);
}

/* Writes the record first and sends the event afterwards, so that the event shows the stored node.
 * The addresses are copied, because the write invalidates slices into the store. */
enum conclave_code node_change(struct machine_context *context, const struct node_record *node)
{
    uint8_t peer[LIMIT_ADDRESS_BYTES];
    uint8_t client[LIMIT_ADDRESS_BYTES];
    struct node_record saved = *node;
    if (node->peer.size > sizeof peer || node->client.size > sizeof client) {
        return CONCLAVE_CORRUPT;
    }
    memcpy(peer, node->peer.data, node->peer.size);
    memcpy(client, node->client.data, node->client.size);
    saved.peer.data = peer;
    saved.client.data = client;
    TRY(node_save(context, &saved));
    TRY(event_node_changed(context, saved.id, node_role_name(saved.role)));
    return context->head.state_version >= STATE_VERSION_5 ? node_trustees_update(context, saved.id)
                                                          : CONCLAVE_OK;
}
