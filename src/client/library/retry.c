/* The loop over endpoints; see client/library/client.h. */
#include "client/library/client.h"

#include <stdio.h>

#include "client/library/race.h"
#include "common/base/clock.h"
#include "common/base/numbers.h"
#include "common/codec/reply.h"
#include "common/codec/writer.h"

/* In the first round, a try gets the transport's `first_try_ms` at most. Later tries, and commands
 * to a node that has already answered, get at least TRY_MIN_MS, which is enough for a slow
 * cluster. */
#define TRY_MIN_MS 1000u
/* After the first round, a try gets 1/TRY_SHARE of the call's timeout, but at least
 * TRY_MIN_MS. */
#define TRY_SHARE      3u
#define CONNECT_MAX_MS 3000u /* limit for connecting within a try */
/* After the first round, do not start a try with less time left than this, or than a quarter of the
 * call's timeout. Its answer would come too late, and a command that no node had accepted would end
 * with an unknown outcome. */
#define TRY_LAST_MS 250u
/* The node gets a timeout that is this much shorter than the client's, so that its answer still
 * arrives in time. */
#define ANSWER_GRACE_MS  250u
#define BACKOFF_FIRST_MS 40u
/* The most proofs of the client's identity in one try. A second proof is needed if a lagging node
 * accepted a revoked key and then asks again. */
#define PROOFS_MAX     2u
#define BACKOFF_MAX_MS 1000u

/* The results of the attempts so far. */
struct seen {
    bool taken;                 /* a node may have received the request, and may still act on it */
    enum conclave_code refused; /* code of the last temporary refusal; OK: none */
    size_t failures;            /* failed tries in a row */
    size_t ill;                 /* number of answers with an internal error */
    size_t hopeless;            /* failures in a row that a retry does not cure */
    enum conclave_code lasting; /* the code for the last of them */
    uint64_t backoff_ms;
    uint64_t retry_after_ms; /* delay that a rate-limited answer asked for */
    /* the first node that failed the fork check (guard.h), and its outcome; NULL: none */
    const struct client_endpoint *forked;
    struct client_rpc_outcome fork;
    const struct client_endpoint *stranger; /* one of another cluster (identity.h); NULL: none */
    bool is_alive;                          /* another endpoint has got a request in this round */
    bool passed;                            /* a node has passed the fork check */
};

/* Returns true if a node has failed the fork check, and no other node has passed it. */
static bool is_forked(const struct seen *seen)
{
    return seen->forked != NULL && !seen->passed;
}

/* Returns true if another cluster has answered, and the client's own has shown no sign of life. */
static bool is_replaced(const struct client_call *call, const struct seen *seen)
{
    return seen->stranger != NULL && !seen->is_alive && !(seen->taken && call->command);
}

bool client_read_map_head(struct slice params, uint32_t *count, size_t *head_bytes)
{
    const uint8_t *data = params.data;
    if (params.size >= 1 && (data[0] & 0xf0u) == 0x80u) { /* fixmap */
        *count = data[0] & 0x0fu;
        *head_bytes = 1;
    } else if (params.size >= 3 && data[0] == 0xdeu) { /* map 16 */
        *count = (uint32_t)data[1] << 8 | data[2];
        *head_bytes = 3;
    } else if (params.size >= 5 && data[0] == 0xdfu) { /* map 32 */
        *count = (uint32_t)data[1] << 24 | (uint32_t)data[2] << 16 | (uint32_t)data[3] << 8 |
                 data[4];
        *head_bytes = 5;
    } else {
        return false;
    }
    return *count < UINT32_MAX; /* leaves room for `timeout_ms` */
}

/* Writes the params with `timeout_ms` added: a new map header, then the copied pairs. */
static void write_params(struct buffer *buffer, struct slice params, uint64_t timeout_ms)
{
    uint32_t count = 0;
    size_t head_bytes = 0;
    const bool is_map = client_read_map_head(params, &count, &head_bytes);
    ASSERT(is_map); /* checked by conclave_query and conclave_ask */
    codec_write_map(buffer, count + 1);
    if (params.size > head_bytes) {
        codec_write_raw(buffer, slice_of(params.data + head_bytes, params.size - head_bytes));
    }
    codec_write_text(buffer, "timeout_ms");
    codec_write_u64(buffer, timeout_ms);
}

