/* conclave host backup: runs the nightly backups now. Their units do the work, so that it runs as
 * the backup's user and in its sandbox. */
#include <unistd.h>

#include "shared/session/session.h"
#include "shared/hosts/assembly.h"
#include "commands/host/system.h"
#include "commands/host/units.h"

/* Runs one backup, and adds its result to `results`. Returns its exit status. */
static int back_up(struct cli *cli, const char *name, const char *unit, json_t *results)
{
    int status = units_run(cli, "start", unit);
    if (json_array_append_new(results,
                              json_pack("{s:s, s:b}", "name", name, "saved", status == 0)) != 0) {
        scope_fail(&cli->scope);
    }
    if (status == 0 && !cli->output.json && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "%s: saved and verified\n", name);
    }
    return status;
}

/* Backs up all assemblies that this machine has not left, and a cluster from `conclave init` whose
 * backup is set up. Returns the exit status of the first failure. */
static int back_up_all(struct cli *cli, json_t *results)
{
    struct directory names = assembly_names(cli);
    int status = access("/etc/conclave/backup.env", F_OK) == 0
                     ? back_up(cli, "conclave-backup", "conclave-backup.service", results)
                     : 0;
    for (size_t i = 0; i < names.count; i++) {
        struct units units = units_of(cli, names.names[i]);
        int result = units_is_enabled(cli, units.node)
                         ? back_up(cli, names.names[i], units.backup, results)
                         : 0;
        status = status == 0 ? result : status;
    }
    return json_array_size(results) > 0
               ? status
               : cli_error(cli, CONCLAVE_NOT_FOUND, "", "this machine has no assembly to back up");
}

int host_run_backup(struct cli *cli)
{
    const char *name = args_word(&cli->args, 0);
    struct host host;
    TRY(units_check_access(cli));
    if (name != NULL) {
        TRY(assembly_open(cli, name, &host));
    }
    json_t *results = scope_json(&cli->scope, json_array());
    int status = name != NULL ? back_up(cli, name, units_of(cli, name).backup, results)
                              : back_up_all(cli, results);
    if (cli->output.json) {
        output_json(&cli->output, "host_backup", json_pack("{s:O}", "assemblies", results));
    }
    return status;
}
