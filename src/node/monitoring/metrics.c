/* Writes the metric families, in groups. Names follow https://prometheus.io/docs/practices/naming/.
 * Every label has a bounded number of values: outcomes, codes, stages, nodes. */
#include "node/monitoring/metrics.h"

#include <inttypes.h>
#include <stdatomic.h>
#include <stdio.h>

#include "common/service/exposition.h"

static void counter(struct exposition *to, const char *name, const char *help, uint64_t value)
{
    exposition_family(to, name, EXPOSITION_COUNTER, help);
    exposition_counter(to, NULL, value);
}

static void histogram(struct exposition *to, const char *name, const char *help,
                      const struct metric_histogram *values)
{
    exposition_family(to, name, EXPOSITION_HISTOGRAM, help);
    exposition_histogram(to, NULL, values);
}

#define LABEL_BYTES 64u

static const char *label(char text[LABEL_BYTES], const char *name, const char *value)
{
    (void)snprintf(text, LABEL_BYTES, "%s=\"%s\"", name, value);
    return text;
}

static const char *label_number(char text[LABEL_BYTES], const char *name, uint64_t value)
{
    (void)snprintf(text, LABEL_BYTES, "%s=\"%" PRIu64 "\"", name, value);
    return text;
}

/* --- Health and consensus --- */

static void write_health(struct exposition *to, const struct metrics_source *source)
{
    char text[LABEL_BYTES];
    struct health_report report;
    health_evaluate(source->view, source->now_ms, &report);
    exposition_family(to, "conclave_build", EXPOSITION_INFO, "The version of the running program.");
    exposition_info(to, label(text, "version", source->config->version));
    exposition_single_gauge(to, "conclave_ready",
                            "1 if this node can serve a linearizable read, as reported by /readyz.",
                            report.health != HEALTH_NOT_READY);
    exposition_single_gauge(to, "conclave_degraded", "1 if this node is ready but has a problem.",
                            report.health == HEALTH_DEGRADED);
    uint64_t age_ms =
        source->now_ms > source->view->taken_ms ? source->now_ms - source->view->taken_ms : 0;
    exposition_family(to, "conclave_loop_age_seconds", EXPOSITION_GAUGE,
                      "Time since the event loop last reported the node's status.");
    exposition_seconds(to, NULL, age_ms * 1000);
    exposition_family(to, "conclave_loop_idle_seconds", EXPOSITION_COUNTER,
                      "Time that the event loop spent waiting for events.");
    exposition_seconds_counter(to, NULL, source->view->loop_idle_us);
    counter(to, "conclave_loop_late_turns",
            "Iterations of the event loop so slow that other nodes may consider a leader dead.",
            metric_value(&source->config->instruments->late_turns));
}

static void write_raft(struct exposition *to, const struct replica_status *status)
{
    static const struct {
        const char *name;
        enum replica_state state;
    } roles[] = {{"leader", REPLICA_LEADER},
                 {"follower", REPLICA_FOLLOWER},
                 {"candidate", REPLICA_CANDIDATE},
                 {"unavailable", REPLICA_UNAVAILABLE}};
    char text[LABEL_BYTES];
    exposition_family(to, "conclave_raft_role", EXPOSITION_GAUGE,
                      "1 for the node's current Raft role.");
    for (size_t i = 0; i < sizeof roles / sizeof roles[0]; i++) {
        exposition_gauge(to, label(text, "role", roles[i].name), status->state == roles[i].state);
    }
    exposition_single_gauge(to, "conclave_raft_leader_known", "1 if this node knows a leader.",
                            status->leader_id != 0);
    exposition_single_gauge(to, "conclave_raft_term", "The node's current term.", status->term);
    exposition_single_gauge(to, "conclave_raft_last_index",
                            "Index of the last log entry, committed or not.", status->last_index);
    exposition_single_gauge(to, "conclave_raft_commit_index",
                            "Index of the last entry that is known to be committed.",
                            status->commit_index);
    exposition_single_gauge(to, "conclave_raft_applied_index", "Index of the last applied entry.",
                            status->applied_index);
    exposition_single_gauge(to, "conclave_rules", "The state machine version in force.",
                            status->state_version);
    exposition_single_gauge(to, "conclave_rules_known",
                            "The latest state machine version that this node's program supports.",
                            status->state_version_max);
    counter(to, "conclave_raft_messages_dropped", "Messages of peers that were dropped.",
            status->messages_dropped);
    counter(to, "conclave_raft_messages_malformed", "Malformed messages of peers.",
            status->messages_malformed);
    exposition_family(to, "conclave_raft_mitigations", EXPOSITION_COUNTER,
                      "Uses of each mitigation of a fault in the Raft library.");
    for (uint64_t i = 1; i < MITIGATION_END; i++) {
        (void)snprintf(text, sizeof text, "mitigation=\"M%" PRIu64 "\"", i);
        exposition_counter(to, text, status->mitigations[i]);
    }
}

