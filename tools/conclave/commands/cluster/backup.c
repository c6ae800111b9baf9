/* conclave backup: saves the whole log to a file, and inspects and verifies such files. */
#include "commands/cluster/backup.h"

#include <inttypes.h>

#include "client/trouble/backup.h"
#include "common/codec/envelope.h"
#include "proof/backup/backup_source.h"
#include "shell/frame/cli.h"
#include "shell/files/out_file.h"
#include "shell/terminal/progress.h"
#include "shared/receipts/tlog_ask.h"
#include "shared/session/session.h"
#include "commands/cluster/private_part.h"
#include "commands/proof/verify_export.h"

#define HOURS_MAX 8760u

int backup_check(struct cli *cli, const char *path)
{
    struct codec_error error = {.text = ""};
    struct progress progress = {
        .output = &cli->output, .clock = &clock_system, .action = "checking the checksum"};
    progress_begin(&progress);
    enum conclave_code code = backup_source_check(path, NULL, &error);
    progress_end(&progress);
    const char *damaged = backup_is_incremental(path)
                              ? "take that file from another copy, or name the last good part "
                                "instead of the directory"
                              : "try another copy of the file, or an older backup";
    const char *hint = code == CONCLAVE_NOT_PROVEN ? damaged
                       : code == CONCLAVE_BAD_REQUEST
                           ? "`conclave backup save` makes backups. Check an export "
                             "with `conclave verify --export`"
                       : code == CONCLAVE_BAD_VERSION
                           ? "use the release that made the backup, or a newer one"
                           : "";
    return code == CONCLAVE_OK ? 0 : cli_error(cli, code, hint, "%s: %s", path, error.text);
}

/* Writes the result of a verification in the text format of Prometheus. `taken_ms` is 0 if the
 * backup was not proven. */
static int write_metrics(struct cli *cli, const char *path, int verify_status, uint64_t taken_ms,
                         bool lacks_private)
{
    const char *assembly = args_text(&cli->args, "assembly");
    const char *labels =
        assembly == NULL ? "" : scope_format(&cli->scope, "{assembly=\"%s\"}", assembly);
    const char *text = scope_format(
        &cli->scope,
        "# HELP conclave_backup_verify_status The exit status of conclave backup verify.\n"
        "# TYPE conclave_backup_verify_status gauge\n"
        "conclave_backup_verify_status%s %d\n"
        "# HELP conclave_backup_saved_timestamp_seconds When the verified backup was "
        "saved; 0 if it is not proven.\n"
        "# TYPE conclave_backup_saved_timestamp_seconds gauge\n"
        "conclave_backup_saved_timestamp_seconds%s %" PRIu64 "\n",
        labels, verify_status, labels, taken_ms / 1000);
    if (lacks_private) {
        text = scope_format(
            &cli->scope,
            "%s# HELP conclave_backup_private_outdated The mail addresses were not saved.\n"
            "# TYPE conclave_backup_private_outdated gauge\n"
            "conclave_backup_private_outdated%s 1\n",
            text, labels);
    }
    return cli->scope.failed ? cli_no_memory(cli)
                             : out_file_write(cli, path, slice_of_text(text), NULL);
}

static int check_assembly(struct cli *cli)
{
    const char *assembly = args_text(&cli->args, "assembly");
    if (assembly != NULL && !envelope_id_valid(slice_of_text(assembly))) {
        return cli_usage(cli, "--assembly: '%s' is not the name of an assembly", assembly);
    }
    return 0;
}

/* A success writes no metrics, because it counts only when it is verified. */
static int run_save(struct cli *cli)
{
    const char *metrics = args_text(&cli->args, "metrics");
    struct trouble_backup last;
    TRY(check_assembly(cli));
    int status = backup_run_save(cli);
    if (status != 0 && metrics != NULL) {
        (void)trouble_backup_read(metrics, &last);
        (void)write_metrics(cli, metrics, status, last.saved_ms, false);
    }
    return status;
}

static int run_report(struct cli *cli)
{
    const char *path = args_word(&cli->args, 0);
    uint64_t hours;
    TRY(cli_number(cli, "hours", 1, HOURS_MAX, 24, &hours));
    TRY(session_connect(cli));
    return trouble_backup_report(cli->client, path, cli->key_path, hours)
               ? 0
               : cli_error(cli, CONCLAVE_UNREACHABLE,
                           "the file must be readable, the key the reader key of a host, and that "
                           "host's node must run",
                           "%s could not be reported", path);
}

static int run_verify(struct cli *cli)
{
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    bool named;
    uint64_t taken_ms = 0;
    const char *metrics = args_text(&cli->args, "metrics");
    struct backup_access access = {.state = PRIVATE_MISSING};
    struct verify_wish wish = {.path = args_word(&cli->args, 0),
                               .first_receipt = 1,
                               .taken_ms = &taken_ms,
                               .access = &access};
    TRY(check_assembly(cli));
    int status = tlog_named_cluster(cli, cluster_id, &named);
    if (status == 0) {
        status = backup_check(cli, wish.path);
    }
    wish.cluster_id = named ? cluster_id : NULL;
    if (status == 0) {
        status = verify_export(cli, &wish);
    }
    int written = metrics == NULL ? 0
                                  : write_metrics(cli, metrics, status, taken_ms,
                                                  private_part_is_lacking(cli, &access));
    return written != 0 && (status == 0 || status == VERIFY_IN_PART) ? written : status;
}

