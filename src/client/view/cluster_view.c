/* See cluster_view.h. */
#include "client/view/cluster_view.h"

#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/duration.h"
#include "client/library/connection.h"
#include "common/json/convert.h"

#define ASK_MOST_MS 1000u
/* how often the nodes are asked again during an election, or while their reports may be old */
#define AGAIN_LOOKS 8u
#define AGAIN_MS    250
#define HUNG        "timed out"
#define FORGER      "sent forged commands"
#define OTHERS_SAY  ", as other nodes say"

#define LOG_AHEAD_MS 60000u /* a smaller difference is normal */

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
    return fair_ms == 0 ? 1 : fair_ms < ASK_MOST_MS ? fair_ms : ASK_MOST_MS;
}

/* Sends one request to one endpoint. Returns NULL on failure. */
static json_t *ask(struct conclave_client *client, size_t endpoint, const char *method, uint64_t ms)
{
    struct conclave_bytes result;
    if (conclave_ask(client, endpoint, method, NULL, 0, ms, &result) != CONCLAVE_OK) {
        return NULL;
    }
    json_t *answer = convert_packed_to_json(slice_of(result.data, result.size));
    if (!json_is_object(answer)) {
        json_decref(answer);
        return NULL;
    }
    return answer;
}

static void name_nodes(struct cluster_view *view, const json_t *hello)
{
    const json_t *nodes = json_object_get(hello, "nodes");
    snprintf(view->cluster, sizeof view->cluster, "%s", convert_text(hello, "cluster"));
    snprintf(view->name, sizeof view->name, "%s", convert_text(hello, "name"));
    view->node_count = 0;
    for (size_t i = 0; i < json_array_size(nodes) && i < LIMIT_ENDPOINTS; i++) {
        struct cluster_node *node = &view->nodes[view->node_count++];
        const json_t *item = json_array_get(nodes, i);
        *node = (struct cluster_node){0};
        snprintf(node->node, sizeof node->node, "%s", convert_item_text(item, 0));
        snprintf(node->address, sizeof node->address, "%s", convert_item_text(item, 2));
    }
    view->named = view->node_count > 0;
}

/* Marks a node whose endpoint did not answer in time, so that it is not asked again. */
static void take_hung(struct cluster_view *view, const struct cluster_node *asked, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        for (size_t j = 0; j < view->node_count; j++) {
            struct cluster_node *node = &view->nodes[j];
            if (strcmp(node->address, asked[i].address) == 0 && strcmp(asked[i].why, HUNG) == 0) {
                snprintf(node->why, sizeof node->why, "%s", asked[i].why);
            }
        }
    }
}

void cluster_view_look_up(struct cluster_view *view, struct conclave_client *client,
                          const char *const *endpoints, size_t endpoint_count)
{
    struct cluster_node asked[LIMIT_ENDPOINTS];
    size_t asked_count = 0;
    /* Ask the next endpoint if a node knows no leader, because that node may have been removed from
     * the cluster. */
    bool leads = false;
    for (size_t i = 0; i < endpoint_count && !leads; i++) {
        struct cluster_node unnamed = {0};
        struct cluster_node *node = view->named ? &unnamed : &view->nodes[view->node_count++];
        snprintf(node->node, sizeof node->node, "?");
        snprintf(node->address, sizeof node->address, "%s", endpoints[i]);
        /* keep the last share of the time for the status of each node */
        json_t *hello = ask(client, i, "hello", ask_ms(view, endpoint_count - i + 1));
        if (hello == NULL) {
            snprintf(node->why, sizeof node->why, "%s",
                     short_reason(conclave_last_failure(client)));
            continue;
        }
        /* the node has just joined, and its log is empty */
        if (json_array_size(json_object_get(hello, "nodes")) == 0) {
            snprintf(node->why, sizeof node->why, "the node does not know the cluster's nodes yet");
            json_decref(hello);
            continue;
        }
        leads = convert_u64(hello, "leader") != 0;
        if (!view->named) {
            memcpy(asked, view->nodes, i * sizeof asked[0]);
            asked_count = i;
        }
        if (!view->named || leads) {
            name_nodes(view, hello);
            take_hung(view, asked, asked_count);
        }
        json_decref(hello);
    }
}

static bool begins_with(const char *text, const char *begin)
{
    return strncmp(text, begin, strlen(begin)) == 0;
}

