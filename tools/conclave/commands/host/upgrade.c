/* conclave host upgrade: restarts the services whose programs a new package has replaced, and
 * writes the files of each assembly as this release needs them.
 *
 * A node restarts only when its cluster keeps a quorum without it, and the command goes on only
 * when the node has caught up. Two commands on different machines do not coordinate, so machines
 * must be upgraded one after the other, as --also does. A failure in one assembly does not stop the
 * other assemblies of this machine, but no further machine is upgraded then. */
#include <inttypes.h>
#include <limits.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "client/trouble/report.h"
#include "client/trouble/trouble.h"
#include "commands/cluster/cluster_upgrade.h"
#include "shared/session/session.h"
#include "shared/hosts/assembly.h"
#include "common/base/clock.h"
#include "common/base/state_version.h"
#include "commands/host/hosting.h"
#include "commands/host/init_node.h"
#include "commands/host/reach.h"
#include "commands/host/remote.h"
#include "commands/host/system.h"
#include "commands/host/units.h"

#define ASSEMBLY_NODE "conclave-node@"
constexpr int LOOK_EVERY_MS = 500;

struct upgrade {
    struct cli *cli;
    json_t *restarted; /* the names of units */
    json_t *versions;  /* {unit, in_force, supported} for each node's cluster */
    bool has_raised, has_new_files;
};

static void tell(const struct cli *cli, const char *unit, const char *text)
{
    if (!cli->output.json && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "%s: %s\n", unit, text);
        (void)fflush(cli->output.file);
    }
}

/* Returns true if the unit's program was deleted or replaced after it started. The kernel then
 * appends " (deleted)" to the target of /proc/PID/exe, which so names no file (proc(5)). */
static bool is_outdated(struct cli *cli, const char *unit)
{
    char program[PATH_MAX] = "";
    const char *link =
        scope_format(&cli->scope, "/proc/%s/exe", units_property(cli, unit, "MainPID"));
    return readlink(link, program, sizeof program - 1) > 0 && access(program, F_OK) != 0;
}

static int restart(struct upgrade *upgrade, const char *unit)
{
    TRY(units_run(upgrade->cli, "restart", unit));
    if (json_array_append_new(upgrade->restarted, json_string(unit)) != 0) {
        scope_fail(&upgrade->cli->scope);
    }
    return 0;
}

static bool is_assembly_node(const char *unit)
{
    return strncmp(unit, ASSEMBLY_NODE, strlen(ASSEMBLY_NODE)) == 0;
}

static const char *assembly_of(struct cli *cli, const char *unit)
{
    const char *name = unit + strlen(ASSEMBLY_NODE);
    return scope_copy(&cli->scope, slice_of(name, strcspn(name, ".")));
}

/* Directs the command's further requests to the cluster of the node that a unit runs. */
static int use_node(struct cli *cli, const char *unit, struct local_node *node)
{
    *node = (struct local_node){.unit = unit};
    if (!is_assembly_node(unit)) {
        return init_node_use(cli, node);
    }
    struct host host;
    TRY(assembly_open(cli, assembly_of(cli, unit), &host));
    node->id = scope_number(&cli->scope, host.node_id);
    return assembly_use(cli, &host);
}

static int renew_files(struct upgrade *upgrade, const char *unit)
{
    struct cli *cli = upgrade->cli;
    struct host host;
    TRY(assembly_open(cli, assembly_of(cli, unit), &host));
    hosting_learn(cli, &host, host_ask_cluster(cli, &host, cli->timeout_ms));
    TRY(system_renew_files(cli, &host));
    if (host.changed) {
        upgrade->has_new_files = true;
        tell(cli, host.name, "the settings and services are up to date now");
    }
    return 0;
}

/* Asks the nodes of the cluster in use for their versions, and for what a raise waits for. */
static int look_at_version(struct cli *cli, struct cluster_rules *rules, struct answer *waits)
{
    struct cluster_view view = {.leader = SIZE_MAX};
    const int status = local_node_look(cli, &view);
    if (status == 0) {
        cluster_rules_find(&view, rules);
        *waits = trouble_raise_waits(trouble_health(&cli->scope, &view));
    }
    cluster_view_close(&view);
    return status;
}

/* Saves and verifies the log before a raise can follow, which cannot be undone. */
static int back_up(struct upgrade *upgrade, const char *unit)
{
    struct cli *cli = upgrade->cli;
    struct local_node node;
    struct cluster_rules rules = {};
    struct answer waits;
    TRY(use_node(cli, unit, &node));
    TRY(look_at_version(cli, &rules, &waits));
    if (rules.in_force == 0 || rules.in_force >= STATE_VERSION_MAX) {
        return 0;
    }
    const char *backup = units_of(cli, assembly_of(cli, unit)).backup;
    tell(cli, backup,
         units_try(cli, "start", backup)
             ? "saved and verified a backup"
             : "has failed: `conclave host backup` says why. The upgrade goes on");
    return 0;
}

static int upgrade_node(struct upgrade *upgrade, const char *unit)
{
    struct cli *cli = upgrade->cli;
    struct local_node node;
    const char *why = NULL;
    if (!is_outdated(cli, unit)) {
        return 0;
    }
    TRY(use_node(cli, unit, &node));
    TRY(local_node_await(cli, &node, local_node_why_needed, &why));
    if (why != NULL) {
        const char *hint = scope_format(&cli->scope,
                                        "bring the other nodes up, and repeat this command. "
                                        "`systemctl restart %s` restarts the node regardless",
                                        unit);
        return cli_error(cli, CONCLAVE_NO_QUORUM_LEFT, hint, "%s was not restarted: %s", unit, why);
    }
    TRY(restart(upgrade, unit));
    TRY(local_node_require(cli, &node, local_node_why_not_ready));
    tell(cli, unit, "restarted, and has caught up");
    return 0;
}

