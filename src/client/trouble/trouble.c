/* Derives the troubles from the nodes' statuses, and follows them over time. See trouble.h.
 *
 * Each check finds a trouble, finds none, or cannot know: the backup of a dead host is neither
 * broken nor mended. So a dead host is one trouble, and its earlier troubles do not seem to end. */
#include "client/trouble/trouble.h"

#include <string.h>

#include "client/trouble/report.h"
#include "common/base/state_version.h"

#define PEER_SILENT_MS    2500u  /* nodes send a keepalive every second */
#define TRUSTEE_SILENT_MS 20000u /* an idle trustee asks a node every three seconds */
#define SERVICE_SILENT_MS (4u * TROUBLE_REPORT_EVERY_MS)
/* Certbot renews much earlier, and the nodes' own certificates last for years. */
#define CERTIFICATE_SOON_MS (7ull * 24u * 3600u * 1000u)
/* A disk is filling if less than a tenth of it is free, and less than this. */
#define DISK_LOW_BYTES (10ull << 30)
/* A join token that is valid for longer is kept in reserve, rather than made for a new host. */
#define TOKEN_LASTING_MS (90ull * 24u * 3600u * 1000u)
/* An upgrade of all hosts, and a night for their backups, take less than this. */
constexpr uint64_t BEHIND_MS = 24 * 3600 * 1000;
/* An alarm that nobody has followed for this long says nothing about the time in between. */
#define FOLLOW_GAP_MS 60000u

struct search {
    struct answer health;
    const json_t *alarms; /* may be NULL */
    struct answer found;  /* the troubles */
    json_t *unknown;      /* a set of the keys that cannot be judged now */
    bool is_working;      /* the cluster has a quorum, and is not halted */
};

/* --- Results --- */

static const char *key_of(const struct search *search, const char *part, const char *subject)
{
    return scope_join(search->health.scope, "/", part, subject);
}

static void mark_unknown(struct search *search, const char *key)
{
    (void)json_object_set_new(search->unknown, key, json_true());
}

static bool has_key(struct answer troubles, const char *key)
{
    answer_foreach (trouble, troubles, "") {
        if (answer_is(trouble, "key", key)) {
            return true;
        }
    }
    return false;
}

static void set_text(json_t *object, const char *name, const char *text)
{
    if (text[0] != '\0') {
        (void)json_object_set_new(object, name, json_string(text));
    }
}

/* Adds a trouble, and returns it for further values. Returns NULL if its key is in the list
 * already. `node` is an item of `nodes`, or missing. */
static json_t *add(struct search *search, const char *key, const char *kind, struct answer node)
{
    if (has_key(search->found, key)) {
        return NULL;
    }
    json_t *trouble = json_pack("{s:s, s:s}", "key", key, "kind", kind);
    const char *address = answer_text(node, "address");
    const char *port = strrchr(address, ':');
    size_t host_size = port == NULL ? strlen(address) : (size_t)(port - address);
    set_text(trouble, "node", answer_text(node, "node"));
    set_text(trouble, "host", scope_copy(search->found.scope, slice_of(address, host_size)));
    if (json_array_append_new(search->found.json, trouble) != 0) {
        scope_fail(search->found.scope);
        return NULL;
    }
    return trouble;
}

/* --- Nodes --- */

static struct answer find_item(struct answer list, const char *path, const char *text)
{
    answer_foreach (item, list, "") {
        if (answer_is(item, path, text)) {
            return item;
        }
    }
    return answer_borrow(list.scope, NULL);
}

/* Returns true if the node has not answered, and no other node hears it. A node that only this
 * machine cannot reach is no trouble of the cluster. */
static bool is_down(struct answer health, struct answer node)
{
    answer_foreach (other, health, "nodes") {
        struct answer peer =
            find_item(answer_at(other, "status.peers"), "node", answer_text(node, "node"));
        if (answer_has(peer, "connected") && answer_u64(peer, "last_seen_ms") < PEER_SILENT_MS) {
            return false;
        }
    }
    return node.json != NULL && !answer_has(node, "status");
}

static void check_node(struct search *search, struct answer node)
{
    const char *key = key_of(search, "node", answer_text(node, "node"));
    if (is_down(search->health, node)) {
        (void)add(search, key, "node_down", node);
    } else if (!search->is_working || !answer_has(node, "up")) {
        mark_unknown(search, key); /* without a quorum no node is ready */
    } else if (answer_has(node, "why")) {
        set_text(add(search, key, "node_unwell", node), "detail", answer_text(node, "why"));
    }
}