/* Returns true for a problem that only the node itself reports, although it is ready: with the
 * transparency log or with its certificates. */
static bool is_of_itself(const char *why)
{
    return begins_with(why, "record: ") || begins_with(why, "tls: ");
}

const json_t *cluster_view_halt(const struct cluster_node *node)
{
    const json_t *halt = json_object_get(node->status, "halted");
    return node->up && json_is_object(halt) ? halt : NULL;
}

const json_t *cluster_view_halted(const struct cluster_view *view)
{
    const json_t *halt = NULL;
    size_t count = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        if (cluster_view_halt(node) != NULL &&
            strcmp(convert_text(node->status, "seat"), "voter") == 0) {
            halt = halt == NULL || i == view->leader ? cluster_view_halt(node) : halt;
            count++;
        }
    }
    return count * 2 > view->voters ? halt : NULL;
}

static void take_status(const struct cluster_view *view, struct cluster_node *node)
{
    if (strcmp(convert_text(node->status, "cluster"), view->cluster) != 0) {
        snprintf(node->why, sizeof node->why, "wrong cluster");
    } else if (strcmp(convert_text(node->status, "node"), node->node) != 0) {
        snprintf(node->why, sizeof node->why, "another node (%s) answers at this address",
                 convert_text(node->status, "node"));
    } else {
        const char *refusal = convert_text(node->status, "refusal");
        node->up = true;
        if (refusal[0] != '\0') {
            snprintf(node->why, sizeof node->why, "takes no part: %s", refusal);
        } else if (!convert_bool(node->status, "ready") ||
                   begins_with(convert_text(node->status, "why"), "disk: ") ||
                   cluster_view_halt(node) != NULL ||
                   json_is_object(json_object_get(node->status, "catch_up"))) {
            const char *why = convert_text(node->status, "why");
            snprintf(node->why, sizeof node->why, "not ready%s%s", why[0] == '\0' ? "" : ": ", why);
        } else if (is_of_itself(convert_text(node->status, "why"))) {
            snprintf(node->why, sizeof node->why, "%s", convert_text(node->status, "why"));
        }
    }
}

/* Stores the cluster's time if the node has compared its clock with those of a majority. */
static void take_time(struct cluster_view *view, const json_t *status, uint64_t round_trip_ms)
{
    uint64_t time_ms = convert_u64(status, "clock");
    if (time_ms != 0 && !convert_is_null(status, "clock_offset_ms")) {
        client_time_update(&view->time, &clock_system, time_ms, round_trip_ms);
    }
}

static void ask_node(struct cluster_view *view, size_t i)
{
    struct cluster_node *node = &view->nodes[i];
    json_decref(node->status);
    node->up = false;
    node->repairs = false;
    node->why[0] = '\0';
    uint64_t asked_ms = client_now_ms();
    node->status = ask(view->client, i, "status", ask_ms(view, view->node_count - i));
    if (node->status == NULL) {
        const struct conclave_failure *failure = conclave_last_failure(view->client);
        snprintf(node->why, sizeof node->why, "%s",
                 failure->code == CONCLAVE_OK ? "its answer is not valid" : short_reason(failure));
    } else {
        take_status(view, node);
        take_time(view, node->status, client_now_ms() - asked_ms);
    }
}

/* Marks nodes whose log is lost. They answer no clients, but report the loss to the other nodes. */
static void take_repairs(struct cluster_view *view, const json_t *peers)
{
    for (size_t i = 0; i < json_array_size(peers); i++) {
        const json_t *peer = json_array_get(peers, i);
        for (size_t j = 0; j < view->node_count; j++) {
            struct cluster_node *node = &view->nodes[j];
            if (!node->up && strcmp(node->node, convert_text(peer, "node")) == 0 &&
                strcmp(convert_text(peer, "error"), "log_lost") == 0) {
                node->repairs = true;
                snprintf(node->why, sizeof node->why, "%s", convert_text(peer, "reason"));
            }
        }
    }
}

