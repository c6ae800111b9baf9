/* conclave restore: creates a new cluster that continues from a backup.
 *
 * The happy path is: read the key or the recovery code -> verify the checksum -> verify the whole
 * backup -> check that the key may restore at the backup's end -> decrypt the private part -> sign
 * the command cluster.restore, and apply it after the last entry, as the nodes will -> write the
 * mailer's directory, keys, configurations and the genesis file. At their first start, the nodes
 * write their logs from the backup and the genesis. The failure modes are: a backup that is not
 * valid (reported as by verify), a key that may not restore, and a directory that is not empty. */
#include "commands/cluster/restore.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "commands/cluster/cluster_upgrade.h"
#include "proof/backup/backup_source.h"
#include "common/base/bounded_file.h"
#include "common/base/decimal.h"
#include "common/base/plural.h"
#include "commands/cluster/backup.h"
#include "commands/cluster/code_reach.h"
#include "commands/cluster/private_part.h"
#include "commands/cluster/restore_reads.h"
#include "commands/people/enrol.h"
#include "services/mailer/records.h"
#include "shell/frame/warnings.h"
#include "shell/terminal/progress.h"
#include "shared/session/session.h"
#include "shared/receipts/tlog_ask.h"
#include "commands/proof/verify_export.h"

struct restoring {
    struct init init;
    struct genesis_former former;
    char backup[CLI_PATH_BYTES]; /* absolute path */
    const char *own_parts;       /* the directory of this host's backups; NULL: none */
    uint64_t despite_index;      /* --despite-entry; 0: not given */
    bool disputed, is_rehearsal;
    struct audit_summary summary;
    struct backup_access access;
    struct code_reach reach;
    struct answer records;
    struct restore_shares *shares; /* NULL: the new cluster has no trustee to take them */
};

/* Checks that the directory is empty or does not exist. Otherwise files of another cluster could be
 * started together with the new cluster's. */
static int check_empty(struct cli *cli, const struct init *init)
{
    const char *found = NULL;
    DIR *entries = opendir(init->out);
    if (entries == NULL && errno == ENOENT) {
        return 0;
    }
    if (entries == NULL) {
        return cli_error(cli, CONCLAVE_IO, "", "%s cannot be read: %s", init->out, strerror(errno));
    }
    const struct dirent *entry;
    while (found == NULL && (entry = readdir(entries)) != NULL) {
        if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0) {
            found = scope_copy(&cli->scope, slice_of_text(entry->d_name));
        }
    }
    (void)closedir(entries);
    return found == NULL ? 0
                         : cli_error(cli, CONCLAVE_USAGE, "name an empty or a new directory",
                                     "%s is not empty (it has %s): the files of the restored "
                                     "cluster need a directory of their own",
                                     init->out, found);
}

/* Copies the recovery details that `conclaved recover` wrote into the backup's first line. They are
 * not signed, so mark_end later corrects them from the verified checkpoint. */
static void copy_recovery(struct genesis_former *former, struct answer head)
{
    struct answer recovery = answer_at(head, "recovery");
    uint64_t node = answer_u64(json_is_object(recovery.json) ? recovery : head, "node");
    former->recovered = json_is_object(recovery.json);
    former->recovered_node = node == 0 ? GENESIS_NODE_UNKNOWN : node;
    former->signed_leaves = answer_u64(recovery, "signed");
}

/* Marks the new genesis as recovered if no final checkpoint covers the end of the backup, because a
 * majority may never have stored the last entries. This overrides the backup's first line. */
static void mark_end(struct genesis_former *former, const struct audit_summary *summary)
{
    bool covered = summary->final_size == summary->leaves;
    former->recovered = former->recovered || !covered;
    former->decided_index = covered ? summary->last_index : summary->covered_index;
    if (former->signed_leaves < summary->final_size) {
        former->signed_leaves = summary->final_size;
    }
}

/* Reads the cluster's name from the first line of a backup with a valid checksum. Returns 0, or the
 * exit status if the file is not a backup. */
