/* See key.h. */
#include "shared/keys/key.h"

#include <errno.h>
#include <string.h>

#include "common/codec/envelope.h"
#include "common/json/convert.h"
#include "shell/files/directory.h"

int key_read(struct cli *cli, const char *path, struct key_file *file)
{
    ASSERT(cli != NULL && path != NULL && file != NULL);
    enum conclave_code code = key_file_read(path, file);
    switch (code) {
    case CONCLAVE_OK:
        return 0;
    case CONCLAVE_NOT_FOUND:
        return cli_error(cli, code,
                         "sign in with `conclave login`, make a key with `conclave key new ID`, or "
                         "name your key file with --key "
                         "FILE or CONCLAVE_KEY",
                         "there is no key file %s", path);
    case CONCLAVE_UNAUTHORISED: {
        const char *hint =
            scope_format(&cli->scope, "make it readable for you only: chmod 600 %s", path);
        return cli_error(cli, code, hint, "other users can read the key file %s", path);
    }
    case CONCLAVE_BAD_REQUEST:
        return cli_error(
            cli, CONCLAVE_CONFIG,
            "if an editor changed it, use your copy; `conclave key new` makes a new key",
            "%s is not a key file, which is a text of less than %u bytes", path,
            KEY_FILE_TEXT_BYTES);
    default:
        return cli_error(cli, code, NULL, "the key file %s: %s", path,
                         errno != 0 ? strerror(errno) : conclave_code_text(code));
    }
}

int key_unlock(struct cli *cli, const char *path, struct key_file *file,
               struct passphrase *passphrase)
{
    ASSERT(cli != NULL && file != NULL && file->locked && passphrase != NULL);
    TRY(passphrase_get(cli, path, passphrase));
    enum conclave_code code = key_file_unlock(file, passphrase_slice(passphrase));
    if (code == CONCLAVE_BAD_PASSPHRASE) {
        return cli_error(cli, code, "", "the passphrase does not open the key file %s", path);
    } else if (code != CONCLAVE_OK) {
        return cli_error(cli, code, "", "the key file %s cannot be opened: %s", path,
                         conclave_code_text(code));
    }
    return 0;
}

int key_open(struct cli *cli, const char *path, struct key_file *file)
{
    TRY(key_read(cli, path, file));
    int status = 0;
    if (file->locked) {
        struct passphrase passphrase = {.size = 0};
        status = key_unlock(cli, path, file, &passphrase);
        passphrase_wipe(&passphrase);
    }
    return status;
}

int key_create(struct cli *cli, const char *path, const char *id, struct auth_key *key,
               const struct passphrase *passphrase)
{
    ASSERT(cli != NULL && path != NULL && id != NULL && key != NULL);
    if (!envelope_id_valid(slice_of_text(id))) {
        return cli_usage(cli,
                         "\"%s\" is not a valid id: 1 to %u bytes, a letter or digit first, then "
                         "letters, digits and . _ - : +",
                         id, LIMIT_ID_BYTES);
    }
    if (!directory_make_parents(path)) {
        return cli_error(cli, CONCLAVE_IO, "", "the directory of %s cannot be created: %s", path,
                         strerror(errno));
    }
    auth_key_generate(key);
    enum conclave_code code = key_file_save(
        path, id, key, passphrase == NULL ? slice_of_text("") : passphrase_slice(passphrase),
        &key_file_cost_standard);
    if (code == CONCLAVE_DUPLICATE_ID) {
        return cli_error(
            cli, CONCLAVE_USAGE,
            "existing key files are never overwritten: name another file with --key FILE",
            "%s already exists", path);
    }
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, "", "%s cannot be written: %s", path, strerror(errno));
    }
    return 0;
}

int key_read_public(struct cli *cli, const char *text, uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    return key_read_public_as(cli, "--public-key", text, key);
}

int key_read_public_as(struct cli *cli, const char *option, const char *text,
                       uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    if (auth_public_key_parse(text, key) == CONCLAVE_OK ||
        convert_hex_parse(text, key, AUTH_PUBLIC_KEY_BYTES)) {
        return 0;
    }
    if (strncmp(text, "ed25519:", 8) == 0) {
        return cli_usage(cli, "%s %s: not a public key as printed by `conclave key show`", option,
                         text);
    }
    struct key_file file = {.locked = false};
    enum conclave_code code =
        key_file_read(text, &file); /* a locked file shows its public key, too */
    if (code != CONCLAVE_OK) {
        return cli_usage(cli, "%s %s: neither a public key (ed25519:...) nor a readable key file",
                         option, text);
    }
    memcpy(key, file.key.public_key, AUTH_PUBLIC_KEY_BYTES);
    key_file_wipe(&file);
    return 0;
}

int key_create_asking(struct cli *cli, const char *path, const char *id, struct auth_key *key)
{
    if (!args_given(&cli->args, "passphrase")) {
        return key_create(cli, path, id, key, NULL);
    }
    struct passphrase passphrase;
    int status = passphrase_choose(cli, path, &passphrase);
    if (status == 0) {
        status = key_create(cli, path, id, key, &passphrase);
    }
    passphrase_wipe(&passphrase);
    return status;
}

const char *key_public_text(struct scope *scope, const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    char text[AUTH_PUBLIC_KEY_TEXT_BYTES];
    auth_public_key_text(key, text);
    return scope_copy(scope, slice_of_text(text));
}

const char *key_answer_text(struct answer owner)
{
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    return convert_hex_parse(answer_text(owner, "key"), key, sizeof key)
               ? key_public_text(owner.scope, key)
               : "";
}

bool key_answer_is(struct answer owner, const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    uint8_t own[AUTH_PUBLIC_KEY_BYTES];
    return convert_hex_parse(answer_text(owner, "key"), own, sizeof own) &&
           memcmp(own, key, sizeof own) == 0;
}

int key_find_imported(struct cli *cli, const char **directory)
{
    const char *slash = strrchr(cli->key_path, '/');
    int length = slash == NULL ? 0 : (int)(slash + 1 - cli->key_path);
    *directory = args_given(&cli->args, "keys")
                     ? args_text(&cli->args, "keys")
                     : scope_format(&cli->scope, "%.*simported", length, cli->key_path);
    return strlen(*directory) < CLI_PATH_BYTES ? 0 : cli_usage(cli, "--keys: the path is too long");
}

const char *key_imported_path(struct scope *scope, const char *directory, const char *member)
{
    return scope_format(scope, "%s/%s.key", directory, member);
}
