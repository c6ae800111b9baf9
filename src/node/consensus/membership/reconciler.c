/* Changes the Raft configuration until it matches the wanted nodes. See the header. */
#include "node/consensus/membership/reconciler.h"

#include "common/base/log_repeat.h"
#include "node/consensus/core.h"
#include "node/consensus/membership/membership.h"
#include "node/consensus/membership/reconciler_plan.h"
#include "node/consensus/propose/batch.h"
#include "governance/cluster/replacement.h"

/* Interval of the comparisons. A change takes several round trips anyway. */
#define RECONCILER_PERIOD_MS 100u

/* Longest pause between two leadership transfers. */
#define TRANSFER_WAIT_MAX_MS 5000u

/* --- What the leader knows about the other nodes --- */

static bool is_up(void *context, uint64_t node_id)
{
    const struct replica *replica = context;
    return node_id == replica->config.node_id ||
           contact_within(replica, node_id, 2u * (uint64_t)replica->config.election_ms);
}

static bool has_contact_since(void *context, uint64_t node_id, uint64_t since_ms)
{
    const struct replica *replica = context;
    return node_id == replica->config.node_id ||
           contact_within(replica, node_id, replica->now_ms - since_ms + 1);
}

static enum lost_log_stage lost_log(void *context, uint64_t node_id)
{
    return lost_log_stage(context, node_id);
}

/* Returns true if a standby may get its vote. The voter that it replaces then leaves the cluster at
 * once, so the standby must be able to sign checkpoints first. */
static bool may_get_vote(void *context, uint64_t node_id)
{
    return membership_may_vote(context, node_id) && signing_may_vote(context, node_id);
}

/* Returns true if a standby may replace a failed voter. */
static bool may_replace(void *context, uint64_t node_id)
{
    return lost_log_stage(context, node_id) == LOST_LOG_NONE &&
           membership_may_vote(context, node_id);
}

/* --- The next step --- */

static enum conclave_code plan_replacement(struct replica *replica,
                                           struct kv_transaction *transaction,
                                           const struct node_list *list,
                                           struct replacement_step *step)
{
    struct replacement_record replacement;
    const struct replacement_view view = {replica, &replica->replacement, may_replace, is_up,
                                          membership_unaware(replica, 0)};
    TRY(replacement_load(transaction, &replacement));
    replacement_plan(list, &replica->raft.configuration, replica->config.node_id,
                     replacement.auto_replace_s * UINT64_C(1000), &view, step);
    return CONCLAVE_OK;
}

/* Compares the configuration with what the state wants. Plans a replacement only if there is no
 * other step, or if all others must wait for a voter that may not know of its vote
 * (membership_unaware). */
static enum conclave_code plan_step(struct replica *replica, struct reconciler_step *step,
                                    struct replacement_step *replacement)
{
    struct kv_transaction *transaction;
    struct node_list list;
    *replacement = (struct replacement_step){.voter_id = 0};
    TRY(kv_begin(replica->config.kv, false, &transaction));
    enum conclave_code code = node_list_load(transaction, &list);
    if (code == CONCLAVE_OK) {
        lost_log_run(replica, &list);
        const uint64_t lead_after = replica->ready_index > replica->reconciler.lead_after
                                        ? replica->ready_index
                                        : replica->reconciler.lead_after;
        const struct reconciler_view view = {replica, lead_after, may_get_vote,
                                             is_up,   lost_log,   membership_unaware(replica, 0)};
        reconciler_plan(&list, &replica->raft.configuration, replica->config.node_id, &view, step);
        if (step->action == RECONCILER_CHANGE && step->role == RECONCILER_REMOVE &&
            is_up(replica, step->node_id) && !signing_may_leave(replica, step->node_id)) {
            *step = (struct reconciler_step){.action = RECONCILER_NONE};
        }
        if (step->action == RECONCILER_NONE || view.unaware_id != 0) {
            code = plan_replacement(replica, transaction, &list, replacement);
        }
    }
    kv_abort(transaction);
    return code;
}

/* --- Leadership transfers --- */

/* Transfers leadership to a node, or to the next reachable voter if `node_id` is 0. The core
 * accepts no commands during an attempt, so the pause doubles each time. Each attempt has another
 * target, because a node whose log is longer than the leader's refuses until the leader has written
 * more. */
