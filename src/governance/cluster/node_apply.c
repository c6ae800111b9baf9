/* node.add, node.update, node.remove and node.lead change the wanted nodes of the cluster.
 *
 * The checks here need no clock and no network. Ids and addresses must be unique, and there are at
 * most LIMIT_NODES nodes. Unless forced, a command must not reduce the voters from two to one: the
 * raft core would make the last voter leader in a term that may already have another leader. The
 * state machine does not know whether the remaining nodes are up. The sender of the command must
 * check that.
 */
#include "common/base/state_version.h"
#include "governance/cluster/node.h"

#define VOTERS_MIN 2u

/* Before STATE_VERSION_4: the most nodes that a cluster can ever have had, including removed
 * ones. */
#define NODE_IDS_FIRST 64u

struct node_body {
    uint64_t id;
    struct slice peer, client, token, role;
    uint64_t replaces;
    bool force;
    bool spare;
};

/* The state of one command while it is applied. */
struct change {
    struct machine_context *context;
    struct node_body body;
    struct node_list list;
};

static enum conclave_code begin(struct change *change, struct machine_context *context,
                                const struct command *command, const struct codec_field *fields,
                                size_t field_count)
{
    change->context = context;
    change->body = (struct node_body){0};
    TRY(codec_decode_map(command->envelope->body, fields, field_count, true, &change->body,
                         &context->error));
    return node_list_load(context->transaction, &change->list);
}

enum conclave_code node_role_parse(struct machine_context *context, struct slice text,
                                   enum node_role *role)
{
    if (slice_is_text(text, "voter")) {
        *role = NODE_VOTER;
    } else if (slice_is_text(text, "standby")) {
        *role = NODE_STANDBY;
    } else {
        return refuse(context, REFUSAL_NODE_ROLE, .value = text);
    }
    return CONCLAVE_OK;
}

static enum conclave_code find_present(struct change *change, uint64_t id, struct node_record *node)
{
    const struct node_record *found = node_list_find(&change->list, id);
    if (found == NULL || found->role == NODE_REMOVED) {
        return refuse(change->context, REFUSAL_NODE_UNKNOWN, .node = id);
    }
    *node = *found;
    return CONCLAVE_OK;
}

static bool has_address(const struct node_record *node, struct slice address)
{
    return node != NULL && (slice_equal(node->peer, address) || slice_equal(node->client, address));
}

/* A successor may keep the addresses of `leaving` even if another node has announced them too.
 * Otherwise one node could keep all others from being replaced. */
static enum conclave_code check_addresses(struct machine_context *context,
                                          const struct node_list *list,
                                          const struct node_record *node,
                                          const struct node_record *leaving)
{
    for (uint32_t i = 0; i < list->count; i++) {
        const struct node_record *other = &list->nodes[i];
        if (other->role != NODE_REMOVED && other->id != node->id &&
            ((has_address(other, node->peer) && !has_address(leaving, node->peer)) ||
             (has_address(other, node->client) && !has_address(leaving, node->client)))) {
            return refuse(context, REFUSAL_NODE_ADDRESS_TAKEN, .node = other->id);
        }
    }
    return slice_equal(node->peer, node->client) ? refuse(context, REFUSAL_NODE_ADDRESSES_ALIKE)
                                                 : CONCLAVE_OK;
}

static uint32_t count_of(const struct node_list *list, bool voters_only)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < list->count; i++) {
        count += list->nodes[i].role == NODE_VOTER ||
                 (!voters_only && list->nodes[i].role == NODE_STANDBY);
    }
    return count;
}

enum conclave_code node_check_new(struct machine_context *context, const struct node_list *list,
                                  const struct node_record *node, const struct node_record *leaving)
{
    const struct node_record *known = node_list_find(list, node->id);
    if (known != NULL) {
        return refuse(context,
                      known->role == NODE_REMOVED ? REFUSAL_NODE_WAS_REMOVED : REFUSAL_NODE_EXISTS,
                      .node = node->id);
    }
    uint32_t ids_most = context->head.state_version >= STATE_VERSION_4 ? LIMIT_NODE_IDS
                                                                       : NODE_IDS_FIRST;
    if ((leaving == NULL && count_of(list, false) >= LIMIT_NODES) || list->count >= ids_most) {
        return refuse(context, REFUSAL_NODES_FULL, .limit = LIMIT_NODES, .total = ids_most);
    }
    return check_addresses(context, list, node, leaving);
}

