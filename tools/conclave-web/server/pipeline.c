/* See pipeline.h. libconclave blocks while it connects, so a thread of upstream.h does that. The
 * event loop then uses the connection without waiting. */
#include "server/pipeline.h"

#include <sys/socket.h>

#include "client/library/client.h"
#include "client/library/peek.h"
#include "common/base/log_repeat.h"
#include "common/base/memory.h"
#include "common/codec/writer.h"
#include "server/forks.h"
#include "server/limits.h"

#define CONNECT_MS 1000u /* for each step of connecting to one node */
#define SILENCE_MS 750u  /* how long ballots wait for a node that answers none of them */
#define NO_WAIT    0u    /* a deadline that has passed */
/* The size of all requests that may be sent at once. */
#define OUTPUT_BYTES (LIMIT_WEB_PIPELINE_BALLOTS * (LIMIT_WEB_PIPELINE_BALLOT_BYTES + 64u))

static_assert(OUTPUT_BYTES <= LIMIT_FRAME_BYTES, "the output must fit into a connection's buffer");

enum pipeline_state {
    PIPELINE_CLOSED,
    PIPELINE_CONNECTING, /* `client`, `connection` and `node` belong to a thread */
    PIPELINE_OPEN
};

struct queue {
    struct pipeline_ballot *first, **end;
    unsigned count;
};

struct pipeline {
    struct upstream_job job; /* connects */
    struct gateway *gateway;
    enum pipeline_state state;
    uint64_t paused_until_ms;
    struct conclave_client *client;
    struct client_connection connection;
    const struct client_endpoint *node; /* the other end of `connection` */
    struct event *readable, *flush, *timeout;
    struct queue sent, unsent; /* each with the oldest ballot first */
    uint32_t last_message_id;
    struct buffer output;
    uint64_t decided_count;
};

static void queue_add(struct queue *queue, struct pipeline_ballot *ballot)
{
    ballot->next = NULL;
    *queue->end = ballot;
    queue->end = &ballot->next;
    queue->count++;
}

/* Removes and returns the ballot that `link` points to. */
static struct pipeline_ballot *queue_remove(struct queue *queue, struct pipeline_ballot **link)
{
    struct pipeline_ballot *ballot = *link;
    *link = ballot->next;
    queue->end = ballot->next == NULL ? link : queue->end;
    queue->count--;
    return ballot;
}

/* --- Connecting, on a thread --- */

/* Sends `hello`, and returns the node's id, or 0 after a failure. */
static uint64_t greet(struct conclave_client *client, struct client_endpoint *endpoint,
                      struct client_connection *connection, bool must_lead)
{
    const struct client_call call = {.method = "hello", .params = client_no_params};
    struct client_rpc_outcome outcome;
    struct codec_tree tree;
    client_try(client, endpoint, connection, &call, CONNECT_MS, &outcome);
    if (outcome.code != CONCLAVE_OK || codec_parse(&tree, outcome.result) != CONCLAVE_OK) {
        return 0;
    }
    uint64_t node = peek_number(&tree.root, "node");
    bool leads = peek_number(&tree.root, "leader") == node;
    codec_tree_close(&tree);
    return leads || !must_lead ? node : 0;
}

/* Runs the fork check on a second connection, because it may have to prove the gateway's key. The
 * ids tell whether both connections have reached the same node, even through a load balancer. */
static bool passes_fork_check(struct conclave_client *client, struct client_endpoint *endpoint,
                              uint64_t node)
{
    struct client_rpc_outcome outcome;
    client_guard_try(client, endpoint, CONNECT_MS, &outcome);
    bool passes = greet(client, endpoint, &endpoint->connection, false) == node &&
                  endpoint->connection.checked;
    client_connection_close(&endpoint->connection);
    return passes;
}

static bool connect_to_any(struct pipeline *pipeline, bool must_lead)
{
    struct conclave_client *client = pipeline->client;
    for (size_t i = 0; i < client->endpoint_count && !client_is_interrupted(client); i++) {
        struct client_endpoint *endpoint = &client->endpoints[i];
        uint64_t node = endpoint->gateway != NULL
                            ? 0
                            : greet(client, endpoint, &pipeline->connection, must_lead);
        if (node != 0 && passes_fork_check(client, endpoint, node)) {
            pipeline->node = endpoint;
            return true;
        }
        client_connection_close(&pipeline->connection);
    }
    return false;
}

static void connect_run(struct upstream_job *job, struct conclave_client *unused)
{
    struct pipeline *pipeline = (struct pipeline *)job;
    (void)unused;
    known_nodes_give(pipeline->gateway->nodes, pipeline->client);
    if (connect_to_any(pipeline, true) || connect_to_any(pipeline, false)) {
        /* A send that would block is an error, so the send buffer must hold a whole batch. */
        int bytes = OUTPUT_BYTES;
        (void)setsockopt(pipeline->connection.fd, SOL_SOCKET, SO_SNDBUF, &bytes, sizeof bytes);
    }
}

/* --- Giving up --- */

