/* Derives the cluster's health from the nodes' answers, which cluster_ask.c collects. */
#include "client/view/cluster_view.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/duration.h"
#include "client/view/cluster_node.h"

#define FORGER     "sent forged commands"
#define OTHERS_SAY ", as other nodes say"

/* Nodes send each other a keepalive every second. A peer that is silent for longer than this does
 * not count as running, although its connection is still open. */
#define SILENT_MS 2500u

#define LOG_AHEAD_MS 60000u /* log time that is ahead of the clocks by less is not reported */

void cluster_node_problem(struct cluster_node *node, const char *format, ...)
{
    char why[sizeof node->why];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(why, sizeof why, format, arguments);
    va_end(arguments);
    memcpy(node->why, why, strlen(why) + 1);
}

/* Returns true if a majority has recently answered the node's test read. There is a quorum then,
 * even if this machine reaches only a few nodes. */
static bool has_quorum(const struct cluster_node *node)
{
    const char *health = answer_text(node->status, "health");
    return node->up && answer_text(node->status, "refusal")[0] == '\0' && health[0] != '\0' &&
           strcmp(health, "not ready") != 0;
}

size_t cluster_view_informant(const struct cluster_view *view)
{
    size_t place = view->leader;
    for (size_t i = 0; view->is_forwarded && i < view->node_count && place == SIZE_MAX; i++) {
        place = has_quorum(&view->nodes[i]) ? i : place;
    }
    return place;
}

struct answer cluster_view_leader_status(const struct cluster_view *view)
{
    size_t place = cluster_view_informant(view);
    return place == SIZE_MAX ? answer_borrow(NULL, NULL) : view->nodes[place].status;
}

bool cluster_view_runs(const struct cluster_node *node)
{
    return node->up || node->reporter != NULL;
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

void cluster_node_accept(struct cluster_node *node)
{
    const char *refusal = answer_text(node->status, "refusal");
    const char *why = answer_text(node->status, "why");
    node->up = true;
    node->why[0] = '\0';
    if (refusal[0] != '\0') {
        cluster_node_problem(node, "takes no part: %s", refusal);
    } else if (!answer_has(node->status, "ready") || begins_with(why, "disk: ") ||
               cluster_view_halt(node).json != NULL || answer_has(node->status, "catch_up")) {
        cluster_node_problem(node, "not ready%s%s", why[0] == '\0' ? "" : ": ", why);
    } else if (is_minor_problem(why)) {
        cluster_node_problem(node, "%s", why);
    }
}

struct answer cluster_node_peer(const struct cluster_node *node, const char *id)
{
    answer_foreach (peer, node->status, "peers") {
        if (answer_is(peer, "node", id)) {
            return peer;
        }
    }
    return answer_borrow(NULL, NULL);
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
                cluster_node_problem(node, "%s", answer_text(peer, "reason"));
            }
        }
    }
}

/* Replaces a node's problem if `reporter` cannot resolve the node's name, which is then the likely
 * cause. Any node may report this, because such a cluster often has no leader. */
static void mark_unresolved(struct cluster_view *view, const struct cluster_node *reporter)
{
    for (size_t i = 0; i < view->node_count; i++) {
        struct cluster_node *node = &view->nodes[i];
        const char *reason = answer_text(cluster_node_peer(reporter, node->node), "reason");
        if (node->why[0] != '\0' && !node->repairs && begins_with(reason, "cannot resolve ")) {
            cluster_node_problem(node, "node %s %s", reporter->node, reason);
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
                cluster_node_problem(node, "%s", reason);
                continue;
            }
            /* Keep the node's known problem, unless the leader sees the node connect from another
             * address. The leader's reason is better then, because a node that has moved knows only
             * that it has no leader, and does not answer at its old address. */
            bool says_why = node->why[0] != '\0' && strstr(reason, "calls from") == NULL;
            if (says_why || connected) {
                continue;
            }
            if (answer_is(node->status, "state", "leader") &&
                strstr(reason, "knows of no node") != NULL) {
                cluster_node_problem(node,
                                     "it leads alone, with a disk from before the others joined: "
                                     "stop it, move its data directory away, and on its host run "
                                     "`conclave host join --endpoint %s`",
                                     view->nodes[view->leader].address);
                continue;
            }
            cluster_node_problem(node, "the leader cannot reach it (%s%s%s)",
                                 error[0] == '\0' ? "not connected" : error,
                                 reason[0] == '\0' ? "" : ": ", reason);
        }
    }
}