/* Writes the progress of a node that is catching up, and of a node that serves it. */
static void write_catchup(struct exposition *to, const struct replica_catchup *catchup)
{
    exposition_single_gauge(to, "conclave_catch_up_active",
                            "1 while this node is far behind and fetches the log in chunks.",
                            catchup->active);
    exposition_single_gauge(to, "conclave_catch_up_source",
                            "The node that sends the chunks; 0: none.", catchup->source_id);
    exposition_single_gauge(to, "conclave_catch_up_target_index",
                            "Index at which catch-up ends; 0: this node is not far behind.",
                            catchup->target_index);
    counter(to, "conclave_catch_up_received_bytes", "Bytes of log entries received in chunks.",
            catchup->counts.bytes);
    counter(to, "conclave_catch_up_served_bytes",
            "Bytes of log entries sent to other nodes in chunks.", catchup->counts.served_bytes);
    counter(to, "conclave_catch_up_begun", "Number of catch-ups that this node has started.",
            catchup->counts.begun);
    exposition_family(
        to, "conclave_catch_up_failures", EXPOSITION_COUNTER,
        "Chunks that timed out, were damaged or were refused, and catch-ups without any source.");
    exposition_counter(to, "why=\"timeout\"", catchup->counts.timeouts);
    exposition_counter(to, "why=\"damaged\"", catchup->counts.damaged);
    exposition_counter(to, "why=\"refused\"", catchup->counts.refused);
    exposition_counter(to, "why=\"nobody\"", catchup->counts.given_up);
}

static void write_peers(struct exposition *to, const struct monitoring_view *view)
{
    char text[LABEL_BYTES];
    exposition_family(to, "conclave_peer_connected", EXPOSITION_GAUGE,
                      "1 if this node can send to the peer.");
    for (unsigned i = 0; i < view->peer_count; i++) {
        exposition_gauge(to, label_number(text, "peer", view->peers[i].node_id),
                         view->peers[i].connected);
    }
    exposition_family(to, "conclave_peer_rules_known", EXPOSITION_GAUGE,
                      "The latest state machine version that a connected peer supports.");
    for (unsigned i = 0; i < view->replica.peer_count; i++) {
        const struct replica_peer *peer = &view->replica.peers[i];
        if (peer->state_version != 0 && peer->node_id != view->replica.node_id) {
            exposition_gauge(to, label_number(text, "peer", peer->node_id), peer->state_version);
        }
    }
    exposition_family(to, "conclave_peer_forgeries", EXPOSITION_GAUGE,
                      "Forged commands from a peer. Reset a day after the last one.");
    for (unsigned i = 0; i < view->replica.peer_count; i++) {
        const struct replica_peer *peer = &view->replica.peers[i];
        exposition_gauge(to, label_number(text, "peer", peer->node_id), peer->forgeries);
    }
    exposition_family(to, "conclave_replication_lag_entries", EXPOSITION_GAUGE,
                      "Log entries that a peer does not have yet. Only the leader reports this.");
    for (unsigned i = 0; i < view->replica.peer_count; i++) {
        const struct replica_peer *peer = &view->replica.peers[i];
        if (peer->has_match) {
            exposition_gauge(to, label_number(text, "peer", peer->node_id), peer->lag);
        }
    }
}

/* Writes no samples without TLS, so that an alert on the remaining time cannot fire. */
static void write_certificates(struct exposition *to, const struct monitoring_view *view)
{
    exposition_family(to, "conclave_certificate_expiry_timestamp_seconds", EXPOSITION_GAUGE,
                      "Expiry of the certificates of the node and of its CA, since 1970.");
    if (view->certificate_ends_ms != 0) {
        exposition_seconds(to, "certificate=\"node\"", view->certificate_ends_ms * 1000);
        exposition_seconds(to, "certificate=\"ca\"", view->ca_ends_ms * 1000);
    }
}

