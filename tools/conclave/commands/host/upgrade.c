/* conclave host upgrade: restarts the services whose programs a new package has replaced, and
 * writes the files of each assembly as this release needs them.
 *
 * A node restarts only when its cluster keeps a quorum without it, and the command goes on only
 * when the node has caught up. Two commands on different machines do not coordinate, so machines
 * must be upgraded one after the other, as --also does. A failure in one assembly does not stop the
 * other assemblies of this machine, but no further machine is upgraded then. */
#include <inttypes.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "commands/cluster/cluster_upgrade.h"
#include "shared/session/session.h"
#include "shared/hosts/assembly.h"
#include "common/base/state_version.h"
#include "commands/host/hosting.h"
#include "commands/host/init_node.h"
#include "commands/host/reach.h"
#include "commands/host/remote.h"
#include "commands/host/system.h"
#include "commands/host/units.h"

#define ASSEMBLY_NODE "conclave-node@"

struct upgrade {
    struct cli *cli;
    json_t *restarted; /* the names of units */
    json_t *versions;  /* {unit, in_force, supported} for each node's cluster */
    bool has_raised, has_new_files;
    bool has_described; /* an assembly has taken over settings of this host */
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

static int open_assembly(struct cli *cli, const char *unit, struct host *host)
{
    const char *name = unit + strlen(ASSEMBLY_NODE);
    return assembly_open(cli, scope_copy(&cli->scope, slice_of(name, strcspn(name, "."))), host);
}

/* Directs the command's further requests to the cluster of the node that a unit runs. */
static int use_node(struct cli *cli, const char *unit, struct local_node *node)
{
    *node = (struct local_node){.unit = unit};
    if (!is_assembly_node(unit)) {
        return init_node_use(cli, node);
    }
    struct host host;
    TRY(open_assembly(cli, unit, &host));
    node->id = scope_number(&cli->scope, host.node_id);
    return assembly_use(cli, &host);
}

static int renew_files(struct upgrade *upgrade, const char *unit)
{
    struct cli *cli = upgrade->cli;
    struct host host;
    TRY(open_assembly(cli, unit, &host));
    hosting_learn(cli, &host, host_ask_cluster(cli, &host, cli->timeout_ms));
    TRY(system_renew_files(cli, &host));
    if (host.changed) {
        upgrade->has_new_files = true;
        tell(cli, host.name, "the settings and services are up to date now");
    }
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

/* Makes the host's --acme or --proxies the assembly's, which version 6 is the first to store. */
static int describe_assembly(struct upgrade *upgrade, const char *unit)
{
    struct cli *cli = upgrade->cli;
    struct host host;
    TRY(open_assembly(cli, unit, &host));
    const json_t *fields = hosting_own_encryption(cli, &host);
    if (json_object_size(fields) == 0) {
        return 0;
    }
    if (cli_submit(cli, "cluster.describe", PARAMS(param_fields(fields))).json == NULL) {
        return cli->status;
    }
    upgrade->has_described = true;
    tell(cli, host.name,
         host.settings[HOST_ACME] != NULL ? "--acme is a setting of the assembly now"
                                          : "--proxies is a setting of the assembly now");
    return 0;
}

/* Raises the state machine version of the node's cluster with --raise, and else says if it can. */
static int check_version(struct upgrade *upgrade, const char *unit)
{
    struct cli *cli = upgrade->cli;
    struct local_node node;
    struct cluster_view view = {.leader = SIZE_MAX};
    struct cluster_rules rules = {0};
    int status = use_node(cli, unit, &node);
    status = status == 0 ? local_node_look(cli, &view) : status;
    if (status == 0) {
        cluster_rules_find(&view, &rules);
    }
    cluster_view_close(&view);
    bool is_behind = rules.in_force != 0 && rules.most > rules.in_force;
    if (is_behind && args_given(&cli->args, "raise")) {
        cli->may_be_anonymous = false;
        if (cluster_upgrade_submit(cli, &rules.most).json == NULL) {
            return cli->status;
        }
        upgrade->has_raised = true;
        tell(cli, unit,
             scope_format(&cli->scope, "the cluster runs state machine version %" PRIu64 " now",
                          rules.most));
        if (is_assembly_node(unit) && rules.in_force < STATE_VERSION_6 &&
            rules.most >= STATE_VERSION_6) {
            status = describe_assembly(upgrade, unit);
        }
        rules.in_force = rules.most;
    } else if (is_behind) {
        tell(cli, unit,
             scope_format(&cli->scope, "state machine version %" PRIu64 " %s", rules.most,
                          rules.all_up && rules.least == rules.most
                              ? "is ready. First upgrade other machines' trustees, auditors and "
                                "deploy gates. Then back up, and raise it with a key that has the "
                                "power nodes: conclave host upgrade --raise --key FILE"
                              : "waits for the other hosts"));
    }
    (void)json_array_append_new(upgrade->versions,
                                json_pack("{s:s, s:s, s:s}", "unit", unit, "in_force",
                                          scope_number(&cli->scope, rules.in_force), "supported",
                                          scope_number(&cli->scope, rules.most)));
    return status;
}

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
    TRY(for_each_unit(&upgrade, nodes, upgrade_node));
    TRY(for_each_unit(&upgrade, assemblies, renew_files));
    bool has_restarted = json_array_size(upgrade.restarted) > 0;
    size_t stopped = tell_of_stopped(cli);
    if (!has_restarted && stopped == 0) {
        tell(cli, "this machine", "all services run the installed programs");
    }
    TRY(remote_upgrade(cli));
    TRY(for_each_unit(&upgrade, nodes, check_version));
    if (upgrade.has_described) { /* the hosts drop their own copies of these settings */
        TRY(for_each_unit(&upgrade, assemblies, renew_files));
        TRY(remote_upgrade(cli));
    }
    if (cli->output.json) {
        output_json(&cli->output, "host_upgrade",
                    json_pack("{s:b, s:O, s:O}", "changed",
                              has_restarted || upgrade.has_raised || upgrade.has_new_files,
                              "restarted", upgrade.restarted, "versions", upgrade.versions));
    }
    return 0;
}