/* Adds what the leader knows about nodes that report nothing themselves. */
static void take_leaders_view(struct cluster_view *view)
{
    const json_t *peers = json_object_get(view->nodes[view->leader].status, "peers");
    for (size_t i = 0; i < json_array_size(peers); i++) {
        const json_t *peer = json_array_get(peers, i);
        for (size_t j = 0; j < view->node_count; j++) {
            struct cluster_node *node = &view->nodes[j];
            const char *error = convert_text(peer, "error");
            const char *reason = convert_text(peer, "reason");
            bool connected = convert_bool(peer, "connected");
            if (strcmp(node->node, convert_text(peer, "node")) != 0) {
                continue;
            }
            if (connected && reason[0] != '\0') { /* its address is wrong for clients, too */
                snprintf(node->why, sizeof node->why, "%s", reason);
                continue;
            }
            /* Prefer the leader's reason. A node that no other node contacts knows only that it has
             * no leader. A node that moved does not answer at its old address. */
            bool says_why = node->why[0] != '\0' && strstr(reason, "calls from") == NULL;
            if (says_why || connected) {
                continue;
            }
            snprintf(node->why, sizeof node->why, "the leader cannot reach it (%s%s%s)",
                     error[0] == '\0' ? "not connected" : error, reason[0] == '\0' ? "" : ": ",
                     reason);
        }
    }
}

/* Returns the leader's information about another node. Returns NULL without a leader, or if the
 * leader does not know the node. */
static const json_t *leaders_peer(const struct cluster_view *view, size_t place)
{
    if (view->leader == SIZE_MAX) {
        return NULL;
    }
    const json_t *peers = json_object_get(view->nodes[view->leader].status, "peers");
    for (size_t i = 0; i < json_array_size(peers); i++) {
        const json_t *peer = json_array_get(peers, i);
        if (strcmp(convert_text(peer, "node"), view->nodes[place].node) == 0) {
            return peer;
        }
    }
    return NULL;
}

bool cluster_view_clock(const struct cluster_view *view, size_t place, int64_t *offset_ms)
{
    const json_t *known = view->nodes[place].up ? view->nodes[place].status : NULL;
    if (convert_is_null(known, "clock_offset_ms")) {
        known = leaders_peer(view, place);
    }
    *offset_ms = convert_i64(known, "clock_offset_ms");
    return !convert_is_null(known, "clock_offset_ms");
}

/* Names the nodes from which the node `reporter` has got forged commands. Their other problems
 * follow. */
static void take_forgeries(struct cluster_view *view, const struct cluster_node *reporter)
{
    const json_t *peers = json_object_get(reporter->status, "peers");
    for (size_t i = 0; i < json_array_size(peers); i++) {
        const json_t *peer = json_array_get(peers, i);
        uint64_t count = convert_u64(peer, "forgeries");
        for (size_t j = 0; count > 0 && j < view->node_count; j++) {
            struct cluster_node *node = &view->nodes[j];
            char other[sizeof node->why];
            if (strcmp(node->node, convert_text(peer, "node")) != 0 ||
                begins_with(node->why, FORGER)) {
                continue;
            }
            memcpy(other, node->why, sizeof other);
            snprintf(node->why, sizeof node->why, FORGER " (%" PRIu64 ", says node %s)%s%.200s",
                     count, reporter->node, other[0] == '\0' ? "" : "; ", other);
        }
    }
}

/* Reports wrong clocks for nodes without a worse problem. */
static void take_clocks(struct cluster_view *view)
{
    for (size_t i = 0; i < view->node_count; i++) {
        struct cluster_node *node = &view->nodes[i];
        int64_t offset_ms;
        if (node->up && node->why[0] == '\0' && cluster_view_clock(view, i, &offset_ms) &&
            duration_size(offset_ms) > LIMIT_CLOCK_OFFSET_MS) {
            char words[DURATION_CLOCK_BYTES];
            duration_clock_words(offset_ms, words);
            snprintf(node->why, sizeof node->why, "its clock is %s", words);
        }
    }
}

const char *cluster_view_membership(const struct cluster_view *view, size_t place)
{
    if (view->leader == SIZE_MAX) {
        return NULL;
    }
    const json_t *status = view->nodes[view->leader].status;
    if (place == view->leader) {
        return convert_text(status, "seat");
    }
    const json_t *peer = leaders_peer(view, place);
    return peer == NULL ? "none" : convert_text(peer, "seat");
}

static bool is_named(const struct cluster_view *view, const char *node)
{
    for (size_t i = 0; i < view->node_count; i++) {
        if (strcmp(view->nodes[i].node, node) == 0) {
            return true;
        }
    }
    return false;
}