static void transfer(struct replica *replica, uint64_t node_id)
{
    struct reconciler *reconciler = &replica->reconciler;
    uint64_t target_id = node_id != 0
                             ? node_id
                             : membership_transfer_target(replica, reconciler->transfer_target_id);
    if (target_id == 0) {
        return; /* no other voter is reachable */
    }
    LOG_INFO("transferring leadership, as requested", FIELD_U64("to", target_id));
    reconciler->transfer_target_id = target_id;
    reconciler->wait_ms = reconciler->wait_ms == 0                     ? replica->config.election_ms
                          : reconciler->wait_ms < TRANSFER_WAIT_MAX_MS ? 2 * reconciler->wait_ms
                                                                       : reconciler->wait_ms;
    reconciler->next_ms = replica->now_ms + replica->config.election_ms + reconciler->wait_ms;
    membership_transfer(replica, target_id);
}

/* Transfers leadership to the requested node. Gives up after some attempts, because the node may
 * refuse for long: its disk may be full, or its log longer than the leader's. */
static void transfer_to_requested(struct replica *replica, uint64_t node_id)
{
    struct reconciler *reconciler = &replica->reconciler;
    if (node_id != reconciler->transfer_target_id) {
        reconciler->wait_ms = 0; /* the earlier attempts had another target */
    }
    if (reconciler->wait_ms < TRANSFER_WAIT_MAX_MS) {
        transfer(replica, node_id);
        return;
    }
    LOG_WARN("the requested node does not accept leadership: giving up",
             FIELD_U64("node", node_id));
    reconciler->lead_after = replica->state.applied_index;
    reconciler->wait_ms = 0;
}

/* --- Steps --- */

/* Proposes that a standby replaces a failed voter. The wanted roles of both change when the
 * internal command is applied. */
static void propose_replacement(struct replica *replica, const struct replacement_step *step)
{
    struct buffer command;
    buffer_init(&command, LIMIT_NOTICE_BYTES);
    replacement_write_internal_command(&command, step->voter_id, step->standby_id);
    enum conclave_code code = command.status;
    if (code == CONCLAVE_OK) {
        code = batch_internal_command(replica, buffer_slice(&command)); /* BUSY: try again later */
    }
    if (code == CONCLAVE_OK) {
        LOG_WARN("a voter has failed: a standby replaces it", FIELD_U64("voter", step->voter_id),
                 FIELD_U64("standby", step->standby_id),
                 FIELD_U64("silent_s", step->silent_ms / 1000));
    }
    buffer_close(&command);
}

static void change(struct replica *replica, const struct reconciler_step *step)
{
    enum conclave_code code = membership_change(replica, step->node_id, step->address, step->role);
    if (code != CONCLAVE_OK && code != CONCLAVE_BUSY && code != CONCLAVE_NOT_LEADER) {
        LOG_REPEATING(LOGGER_WARN, log_repeat_subject(step->node_id, conclave_code_name(code)),
                      "cannot change the configuration as requested",
                      FIELD_U64("node", step->node_id),
                      FIELD_TEXT("code", conclave_code_name(code)));
    }
}

void reconciler_run(struct replica *replica)
{
    if (!replica_leads(replica)) {
        replica->reconciler.wait_ms = 0;
    }
    /* Wait for a state that lags or is being rebuilt: it wants an outdated configuration. */
    if (!replica_can_propose(replica) || !replica_leads_ready(replica) ||
        replica->state.applied_index < replica->ready_index || replica->halt.at.place.entry != 0 ||
        replica->now_ms < replica->reconciler.next_ms) {
        return;
    }
    replica->reconciler.next_ms = replica->now_ms + RECONCILER_PERIOD_MS;
    replacement_count(&replica->replacement, raft_current_term(&replica->raft),
                      &replica->raft.configuration, replica->now_ms,
                      2u * (uint64_t)replica->config.election_ms, has_contact_since, replica);
    struct reconciler_step step;
    struct replacement_step replacement;
    enum conclave_code code = plan_step(replica, &step, &replacement);
    if (code != CONCLAVE_OK) {
        replica_fail(replica, code, "cannot read the wanted nodes from the state");
        return;
    }
    if (step.action == RECONCILER_TRANSFER && step.node_id != 0) {
        transfer_to_requested(replica, step.node_id);
    } else if (step.action == RECONCILER_TRANSFER) {
        transfer(replica, 0);
    } else if (step.action == RECONCILER_CHANGE) {
        change(replica, &step);
    }
    if (replacement.voter_id != 0) {
        propose_replacement(replica, &replacement);
    }
}