static int read_head(struct cli *cli, struct restoring *restoring)
{
    FILE *file = fopen(restoring->backup, "rbe");
    struct buffer text;
    char problem[BOUNDS_PROBLEM_BYTES];
    buffer_init(&text, BACKUP_LINE_BYTES_MAX);
    bool has_head = file != NULL && bounded_file_read_line(file, &text) == CONCLAVE_OK &&
                    backup_line_check(buffer_slice(&text), problem);
    struct answer head = answer_borrow(&cli->scope, NULL);
    if (has_head) {
        head.json = json_loadb((const char *)text.data, text.size, 0, NULL);
    }
    if (head.json != NULL) {
        head = answer_own(&cli->scope, head.json);
    }
    const char *given = args_text(&cli->args, "name");
    restoring->init.name =
        given != NULL ? given : scope_copy(&cli->scope, slice_of_text(answer_text(head, "name")));
    copy_recovery(&restoring->former, head);
    buffer_close(&text);
    if (file != NULL) {
        (void)fclose(file);
    }
    return cli->scope.failed ? cli_no_memory(cli) : init_check_name(cli, restoring->init.name);
}

/* Returns the id of the restorer who has this key, or NULL. */
static const char *owner_of(struct answer restorers, const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    answer_foreach (member, restorers, "") {
        answer_foreach (item, member, "keys") {
            if (key_answer_is(item, key)) {
                return answer_text(member, "id");
            }
        }
    }
    return NULL;
}

/* Sets cli->author to the restorer who has the recovery code. */
static int find_owner(struct cli *cli, const struct restoring *restoring, const char *hint)
{
    struct scope *scope = &cli->scope;
    const char *owner = owner_of(restoring->access.restorers, cli->key.public_key);
    if (owner == NULL) {
        return cli_error(
            cli, CONCLAVE_NOT_CHAIR,
            scope_join(scope, ". ", hint, code_reach_advice(scope, &restoring->reach)),
            "this code cannot restore the backup, which ends at %s: its owner may not "
            "restore, or it had been replaced, or it is so new that it needs a newer backup",
            scope_time(scope, restoring->summary.time_ms));
    }
    (void)snprintf(cli->author, sizeof cli->author, "%s", owner);
    return 0;
}

static int check_signer(struct cli *cli, struct audit *audit, const struct restoring *restoring)
{
    const char *hint = scope_format(&cli->scope,
                                    "this backup can be restored by %s: use --code, or --key FILE",
                                    backup_access_names(&restoring->access, false));
    if (args_given(&cli->args, "code")) {
        TRY(find_owner(cli, restoring, hint));
    }
    enum conclave_code code = audit_chair(audit, slice_of_text(cli->author), cli->key.public_key);
    switch (code) {
    case CONCLAVE_OK:
        return 0;
    case CONCLAVE_UNKNOWN_AUTHOR:
        return cli_error(cli, code, hint,
                         "the key file %s belongs to \"%s\", who is not a member in this backup",
                         cli->key_path, cli->author);
    case CONCLAVE_KEY_REVOKED:
        return cli_error(cli, code, hint, "in this backup, \"%s\" has another key than %s",
                         cli->author, cli->key_path);
    case CONCLAVE_NOT_ACTIVE:
    case CONCLAVE_NOT_CHAIR:
        return cli_error(cli, code, hint, "\"%s\", the owner of the key %s, %s in this backup",
                         cli->author, cli->key_path,
                         restoring->summary.has_constitution
                             ? "does not hold the power nodes"
                             : "is neither an active chair nor an operator");
    default:
        return cli_error(cli, code, NULL, "cannot read the chairs of the backup: %s",
                         conclave_code_text(code));
    }
}

/* Refuses a backup that the auditor's second opinion disputes, unless --despite-entry names the
 * disputed entry. */
static int check_dispute(struct cli *cli, struct restoring *restoring,
                         const struct verify_fault *dispute)
{
    restoring->disputed = dispute != NULL;
    if (dispute == NULL || dispute->index == restoring->despite_index) {
        return 0;
    }
    const char *hint = scope_format(
        &cli->scope,
        "signatures, decisions and roots are proven, so the nodes or the auditor have a bug. "
        "To restore what the nodes decided, add --despite-entry %" PRIu64,
        dispute->index);
    return cli_error(cli, CONCLAVE_NOT_PROVEN, hint,
                     "the auditor's second opinion differs at entry %" PRIu64 ": %s",
                     dispute->index, dispute->text);
}

/* Applies the restore command in the auditor, to check that the nodes will accept it. */
static int try_command(struct cli *cli, struct audit *audit, const struct init *init)
{
    const struct audit_command command = {.bytes = buffer_slice(&init->command),
                                          .code = CONCLAVE_OK};
    const struct audit_entry entry = {.index = init->former->index + 1,
                                      .batch = true,
                                      .time_ms = init->created_ms,
                                      .commands = &command,
                                      .command_count = 1,
                                      .with_internal_commands = init->former->recovered};
    enum conclave_code code = audit_entry(audit, &entry);
    return code == CONCLAVE_OK ? 0
                               : cli_error(cli, code, NULL, "cannot restore the backup: %s",
                                           code == CONCLAVE_NOT_PROVEN ? audit_fault(audit)->text
                                                                       : conclave_code_text(code));
}

