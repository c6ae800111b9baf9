/* See consent.h. */
#include "node/consensus/propose/consent.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/cluster/raise.h"
#include "node/consensus/core.h"
#include "node/consensus/propose/upgrade.h"

constexpr uint64_t CONSENT_EVERY_MS = 500;
constexpr uint64_t CONSENT_VALID_MS = 4 * CONSENT_EVERY_MS;

static uint32_t own_version(const struct replica *replica)
{
    return upgrade_runs(replica, replica->config.node_id);
}

static bool is_behind(const struct replica *replica)
{
    return replica->config.host->consent != nullptr && own_version(replica) >= STATE_VERSION_8 &&
           replica->state_version < own_version(replica);
}

/* --- The consents of the nodes --- */

static bool is_valid(const struct replica *replica, const struct consent_of_node *node)
{
    return node->node_id != 0 && replica->now_ms - node->heard_ms <= CONSENT_VALID_MS;
}

/* Returns the node's place for a new consent. A new node takes that of the one silent longest. */
static struct replica_consent *enter(struct replica *replica, uint64_t node_id)
{
    struct consent_of_node *place = replica->consents.nodes;
    for (size_t i = 0; i < LIMIT_NODES && place->node_id != node_id; i++) {
        struct consent_of_node *node = &replica->consents.nodes[i];
        if (node->node_id == node_id || node->node_id == 0 || node->heard_ms < place->heard_ms) {
            place = node;
        }
    }
    *place = (struct consent_of_node){.node_id = node_id, .heard_ms = replica->now_ms};
    return &place->consent;
}

static const struct replica_consent *find(const struct replica *replica, uint64_t node_id)
{
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        const struct consent_of_node *node = &replica->consents.nodes[i];
        if (node->node_id == node_id && is_valid(replica, node)) {
            return &node->consent;
        }
    }
    return nullptr;
}

void consent_received(struct replica *replica, uint64_t node_id,
                      const struct message_consent *message)
{
    struct replica_consent *consent = enter(replica, node_id);
    consent->is_held = message->is_held;
    consent->lacks_backup = message->lacks_backup;
    consent->trustee_count = (uint32_t)(message->trustees.size / sizeof consent->trustees[0]);
    ASSERT(consent->trustee_count <= REPLICA_TRUSTEES);
    memcpy(consent->trustees, message->trustees.data,
           consent->trustee_count * sizeof consent->trustees[0]);
}

static void send_consent(struct replica *replica, const struct replica_consent *consent)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    const struct message_consent message = {
        .is_held = consent->is_held,
        .lacks_backup = consent->lacks_backup,
        .trustees =
            slice_of(consent->trustees, consent->trustee_count * sizeof consent->trustees[0])};
    for (unsigned i = 0; i < configuration->n; i++) {
        const uint64_t node_id = configuration->servers[i].id;
        if (node_id != replica->config.node_id &&
            upgrade_runs(replica, node_id) >= STATE_VERSION_8) {
            message_write_consent(&replica->message, &message);
            replica_send(replica, node_id);
        }
    }
}

/* --- What the raise waits for --- */

/* If the list is full, the later reasons are shown when the first ones have gone. */
static void add_wait(struct replica *replica, struct replica_wait wait)
{
    struct replica_raise *raise = &replica->consents.raise;
    if (raise->wait_count < COUNT_OF(raise->waits)) {
        raise->waits[raise->wait_count++] = wait;
    }
}

static void check_node(struct replica *replica, uint64_t node_id)
{
    const struct replica_consent *consent = find(replica, node_id);
    if (consent == nullptr || upgrade_runs(replica, node_id) < own_version(replica)) {
        if (!MUTANT(raise_ignores_old_node)) {
            add_wait(replica, (struct replica_wait){REPLICA_WAIT_NODE, .node_id = node_id});
        }
    } else if (consent->is_held) {
        add_wait(replica, (struct replica_wait){REPLICA_WAIT_HOLD, .node_id = node_id});
    } else if (consent->lacks_backup) {
        add_wait(replica, (struct replica_wait){REPLICA_WAIT_BACKUP, .node_id = node_id});
    }
}

static bool has_trustee(const struct replica_consent *consent, const uint8_t *key)
{
    for (uint32_t i = 0; i < consent->trustee_count; i++) {
        if (memcmp(consent->trustees[i], key, sizeof consent->trustees[i]) == 0) {
            return true;
        }
    }
    return false;
}