/* Writes no samples if the clocks were not compared, because 0 would mean that they agree. */
static void write_clocks(struct exposition *to, const struct replica_status *replica)
{
    char text[LABEL_BYTES];
    exposition_family(to, "conclave_clock_offset_seconds", EXPOSITION_GAUGE,
                      "This node's wall clock minus the cluster's time.");
    if (replica->has_clock) {
        exposition_offset_seconds(to, NULL, replica->clock_offset_ms);
    }
    exposition_family(to, "conclave_peer_clock_offset_seconds", EXPOSITION_GAUGE,
                      "A peer's wall clock minus the cluster's time.");
    for (unsigned i = 0; i < replica->peer_count; i++) {
        const struct replica_peer *peer = &replica->peers[i];
        if (peer->has_clock && peer->node_id != replica->node_id) {
            exposition_offset_seconds(to, label_number(text, "peer", peer->node_id),
                                      peer->clock_offset_ms);
        }
    }
}

static void write_replica(struct exposition *to, const struct replica_metrics *replica)
{
    exposition_family(to, "conclave_raft_elections", EXPOSITION_COUNTER,
                      "Elections that this node has started, and won.");
    exposition_counter(to, "result=\"begun\"", metric_value(&replica->candidacies));
    exposition_counter(to, "result=\"won\"", metric_value(&replica->elections_won));
    counter(to, "conclave_raft_leader_changes",
            "Number of times that this node learned of a new leader.",
            metric_value(&replica->leader_changes));
    counter(to, "conclave_raft_leader_losses",
            "Number of times that this node lost contact with its leader.",
            metric_value(&replica->leader_losses));
    counter(to, "conclave_commands_applied", "Commands that this node has applied.",
            metric_value(&replica->commands_applied));
    exposition_family(to, "conclave_signature_checks", EXPOSITION_COUNTER,
                      "Signatures checked for clients, ahead of applying, and while applying.");
    exposition_counter(to, "when=\"received\"", metric_value(&replica->checks_received));
    exposition_counter(to, "when=\"ahead\"", metric_value(&replica->checks_ahead));
    exposition_counter(to, "when=\"applying\"", metric_value(&replica->checks_applying));
    histogram(to, "conclave_batch_commands", "Commands in each log entry that this node proposed.",
              &replica->batch_commands);
    histogram(to, "conclave_replication_duration_seconds",
              "Time from proposing a log entry until a majority has it, on the leader.",
              &replica->replicate_us);
    histogram(to, "conclave_apply_duration_seconds",
              "Duration of the transactions that apply entries to the state.", &replica->apply_us);
}

/* --- Requests --- */

static void write_outcomes(struct exposition *to, const char *name, const char *help,
                           const struct metric_counter *counters)
{
    static const char *const outcomes[RPC_OUTCOMES] = {"answered", "refused", "failed", "unknown"};
    char text[LABEL_BYTES];
    exposition_family(to, name, EXPOSITION_COUNTER, help);
    for (int i = 0; i < RPC_OUTCOMES; i++) {
        exposition_counter(to, label(text, "outcome", outcomes[i]), metric_value(&counters[i]));
    }
}

static void write_rpc(struct exposition *to, const struct rpc_metrics *rpc)
{
    static const char *const kinds[RPC_KINDS] = {"command", "read", "local"};
    static const char *const stages[RPC_STAGES] = {"author", "verify", "decide", "read"};
    char text[LABEL_BYTES];
    write_outcomes(
        to, "conclave_requests",
        "Requests of clients by outcome. Failures are caused by the node or the cluster.",
        rpc->requests);
    write_outcomes(to, "conclave_ballots", "Ballots sent to this node, by outcome.", rpc->ballots);
    exposition_family(to, "conclave_refusals", EXPOSITION_COUNTER,
                      "Refused and failed requests, by error code.");
    for (int code = CONCLAVE_OK + 1; code < CONCLAVE_CODE_COUNT; code++) {
        exposition_counter(to, label(text, "code", conclave_code_name((enum conclave_code)code)),
                           metric_value(&rpc->codes[code]));
    }
    exposition_family(to, "conclave_request_duration_seconds", EXPOSITION_HISTOGRAM,
                      "Time from the complete request to its answer.");
    for (int i = 0; i < RPC_KINDS; i++) {
        exposition_histogram(to, label(text, "kind", kinds[i]), &rpc->request_us[i]);
    }
    exposition_family(
        to, "conclave_request_stage_duration_seconds", EXPOSITION_HISTOGRAM,
        "Time that requests waited: for the lookup of an author, the check of a signature, the "
        "decision of a command, or the confirmation of a linearizable read.");
    for (int i = 0; i < RPC_STAGES; i++) {
        exposition_histogram(to, label(text, "stage", stages[i]), &rpc->stage_us[i]);
    }
}