static void check_disk(struct search *search, struct answer node)
{
    const char *key = key_of(search, "disk", answer_text(node, "node"));
    uint64_t size_bytes = answer_u64(node, "status.disk.size");
    uint64_t free_bytes = answer_u64(node, "status.disk.free");
    uint64_t low_bytes = size_bytes / 10 < DISK_LOW_BYTES ? size_bytes / 10 : DISK_LOW_BYTES;
    if (json_object_get(search->alarms, key) != NULL) {
        low_bytes += low_bytes / 2; /* hysteresis */
    }
    if (size_bytes == 0) {
        mark_unknown(search, key);
    } else if (free_bytes < low_bytes) {
        set_text(add(search, key, "disk", node), "megabytes",
                 scope_number(node.scope, free_bytes / 1000000));
    }
}

static bool is_soon(struct answer node, uint64_t ends_ms)
{
    return ends_ms != 0 && ends_ms < answer_u64(node, "status.clock") + CERTIFICATE_SOON_MS;
}

static void check_tls(struct search *search, struct answer node)
{
    uint64_t own_ms = answer_u64(node, "status.tls.certificate_ends");
    uint64_t ca_ms = answer_u64(node, "status.tls.ca_ends");
    uint64_t ends_ms = own_ms < ca_ms ? own_ms : ca_ms;
    if (is_soon(node, ends_ms)) {
        json_t *trouble = add(search, "tls", "tls", node);
        set_text(trouble, "time", scope_number(node.scope, ends_ms));
        set_text(trouble, "certificate", is_soon(node, ca_ms) ? "ca" : "node");
    }
}

/* --- Services --- */

static const struct service {
    const char *name;
    bool is_program; /* it reports for itself; otherwise a gateway or mailer usually does */
    bool is_shared;  /* all hosts have the same trouble, or it moves between them */
} services[] = {{"gateway", true, false},
                {"mailer", true, false},
                {"backup", false, false},
                {"certificate", false, true},
                {"mail", false, true}};

/* Returns what is wrong by a report that is recent, or "". */
static const char *judge_report(struct answer node, struct answer report)
{
    if (answer_is(report, "state", "failed")) {
        return "failed";
    }
    if (answer_is(report, "service", "backup") && !answer_is(report, "state", "ok")) {
        return answer_u64(report, "time") == 0 ? "missing" : answer_text(report, "state");
    }
    return answer_is(report, "service", "certificate") && is_soon(node, answer_u64(report, "time"))
               ? "expires"
               : "";
}

static void check_service(struct search *search, struct answer node, const struct service *service)
{
    const char *id = answer_text(node, "node");
    const char *key = key_of(search, service->name, service->is_shared ? "" : id);
    struct answer report = find_item(answer_at(node, "status.services"), "service", service->name);
    bool is_silent = answer_u64(report, "age_ms") > SERVICE_SILENT_MS;
    bool is_recent = report.json != NULL && !is_silent && !answer_is(report, "state", "none");
    /* Without a quorum, a service's reports may wait behind its other requests. */
    bool has_stopped =
        is_silent && !service->is_shared && search->is_working &&
        (service->is_program || !has_key(search->found, key_of(search, "gateway", id)));
    const char *fault = has_stopped ? "stopped" : is_recent ? judge_report(node, report) : "";
    bool is_young = answer_u64(node, "status.uptime_ms") < SERVICE_SILENT_MS;
    if (fault[0] != '\0') {
        json_t *trouble = add(search, key, scope_join(node.scope, "_", service->name, fault), node);
        set_text(trouble, "time", answer_text(report, "time"));
        set_text(trouble, "detail", is_recent ? answer_text(report, "detail") : "");
    } else if (!is_recent && (answer_has(node, "status") ? is_young || report.json != NULL
                                                         : !service->is_shared)) {
        mark_unknown(search, key);
    }
}

/* --- Trustees --- */

const char *trouble_trustee_state(struct answer health, const char *id)
{
    const char *key = answer_text(find_item(answer_at(health, "trustees"), "id", id), "key");
    bool is_known = key[0] != '\0';
    answer_foreach (node, health, "nodes") {
        struct answer contacts = answer_at(node, "status.trustees");
        struct answer contact = find_item(contacts, "key", key);
        if (contact.json != NULL && answer_u64(contact, "age_ms") < TRUSTEE_SILENT_MS) {
            return "running";
        }
        /* It may follow a node that was not asked, is of an old release, or has just started. */
        is_known = is_known && (is_down(health, node) ||
                                (contacts.json != NULL &&
                                 answer_u64(node, "status.uptime_ms") >= TRUSTEE_SILENT_MS));
    }
    return is_known ? "silent" : "unknown";
}

