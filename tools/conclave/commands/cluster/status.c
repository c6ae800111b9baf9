/* conclave status: shows the cluster's health and its nodes.
 *
 * One endpoint is enough: its answer to `hello` has all nodes, and each of them is then asked for
 * its status. If no endpoint answers, the endpoints are shown with the reasons. */
#include <inttypes.h>
#include <string.h>

#include "client/library/connection.h"
#include "client/words/group.h"
#include "common/base/state_version.h"
#include "commands/cluster/cluster_upgrade.h"
#include "shared/session/own_clock.h"
#include "shared/session/session.h"
#include "client/view/cluster_json.h"
#include "commands/voting/todo.h"

#define STATUS_TROUBLE 1

static void print_json(const struct output *output, const struct cluster_view *view,
                       struct answer cluster, struct answer troubles)
{
    json_t *whole = cluster_json(view);
    (void)json_object_set(whole, "troubles", troubles.json);
    if (cluster.json != NULL) {
        json_t *constitution = answer_at(cluster, "constitution").json;
        (void)json_object_set(whole, "constitution",
                              constitution == NULL ? json_null() : constitution);
    }
    own_clock_add(whole, client_time_offset(&view->time, &clock_system));
    output_json(output, "status", whole);
}

/* Returns true if the command's endpoints are the cluster's nodes, in the same order. */
static bool endpoints_are_nodes(const struct cli *cli, const struct cluster_view *view)
{
    bool same = cli->endpoint_count == view->node_count;
    for (size_t i = 0; same && i < view->node_count; i++) {
        same = strcmp(cli->endpoints[i], view->nodes[i].address) == 0;
    }
    return same;
}

/* Says what the raise of the version waits for, unless the troubles say so. */
static void print_waits(const struct output *output, struct answer health, struct answer troubles)
{
    answer_foreach (wait, trouble_raise_waits(health), "") {
        bool is_trouble = false;
        answer_foreach (trouble, troubles, "") {
            is_trouble = is_trouble || answer_is(trouble, "key", answer_text(wait, "key"));
        }
        if (!is_trouble) {
            output_print(output, OUTPUT_PLAIN, "%s\n", trouble_words(wait));
        }
    }
}

/* Warns if the cluster could have every node check the signatures of ballots, but is not configured
 * to. */
static void print_ballot_checks(const struct output *output, const struct cluster_view *view)
{
    struct answer status = cluster_view_leader_status(view);
    if (answer_u64(status, "rules") >= STATE_VERSION_5 &&
        answer_is(status, "ballot_checks", "receiver")) {
        output_print(output, OUTPUT_DIM,
                     "only the receiving node checks a ballot: for all, conclave cluster set "
                     "--ballot-checks every_node\n");
    }
}

/* Names the nodes that use `library`. Nodes of releases before 1.0 do not report theirs. */
static void print_library(struct cli *cli, const struct cluster_view *view, const char *library)
{
    const char *nodes = "";
    size_t count = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        if (answer_is(view->nodes[i].status, "signature_library", library)) {
            nodes = scope_format(&cli->scope, "%s%s %" PRIu64, nodes, count++ > 0 ? "," : "",
                                 answer_u64(view->nodes[i].status, "node"));
        }
    }
    if (count > 0) {
        output_print(&cli->output, OUTPUT_DIM, "signatures are checked with %s on node%s%s\n",
                     library, count > 1 ? "s" : "", nodes);
    }
}

/* Prints nothing if the cluster does not work. `status` asks for no passphrase, so it cannot read
 * the constitution with a locked key if only members may read. */
static void print_constitution(const struct output *output, const struct cluster_view *view,
                               struct answer cluster)
{
    bool is_working = cluster_view_informant(view) != SIZE_MAX &&
                      cluster_view_halted(view).json == NULL;
    if (cluster.json == NULL && !is_working) {
        return;
    }
    output_print(output, OUTPUT_PLAIN, "\nconstitution: ");
    output_words(output, strlen("constitution: "),
                 cluster.json != NULL ? words_constitution(answer_at(cluster, "constitution"))
                                      : "could not be read: try `conclave cluster show`");
}

/* Prints the troubles that the table and the lines below it have not shown. */
static void print_troubles(const struct output *output, struct answer troubles)
{
    answer_foreach (trouble, troubles, "") {
        const char *kind = answer_text(trouble, "kind");
        if (strncmp(kind, "node_", strlen("node_")) != 0 && strcmp(kind, "quorum") != 0 &&
            strcmp(kind, "halt") != 0 && strcmp(kind, "tls") != 0) {
            health_print(output, trouble);
        }
    }
}

