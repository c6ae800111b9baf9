/* conclave host leave: stops and disables an assembly's services on this machine.
 *
 * The node stays in its cluster, because no host holds the power to remove a node.
 *
 * A hidden poll keeps the trustees that it had when it opened. So the host's trustee goes on
 * running while such a poll needs it, and its files cannot be deleted, unless the user gives the
 * polls up.
 *
 * --delete may destroy the last copy of the log, unless another voter answers. A terminal's user is
 * then asked, and otherwise the backups stay, with one that has the whole log. */
#include <inttypes.h>
#include <unistd.h>

#include "client/words/words.h"
#include "common/base/clock.h"
#include "shared/hosts/assembly.h"
#include "commands/host/daemon.h"
#include "commands/host/local_node.h"
#include "commands/host/owners.h"
#include "commands/host/system.h"
#include "commands/host/units.h"
#include "services/trustee/needed.h"
#include "shell/frame/program.h"
#include "shell/frame/warnings.h"
#include "shell/terminal/prompt.h"

struct leaving {
    struct host host;
    bool may_destroy;    /* the user has agreed to lose the last copy */
    const char *kept;    /* the last backup; NULL: none is kept */
    struct answer polls; /* the ids of the polls for which the trustee stays */
};

/* Refuses to stop a node without which the other nodes would lose their quorum. */
static int check_quorum(struct cli *cli, const struct host *host)
{
    struct cluster_view view = {.leader = SIZE_MAX};
    int status = assembly_use(cli, host);
    status = status == 0 ? local_node_look(cli, &view) : status;
    const char *id = scope_number(&cli->scope, host->node_id);
    if (status == 0 && view.leader != SIZE_MAX && view.voters > 1 &&
        !local_node_is_spare(&view, id)) {
        const char *hint = scope_format(&cli->scope,
                                        "first remove the node with `conclave cluster remove %s`, "
                                        "or bring other nodes up. --force stops it anyway",
                                        id);
        if (view.voters == 2) {
            hint = "first add a third host, and remove this one. To go on with one host, restore "
                   "a backup there (`conclave host found --restore`). --force stops it anyway";
        }
        status = cli_error(cli, CONCLAVE_NO_QUORUM_LEFT, hint,
                           "the cluster of %s needs node %s for its quorum", host->name, id);
    }
    cluster_view_close(&view);
    return status;
}

static int find_sole(struct cli *cli, const struct host *host, bool *is_sole)
{
    struct cluster_view view = {.leader = SIZE_MAX};
    TRY(assembly_use(cli, host));
    int status = local_node_look(cli, &view);
    *is_sole = view.leader != SIZE_MAX && view.voters == 1 &&
               !local_node_is_spare(&view, scope_number(&cli->scope, host->node_id));
    cluster_view_close(&view);
    return status;
}

/* Sets leaving->polls, or refuses --delete. */
static int guard_trustee(struct cli *cli, struct leaving *leaving)
{
    const struct host *host = &leaving->host;
    bool is_sole = false;
    TRY(trustee_needed_by(cli, host->places.trustee, &leaving->polls));
    if (answer_count(leaving->polls, "") == 0) {
        return 0;
    }
    if (args_given(&cli->args, "delete")) {
        return cli_error(
            cli, CONCLAVE_WRONG_STAGE,
            "leave without --delete, and repeat this when these polls have ended. "
            "With --give-up-polls, their ballots may never be counted",
            "nothing was stopped or deleted: this host's trustee is needed to count %s",
            words_and(leaving->polls));
    }
    /* Without its only node there is no cluster to serve, and a machine that moves must be still.
     */
    TRY(find_sole(cli, host, &is_sole));
    if (is_sole) {
        leaving->polls = words_list(&cli->scope);
    }
    return 0;
}

static void tell_of_trustee(struct cli *cli, const struct leaving *leaving)
{
    const char *unit = units_of(cli, leaving->host.name).trustee;
    const char *polls = words_and(leaving->polls);
    if (units_is_active(cli, unit)) {
        warnings_now(cli,
                     "this host's trustee goes on running, because it is needed to count %s. Keep "
                     "the machine on until then, and repeat this command",
                     polls);
    } else {
        warnings_now(cli,
                     "this host's trustee is needed to count %s, but is not running. Unless it has "
                     "moved to another machine, run `systemctl enable --now %s`",
                     polls, unit);
    }
}