void pipeline_pause(struct pipeline *pipeline)
{
    pipeline->paused_until_ms = client_now_ms() + LIMIT_WEB_PIPELINE_PAUSE_MS;
}

static void return_all(struct queue *queue)
{
    while (queue->first != NULL) {
        struct pipeline_ballot *ballot = queue_remove(queue, &queue->first);
        ballot->returned(ballot);
    }
}

static void disconnect(struct pipeline *pipeline)
{
    (void)event_del(pipeline->readable);
    (void)event_del(pipeline->flush);
    (void)event_del(pipeline->timeout);
    client_connection_close(&pipeline->connection);
    pipeline->state = PIPELINE_CLOSED;
    pipeline_pause(pipeline);
    return_all(&pipeline->sent);
    return_all(&pipeline->unsent);
}

static void give_up(struct pipeline *pipeline, const char *reason)
{
    LOG_REPEATING(LOGGER_INFO, 0, "ballots take the slow path for a few seconds",
                  FIELD_TEXT("reason", reason));
    disconnect(pipeline);
}

static void timed_out(evutil_socket_t none, short what, void *context)
{
    struct pipeline *pipeline = context;
    (void)none;
    (void)what;
    upstream_report_lost(pipeline->gateway->upstream, pipeline->node->address.text);
    give_up(pipeline, "no answer in time");
}

/* --- Sending --- */

static void write_request(struct buffer *output, const struct pipeline_ballot *ballot)
{
    client_rpc_write_head(output, ballot->message_id, "submit");
    struct codec_map map = codec_map_begin(output);
    codec_write_text(output, "command");
    codec_write_bytes(output, ballot->command);
    codec_write_text(output, "timeout_ms");
    codec_write_u64(output, LIMIT_WEB_PIPELINE_MS);
    codec_map_end(map);
}

/* Sets the timer to the deadline of the oldest ballot. Returns false if there is no memory. */
static bool set_timeout(struct pipeline *pipeline)
{
    const struct pipeline_ballot *oldest = pipeline->sent.first;
    if (oldest == NULL) {
        return event_del(pipeline->timeout) == 0;
    }
    uint64_t now_ms = client_now_ms();
    uint64_t taken_ms = oldest->deadline_ms - LIMIT_WEB_PIPELINE_MS;
    uint64_t heard_ms = pipeline->connection.heard_ms;
    uint64_t end_ms = (heard_ms > taken_ms ? heard_ms : taken_ms) + SILENCE_MS;
    end_ms = end_ms < oldest->deadline_ms ? end_ms : oldest->deadline_ms;
    uint64_t left_ms = end_ms > now_ms ? end_ms - now_ms : 0;
    const struct timeval left = {.tv_sec = (time_t)(left_ms / 1000u),
                                 .tv_usec = (suseconds_t)(left_ms % 1000u) * 1000};
    return evtimer_add(pipeline->timeout, &left) == 0;
}

/* Sends the waiting ballots with one system call. Runs after the other callbacks of an iteration of
 * the event loop. */
static void flush(evutil_socket_t none, short what, void *context)
{
    struct pipeline *pipeline = context;
    struct buffer *output = &pipeline->output;
    bool sent_any;
    (void)none;
    (void)what;
    buffer_clear(output);
    while (pipeline->unsent.first != NULL && pipeline->sent.count < LIMIT_WEB_PIPELINE_BALLOTS) {
        struct pipeline_ballot *ballot = queue_remove(&pipeline->unsent, &pipeline->unsent.first);
        ballot->message_id = ++pipeline->last_message_id;
        memcpy(ballot->taken_by, pipeline->node->address.text, sizeof ballot->taken_by);
        write_request(output, ballot);
        queue_add(&pipeline->sent, ballot);
    }
    if (output->status != CONCLAVE_OK || !set_timeout(pipeline)) {
        give_up(pipeline, conclave_code_text(CONCLAVE_NO_MEMORY));
    } else if (output->size > 0 &&
               client_connection_send(&pipeline->connection, buffer_slice(output), NO_WAIT,
                                      &sent_any) != CONCLAVE_OK) {
        give_up(pipeline, pipeline->connection.why);
    }
}

/* --- Receiving --- */

/* Passes a reply to its ballot. Returns the error if `response` is anything else. */
static enum conclave_code take_response(struct pipeline *pipeline, struct slice response)
{
    struct client_rpc_outcome outcome = {.code = CONCLAVE_INTERNAL};
    uint64_t message_id;
    if (client_rpc_read_any_response(response, &message_id, &outcome) != CONCLAVE_OK ||
        !outcome.answered) {
        return CONCLAVE_BAD_REQUEST;
    }
    struct pipeline_ballot **link = &pipeline->sent.first;
    while (*link != NULL && (*link)->message_id != message_id) {
        link = &(*link)->next;
    }
    if (*link == NULL) {
        return CONCLAVE_BAD_REQUEST;
    }
    if (outcome.code != CONCLAVE_OK) {
        if (!client_is_node_failure(outcome.code)) {
            (*link)->taken_by[0] = '\0'; /* the node has refused it before the log */
        }
        return outcome.code;
    }
    enum conclave_code code = client_read_reply(pipeline->client, outcome.result);
    if (code == CONCLAVE_UNKNOWN_OUTCOME) {
        return code;
    }
    struct pipeline_ballot *ballot = queue_remove(&pipeline->sent, link);
    pipeline->decided_count++;
    ballot->decided(ballot, code, outcome.result);
    return CONCLAVE_OK;
}