/* Returns the informant's information about another node. It is missing if there is no informant,
 * or if the informant does not know the node. */
static struct answer leaders_peer(const struct cluster_view *view, size_t place)
{
    size_t informant = cluster_view_informant(view);
    return informant == SIZE_MAX
               ? answer_borrow(NULL, NULL)
               : cluster_node_peer(&view->nodes[informant], view->nodes[place].node);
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
            cluster_node_problem(node, FORGER " (%" PRIu64 ", says node %s)%s%.200s", count,
                                 reporter->node, node->why[0] == '\0' ? "" : "; ", node->why);
        }
    }
}

/* Reports wrong clocks for nodes without a worse problem. */
static void check_clocks(struct cluster_view *view)
{
    for (size_t i = 0; i < view->node_count; i++) {
        struct cluster_node *node = &view->nodes[i];
        int64_t offset_ms;
        if (cluster_view_runs(node) && node->why[0] == '\0' &&
            cluster_view_clock(view, i, &offset_ms) &&
            duration_size(offset_ms) > LIMIT_CLOCK_OFFSET_MS) {
            char words[DURATION_CLOCK_BYTES];
            duration_clock_words(offset_ms, words);
            cluster_node_problem(node, "its clock is %s", words);
        }
    }
}

const char *cluster_view_membership(const struct cluster_view *view, size_t place)
{
    size_t informant = cluster_view_informant(view);
    if (informant == SIZE_MAX) {
        return NULL;
    }
    if (place == informant) {
        return answer_text(view->nodes[place].status, "seat");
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

/* Counts the voters. Without a leader the voters are unknown, and every node counts as one. Returns
 * the number of running voters, without those that this machine could not ask. */
static size_t count_voters(struct cluster_view *view)
{
    size_t reported = 0;
    size_t place = 0;
    struct answer leaving;
    view->voters = 0;
    view->voters_up = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        const char *membership = cluster_view_membership(view, i);
        bool votes = membership == NULL || strcmp(membership, "voter") == 0;
        view->voters += votes;
        view->voters_up += votes && cluster_view_runs(&view->nodes[i]);
        reported += votes && view->nodes[i].reporter != NULL;
    }
    while ((leaving = cluster_view_leaving(view, &place)).json != NULL) {
        view->voters++;
        view->voters_up += answer_has(leaving, "connected");
    }
    return view->voters_up - reported;
}

bool cluster_view_any_has_quorum(const struct cluster_view *view)
{
    for (size_t i = 0; i < view->node_count; i++) {
        if (has_quorum(&view->nodes[i])) {
            return true;
        }
    }
    return false;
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
    for (size_t i = 0; i < view->node_count && !view->is_forwarded; i++) {
        struct cluster_node *node = &view->nodes[i];
        const char *membership = cluster_view_membership(view, i);
        if (node->up || node->repairs || !is_reached(view, node->node)) {
            continue;
        }
        view->voters_up += membership == NULL || strcmp(membership, "voter") == 0;
        if (strstr(node->why, OTHERS_SAY) == NULL) {
            cluster_node_problem(node, "%s; it %s" OTHERS_SAY, node->why,
                                 strcmp(node->node, view->told_leader) == 0 ? "leads" : "is up");
        }
    }
}

/* Judges a node that this machine cannot ask by the report of another node. */
static void take_report(struct cluster_node *node, const struct cluster_node *reporter)
{
    struct answer peer = cluster_node_peer(reporter, node->node);
    const char *error = answer_text(peer, "error");
    const char *reason = answer_text(peer, "reason");
    uint64_t silent_ms = answer_u64(peer, "last_seen_ms");
    if (!answer_has(peer, "connected") || silent_ms > SILENT_MS) {
        cluster_node_problem(node, "node %s cannot reach it (%s%s%s)", reporter->node,
                             answer_has(peer, "connected") ? "timed out"
                             : error[0] == '\0'            ? "not connected"
                                                           : error,
                             reason[0] == '\0' ? "" : ": ", reason);
        return;
    }
    node->reporter = reporter;
    if (answer_u64(peer, "lag") > LIMIT_UNCOMMITTED_ENTRIES) {
        cluster_node_problem(node, "catching up, says node %s", reporter->node);
    } else {
        cluster_node_problem(node, "%s", reason);
    }
}

/* Behind a forwarder, a failure to connect says nothing about a node. So the problems of the nodes
 * that did not answer are replaced by the reports of the informant, or else of any node. */
static void take_reports(struct cluster_view *view)
{
    size_t reporter = cluster_view_informant(view);
    for (size_t i = 0; i < view->node_count && reporter == SIZE_MAX; i++) {
        reporter = view->nodes[i].up ? i : reporter;
    }
    for (size_t i = 0; i < view->node_count && reporter != SIZE_MAX; i++) {
        if (!view->nodes[i].up && !view->nodes[i].repairs) {
            take_report(&view->nodes[i], &view->nodes[reporter]);
        }
    }
}

static void find_leader(struct cluster_view *view)
{
    uint64_t term = 0;
    view->leader = SIZE_MAX;
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        /* An early snapshot of the first node elects itself, so its term says nothing. */
        bool is_alone = json_is_array(answer_at(node->status, "peers").json) &&
                        answer_count(node->status, "peers") == 0;
        uint64_t own_term = is_alone ? 0 : answer_u64(node->status, "term");
        if (node->up && answer_is(node->status, "state", "leader") && own_term >= term) {
            term = own_term;
            view->leader = i;
        }
    }
}