enum conclave_code node_check_replaced(struct machine_context *context,
                                       const struct node_list *list, const struct node_record *old)
{
    return old->role == NODE_VOTER && count_of(list, true) < VOTERS_MIN
               ? refuse(context, REFUSAL_VOTER_ONLY, .node = old->id, .least = VOTERS_MIN)
               : CONCLAVE_OK;
}

enum conclave_code node_insert(struct machine_context *context, struct node_list *list,
                               const struct node_record *node, uint64_t old_id)
{
    TRY(node_change(context, node));
    if (old_id == 0) {
        return CONCLAVE_OK;
    }
    TRY(node_list_load(context->transaction, list));
    const struct node_record *found = node_list_find(list, old_id);
    ASSERT(found != NULL); /* checked before the first write */
    struct node_record old = *found;
    old.role = NODE_REMOVED;
    return node_change(context, &old);
}

static enum conclave_code read_new(struct change *change, struct node_record *node)
{
    struct machine_context *context = change->context;
    const struct node_body *body = &change->body;
    TRY(node_role_parse(context, body->role, &node->role));
    TRY(check_text(context, "peer", body->peer, 1, LIMIT_ADDRESS_BYTES));
    TRY(check_text(context, "client", body->client, 1, LIMIT_ADDRESS_BYTES));
    if (body->replaces != 0 && node->role != NODE_VOTER) {
        return refuse(context, REFUSAL_REPLACES_NOT_VOTER);
    }
    node->id = body->id;
    node->peer = body->peer;
    node->client = body->client;
    node->replaces = body->replaces;
    memcpy(node->token, body->token.data, sizeof node->token);
    return node_check_new(context, &change->list, node, NULL);
}

enum conclave_code node_apply_add(struct machine_context *context, const struct command *command)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_U64, true, offsetof(struct node_body, id), 1, UINT32_MAX},
        {"peer", CODEC_STRING, true, offsetof(struct node_body, peer), 0, 0},
        {"client", CODEC_STRING, true, offsetof(struct node_body, client), 0, 0},
        {"token", CODEC_BYTES, true, offsetof(struct node_body, token), NODE_TOKEN_BYTES,
         NODE_TOKEN_BYTES},
        {"role", CODEC_STRING, true, offsetof(struct node_body, role), 0, 0},
        {"replaces", CODEC_U64, false, offsetof(struct node_body, replaces), 1, UINT32_MAX},
    };
    struct change change;
    struct node_record node = {
        .index = context->index, .has_token = true, .admitted_by = command->author};
    TRY(begin(&change, context, command, fields, sizeof fields / sizeof fields[0]));
    TRY(read_new(&change, &node));
    if (node.replaces != 0) {
        struct node_record old = {0};
        TRY(find_present(&change, node.replaces, &old));
        TRY(node_check_replaced(context, &change.list, &old));
    }
    return node_insert(context, &change.list, &node, node.replaces);
}

static enum conclave_code check_voters(struct change *change, const struct node_record *node,
                                       uint32_t least)
{
    uint32_t voters = count_of(&change->list, true);
    return node->role == NODE_VOTER && voters <= least
               ? refuse(change->context, REFUSAL_VOTERS_TOO_FEW, .node = node->id,
                        .got = voters - 1, .least = least)
               : CONCLAVE_OK;
}

/* Checks the addresses in the command, and copies them to `node`. An address that the command omits
 * stays unchanged. */
static enum conclave_code copy_addresses(struct change *change, struct node_record *node)
{
    struct machine_context *context = change->context;
    const struct node_body *body = &change->body;
    if (body->peer.data != NULL) {
        TRY(check_text(context, "peer", body->peer, 1, LIMIT_ADDRESS_BYTES));
        node->peer = body->peer;
    }
    if (body->client.data != NULL) {
        TRY(check_text(context, "client", body->client, 1, LIMIT_ADDRESS_BYTES));
        node->client = body->client;
    }
    return check_addresses(context, &change->list, node, NULL);
}