static void receive(evutil_socket_t socket, short what, void *context)
{
    struct pipeline *pipeline = context;
    struct slice response;
    (void)socket;
    (void)what;
    while (client_connection_receive(&pipeline->connection, NO_WAIT, &response) == CONCLAVE_OK) {
        enum conclave_code code = take_response(pipeline, response);
        if (code != CONCLAVE_OK) {
            give_up(pipeline, conclave_code_name(code));
            return;
        }
    }
    if (client_connection_is_open(&pipeline->connection)) { /* everything was read */
        event_active(pipeline->flush, 0, 0);
    } else {
        give_up(pipeline, pipeline->connection.why);
    }
}

/* --- The interface --- */

static void connect_done(struct upstream_job *job)
{
    struct pipeline *pipeline = (struct pipeline *)job;
    pipeline->state = PIPELINE_OPEN;
    if (!client_connection_is_open(&pipeline->connection) ||
        event_assign(pipeline->readable, pipeline->gateway->base, pipeline->connection.fd,
                     EV_READ | EV_PERSIST, receive, pipeline) != 0 ||
        event_add(pipeline->readable, NULL) != 0) {
        give_up(pipeline, "no node could be reached and checked for a fork");
    }
}

bool pipeline_send(struct pipeline *pipeline, struct pipeline_ballot *ballot)
{
    ASSERT(ballot->command.size <= LIMIT_WEB_PIPELINE_BALLOT_BYTES && ballot->taken_by[0] == '\0');
    uint64_t now_ms = client_now_ms();
    if (pipeline->state == PIPELINE_OPEN && pipeline->sent.count == 0 &&
        upstream_is_lost(pipeline->gateway->upstream, pipeline->node->address.text,
                         pipeline->connection.heard_ms)) {
        give_up(pipeline, "the node does not answer other requests");
    }
    if (now_ms < pipeline->paused_until_ms) {
        return false;
    }
    if (pipeline->state == PIPELINE_CLOSED &&
        upstream_start(pipeline->gateway->upstream, UPSTREAM_COMMANDS, &pipeline->job)) {
        pipeline->state = PIPELINE_CONNECTING;
    }
    if (pipeline->state != PIPELINE_OPEN || pipeline->unsent.count >= LIMIT_WEB_WAITING) {
        return false;
    }
    ballot->deadline_ms = now_ms + LIMIT_WEB_PIPELINE_MS;
    queue_add(&pipeline->unsent, ballot);
    event_active(pipeline->flush, 0, 0);
    return true;
}

uint64_t pipeline_decided_count(const struct pipeline *pipeline)
{
    return pipeline->decided_count;
}

enum conclave_code pipeline_open(struct gateway *gateway)
{
    struct pipeline *pipeline = memory_allocate_zeroed(1, sizeof *pipeline);
    if (pipeline == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = conclave_open(gateway->cluster, &pipeline->client);
    if (code != CONCLAVE_OK) {
        memory_free(pipeline);
        return code;
    }
    history_guard(forks_history(gateway->forks), pipeline->client);
    client_connection_init(&pipeline->connection);
    pipeline->connection.interrupt = pipeline->client->interrupt.fd;
    pipeline->job = (struct upstream_job){.run = connect_run, .done = connect_done};
    pipeline->gateway = gateway;
    pipeline->sent.end = &pipeline->sent.first;
    pipeline->unsent.end = &pipeline->unsent.first;
    buffer_init(&pipeline->output, OUTPUT_BYTES);
    pipeline->readable = event_new(gateway->base, -1, 0, receive, pipeline);
    pipeline->flush = event_new(gateway->base, -1, 0, flush, pipeline);
    pipeline->timeout = evtimer_new(gateway->base, timed_out, pipeline);
    ASSERT(pipeline->readable != NULL && pipeline->flush != NULL && pipeline->timeout != NULL);
    gateway->pipeline = pipeline;
    return CONCLAVE_OK;
}

void pipeline_stop(struct pipeline *pipeline)
{
    if (pipeline == NULL) {
        return;
    }
    conclave_interrupt(pipeline->client);
    if (pipeline->state == PIPELINE_OPEN) {
        disconnect(pipeline);
    }
}

void pipeline_close(struct pipeline *pipeline)
{
    if (pipeline == NULL) {
        return;
    }
    ASSERT(pipeline->sent.count == 0 && pipeline->unsent.count == 0);
    event_free(pipeline->readable);
    event_free(pipeline->flush);
    event_free(pipeline->timeout);
    client_connection_close(&pipeline->connection);
    conclave_close(pipeline->client);
    buffer_close(&pipeline->output);
    memory_free(pipeline);
}
