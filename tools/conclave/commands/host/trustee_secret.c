/* See trustee_secret.h. */
#include "commands/host/trustee_secret.h"

#include <string.h>
#include <unistd.h>

#include "common/auth/node_trustee.h"
#include "shared/keys/key.h"
#include "shell/frame/warnings.h"

static void wipe_file(void *file)
{
    key_file_wipe(file);
}

int trustee_secret_read(struct cli *cli, struct host *host)
{
    const char *path = args_text(&cli->args, "trustee-secret");
    const char *placed = host_path(cli, host->places.trustee, "secret");
    if (path == NULL && host->node_id == 0 && host_read_untrusted(cli, placed) != NULL) {
        path = placed;
    }
    if (path == NULL) {
        return 0;
    }
    struct key_file *file = scope_allocate(&cli->scope, 1, sizeof *file);
    if (scope_own(&cli->scope, file, wipe_file) == NULL) {
        return cli_no_memory(cli);
    }
    TRY(key_open(cli, path, file));
    char id[LIMIT_ID_BYTES + 1];
    trustee_id_of_key(file->key.public_key, id);
    if (strcmp(id, file->member_id) != 0) {
        return cli_error(cli, CONCLAVE_USAGE,
                         "name the file `secret` from a host's /var/lib/conclave-trustee-NAME",
                         "%s is the key of \"%s\", not of a host's trustee", path, file->member_id);
    }
    host->saved_trustee = &file->key;
    return 0;
}

/* The trustee's id has a part of its key. */
static int save(struct cli *cli, struct host *host, const char *path, const struct auth_key *key)
{
    char id[LIMIT_ID_BYTES + 1];
    trustee_id_of_key(key->public_key, id);
    enum conclave_code code =
        key_file_replace(path, id, key, slice_of_text(""), &key_file_cost_standard);
    host->changed = true;
    return code == CONCLAVE_OK ? 0
                               : cli_error(cli, code, "", "%s cannot be written: %s", path,
                                           conclave_code_text(code));
}

/* Leaves the host's secret in `key`. */
static int provide(struct cli *cli, struct host *host, struct auth_key *key)
{
    const char *path = host_path(cli, host->places.trustee, "secret");
    const struct auth_key *saved = host->saved_trustee;
    char id[LIMIT_ID_BYTES + 1];
    if (saved == NULL && access(path, F_OK) == 0) {
        return host_key(cli, host, path, "", key);
    }
    if (saved == NULL) {
        auth_key_generate(key);
        return save(cli, host, path, key);
    }
    if (auth_key_load(path, id, key) == CONCLAVE_OK) {
        if (memcmp(key->public_key, saved->public_key, sizeof key->public_key) == 0) {
            return 0;
        }
        const char *former = scope_format(&cli->scope, "%s.%s", path, id);
        TRY(save(cli, host, former, key));
        warnings_now(cli, "the trustee %s no longer runs here; its secret is in %s", id, former);
    }
    *key = *saved;
    return save(cli, host, path, key);
}

int trustee_secret_write(struct cli *cli, struct host *host)
{
    struct auth_key key = {.public_key = {0}};
    int status = provide(cli, host, &key);
    host->trustee_key = key_public_text(&cli->scope, key.public_key);
    auth_key_wipe(&key);
    return status;
}
