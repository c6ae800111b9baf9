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
/* How many times, and after what pause, the nodes are asked again during an election or while their
 * reports may be outdated. */
#define AGAIN_LOOKS 8u
#define AGAIN_MS    250
#define HUNG        "timed out"
#define FORGER      "sent forged commands"
#define OTHERS_SAY  ", as other nodes say"

#define LOG_AHEAD_MS 60000u /* log time that is ahead of the clocks by less is not reported */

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

/* Sends one request to one endpoint. The answer is missing after a failure. */
static struct answer ask(struct scope *scope, struct conclave_client *client, size_t endpoint,
                         const char *method, uint64_t ms)
{
    struct conclave_bytes result;
    json_t *json = NULL;
    if (conclave_ask(client, endpoint, method, NULL, 0, ms, &result) == CONCLAVE_OK) {
        json = convert_packed_to_json(slice_of(result.data, result.size));
    }
    json = json == NULL ? NULL : scope_json(scope, json);
    return answer_borrow(scope, json_is_object(json) ? json : NULL);
}

static void set_problem(struct cluster_node *node, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Replaces the node's problem. The arguments may include the present one. */
static void set_problem(struct cluster_node *node, const char *format, ...)
{
    char why[sizeof node->why];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(why, sizeof why, format, arguments);
    va_end(arguments);
    memcpy(node->why, why, strlen(why) + 1);
}

struct answer cluster_view_leader_status(const struct cluster_view *view)
{
    return view->leader == SIZE_MAX ? answer_borrow(NULL, NULL) : view->nodes[view->leader].status;
}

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
                set_problem(node, "%s", asked[i].why);
            }
        }
    }
}