bool client_is_temporary_refusal(enum conclave_code code)
{
    return code == CONCLAVE_NO_LEADER || code == CONCLAVE_NOT_LEADER || code == CONCLAVE_BUSY ||
           code == CONCLAVE_SHUTTING_DOWN || code == CONCLAVE_RATE_LIMITED ||
           code == CONCLAVE_DISK_FULL;
}

/* Remembers the failure of a host, so that later tries prefer other ones. */
static void note_failure(struct client_route route, const struct client_rpc_outcome *outcome)
{
    enum conclave_code code = outcome->code;
    bool has_failed = !outcome->answered || client_is_node_failure(code) ||
                      (client_is_temporary_refusal(code) && code != CONCLAVE_RATE_LIMITED);
    if (has_failed && !route.connection->has_one_address) {
        (void)ip_filter_add(&route.endpoint->avoided, route.connection->peer);
    }
    if (has_failed && route.endpoint->gateway != NULL) {
        route.connection->greeted_ms = 0;
    }
    route.client->lost = outcome->answered ? route.client->lost : route.endpoint;
}

/* Checks which cluster has answered a query, or has refused a command as one of another cluster. */
static void check_cluster(struct client_route route, const struct client_call *call,
                          uint64_t deadline_ms, struct client_rpc_outcome *outcome)
{
    struct client_hello hello;
    struct client_rpc_outcome greeting;
    if (outcome->code == CONCLAVE_OK && strcmp(call->method, "hello") == 0) {
        outcome->code = client_check_hello(route, &hello, outcome);
    } else if (!call->command) {
        client_check_answer(route, outcome);
    } else if (outcome->code == CONCLAVE_WRONG_CLUSTER) {
        client_doubt(route.client);
        if (client_greet(route, deadline_ms, &greeting) == CONCLAVE_WRONG_CLUSTER) {
            memcpy(outcome->message, greeting.message, sizeof outcome->message);
        }
    }
}

void client_try(struct conclave_client *client, struct client_endpoint *endpoint,
                struct client_connection *connection, const struct client_call *call,
                uint64_t wait_ms, struct client_rpc_outcome *outcome)
{
    ASSERT(client != NULL && endpoint != NULL && connection != NULL);
    ASSERT(call != NULL && outcome != NULL);
    *outcome = (struct client_rpc_outcome){.code = CONCLAVE_INTERNAL};
    const struct client_transport *transport = endpoint->transport;
    const struct client_route route = {client, endpoint, connection};
    uint64_t start_ms = client_now_ms();
    struct client_race race = {
        .route = route, .is_pinned = call->is_pinned, .deadline_ms = start_ms + wait_ms};
    client->winner = NULL;
    connection->filter = &endpoint->avoided;
    connection->race = &race;
    connection->probe_ms = 0;
    client_connection_check(connection);
    if (!client_connection_is_open(connection)) {
        enum conclave_code rv = transport->open(route, start_ms + min_u64(wait_ms, CONNECT_MAX_MS));
        if (rv != CONCLAVE_OK) {
            outcome->code = rv;
            snprintf(outcome->message, sizeof outcome->message, "%s", connection->why);
            goto done;
        }
    }
    /* A command needs no greeting, because it names its cluster. */
    bool is_bound = client->cluster_known && !call->is_pinned;
    if (!call->is_pinned && !call->command && strcmp(call->method, "hello") != 0 &&
        client_greet(route, start_ms + wait_ms, outcome) != CONCLAVE_OK) {
        goto done;
    }
    struct buffer params;
    buffer_init(&params, LIMIT_FRAME_BYTES);
    write_params(
        &params, call->params,
        min_u64(wait_ms - min_u64(wait_ms / 4, ANSWER_GRACE_MS), LIMIT_REQUEST_TIMEOUT_MS));
    if (params.status != CONCLAVE_OK) {
        outcome->code = params.status;
        snprintf(outcome->message, sizeof outcome->message, "%s",
                 conclave_code_text(params.status));
    } else {
        outcome->code = transport->call(route, call->method, buffer_slice(&params),
                                        start_ms + wait_ms, outcome);
        for (unsigned i = 0;
             i < PROOFS_MAX && outcome->code == CONCLAVE_PROOF_NEEDED && client_identify(client) &&
             transport->prove(route, client_now_ms() + wait_ms, outcome) == CONCLAVE_OK;
             i++) {
            outcome->code = transport->call(route, call->method, buffer_slice(&params),
                                            client_now_ms() + wait_ms, outcome);
        }
    }
    buffer_close(&params);
    if (is_bound) {
        check_cluster(route, call, start_ms + wait_ms, outcome);
    }
done:
    connection->race = NULL;
    note_failure(route, outcome);
    if (!outcome->answered && endpoint->gateway == NULL && connection->distrusted) {
        outcome->lasting = CONCLAVE_UNAUTHORISED;
    }
    snprintf(endpoint->why, sizeof endpoint->why, "%.*s", (int)sizeof endpoint->why - 1,
             outcome->code == CONCLAVE_OK ? "" : outcome->message);
    endpoint->refused = outcome->answered && client_is_temporary_refusal(outcome->code)
                            ? outcome->code
                            : CONCLAVE_OK;
}