const json_t *cluster_view_leaving(const struct cluster_view *view, size_t *place)
{
    if (view->leader == SIZE_MAX || !view->named) {
        return NULL;
    }
    const json_t *peers = json_object_get(view->nodes[view->leader].status, "peers");
    while (*place < json_array_size(peers)) {
        const json_t *peer = json_array_get(peers, (*place)++);
        if (strcmp(convert_text(peer, "seat"), "voter") == 0 &&
            !is_named(view, convert_text(peer, "node"))) {
            return peer;
        }
    }
    return NULL;
}

/* Counts the voters. Without a leader the voters are unknown, and every node counts as one. */
static void count_voters(struct cluster_view *view)
{
    size_t place = 0;
    const json_t *leaving;
    view->voters = 0;
    view->voters_up = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        const char *membership = cluster_view_membership(view, i);
        bool votes = membership == NULL || strcmp(membership, "voter") == 0;
        view->voters += votes;
        view->voters_up += votes && view->nodes[i].up;
    }
    while ((leaving = cluster_view_leaving(view, &place)) != NULL) {
        view->voters++;
        view->voters_up += convert_bool(leaving, "connected");
    }
}

/* Returns true if a majority has recently answered the node's test read. There is a quorum then,
 * even if this machine reaches only a few nodes. */
static bool is_served(const struct cluster_node *node)
{
    const char *health = convert_text(node->status, "health");
    return node->up && convert_text(node->status, "refusal")[0] == '\0' && health[0] != '\0' &&
           strcmp(health, "not ready") != 0;
}

static bool any_served(const struct cluster_view *view)
{
    for (size_t i = 0; i < view->node_count; i++) {
        if (is_served(&view->nodes[i])) {
            return true;
        }
    }
    return false;
}

/* Returns true if the nodes should be asked again: during an election (most nodes answer, and none
 * leads), or if nodes report a quorum that this machine does not see, because the report may be
 * old. */
static bool may_change(const struct cluster_view *view)
{
    size_t up = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        up += view->nodes[i].up;
    }
    return !view->quorum_seen &&
           ((view->leader == SIZE_MAX && up * 2 > view->node_count) || any_served(view));
}

/* Returns true if any node that has a quorum is connected with the node `id`. */
static bool is_reached(const struct cluster_view *view, const char *id)
{
    for (size_t i = 0; i < view->node_count; i++) {
        const json_t *peers = json_object_get(view->nodes[i].status, "peers");
        for (size_t j = 0; is_served(&view->nodes[i]) && j < json_array_size(peers); j++) {
            const json_t *peer = json_array_get(peers, j);
            if (strcmp(convert_text(peer, "node"), id) == 0 && convert_bool(peer, "connected")) {
                return true;
            }
        }
    }
    return false;
}

/* If this machine reaches no quorum but some nodes have one, adds what they report about the
 * unreachable nodes. */
static void take_others_view(struct cluster_view *view)
{
    for (size_t i = 0; i < view->node_count && view->leader == SIZE_MAX; i++) {
        if (is_served(&view->nodes[i])) {
            snprintf(view->told_leader, sizeof view->told_leader, "%s",
                     convert_text(view->nodes[i].status, "leader"));
        }
    }
    for (size_t i = 0; i < view->node_count; i++) {
        struct cluster_node *node = &view->nodes[i];
        const char *membership = cluster_view_membership(view, i);
        if (node->up || node->repairs || !is_reached(view, node->node)) {
            continue;
        }
        view->voters_up += membership == NULL || strcmp(membership, "voter") == 0;
        if (strstr(node->why, OTHERS_SAY) == NULL) {
            size_t size = strlen(node->why);
            snprintf(node->why + size, sizeof node->why - size, "; it %s" OTHERS_SAY,
                     strcmp(node->node, view->told_leader) == 0 ? "leads" : "is up");
        }
    }
}