static int take_down(struct cli *cli, const struct leaving *leaving, bool *changed)
{
    const struct host *host = &leaving->host;
    struct units units = units_of(cli, host->name);
    const char *const all[] = {units.timer, units.backup,  units.web,
                               units.mail,  units.trustee, units.node};
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        if (all[i] == units.trustee && answer_count(leaving->polls, "") > 0) {
            tell_of_trustee(cli, leaving);
            continue;
        }
        bool is_enabled = units_is_enabled(cli, all[i]);
        *changed = *changed || is_enabled || units_is_active(cli, all[i]);
        if (is_enabled) {
            TRY(units_run(cli, "disable", all[i]));
        }
        TRY(units_run(cli, "stop", all[i]));
    }
    return 0;
}

static int look_for_copies(struct cli *cli, const struct host *host, bool *has_copies)
{
    struct cluster_view view = {.leader = SIZE_MAX};
    *has_copies = false;
    if (access(assembly_ca(cli, host), F_OK) != 0) {
        return 0; /* an unfinished host cannot ask */
    }
    TRY(assembly_use(cli, host));
    int status = local_node_look(cli, &view);
    *has_copies = local_node_has_copies(&view, scope_number(&cli->scope, host->node_id));
    cluster_view_close(&view);
    return status;
}

/* Asks, or else backs up while node and mailer still run. The gateway stops first, so that it
 * accepts no vote after the backup. */
static int guard_last_copy(struct cli *cli, struct leaving *leaving)
{
    const struct host *host = &leaving->host;
    struct units units = units_of(cli, host->name);
    bool has_copies;
    TRY(look_for_copies(cli, host, &has_copies));
    if (has_copies) {
        return 0;
    }
    if (!cli->output.json && cli->output.terminal && isatty(STDIN_FILENO) == 1) {
        output_print(
            &cli->output, OUTPUT_NOTICE,
            "No other node of %s answers, so this may be the last copy of all its votes.\n",
            host->name);
        leaving->may_destroy =
            prompt_agrees(&cli->output, "Delete the log and the backups? [y/N]: ");
        return leaving->may_destroy
                   ? 0
                   : cli_error(cli, CONCLAVE_BAD_REQUEST,
                               "to keep a last backup and delete the rest, add </dev/null",
                               "nothing was stopped or deleted");
    }
    TRY(units_run(cli, "stop", units.web));
    if (units_is_active(cli, units.node) && units_try(cli, "start", units.backup)) {
        leaving->kept = host->places.backup_parts;
    }
    return 0;
}

static const char *last_path(struct cli *cli, const struct host *host, const char *suffix)
{
    return scope_format(&cli->scope, "/var/lib/conclave-last-%s-%" PRIu64 ".%s", host->name,
                        clock_wall_ms(&clock_system) / 1000, suffix);
}

/* Makes the last backup from the stopped node. Looks for copies again, because all hosts may be
 * leaving at the same time. */
static int recover_last_copy(struct cli *cli, struct leaving *leaving)
{
    const struct host *host = &leaving->host;
    const char *parts = host->places.backup_parts;
    bool has_copies;
    TRY(look_for_copies(cli, host, &has_copies));
    if (has_copies) {
        return 0;
    }
    if (!host_has_data(cli, host)) {
        leaving->kept = access(parts, F_OK) == 0 ? owners_backup_directory(cli, host) : NULL;
        return 0;
    }
    leaving->kept = last_path(cli, host, "backup");
    return host_daemon_recover(cli, host, leaving->kept)
               ? 0
               : cli_error(cli, CONCLAVE_IO,
                           "move that directory away, or repeat the command at a terminal",
                           "nothing was deleted: %s may have the last copy of the log, and cannot "
                           "be backed up",
                           host->places.data);
}

/* The private part of the last backup may be old or missing, so the mailer's directory stays too.
 * It makes way for a later assembly of this name, unless it is a mount point. */