void client_try_addresses(struct client_route route, const struct client_call *call,
                          uint64_t wait_ms, struct client_rpc_outcome *outcome)
{
    ASSERT(!call->command);
    uint64_t now_ms = client_now_ms();
    const uint64_t deadline_ms = now_ms + wait_ms;
    do {
        client_try(route.client, route.endpoint, route.connection, call, deadline_ms - now_ms,
                   outcome);
        now_ms = client_now_ms();
    } while (outcome->code != CONCLAVE_OK && route.client->winner == route.endpoint &&
             now_ms < deadline_ms);
}

size_t client_next_endpoint(const struct conclave_client *client, size_t index)
{
    return client->winner != NULL ? (size_t)(client->winner - client->endpoints)
                                  : (index + 1) % client->endpoint_count;
}

bool client_is_node_failure(enum conclave_code code)
{
    return code == CONCLAVE_UNKNOWN_OUTCOME || code == CONCLAVE_NO_MEMORY || code == CONCLAVE_IO ||
           code == CONCLAVE_CORRUPT || code == CONCLAVE_INTERNAL;
}

bool client_depends_on_bytes_only(enum conclave_code code)
{
    return code == CONCLAVE_BAD_REQUEST || code == CONCLAVE_BAD_VERSION ||
           code == CONCLAVE_TOO_LARGE || code == CONCLAVE_UNKNOWN_KIND ||
           code == CONCLAVE_UNKNOWN_METHOD || code == CONCLAVE_BAD_SIGNATURE;
}

/* Returns true if a gateway has refused a command because of its own state or that of its nodes. A
 * reverse proxy may have sent the same request to another gateway first, without telling the
 * client. So such a refusal does not prove that the command is not in the log. */
static bool may_hide_copy(const struct client_endpoint *endpoint, const struct client_call *call,
                          const struct client_rpc_outcome *outcome)
{
    return call->command && endpoint->gateway != NULL && outcome->sent_any &&
           (client_is_temporary_refusal(outcome->code) || outcome->code == CONCLAVE_HALTED ||
            outcome->code == CONCLAVE_FORK);
}

/* Records the outcome of a try. Returns true if the call is over; outcome->code is then its
 * result. */
static bool record_outcome(const struct conclave_client *client, const struct client_call *call,
                           const struct client_rpc_outcome *outcome, struct seen *seen)
{
    if (outcome->code == CONCLAVE_OK) {
        return true;
    }
    seen->hopeless = outcome->lasting != CONCLAVE_OK ? seen->hopeless + 1 : 0;
    seen->lasting = outcome->lasting;
    seen->is_alive = seen->is_alive || outcome->answered || outcome->sent_any;
    if (!outcome->answered) {
        seen->taken = seen->taken || outcome->sent_any;
        if (outcome->code == CONCLAVE_WRONG_CLUSTER && client->has_stranger) {
            seen->stranger = &client->endpoints[client->current];
        }
        return outcome->code == CONCLAVE_NO_MEMORY || outcome->code == CONCLAVE_TOO_LARGE;
    }
    seen->taken = seen->taken || may_hide_copy(&client->endpoints[client->current], call, outcome);
    if (outcome->code == CONCLAVE_FORK) {
        /* Try the other nodes, so that a single forked or lying node cannot stop the client. */
        if (seen->forked == NULL) {
            seen->forked = &client->endpoints[client->current];
            seen->fork = *outcome;
        }
        return false;
    }
    if (client_is_temporary_refusal(outcome->code)) {
        seen->refused = outcome->code;
        seen->retry_after_ms = outcome->retry_after_ms;
        return false;
    }
    if (client_is_node_failure(outcome->code)) {
        seen->taken = true;
        seen->ill += outcome->code != CONCLAVE_UNKNOWN_OUTCOME;
        return !call->command && seen->ill >= client->endpoint_count;
    }
    return true;
}