/* Writes each queue with its limit, so that an alert can use the ratio. */
static void write_queues(struct exposition *to, const struct monitoring_view *view)
{
    exposition_single_gauge(to, "conclave_connections", "Client connections.", view->connections);
    exposition_single_gauge(to, "conclave_connections_limit",
                            "Maximum number of client connections.", view->connections_limit);
    exposition_family(to, "conclave_queue_length", EXPOSITION_GAUGE, "Requests in progress.");
    exposition_gauge(to, "queue=\"commands\"", view->commands_under_way);
    exposition_gauge(to, "queue=\"reads\"", view->reads_under_way);
    exposition_family(
        to, "conclave_queue_limit", EXPOSITION_GAUGE,
        "Maximum number of requests in progress. Further requests are refused as busy.");
    exposition_gauge(to, "queue=\"commands\"", LIMIT_COMMANDS_IN_FLIGHT);
    exposition_gauge(to, "queue=\"reads\"", LIMIT_READS_IN_FLIGHT);
}

/* --- The state, the disk, the process --- */

static void write_overview(struct exposition *to, const struct machine_overview *overview)
{
    exposition_family(to, "conclave_log_time_seconds", EXPOSITION_GAUGE,
                      "Log time of the last applied batch, since 1970.");
    exposition_seconds(to, NULL, overview->time_ms * 1000);
    exposition_single_gauge(to, "conclave_members", "Members that were ever admitted.",
                            overview->members);
    exposition_single_gauge(to, "conclave_proposals", "Proposals that were ever submitted.",
                            overview->proposals);
    exposition_single_gauge(to, "conclave_polls", "Polls that were ever opened.", overview->polls);
    counter(to, "conclave_cluster_ballots", "Ballots that the cluster has ever accepted.",
            overview->ballots);
    counter(to, "conclave_cluster_commands", "Commands that the cluster has ever decided.",
            overview->commands);
    counter(to, "conclave_cluster_commands_refused", "Decided commands that a rule has refused.",
            overview->refused);
    counter(to, "conclave_seats_taken",
            "Failed voting nodes that standbys have replaced automatically.",
            overview->voters_replaced);
    exposition_family(
        to, "conclave_auto_replace_seconds", EXPOSITION_GAUGE,
        "Time without contact until a standby replaces a failed voting node; 0: never.");
    exposition_seconds(to, NULL, overview->auto_replace_s * 1000000u);
    exposition_single_gauge(to, "conclave_polls_open", "Open polls.", overview->open);
    exposition_single_gauge(to, "conclave_polls_overdue", "Open polls whose deadline has passed.",
                            overview->overdue);
    exposition_family(to, "conclave_polls_overdue_seconds", EXPOSITION_GAUGE,
                      "Time since the deadline of the most overdue poll.");
    exposition_seconds(to, NULL, overview->overdue_ms_max * 1000);
    exposition_family(to, "conclave_polls_awaiting_trustees_seconds", EXPOSITION_GAUGE,
                      "The longest time that a sealed or secret poll is waiting for its trustees.");
    exposition_seconds(to, NULL, overview->awaiting_ms_max * 1000);
    exposition_single_gauge(
        to, "conclave_polls_slow",
        "Open polls past half of their time in which less than half of the voters have voted.",
        overview->slow);
    exposition_single_gauge(to, "conclave_polls_open_voters",
                            "Voters on the rolls of all open polls.", overview->rolled);
    exposition_single_gauge(to, "conclave_polls_open_voted", "Voters of open polls who have voted.",
                            overview->voted);
}

