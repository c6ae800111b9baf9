/* See restore_shares.h. */
#include "commands/cluster/restore_shares.h"

#include <inttypes.h>

#include "client/trouble/trouble.h"
#include "common/base/state_version.h"
#include "common/json/convert.h"
#include "proof/backup/backup_parts.h"
#include "proof/trustee/turn.h"
#include "services/mailer/mailer.h"
#include "shared/hidden/key_shares.h"
#include "shell/files/kept_file.h"
#include "shell/frame/warnings.h"

struct collecting {
    struct cli *cli;
    struct trustee_state state;
    struct answer survey, found;
    bool are_saved; /* the hosts ran a release that saves key shares */
};

static enum conclave_code query_audit(void *audit, const char *method, struct slice params,
                                      struct buffer *answer)
{
    return audit_query(audit, method, params, answer);
}

/* Returns the contents of a file of key shares, or of a parcel. They are missing unless `signer`
 * has signed the file, and cli->key decrypts it. */
static struct answer decrypt(struct cli *cli, struct slice file, const char *signer)
{
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    struct backup_private part;
    struct buffer *contents = scope_buffer(&cli->scope, BACKUP_PRIVATE_BYTES_MAX);
    if (contents == nullptr || !convert_hex_parse(signer, key, sizeof key) ||
        !backup_private_read(file, key, &part) ||
        backup_private_decrypt(&part, &cli->key, contents) != CONCLAVE_OK) {
        return answer_borrow(&cli->scope, nullptr);
    }
    return mailer_parse(&cli->scope, buffer_slice(contents));
}

/* Keeps the shares of a set that match what their trustees have confirmed in the log. */
static void keep_valid(const struct collecting *collecting, struct answer set, struct answer poll)
{
    struct trustee_task task = {.round = answer_u64(poll, "hidden.round"),
                                .attempt = answer_u64(poll, "hidden.attempt")};
    (void)snprintf(task.poll, sizeof task.poll, "%s", answer_text(poll, "id"));
    answer_foreach (trustee, poll, "hidden.trustees") {
        (void)snprintf(task.former, sizeof task.former, "%s", answer_text(trustee, "id"));
        struct answer hex = key_shares_find(set, task.former, task.poll, task.round);
        struct scalar share;
        if (convert_hex_parse(answer_text(hex, ""), task.share.bytes, sizeof task.share.bytes) &&
            trustee_sealed_share(&collecting->state, "", nullptr, &task, &share) == CONCLAVE_OK) {
            key_shares_put(collecting->found, task.former, task.poll, task.round,
                           json_incref(hex.json));
        }
    }
}

static void open_parcel(const struct collecting *collecting, struct answer parcel)
{
    struct buffer *file = scope_buffer(parcel.scope, BACKUP_PRIVATE_BYTES_MAX);
    if (file == nullptr || !convert_base64_parse(answer_text(parcel, "file"), file)) {
        return;
    }
    struct answer set = decrypt(collecting->cli, buffer_slice(file), answer_text(parcel, "key"));
    answer_foreach (poll, collecting->survey, "polls") {
        keep_valid(collecting, set, poll);
    }
}

/* Returns the path of a backup's key shares. The backup is a directory, or a file in one. */
static const char *shares_path(struct scope *scope, const char *backup)
{
    const char *path = scope_format(scope, "%s/" KEY_SHARES_BACKUP_FILE, backup);
    struct backup_parts parts;
    struct codec_error error; /* of another host's folder, only the key shares are downloaded */
    if (backup_parts_open(&parts, backup, &error) == CONCLAVE_OK) {
        path = scope_format(scope, "%s/" KEY_SHARES_BACKUP_FILE, parts.directory);
    }
    backup_parts_close(&parts);
    return path;
}

/* A removed host's backup counts too, because the log proves each share. */
static void search_backup(struct collecting *collecting, const char *backup)
{
    struct cli *cli = collecting->cli;
    const char *path = shares_path(&cli->scope, backup);
    struct buffer *file = scope_buffer(&cli->scope, BACKUP_PRIVATE_BYTES_MAX);
    if (file == nullptr || kept_file_read(path, file) != CONCLAVE_OK) {
        warnings_now(cli, "%s has no key shares that can be read", backup);
        return;
    }
    answer_foreach (node, collecting->survey, "nodes") {
        struct answer parcels = decrypt(cli, buffer_slice(file), answer_text(node, "reader"));
        answer_foreach (parcel, parcels, "") {
            open_parcel(collecting, parcel);
        }
        if (parcels.json != nullptr) {
            collecting->are_saved = true;
            return;
        }
    }
    warnings_now(cli, "%s gives no key shares: it is damaged, or not encrypted to this key", path);
}

/* Counts the poll's trustees that run on members' machines, and so have kept their shares. */
static uint64_t count_outside(const struct collecting *collecting, struct answer poll)
{
    uint64_t count = 0;
    answer_foreach (trustee, poll, "hidden.trustees") {
        if (!answer_has(trustee, "seated") || key_shares_has(collecting->found, poll, trustee)) {
            continue;
        }
        answer_foreach (listed, collecting->survey, "trustees") {
            count += answer_is(listed, "id", answer_text(trustee, "id")) &&
                     !answer_has(listed, "node") && !trouble_trustee_is_former(listed);
        }
    }
    return count;
}

static int check_poll(const struct collecting *collecting, struct answer poll, bool refuses_loss)
{
    struct cli *cli = collecting->cli;
    uint64_t count = key_shares_count(collecting->found, poll);
    uint64_t need = answer_u64(poll, "hidden.need");
    if (count >= need) {
        return 0;
    }
    const char *problem = scope_format(&cli->scope,
                                       "the backups have %" PRIu64 " of the %" PRIu64
                                       " key shares that open the sealed poll %s",
                                       count, need, answer_text(poll, "id"));
    if (count + count_outside(collecting, poll) >= need) {
        warnings_now(cli, "%s. Point its other trustees at the restored cluster", problem);
    } else if (refuses_loss && collecting->are_saved) {
        return cli_error(
            cli, CONCLAVE_CONFIG,
            "each host's backup has its own key share, so give --restore once for each "
            "backup, or name the whole off-site copy. If there are no more, "
            "--give-up-polls restores without that poll's ballots",
            "nothing was restored, because %s", problem);
    } else {
        warnings_now(
            cli, "%s. Its ballots are lost without the backups of further hosts, or their trustees",
            problem);
    }
    return 0;
}

int restore_shares_collect(struct cli *cli, struct audit *audit, const struct backup_access *access,
                           struct restore_shares *shares)
{
    shares->found = answer_own(&cli->scope, json_object());
    struct collecting collecting = {.cli = cli,
                                    .state = {audit, query_audit},
                                    .survey = access->sealed,
                                    .found = shares->found,
                                    .are_saved = audit_state_version(audit) >= STATE_VERSION_8};
    if (answer_count(access->sealed, "polls") == 0) {
        return 0;
    }
    answer_foreach (backup, shares->backups, "") {
        search_backup(&collecting, answer_text(backup, ""));
    }
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    answer_foreach (poll, access->sealed, "polls") {
        TRY(check_poll(&collecting, poll, shares->refuses_loss));
    }
    if (answer_count(shares->found, "") > 0 && !answer_has(access->sealed, "follows_nodes")) {
        warnings_now(cli, "the first host's trustee can publish the saved key shares only once "
                          "`conclave trustee name` has named it");
    }
    return 0;
}
