/* conclave member rotate-key.
 *
 * The happy path of a rotation is: write the new key to FILE.new -> submit the command -> rename
 * FILE.new to FILE. The failure mode is an interrupted command or an unknown outcome: both files
 * stay. Run again, the command uses the existing FILE.new. If the cluster refuses the old key, the
 * command checks whether the new key is valid by authenticating a session with it. Until then,
 * other commands that sign with FILE mention FILE.new in their hint (cli.c). */
#include "commands/people/member_key.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/auth/statement.h"
#include "common/base/whole_file.h"
#include "shared/keys/key.h"

struct rotation {
    const char *new_path;
    bool replaces; /* at the end, the new file replaces the old one */
    struct key_file old_file, new_file;
    struct passphrase passphrase; /* passphrase of the old file, and of the new one; may be empty */
};

static int read_old(struct cli *cli, struct rotation *rotation)
{
    TRY(key_read(cli, cli->key_path, &rotation->old_file));
    if (rotation->old_file.locked) {
        TRY(key_unlock(cli, cli->key_path, &rotation->old_file, &rotation->passphrase));
    }
    memcpy(cli->author, rotation->old_file.member_id, sizeof cli->author);
    cli->key = rotation->old_file.key;
    cli->key_loaded = true;
    return 0;
}

/* Opens the new key file, and first tries the old file's passphrase. */
static int read_new(struct cli *cli, struct rotation *rotation)
{
    struct key_file *file = &rotation->new_file;
    TRY(key_read(cli, rotation->new_path, file));
    if (file->locked && rotation->passphrase.size > 0 &&
        key_file_unlock(file, passphrase_slice(&rotation->passphrase)) != CONCLAVE_OK) {
        file->locked = true; /* the new file has another passphrase */
    }
    int status = 0;
    if (file->locked) {
        struct passphrase passphrase = {.size = 0};
        status = key_unlock(cli, rotation->new_path, file, &passphrase);
        passphrase_wipe(&passphrase);
    }
    if (status == 0 && strcmp(file->member_id, cli->author) != 0) {
        status = cli_usage(cli, "%s is a key of %s, not of %s", rotation->new_path, file->member_id,
                           cli->author);
    }
    return status;
}

static int read_keys(struct cli *cli, struct rotation *rotation)
{
    TRY(read_old(cli, rotation));
    const char *given = args_text(&cli->args, "new-key");
    rotation->replaces = given == NULL;
    rotation->new_path = given != NULL ? given : scope_format(&cli->scope, "%s.new", cli->key_path);
    int status = 0;
    if (rotation->replaces && access(rotation->new_path, F_OK) != 0 && errno == ENOENT) {
        struct auth_key made;
        status = key_create(cli, rotation->new_path, cli->author, &made, &rotation->passphrase);
        auth_key_wipe(&made);
    }
    return status != 0 ? status : read_new(cli, rotation);
}

/* Signs the statement that proves possession of the new key. */
static int sign_proof(struct cli *cli, const struct rotation *rotation,
                      uint8_t proof[AUTH_SIGNATURE_BYTES])
{
    uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES];
    TRY(session_connect(cli));
    if (conclave_cluster_id(cli->client, cluster) != CONCLAVE_OK) {
        TRY(cli_failure(cli, NULL));
    }
    struct buffer text;
    const struct auth_key *key = &rotation->new_file.key;
    buffer_init(&text, KEY_FILE_TEXT_BYTES);
    statement_rotation(&text, cluster, slice_of_text(cli->author),
                       rotation->old_file.key.public_key, key->public_key);
    ASSERT(text.status == CONCLAVE_OK || text.status == CONCLAVE_NO_MEMORY);
    int status = 0;
    if (text.status == CONCLAVE_OK) {
        auth_sign(key, buffer_slice(&text), proof);
    } else {
        status = cli_no_memory(cli);
    }
    buffer_close(&text);
    return status;
}

/* Returns whether the cluster accepts the new key already, by authenticating a session with it. */
static bool new_key_holds(struct cli *cli, const struct rotation *rotation)
{
    struct conclave_client *client = NULL;
    struct auth_key old = cli->key;
    cli->key = rotation->new_file.key;
    bool holds = session_open_client(cli, cli->endpoints, cli->endpoint_count, cli->timeout_ms,
                                     &client) == 0 &&
                 conclave_prove(client) == CONCLAVE_OK;
    conclave_close(client);
    cli->key = old;
    auth_key_wipe(&old);
    return holds;
}

static int finish(struct cli *cli, const struct rotation *rotation)
{
    if (rotation->replaces && !whole_file_move(rotation->new_path, cli->key_path)) {
        return cli_error(cli, CONCLAVE_IO, "the key has changed: use the new file from now on",
                         "%s cannot replace %s: %s", rotation->new_path, cli->key_path,
                         strerror(errno));
    }
    return 0;
}

static int submit_rotation(struct cli *cli, const struct rotation *rotation, struct answer *reply)
{
    uint8_t proof[AUTH_SIGNATURE_BYTES];
    TRY(sign_proof(cli, rotation, proof));
    cli->expected = CONCLAVE_KEY_REVOKED;
    *reply = cli_submit(cli, "member.rotate-key",
                        PARAMS(param_bytes("key", slice_of(rotation->new_file.key.public_key,
                                                           AUTH_PUBLIC_KEY_BYTES)),
                               param_bytes("proof", slice_of(proof, sizeof proof))));
    int status = cli->status;
    cli->expected = CONCLAVE_OK;
    if (status == 0 || conclave_last_failure(cli->client)->code != CONCLAVE_KEY_REVOKED) {
        return status;
    }
    /* The cluster may have accepted an earlier, interrupted attempt. */
    if (new_key_holds(cli, rotation)) {
        return 0;
    }
    const char *hint = scope_format(
        &cli->scope, "the key in %s is not the member's key either: name the right file with --key",
        rotation->new_path);
    return cli_failure_hinted(cli, hint, NULL);
}

static int finish_and_report(struct cli *cli, struct rotation *rotation, struct answer reply)
{
    TRY(finish(cli, rotation));
    const char *line = scope_format(&cli->scope, "%s has a new key, in %s", cli->author,
                                    rotation->replaces ? cli->key_path : rotation->new_path);
    if (reply.json != NULL) {
        return cli_done(cli, reply, line);
    }
    if (!cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "%s\n", line);
    }
    return 0;
}

int member_rotate_key(struct cli *cli)
{
    struct rotation rotation = {.replaces = false};
    struct answer reply = {.json = NULL};
    int status = read_keys(cli, &rotation);
    if (status == 0) {
        status = submit_rotation(cli, &rotation, &reply);
    }
    if (status == 0) {
        status = finish_and_report(cli, &rotation, reply);
    } else if (cli->request[0] != '\0' && rotation.replaces && !cli->output.json) {
        fprintf(cli->output.error,
                "hint: the new key is kept in %s; run the same command again to try it\n",
                rotation.new_path);
    }
    key_file_wipe(&rotation.old_file);
    key_file_wipe(&rotation.new_file);
    passphrase_wipe(&rotation.passphrase);
    return status;
}

const struct args_option member_rotate_key_options[] = {
    {.name = "new-key",
     .argument = "FILE",
     .help = "Use this key file, made with `conclave key new`, instead of making a new one"},
    ARGS_END};