bool trouble_trustee_is_former(struct answer trustee)
{
    /* Only a host's trustee has an id that follows from its key (common/auth/node_trustee.h). */
    const char *id = scope_format(trustee.scope, "trustee-%.8s", answer_text(trustee, "key"));
    return !answer_has(trustee, "node") && answer_is(trustee, "id", id);
}

/* Returns whether the trustee is gone with its host, so that nobody can start it. */
static bool is_lost(struct answer health, const char *id)
{
    return trouble_trustee_is_former(find_item(answer_at(health, "trustees"), "id", id)) &&
           strcmp(trouble_trustee_state(health, id), "silent") == 0;
}

static void check_trustee(struct search *search, struct answer trustee)
{
    const char *id = answer_text(trustee, "id");
    const char *key = key_of(search, "trustee", id);
    const char *state = trouble_trustee_state(search->health, id);
    struct answer node =
        find_item(answer_at(search->health, "nodes"), "node", answer_text(trustee, "node"));
    if (is_lost(search->health, id)) {
        if (answer_has(trustee, "named")) {
            set_text(add(search, key, "trustee_gone", node), "trustee", id);
        }
    } else if (strcmp(state, "silent") == 0 && !is_down(search->health, node)) {
        json_t *trouble = add(search, key, node.json != NULL ? "trustee_of_host" : "trustee", node);
        set_text(trouble, "trustee", id);
        set_text(trouble, "operator", answer_text(trustee, "operator"));
    } else if (strcmp(state, "running") != 0) {
        mark_unknown(search, key);
    }
}

/* Finds a trustee with which a former member still reads everything. The trustee of a host is not
 * run by the member who has let that host join. */
static void check_operator(struct search *search, struct answer trustee)
{
    if (answer_has(trustee, "operator_left") && !answer_has(trustee, "node") &&
        !trouble_trustee_is_former(trustee)) {
        const char *id = answer_text(trustee, "id");
        json_t *trouble = add(search, key_of(search, "operator_left", id), "operator_left",
                              answer_borrow(trustee.scope, nullptr));
        set_text(trouble, "trustee", id);
        set_text(trouble, "operator", answer_text(trustee, "operator"));
    }
}

static uint64_t latest_clock_ms(struct answer health)
{
    uint64_t now_ms = 0;
    answer_foreach (node, health, "nodes") {
        uint64_t clock_ms = answer_u64(node, "status.clock");
        now_ms = clock_ms > now_ms ? clock_ms : now_ms;
    }
    return now_ms;
}

/* Finds a hidden poll that has lost too many trustees with their hosts. */
static void check_poll(struct search *search, struct answer poll)
{
    struct answer hidden = answer_at(poll, "hidden");
    bool has_key_shares = !answer_is(hidden, "phase", "preparing");
    bool has_closed = answer_is(hidden, "phase", "opening");
    uint64_t left = 0;
    answer_foreach (trustee, hidden, "trustees") {
        if (has_closed && answer_has(trustee, "answered")) {
            left++;
        } else if (!has_key_shares || answer_has(trustee, "seated")) {
            left += !is_lost(search->health, answer_text(trustee, "id"));
        }
    }
    /* The log does not show whether a restore has brought the key shares back. Only their absence
     * after the close does. */
    bool may_have_shares =
        answer_has(poll, "restored") && has_key_shares &&
        (!has_closed ||
         latest_clock_ms(search->health) < answer_u64(hidden, "closed_at") + TROUBLE_PATIENCE_MS);
    /* If a second round cannot be opened, the first one counts. */
    if (left < answer_u64(hidden, "need") && !may_have_shares && answer_u64(hidden, "round") == 1) {
        const char *id = answer_text(poll, "id");
        set_text(add(search, key_of(search, "poll", id), "poll_lost",
                     answer_borrow(poll.scope, nullptr)),
                 "poll", id);
    }
}

/* --- Join tokens --- */

/* Containers keep a token for the day when a volume is lost. The token ends when its maker leaves
 * office, and nothing else would show that before that day. Only ending the old token ends the
 * trouble, because a new one may never have reached the containers. */
