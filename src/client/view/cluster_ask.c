/* Asks the nodes of a view for their status. See cluster_view.h.
 *
 * The happy path is one request to each node, at its client address in the log. Behind NAT, a load
 * balancer or a forwarded port these addresses lead nowhere, or to other nodes. So the user's own
 * endpoints are asked first, and an answer counts for the node whose id it contains. If an endpoint
 * has answered, the addresses from the log get only a short time to show that they work here. */
#include <poll.h>
#include <string.h>

#include "client/library/client.h"
#include "client/view/cluster_node.h"
#include "common/json/convert.h"

#define ASK_MAX_MS         1000u
#define ASK_GATEWAY_MAX_MS 4000u /* a gateway may be far away, and behind proxies */
/* The time limit for an address that is probably unreachable from this machine, in addition to the
 * time that the first answer took. After PROBES_LOST timeouts, the remaining addresses are not
 * tried. */
#define PROBE_MS    250u
#define PROBES_LOST 2u
/* How many new connections in a row may lead to no new node, before an endpoint is given up. */
#define REDIALS 4u
/* How many times, and after what pause, the nodes are asked again during an election or while their
 * reports may be outdated. */
#define AGAIN_LOOKS 8u
#define AGAIN_MS    250
#define HUNG        "timed out"

static_assert(sizeof((struct cluster_node){0}).address >= CLIENT_ADDRESS_TEXT_BYTES,
              "every endpoint fits");

/* --- Requests --- */

/* Returns the reason of a failure, short enough for a table. */
static const char *short_reason(const struct conclave_failure *failure)
{
    if (failure->code == CONCLAVE_UNKNOWN_OUTCOME ||
        strstr(failure->message, "timed out") != NULL) {
        return HUNG;
    }
    if (strstr(failure->message, "refused") != NULL) {
        return "refused";
    }
    if (strstr(failure->message, "does not speak") != NULL) {
        return "does not speak Conclave's protocol";
    }
    return failure->code == CONCLAVE_UNREACHABLE     ? failure->message
           : failure->code == CONCLAVE_UNAUTHORISED  ? "unauthorised"
           : failure->code == CONCLAVE_WRONG_CLUSTER ? "wrong cluster"
                                                     : conclave_code_text(failure->code);
}

/* Returns the time limit for one node: an equal share of the remaining time if `to_ask` nodes are
 * still to be asked. */
static uint64_t ask_ms(const struct cluster_view *view, size_t to_ask)
{
    ASSERT(to_ask > 0);
    uint64_t now_ms = client_now_ms();
    uint64_t left_ms = view->deadline_ms > now_ms ? view->deadline_ms - now_ms : 0;
    uint64_t fair_ms = left_ms / to_ask;
    uint64_t most_ms = view->is_gateway ? ASK_GATEWAY_MAX_MS : ASK_MAX_MS;
    return fair_ms == 0 ? 1 : fair_ms < most_ms ? fair_ms : most_ms;
}

/* Sends one request to one endpoint. The answer is missing after a failure. */
static struct answer ask_with(struct scope *scope, struct cluster_route route, const char *method,
                              struct slice params, uint64_t ms)
{
    struct conclave_bytes result;
    json_t *json = NULL;
    if (conclave_ask(route.client, route.endpoint, method, params.data, params.size, ms, &result) ==
        CONCLAVE_OK) {
        json = convert_packed_to_json(slice_of(result.data, result.size));
    }
    json = json == NULL ? NULL : scope_json(scope, json);
    return answer_borrow(scope, json_is_object(json) ? json : NULL);
}

static struct answer ask(struct scope *scope, struct cluster_route route, const char *method,
                         uint64_t ms)
{
    return ask_with(scope, route, method, client_no_params, ms);
}

static const char *failure_of(struct cluster_route route)
{
    const struct conclave_failure *failure = conclave_last_failure(route.client);
    return failure->code == CONCLAVE_OK ? "its answer is not valid" : short_reason(failure);
}

static bool was_closed(struct cluster_route route)
{
    return strstr(conclave_last_failure(route.client)->message, "closed the connection") != NULL;
}

static const char *address_of(struct cluster_route route)
{
    return route.client->endpoints[route.endpoint].address.text;
}

/* --- The list of nodes --- */

static void name_nodes(struct cluster_view *view, struct answer hello)
{
    struct answer nodes = answer_at(hello, "nodes");
    snprintf(view->cluster, sizeof view->cluster, "%s", answer_text(hello, "cluster"));
    snprintf(view->name, sizeof view->name, "%s", answer_text(hello, "name"));
    view->node_count = 0;
    for (size_t i = 0; i < answer_count(nodes, "") && i < LIMIT_ENDPOINTS; i++) {
        struct cluster_node *node = &view->nodes[view->node_count++];
        struct answer item = answer_item(nodes, i);
        *node = (struct cluster_node){0};
        snprintf(node->node, sizeof node->node, "%s", answer_text(item, "0"));
        snprintf(node->address, sizeof node->address, "%s", answer_text(item, "2"));
    }
    view->named = view->node_count > 0;
}

