/* See signers.h. A set is stored as the link that put it in force, so that receipts can contain the
 * link. The key with number 0 stores the number of the set in force. */
#include "governance/cluster/signers.h"

#include "common/base/memory.h"
#include "governance/cluster/cluster.h"
#include "governance/state/events.h"

#define SIGNERS_VERSION 1u

static void open_record(struct buffer *record)
{
    buffer_init(record, SIGNERS_LINK_BYTES + 8u);
    encode_u8(record, SIGNERS_VERSION);
}

static enum conclave_code close_record(struct kv_transaction *transaction, enum key_space space,
                                       uint64_t number, struct buffer *record)
{
    struct key key;
    key_of_u64(&key, space, number);
    enum conclave_code code = store_put(transaction, &key, record);
    buffer_close(record);
    return code;
}

/* --- Sets --- */

enum conclave_code signers_number(struct kv_transaction *transaction, uint64_t *number)
{
    struct key key;
    struct slice value;
    *number = 0;
    key_of_u64(&key, KEY_SIGNERS, 0);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    *number = decode_u64(&decoder);
    return decoder_done(&decoder) && version == SIGNERS_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

static enum conclave_code load_link(struct kv_transaction *transaction, uint64_t number,
                                    const uint8_t *cluster_id, struct signers_link *link,
                                    struct slice *bytes)
{
    struct key key;
    struct slice value;
    struct codec_error error;
    key_of_u64(&key, KEY_SIGNERS, number);
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    *bytes = decode_slice(&decoder);
    if (!decoder_done(&decoder) || version != SIGNERS_VERSION) {
        return CONCLAVE_CORRUPT;
    }
    enum conclave_code code = signers_read_link(link, *bytes, cluster_id, &error);
    return code == CONCLAVE_OK || code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_CORRUPT;
}

/* Reads the nodes from the genesis command, or from the command that restored the cluster. */
static enum conclave_code load_genesis(const struct cluster_record *cluster, struct signer_set *set)
{
    struct codec_tree tree;
    const msgpack_object *entries;
    const msgpack_object *parts;
    struct genesis genesis = {.node_count = 0};
    uint32_t part_count;
    enum conclave_code code = codec_parse(&tree, cluster->nodes);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_CORRUPT;
    }
    code = codec_get_array(&tree.root, 1, LIMIT_NODES, &entries, &genesis.node_count);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < genesis.node_count; i++) {
        struct genesis_node *node = &genesis.nodes[i];
        if (codec_get_array(&entries[i], 4, UINT32_MAX, &parts, &part_count) != CONCLAVE_OK ||
            codec_get_u64(&parts[0], &node->id) != CONCLAVE_OK ||
            codec_get_bytes(&parts[3], &node->key) != CONCLAVE_OK ||
            node->key.size != NODE_KEY_BYTES) {
            code = CONCLAVE_BAD_REQUEST;
        }
    }
    if (code == CONCLAVE_OK) {
        signers_of_genesis(&genesis, set);
    }
    codec_tree_close(&tree);
    return code == CONCLAVE_OK ? code : CONCLAVE_CORRUPT;
}

enum conclave_code signers_load_number(struct kv_transaction *transaction, uint64_t number,
                                       struct signer_set *set)
{
    ASSERT(set != NULL);
    struct cluster_record cluster;
    struct signers_link link;
    struct slice bytes;
    TRY(cluster_load(transaction, &cluster));
    if (number == 0) {
        return load_genesis(&cluster, set);
    }
    enum conclave_code code = load_link(transaction, number, cluster.id, &link, &bytes);
    *set = link.set;
    return code;
}

enum conclave_code signers_load(struct kv_transaction *transaction, struct signer_set *set)
{
    uint64_t number;
    TRY(signers_number(transaction, &number));
    enum conclave_code code = signers_load_number(transaction, number, set);
    return code == CONCLAVE_NOT_FOUND && number > 0 ? CONCLAVE_CORRUPT : code;
}

static void add_wanted(struct signer_set *set, const struct node_record *node)
{
    if (signers_find(set, node->id) != NULL || set->count == LIMIT_NODES) {
        return;
    }
    unsigned at = set->count++;
    while (at > 0 && set->nodes[at - 1].node_id > node->id) {
        set->nodes[at] = set->nodes[at - 1];
        at--;
    }
    set->nodes[at].node_id = node->id;
    memcpy(set->nodes[at].key, node->key.data, sizeof set->nodes[at].key);
}

enum conclave_code signers_wanted(struct kv_transaction *transaction, struct signer_set *set)
{
    struct node_list list;
    struct signer_set in_force;
    TRY(signers_load(transaction, &in_force));
    TRY(node_list_load(transaction, &list));
    *set = (struct signer_set){.number = in_force.number + 1};
    for (uint32_t i = 0; i < list.count; i++) {
        const struct node_record *node = &list.nodes[i];
        if (node->role == NODE_VOTER && node->key.size == 0 && node->replaces != 0) {
            node = node_list_find(&list, node->replaces);
        } else if (node->role != NODE_VOTER) {
            continue;
        }
        if (node != NULL && node->key.size == NODE_KEY_BYTES) {
            add_wanted(set, node);
        }
    }
    if (set->count == 0) { /* no voter's key is known: keep the nodes of the set in force */
        in_force.number = set->number;
        *set = in_force;
    }
    return CONCLAVE_OK;
}