void cluster_view_look_up(struct cluster_view *view, struct conclave_client *client,
                          const char *const *endpoints, size_t endpoint_count)
{
    struct cluster_node asked[LIMIT_ENDPOINTS];
    size_t asked_count = 0;
    struct scope scope = {.parent = NULL};
    /* Ask the next endpoint if a node knows no leader, because that node may have been removed from
     * the cluster. */
    bool leads = false;
    for (size_t i = 0; i < endpoint_count && !leads; i++) {
        struct cluster_node unnamed = {0};
        struct cluster_node *node = view->named ? &unnamed : &view->nodes[view->node_count++];
        snprintf(node->node, sizeof node->node, "?");
        snprintf(node->address, sizeof node->address, "%s", endpoints[i]);
        /* the + 1 reserves a share of the time for the later status requests */
        struct answer hello = ask(&scope, client, i, "hello", ask_ms(view, endpoint_count - i + 1));
        if (hello.json == NULL) {
            set_problem(node, "%s", short_reason(conclave_last_failure(client)));
            continue;
        }
        /* the node has just joined, and its log is empty */
        if (answer_count(hello, "nodes") == 0) {
            set_problem(node, "the node does not know the cluster's nodes yet");
            continue;
        }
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

static bool begins_with(const char *text, const char *begin)
{
    return strncmp(text, begin, strlen(begin)) == 0;
}

/* Returns true for a problem with the transparency log or the certificates. A node reports these
 * problems although it is ready. */
static bool is_minor_problem(const char *why)
{
    return begins_with(why, "record: ") || begins_with(why, "tls: ");
}

struct answer cluster_view_halt(const struct cluster_node *node)
{
    struct answer halt = answer_at(node->status, "halted");
    return node->up && json_is_object(halt.json) ? halt : answer_borrow(NULL, NULL);
}

struct answer cluster_view_halted(const struct cluster_view *view)
{
    struct answer halt = {.json = NULL};
    size_t count = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        if (cluster_view_halt(node).json != NULL && answer_is(node->status, "seat", "voter")) {
            halt = halt.json == NULL || i == view->leader ? cluster_view_halt(node) : halt;
            count++;
        }
    }
    return count * 2 > view->voters ? halt : answer_borrow(NULL, NULL);
}

static void check_status(const struct cluster_view *view, struct cluster_node *node)
{
    if (!answer_is(node->status, "cluster", view->cluster)) {
        set_problem(node, "wrong cluster");
    } else if (!answer_is(node->status, "node", node->node)) {
        set_problem(node, "another node (%s) answers at this address",
                    answer_text(node->status, "node"));
    } else {
        const char *refusal = answer_text(node->status, "refusal");
        node->up = true;
        if (refusal[0] != '\0') {
            set_problem(node, "takes no part: %s", refusal);
        } else if (!answer_has(node->status, "ready") ||
                   begins_with(answer_text(node->status, "why"), "disk: ") ||
                   cluster_view_halt(node).json != NULL || answer_has(node->status, "catch_up")) {
            const char *why = answer_text(node->status, "why");
            set_problem(node, "not ready%s%s", why[0] == '\0' ? "" : ": ", why);
        } else if (is_minor_problem(answer_text(node->status, "why"))) {
            set_problem(node, "%s", answer_text(node->status, "why"));
        }
    }
}

/* Stores the cluster's time if the node has compared its clock with those of a majority. */
static void update_time(struct cluster_view *view, struct answer status, uint64_t round_trip_ms)
{
    uint64_t time_ms = answer_u64(status, "clock");
    if (time_ms != 0 && answer_has(status, "clock_offset_ms")) {
        client_time_update(&view->time, &clock_system, time_ms, round_trip_ms);
    }
}

static void ask_node(struct cluster_view *view, size_t i)
{
    struct cluster_node *node = &view->nodes[i];
    scope_clear(&node->scope);
    node->up = false;
    node->repairs = false;
    node->why[0] = '\0';
    uint64_t asked_ms = client_now_ms();
    node->status = ask(&node->scope, view->client, i, "status", ask_ms(view, view->node_count - i));
    if (node->status.json == NULL) {
        const struct conclave_failure *failure = conclave_last_failure(view->client);
        set_problem(node, "%s",
                    failure->code == CONCLAVE_OK ? "its answer is not valid"
                                                 : short_reason(failure));
    } else {
        check_status(view, node);
        update_time(view, node->status, client_now_ms() - asked_ms);
    }
}

/* Marks nodes whose log is lost. They answer no clients, but report the loss to the other nodes. */
static void mark_lost_logs(struct cluster_view *view, struct answer peers)
{
    answer_foreach (peer, peers, "") {
        for (size_t j = 0; j < view->node_count; j++) {
            struct cluster_node *node = &view->nodes[j];
            if (!node->up && answer_is(peer, "node", node->node) &&
                answer_is(peer, "error", "log_lost")) {
                node->repairs = true;
                set_problem(node, "%s", answer_text(peer, "reason"));
            }
        }
    }
}

/* Adds the problems that the leader reports about the other nodes. */
static void add_leader_reasons(struct cluster_view *view)
{
    answer_foreach (peer, view->nodes[view->leader].status, "peers") {
        for (size_t j = 0; j < view->node_count; j++) {
            struct cluster_node *node = &view->nodes[j];
            const char *error = answer_text(peer, "error");
            const char *reason = answer_text(peer, "reason");
            bool connected = answer_has(peer, "connected");
            if (!answer_is(peer, "node", node->node)) {
                continue;
            }
            if (connected && reason[0] != '\0') { /* a wrong address also affects clients */
                set_problem(node, "%s", reason);
                continue;
            }
            /* Keep the node's known problem, unless the leader sees the node connect from another
             * address. The leader's reason is better then, because a node that has moved knows only
             * that it has no leader, and does not answer at its old address. */
            bool says_why = node->why[0] != '\0' && strstr(reason, "calls from") == NULL;
            if (says_why || connected) {
                continue;
            }
            set_problem(node, "the leader cannot reach it (%s%s%s)",
                        error[0] == '\0' ? "not connected" : error, reason[0] == '\0' ? "" : ": ",
                        reason);
        }
    }
}

/* Returns the leader's information about another node. It is missing if there is no leader, or if
 * the leader does not know the node. */
static struct answer leaders_peer(const struct cluster_view *view, size_t place)
{
    answer_foreach (peer, cluster_view_leader_status(view), "peers") {
        if (answer_is(peer, "node", view->nodes[place].node)) {
            return peer;
        }
    }
    return answer_borrow(NULL, NULL);
}

bool cluster_view_clock(const struct cluster_view *view, size_t place, int64_t *offset_ms)
{
    struct answer known = view->nodes[place].status;
    if (!view->nodes[place].up || !answer_has(known, "clock_offset_ms")) {
        known = leaders_peer(view, place);
    }
    *offset_ms = answer_i64(known, "clock_offset_ms");
    return answer_has(known, "clock_offset_ms");
}

/* Marks the nodes that have sent forged commands to `reporter`. A marked node's previous problem is
 * appended to the new message. */
static void mark_forgers(struct cluster_view *view, const struct cluster_node *reporter)
{
    answer_foreach (peer, reporter->status, "peers") {
        uint64_t count = answer_u64(peer, "forgeries");
        for (size_t j = 0; count > 0 && j < view->node_count; j++) {
            struct cluster_node *node = &view->nodes[j];
            if (!answer_is(peer, "node", node->node) || begins_with(node->why, FORGER)) {
                continue;
            }
            set_problem(node, FORGER " (%" PRIu64 ", says node %s)%s%.200s", count, reporter->node,
                        node->why[0] == '\0' ? "" : "; ", node->why);
        }
    }
}

/* Reports wrong clocks for nodes without a worse problem. */
static void check_clocks(struct cluster_view *view)
{
    for (size_t i = 0; i < view->node_count; i++) {
        struct cluster_node *node = &view->nodes[i];
        int64_t offset_ms;
        if (node->up && node->why[0] == '\0' && cluster_view_clock(view, i, &offset_ms) &&
            duration_size(offset_ms) > LIMIT_CLOCK_OFFSET_MS) {
            char words[DURATION_CLOCK_BYTES];
            duration_clock_words(offset_ms, words);
            set_problem(node, "its clock is %s", words);
        }
    }
}

const char *cluster_view_membership(const struct cluster_view *view, size_t place)
{
    if (view->leader == SIZE_MAX) {
        return NULL;
    }
    struct answer status = view->nodes[view->leader].status;
    if (place == view->leader) {
        return answer_text(status, "seat");
    }
    struct answer peer = leaders_peer(view, place);
    return peer.json == NULL ? "none" : answer_text(peer, "seat");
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

struct answer cluster_view_leaving(const struct cluster_view *view, size_t *place)
{
    struct answer peers = answer_at(cluster_view_leader_status(view), "peers");
    while (view->named && *place < answer_count(peers, "")) {
        struct answer peer = answer_item(peers, (*place)++);
        if (answer_is(peer, "seat", "voter") && !is_named(view, answer_text(peer, "node"))) {
            return peer;
        }
    }
    return answer_borrow(NULL, NULL);
}

/* Counts the voters. Without a leader the voters are unknown, and every node counts as one. */
static void count_voters(struct cluster_view *view)
{
    size_t place = 0;
    struct answer leaving;
    view->voters = 0;
    view->voters_up = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        const char *membership = cluster_view_membership(view, i);
        bool votes = membership == NULL || strcmp(membership, "voter") == 0;
        view->voters += votes;
        view->voters_up += votes && view->nodes[i].up;
    }
    while ((leaving = cluster_view_leaving(view, &place)).json != NULL) {
        view->voters++;
        view->voters_up += answer_has(leaving, "connected");
    }
}

/* Returns true if a majority has recently answered the node's test read. There is a quorum then,
 * even if this machine reaches only a few nodes. */
static bool has_quorum(const struct cluster_node *node)
{
    const char *health = answer_text(node->status, "health");
    return node->up && answer_text(node->status, "refusal")[0] == '\0' && health[0] != '\0' &&
           strcmp(health, "not ready") != 0;
}

static bool any_has_quorum(const struct cluster_view *view)
{
    for (size_t i = 0; i < view->node_count; i++) {
        if (has_quorum(&view->nodes[i])) {
            return true;
        }
    }
    return false;
}

/* Returns true if the nodes should be asked again: during an election (most nodes answer, and none
 * leads), or if nodes report a quorum that this machine does not see. Their report may be out of
 * date. */
static bool may_change(const struct cluster_view *view)
{
    size_t up = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        up += view->nodes[i].up;
    }
    return !view->quorum_seen &&
           ((view->leader == SIZE_MAX && up * 2 > view->node_count) || any_has_quorum(view));
}

