/* See node_trustees.h. */
#include "governance/cluster/node_trustees.h"

#include "common/auth/node_trustee.h"
#include "common/base/state_version.h"
#include "governance/cluster/node.h"
#include "governance/roster/member_change.h"
#include "governance/state/cluster_record.h"
#include "governance/state/outage.h"
#include "governance/state/share.h"
#include "governance/state/timer.h"

#define FIRST_CHAIR 1u /* the member number of the chair in genesis */

static_assert(LIMIT_NODES <= LIMIT_TRUSTEES, "a list has room for a trustee of each node");

/* Finds the member with the id that follows from a trustee's key. Returns NOT_FOUND if there is
 * none. Sets `number` to 0 if that member is not a trustee with this key. */
static enum conclave_code find_by_key(struct kv_transaction *transaction, const uint8_t *key,
                                      uint32_t *number)
{
    char id[LIMIT_ID_BYTES + 1];
    struct member member;
    bool key_ended;
    trustee_id_of_key(key, id);
    enum conclave_code code = member_find(transaction, slice_of_text(id), number, &key_ended);
    code = code == CONCLAVE_OK ? member_load(transaction, *number, &member) : code;
    if (code != CONCLAVE_OK || member.status != MEMBER_TRUSTEE ||
        memcmp(member.public_key, key, MEMBER_KEY_BYTES) != 0) {
        *number = 0;
    }
    return code;
}

enum conclave_code node_trustees_list(struct kv_transaction *transaction, struct trustee_list *list,
                                      uint64_t node_ids[LIMIT_TRUSTEES])
{
    struct node_list nodes;
    *list = (struct trustee_list){0};
    enum conclave_code code = node_list_load(transaction, &nodes);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < nodes.count; i++) {
        const struct node_record *node = &nodes.nodes[i];
        uint32_t number = 0;
        if (node->role != NODE_REMOVED && node->trustee.size == MEMBER_KEY_BYTES) {
            code = find_by_key(transaction, node->trustee.data, &number);
            code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
        }
        if (number != 0 && trustee_list_place(list, number) == list->count) {
            ASSERT(list->count < LIMIT_TRUSTEES);
            node_ids[list->count] = node->id;
            list->members[list->count++] = number;
        }
    }
    return code;
}

/* Finds how many trustees the nodes must have to replace a list of `named`. */
static enum conclave_code find_least(struct machine_context *context, uint32_t named,
                                     uint32_t *least)
{
    struct node_list nodes;
    uint32_t present = 0;
    TRY(node_list_load(context->transaction, &nodes));
    for (uint32_t i = 0; i < nodes.count; i++) {
        present += nodes.nodes[i].role != NODE_REMOVED;
    }
    const uint32_t version = context->head.state_version;
    bool is_small = (named > 0 ? named : present) < LIMIT_TRUSTEES_LEAST;
    *least = is_small && version >= STATE_VERSION_6 ? 1 : LIMIT_TRUSTEES_LEAST;
    /* New polls must not name a host that has left. But while two hosts are present, a list does
     * not shrink to one trustee, who could read them alone. */
    if (named > 0 && version >= STATE_VERSION_7) {
        *least = named == 1 || present < 2 ? 1 : 2;
    }
    return CONCLAVE_OK;
}

/* Names the trustees, and wakes the hidden votes that may wait for them after a restore. */
static enum conclave_code name_and_wake(struct machine_context *context,
                                        const struct trustee_list *list)
{
    struct outage outage;
    TRY(trustees_name(context, list));
    TRY(outage_latest(context->transaction, &outage));
    return outage.trustees == 0 ? CONCLAVE_OK
                                : timer_set(context, context->head.time_ms, TIMER_VOTES, 0);
}

enum conclave_code node_trustees_follow(struct machine_context *context)
{
    struct trustee_list list;
    uint64_t node_ids[LIMIT_TRUSTEES];
    uint32_t least;
    TRY(trustees_named(context->transaction, &list));
    if (!list.follows_nodes) {
        return CONCLAVE_OK;
    }
    TRY(find_least(context, list.is_lost ? 0 : list.count, &least));
    TRY(node_trustees_list(context->transaction, &list, node_ids));
    if (list.count < least) {
        return CONCLAVE_OK;
    }
    TRY(trustees_set_following(context, true, false));
    return name_and_wake(context, &list);
}

enum conclave_code trustees_set(struct machine_context *context, const struct trustee_list *list)
{
    struct trustee_list named;
    TRY(trustees_named(context->transaction, &named));
    TRY(trustees_set_following(context, list->follows_nodes, list->follows_nodes && named.is_lost));
    return list->follows_nodes ? node_trustees_follow(context) : name_and_wake(context, list);
}

static void share_of_node(struct key *share, uint64_t node_id)
{
    share_key(share, SHARE_NODE_TRUSTEES, 0);
    key_u64(share, node_id);
}

enum conclave_code node_trustees_forget(struct machine_context *context)
{
    struct node_list nodes;
    struct trustee_list named;
    TRY(node_list_load(context->transaction, &nodes));
    for (uint32_t i = 0; i < nodes.count; i++) { /* the new nodes use the same ids again */
        struct key share;
        share_of_node(&share, nodes.nodes[i].id);
        TRY(store_remove_if_present(context->transaction, &share));
    }
    TRY(trustees_named(context->transaction, &named));
    return trustees_set_following(context, named.follows_nodes, named.follows_nodes);
}

/* Finds the member who admitted the node, or else founded or restored the cluster with it. */
static enum conclave_code find_operator(struct machine_context *context,
                                        const struct node_record *node, uint32_t *member)
{
    struct cluster_record cluster;
    bool key_ended;
    *member = node->admitted_by != 0 ? node->admitted_by : FIRST_CHAIR;
    if (node->admitted_by != 0 || context->head.state_version < STATE_VERSION_6) {
        return CONCLAVE_OK;
    }
    TRY(cluster_load(context->transaction, &cluster));
    return member_find(context->transaction, cluster.chair, member, &key_ended);
}

static enum conclave_code add_trustee(struct machine_context *context,
                                      const struct node_record *node)
{
    char id[LIMIT_ID_BYTES + 1];
    uint8_t key[MEMBER_KEY_BYTES]; /* a copy, because the node's slices point into the store */
    struct key share;
    bool full;
    memcpy(key, node->trustee.data, sizeof key);
    trustee_id_of_key(key, id);
    share_of_node(&share, node->id);
    TRY(share_is_full(context->transaction, &share, LIMIT_NODE_TRUSTEES, &full));
    if (full || context->head.members >= LIMIT_MEMBERS) {
        return CONCLAVE_OK;
    }
    uint32_t runs_it;
    TRY(find_operator(context, node, &runs_it));
    TRY(share_add(context, &share));
    return trustee_insert(context, slice_of_text(id), key, runs_it);
}

enum conclave_code node_trustees_update(struct machine_context *context, uint64_t node_id)
{
    struct node_list nodes;
    uint32_t number;
    TRY(node_list_load(context->transaction, &nodes));
    const struct node_record *node = node_list_find(&nodes, node_id);
    ASSERT(node != NULL);
    enum conclave_code code = CONCLAVE_OK;
    if (node->role != NODE_REMOVED && node->trustee.size == MEMBER_KEY_BYTES) {
        code = find_by_key(context->transaction, node->trustee.data, &number);
        code = code == CONCLAVE_NOT_FOUND ? add_trustee(context, node) : code;
    }
    return code == CONCLAVE_OK ? node_trustees_follow(context) : code;
}