/* Marks a node whose endpoint did not answer in time, so that it is not asked again. */
static void mark_timed_out(struct cluster_view *view, const struct cluster_node *asked,
                           size_t count)
{
    for (size_t i = 0; i < count; i++) {
        for (size_t j = 0; j < view->node_count; j++) {
            struct cluster_node *node = &view->nodes[j];
            if (strcmp(node->address, asked[i].address) == 0 && strcmp(asked[i].why, HUNG) == 0) {
                snprintf(node->failure, sizeof node->failure, "%s", HUNG);
            }
        }
    }
}

/* Sends `hello` to an endpoint. A load balancer closes the connection if it has chosen a node that
 * is down, so the request is repeated after that failure. */
static struct answer greet(struct scope *scope, struct cluster_route route, uint64_t ms)
{
    struct answer hello = ask(scope, route, "hello", ms);
    for (unsigned i = 0; i < REDIALS && hello.json == NULL && was_closed(route); i++) {
        hello = ask(scope, route, "hello", ms);
    }
    return hello;
}

void cluster_view_look_up(struct cluster_view *view, struct conclave_client *client,
                          const char *const *endpoints, size_t endpoint_count)
{
    struct cluster_node asked[LIMIT_ENDPOINTS];
    size_t asked_count = 0;
    struct scope scope = {.parent = NULL};
    view->entrance = client;
    view->began_ms = client_now_ms();
    /* Ask the next endpoint if a node knows no leader, because that node may have been removed from
     * the cluster. */
    bool leads = false;
    for (size_t i = 0; i < endpoint_count && !leads; i++) {
        struct cluster_node unnamed = {0};
        struct cluster_node *node = view->named ? &unnamed : &view->nodes[view->node_count++];
        snprintf(node->node, sizeof node->node, "?");
        (void)client_endpoint_shown(endpoints[i], node->address);
        uint64_t asked_ms = client_now_ms();
        /* the + 1 reserves a share of the time for the later status requests */
        struct answer hello =
            greet(&scope, (struct cluster_route){client, i}, ask_ms(view, endpoint_count - i + 1));
        view->endpoint_failed[i] = hello.json == NULL;
        if (hello.json == NULL) {
            cluster_node_problem(node, "%s", short_reason(conclave_last_failure(client)));
            continue;
        }
        /* the node has just joined, and its log is empty */
        if (answer_count(hello, "nodes") == 0) {
            cluster_node_problem(node, "the node does not know the cluster's nodes yet");
            continue;
        }
        view->greeting_ms = client_now_ms() - asked_ms;
        leads = answer_u64(hello, "leader") != 0;
        if (!view->named) {
            memcpy(asked, view->nodes, i * sizeof asked[0]);
            asked_count = i;
        }
        if (!view->named || leads) {
            name_nodes(view, hello);
            mark_timed_out(view, asked, asked_count);
        }
    }
    scope_clear(&scope);
}

/* --- The status of each node --- */

/* Stores the cluster's time if the node has compared its clock with those of a majority. */
static void update_time(struct cluster_view *view, struct answer status, uint64_t round_trip_ms)
{
    uint64_t time_ms = answer_u64(status, "clock");
    if (time_ms != 0 && answer_has(status, "clock_offset_ms")) {
        client_time_update(&view->time, &clock_system, time_ms, round_trip_ms);
    }
}

static size_t count_missing(const struct cluster_view *view)
{
    size_t count = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        count += !view->nodes[i].up;
    }
    return count;
}

/* Asks for a status, and gives it to the node that has answered, unless that node has one already.
 * The answer lives until the next round. It is missing after a failure. */
static struct answer ask_status(struct cluster_view *view, struct cluster_route route, uint64_t ms)
{
    uint64_t asked_ms = client_now_ms();
    struct answer status = ask(&view->scope, route, "status", ms);
    for (size_t i = 0; i < view->node_count && answer_is(status, "cluster", view->cluster); i++) {
        struct cluster_node *node = &view->nodes[i];
        if (!node->up && answer_is(status, "node", node->node)) {
            node->status = status;
            node->route = route;
            node->asked_ms = asked_ms;
            snprintf(node->via, sizeof node->via, "%s", address_of(route));
            cluster_node_accept(node);
            update_time(view, status, client_now_ms() - asked_ms);
        }
    }
    return status;
}

/* Each node announces its own address, so the log can have any text in its place. */
static bool has_address(const struct cluster_node *node)
{
    struct client_address address;
    return client_address_parse(&address, node->address) == CONCLAVE_OK;
}

