/* Shuts a node down in phases, each with a deadline: transfer the leadership while still serving
 * clients, complete the requests in progress, close the connections, and end the event loop. */
#include "node/daemon/node_internal.h"

#define DRAIN_MS_MIN 1000u

static void set_phase(struct node *node, enum node_phase phase, uint64_t timeout_ms)
{
    ASSERT(phase > node->phase);
    node->phase = phase;
    node->phase_deadline_ms = monotonic_now_ms() + timeout_ms;
}

void node_stop(struct node *node)
{
    ASSERT(node->phase == NODE_PHASE_RUNNING);
    node->logs_due = true;
    clients_stop_listening(node->clients);
    rpc_stop(node->rpc);
    replica_transfer(node->replica);
    set_phase(node, NODE_PHASE_HANDING_OVER, 2ull * node->config->election_ms);
}

static bool leads(struct node *node)
{
    struct replica_status status;
    replica_status(node->replica, &status);
    return status.state == REPLICA_LEADER && status.peer_count > 1;
}

void node_stop_update(struct node *node)
{
    ASSERT(node->phase > NODE_PHASE_RUNNING && node->phase < NODE_PHASE_CLOSING);
    bool late = monotonic_now_ms() >= node->phase_deadline_ms;
    if (node->phase == NODE_PHASE_HANDING_OVER && (late || !leads(node))) {
        uint64_t timeout_ms = 2ull * node->config->election_ms;
        set_phase(node, NODE_PHASE_DRAINING, timeout_ms < DRAIN_MS_MIN ? DRAIN_MS_MIN : timeout_ms);
        late = false;
    }
    if (node->phase == NODE_PHASE_DRAINING &&
        (late || (rpc_requests_in_flight(node->rpc) == 0 && !log_writer_busy(node->writer) &&
                  !verifier_busy(node->verifier)))) {
        if (late) {
            LOG_WARN("requests were left without an answer",
                     FIELD_U64("count", rpc_requests_in_flight(node->rpc)));
        }
        node_close(node);
    }
}

static void on_net_closed(void *context)
{
    ((struct node *)context)->net = NULL;
}

/* Closes the remaining handles once all connections are closed. That ends the event loop. */
static void end_if_closed(struct node *node)
{
    if (!node->peers_closed || !node->clients_closed || node->phase == NODE_PHASE_ENDED) {
        return;
    }
    node->phase = NODE_PHASE_ENDED;
    if (node->net != NULL) {
        net_close(node->net, on_net_closed, node);
    }
}

static void on_peers_closed(void *context)
{
    struct node *node = context;
    node->peers = NULL;
    node->peers_closed = true;
    end_if_closed(node);
}

static void on_clients_closed(void *context)
{
    struct node *node = context;
    node->clients_closed = true;
    end_if_closed(node);
}

void node_close(struct node *node)
{
    ASSERT(node->phase < NODE_PHASE_CLOSING);
    node->phase = NODE_PHASE_CLOSING;
    uv_close((uv_handle_t *)&node->timer, NULL);
    uv_close((uv_handle_t *)&node->watch, NULL);
    if (node->signals_open) {
        uv_close((uv_handle_t *)&node->signals.poll, NULL);
        signals_install("stopped at once, on a second request", NODE_FAILED);
    }
    if (node->writer != NULL) {
        log_writer_close(node->writer);
        node->writer = NULL;
    }
    proof_thread_close(&node->proof_thread);
    if (node->scrub != NULL) {
        scrub_close(node->scrub);
        node->scrub = NULL;
    }
    node->peers_closed = node->peers == NULL;
    if (node->peers != NULL) {
        peers_close(node->peers, on_peers_closed, node);
    }
    node->clients_closed = node->clients == NULL;
    if (node->clients != NULL) {
        clients_stop_listening(node->clients);
        clients_finish(node->clients, on_clients_closed, node);
    }
    end_if_closed(node);
}
