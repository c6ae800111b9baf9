/* The leader's part in the return of nodes with a lost log. See the header. */
#include "node/consensus/membership/lost_log.h"

#include "common/base/logger.h"
#include "common/base/mutant.h"
#include "node/consensus/core.h"
#include "node/consensus/propose/batch.h"
#include "governance/cluster/node_lost.h"

static_assert(NODE_TOKEN_BYTES == MESSAGE_TOKEN_HASH_BYTES, "as the state has it");

/* How long a report of a lost log stays valid. */
#define REPORT_MS 3000u
/* Number of reports that the leader waits for, because a single one may be a message that was
 * delayed for long. */
#define REPORTS_MIN 3u

static bool is_current(const struct replica *replica, const struct lost_log_report *report)
{
    return report->node_id != 0 && report->term == raft_current_term(&replica->raft) &&
           replica->now_ms - report->reported_ms < REPORT_MS;
}

static struct lost_log_report *find(struct replica *replica, uint64_t node_id)
{
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        if (replica->lost_logs[i].node_id == node_id) {
            return &replica->lost_logs[i];
        }
    }
    return NULL;
}

void lost_log_clear(struct replica *replica, uint64_t node_id)
{
    struct lost_log_report *report = find(replica, node_id);
    if (report != NULL) {
        *report = (struct lost_log_report){0};
    }
}

void lost_log_receive(struct replica *replica, uint64_t node_id, struct slice token_hash)
{
    ASSERT(token_hash.size == MESSAGE_TOKEN_HASH_BYTES);
    contact_lost_log(replica, node_id);
    struct lost_log_report *report = find(replica, node_id);
    for (size_t i = 0; report == NULL && i < LIMIT_NODES; i++) {
        report = is_current(replica, &replica->lost_logs[i]) ? NULL : &replica->lost_logs[i];
    }
    if (report == NULL) {
        return; /* more reports than there are nodes; the node sends it again */
    }
    if (report->node_id != node_id || !is_current(replica, report) ||
        memcmp(report->token_hash, token_hash.data, sizeof report->token_hash) != 0) {
        *report =
            (struct lost_log_report){.node_id = node_id, .term = raft_current_term(&replica->raft)};
        memcpy(report->token_hash, token_hash.data, sizeof report->token_hash);
    }
    /* Only the leader counts reports. Other nodes just need the time, for replica_status. */
    report->count += replica_leads(replica);
    report->reported_ms = replica->now_ms;
}

bool lost_log_is_reported(const struct replica *replica, uint64_t node_id)
{
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        const struct lost_log_report *report = &replica->lost_logs[i];
        if (report->node_id == node_id && replica->now_ms - report->reported_ms < REPORT_MS) {
            return true;
        }
    }
    return false;
}

enum lost_log_stage lost_log_stage(const struct replica *replica, uint64_t node_id)
{
    for (size_t i = 0; i < LIMIT_NODES; i++) {
        const struct lost_log_report *report = &replica->lost_logs[i];
        if (report->node_id == node_id && is_current(replica, report) && !report->removed) {
            return report->has_token ? LOST_LOG_REMOVE : LOST_LOG_REPORTED;
        }
    }
    return LOST_LOG_NONE;
}

static void send_return(struct replica *replica, const struct lost_log_report *report)
{
    const struct message_lost_log may_return = {
        .token_hash = slice_of(report->token_hash, sizeof report->token_hash),
        .term = raft_current_term(&replica->raft),
        .index = replica->commit_index,
    };
    message_write_lost_log(&replica->message, MESSAGE_MAY_RETURN, &may_return);
    replica_send(replica, report->node_id);
}

/* Proposes an internal command that writes the token of the returning node into the state. */
static void propose_token(struct replica *replica, struct lost_log_report *report)
{
    struct buffer internal_command;
    buffer_init(&internal_command, LIMIT_NOTICE_BYTES);
    node_lost_write(&internal_command, report->node_id, report->token_hash);
    enum conclave_code code = internal_command.status;
    if (code == CONCLAVE_OK) {
        /* after BUSY and other errors, the next call tries again */
        code = batch_internal_command(replica, buffer_slice(&internal_command));
    }
    buffer_close(&internal_command);
    if (code == CONCLAVE_BAD_VERSION && !report->logged_version) {
        report->logged_version = true;
        LOG_ERROR(
            "a node has lost its log, and cannot return under the state machine version in force: "
            "upgrade the cluster (conclave cluster upgrade), or replace the node (conclave cluster "
            "replace)",
            FIELD_U64("node", report->node_id));
    }
}

static void handle_report(struct replica *replica, struct lost_log_report *report,
                          const struct node_list *list)
{
    const struct raft *raft = &replica->raft;
    const struct node_record *node = node_list_find(list, report->node_id);
    const struct raft_server *server = configuration_find(&raft->configuration, report->node_id);
    bool settled = raft->configuration_uncommitted_index == 0 &&
                   replica->state.configuration_index == raft->configuration_committed_index;
    if (node == NULL || node->role == NODE_REMOVED) {
        *report = (struct lost_log_report){0};
        return;
    }
    report->has_token = node->has_token &&
                        memcmp(node->token, report->token_hash, sizeof report->token_hash) == 0;
    if (!report->logged) {
        report->logged = true;
        LOG_WARN("a node has lost its log: removing it from the configuration, then adding it "
                 "again with an empty log",
                 FIELD_U64("node", report->node_id));
    }
    if (!report->has_token) {
        propose_token(replica, report);
        return;
    }
    if (!settled) {
        return;
    }
    report->removed = report->removed || server == NULL || MUTANT(lost_log_keeps_vote);
    if (report->removed && server != NULL &&
        (server->role != RAFT_VOTER || MUTANT(lost_log_keeps_vote))) {
        send_return(replica, report);
    }
}

void lost_log_run(struct replica *replica, const struct node_list *list)
{
    for (size_t i = 0; i < LIMIT_NODES && phase_allows(replica, PHASE_STEPS); i++) {
        struct lost_log_report *report = &replica->lost_logs[i];
        if (is_current(replica, report) && report->count >= REPORTS_MIN) {
            handle_report(replica, report, list);
        }
    }
}

bool lost_log_withholds_vote(const struct replica *replica)
{
    return replica->votes_after > 0 && !MUTANT(new_disk_votes_early) &&
           log_last_index(replica->config.log) < replica->votes_after;
}
