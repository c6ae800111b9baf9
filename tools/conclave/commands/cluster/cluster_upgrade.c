/* conclave cluster upgrade: puts a later state machine version in force.
 *
 * The leader accepts the command only if all nodes are connected and support the version, so this
 * file does not check that again. It checks only that the leader knows the upgrade command, because
 * an older leader would store it in the log as an unknown command. The command goes directly to the
 * leader, because an older follower cannot forward the leader's refusal, and reports `busy`
 * instead. */
#include "commands/cluster/cluster_upgrade.h"

#include <inttypes.h>

#include "common/base/state_version.h"
#include "shell/frame/warnings.h"
#include "client/answer/pager.h"
#include "client/library/connection.h"
#include "shared/session/session.h"

const struct args_option cluster_upgrade_options[] = {
    {.name = "to",
     .argument = "VERSION",
     .help = "The state machine version (default: the latest that a node supports)"},
    CLUSTER_KEEP_OPERATORS_OPTION,
    ARGS_END};

void cluster_rules_print(const struct output *output, const struct cluster_view *view)
{
    struct cluster_rules rules;
    cluster_rules_find(view, &rules);
    if (rules.in_force == 0) {
        return;
    }
    output_print(output, OUTPUT_DIM, "state machine version %" PRIu64, rules.in_force);
    if (rules.most <= rules.in_force) {
        output_print(output, OUTPUT_PLAIN, "\n");
        return;
    }
    if (rules.least == rules.most && rules.all_up) {
        output_print(output, OUTPUT_NOTICE,
                     "; all nodes support version %" PRIu64
                     ": upgrade with conclave cluster upgrade\n"
                     "first upgrade all trustees, auditors and deploy gates\n",
                     rules.most);
        return;
    }
    output_print(output, OUTPUT_PLAIN, "; version %" PRIu64 " waits for ", rules.most);
    const char *separator = "";
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        if (!cluster_view_runs(node) || cluster_rules_known(node) == 0) {
            output_print(output, OUTPUT_PLAIN, "%snode ", separator);
            output_safe(output, OUTPUT_PLAIN, node->node);
            output_print(output, OUTPUT_PLAIN, "%s",
                         cluster_view_runs(node) ? " was not asked" : " is down");
            separator = ", ";
        } else if (cluster_rules_known(node) < rules.most) {
            output_print(output, OUTPUT_PLAIN, "%snode ", separator);
            output_safe(output, OUTPUT_PLAIN, node->node);
            output_print(output, OUTPUT_PLAIN, " supports version %" PRIu64,
                         cluster_rules_known(node));
            separator = ", ";
        }
    }
    output_print(output, OUTPUT_PLAIN, "\n");
}

/* Connects to the leader, unless it is too old to know the command. */
static int go_to_leader(struct cli *cli, const struct cluster_view *view, uint64_t to)
{
    if (view->leader == SIZE_MAX) {
        return 0; /* without a leader, the command itself reports the error */
    }
    const struct cluster_node *leader = &view->nodes[view->leader];
    if (cluster_rules_known(leader) > STATE_VERSION_2) {
        return view->is_gateway ? 0 : session_connect_to(cli, leader->via);
    }
    return cli_error(cli, CONCLAVE_NOT_SUPPORTED, NULL,
                     "version %" PRIu64
                     " of the state machine needs all nodes: node %s (%s), which leads, supports "
                     "version %u; install a conclaved there that supports version %" PRIu64
                     ", and restart it",
                     to, leader->node, leader->address, STATE_VERSION_2, to);
}

/* Refuses the upgrade to version 5 if a member has the role `operator`. Earlier versions accept any
 * word as a role, so the role may have been given with another meaning. */
static int check_operators(struct cli *cli)
{
    struct pager members = pager_open(cli_source(cli), "id", "member.list");
    pager_foreach (member, &members) {
        if (answer_contains(member, "roles", "operator") &&
            !answer_is(member, "status", "revoked")) {
            return cli_error(
                cli, CONCLAVE_NOT_SUPPORTED,
                "take the role away with `conclave member update ID --remove-role operator`, or "
                "add --keep-operators",
                "\"%s\" has the role operator, which gives the power nodes from version 5 on",
                answer_text(member, "id"));
        }
    }
    return cli->status;
}

/* Chooses the version if `to` is 0, and goes to the leader. */
static int prepare_upgrade(struct cli *cli, struct cluster_view *view, uint64_t *to)
{
    struct cluster_rules rules;
    TRY(cluster_view_find(cli, view));
    if (view->named) {
        TRY(cluster_view_ask(cli, view, true));
    }
    cluster_rules_find(view, &rules);
    if (*to == 0) {
        *to = rules.most;
        if (*to <= rules.in_force) {
            return cli_error(
                cli, CONCLAVE_NOT_SUPPORTED, "",
                "the cluster runs state machine version %" PRIu64
                ", and no node supports a later one: first install a newer conclaved on every node",
                rules.in_force);
        }
    }
    if (rules.in_force < STATE_VERSION_5 && *to >= STATE_VERSION_5 &&
        !args_given(&cli->args, "keep-operators")) {
        TRY(check_operators(cli));
    }
    return go_to_leader(cli, view, *to);
}

struct answer cluster_upgrade_submit(struct cli *cli, uint64_t *to)
{
    struct cluster_view view = {.leader = SIZE_MAX,
                                .deadline_ms = client_now_ms() + cli->timeout_ms};
    int status = prepare_upgrade(cli, &view, to);
    cluster_view_close(&view);
    cli->status = status;
    if (status != 0) {
        return answer_borrow(&cli->scope, NULL);
    }
    struct answer reply = cli_submit(cli, "cluster.upgrade", PARAMS(param_number("rules", *to)));
    if (reply.json != NULL && *to >= STATE_VERSION_7) {
        warnings_now(cli,
                     "trustees, auditors and deploy gates replay the log, so they must be upgraded "
                     "first: one that does not know version %" PRIu64 " stops until it is upgraded",
                     *to);
    }
    return reply;
}

int cluster_run_upgrade(struct cli *cli)
{
    uint64_t to;
    TRY(cli_number(cli, "to", STATE_VERSION_2, UINT32_MAX, 0, &to));
    struct answer reply = cluster_upgrade_submit(cli, &to);
    return cli_done(
        cli, reply,
        scope_format(&cli->scope, "the cluster runs state machine version %" PRIu64 " now", to));
}