static enum conclave_code put_in_force(struct machine_context *context, uint64_t number,
                                       struct slice link)
{
    struct buffer record;
    open_record(&record);
    encode_slice(&record, link);
    TRY(close_record(context->transaction, KEY_SIGNERS, number, &record));
    open_record(&record);
    encode_u64(&record, number);
    return close_record(context->transaction, KEY_SIGNERS, 0, &record);
}

/* --- The links from genesis to a set --- */

/* Returns whether a majority of `set` has signed the link. The signatures were verified when the
 * link was applied, and the key of a node never changes. */
static bool is_endorsed(const struct signers_link *link, const struct signer_set *set)
{
    unsigned count = 0;
    for (unsigned i = 0; i < link->endorsement_count; i++) {
        count += signers_find(set, link->endorsements[i].node_id) != NULL;
    }
    return count >= signers_majority(set);
}

/* Finds the earliest signer set from which a verifier can jump directly to the link's set. A
 * majority of that set must have signed the link. So must a majority of every set in between,
 * because a verifier may start from any of them: an auditor starts from the last set in its log. */
static enum conclave_code find_earliest(struct kv_transaction *transaction,
                                        const struct signers_link *link, uint64_t *from)
{
    struct signer_set set;
    *from = link->by_chair ? 0 : link->set.number - 1;
    while (*from > 0) {
        TRY(signers_load_number(transaction, *from - 1, &set));
        if (!is_endorsed(link, &set)) {
            break;
        }
        (*from)--;
    }
    return CONCLAVE_OK;
}

/* Passes on the links that lead to the set `number`, oldest first. `steps` has room for `number`
 * items. */
static enum conclave_code walk_path(struct kv_transaction *transaction, uint64_t number,
                                    uint64_t *steps, signers_on_link on_link, void *context)
{
    struct cluster_record cluster;
    struct signers_link link;
    struct slice bytes;
    size_t count = 0;
    TRY(cluster_load(transaction, &cluster));
    while (number > 0) {
        steps[count++] = number;
        TRY(load_link(transaction, number, cluster.id, &link, &bytes));
        TRY(find_earliest(transaction, &link, &number));
    }
    while (count > 0) {
        TRY(load_link(transaction, steps[--count], cluster.id, &link, &bytes));
        on_link(context, bytes);
    }
    return CONCLAVE_OK;
}