/* Fails if it cannot check everything, because cron takes silence for good news. */
static int check(struct cli *cli, struct answer health)
{
    if (health.json == NULL) {
        return cli_query_failure(cli, cli->cluster.code);
    }
    struct answer troubles = trouble_list_worded(health);
    if (cli->output.json) {
        output_json(&cli->output, "troubles", json_pack("{s:O}", "troubles", troubles.json));
    } else {
        answer_foreach (trouble, troubles, "") {
            health_print(&cli->output, trouble);
        }
    }
    if (answer_is(troubles, "0.kind", "quorum") || answer_is(troubles, "0.kind", "halt")) {
        return conclave_code_exit_status(CONCLAVE_NO_LEADER);
    }
    if (answer_count(troubles, "") > 0) {
        return STATUS_TROUBLE;
    }
    answer_foreach (node, health, "nodes") {
        if (!answer_has(node, "status")) {
            return cli_error(
                cli, CONCLAVE_UNREACHABLE,
                "if it has just failed, repeat the check. Otherwise run the check on a host, or at "
                "a gateway",
                "node %s does not answer here, although the leader has lately heard from it",
                answer_text(node, "node"));
        }
    }
    return answer_has(health, "trustees")
               ? 0
               : cli_error(cli, CONCLAVE_PROOF_NEEDED,
                           "run the check as root on a host, or give it a key without a passphrase",
                           "the list of trustees cannot be read");
}

static int show_status(struct cli *cli, struct cluster_view *view)
{
    TRY(cluster_view_find(cli, view));
    bool is_check = args_given(&cli->args, "check");
    if (is_check && view->is_gateway) {
        return check(cli, health_ask_gateway(cli));
    }
    if (view->named) {
        /* Reuse the command's client if its endpoints are the nodes. This saves a TLS handshake. */
        view->client = endpoints_are_nodes(cli, view) ? cli->client : NULL;
        TRY(cluster_view_ask(cli, view, true));
    }
    if (!view->named) {
        cluster_view_judge(view);
    }
    if (is_check) {
        return check(cli, trouble_health(&cli->scope, view));
    }
    struct answer cluster = cluster_view_ask_leader(view, &cli->scope, "cluster.get");
    struct answer health = view->is_gateway ? health_ask_gateway(cli)
                                            : trouble_health(&cli->scope, view);
    struct answer troubles = trouble_list_worded(health);
    if (cli->output.json) {
        print_json(&cli->output, view, cluster, troubles);
    } else {
        cluster_view_print(&cli->output, &cli->scope, view);
        cluster_view_print_tolerance(&cli->output, view);
        print_constitution(&cli->output, view, cluster);
        cluster_rules_print(&cli->output, view);
        print_waits(&cli->output, health, troubles);
        print_ballot_checks(&cli->output, view);
        print_library(cli, view, "lib25519");
        print_library(cli, view, "libsodium");
        cluster_view_print_security(&cli->output, &cli->scope, view);
        print_troubles(&cli->output, troubles);
        own_clock_say(cli, client_time_offset(&view->time, &clock_system), false);
    }
    if (cluster_view_no_quorum(view)) {
        return conclave_code_exit_status(CONCLAVE_NO_LEADER);
    }
    return cluster_view_halted(view).json != NULL ? conclave_code_exit_status(CONCLAVE_HALTED) : 0;
}

static int run_status(struct cli *cli)
{
    struct cluster_view view = {.leader = SIZE_MAX,
                                .deadline_ms = client_now_ms() + cli->timeout_ms};
    cli->may_be_anonymous = true;
    int status = show_status(cli, &view);
    if (view.client == cli->client) {
        view.client = NULL;
    }
    cluster_view_close(&view);
    if (status == 0 && !args_given(&cli->args, "check")) {
        todo_tell(cli, false);
    }
    return status;
}

static const struct args_option status_options[] = {
    {.name = "check", .help = "Print only what needs an operator, and fail if anything does"},
    ARGS_END};

static const struct command status_commands[] = {
    {.summary = "Show the cluster's health, and each node's role, lag and problem",
     .usage = "[--check]",
     .details = "Finds all nodes through one endpoint, and asks each of them. Behind a gateway, "
                "NAT or a load "
                "balancer, the nodes that answer report on the others. The first line says "
                "healthy, degraded, halted or no quorum. Exit status: 0 if healthy or degraded, "
                "otherwise 5.\n\n"
                "--check is for cron. It is silent and exits with 0 if all is well. It exits with "
                "1 for a dead or ailing node, a stopped trustee, gateway or mailer, a failed or "
                "old backup, a filling disk, a certificate that is not renewed, or mail that is "
                "stuck, and with 5 without a quorum or in a halt.",
     .manual = "A node's problem is refused, unauthorised, wrong cluster or timed out, or the "
               "reason that the node itself reports. If only this machine cannot reach a node, the "
               "table says that it is up or leads \"as other nodes say\". Nodes behind a gateway "
               "or a forwarded port are listed as \"not asked directly\". A node whose clock is "
               "more than half a second off is shown with the difference, and does not lead. A "
               "node that has lost its log has the role `repairs`, and recovers by itself after a "
               "majority of the voting nodes has removed it from the configuration.\n\n"
               "Further lines show the state machine version, the constitution in force, and with "
               "one or two voting nodes the failures that the cluster does not survive.\n\n"
               "--check also fails if it cannot ask a running node or read the list of trustees. "
               "Through a gateway it needs a member's key.",
     .examples = "conclave status\nconclave status --endpoint 127.0.0.1:7202\n"
                 "conclave status --json | jq -r .health\nconclave status --check\n",
     .options = status_options,
     .run = run_status},
};

const struct command_group cli_group_status = {"status", "Show the cluster's health and its nodes",
                                               status_commands, 1};