void cluster_view_endpoints(const struct cluster_view *view, const char *endpoints[LIMIT_ENDPOINTS])
{
    for (size_t i = 0; i < view->node_count; i++) {
        endpoints[i] = has_address(&view->nodes[i]) ? view->nodes[i].address : "unused.invalid:1";
    }
}

/* Asks at a node's address from the log, unless that address has failed. */
static void ask_address(struct cluster_view *view, size_t place, uint64_t ms)
{
    struct cluster_node *node = &view->nodes[place];
    struct cluster_route route = {view->client, place};
    if (!has_address(node)) {
        snprintf(node->failure, sizeof node->failure, "its address is not HOST:PORT");
    }
    if (node->failure[0] != '\0') {
        return;
    }
    struct answer status = ask_status(view, route, ms);
    if (status.json == NULL) {
        snprintf(node->failure, sizeof node->failure, "%s", failure_of(route));
    } else if (!answer_is(status, "cluster", view->cluster)) {
        snprintf(node->failure, sizeof node->failure, "wrong cluster");
    } else if (!node->up) {
        cluster_node_problem(node, "another node (%s) answers at this address",
                             answer_text(status, "node"));
    }
}

/* Returns true if any node has answered at its address from the log. */
static bool is_direct(const struct cluster_view *view)
{
    for (size_t i = 0; i < view->node_count; i++) {
        if (view->nodes[i].up && strcmp(view->nodes[i].via, view->nodes[i].address) == 0) {
            return true;
        }
    }
    return false;
}

/* Finds out quickly whether this machine can reach the addresses from the log. */
static bool probe_addresses(struct cluster_view *view)
{
    uint64_t probe_ms = PROBE_MS + view->greeting_ms;
    size_t lost = 0;
    for (size_t i = 0; i < view->node_count && lost < PROBES_LOST && !is_direct(view); i++) {
        struct cluster_node *node = &view->nodes[i];
        uint64_t fair_ms = ask_ms(view, PROBES_LOST + 1);
        if (node->up) {
            continue;
        }
        ask_address(view, i, probe_ms < fair_ms ? probe_ms : fair_ms);
        if (strcmp(node->failure, HUNG) == 0) {
            node->failure[0] = '\0'; /* the node gets its full time if another address works */
            lost++;
        }
    }
    return is_direct(view);
}

/* Returns true for an endpoint of the user that is no address from the log and has not failed. */
static bool is_other_way(const struct cluster_view *view, size_t endpoint)
{
    const char *address = address_of((struct cluster_route){view->entrance, endpoint});
    for (size_t i = 0; i < view->node_count; i++) {
        if (strcmp(view->nodes[i].address, address) == 0) {
            return false;
        }
    }
    return !view->endpoint_failed[endpoint];
}

static void ask_endpoints(struct cluster_view *view)
{
    for (size_t i = 0; i < view->entrance->endpoint_count && count_missing(view) > 0; i++) {
        struct cluster_route route = {view->entrance, i};
        if (is_other_way(view, i) &&
            ask_status(view, route, ask_ms(view, count_missing(view) + 1)).json == NULL) {
            view->endpoint_failed[i] = !was_closed(route);
        }
    }
}

/* Connects to an endpoint again and again, because a load balancer may then choose other nodes. */
static void redial(struct cluster_view *view, size_t endpoint)
{
    struct cluster_route route = {view->entrance, endpoint};
    for (unsigned in_vain = 0; in_vain < REDIALS && count_missing(view) > 0;) {
        size_t missing = count_missing(view);
        client_connection_close(&view->entrance->endpoints[endpoint].connection);
        if (ask_status(view, route, ask_ms(view, REDIALS)).json == NULL && !was_closed(route)) {
            return;
        }
        view->is_balanced = view->is_balanced || count_missing(view) < missing;
        in_vain = count_missing(view) < missing ? 0 : in_vain + 1;
    }
}

static void forget_answers(struct cluster_view *view)
{
    scope_clear(&view->scope);
    for (size_t i = 0; i < view->node_count; i++) {
        struct cluster_node *node = &view->nodes[i];
        node->up = node->repairs = false;
        node->why[0] = node->via[0] = '\0';
        node->status = answer_borrow(NULL, NULL);
    }
}