/* Waits before the next round: half of the backoff, plus a random part of up to the whole
 * backoff. */
static void back_off(const struct conclave_client *client, struct seen *seen, uint64_t deadline_ms)
{
    seen->backoff_ms = seen->backoff_ms == 0 ? BACKOFF_FIRST_MS
                                             : min_u64(seen->backoff_ms * 2, BACKOFF_MAX_MS);
    uint64_t wait_ms = seen->backoff_ms / 2 + random_next(&random_system) % seen->backoff_ms;
    uint64_t now_ms = client_now_ms();
    uint64_t left_ms = deadline_ms > now_ms ? deadline_ms - now_ms : 0;
    client_pause(client, min_u64(wait_ms, left_ms));
}

/* Waits as long as the rate-limited answer asked for, plus a random delay, so that many clients do
 * not return at the same moment. */
static void wait_after(const struct conclave_client *client, const struct seen *seen,
                       uint64_t deadline_ms)
{
    uint64_t wait_ms = seen->retry_after_ms + random_next(&random_system) % BACKOFF_FIRST_MS;
    uint64_t now_ms = client_now_ms();
    uint64_t left_ms = deadline_ms > now_ms ? deadline_ms - now_ms : 0;
    client_pause(client, min_u64(wait_ms, left_ms));
}

/* Lists why each endpoint failed: "127.0.0.1:7201: connection refused; 127.0.0.1:7202: timed out".
 * `taken` means that an earlier try may have put the command into the log. A refusal is then shown
 * by the generic text of its code, because the node's own message might wrongly say that the
 * command is not in the log. */
static void list_reasons(const struct conclave_client *client, bool taken, char *text, size_t size)
{
    size_t used = 0;
    text[0] = '\0';
    for (size_t i = 0; i < client->endpoint_count && used < size; i++) {
        const struct client_endpoint *endpoint = &client->endpoints[i];
        if (endpoint->why[0] == '\0') {
            continue;
        }
        const char *why = taken && endpoint->refused != CONCLAVE_OK
                              ? conclave_code_text(endpoint->refused)
                              : endpoint->why;
        if (i > 0 && endpoint->gateway != NULL && strcmp(why, client->endpoints[i - 1].why) == 0) {
            why = "the same"; /* these reasons are long, and the message has a fixed size */
        }
        int rv = snprintf(text + used, size - used, "%s%s: %s", used == 0 ? "" : "; ",
                          endpoint->address.text, why);
        ASSERT(rv >= 0);
        used += (size_t)rv;
    }
}

/* Returns true if every endpoint was tried, and failed in a way that a retry does not cure. */
static bool is_hopeless(const struct conclave_client *client, const struct seen *seen)
{
    return seen->hopeless >= client->endpoint_count && !seen->taken;
}