void cluster_view_judge(struct cluster_view *view)
{
    uint64_t term = 0;
    size_t well = 0;
    size_t serving = 0;
    view->leader = SIZE_MAX;
    view->up = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        view->up += node->up;
        if (node->up && strcmp(convert_text(node->status, "state"), "leader") == 0 &&
            convert_u64(node->status, "term") >= term) {
            term = convert_u64(node->status, "term");
            view->leader = i;
        }
    }
    for (size_t i = 0; i < view->node_count; i++) {
        take_repairs(view, json_object_get(view->nodes[i].status, "peers"));
    }
    if (view->leader != SIZE_MAX) {
        take_leaders_view(view);
    }
    take_clocks(view);
    for (size_t i = 0; i < view->node_count; i++) {
        take_forgeries(view, &view->nodes[i]);
    }
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        well += node->up && node->why[0] == '\0';
        serving += node->up && (node->why[0] == '\0' || is_of_itself(node->why));
    }
    count_voters(view);
    view->quorum_seen = view->leader != SIZE_MAX && view->voters_up * 2 > view->voters;
    view->told_leader[0] = '\0';
    bool told = !view->quorum_seen && any_served(view);
    if (told) {
        take_others_view(view);
    }
    if (!view->named || (!view->quorum_seen && !told)) {
        view->health = "no quorum";
        return;
    }
    view->health = cluster_view_halted(view) != NULL ? "halted"
                   : well == view->node_count        ? "healthy"
                                                     : "degraded";
    if (well != view->node_count) {
        view->up = serving; /* do not count a node that answers but does not work */
    }
}

void cluster_view_update(struct cluster_view *view, bool patiently)
{
    ASSERT(view->client != NULL);
    for (size_t i = 0; i < view->node_count; i++) {
        if (!patiently || view->nodes[i].why[0] == '\0') {
            ask_node(view, i);
        }
    }
    cluster_view_judge(view);
    for (unsigned again = 0; patiently && again < AGAIN_LOOKS && may_change(view) &&
                             client_now_ms() + 2 * AGAIN_MS < view->deadline_ms;
         again++) {
        (void)poll(NULL, 0, AGAIN_MS);
        for (size_t i = 0; i < view->node_count; i++) {
            if (view->nodes[i].up) {
                ask_node(view, i);
            }
        }
        cluster_view_judge(view);
    }
}

json_t *cluster_view_ask_leader(struct cluster_view *view, const char *method)
{
    if (view->leader == SIZE_MAX) {
        return NULL;
    }
    return ask(view->client, view->leader, method, ask_ms(view, 1));
}

void cluster_view_close(struct cluster_view *view)
{
    for (size_t i = 0; i < view->node_count; i++) {
        json_decref(view->nodes[i].status);
    }
    conclave_close(view->client);
    *view = (struct cluster_view){.leader = SIZE_MAX};
}

bool cluster_view_no_quorum(const struct cluster_view *view)
{
    return strcmp(view->health, "no quorum") == 0;
}

const char *cluster_view_state(const struct cluster_node *node)
{
    return node->up ? convert_text(node->status, "state") : node->repairs ? "repairs" : "down";
}

bool cluster_view_lag(const struct cluster_view *view, size_t place, uint64_t *lag)
{
    *lag = 0;
    if (view->leader == SIZE_MAX || place == view->leader) {
        return view->leader != SIZE_MAX;
    }
    const json_t *peer = leaders_peer(view, place);
    *lag = convert_u64(peer, "lag");
    return !convert_is_null(peer, "lag");
}

uint64_t cluster_view_log_ahead(const struct cluster_view *view)
{
    const json_t *status = view->leader == SIZE_MAX ? NULL : view->nodes[view->leader].status;
    uint64_t log_ms = convert_u64(status, "time"), clock_ms = convert_u64(status, "clock");
    bool ahead = !convert_is_null(status, "clock_offset_ms") && log_ms > clock_ms + LOG_AHEAD_MS;
    return ahead ? log_ms - clock_ms : 0;
}

bool cluster_view_certificate(const struct cluster_view *view, uint64_t *left_ms, const char **node)
{
    uint64_t ends_ms = UINT64_MAX, now_ms = client_time_now(&view->time, &clock_system);
    *node = "";
    for (size_t i = 0; i < view->node_count; i++) {
        const json_t *tls = json_object_get(view->nodes[i].status, "tls");
        if (!json_is_object(tls)) {
            continue;
        }
        uint64_t own_ms = convert_u64(tls, "certificate_ends"), ca_ms = convert_u64(tls, "ca_ends");
        if (own_ms < ends_ms) {
            ends_ms = own_ms;
            *node = view->nodes[i].node;
        }
        if (ca_ms < ends_ms) {
            ends_ms = ca_ms;
            *node = "";
        }
    }
    *left_ms = ends_ms > now_ms ? ends_ms - now_ms : 0;
    return ends_ms != UINT64_MAX;
}