/* Returns true if any node that has a quorum is connected with the node `id`. */
static bool is_reached(const struct cluster_view *view, const char *id)
{
    for (size_t i = 0; i < view->node_count; i++) {
        struct answer peers = answer_at(view->nodes[i].status, "peers");
        for (size_t j = 0; has_quorum(&view->nodes[i]) && j < answer_count(peers, ""); j++) {
            struct answer peer = answer_item(peers, j);
            if (answer_is(peer, "node", id) && answer_has(peer, "connected")) {
                return true;
            }
        }
    }
    return false;
}

/* If this machine reaches no quorum but some nodes have one, adds their reports about the
 * unreachable nodes. */
static void add_peer_reports(struct cluster_view *view)
{
    for (size_t i = 0; i < view->node_count && view->leader == SIZE_MAX; i++) {
        if (has_quorum(&view->nodes[i])) {
            snprintf(view->told_leader, sizeof view->told_leader, "%s",
                     answer_text(view->nodes[i].status, "leader"));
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
            set_problem(node, "%s; it %s" OTHERS_SAY, node->why,
                        strcmp(node->node, view->told_leader) == 0 ? "leads" : "is up");
        }
    }
}

void cluster_view_judge(struct cluster_view *view)
{
    uint64_t term = 0;
    size_t healthy = 0;
    size_t serving = 0;
    view->leader = SIZE_MAX;
    view->up = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        view->up += node->up;
        if (node->up && answer_is(node->status, "state", "leader") &&
            answer_u64(node->status, "term") >= term) {
            term = answer_u64(node->status, "term");
            view->leader = i;
        }
    }
    for (size_t i = 0; i < view->node_count; i++) {
        mark_lost_logs(view, answer_at(view->nodes[i].status, "peers"));
    }
    if (view->leader != SIZE_MAX) {
        add_leader_reasons(view);
    }
    check_clocks(view);
    for (size_t i = 0; i < view->node_count; i++) {
        mark_forgers(view, &view->nodes[i]);
    }
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        healthy += node->up && node->why[0] == '\0';
        serving += node->up && (node->why[0] == '\0' || is_minor_problem(node->why));
    }
    count_voters(view);
    view->quorum_seen = view->leader != SIZE_MAX && view->voters_up * 2 > view->voters;
    view->told_leader[0] = '\0';
    bool told = !view->quorum_seen && any_has_quorum(view);
    if (told) {
        add_peer_reports(view);
    }
    if (!view->named || (!view->quorum_seen && !told)) {
        view->health = "no quorum";
        return;
    }
    view->health = cluster_view_halted(view).json != NULL ? "halted"
                   : healthy == view->node_count          ? "healthy"
                                                          : "degraded";
    if (healthy != view->node_count) {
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

struct answer cluster_view_ask_leader(struct cluster_view *view, struct scope *scope,
                                      const char *method)
{
    return view->leader == SIZE_MAX
               ? answer_borrow(scope, NULL)
               : ask(scope, view->client, view->leader, method, ask_ms(view, 1));
}

void cluster_view_close(struct cluster_view *view)
{
    for (size_t i = 0; i < view->node_count; i++) {
        scope_clear(&view->nodes[i].scope);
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
    return node->up ? answer_text(node->status, "state") : node->repairs ? "repairs" : "down";
}

bool cluster_view_lag(const struct cluster_view *view, size_t place, uint64_t *lag)
{
    *lag = 0;
    if (view->leader == SIZE_MAX || place == view->leader) {
        return view->leader != SIZE_MAX;
    }
    struct answer peer = leaders_peer(view, place);
    *lag = answer_u64(peer, "lag");
    return answer_has(peer, "lag");
}

uint64_t cluster_view_log_ahead(const struct cluster_view *view)
{
    struct answer status = cluster_view_leader_status(view);
    uint64_t log_ms = answer_u64(status, "time"), clock_ms = answer_u64(status, "clock");
    bool ahead = answer_has(status, "clock_offset_ms") && log_ms > clock_ms + LOG_AHEAD_MS;
    return ahead ? log_ms - clock_ms : 0;
}

bool cluster_view_certificate(const struct cluster_view *view, uint64_t *left_ms, const char **node)
{
    uint64_t ends_ms = UINT64_MAX, now_ms = client_time_now(&view->time, &clock_system);
    *node = "";
    for (size_t i = 0; i < view->node_count; i++) {
        struct answer tls = answer_at(view->nodes[i].status, "tls");
        if (!json_is_object(tls.json)) {
            continue;
        }
        uint64_t own_ms = answer_u64(tls, "certificate_ends"), ca_ms = answer_u64(tls, "ca_ends");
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