static int open_records(struct cli *cli, struct restoring *restoring)
{
    const struct audit_summary *end = &restoring->summary;
    TRY(private_part_open(cli, &restoring->access, &restoring->records));
    if (restoring->records.json != NULL) {
        const char *id = scope_hex(&cli->scope, slice_of(end->cluster_id, sizeof end->cluster_id));
        mailer_set(
            restoring->records, RECORDS_PLACE,
            json_pack("{s:s, s:I}", "cluster", id, "index", (json_int_t)end->last_index + 1));
    }
    return 0;
}

static const char *mail_directory(struct cli *cli, const struct init *init)
{
    return scope_format(&cli->scope, "%s/mail", init->directory);
}

/* Creates the new cluster. Called when the backup is proven. */
static int make_cluster(struct cli *cli, struct audit *audit, const struct verify_fault *dispute,
                        void *context)
{
    struct restoring *restoring = context;
    struct genesis_former *former = &restoring->former;
    struct init *init = &restoring->init;
    struct audit_summary summary;
    audit_summary(audit, &summary);
    restoring->summary = summary;
    TRY(check_dispute(cli, restoring, dispute));
    TRY(check_signer(cli, audit, restoring));
    if (summary.former_count == GENESIS_FORMER_MAX) {
        return cli_error(cli, CONCLAVE_LIMIT_REACHED, "",
                         "this cluster has been restored %u times, which is the maximum",
                         GENESIS_FORMER_MAX);
    }
    TRY(open_records(cli, restoring));
    if (restoring->shares != nullptr) {
        TRY(restore_shares_collect(cli, audit, &restoring->access, restoring->shares));
    } else if (answer_count(restoring->access.sealed, "polls") > 0) {
        warnings_now(cli, "the open sealed polls need their trustees. Only `conclave host found "
                          "--restore` takes the key shares from hosts' backups");
    }
    if (restoring->access.new_operators[0] != '\0' && !restoring->is_rehearsal &&
        !args_given(&cli->args, "keep-operators")) {
        return cli_error(cli, CONCLAVE_NOT_SUPPORTED,
                         "add --keep-operators. To take the power away afterwards: conclave member "
                         "update ID --remove-role operator",
                         "a restore raises the state machine version, so the role operator would "
                         "give the power nodes to %s",
                         restoring->access.new_operators);
    }
    if (restoring->is_rehearsal) {
        return 0;
    }
    TRY(restore_reads_check(cli, audit, restoring->backup, restoring->own_parts));
    memcpy(former->clusters, summary.former, sizeof former->clusters);
    memcpy(former->clusters[summary.former_count], summary.cluster_id, sizeof summary.cluster_id);
    former->count = summary.former_count + 1;
    former->index = summary.last_index;
    former->leaves = summary.leaves;
    memcpy(former->digest, summary.digest, sizeof former->digest);
    memcpy(former->root, summary.root.bytes, sizeof former->root);
    mark_end(former, &summary);
    init->former = former;
    init->created_ms = summary.time_ms;
    bool writes_files = init->out != NULL;
    if (writes_files) {
        TRY(init_make_directory(cli, init));
        TRY(check_empty(cli, init));
    }
    TRY(init_sign(cli, init));
    TRY(try_command(cli, audit, init));
    if (writes_files && restoring->records.json != NULL) {
        TRY(records_store(cli, mail_directory(cli, init), restoring->records));
    }
    return writes_files ? init_write(cli, init) : 0;
}

