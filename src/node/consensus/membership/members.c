/* The list of nodes is the latest configuration, committed or not, and the nodes that the state
 * wants besides. */
#include "node/consensus/membership/members.h"

#include "node/consensus/core.h"
#include "governance/cluster/node.h"

static void add_node(struct members *members, uint64_t node_id, bool voter, struct slice address)
{
    if (members->count == LIMIT_NODES) {
        return;
    }
    struct replica_node_role *node = &members->nodes[members->count++];
    node->node_id = node_id;
    node->voter = voter;
    memcpy(node->address, address.data,
           address.size < LIMIT_ADDRESS_BYTES ? address.size : LIMIT_ADDRESS_BYTES);
}

/* Adds the nodes that the state wants but the configuration lacks. A node that lost its log leaves
 * the configuration for a moment. A peer that applies that part of the log later must not
 * disconnect from the node, which may be the leader by then. */
static enum conclave_code add_wanted(struct replica *replica, struct members *members)
{
    struct kv_transaction *transaction;
    struct node_list list;
    TRY(kv_begin(replica->config.kv, false, &transaction));
    enum conclave_code code = node_list_load(transaction, &list);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < list.count; i++) {
        const struct node_record *node = &list.nodes[i];
        if (node->role != NODE_REMOVED &&
            configuration_find(&replica->raft.configuration, node->id) == NULL) {
            add_node(members, node->id, false, node->peer);
        }
    }
    kv_abort(transaction);
    return code;
}

/* Returns the index of the latest configuration. */
static uint64_t latest_index(const struct raft *raft)
{
    return raft->configuration_uncommitted_index != 0 ? raft->configuration_uncommitted_index
                                                      : raft->configuration_committed_index;
}

/* Returns true if the configuration is still the one that was reported. */
static bool is_reported(const struct replica *replica)
{
    const struct raft *raft = &replica->raft;
    const struct members *members = &replica->members;
    uint64_t index = latest_index(raft);
    bool applied = replica->state.applied_index >= index;
    if (members->count < raft->configuration.n || members->count == 0 || members->index != index ||
        (applied && !members->applied)) {
        return false;
    }
    /* The list also has nodes that only the state wants. A command can remove those without a new
     * configuration, so any change of the state counts. */
    if (members->count > raft->configuration.n &&
        members->state_index != replica->state.applied_index) {
        return false;
    }
    /* The entry at this index may have been replaced by another configuration. */
    for (unsigned i = 0; i < raft->configuration.n; i++) {
        const struct raft_server *server = &raft->configuration.servers[i];
        if (members->nodes[i].node_id != server->id ||
            members->nodes[i].voter != (server->role == RAFT_VOTER)) {
            return false;
        }
    }
    return true;
}

void members_report(struct replica *replica)
{
    const struct raft *raft = &replica->raft;
    const struct raft_configuration *configuration = &raft->configuration;
    struct members *reported = &replica->members;
    struct members members;
    ASSERT(configuration->n <= LIMIT_NODES);
    /* A log that is being fetched again begins with outdated configurations. */
    if (is_reported(replica) || lost_log_withholds_vote(replica)) {
        return;
    }
    memset(&members, 0, sizeof members); /* padding too, because the lists are compared as bytes */
    for (unsigned i = 0; i < configuration->n; i++) {
        const struct raft_server *server = &configuration->servers[i];
        add_node(&members, server->id, server->role == RAFT_VOTER,
                 slice_of(server->address, strnlen(server->address, LIMIT_ADDRESS_BYTES)));
    }
    enum conclave_code code = members.count == 0 ? CONCLAVE_OK : add_wanted(replica, &members);
    if (code != CONCLAVE_OK) {
        replica_fail(replica, code, "cannot read the wanted nodes from the state");
        return;
    }
    members.index = latest_index(raft);
    members.state_index = replica->state.applied_index;
    members.applied = members.state_index >= members.index;
    bool changed =
        members.count != reported->count ||
        memcmp(members.nodes, reported->nodes, members.count * sizeof members.nodes[0]) != 0;
    if (!changed) {
        reported->index = members.index;
        reported->state_index = members.state_index;
        reported->applied = members.applied;
        return;
    }
    memcpy(reported, &members, sizeof members);
    replica->config.host->members_changed(replica->config.host->context, reported->nodes,
                                          reported->count);
}