static void write_bugs(struct exposition *to, const struct replica_status *replica)
{
    exposition_single_gauge(to, "conclave_halted_entry",
                            "The log entry that this node cannot apply; 0: none.",
                            replica->halt.place.entry);
    counter(to, "conclave_query_failures", "Queries that failed because of a bug.",
            replica->failed_queries);
}

static void write_stores(struct exposition *to, const struct monitoring_config *config,
                         bool disk_full)
{
    struct log_usage log = {0};
    struct kv_usage state = {0};
    if (config->log != NULL && config->kv != NULL) {
        log_usage(config->log, &log);
        kv_usage(config->kv, &state);
    }
    exposition_family(to, "conclave_store_map_bytes", EXPOSITION_GAUGE,
                      "Size of the store's memory map, which is doubled before it is full.");
    exposition_gauge(to, "store=\"log\"", log.map_bytes);
    exposition_gauge(to, "store=\"state\"", state.map_bytes);
    exposition_family(to, "conclave_store_used_bytes", EXPOSITION_GAUGE, "Used size of the store.");
    exposition_gauge(to, "store=\"log\"", log.used_bytes);
    exposition_gauge(to, "store=\"state\"", state.used_bytes);
    exposition_single_gauge(to, "conclave_disk_full",
                            "1 while writes are refused because the disk is full.", disk_full);
    histogram(to, "conclave_log_write_duration_seconds",
              "Duration of log writes, including the sync.", &config->instruments->sync_us);
    histogram(to, "conclave_log_write_entries", "Log entries in each write.",
              &config->instruments->write_entries);
}

static void write_scrub(struct exposition *to, const struct monitoring_instruments *instruments)
{
    counter(to, "conclave_scrub_bytes", "Bytes that the scrub has read.",
            metric_value(&instruments->scrub_bytes));
    counter(to, "conclave_scrub_rounds", "Completed rounds of the scrub.",
            metric_value(&instruments->scrub_rounds));
    exposition_single_gauge(to, "conclave_scrub_index",
                            "Index of the log entry that the scrub has reached.",
                            atomic_load(&instruments->scrub_index));
    exposition_family(to, "conclave_scrub_findings", EXPOSITION_COUNTER,
                      "Damage that the scrub has found.");
    exposition_counter(to, "store=\"log\"", metric_value(&instruments->scrub_log_findings));
    exposition_counter(to, "store=\"state\"", metric_value(&instruments->scrub_state_findings));
    counter(to, "conclave_log_repairs", "Damaged log entries that were restored from another node.",
            metric_value(&instruments->repairs));
}

static void write_process(struct exposition *to, const struct process_usage *process)
{
    exposition_single_gauge(to, "conclave_disk_size_bytes",
                            "Size of the disk with the data directory.", process->disk_bytes);
    exposition_single_gauge(to, "conclave_disk_free_bytes",
                            "Free space for this process on the disk with the data directory.",
                            process->disk_free_bytes);
    exposition_single_gauge(to, "conclave_memory_limit_bytes",
                            "Memory limit of the control group, or the machine's memory.",
                            process->memory_limit_bytes);
    exposition_single_gauge(to, "conclave_cpus", "Processors that the node may use.",
                            process->cpus);
    process_write(to, process);
}

void metrics_write(struct exposition *exposition, const struct metrics_source *source)
{
    ASSERT(exposition != NULL && source != NULL);
    write_health(exposition, source);
    write_raft(exposition, &source->view->replica);
    write_catchup(exposition, &source->view->replica.catchup);
    write_peers(exposition, source->view);
    write_clocks(exposition, &source->view->replica);
    write_certificates(exposition, source->view);
    if (source->replica != NULL) {
        write_replica(exposition, source->replica);
    }
    if (source->rpc != NULL) {
        write_rpc(exposition, source->rpc);
        write_queues(exposition, source->view);
    }
    if (source->overview != NULL) {
        write_overview(exposition, source->overview);
    }
    write_bugs(exposition, &source->view->replica);
    write_stores(exposition, source->config, source->view->replica.disk_full);
    write_scrub(exposition, source->config->instruments);
    write_process(exposition, source->process);
    exposition_end(exposition);
}