static void print_restored(struct cli *cli, const struct restoring *restoring)
{
    const struct genesis_former *former = &restoring->former;
    const struct output *output = &cli->output;
    struct scope *scope = &cli->scope;
    if (!output->json && !output->quiet) {
        output_field(output, "backup", restoring->backup);
        output_field(output, "up to",
                     scope_format(scope, "entry %" PRIu64 ", " PLURAL_FORMAT, former->index,
                                  PLURAL(former->leaves, "leaf", "leaves")));
        output_field(
            output, "was",
            scope_hex(scope, slice_of(former->clusters[former->count - 1], AUTH_CLUSTER_ID_BYTES)));
        if (restoring->records.json != NULL) {
            uint64_t count = records_count_addresses(restoring->records);
            output_field(output, "mail",
                         scope_format(scope,
                                      PLURAL_FORMAT
                                      ", for conclave notify --serve --follow-settings --state %s",
                                      PLURAL(count, "address", "addresses"),
                                      mail_directory(cli, &restoring->init)));
        }
        if (restoring->disputed) {
            output_field(output, "despite",
                         scope_format(scope, "the auditor's second opinion on entry %" PRIu64,
                                      restoring->despite_index));
        }
        if (former->recovered) {
            const char *node = former->recovered_node == GENESIS_NODE_UNKNOWN
                                   ? "an unknown node"
                                   : scope_format(scope, "node %" PRIu64, former->recovered_node);
            output_field(output, "recovered",
                         scope_format(scope,
                                      "from %s; a majority has signed the log up to entry %" PRIu64,
                                      node, former->decided_index));
        }
    }
    if (args_given(&cli->args, "code")) {
        cli->key_path[0] = '\0'; /* there is no key file to name */
    }
    init_print(cli, &restoring->init, false);
}

/* Checks the backup's checksum, and keeps it for the genesis. The verification reads the same
 * file. */
static int check_backup(struct cli *cli, struct restoring *restoring, const char *path)
{
    struct codec_error error = {.text = "cannot find the absolute path"};
    struct progress progress = {
        .output = &cli->output, .clock = &clock_system, .action = "checking the checksum"};
    progress_begin(&progress);
    enum conclave_code code =
        backup_source_pin(path, restoring->backup)
            ? backup_source_check(restoring->backup, restoring->former.backup, &error)
            : CONCLAVE_IO;
    progress_end(&progress);
    restoring->init.backup = restoring->backup;
    if (code == CONCLAVE_OK) {
        return 0;
    }
    TRY(backup_check(cli, path)); /* explains the failure */
    return cli_error(cli, code, "", "%s: %s", path, error.text);
}

static int parse_options(struct cli *cli, struct restoring *restoring)
{
    struct init *init = &restoring->init;
    init->out = args_text(&cli->args, "out");
    init->tls = args_given(&cli->args, "tls");
    if (init->out == NULL) {
        return cli_usage(cli, "--out DIR is needed: the directory for the new cluster's files");
    }
    return init_parse_nodes(cli, init);
}

static int parse_despite(struct cli *cli, struct restoring *restoring)
{
    const char *despite = args_text(&cli->args, "despite-entry");
    if (despite != NULL &&
        (!decimal_parse_u64(despite, &restoring->despite_index) || restoring->despite_index == 0)) {
        return cli_usage(
            cli,
            "--despite-entry needs the log index that `conclave backup verify` names, not \"%s\"",
            despite);
    }
    return 0;
}

int restore_load_signer(struct cli *cli)
{
    if (!cli->key_loaded && !args_given(&cli->args, "code") && access(cli->key_path, F_OK) != 0 &&
        errno == ENOENT) {
        return cli_error(
            cli, CONCLAVE_NOT_FOUND,
            "add --code to enter a recovery code, or name your key file with --key FILE",
            "there is no key file %s", cli->key_path);
    }
    if (cli->key_loaded || !args_given(&cli->args, "code")) {
        return session_load_key(cli);
    }
    if (args_given(&cli->args, "key")) {
        return cli_usage(cli, "give only one of --code and --key");
    }
    TRY(enrol_read_code(cli, &cli->key));
    cli->key_loaded = true;
    return 0;
}

static int follow_replay(struct cli *cli, struct audit *audit, uint64_t index, void *context)
{
    struct restoring *restoring = context;
    return code_reach_follow(cli, &restoring->reach, audit, index);
}

/* Verifies the backup and signs the command. Also writes the files, if there is a directory for
 * them. */
static int restore(struct cli *cli, struct restoring *restoring, const char *path)
{
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    bool named;
    TRY(parse_despite(cli, restoring));
    /* A mistyped code is refused before the backup is read. */
    TRY(args_given(&cli->args, "code") ? restore_load_signer(cli) : 0);
    TRY(check_backup(cli, restoring, path));
    TRY(tlog_named_cluster(cli, cluster_id, &named));
    TRY(read_head(cli, restoring));
    TRY(restore_load_signer(cli));
    if (restoring->init.out != NULL) {
        /* check this before the verification, which takes minutes */
        TRY(init_check_new(cli, restoring->init.out));
        TRY(check_empty(cli, &restoring->init));
    }
    restoring->init.chair = cli->author;
    const struct verify_wish wish = {.path = restoring->backup,
                                     .cluster_id = named ? cluster_id : NULL,
                                     .first_receipt = cli->args.word_count, /* no receipts */
                                     .access = &restoring->access,
                                     .proven = make_cluster,
                                     .replayed = follow_replay,
                                     .context = restoring};
    int status = 0;
    if (args_given(&cli->args, "code")) {
        status = code_reach_open(cli, &restoring->reach, restoring->backup);
    }
    if (status == 0) {
        status = verify_export(cli, &wish);
    }
    code_reach_close(&restoring->reach);
    return status;
}

