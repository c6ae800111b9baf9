/* The commands that no member signs: node.join and node.announce (node_author.h).
 *
 * A token signs the join of a new node. A node's own key signs its announcements, and the join of
 * its successor after its data was lost.
 *
 * A joined node is a wanted voter at once, but it gets its vote and signs checkpoints only after it
 * has fetched the log (signers.h). So a node that never starts blocks nothing.
 */
#include "common/schema/node.h"
#include "governance/cluster/node_token.h"
#include "governance/member/author.h"
#include "governance/membership/member_key_apply.h"
#include "governance/state/body.h"
#include "governance/state/daily.h"
#include "governance/state/query.h"

/* The state of one node.join while it is applied. */
struct join {
    struct machine_context *context;
    struct node_join_body body;
    struct node_list list;
    struct node_record node;
    const struct node_record *signer; /* the node whose key has signed; NULL: a token has */
    const struct node_record *old;    /* the node that leaves, or NULL */
    struct node_token token;
};

/* Decodes the body and loads the nodes. Refuses a command whose author is a member. */
static enum conclave_code begin(struct machine_context *context, const struct command *command,
                                void *body, struct node_list *list)
{
    if (command->author != NODE_AUTHOR_NUMBER) {
        return refuse(context, REFUSAL_AUTHOR_NOT_NODE, .kind = command->envelope->kind);
    }
    TRY(body_decode(context, command, body));
    return node_list_load(context->transaction, list);
}

/* Returns a command by which state/daily.h counts for a node in place of a member. */
static struct command charged_to(const struct command *command, uint64_t node_id)
{
    return (struct command){.envelope = command->envelope, .author = (uint32_t)node_id};
}

/* --- node.join --- */

static void write_result(struct machine_context *context, uint64_t node_id, uint64_t old_id)
{
    struct codec_map map = codec_map_begin(&context->result);
    pair_u64(&context->result, "node", node_id);
    if (old_id != 0) {
        pair_u64(&context->result, "replaces", old_id);
    }
    codec_map_end(map);
}

static bool is_repeated(const struct join *join, const struct node_record *node)
{
    return node != NULL && node->role != NODE_REMOVED &&
           slice_equal(node->joined_by, join->body.by) &&
           memcmp(node->token, join->body.token.data, sizeof node->token) == 0;
}

/* Returns whether the node has joined by node.join, and has never fetched the log. */
static bool never_started(const struct node_record *node)
{
    return node->joined_by.size > 0 && node->key.size == 0;
}

/* Finds the node that leaves: the one that the command names, the signer, or the one that has the
 * new node's peer address. If two nodes have announced that address, the command must name one. */
static enum conclave_code find_old(struct join *join)
{
    uint64_t id = join->body.replaces;
    if (join->signer != NULL) {
        join->old = join->signer;
        return id == SCHEMA_ABSENT || id == join->signer->id
                   ? CONCLAVE_OK
                   : refuse(join->context, REFUSAL_NODE_REPLACES_OTHER, .node = join->signer->id);
    }
    for (uint32_t i = 0; i < join->list.count; i++) {
        const struct node_record *node = &join->list.nodes[i];
        if (node->role != NODE_REMOVED &&
            (id == SCHEMA_ABSENT ? slice_equal(node->peer, join->body.peer) : node->id == id)) {
            if (join->old != NULL) {
                return refuse(join->context, REFUSAL_NODE_ADDRESS_TAKEN, .node = join->old->id);
            }
            join->old = node;
        }
    }
    return join->old != NULL || id == SCHEMA_ABSENT
               ? CONCLAVE_OK
               : refuse(join->context, REFUSAL_NODE_UNKNOWN, .node = id);
}

/* Checks the key that has signed. A token pays nothing for a second attempt of a node that never
 * started, and a node needs no token for its own successor. Each such join uses up a node id, so
 * only LIMIT_NODE_RENEWALS may follow each other. */
static enum conclave_code check_signer(struct join *join)
{
    const struct node_record *old = join->old;
    const bool may_renew = old != NULL && old->renewals < LIMIT_NODE_RENEWALS;
    if (join->signer != NULL) {
        join->node.admitted_by = join->signer->admitted_by;
        join->node.renewals = join->signer->renewals + 1;
        return may_renew ? CONCLAVE_OK
                         : refuse(join->context, REFUSAL_NODE_RENEWALS, .node = join->signer->id,
                                  .limit = LIMIT_NODE_RENEWALS);
    }
    const bool is_free = may_renew && never_started(old) &&
                         slice_equal(old->joined_by, join->body.by);
    enum conclave_code code =
        node_token_check(join->context, join->body.by.data, !is_free, &join->token);
    join->node.admitted_by = join->token.maker;
    join->node.renewals = is_free ? old->renewals + 1 : 0;
    join->token.nodes_left -= is_free ? 0 : 1;
    return code;
}

/* A successor has the role of the old node, unless a token asks for another one. */
static enum conclave_code choose_role(struct join *join)
{
    struct node_record *node = &join->node;
    const struct node_record *old = join->old;
    node->role = old != NULL ? old->role : NODE_VOTER;
    if (join->body.role.data != NULL) {
        TRY(node_role_parse(join->context, join->body.role, &node->role));
    }
    if (old == NULL) {
        return CONCLAVE_OK;
    }
    if (join->signer != NULL) {
        node->role = old->role;
    }
    if (node->role == NODE_STANDBY) {
        node->held_back = old->held_back;
        return old->role == NODE_STANDBY || (never_started(old) && old->replaces == 0)
                   ? CONCLAVE_OK
                   : refuse(join->context, REFUSAL_REPLACES_NOT_VOTER);
    }
    /* If the old node was itself to replace a voter, that voter still waits for a successor. */
    node->replaces = never_started(old) && old->replaces != 0 ? old->replaces : old->id;
    return CONCLAVE_OK;
}