static enum conclave_code give_up(struct conclave_client *client, const struct client_call *call,
                                  const struct seen *seen)
{
    if (is_forked(seen)) {
        return client_fail(client,
                           seen->taken && call->command ? CONCLAVE_UNKNOWN_OUTCOME : CONCLAVE_FORK,
                           seen->forked->address.text, seen->fork.message);
    }
    if (is_replaced(call, seen)) {
        char text[CLIENT_IDENTITY_TEXT_BYTES];
        client_identity_explain(&client->stranger, client->cluster.id, text);
        return client_fail(client, CONCLAVE_WRONG_CLUSTER, seen->stranger->address.text, text);
    }
    enum conclave_code code = CONCLAVE_UNREACHABLE;
    bool is_gateway = client->endpoints[client->current].gateway != NULL;
    const char *what = is_gateway ? "no gateway could be reached" : "no node could be reached";
    if (is_hopeless(client, seen)) {
        code = seen->lasting;
        what = is_gateway ? "no gateway can be used"
                          : "no node's certificate is trusted, or no node trusts the client's";
    } else if (seen->taken && call->command) {
        code = CONCLAVE_UNKNOWN_OUTCOME;
        what = "the command was sent, but no node reported its outcome in time";
    } else if (seen->taken) {
        code = CONCLAVE_NO_LEADER;
        what = "no answer in time: the cluster may have no quorum";
    } else if (seen->refused != CONCLAVE_OK) {
        code = seen->refused == CONCLAVE_NOT_LEADER ? CONCLAVE_NO_LEADER : seen->refused;
        what = conclave_code_text(code);
    }
    char reasons[420];
    char message[512];
    list_reasons(client, seen->taken, reasons, sizeof reasons);
    snprintf(message, sizeof message, "%s%s%s%s", what, reasons[0] == '\0' ? "" : " (", reasons,
             reasons[0] == '\0' ? "" : ")");
    (void)client_fail(client, code, client->endpoints[client->current].address.text, message);
    client->failure.retry_after_ms = code == CONCLAVE_RATE_LIMITED ? seen->retry_after_ms : 0;
    return code;
}

/* Fails with an unknown outcome, because an earlier try may have taken effect although this try was
 * refused. */
static enum conclave_code fail_unsettled(struct conclave_client *client,
                                         const struct client_endpoint *endpoint,
                                         const char *refusal)
{
    char message[REFUSAL_SENTENCE_BYTES + 80];
    snprintf(message, sizeof message, "%s: %s",
             endpoint->gateway != NULL
                 ? "an earlier copy of the command may have arrived; the last one was refused"
                 : "the command was sent without an answer; sent again, a node answered",
             refusal);
    return client_fail(client, CONCLAVE_UNKNOWN_OUTCOME, endpoint->address.text, message);
}

static enum conclave_code fail_provisional(struct conclave_client *client,
                                           const struct client_endpoint *endpoint,
                                           struct slice reply)
{
    char sentence[REFUSAL_SENTENCE_BYTES] = "a reply that cannot be read";
    struct codec_tree tree;
    if (codec_parse(&tree, reply) == CONCLAVE_OK) {
        reply_sentence(&tree.root, sentence);
        codec_tree_close(&tree);
    }
    return fail_unsettled(client, endpoint, sentence);
}

static enum conclave_code final_answer(struct conclave_client *client,
                                       const struct client_call *call, const struct seen *seen,
                                       const struct client_endpoint *endpoint,
                                       const struct client_rpc_outcome *outcome)
{
    ASSERT(outcome->code != CONCLAVE_OK);
    /* A gateway's codes say nothing certain about the bytes: BAD_SIGNATURE may be for a token whose
     * key the command has revoked, and TOO_LARGE may be the limit of one proxy. */
    if (call->command && seen->taken &&
        (endpoint->gateway != NULL ||
         (outcome->answered && !client_depends_on_bytes_only(outcome->code)))) {
        /* An earlier try may have taken effect, and may even be the reason for this refusal. */
        return fail_unsettled(client, endpoint, outcome->message);
    }
    return client_fail(client, outcome->code, endpoint->address.text, outcome->message);
}

/* Returns the timeout of the next try. */
static uint64_t try_ms(const struct conclave_client *client, const struct client_call *call,
                       const struct seen *seen, uint64_t total_ms)
{
    const struct client_endpoint *endpoint = &client->endpoints[client->current];
    bool others = client->endpoint_count > 1 && seen->failures < client->endpoint_count;
    bool answered_before = call->command && client_connection_is_open(&endpoint->connection);
    if (others && !answered_before) {
        uint64_t part_ms =
            min_u64(endpoint->transport->first_try_ms, total_ms / client->endpoint_count);
        return part_ms == 0 ? 1 : part_ms; /* nodes refuse a timeout of 0 */
    }
    uint64_t share_ms = total_ms / TRY_SHARE;
    return (share_ms < TRY_MIN_MS ? TRY_MIN_MS : share_ms) + ANSWER_GRACE_MS;
}