static void check_tokens(struct search *search)
{
    struct answer health = search->health;
    uint64_t now_ms = latest_clock_ms(health);
    answer_foreach (token, health, "tokens") {
        if (answer_is(token, "state", "powerless") && answer_u64(token, "nodes") > 0 &&
            answer_u64(token, "expires") > now_ms + TOKEN_LASTING_MS) {
            const char *id = scope_format(health.scope, "%.12s", answer_text(token, "key"));
            json_t *trouble = add(search, key_of(search, "token", id), "token",
                                  answer_borrow(health.scope, NULL));
            set_text(trouble, "token", id);
        }
    }
}

/* --- The cluster as a whole --- */

/* One node's report raises the alert, because a leader that has set log time ahead may lie. The
 * node's own clock must agree, since its view of the others lags when all clocks jump together. */
static void check_time(struct search *search)
{
    struct builder nodes = builder_begin(search->health.scope);
    uint64_t most_ms = 0;
    answer_foreach (node, search->health, "nodes") {
        uint64_t ahead_ms = cluster_view_node_ahead(answer_at(node, "status"));
        if (ahead_ms > 0) {
            builder_add_item(&nodes, ", ", answer_text(node, "node"));
            most_ms = ahead_ms > most_ms ? ahead_ms : most_ms;
        }
    }
    if (most_ms > 0) {
        json_t *trouble = add(search, "time", "time_ahead", answer_borrow(nodes.scope, NULL));
        set_text(trouble, "nodes", nodes.text);
        set_text(trouble, "ahead_ms", scope_number(nodes.scope, most_ms));
    }
}

static void check_code(struct search *search)
{
    struct answer lacks_code = answer_at(search->health, "lacks_code");
    if (lacks_code.json == NULL) {
        mark_unknown(search, "code");
    } else if (json_is_true(lacks_code.json)) {
        (void)add(search, "code", "no_code", answer_borrow(lacks_code.scope, NULL));
    }
}

/* --- A cluster that stays behind --- */

/* Returns `raise` from the status of the node that has wanted it longest, or a missing answer. All
 * such nodes know the same reasons to wait. */
static struct answer find_raise(struct answer health)
{
    struct answer found = answer_borrow(health.scope, nullptr);
    answer_foreach (node, health, "nodes") {
        struct answer raise = answer_at(node, "status.raise");
        if (raise.json != nullptr &&
            (found.json == nullptr || answer_u64(raise, "since") < answer_u64(found, "since"))) {
            found = raise;
        }
    }
    return found;
}

static void add_wait(struct search *search, struct answer wait)
{
    struct answer health = search->health;
    const char *kind = scope_join(health.scope, "_", "raise", answer_text(wait, "reason"));
    const char *subject = answer_text(wait, answer_has(wait, "key") ? "key" : "node");
    json_t *trouble = add(search, key_of(search, kind, subject), kind,
                          find_item(answer_at(health, "nodes"), "node", answer_text(wait, "node")));
    if (answer_has(wait, "key")) { /* only members learn the trustee's id */
        const char *id =
            answer_text(find_item(answer_at(health, "trustees"), "key", subject), "id");
        set_text(trouble, "trustee",
                 id[0] != '\0' ? id : scope_format(health.scope, "%.12s", subject));
    }
}

/* A cluster that is so old that members cannot use it is a trouble at once. */
static void check_raise(struct search *search)
{
    struct answer raise = find_raise(search->health);
    const bool is_late = latest_clock_ms(search->health) >= answer_u64(raise, "since") + BEHIND_MS;
    const uint64_t version = answer_u64(search->health, "rules.in_force");
    const bool is_urgent = is_late || (version != 0 && version < STATE_VERSION_7);
    answer_foreach (wait, raise, "waits") {
        if (search->is_working && is_urgent) {
            add_wait(search, wait);
        }
    }
}

/* --- The list --- */

static struct search search_all(struct answer health, const json_t *alarms)
{
    bool is_halted = answer_is(health, "health", "halted");
    struct search search = {.health = health,
                            .alarms = alarms,
                            .found = answer_own(health.scope, json_array()),
                            .unknown = scope_json(health.scope, json_object()),
                            .is_working = !is_halted && !answer_is(health, "health", "no quorum")};
    if (!search.is_working) {
        const char *kind = is_halted ? "halt" : "quorum";
        (void)add(&search, kind, kind, answer_borrow(health.scope, NULL));
        mark_unknown(&search, "halt");
    }
    if (!answer_has(health, "cluster")) {
        return search; /* `nodes` lists only the endpoints */
    }
    check_time(&search);
    answer_foreach (node, health, "nodes") {
        check_node(&search, node);
    }
    answer_foreach (trustee, health, "trustees") {
        check_trustee(&search, trustee);
        check_operator(&search, trustee);
    }
    answer_foreach (poll, health, "polls") {
        check_poll(&search, poll);
    }
    answer_foreach (node, health, "nodes") {
        check_disk(&search, node);
        check_tls(&search, node);
        for (size_t i = 0; i < sizeof services / sizeof *services; i++) {
            check_service(&search, node, &services[i]);
        }
    }
    check_tokens(&search);
    check_code(&search);
    check_raise(&search);
    return search;
}

