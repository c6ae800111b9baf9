/* See private_part.h. */
#include "commands/cluster/private_part.h"

#include <errno.h>
#include <unistd.h>

#include "commands/cluster/backup_shares.h"
#include "services/mailer/records_fetch.h"
#include "services/mailer/setup.h"
#include "shared/hidden/key_shares.h"
#include "shared/keys/restorers.h"
#include "shell/files/kept_file.h"
#include "shell/frame/warnings.h"

#define LACKING                                                                                    \
    "the members' mail addresses and choices, the relay's login and the off-site setting are not " \
    "restored"
#define DAMAGE_HINT "take that file from another copy. If you delete it instead, " LACKING

/* Returns how many records the present file has, or 0 if it is missing, or UINT64_MAX if it is not
 * valid. */
static uint64_t count_old_records(struct scope *scope, const char *path,
                                  const struct auth_key *signer)
{
    struct backup_private old;
    struct buffer *file = scope_buffer(scope, BACKUP_PRIVATE_BYTES_MAX);
    enum conclave_code code = file == nullptr ? CONCLAVE_NO_MEMORY : kept_file_read(path, file);
    if (code == CONCLAVE_OK && backup_private_read(buffer_slice(file), signer->public_key, &old)) {
        return old.record_count;
    }
    return code == CONCLAVE_NOT_FOUND ? 0 : UINT64_MAX;
}

/* Returns NULL, or the problem. */
static const char *replace(const char *path, struct backup_private *part, struct answer restorers,
                           struct answer records, const struct auth_key *signer)
{
    struct scope *scope = records.scope;
    struct buffer *keys = scope_buffer(scope, BACKUP_PRIVATE_BYTES_MAX);
    struct buffer *contents = scope_buffer(scope, BACKUP_PRIVATE_BYTES_MAX);
    struct buffer *file = scope_buffer(scope, BACKUP_PRIVATE_BYTES_MAX);
    if (keys == NULL || contents == NULL || file == NULL) {
        return conclave_code_text(CONCLAVE_NO_MEMORY);
    }
    restorers_append_keys(restorers, keys);
    mailer_append_json(contents, records);
    if (restorers.json == NULL || keys->size == 0) {
        return "the node names nobody who may restore";
    }
    if (scope->failed || keys->status != CONCLAVE_OK || contents->status != CONCLAVE_OK ||
        backup_private_write(part, keys, buffer_slice(contents), signer, file) != CONCLAVE_OK) {
        return "the records are too large for the memory or the file";
    }
    return kept_file_write(path, buffer_slice(file)) == CONCLAVE_OK ? NULL : strerror(errno);
}

/* Returns NULL, or the problem. `records` is missing if no mailer has answered. */
static const char *add_shares_and_replace(struct cli *cli, const char *path,
                                          struct backup_private *part,
                                          const struct private_needs *needs, struct answer records,
                                          const char *mail_problem)
{
    [[gnu::cleanup(conclave_wipe_key)]] struct conclave_key reader = {};
    if (!setup_read_key(cli, &reader)) {
        return "the reader key cannot be read";
    }
    [[gnu::cleanup(auth_key_wipe)]] struct auth_key signer;
    auth_key_from_seed(&signer, reader.secret_key);
    uint64_t old_count = count_old_records(&cli->scope, path, &signer);
    if (records.json == nullptr && !needs->has_mail && old_count == 0) {
        records = answer_own(&cli->scope, json_object()); /* the assembly needs no mailer */
    } else if (mail_problem != nullptr) {
        return mail_problem;
    }
    /* A deleted address leaves a tombstone, so only a loss of data lowers this number. */
    part->record_count = answer_count(records, "") -
                         (answer_field(records, MIRROR_LIMITS).json != NULL);
    if (old_count != UINT64_MAX && old_count > part->record_count) {
        return "the mailers have lost records that the old file has. To go on without them, move "
               "that file away";
    }
    struct answer parcels;
    const char *problem = backup_shares_fetch(cli, needs->sealed, needs->leaves, &parcels);
    if (problem != nullptr) {
        return problem;
    }
    mailer_set(records, KEY_SHARES_RECORD, json_incref(parcels.json));
    return replace(path, part, needs->restorers, records, &signer);
}

bool private_part_save(struct cli *cli, const char *directory, struct backup_private *part,
                       const struct private_needs *needs)
{
    const char *path = scope_format(&cli->scope, "%s/" BACKUP_PRIVATE_NAME, directory);
    struct answer records;
    const char *problem = records_fetch(cli, &records);
    if (records.json == NULL && !needs->has_mail && access(path, F_OK) != 0 &&
        !backup_shares_are_due(cli, needs->sealed)) {
        return false; /* there is nothing to save */
    }
    problem = add_shares_and_replace(cli, path, part, needs, records, problem);
    if (problem != NULL) {
        warnings_now(cli,
                     "the log is saved, but not the mail addresses, logins and key shares (%s): %s",
                     path, problem);
    }
    return problem == NULL;
}

bool private_part_is_lacking(struct cli *cli, const struct backup_access *access)
{
    if (access->state != PRIVATE_MISSING) {
        return access->state != PRIVATE_VALID;
    }
    return access->path != NULL && records_may_fetch(cli) &&
           (access->has_mail || backup_shares_are_due(cli, access->sealed));
}

int private_part_open(struct cli *cli, const struct backup_access *access, struct answer *records)
{
    *records = answer_borrow(&cli->scope, NULL);
    if (access->state == PRIVATE_MISSING) {
        warnings_now(cli, "the backup has no private part, so " LACKING
                          ". They go on only if this host has the former mailer's directory");
        return 0;
    }
    if (access->state == PRIVATE_DAMAGED) {
        return cli_error(cli, CONCLAVE_NOT_PROVEN, DAMAGE_HINT, "%s %s", access->path,
                         access->damage);
    }
    struct buffer *contents = scope_buffer(&cli->scope, BACKUP_PRIVATE_BYTES_MAX);
    if (contents == NULL) {
        return cli_no_memory(cli);
    }
    enum conclave_code code = backup_private_decrypt(&access->part, &cli->key, contents);
    if (code == CONCLAVE_NOT_FOUND) {
        warnings_now(cli, "%s is not encrypted to this key, so " LACKING ". It can be read by %s",
                     access->path, backup_access_names(access, true));
        return 0;
    }
    *records = mailer_parse(&cli->scope, buffer_slice(contents));
    if (!json_is_object(records->json)) {
        return code == CONCLAVE_NO_MEMORY ? cli_no_memory(cli)
                                          : cli_error(cli, CONCLAVE_NOT_PROVEN, DAMAGE_HINT,
                                                      "%s cannot be decrypted", access->path);
    }
    if (access->state == PRIVATE_OUTDATED) {
        warnings_now(cli, "the mail addresses and logins are those of %s, not of the backup's end",
                     scope_time(&cli->scope, access->part.time_ms));
    }
    return 0;
}