static void ask_round(struct cluster_view *view, bool patiently)
{
    forget_answers(view);
    ask_endpoints(view);
    bool entered = count_missing(view) < view->node_count;
    bool is_settled = view->is_forwarded && cluster_view_any_has_quorum(view);
    if (!view->is_gateway && (!entered || (!is_settled && probe_addresses(view)))) {
        for (size_t i = 0; i < view->node_count && count_missing(view) > 0; i++) {
            /* The address of a node that has answered elsewhere may lead to a missing node. */
            if (!view->nodes[i].up || !is_direct(view)) {
                ask_address(view, i, ask_ms(view, view->node_count - i));
            }
        }
    }
    for (size_t i = 0; i < view->entrance->endpoint_count && !is_direct(view); i++) {
        /* A new connection to a gateway does not lead to another node. */
        if (!view->is_gateway && is_other_way(view, i) &&
            (patiently || !cluster_view_any_has_quorum(view))) {
            redial(view, i);
        }
    }
    view->is_forwarded = count_missing(view) < view->node_count && !is_direct(view);
    for (size_t i = 0; i < view->node_count; i++) {
        struct cluster_node *node = &view->nodes[i];
        if (!node->up && node->why[0] == '\0') {
            cluster_node_problem(node, "%s",
                                 node->failure[0] != '\0' ? node->failure
                                 : view->is_gateway       ? "no answer through the gateway"
                                                          : HUNG);
        }
    }
    cluster_view_judge(view);
}

/* Returns true if the leader and a majority of the voters have shown that they run since the view
 * was opened. A node's report of a quorum alone can be more than a second old. */
static bool is_quorum_fresh(const struct cluster_view *view)
{
    size_t fresh = 0;
    bool has_leader = false;
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i], *reporter = node->reporter;
        const char *membership = cluster_view_membership(view, i);
        if (node->up || (reporter != NULL &&
                         answer_u64(cluster_node_peer(reporter, node->node), "last_seen_ms") <
                             reporter->asked_ms - view->began_ms)) {
            fresh += membership != NULL && strcmp(membership, "voter") == 0;
            has_leader = has_leader || strcmp(cluster_view_state(node), "leader") == 0;
        }
    }
    return has_leader && fresh * 2 > view->voters && cluster_view_any_has_quorum(view);
}

/* Returns true if the nodes should be asked again: during an election (most nodes run, and none
 * leads), or if nodes report a quorum that this machine does not see. Their report may be out of
 * date. */
static bool may_change(const struct cluster_view *view)
{
    size_t running = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        running += cluster_view_runs(&view->nodes[i]);
    }
    bool is_election = running * 2 > view->node_count &&
                       (view->leader == SIZE_MAX || view->is_forwarded);
    return !view->quorum_seen && !is_quorum_fresh(view) &&
           (is_election || cluster_view_any_has_quorum(view));
}

void cluster_view_update(struct cluster_view *view, bool patiently)
{
    ASSERT((view->client != NULL || view->is_gateway) && view->entrance != NULL);
    for (size_t i = 0; i < LIMIT_ENDPOINTS && !patiently; i++) {
        view->nodes[i].failure[0] = '\0';
        view->endpoint_failed[i] = false;
    }
    ask_round(view, patiently);
    for (unsigned again = 0; patiently && again < AGAIN_LOOKS && may_change(view) &&
                             client_now_ms() + 2 * AGAIN_MS < view->deadline_ms;
         again++) {
        (void)poll(NULL, 0, AGAIN_MS);
        ask_round(view, true);
    }
}

struct answer cluster_view_ask_leader(struct cluster_view *view, struct scope *scope,
                                      const char *method)
{
    size_t place = cluster_view_informant(view);
    return place == SIZE_MAX ? answer_borrow(scope, NULL)
                             : ask(scope, view->nodes[place].route, method, ask_ms(view, 1));
}

struct answer cluster_view_ask_node(const struct cluster_node *node, struct scope *scope,
                                    const char *method, uint64_t timeout_ms)
{
    ASSERT(node->up);
    return ask_with(scope, node->route, method, slice_of_text("\x81\xa5stale\xc3"), timeout_ms);
}

struct answer cluster_view_ask_node_with(const struct cluster_node *node, struct scope *scope,
                                         const char *method, struct slice params,
                                         uint64_t timeout_ms)
{
    ASSERT(node->up);
    return ask_with(scope, node->route, method, params, timeout_ms);
}

enum conclave_code cluster_view_open(struct cluster_view *view, struct conclave_client *client,
                                     const struct conclave_options *options)
{
    /* The client may have learnt more endpoints than `options` has (further_endpoints.h). */
    const char *endpoints[LIMIT_ENDPOINTS] = {NULL};
    for (size_t i = 0; i < client->endpoint_count; i++) {
        endpoints[i] = client->endpoints[i].address.text;
    }
    cluster_view_look_up(view, client, endpoints, client->endpoint_count);
    if (!view->named) {
        cluster_view_judge(view);
        return CONCLAVE_OK;
    }
    struct conclave_options of_nodes = *options;
    cluster_view_endpoints(view, endpoints);
    of_nodes.endpoints = endpoints;
    of_nodes.endpoint_count = view->node_count;
    of_nodes.failure = NULL;
    TRY(conclave_open(&of_nodes, &view->client));
    cluster_view_update(view, false);
    return CONCLAVE_OK;
}