struct answer trouble_list(struct answer health)
{
    return search_all(health, NULL).found;
}

struct answer trouble_raise_waits(struct answer health)
{
    struct search search = {.health = health, .found = answer_own(health.scope, json_array())};
    answer_foreach (wait, find_raise(health), "waits") {
        add_wait(&search, wait);
    }
    return search.found;
}

bool trouble_concerns(struct answer member)
{
    if (answer_has(member, "powers")) {
        return answer_contains(member, "powers", "nodes");
    }
    bool is_active = answer_is(member, "status", "active");
    return (is_active && answer_contains(member, "roles", "chair")) ||
           ((is_active || answer_is(member, "status", "applicant")) &&
            answer_contains(member, "roles", "operator"));
}

/* --- Alarms. Each is {trouble, since, looked, told?, absent?}, with times as decimal texts. --- */

static uint64_t elapsed_ms(struct answer alarm, const char *path, uint64_t now_ms)
{
    uint64_t then_ms = answer_u64(alarm, path);
    return now_ms > then_ms ? now_ms - then_ms : 0;
}

static bool is_unknown(const struct search *search, const char *key, struct answer alarm)
{
    return json_object_get(search->unknown, key) != NULL ||
           !answer_has(search->health, "cluster") ||
           (answer_has(alarm, "trouble.token") && !answer_has(search->health, "tokens")) ||
           (answer_has(alarm, "trouble.poll") && !answer_has(search->health, "polls")) ||
           (answer_has(alarm, "trouble.trustee") && !answer_has(search->health, "trustees"));
}

struct answer trouble_follow(json_t *alarms, struct answer health, uint64_t now_ms,
                             uint64_t patience_ms)
{
    struct scope *scope = health.scope;
    const struct search search = search_all(health, alarms);
    const char *now = scope_number(scope, now_ms);
    struct answer news = answer_own(scope, json_pack("{s:[], s:[]}", "begun", "ended"));
    const char *key;
    json_t *json;
    void *next;
    json_object_foreach_safe(alarms, next, key, json)
    {
        struct answer alarm = answer_borrow(scope, json);
        bool has_gap = elapsed_ms(alarm, "looked", now_ms) > FOLLOW_GAP_MS;
        if (has_key(search.found, key) || is_unknown(&search, key, alarm)) {
            (void)json_object_del(json, "absent");
        } else if (has_gap || !answer_has(alarm, "absent")) {
            set_text(json, "absent", now);
        }
        set_text(json, "looked", now);
        bool is_over = answer_has(alarm, "absent") &&
                       elapsed_ms(alarm, "absent", now_ms) >= patience_ms / 5;
        if (is_over && answer_has(alarm, "told")) {
            (void)json_array_append(answer_at(news, "ended").json,
                                    answer_at(alarm, "trouble").json);
        }
        if (is_over || (has_gap && !answer_has(alarm, "told"))) {
            (void)json_object_del(alarms, key);
        }
    }
    answer_foreach (trouble, search.found, "") {
        key = answer_text(trouble, "key");
        if (json_object_get(alarms, key) == NULL) {
            (void)json_object_set_new(alarms, key,
                                      json_pack("{s:s, s:s}", "since", now, "looked", now));
        }
        struct answer alarm = answer_borrow(scope, json_object_get(alarms, key));
        /* No reboot explains log time that is ahead, and polls have closed by it already. */
        bool has_lasted = elapsed_ms(alarm, "since", now_ms) >= patience_ms ||
                          answer_is(trouble, "kind", "time_ahead");
        if (!answer_has(alarm, "told") && has_lasted) {
            set_text(alarm.json, "told", now);
            (void)json_object_set(alarm.json, "trouble", trouble.json);
            (void)json_array_append(answer_at(news, "begun").json, trouble.json);
        }
    }
    return news;
}