static const char *keep_addresses(struct cli *cli, const struct host *host)
{
    const char *directory = host->places.mail_state;
    const char *aside = last_path(cli, host, "mail");
    return rename(directory, aside) == 0 ? aside : directory;
}

/* Deletes the settings last, so that the command can be repeated after an interruption. find(1)
 * follows no links, and empties a mount point, which cannot be removed. */
static int delete_files(struct cli *cli, const struct host *host, bool keeps_backups)
{
    const struct host_places *places = &host->places;
    const char *const directories[] = {places->data,
                                       places->web_state,
                                       places->trustee,
                                       keeps_backups ? "" : places->mail_state,
                                       keeps_backups ? "" : owners_backup_directory(cli, host),
                                       places->home};
    for (size_t i = 0; i < sizeof directories / sizeof *directories; i++) {
        const char *const words[] = {"find",      "-H", directories[i], "-xdev",
                                     "-mindepth", "1",  "-delete",      NULL};
        const char *output;
        const char *why = access(directories[i], F_OK) != 0
                              ? NULL
                              : program_ask(&cli->scope, words, slice_of_text(""), &output);
        if (why != NULL) {
            return cli_error(cli, CONCLAVE_IO, "", "%s cannot be deleted by find: %s",
                             directories[i], why);
        }
        (void)rmdir(directories[i]);
    }
    return 0;
}

static void print(struct cli *cli, const struct leaving *leaving, bool has_deleted)
{
    const struct output *output = &cli->output;
    const struct host *host = &leaving->host;
    output_print(output, OUTPUT_PLAIN, "the %sservices of %s are stopped and disabled\n",
                 answer_count(leaving->polls, "") > 0 ? "other " : "", host->name);
    if (leaving->kept != NULL) {
        output_print(output, OUTPUT_PLAIN, "its keys and log on this machine are deleted\n");
    } else if (has_deleted) {
        output_print(output, OUTPUT_PLAIN,
                     "its keys, log, backups and mail addresses on this machine are deleted\n");
    } else {
        output_print(
            output, OUTPUT_PLAIN,
            "its log stays in %s: unless the node was removed, `conclave host join --name %s` "
            "starts the services again. --delete deletes all files\n",
            host->places.data, host->name);
    }
    output_print(output, OUTPUT_PLAIN,
                 "Unless the node runs on another machine or was removed already, a holder of the "
                 "power nodes removes it:\n  conclave cluster remove %" PRIu64 "\n",
                 host->node_id);
}

int host_run_leave(struct cli *cli)
{
    struct leaving leaving = {.polls = words_list(&cli->scope)};
    struct host *host = &leaving.host;
    bool deletes = args_given(&cli->args, "delete");
    bool changed = deletes;
    TRY(units_check_access(cli));
    TRY(assembly_open(cli, args_word(&cli->args, 0), host));
    if (!args_given(&cli->args, "force") && units_is_active(cli, units_of(cli, host->name).node)) {
        TRY(check_quorum(cli, host));
    }
    if (!args_given(&cli->args, "give-up-polls")) {
        TRY(guard_trustee(cli, &leaving));
    }
    TRY(deletes ? guard_last_copy(cli, &leaving) : 0);
    TRY(take_down(cli, &leaving, &changed));
    if (deletes && !leaving.may_destroy && leaving.kept == NULL) {
        TRY(recover_last_copy(cli, &leaving));
    }
    if (leaving.kept != NULL) {
        warnings_now(cli,
                     "no other node answers, so the backups are kept. The last one is in %s, and "
                     "mail addresses are in %s",
                     leaving.kept, keep_addresses(cli, host));
    }
    TRY(deletes ? delete_files(cli, host, leaving.kept != NULL) : 0);
    if (cli->output.json) {
        output_json(&cli->output, "host_left",
                    json_pack("{s:b, s:s, s:s, s:b, s:s?, s:O}", "changed", changed, "name",
                              host->name, "node", scope_number(&cli->scope, host->node_id),
                              "deleted", deletes, "kept", leaving.kept, "trustee_stays_for",
                              leaving.polls.json));
    } else if (!cli->output.quiet) {
        print(cli, &leaving, deletes);
    }
    return 0;
}
