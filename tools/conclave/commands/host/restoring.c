/* See restoring.h. */
#include "commands/host/restoring.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "client/words/words.h"
#include "commands/cluster/offsite.h"
#include "commands/cluster/restore.h"
#include "commands/host/reach.h"
#include "commands/people/enrol.h"
#include "proof/backup/backup_source.h"
#include "services/mailer/records.h"
#include "services/trustee/shares.h"
#include "shell/files/directory.h"
#include "shell/frame/warnings.h"

static const char *note_path(struct cli *cli, const struct host *host)
{
    return host_path(cli, host->places.home, "restored");
}

static bool has_parts(struct cli *cli, const struct host *host)
{
    return access(host_path(cli, host->places.backup_parts, "000001.backup"), F_OK) == 0;
}

static bool has_checksum(struct cli *cli, const char *backup, const char *expected)
{
    uint8_t checksum[BACKUP_SHA256_BYTES];
    struct codec_error error; /* a damaged backup is another one */
    return backup_source_check(backup, checksum, &error) == CONCLAVE_OK &&
           strcmp(expected, scope_hex(&cli->scope, slice_of(checksum, sizeof checksum))) == 0;
}

static int refuse_data(struct cli *cli, const struct host *host)
{
    return cli_error(
        cli, CONCLAVE_CONFIG,
        "if the cluster is lost, stop the node, move that directory away, and repeat the "
        "command. Keep it: `conclaved recover` may find later votes there than in the backup",
        "nothing was restored, because %s has the data of a node", host->places.data);
}

int host_restore_fetch(struct cli *cli, const struct host *host, const char **backup,
                       struct answer *all, bool *is_repeated)
{
    const char *earlier = host_read(cli, note_path(cli, host));
    bool has_data = host_has_data(cli, host);
    if (has_data && earlier == NULL) {
        return refuse_data(cli, host);
    }
    struct answer sources = words_list(&cli->scope);
    bool names_own = false;
    for (size_t i = 0; i < args_count(&cli->args, "restore"); i++) {
        const char *source = args_nth(&cli->args, "restore", i);
        words_add(sources, source);
        names_own = names_own || strcmp(directory_absolute_path(&cli->scope, source),
                                        host->places.backup_parts) == 0;
    }
    /* The first run has moved the host's own backup aside. */
    *is_repeated = has_data && host->finished && !has_parts(cli, host) && names_own;
    if (*is_repeated) {
        return 0;
    }
    TRY(has_data && host->finished ? 0 : restore_load_signer(cli));
    TRY(offsite_fetch(cli, sources, backup, all));
    *is_repeated = earlier != NULL && has_checksum(cli, *backup, earlier);
    return has_data && !*is_repeated ? refuse_data(cli, host) : 0;
}

struct delivery {
    const char *directory;
    struct answer records;
};

static int deliver(struct cli *cli, void *context)
{
    const struct delivery *delivery = context;
    return records_store(cli, delivery->directory, delivery->records);
}

/* Keeps the shares of an earlier restore, which this backup may lack. */
static int deliver_shares(struct cli *cli, void *context)
{
    const struct delivery *delivery = context;
    struct answer earlier = shares_read_restored(&cli->scope, delivery->directory);
    struct answer set = json_is_object(earlier.json) ? earlier
                                                     : answer_own(&cli->scope, json_object());
    if (json_object_update_recursive(set.json, delivery->records.json) != 0) {
        return cli_no_memory(cli);
    }
    if (!shares_write_restored(delivery->directory, set)) {
        return cli_error(cli, CONCLAVE_IO, "", "the key shares cannot be written to %s: %s",
                         delivery->directory, strerror(errno));
    }
    return 0;
}

int host_restore_sign(struct cli *cli, struct host *host, const char *backup, struct answer all,
                      struct init *init)
{
    /* An operator who brings one trustee's secret may bring the others to `host join`. */
    struct restore_shares shares = {.backups = all,
                                    .refuses_loss = !args_given(&cli->args, "give-up-polls") &&
                                                    host->saved_trustee == nullptr};
    struct delivery delivery = {.directory = host->places.mail_state};
    TRY(restore_sign(cli, backup, host->places.backup_parts, init, &delivery.records, &shares));
    if (answer_count(shares.found, "") > 0) {
        struct delivery to_trustee = {host->places.trustee, shares.found};
        TRY(host_act_as(cli, host, HOST_TRUSTEE_USER, deliver_shares, &to_trustee));
    }
    if (delivery.records.json != NULL) {
        TRY(host_act_as(cli, host, HOST_MAIL_USER, deliver, &delivery));
    }
    const char *checksum =
        scope_hex(&cli->scope, slice_of(init->former->backup, BACKUP_SHA256_BYTES));
    TRY(host_remove(cli, host_path(cli, host->places.node, "genesis"))); /* of another backup */
    return host_write(cli, host, note_path(cli, host), slice_of_text(checksum), 0644);
}

static int sign_in(struct cli *cli, const struct auth_key *code, const struct auth_key *device)
{
    struct key_request request;
    TRY(host_connect(cli, NULL, NULL));
    struct answer whose = enrol_whose(cli, code);
    if (whose.json == NULL) {
        return cli->status != 0 ? cli->status
                                : cli_usage(cli, "no member of the backup has this recovery code");
    }
    const char *member = answer_text(whose, "member");
    struct body *name = body_new(&cli->scope);
    if (name == NULL) {
        return cli_no_memory(cli);
    }
    body_text(name, "device", "restore");
    TRY(enrol_prove(cli, member, device, &request));
    return enrol_submit(cli, "member.sign-in", member, code, &request, name).json == NULL
               ? cli->status
               : host_connect(cli, member, device);
}

int host_restore_act(struct cli *cli, host_work *work, void *context)
{
    if (!args_given(&cli->args, "code")) {
        return work(cli, context);
    }
    struct auth_key code = cli->key, device;
    auth_key_generate(&device);
    int status = sign_in(cli, &code, &device);
    auth_key_wipe(&code);
    auth_key_wipe(&device);
    TRY(status);
    status = work(cli, context);
    const struct param *fields =
        PARAMS(param_bytes("key", slice_of(cli->key.public_key, sizeof cli->key.public_key)),
               param_text("reason", "it served only the restore"));
    return cli_submit(cli, "member.remove-key", fields).json == NULL && status == 0 ? cli->status
                                                                                    : status;
}

int host_keep_former_backup(struct cli *cli, const struct host *host)
{
    const char *parts = host->places.backup_parts;
    const char *kept = scope_format(&cli->scope, "%s-before-%s", parts,
                                    scope_hex(&cli->scope, slice_of(host->cluster, 4)));
    if (!has_parts(cli, host)) {
        return 0;
    }
    if (access(kept, F_OK) == 0) {
        kept = scope_format(&cli->scope, "%s-node%" PRIu64, kept, host->node_id);
    }
    if (rename(parts, kept) != 0) {
        return cli_error(cli, CONCLAVE_IO, "move it yourself, and repeat the command",
                         "the earlier backup %s cannot be moved: %s", parts, strerror(errno));
    }
    warnings_now(cli, "this host's earlier backup is now in %s", kept);
    return 0;
}