int restore_sign(struct cli *cli, const char *backup, const char *own_parts, struct init *init,
                 struct answer *records, struct restore_shares *shares)
{
    ASSERT(init->out == NULL);
    struct restoring *restoring = scope_allocate(&cli->scope, 1, sizeof *restoring);
    if (restoring == NULL) {
        return cli_no_memory(cli);
    }
    restoring->init = *init;
    restoring->own_parts = own_parts;
    restoring->shares = shares;
    int status = restore(cli, restoring, backup);
    *init = restoring->init;
    *records = restoring->records;
    return status;
}

int restore_rehearse(struct cli *cli, const char *backup, struct audit_summary *summary,
                     struct backup_access *access, struct answer *records,
                     struct restore_shares *shares)
{
    struct restoring restoring = {.is_rehearsal = true, .shares = shares};
    int status = restore(cli, &restoring, backup);
    *summary = restoring.summary;
    *access = restoring.access;
    *records = restoring.records;
    return status;
}

static int run_restore(struct cli *cli)
{
    struct restoring *restoring = scope_allocate(&cli->scope, 1, sizeof *restoring);
    if (restoring == NULL) {
        return cli_no_memory(cli);
    }
    buffer_init(&restoring->init.command, LIMIT_FRAME_BYTES);
    int status = parse_options(cli, restoring);
    if (status == 0) {
        status = restore(cli, restoring, args_word(&cli->args, 0));
    }
    if (status == 0) {
        print_restored(cli, restoring);
    }
    buffer_close(&restoring->init.command);
    return status;
}

static const struct args_option restore_options[] = {
    INIT_NODE_OPTION,
    INIT_OUT_OPTION,
    RESTORE_CODE_OPTION,
    {.name = "name",
     .argument = "NAME",
     .help = "The cluster's name (default: the name in the backup)"},
    INIT_TLS_OPTION,
    {.name = "cluster",
     .argument = "ID",
     .help = "The id of the cluster in the backup, 32 hex digits (CONCLAVE_CLUSTER)"},
    RESTORE_DESPITE_OPTION,
    CLUSTER_KEEP_OPERATORS_OPTION,
    ARGS_END};

static const struct command restore_commands[] = {
    {.summary = "Create a new cluster that continues from a backup",
     .usage = "FILE|DIR --node N=PEER,CLIENT... --out DIR [--key FILE | --code] [--name NAME]",
     .details =
         "Verifies the backup, and writes the same files as `conclave init`: keys and "
         "configurations of the nodes, and DIR/genesis, signed with the key file or the recovery "
         "code of a chair or an operator in the backup. Under a constitution that needs the power "
         "nodes; if nobody holds it, any active member can sign. A private part becomes the "
         "mailer's directory DIR/mail. Then prints how to start the nodes: each needs the genesis, "
         "the "
         "backup "
         "and an empty data directory, and continues from the end of the backup. The new cluster "
         "has all members, polls, ballots and decisions of the backup. Commands decided after the "
         "backup are missing. The cluster has a new id, so that it cannot be confused with the old "
         "one. Its log records the restore, the old cluster's id and who signed, who gains no "
         "right by it. If only the "
         "auditor's second opinion differs (`backup verify` says \"disputed\"), the command needs "
         "--despite-entry with the disputed entry. A wrong checksum, signature, decision or root "
         "is never accepted. Exit status: 1 if "
         "the backup is not proven, 2 if it is not a backup or the command is wrong, 3 if a file "
         "does not exist, 4 if the key's owner may not sign.",
     .examples = "conclave restore hive.backup --key alice.key --out ./hive-2 \\\n"
                 "  --node 1=127.0.0.1:7101,127.0.0.1:7201 \\\n"
                 "  --node 2=127.0.0.1:7102,127.0.0.1:7202 \\\n"
                 "  --node 3=127.0.0.1:7103,127.0.0.1:7203\n",
     .options = restore_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_restore},
};

const struct command_group cli_group_restore = {"restore", "Create a cluster from a backup",
                                                restore_commands, 1};
