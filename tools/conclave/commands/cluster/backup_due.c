/* conclave backup due.
 *
 * Restoring a backup needs a key that an operator had when the backup was made. So a host records
 * the operators' public keys with each backup, and makes a new backup when those keys change. */
#include <errno.h>
#include <string.h>

#include "commands/cluster/backup.h"
#include "proof/backup/backup_private.h"
#include "shared/hosts/host.h"
#include "shared/keys/restorers.h"
#include "shared/session/session.h"
#include "shell/files/kept_file.h"

#define RESTORER_KEYS_FILE "restorer-keys"
#define STATUS_NOT_DUE     3

int backup_note_restorers(struct cli *cli, const char *directory, struct answer restorers)
{
    const char *path = host_path(cli, directory, RESTORER_KEYS_FILE);
    struct buffer *keys = scope_buffer(&cli->scope, BACKUP_PRIVATE_BYTES_MAX);
    if (keys == nullptr) {
        return cli_no_memory(cli);
    }
    restorers_append_keys(restorers, keys);
    const enum conclave_code code = kept_file_write(path, buffer_slice(keys));
    return code == CONCLAVE_OK
               ? 0
               : cli_error(cli, code, "", "%s cannot be written: %s", path, strerror(errno));
}

int backup_run_due(struct cli *cli)
{
    const char *path = host_path(cli, args_word(&cli->args, 0), RESTORER_KEYS_FILE);
    struct buffer *noted = scope_buffer(&cli->scope, BACKUP_PRIVATE_BYTES_MAX);
    struct buffer *present = scope_buffer(&cli->scope, BACKUP_PRIVATE_BYTES_MAX);
    if (noted == nullptr || present == nullptr) {
        return cli_no_memory(cli);
    }
    const enum conclave_code code = kept_file_read(path, noted);
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, "a host writes this file with its first backup", "%s: %s", path,
                         kept_file_why(&cli->scope, code, noted));
    }
    TRY(session_connect(cli));
    const struct answer restorers = restorers_list(cli_source(cli));
    if (restorers.json == nullptr) {
        return cli_query_failure(cli, cli_source(cli)->code);
    }
    restorers_append_keys(restorers, present);
    const bool is_due = !slice_equal(buffer_slice(noted), buffer_slice(present));
    if (cli->output.json) {
        output_json(&cli->output, "due", json_pack("{s:b}", "due", is_due));
    } else if (is_due && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "the operators' keys have changed\n");
    }
    return is_due ? 0 : STATUS_NOT_DUE;
}