static const struct args_option verify_options[] = {
    {.name = "cluster",
     .argument = "ID",
     .help = "The id of the expected cluster, 32 hex digits (CONCLAVE_CLUSTER)"},
    {.name = "metrics",
     .argument = "FILE",
     .help = "Write the result to FILE as metrics for Prometheus, also if it is bad"},
    {.name = "assembly",
     .argument = "NAME",
     .help = "Give the metrics this label, on a machine that backs up several assemblies"},
    ARGS_END};

static const struct args_option report_options[] = {
    {.name = "hours", .argument = "N", .help = "The time between two backups (default 24)"},
    ARGS_END};

static const struct command backup_commands[] = {
    {.verb = "save",
     .summary = "Save the cluster's whole log and state digest to a file, read from a follower",
     .usage = "(FILE [--force] | --incremental DIR) [--fast] [--metrics FILE]",
     .details = "The backup has every log entry up to the last one at the start of the command, "
                "the decisions, the state's digest at that entry, the newest checkpoint signed by "
                "a majority of the nodes, the proof that this checkpoint covers the log, and a "
                "checksum. It is read from a follower, and slowly while members vote, so that they "
                "do not notice it. If only the leader answers, it is read from the leader, and the "
                "command reports this. The file gets its name only when it is complete, so an "
                "interrupted backup leaves nothing. With --stale the command needs no quorum, and "
                "saves what the asked node has.\n\n"
                "With --incremental, each run adds one file to the directory: a part with the "
                "entries since the last run. The first part has the whole log. `backup verify`, "
                "`backup inspect` and `restore` take the directory, or a part to use the backup as "
                "it was then. The command refuses to continue if a part is missing, or if the "
                "cluster has another id or another history than the backup. With a host's reader "
                "key it also replaces DIR/private: the mail addresses and logins, encrypted to "
                "those who may restore. If no mailer answers, it warns, and keeps the old file.",
     .manual = "Exit status: 1 if nothing was written, a part is missing, or the cluster has "
               "another history; 2 if the file exists; 4 if you may not read, or the directory "
               "belongs to another cluster; 5 without a quorum, or while another backup is "
               "written there. Only a crash on a file system like NFS can leave a file "
               "NAME.*.partial, which the next run removes.",
     .examples = "conclave backup save hive.backup && conclave backup verify hive.backup\n"
                 "conclave backup save --incremental /var/backups/hive\n",
     .options = backup_save_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_save},
    {.verb = "inspect",
     .summary =
         "Show the contents of a backup: the last entry, its time, and the number of commands",
     .usage = "FILE|DIR",
     .details = "Reads the whole backup and checks only its checksum. `conclave backup verify` "
                "checks everything. A large backup needs a temporary file of about a tenth of its "
                "size, in TMPDIR or /var/tmp. Exit status: 0, or 1 if the checksum does not match "
                "or a part is missing.",
     .examples = "conclave backup inspect hive.backup\n"
                 "conclave backup inspect hive.backup --json | jq '.commands'\n",
     .words_min = 1,
     .words_max = 1,
     .run = backup_run_inspect},
    {.verb = "verify",
     .summary = "Verify a backup without a server: every byte, signature, decision and root",
     .usage = "FILE|DIR [RECEIPT ...] [--cluster ID] [--metrics FILE]",
     .details =
         "Checks the checksum, and then everything that `conclave verify --export` checks: the "
         "signature and decision of every command, a recount of every poll, and the Merkle tree "
         "against the checkpoint. Also checks that the entries lead "
         "to the state digest that the node reported. The receipts given must agree with the "
         "backup. Names who could restore it, and who could read its private part. "
         "Exit status: 0 if everything is proven, 1 if something is wrong (the message "
         "says what), 2 if the file is not a backup, 3 if the file does not exist, 8 if nothing is "
         "wrong but no majority of the nodes is known to have signed the last entries, 9 if the "
         "proof holds but the auditor's second opinion on rights, steps or counts differs, or "
         "trustees have signed a false result.",
     .manual = "The metrics are the exit status and the time at which the backup was saved. The "
               "systemd unit conclave-backup.timer saves and verifies a backup every night.",
     .examples = "conclave backup verify hive.backup --cluster 59a7b4e3562e6d723599209c00ddf91e\n"
                 "conclave backup verify hive.backup ./receipts/*.tlog-proof\n",
     .options = verify_options,
     .words_min = 1,
     .words_max = CLI_WORDS_ANY,
     .run = run_verify},
    {.verb = "report",
     .summary = "Tell this host's node whether the last backup has failed or is old",
     .usage = "FILE [--hours N]",
     .details = "FILE is that of --metrics of `save` and `verify`. Use the host's reader key, and "
                "repeat the command every 10 seconds. With systemd the gateway does this.",
     .examples = "conclave backup report /backups/metrics/metrics.txt --hours 6\n",
     .options = report_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_report},
};

const struct command_group cli_group_backup = {"backup", "Save, inspect and verify backups",
                                               backup_commands, COMMANDS_COUNT(backup_commands)};
