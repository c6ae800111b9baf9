/* conclave cluster upgrade: raises the state machine version by hand.
 *
 * The leader accepts the command only if all nodes are connected and support the version, so this
 * file does not check that again. */
#include "commands/cluster/cluster_upgrade.h"

#include <inttypes.h>

#include "common/base/state_version.h"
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
    if (rules.most > rules.in_force) {
        output_print(output, OUTPUT_PLAIN, "; the cluster raises it to %" PRIu64 " by itself",
                     rules.most);
    }
    output_print(output, OUTPUT_PLAIN, "\n");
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

/* Chooses the version if `to` is 0, and checks that it gives nobody a power. */
static int prepare_upgrade(struct cli *cli, struct cluster_view *view, uint64_t *to)
{
    struct cluster_rules rules;
    TRY(cluster_view_find(cli, view));
    if (view->named) {
        TRY(cluster_view_ask(cli, view, true));
    }
    cluster_rules_find(view, &rules);
    if (rules.in_force == 0) {
        return cli_error(cli, CONCLAVE_UNREACHABLE, "`conclave status` says why",
                         "no node answers");
    }
    if (*to == 0) {
        *to = rules.most;
        if (*to <= rules.in_force && rules.in_force < STATE_VERSION_8) {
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
    return 0;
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
    return cli_submit(cli, "cluster.upgrade", PARAMS(param_number("rules", *to)));
}

int cluster_run_upgrade(struct cli *cli)
{
    uint64_t to;
    TRY(cli_number(cli, "to", STATE_VERSION_2, UINT32_MAX, 0, &to));
    struct answer reply = cluster_upgrade_submit(cli, &to);
    return cli_done(
        cli, reply,
        answer_format(reply, "the cluster runs state machine version {result.rules} now"));
}
