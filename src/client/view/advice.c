/* See advice.h. */
#include "client/view/advice.h"

#include <inttypes.h>
#include <string.h>

#include "common/base/duration.h"
#include "common/codec/envelope.h"
#include "client/view/cluster_rules.h"
#include "client/answer/phrase.h"

/* The advice for a node whose problem contains the text `problem`. The first match counts. */
static const struct {
    const char *problem;
    const char *text;
    const char *command;
    bool there; /* the operator must run the command on the node's machine */
} advices[] = {
    {"sent forged commands",
     "The other nodes have refused them. Stop the node, and check its program and its machine",
     "systemctl stop conclaved", true},
    {"data directory away", "First make sure that a majority runs without it", "conclave status",
     false},
    {"as other nodes say",
     "The node works, but this server cannot reach it. Allow connections to it",
     "conclave cluster status", false},
    {"cannot resolve", "Correct the name's entry in DNS or /etc/hosts. The nodes keep trying",
     "conclave status", false},
    {"halted at entry",
     "It has met a bug. Please report it, and upgrade the node when a release has mended it",
     "journalctl -u conclaved -n 50", true},
    {"catching up", "It fetches the entries that it has missed. Wait until it is done",
     "conclave top", false},
    {"record: ", "Too few nodes sign the transparency log, so voters get no receipts",
     "conclave cluster signers", false},
    {"tls: ",
     "It still uses its old certificates, but its next start may fail. Correct the file that "
     "its log names",
     "journalctl -u conclaved -n 50", true},
    {"its clock is", "Polls may close at a wrong time. Correct the clock", "timedatectl", true},
    {"leader: none", "It continues when enough nodes are up", "conclave status", false},
    {"disk", "Free some space on its disk, but delete nothing in the data directory", "df -h",
     true},
    {"refused", "No process listens there. Read the end of its log, and start it again",
     "systemctl start conclaved", true},
    {"timed out",
     "The machine or the network has failed, or the process hangs. If the machine can be reached, "
     "restart the node",
     "systemctl restart conclaved", true},
    {"certificate", "Its certificate is not valid", "conclave certs list certs", false},
    {"wrong cluster", "It belongs to another cluster. Compare the genesis files",
     "systemctl status conclaved", true},
    {"", "Read the end of its log", "journalctl -u conclaved -n 50", true},
};

static void add(struct answer list, const char *level, const char *node, const char *text,
                const char *command, const char *where)
{
    (void)json_array_append_new(list.json,
                                json_pack("{s:s, s:s?, s:s, s:s, s:s}", "level", level, "node",
                                          node, "text", text, "command", command, "where", where));
}

/* Adds the advice for a node's problem. Prefers a command that the problem has in backticks. */
static void add_node(struct answer list, const struct cluster_node *node)
{
    const char *level = node->up ? "warning" : "critical";
    const char *text = scope_format(list.scope, "Node %s: %s.", node->node, node->why);
    const char *begin = strchr(node->why, '`');
    const char *end = begin == NULL ? NULL : strchr(begin + 1, '`');
    if (end != NULL) {
        add(list, level, node->node, text,
            scope_copy(list.scope, slice_of(begin + 1, (size_t)(end - begin - 1))), "");
        return;
    }
    size_t i = 0;
    while (strstr(node->why, advices[i].problem) == NULL) {
        i++;
    }
    add(list, level, node->node, scope_format(list.scope, "%s %s.", text, advices[i].text),
        advices[i].command,
        advices[i].there ? scope_format(list.scope, "on the machine of node %s", node->node) : "");
}

static void add_quorum(struct answer list, const struct cluster_view *view)
{
    if (!view->named) {
        add(list, "critical", NULL, "No node answers. Check that the nodes run.",
            "systemctl status conclaved", "on the machine of each node");
    } else if (cluster_view_no_quorum(view)) {
        if (view->voters_up * 2 > view->voters) {
            add(list, "critical", NULL, "No node leads. An election should end within a second.",
                "conclave status", "");
            return;
        }
        const char *text =
            scope_format(list.scope,
                         "Nothing is decided until %zu of %zu voting nodes are up. Start the ones "
                         "that are down. Nothing that was confirmed is lost.",
                         view->voters / 2 + 1, view->voters);
        add(list, "critical", NULL, text, "systemctl start conclaved",
            "on the machines of the nodes that are down");
    }
}