static enum conclave_code change_role(struct change *change, struct node_record *node)
{
    struct machine_context *context = change->context;
    const struct node_body *body = &change->body;
    enum node_role role = NODE_VOTER;
    TRY(node_role_parse(context, body->role, &role));
    if (role == NODE_VOTER && body->spare) {
        return refuse(context, REFUSAL_SPARE_NOT_STANDBY);
    }
    TRY(find_present(change, body->id, node));
    if (role == NODE_STANDBY) {
        TRY(check_voters(change, node, VOTERS_MIN));
    }
    node->role = role;
    node->forced = body->force;
    node->held_back = false;
    if (context->head.state_version >= STATE_VERSION_3 && role == NODE_STANDBY) {
        node->held_back = !body->spare;
        node->replaces = 0;
    }
    return CONCLAVE_OK;
}

enum conclave_code node_apply_update(struct machine_context *context, const struct command *command)
{
    const uint32_t rules = context->head.state_version;
    const struct codec_field fields[] = {
        {"id", CODEC_U64, true, offsetof(struct node_body, id), 1, UINT32_MAX},
        {"role", CODEC_STRING, rules < STATE_VERSION_4, offsetof(struct node_body, role), 0, 0},
        {"force", CODEC_BOOL, false, offsetof(struct node_body, force), 0, 0},
        {"spare", CODEC_BOOL, false, offsetof(struct node_body, spare), 0, 0}, /* STATE_VERSION_3 */
        {"peer", CODEC_STRING, false, offsetof(struct node_body, peer), 0, 0}, /* STATE_VERSION_4 */
        {"client", CODEC_STRING, false, offsetof(struct node_body, client), 0, 0}, /* version 4 */
    };
    size_t field_count = rules >= STATE_VERSION_4 ? 6 : rules >= STATE_VERSION_3 ? 4 : 3;
    struct change change;
    struct node_record node = {0};
    TRY(begin(&change, context, command, fields, field_count));
    const struct node_body *body = &change.body;
    bool moves = body->peer.data != NULL || body->client.data != NULL;
    if (moves && body->role.data == NULL && (body->force || body->spare)) {
        return refuse(context, REFUSAL_ROLE_MISSING);
    }
    TRY(moves && body->role.data == NULL ? find_present(&change, body->id, &node)
                                         : change_role(&change, &node));
    if (moves) {
        TRY(copy_addresses(&change, &node));
    }
    return node_change(context, &node);
}

static bool is_removed(struct change *change)
{
    const struct node_record *found = node_list_find(&change->list, change->body.id);
    return found != NULL && found->role == NODE_REMOVED;
}

enum conclave_code node_apply_remove(struct machine_context *context, const struct command *command)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_U64, true, offsetof(struct node_body, id), 1, UINT32_MAX},
        {"force", CODEC_BOOL, false, offsetof(struct node_body, force), 0, 0},
    };
    struct change change;
    struct node_record node = {0};
    TRY(begin(&change, context, command, fields, sizeof fields / sizeof fields[0]));
    if (command->enactment != NULL && is_removed(&change)) {
        return CONCLAVE_OK; /* the aim is reached */
    }
    TRY(find_present(&change, change.body.id, &node));
    /* With `force`, one remaining voter is enough. Without this exception, a second voter that
     * was added but never joined could not be removed. A node that really is a voter in Raft
     * keeps its vote until another node has one (node/consensus/membership/reconciler.c). */
    bool forced = change.body.force && context->head.state_version >= STATE_VERSION_3;
    TRY(check_voters(&change, &node, forced ? 1 : VOTERS_MIN));
    node.role = NODE_REMOVED;
    node.forced = change.body.force;
    return node_change(context, &node);
}

/* Requests a leadership transfer. Only the current leader acts on it, and only once. */
enum conclave_code node_apply_lead(struct machine_context *context, const struct command *command)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_U64, true, offsetof(struct node_body, id), 1, UINT32_MAX},
    };
    struct change change;
    struct node_record node = {0};
    TRY(begin(&change, context, command, fields, sizeof fields / sizeof fields[0]));
    TRY(find_present(&change, change.body.id, &node));
    if (node.role != NODE_VOTER) {
        return refuse(context, REFUSAL_STANDBY_CANNOT_LEAD, .node = node.id);
    }
    node.lead_index = context->index;
    return node_change(context, &node);
}