void cluster_view_judge(struct cluster_view *view)
{
    size_t healthy = 0;
    size_t serving = 0;
    view->up = 0;
    find_leader(view);
    for (size_t i = 0; i < view->node_count; i++) {
        view->nodes[i].reporter = NULL;
        mark_lost_logs(view, answer_at(view->nodes[i].status, "peers"));
    }
    if (view->is_forwarded) {
        take_reports(view);
    }
    if (view->leader != SIZE_MAX) {
        add_leader_reasons(view);
    }
    for (size_t i = 0; i < view->node_count; i++) {
        mark_unresolved(view, &view->nodes[i]);
    }
    check_clocks(view);
    for (size_t i = 0; i < view->node_count; i++) {
        mark_forgers(view, &view->nodes[i]);
    }
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        bool runs = cluster_view_runs(node);
        view->up += runs;
        healthy += runs && node->why[0] == '\0';
        serving += runs && (node->why[0] == '\0' || is_minor_problem(node->why));
    }
    size_t voters_seen = count_voters(view);
    view->quorum_seen = view->leader != SIZE_MAX && voters_seen * 2 > view->voters;
    view->told_leader[0] = '\0';
    bool told = !view->quorum_seen && cluster_view_any_has_quorum(view);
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

void cluster_view_close(struct cluster_view *view)
{
    scope_clear(&view->scope);
    conclave_close(view->client);
    *view = (struct cluster_view){.leader = SIZE_MAX};
}

bool cluster_view_no_quorum(const struct cluster_view *view)
{
    return strcmp(view->health, "no quorum") == 0;
}

size_t cluster_view_may_fail(const struct cluster_view *view)
{
    size_t needed = view->voters / 2 + 1;
    return view->voters_up > needed ? view->voters_up - needed : 0;
}

const char *cluster_view_state(const struct cluster_node *node)
{
    if (node->reporter != NULL) {
        return !has_quorum(node->reporter)                               ? "unknown"
               : answer_is(node->reporter->status, "leader", node->node) ? "leader"
                                                                         : "follower";
    }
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

static uint64_t status_ahead(struct answer status)
{
    uint64_t log_ms = answer_u64(status, "time"), clock_ms = answer_u64(status, "clock");
    bool ahead = answer_has(status, "clock_offset_ms") && log_ms > clock_ms + LOG_AHEAD_MS;
    return ahead ? log_ms - clock_ms : 0;
}

uint64_t cluster_view_log_ahead(const struct cluster_view *view)
{
    return status_ahead(cluster_view_leader_status(view));
}

uint64_t cluster_view_node_ahead(struct answer status)
{
    uint64_t ahead_ms = status_ahead(status);
    int64_t own_lead_ms = answer_i64(status, "clock_offset_ms");
    bool own_is_behind = own_lead_ms <= 0 || (uint64_t)own_lead_ms + LOG_AHEAD_MS < ahead_ms;
    return own_is_behind ? ahead_ms : 0;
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
