/* conclave host backup: runs the nightly backups now. Their units do the work, so that it runs as
 * the backup's user and in its sandbox. With --copy-to, first sets the assembly's off-site copy. */
#include <string.h>
#include <unistd.h>

#include "shared/session/session.h"
#include "shared/hosts/assembly.h"
#include "client/trouble/backup.h"
#include "common/base/clock.h"
#include "commands/cluster/offsite.h"
#include "commands/host/host_commands.h"
#include "commands/host/system.h"
#include "commands/host/units.h"
#include "shell/frame/warnings.h"

#define README                                                                                    \
    "Each folder here is a backup of Conclave. `conclave backup rehearse` tests the newest one, " \
    "and `conclave host found --restore` restores it.\n"

struct storage {
    struct host host;
    struct answer setting;
};

/* Adds the remote's configuration to the setting, and writes and reads a file as the hosts will.
 * Returns NULL, or the problem. */
static const char *try_remote(struct cli *cli, struct answer setting)
{
    struct rclone rclone = rclone_open(cli, "");
    const char *problem = rclone_run(&rclone, "", "config", "dump");
    if (problem != NULL) {
        return problem;
    }
    (void)json_object_set_new(setting.json, "config", json_loads(rclone.output, 0, NULL));
    problem = rclone_open_setting(&rclone, setting);
    const char *path = rclone_path(&cli->scope, rclone.root, "CONCLAVE.txt");
    problem = problem != NULL ? problem : rclone_run(&rclone, README, "rcat", path);
    problem = problem != NULL ? problem : rclone_run(&rclone, "", "cat", path);
    return problem != NULL || strcmp(rclone.output, README) == 0
               ? problem
               : "a file that was written there cannot be read";
}

/* Runs as the mailer's user. The latest setting wins among the hosts, whatever their clocks say. */
static int store_setting(struct cli *cli, void *context)
{
    struct storage *storage = context;
    const char *path = host_path(cli, storage->host.places.mail_state, OFFSITE_SETTING);
    uint64_t earlier_ms = answer_u64(host_read_json(cli, path), "given");
    uint64_t now_ms = clock_wall_ms(&clock_system);
    json_t *given = json_integer((json_int_t)(now_ms > earlier_ms ? now_ms : earlier_ms + 1));
    return json_object_set_new(storage->setting.json, "given", given) != 0
               ? cli_no_memory(cli)
               : host_write_json(cli, &storage->host, path, storage->setting.json, 0600);
}

/* Sets `name` to the assembly whose remote it has set. */
static int set_remote(struct cli *cli, const char *remote, const char **name)
{
    struct storage storage;
    bool is_off = strcmp(remote, "off") == 0;
    if (!is_off && !rclone_is_remote(remote)) {
        return cli_usage(cli, "--copy-to needs REMOTE:PATH, with a remote of rclone, or off");
    }
    TRY(host_open_named(cli, &storage.host));
    *name = storage.host.name;
    if (!units_is_active(cli, units_of(cli, *name).mail)) {
        return cli_error(
            cli, CONCLAVE_CONFIG, "start it; after a new package, run `conclave host upgrade`",
            "the mailer passes this setting on to the other hosts, but it does not run");
    }
    storage.setting =
        answer_own(&cli->scope, json_pack("{s:s*}", "remote", is_off ? NULL : remote));
    const char *problem = is_off ? NULL : try_remote(cli, storage.setting);
    if (problem != NULL) {
        return cli_error(cli, CONCLAVE_CONFIG,
                         "`rclone config` defines a remote. Name its file with --rclone-config",
                         "nothing was changed, because the remote cannot be used: %s", problem);
    }
    return host_act_as(cli, &storage.host, HOST_MAIL_USER, store_setting, &storage);
}

/* Runs one backup, and adds its result to `results`. Returns its exit status. */
static int back_up(struct cli *cli, const char *name, const char *unit, json_t *results)
{
    int status = units_run(cli, "start", unit);
    const char *path = scope_format(&cli->scope, "/var/lib/conclave-backup-%s/backup.prom", name);
    struct trouble_backup backup;
    (void)trouble_backup_read(path, &backup);
    bool is_saved = status == 0 || (!backup.has_failed && backup.copy_problem[0] != '\0');
    bool is_copied = status == 0 && backup.is_copied;
    if (json_array_append_new(results, json_pack("{s:s, s:b, s:b}", "name", name, "saved", is_saved,
                                                 "copied", is_copied)) != 0) {
        scope_fail(&cli->scope);
    }
    if (is_saved && !cli->output.json && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "%s: saved and verified%s\n", name,
                     is_copied ? ", and copied off-site" : "");
        output_field(&cli->output, "no copy", backup.copy_problem);
    }
    if (is_copied && backup.plain_copies[0] != '\0') {
        warnings_now(cli, OFFSITE_PLAIN_ADVICE "%s", backup.plain_copies);
    }
    if (is_saved && backup.lacks_private) {
        return cli_error(cli, CONCLAVE_UNREACHABLE, units_journal_hint(cli, unit),
                         "the current key shares and mail addresses were not saved");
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
    if (args_given(&cli->args, "copy-to")) {
        TRY(set_remote(cli, args_text(&cli->args, "copy-to"), &name));
    } else if (args_given(&cli->args, "rclone-config")) {
        return cli_usage(cli, "--rclone-config goes with --copy-to");
    }
    json_t *results = scope_json(&cli->scope, json_array());
    int status = name != NULL ? back_up(cli, name, units_of(cli, name).backup, results)
                              : back_up_all(cli, results);
    if (cli->output.json) {
        output_json(&cli->output, "host_backup", json_pack("{s:O}", "assemblies", results));
    }
    return status;
}