static enum conclave_code check_join(struct join *join)
{
    struct machine_context *context = join->context;
    const struct node_record *holder = node_list_find_key(&join->list, join->body.key);
    const struct node_record *signer = node_list_find_key(&join->list, join->body.by);
    if (signer != NULL && signer->role == NODE_REMOVED) {
        return refuse(context, REFUSAL_NODE_KEY_ENDED, .node = signer->id);
    }
    join->signer = signer;
    /* The signer is checked before anything is refused, so that strangers learn nothing. */
    if (signer == NULL) {
        TRY(node_token_check(context, join->body.by.data, false, &join->token));
    }
    TRY(find_old(join));
    TRY(check_signer(join));
    TRY(choose_role(join));
    if (holder != NULL) {
        return refuse(context, REFUSAL_NODE_KEY_TAKEN, .node = holder->id);
    }
    TRY(member_key_check_holder(context, slice_of_text(NODE_AUTHOR), join->body.key,
                                join->body.proof));
    if (join->old != NULL) {
        TRY(node_check_replaced(context, &join->list, join->old));
    }
    return node_check_new(context, &join->list, &join->node, join->old);
}

/* Returns the id after the highest one. If an officer has chosen a very high id, returns the lowest
 * free one, because ids in commands have 32 bits. */
static uint64_t next_id(const struct node_list *list)
{
    uint64_t highest = list->nodes[list->count - 1].id;
    uint64_t id = highest < UINT32_MAX ? highest + 1 : 1;
    while (node_list_find(list, id) != NULL) {
        id++;
    }
    return id;
}

enum conclave_code node_apply_join(struct machine_context *context, const struct command *command)
{
    struct join join = {.context = context};
    TRY(begin(context, command, &join.body, &join.list));
    const struct node_record *holder = node_list_find_key(&join.list, join.body.key);
    if (is_repeated(&join, holder)) {
        const struct command of_node = charged_to(command, holder->id);
        write_result(context, holder->id, 0);
        return daily_take(context, &of_node, DAILY_JOINS_AGAIN, 1);
    }
    join.node = (struct node_record){.id = next_id(&join.list),
                                     .peer = join.body.peer,
                                     .client = join.body.client,
                                     .identity = join.body.key,
                                     .joined_by = join.body.by,
                                     .pinned = true,
                                     .has_token = true,
                                     .index = context->index};
    memcpy(join.node.token, join.body.token.data, sizeof join.node.token);
    TRY(check_join(&join));
    const uint64_t old_id = join.old != NULL ? join.old->id : 0;
    write_result(context, join.node.id, old_id);
    TRY(node_insert(context, &join.list, &join.node, old_id));
    return join.signer == NULL ? node_token_used(context, command, &join.token, join.node.id)
                               : CONCLAVE_OK;
}

/* --- node.announce --- */

/* Copies a field that the command has. Returns true if the value changes. */
static bool update(struct slice *stored, struct slice given)
{
    if (given.data == NULL || slice_equal(*stored, given)) {
        return false;
    }
    *stored = given;
    return true;
}

static enum conclave_code check_key_size(struct machine_context *context, const char *field,
                                         struct slice key)
{
    return key.size == 0 || key.size == NODE_KEY_BYTES
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_TEXT_SIZE, .field = slice_of_text(field), .got = key.size,
                        .least = NODE_KEY_BYTES, .limit = NODE_KEY_BYTES);
}

/* A node may announce an address that another node still has, or two machines could never swap
 * their addresses. The leader changes Raft's configuration once the address is free. */
static enum conclave_code read_announcement(struct machine_context *context,
                                            const struct command *command, struct node_list *list,
                                            struct node_record *node)
{
    struct node_announce_body body = {0};
    TRY(begin(context, command, &body, list));
    const struct node_record *found = node_list_find_key(list, body.by);
    if (found == NULL) {
        return refuse(context, REFUSAL_NODE_KEY_UNKNOWN);
    }
    if (found->role == NODE_REMOVED) {
        return refuse(context, REFUSAL_NODE_KEY_ENDED, .node = found->id);
    }
    *node = *found;
    node->pinned = query_map_value(command->envelope->body, "pinned") != NULL ? body.pinned
                                                                              : found->pinned;
    bool changes = node->pinned != found->pinned;
    changes |= update(&node->peer, body.peer);
    changes |= update(&node->client, body.client);
    changes |= update(&node->reader, body.reader);
    changes |= update(&node->trustee, body.trustee);
    if (!changes) {
        return refuse(context, REFUSAL_NODE_UNCHANGED, .node = node->id);
    }
    if (slice_equal(node->peer, node->client)) {
        return refuse(context, REFUSAL_NODE_ADDRESSES_ALIKE);
    }
    TRY(check_key_size(context, "reader", node->reader));
    return check_key_size(context, "trustee", node->trustee);
}

enum conclave_code node_apply_announce(struct machine_context *context,
                                       const struct command *command)
{
    struct node_list list;
    struct node_record node = {0};
    enum conclave_code code = read_announcement(context, command, &list, &node);
    const struct command of_node = charged_to(command, node.id);
    TRY(code);
    TRY(daily_check(context, &of_node, DAILY_ANNOUNCEMENTS, 1));
    /* The node is written first, because its slices point into the store. */
    TRY(node_change(context, &node));
    return daily_count(context, &of_node, DAILY_ANNOUNCEMENTS, 1);
}