enum conclave_code signers_path(struct kv_transaction *transaction, uint64_t number,
                                signers_on_link on_link, void *context)
{
    ASSERT(on_link != NULL);
    if (number == 0) {
        return CONCLAVE_OK;
    }
    uint64_t *steps = memory_allocate((size_t)number * sizeof *steps);
    enum conclave_code code = steps == NULL
                                  ? CONCLAVE_NO_MEMORY
                                  : walk_path(transaction, number, steps, on_link, context);
    memory_free(steps);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* --- Keys --- */

enum conclave_code signers_load_keys(struct kv_transaction *transaction, struct node_list *list)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    struct slice value;
    enum conclave_code code;
    uint32_t at = 0; /* index into `list`; the list and the scan are both ordered by node id */
    key_begin(&prefix, KEY_NODE_KEY);
    scan_begin(&scan, &prefix);
    while ((code = scan_next(transaction, &scan, &rest, &value)) == CONCLAVE_OK) {
        struct decoder decoder = decoder_of(value);
        uint8_t version = decode_u8(&decoder);
        struct slice key = decode_slice(&decoder);
        if (!decoder_done(&decoder) || version != SIGNERS_VERSION || key.size != NODE_KEY_BYTES ||
            rest.size != sizeof(uint64_t)) {
            return CONCLAVE_CORRUPT;
        }
        uint64_t id = load_be64(rest.data);
        while (at < list->count && list->nodes[at].id < id) {
            at++;
        }
        if (at < list->count && list->nodes[at].id == id) {
            list->nodes[at].key = key;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code forget_space(struct machine_context *context, enum key_space space)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    key_begin(&prefix, space);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(context->transaction, &scan, &rest, NULL)) == CONCLAVE_OK) {
        struct key key;
        if (rest.size != sizeof(uint64_t)) {
            return CONCLAVE_CORRUPT;
        }
        key_of_u64(&key, space, load_be64(rest.data));
        TRY(store_remove(context->transaction, &key));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code signers_forget(struct machine_context *context)
{
    TRY(forget_space(context, KEY_NODE_KEY));
    return forget_space(context, KEY_SIGNERS);
}

void signers_write_key_internal_command(struct buffer *buffer, uint64_t node_id,
                                        const uint8_t key[NODE_KEY_BYTES],
                                        const uint8_t proof[AUTH_SIGNATURE_BYTES])
{
    codec_write_array(buffer, 4);
    codec_write_u64(buffer, SIGNERS_KEY_INTERNAL_TYPE);
    codec_write_u64(buffer, node_id);
    codec_write_bytes(buffer, slice_of(key, NODE_KEY_BYTES));
    codec_write_bytes(buffer, slice_of(proof, AUTH_SIGNATURE_BYTES));
}

/* Refuses a key if the node is unknown or has one already, or if another node has this key. Returns
 * only a code, because an internal command has no reply. */
static enum conclave_code check_key(struct machine_context *context, uint64_t id, struct slice key)
{
    struct node_list list;
    TRY(node_list_load(context->transaction, &list));
    const struct node_record *node = node_list_find(&list, id);
    if (node == NULL || node->role == NODE_REMOVED) {
        return CONCLAVE_UNKNOWN_NODE;
    }
    /* A node that has joined by node.join must bring the key that it has named there. */
    const struct node_record *expected = node->identity.size > 0 ? node : NULL;
    return node->key.size == 0 && node_list_find_key(&list, key) == expected ? CONCLAVE_OK
                                                                             : CONCLAVE_BAD_VALUE;
}

static enum conclave_code check_proof(struct machine_context *context, uint64_t id,
                                      struct slice key, struct slice proof)
{
    struct buffer text;
    buffer_init(&text, SIGNERS_SET_BYTES);
    signers_key_statement(&text, context->cluster_id, id);
    enum conclave_code code = text.status;
    if (code == CONCLAVE_OK && !auth_verify(key.data, buffer_slice(&text), proof.data)) {
        code = CONCLAVE_BAD_SIGNATURE;
    }
    buffer_close(&text);
    return code;
}

enum conclave_code signers_apply_key(struct machine_context *context,
                                     const struct internal_command *internal_command)
{
    uint64_t id;
    struct slice key;
    struct slice proof;
    struct buffer record;
    if (internal_command->item_count != 3 ||
        codec_get_u64(&internal_command->items[0], &id) != CONCLAVE_OK ||
        codec_get_bytes(&internal_command->items[1], &key) != CONCLAVE_OK ||
        key.size != NODE_KEY_BYTES ||
        codec_get_bytes(&internal_command->items[2], &proof) != CONCLAVE_OK ||
        proof.size != AUTH_SIGNATURE_BYTES) {
        return CONCLAVE_BAD_VALUE;
    }
    TRY(check_key(context, id, key));
    TRY(check_proof(context, id, key, proof));
    open_record(&record);
    encode_slice(&record, key);
    return close_record(context->transaction, KEY_NODE_KEY, id, &record);
}

/* --- Changes of the set --- */

enum conclave_code signers_apply_set(struct machine_context *context,
                                     const struct internal_command *internal_command)
{
    struct signer_set in_force;
    struct signers_link link;
    TRY(signers_load(context->transaction, &in_force));
    TRY(signers_read_link(&link, internal_command->bytes, context->cluster_id, &context->error));
    if (!signers_may_succeed(&link, &in_force)) {
        return CONCLAVE_BAD_VALUE;
    }
    TRY(signers_check_endorsed(&link, &in_force, context->cluster_id, &context->error));
    return put_in_force(context, link.set.number, internal_command->bytes);
}

/* Refuses a signer set that differs from the result of signers_wanted. */
static enum conclave_code check_wanted(struct machine_context *context,
                                       const struct signer_set *set)
{
    struct signer_set wanted;
    TRY(signers_wanted(context->transaction, &wanted));
    if (set->number != wanted.number) {
        return refuse(context, REFUSAL_SIGNERS_NUMBER, .expected = wanted.number,
                      .got = set->number);
    }
    return signers_equal(set, &wanted) ? CONCLAVE_OK : refuse(context, REFUSAL_SIGNERS_OTHER);
}

/* Puts in force the link that `bytes` holds. */
static enum conclave_code apply_link(struct machine_context *context, const struct command *command,
                                     const struct buffer *bytes)
{
    struct signers_link link;
    if (bytes->status == CONCLAVE_TOO_LARGE) {
        return refuse(context, REFUSAL_SIGNERS_TOO_LARGE);
    }
    TRY(bytes->status);
    enum conclave_code code =
        signers_read_link(&link, buffer_slice(bytes), context->cluster_id, &context->error);
    if (code != CONCLAVE_OK) {
        return store_failed(code) ? code : refuse(context, REFUSAL_SIGNERS_FORM);
    }
    TRY(check_wanted(context, &link.set));
    TRY(put_in_force(context, link.set.number, buffer_slice(bytes)));
    return event_cluster_repaired(context, command);
}

enum conclave_code signers_apply_command(struct machine_context *context,
                                         const struct command *command)
{
    const struct envelope *envelope = command->envelope;
    struct buffer bytes;
    buffer_init(&bytes, SIGNERS_LINK_BYTES);
    envelope_write_command(&bytes, envelope->bytes, envelope->signature);
    enum conclave_code code = apply_link(context, command, &bytes);
    buffer_close(&bytes);
    return code;
}