/* Restarts a gateway, a trustee or the mailer. The package does so itself, but the archive and
 * `cmake --install` do not. */
static int upgrade_service(struct upgrade *upgrade, const char *unit)
{
    if (!is_outdated(upgrade->cli, unit)) {
        return 0;
    }
    TRY(restart(upgrade, unit));
    tell(upgrade->cli, unit, "restarted");
    return 0;
}

/* --- The state machine version --- */

/* Returns true if the raise waits only for reports that services repeat every few seconds. */
static bool is_raise_near(const struct cluster_rules *rules, struct answer waits)
{
    answer_foreach (wait, waits, "") {
        if (answer_is(wait, "kind", "raise_hold") || answer_is(wait, "kind", "raise_operator")) {
            return false;
        }
    }
    return rules->in_force < rules->most && rules->all_up && rules->least == rules->most;
}

static int await_raise(struct cli *cli, struct cluster_rules *rules, struct answer *waits)
{
    const uint64_t end_ms = monotonic_now_ms() + 2 * TROUBLE_REPORT_EVERY_MS;
    while (is_raise_near(rules, *waits) && monotonic_now_ms() < end_ms) {
        (void)poll(nullptr, 0, LOOK_EVERY_MS);
        TRY(look_at_version(cli, rules, waits));
    }
    return 0;
}

/* Says whether the node's cluster has raised its version, or what that waits for. */
static int check_version(struct upgrade *upgrade, const char *unit)
{
    struct cli *cli = upgrade->cli;
    struct local_node node;
    struct cluster_rules rules = {};
    struct answer waits;
    TRY(use_node(cli, unit, &node));
    TRY(look_at_version(cli, &rules, &waits));
    const uint64_t former = rules.in_force;
    if (rules.in_force < rules.most && args_given(&cli->args, "raise")) {
        cli->may_be_anonymous = false;
        if (cluster_upgrade_submit(cli, &rules.most).json == NULL) {
            return cli->status;
        }
        rules.in_force = rules.most;
    }
    TRY(await_raise(cli, &rules, &waits));
    upgrade->has_raised = upgrade->has_raised || rules.in_force > former;
    if (rules.in_force != 0) {
        tell(cli, unit,
             scope_format(&cli->scope, "the cluster runs state machine version %" PRIu64,
                          rules.in_force));
    }
    if (rules.in_force < rules.most) {
        answer_foreach (wait, waits, "") {
            tell(cli, unit, trouble_words(wait));
        }
    }
    (void)json_array_append_new(upgrade->versions,
                                json_pack("{s:s, s:s, s:s}", "unit", unit, "in_force",
                                          scope_number(&cli->scope, rules.in_force), "supported",
                                          scope_number(&cli->scope, rules.most)));
    return 0;
}

/* --- The command --- */

/* Names the assemblies whose node does not run, as after `apt purge`. Returns their number. */
static size_t tell_of_stopped(struct cli *cli)
{
    struct directory names = assembly_names(cli);
    size_t count = 0;
    for (size_t i = 0; i < names.count; i++) {
        const char *name = names.names[i];
        if (!units_is_active(cli, units_of(cli, name).node)) {
            tell(cli, name,
                 scope_format(&cli->scope,
                              "its node does not run. Unless it was removed or has moved, "
                              "`conclave host join --name %s` starts it again",
                              name));
            count++;
        }
    }
    return count;
}

/* Calls `step` for all running units that match the patterns. Returns the first failure. */
static int for_each_unit(struct upgrade *upgrade, const char *const *patterns,
                         int (*step)(struct upgrade *upgrade, const char *unit))
{
    int status = 0;
    for (; *patterns != NULL; patterns++) {
        const char **units = units_running(upgrade->cli, *patterns);
        if (units == NULL) {
            return upgrade->cli->status;
        }
        for (; *units != NULL; units++) {
            int result = step(upgrade, *units);
            status = status == 0 ? result : status;
        }
    }
    return status;
}

int host_run_upgrade(struct cli *cli)
{
    static const char *const nodes[] = {ASSEMBLY_NODE "*", "conclaved.service", "conclaved@*",
                                        NULL};
    static const char *const assemblies[] = {ASSEMBLY_NODE "*", NULL};
    static const char *const others[] = {"conclave-web*", "conclave-trustee*", "conclave-mail*",
                                         NULL};
    struct upgrade upgrade = {.cli = cli,
                              .restarted = scope_json(&cli->scope, json_array()),
                              .versions = scope_json(&cli->scope, json_array())};
    TRY(units_check_access(cli));
    TRY(remote_check_options(cli));
    if (args_given(&cli->args, "raise")) {
        TRY(session_load_key(cli));
    }
    TRY(for_each_unit(&upgrade, others, upgrade_service));
    TRY(for_each_unit(&upgrade, assemblies, back_up));
    TRY(for_each_unit(&upgrade, nodes, upgrade_node));
    TRY(for_each_unit(&upgrade, assemblies, renew_files));
    bool has_restarted = json_array_size(upgrade.restarted) > 0;
    size_t stopped = tell_of_stopped(cli);
    if (!has_restarted && stopped == 0) {
        tell(cli, "this machine", "all services run the installed programs");
    }
    TRY(remote_upgrade(cli));
    TRY(for_each_unit(&upgrade, nodes, check_version));
    if (cli->output.json) {
        output_json(&cli->output, "host_upgrade",
                    json_pack("{s:b, s:O, s:O}", "changed",
                              has_restarted || upgrade.has_raised || upgrade.has_new_files,
                              "restarted", upgrade.restarted, "versions", upgrade.versions));
    }
    return 0;
}