/* Tries the current endpoint, after the guard if the call needs it. */
static void try_current(struct conclave_client *client, const struct client_call *call,
                        uint64_t wait_ms, struct seen *seen, struct client_rpc_outcome *outcome)
{
    struct client_endpoint *endpoint = &client->endpoints[client->current];
    if (call->guarded) {
        client_connection_check(&endpoint->connection);
    }
    if (call->guarded && (call->method == NULL || !endpoint->connection.checked)) {
        client_guard_try(client, endpoint, wait_ms, outcome);
        if (outcome->code != CONCLAVE_OK || call->method == NULL) {
            return;
        }
        uint64_t now_ms = client_now_ms();
        wait_ms = min_u64(wait_ms, call->deadline_ms > now_ms ? call->deadline_ms - now_ms : 1);
    }
    client_try(client, endpoint, &endpoint->connection, call, wait_ms, outcome);
    seen->passed = seen->passed || outcome->code != CONCLAVE_FORK; /* a gateway checks too */
}

/* Returns true if a node has waited for a final checkpoint as long as the try allowed, and the call
 * has time for another try. If the node has not waited, asking again would make a busy loop. */
static bool may_wait_longer(const struct client_call *call,
                            const struct client_rpc_outcome *outcome, uint64_t began_ms,
                            uint64_t wait_ms)
{
    uint64_t now_ms = client_now_ms();
    return outcome->code == CONCLAVE_NOT_FINAL && now_ms - began_ms >= wait_ms / 2 &&
           now_ms + TRY_LAST_MS + ANSWER_GRACE_MS <= call->deadline_ms;
}

void client_avoid_endpoint(struct conclave_client *client, const char *address)
{
    if (strcmp(client->endpoints[client->current].address.text, address) == 0) {
        client->current = (client->current + 1) % client->endpoint_count;
    }
}

enum conclave_code client_run(struct conclave_client *client, const struct client_call *call,
                              struct slice *result)
{
    ASSERT(client != NULL && call != NULL && result != NULL);
    ASSERT(client->endpoint_count > 0);
    struct seen seen = {0};
    uint64_t start_ms = client_now_ms();
    uint64_t total_ms = call->deadline_ms > start_ms ? call->deadline_ms - start_ms : 1;
    for (size_t i = 0; i < client->endpoint_count; i++) {
        client->endpoints[i].why[0] = '\0';
    }
    for (;;) {
        uint64_t now_ms = client_now_ms();
        uint64_t left_ms = call->deadline_ms > now_ms ? call->deadline_ms - now_ms : 0;
        bool first_round = seen.failures < client->endpoint_count && seen.refused == CONCLAVE_OK;
        if ((left_ms == 0 && now_ms != start_ms) || is_hopeless(client, &seen) ||
            client_is_interrupted(client) ||
            (!first_round && left_ms < min_u64(TRY_LAST_MS, total_ms / 4))) {
            return give_up(client, call, &seen);
        }
        struct client_endpoint *endpoint = &client->endpoints[client->current];
        struct client_rpc_outcome outcome;
        uint64_t wait_ms =
            min_u64(try_ms(client, call, &seen, total_ms), left_ms == 0 ? 1 : left_ms);
        try_current(client, call, wait_ms, &seen, &outcome);
        if (may_wait_longer(call, &outcome, now_ms, wait_ms)) {
            continue;
        }
        if (record_outcome(client, call, &outcome, &seen)) {
            if (outcome.code != CONCLAVE_OK) {
                return final_answer(client, call, &seen, endpoint, &outcome);
            }
            if (call->command && seen.taken && reply_is_provisional(outcome.result)) {
                return fail_provisional(client, endpoint, outcome.result);
            }
            *result = outcome.result;
            client->lost_races = 0;
            client->was_retried = seen.failures > 0;
            client->round_trip_ms = outcome.round_trip_ms;
            return CONCLAVE_OK;
        }
        if (outcome.answered && outcome.code == CONCLAVE_RATE_LIMITED) {
            wait_after(client, &seen,
                       call->deadline_ms); /* retry at the same node, to spare the others */
            continue;
        }
        client->current = client_next_endpoint(client, client->current);
        seen.failures++;
        if (seen.failures % client->endpoint_count == 0) {
            if (is_forked(&seen) || is_replaced(call, &seen)) {
                return give_up(client, call, &seen);
            }
            seen.stranger = NULL;
            seen.is_alive = false;
            back_off(client, &seen, call->deadline_ms);
        }
    }
}
