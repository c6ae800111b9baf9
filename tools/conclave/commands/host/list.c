/* conclave host list and env: show the assemblies of this machine. Neither needs root. */
#include <string.h>

#include "client/trouble/backup.h"
#include "shared/session/session.h"
#include "shared/hosts/assembly.h"
#include "commands/host/hosting.h"
#include "commands/host/local_node.h"
#include "commands/host/owners.h"
#include "commands/host/reach.h"
#include "commands/host/remote.h"
#include "shared/hosts/settings.h"
#include "commands/host/system.h"
#include "commands/host/units.h"

/* Sets `troubles`. The backup's own result counts too, because a node learns it later. */
static const char *find_health(struct cli *cli, const struct host *host, bool has_backup_failed,
                               struct answer *troubles)
{
    *troubles = answer_own(&cli->scope, json_array());
    if (!units_is_enabled(cli, units_of(cli, host->name).node)) {
        return host->finished ? "left" : "unfinished";
    }
    struct cluster_view view = {.leader = SIZE_MAX};
    const char *health = "unknown";
    if (assembly_use(cli, host) == 0 && local_node_look(cli, &view) == 0) {
        *troubles = trouble_list_worded(trouble_health(&cli->scope, &view));
        /* A copy of a machine reaches the node of the original. */
        bool has_trouble = has_backup_failed || answer_count(*troubles, "") > 0 ||
                           !units_is_active(cli, units_of(cli, host->name).node);
        health = has_trouble && strcmp(view.health, "healthy") == 0 ? "degraded" : view.health;
        if (host->finished &&
            local_node_is_removed(&view, scope_number(&cli->scope, host->node_id))) {
            health = "removed";
        }
    }
    cluster_view_close(&view);
    return health;
}

static json_t *describe(struct cli *cli, struct host *host)
{
    struct scope *scope = &cli->scope;
    struct units units = units_of(cli, host->name);
    const char *const services[] = {units.node, units.web, units.trustee, units.mail, units.timer};
    json_t *stopped = json_array();
    for (size_t i = 0; i < sizeof services / sizeof *services; i++) {
        if (!units_is_active(cli, services[i])) {
            (void)json_array_append_new(stopped, json_string(services[i]));
        }
    }
    struct trouble_backup backup;
    (void)trouble_backup_read(host_path(cli, owners_backup_directory(cli, host), "backup.prom"),
                              &backup);
    struct answer cluster = units_is_enabled(cli, units.node)
                                ? host_ask_cluster(cli, host, HOST_BRIEF_MS)
                                : answer_borrow(scope, NULL);
    hosting_learn(cli, host, cluster);
    struct answer troubles;
    const char *health =
        find_health(cli, host, backup.has_failed || backup.copy_problem[0] != '\0', &troubles);
    return json_pack("{s:s, s:s, s:s, s:s?, s:s?, s:s?, s:s, s:s?, s:o, s:s, s:b, s:O}", "name",
                     host->name, "node", scope_number(scope, host->node_id), "cluster",
                     scope_hex(scope, slice_of(host->cluster, sizeof host->cluster)), "peer_port",
                     host->settings[HOST_PEER], "client_port", host->settings[HOST_CLIENT], "site",
                     host_site(cli, host), "health", health, "last_backup",
                     backup.saved_ms == 0 ? NULL : scope_number(scope, backup.saved_ms), "stopped",
                     stopped, "certificate", hosting_certificate(cli, host), "settings_current",
                     cluster.json != NULL, "troubles", troubles.json);
}

static void print_table(const struct output *output, struct answer list)
{
    static const struct {
        const char *header, *template;
    } columns[] = {{"NAME", "{name}"},
                   {"NODE", "{node}"},
                   {"PORTS", "{peer_port} {client_port}"},
                   {"SITE", "{site}"},
                   {"HEALTH", "{health}"},
                   {"LAST BACKUP", "{last_backup:time|none}"},
                   {"CERTIFICATE", "{certificate}"}};
    struct output_table table;
    output_table_init(&table);
    for (size_t i = 0; i < sizeof columns / sizeof *columns; i++) {
        output_table_column(&table, columns[i].header, OUTPUT_LEFT);
    }
    answer_foreach (assembly, list, "assemblies") {
        for (size_t i = 0; i < sizeof columns / sizeof *columns; i++) {
            output_table_cell(&table, answer_format(assembly, columns[i].template));
        }
    }
    output_table_finish(&table, output, "this machine has no assembly");
    answer_foreach (assembly, list, "assemblies") {
        if (answer_count(assembly, "stopped") > 0 && !answer_is(assembly, "health", "left")) {
            output_print(output, OUTPUT_NOTICE, "%s\n",
                         answer_format(assembly, "not running: {stopped:list}"));
        }
        if (answer_is(assembly, "health", "left")) {
            output_print(
                output, OUTPUT_DIM, "%s\n",
                answer_format(assembly,
                              "{name}: unless its node was removed or has moved, `conclave "
                              "host join --name {name}` starts it again"));
        }
        if (answer_is(assembly, "health", "removed")) {
            output_print(output, OUTPUT_NOTICE, "%s\n",
                         answer_format(assembly,
                                       "{name}: the cluster no longer lists this node. "
                                       "`conclave host leave {name}` stops its services"));
        }
        answer_foreach (trouble, assembly, "troubles") {
            health_print(output, trouble);
        }
        if (!answer_has(assembly, "settings_current") && !answer_is(assembly, "health", "left")) {
            output_print(output, OUTPUT_DIM, "%s\n",
                         answer_format(assembly, "{name}: the site and the certificate are as last "
                                                 "known; asking for them needs sudo and a quorum"));
        }
    }
}

int host_run_list(struct cli *cli)
{
    struct directory names = assembly_names(cli);
    struct answer list = answer_own(&cli->scope, json_pack("{s:[]}", "assemblies"));
    int status = 0;
    for (size_t i = 0; i < names.count; i++) {
        struct host host;
        int result = assembly_open(cli, names.names[i], &host);
        status = status == 0 ? result : status;
        if (result == 0 &&
            json_array_append_new(answer_at(list, "assemblies").json, describe(cli, &host)) != 0) {
            scope_fail(&cli->scope);
        }
    }
    if (!cli_printed(cli, "assemblies", list)) {
        print_table(&cli->output, list);
    }
    return status;
}

int host_run_env(struct cli *cli)
{
    const char *name = cli->args.word_count > 0 ? args_word(&cli->args, 0)
                                                : assembly_only_name(cli);
    struct host host;
    if (name == NULL) {
        return cli->status;
    }
    TRY(assembly_open(cli, name, &host));
    json_t *variables = scope_json(
        &cli->scope,
        json_pack("{s:s, s:s, s:s}", "CONCLAVE_ENDPOINTS", assembly_endpoints(cli, &host),
                  "CONCLAVE_CA", assembly_ca(cli, &host), "CONCLAVE_CLUSTER",
                  scope_hex(&cli->scope, slice_of(host.cluster, sizeof host.cluster))));
    if (cli_printed(cli, "environment", answer_borrow(&cli->scope, variables))) {
        return 0;
    }
    const char *variable;
    const json_t *value;
    json_object_foreach(variables, variable, value)
    {
        output_print(&cli->output, OUTPUT_PLAIN, "export %s=%s\n", variable,
                     remote_quote(&cli->scope, scope_safe(&cli->scope, json_string_value(value))));
    }
    return 0;
}