static void add_halt(struct answer list, const struct cluster_view *view)
{
    struct answer halt = cluster_view_halted(view);
    if (halt.json != NULL) {
        const char *command = answer_format(answer_borrow(list.scope, halt.json),
                                            "conclave cluster set-aside {entry} --part {part}");
        add(list, "critical", NULL,
            "The nodes cannot apply an entry, and nobody can vote until its faulty part is set "
            "aside. Nothing that was confirmed is lost.",
            command, "as a chair, or with the power nodes");
    }
}

static void add_leaving(struct answer list, const struct cluster_view *view)
{
    size_t place = 0;
    struct answer node;
    while ((node = cluster_view_leaving(view, &place)).json != NULL) {
        const char *text =
            scope_format(list.scope,
                         "Node %s was removed but still votes. Keep it running until this warning "
                         "disappears.",
                         answer_text(node, "node"));
        add(list, "warning", answer_text(node, "node"), text, "conclave status", "");
    }
}

static void add_time(struct answer list, const struct cluster_view *view)
{
    uint64_t ahead_ms = cluster_view_log_ahead(view);
    if (ahead_ms > 0) {
        add(list, "warning", NULL,
            scope_format(list.scope,
                         "Log time, by which polls close, is %s ahead of the nodes' clocks.",
                         phrase_duration(list.scope, ahead_ms)),
            "conclave cluster time", "as a chair, or with the power nodes");
    }
}

static void add_certificate(struct answer list, const struct cluster_view *view)
{
    uint64_t left_ms;
    const char *node;
    if (cluster_view_certificate(view, &left_ms, &node) &&
        left_ms < CLUSTER_VIEW_CERTIFICATE_SOON_MS) {
        const char *text = scope_format(list.scope, "The certificate of %s%s expires in %s.",
                                        node[0] == '\0' ? "the CA" : "node ", node,
                                        phrase_duration(list.scope, left_ms));
        const char *where = "where the CA's key is";
        if (node[0] == '\0') {
            add(list, "warning", NULL, text, "conclave certs rotate --dir certs", where);
        } else {
            add(list, "warning", node, text, "conclave certs renew --dir certs", where);
        }
    }
}

static void add_version(struct answer list, const struct cluster_view *view)
{
    struct cluster_rules rules;
    cluster_rules_find(view, &rules);
    if (rules.all_up && rules.least == rules.most && rules.most > rules.in_force) {
        const char *text = scope_format(list.scope,
                                        "All nodes support state machine version %" PRIu64
                                        ", and version %" PRIu64 " is in force.",
                                        rules.most, rules.in_force);
        add(list, "note", NULL, text, "conclave cluster upgrade",
            "as a chair, or with the power nodes, after a backup and after upgrading trustees, "
            "auditors and deploy gates");
    }
}

/* On hosts, whose nodes have the CA's key, the node's unit has the assembly's name. */
static void name_units(struct answer list, const struct cluster_view *view)
{
    bool has_hosts = false;
    for (size_t i = 0; i < view->node_count; i++) {
        has_hosts = has_hosts || answer_text(view->nodes[i].status, "tls.ca_hash")[0] != '\0';
    }
    answer_foreach (advice, list, "") {
        const char *command = answer_text(advice, "command");
        const char *unit = strstr(command, " conclaved");
        if (has_hosts && unit != NULL &&
            (strstr(command, "systemctl ") == command ||
             strstr(command, "journalctl ") == command)) {
            const char *name = envelope_id_valid(slice_of_text(view->name)) ? view->name : "NAME";
            (void)json_object_set_new(advice.json, "command",
                                      json_sprintf("%.*s conclave-node@%s%s", (int)(unit - command),
                                                   command, name, unit + strlen(" conclaved")));
        }
    }
}

json_t *advice_list(const struct cluster_view *view)
{
    struct scope scope = {.parent = NULL};
    struct answer list = answer_own(&scope, json_array());
    add_quorum(list, view);
    add_halt(list, view);
    for (size_t i = 0; i < view->node_count && view->named; i++) {
        if (view->nodes[i].why[0] != '\0') {
            add_node(list, &view->nodes[i]);
        }
    }
    add_leaving(list, view);
    add_time(list, view);
    add_certificate(list, view);
    add_version(list, view);
    name_units(list, view);
    json_t *result = scope.failed ? NULL : json_incref(list.json);
    scope_clear(&scope);
    return result;
}
