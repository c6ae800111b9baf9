/* See the header. */
#include "node/daemon/monitoring.h"

#include "node/daemon/node_internal.h"

#define ASK_MS     500u /* interval between the node's own test reads */
#define ASK_MAX_MS 1000u
#define PUBLISH_MS 100u

static void fill_view(struct node *node, struct monitoring_view *view)
{
    struct monitoring *monitoring = &node->monitoring;
    *view = (struct monitoring_view){
        .phase = node->phase == NODE_PHASE_RUNNING ? MONITORING_RUNNING : MONITORING_STOPPING,
        .taken_ms = monotonic_now_ms(),
        .data_dir = settings_text(&node->config->settings, SETTING_DATA_DIR),
        .write_since_ms = node->writer == NULL ? 0 : log_writer_since_ms(node->writer),
        .files_lost = node->files_lost,
        .read_known = monitoring->read_known,
        .read_ok_ms = monitoring->read_ok_ms,
        .connections = rpc_connection_count(node->rpc),
        .connections_limit = node->descriptors.clients,
        .commands_under_way = rpc_commands_in_flight(node->rpc),
        .loop_idle_us = uv_metrics_idle_time(&node->loop) / 1000,
        .wall_ms = clock_wall_ms(&clock_system),
    };
    if (node->tls != NULL) {
        view->certificate_ends_ms = tls_context_certificate(node->tls)->ends_ms;
        view->certificate_begins_ms = tls_context_certificate(node->tls)->begins_ms;
        view->ca_ends_ms = tls_context_ca_expires_ms(node->tls);
        view->certificates_refused = node->certificates_refused;
    }
    view->reads_under_way = rpc_requests_in_flight(node->rpc) - view->commands_under_way;
    replica_status(node->replica, &view->replica);
    view->peer_count = node->rpc_host.peers(node, view->peers);
}

static void publish(struct node *node, uint64_t now_ms)
{
    struct monitoring_view view;
    if (node->probes->http != NULL) {
        fill_view(node, &view);
        monitoring_server_publish(node->probes->http, &view);
    }
    node->monitoring.published_ms = now_ms;
    node->monitoring.answer_unpublished = false;
}

void monitoring_serve(struct node *node)
{
    ASSERT(node->replica != NULL && node->rpc != NULL);
    if (node->probes->http != NULL) {
        monitoring_server_serve(node->probes->http, replica_metrics(node->replica),
                                rpc_metrics(node->rpc));
    }
    publish(node, monotonic_now_ms());
}

static void ask(struct node *node, uint64_t now_ms)
{
    struct monitoring *monitoring = &node->monitoring;
    monitoring->asked_ms = now_ms;
    /* The read fails without a leader or under high load. The time of the last answered read then
     * shows the problem. */
    enum conclave_code code = replica_read(node->replica, MONITORING_TOKEN, ASK_MAX_MS);
    monitoring->asking = code == CONCLAVE_OK;
    monitoring->awaits_leader = code == CONCLAVE_NO_LEADER;
}

void monitoring_update(struct node *node)
{
    struct monitoring *monitoring = &node->monitoring;
    uint64_t now_ms = monotonic_now_ms();
    /* Ask a new leader at once, and publish its answer at once. Otherwise the answer from before
     * an outage expires first, and a node that has just become ready reports "not ready" again. */
    bool due = monitoring->awaits_leader || now_ms - monitoring->asked_ms >= ASK_MS;
    if (!monitoring->asking && due) {
        ask(node, now_ms);
    }
    if (monitoring->answer_unpublished || now_ms - monitoring->published_ms >= PUBLISH_MS) {
        publish(node, now_ms);
    }
}

uint64_t monitoring_deadline_ms(const struct node *node)
{
    const struct monitoring *monitoring = &node->monitoring;
    return monitoring->asking ? UINT64_MAX : monitoring->asked_ms + ASK_MS;
}

void monitoring_readable(struct node *node, enum conclave_code code)
{
    struct monitoring *monitoring = &node->monitoring;
    ASSERT(monitoring->asking);
    monitoring->asking = false;
    if (code == CONCLAVE_OK) {
        monitoring->read_known = true;
        monitoring->answer_unpublished = true;
        monitoring->read_ok_ms = monotonic_now_ms();
    }
}

void monitoring_report(struct node *node, struct health_report *report)
{
    struct monitoring_view view;
    fill_view(node, &view);
    health_evaluate(&view, view.taken_ms, report);
}