static void check_trustee(void *context, const uint8_t *key)
{
    struct replica *replica = context;
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        const struct consent_of_node *node = &replica->consents.nodes[i];
        if (is_valid(replica, node) && has_trustee(&node->consent, key)) {
            return;
        }
    }
    struct replica_wait wait = {.kind = REPLICA_WAIT_TRUSTEE};
    memcpy(wait.trustee, key, sizeof wait.trustee);
    add_wait(replica, wait);
}

static enum conclave_code check_members(struct replica *replica, struct kv_transaction *transaction)
{
    bool has_operator = false;
    TRY(raise_finds_operator(transaction, &has_operator));
    if (has_operator) {
        add_wait(replica, (struct replica_wait){.kind = REPLICA_WAIT_OPERATOR});
    }
    return raise_visit_trustees(transaction, check_trustee, replica);
}

static uint64_t configuration_index(const struct replica *replica)
{
    return max_u64(replica->raft.configuration_committed_index,
                   replica->raft.configuration_uncommitted_index);
}

static enum conclave_code find_waits(struct replica *replica)
{
    const struct raft_configuration *configuration = &replica->raft.configuration;
    struct kv_transaction *transaction;
    replica->consents.raise.wait_count = 0;
    replica->consents.checked_index = configuration_index(replica);
    for (unsigned i = 0; i < configuration->n; i++) {
        check_node(replica, configuration->servers[i].id);
    }
    TRY(kv_begin(replica->config.kv, false, &transaction));
    const enum conclave_code code = check_members(replica, transaction);
    kv_abort(transaction);
    return code;
}

/* Forgets that members were shut out, once they have got the time back. */
static enum conclave_code follow_owed_time(struct replica *replica)
{
    struct kv_transaction *transaction;
    bool is_owed = true;
    TRY(kv_begin(replica->config.kv, false, &transaction));
    const enum conclave_code code = raise_owes_time(transaction, &is_owed);
    kv_abort(transaction);
    if (!is_owed) {
        replica->consents.shut_out_ms = 0;
    }
    return code;
}

void consent_run(struct replica *replica)
{
    struct consents *consents = &replica->consents;
    if (!is_behind(replica)) {
        consents->raise.is_wanted = false;
        const enum conclave_code code = consents->shut_out_ms == 0 ? CONCLAVE_OK
                                                                   : follow_owed_time(replica);
        if (code != CONCLAVE_OK) {
            replica_fail(replica, code, "cannot read whether members are owed time");
        }
        return;
    }
    /* Until it has applied the log, a node cannot know which version is in force. */
    if (replica->now_ms < consents->next_ms || replica->leader_id == 0 ||
        replica->state.applied_index < replica->commit_index) {
        return;
    }
    consents->next_ms = replica->now_ms + CONSENT_EVERY_MS;
    const struct replica_host *host = replica->config.host;
    struct replica_consent *own = enter(replica, replica->config.node_id);
    host->consent(host->context, own);
    consents->raise.is_wanted = true;
    consents->raise.since_ms = own->since_ms;
    consents->shut_out_ms = replica->state_version < STATE_VERSION_7 ? own->since_ms : 0;
    send_consent(replica, own);
    const enum conclave_code code = find_waits(replica);
    if (code != CONCLAVE_OK) {
        replica_fail(replica, code, "cannot read the members and trustees");
    } else if (replica_leads(replica) && consent_is_reached(replica)) {
        replica->work_pending = true;
    }
}

uint64_t consent_due_until_ms(const struct replica *replica)
{
    const struct consents *consents = &replica->consents;
    const struct replica_raise *raise = &consents->raise;
    if (is_behind(replica) && replica->state_version < STATE_VERSION_7 && !raise->is_wanted) {
        return 0; /* until consent_run has asked the host */
    }
    for (unsigned i = 0; raise->is_wanted && i < raise->wait_count; i++) {
        if (raise->waits[i].kind == REPLICA_WAIT_HOLD) {
            return UINT64_MAX; /* the cluster shall behave as under the old release */
        }
    }
    return consents->shut_out_ms == 0 ? UINT64_MAX : consents->shut_out_ms;
}

bool consent_is_reached(const struct replica *replica)
{
    const struct consents *consents = &replica->consents;
    if (replica->state.applied_index < consents->proposed_index) {
        return false;
    }
    if (!is_behind(replica)) {
        return consents->shut_out_ms != 0; /* after a raise by hand */
    }
    return consents->raise.is_wanted && consents->raise.wait_count == 0 &&
           replica->now_ms < consents->next_ms &&
           consents->checked_index == configuration_index(replica);
}
