/* conclave key: makes, shows and lists key files. key_device.c has the commands that manage a
 * member's keys in the cluster. */
#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "frame/commands.h"
#include "common/json/convert.h"
#include "people/key.h"
#include "people/key_device.h"

#define KEYS_LISTED_MAX 1000u

bool key_make_parents(const char *path)
{
    ASSERT(path != NULL);
    char part[CLI_PATH_BYTES];
    size_t size = strlen(path);
    if (size >= sizeof part) {
        errno = ENAMETOOLONG;
        return false;
    }
    memcpy(part, path, size + 1);
    for (char *at = part + 1; *at != '\0'; at++) {
        if (*at == '/') {
            *at = '\0';
            if (mkdir(part, 0700) != 0 && errno != EEXIST) {
                return false;
            }
            *at = '/';
        }
    }
    return true;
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
    if (!key_make_parents(path)) {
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

int key_take_public(struct cli *cli, const char *text, uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    if (auth_public_key_parse(text, key) == CONCLAVE_OK ||
        convert_hex_parse(text, key, AUTH_PUBLIC_KEY_BYTES)) {
        return 0;
    }
    if (strncmp(text, "ed25519:", 8) == 0) {
        return cli_usage(cli, "--public-key %s: not a public key as printed by `conclave key show`",
                         text);
    }
    struct key_file file = {.locked = false};
    enum conclave_code code =
        key_file_read(text, &file); /* a locked file shows its public key, too */
    if (code != CONCLAVE_OK) {
        return cli_usage(
            cli, "--public-key %s: neither a public key (ed25519:...) nor a readable key file",
            text);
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

static json_t *describe(const char *path, const char *id, const struct auth_key *key, bool locked)
{
    char text[AUTH_PUBLIC_KEY_TEXT_BYTES];
    auth_public_key_text(key->public_key, text);
    char *hex = convert_hex(slice_of(key->public_key, sizeof key->public_key));
    json_t *object = json_pack("{s:s, s:s, s:s, s:s, s:b}", "file", path, "id", id, "public_key",
                               text, "key", hex == NULL ? "" : hex, "locked", locked);
    memory_free(hex);
    return object;
}

static void print_key(const struct output *output, const char *path, const char *id,
                      const struct auth_key *key, bool locked)
{
    char text[AUTH_PUBLIC_KEY_TEXT_BYTES];
    auth_public_key_text(key->public_key, text);
    output_field(output, "id", id);
    output_field(output, "public key", text);
    output_field(output, "file", path);
    output_field(output, "locked", locked ? "with a passphrase" : "no");
}

static int run_new(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    int status = key_create_asking(cli, cli->key_path, id, &cli->key);
    if (status != 0) {
        return status;
    }
    bool locked = args_given(&cli->args, "passphrase");
    if (cli->output.json) {
        output_json(&cli->output, "key", describe(cli->key_path, id, &cli->key, locked));
        return 0;
    }
    print_key(&cli->output, cli->key_path, id, &cli->key, locked);
    if (!cli->output.quiet) {
        char text[AUTH_PUBLIC_KEY_TEXT_BYTES];
        auth_public_key_text(cli->key.public_key, text);
        output_print(&cli->output, OUTPUT_DIM,
                     "\n"
                     "To admit you, a chair runs:\n"
                     "  conclave member admit %s --public-key %s\n",
                     id, text);
    }
    return 0;
}

static int run_show(struct cli *cli)
{
    const char *path = args_word(&cli->args, 0);
    if (path != NULL) {
        snprintf(cli->key_path, sizeof cli->key_path, "%s", path);
    }
    struct key_file file = {.locked = false};
    int status = session_read_key(cli, cli->key_path, &file);
    if (status != 0) {
        return status;
    }
    if (cli->output.json) {
        output_json(&cli->output, "key",
                    describe(cli->key_path, file.member_id, &file.key, file.locked));
    } else if (args_given(&cli->args, "public")) {
        char text[AUTH_PUBLIC_KEY_TEXT_BYTES];
        auth_public_key_text(file.key.public_key, text);
        output_print(&cli->output, OUTPUT_PLAIN, "%s\n", text);
    } else {
        print_key(&cli->output, cli->key_path, file.member_id, &file.key, file.locked);
    }
    key_file_wipe(&file);
    return 0;
}

/* Writes the key file again with another passphrase, or without one. */
static int relock(struct cli *cli, const char *path, const struct key_file *file)
{
    struct passphrase chosen = {.size = 0};
    int status = args_given(&cli->args, "remove") ? 0 : passphrase_choose(cli, path, &chosen);
    if (status == 0) {
        enum conclave_code code = key_file_replace(
            path, file->member_id, &file->key, passphrase_slice(&chosen), &key_file_cost_standard);
        if (code != CONCLAVE_OK) {
            status = cli_error(cli, code, "", "%s cannot be written: %s", path, strerror(errno));
        }
    }
    passphrase_wipe(&chosen);
    return status;
}

static int run_passphrase(struct cli *cli)
{
    const char *word = args_word(&cli->args, 0);
    const char *path = word == NULL ? cli->key_path : word;
    struct key_file file = {.locked = false};
    int status = session_open_key(cli, path, &file);
    if (status == 0) {
        status = relock(cli, path, &file);
    }
    if (status == 0 && cli->output.json) {
        output_json(&cli->output, "key",
                    describe(path, file.member_id, &file.key, !args_given(&cli->args, "remove")));
    } else if (status == 0 && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN,
                     args_given(&cli->args, "remove") ? "%s has no passphrase now\n"
                                                      : "%s has its new passphrase\n",
                     path);
    }
    key_file_wipe(&file);
    return status;
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

/* Reads the names in a directory in sorted order. The caller frees each with memory_free. */
static size_t read_names(DIR *directory, char *names[KEYS_LISTED_MAX])
{
    size_t count = 0;
    const struct dirent *entry;
    while (count < KEYS_LISTED_MAX && (entry = readdir(directory)) != NULL) {
        size_t size = strlen(entry->d_name) + 1;
        char *name = entry->d_name[0] == '.' ? NULL : memory_allocate(size);
        if (name != NULL) {
            memcpy(name, entry->d_name, size);
            names[count++] = name;
        }
    }
    qsort(names, count, sizeof *names, compare_names);
    return count;
}

static int run_list(struct cli *cli)
{
    char path[CLI_PATH_BYTES];
    const char *given = args_word(&cli->args, 0);
    snprintf(path, sizeof path, "%s", given == NULL ? cli->key_path : given);
    char *slash = strrchr(path, '/');
    if (given == NULL) {
        snprintf(slash == NULL ? path : slash, 2, "%s", slash == NULL ? "." : "");
    }
    DIR *directory = opendir(path);
    if (directory == NULL && errno == ENOENT && given != NULL &&
        envelope_id_valid(slice_of_text(given))) {
        return key_device_list(cli, given);
    }
    if (directory == NULL && (errno != ENOENT || given != NULL)) {
        return cli_error(cli, errno == ENOENT ? CONCLAVE_NOT_FOUND : CONCLAVE_IO, "", "%s: %s",
                         path, strerror(errno));
    }
    char *names[KEYS_LISTED_MAX] = {0};
    size_t count = directory == NULL ? 0 : read_names(directory, names);
    json_t *items = json_array();
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "ID", OUTPUT_LEFT);
    output_table_column(&table, "PUBLIC KEY", OUTPUT_LEFT);
    output_table_column(&table, "LOCKED", OUTPUT_LEFT);
    output_table_column(&table, "FILE", OUTPUT_LEFT);
    for (size_t i = 0; i < count; i++) {
        char file[CLI_PATH_BYTES + 256];
        struct key_file key;
        snprintf(file, sizeof file, "%s/%s", path, names[i]);
        if (key_file_read(file, &key) == CONCLAVE_OK) {
            char text[AUTH_PUBLIC_KEY_TEXT_BYTES];
            auth_public_key_text(key.key.public_key, text);
            (void)json_array_append_new(items, describe(file, key.member_id, &key.key, key.locked));
            output_table_cell(&table, key.member_id);
            output_table_cell(&table, text);
            output_table_cell(&table, key.locked ? "yes" : "no");
            output_table_cell(&table, file);
            key_file_wipe(&key);
        }
        memory_free(names[i]);
    }
    if (directory != NULL) {
        (void)closedir(directory);
    }
    if (cli->output.json) {
        output_table_drop(&table);
        output_json(&cli->output, "keys", json_pack("{s:o}", "items", items));
        return 0;
    }
    json_decref(items);
    output_table_finish(&table, &cli->output, "no keys; make a key with `conclave key new ID`");
    return 0;
}

static const struct args_option new_options[] = {KEY_PASSPHRASE_OPTION, ARGS_END};

static const struct args_option passphrase_options[] = {
    {.name = "remove", .help = "Remove the passphrase from the key file"}, ARGS_END};

static const struct args_option show_options[] = {
    {.name = "public", .help = "Print only the public key"}, ARGS_END};

static const struct command key_commands[] = {
    {.verb = "new",
     .summary = "Make a key, in a file that only you can read",
     .usage = "ID [--key FILE] [--passphrase]",
     .details = "ID is the id of the member who will sign with the key. The file's name comes from "
                "--key or CONCLAVE_KEY, or is the default name. The file must not exist yet.",
     .examples = "conclave key new alice\nconclave key new bob --key ./bob.key\n"
                 "conclave key new carol --passphrase\n",
     .options = new_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_new},
    {.verb = "show",
     .summary = "Show a key file's owner and public key",
     .usage = "[FILE]",
     .examples = "conclave key show\nconclave key show ./bob.key --public\n",
     .options = show_options,
     .words_max = 1,
     .run = run_show},
    {.verb = "passphrase",
     .summary = "Protect a key file with a passphrase, or change or remove the passphrase",
     .usage = "[FILE] [--remove]",
     .details = "The command asks for the passphrase at the terminal, without echo. With "
                "--passphrase-fd it reads one passphrase from each line: first the old one, if the "
                "file has one, then the new one. The key itself does not change.",
     .examples = "conclave key passphrase\nconclave key passphrase ./bob.key --remove\n"
                 "conclave key passphrase --passphrase-fd 3 3<FILE\n",
     .options = passphrase_options,
     .words_max = 1,
     .run = run_passphrase},
    {.verb = "list",
     .summary = "List the keys of a member, or the key files of a directory",
     .usage = "[MEMBER | DIRECTORY]",
     .details = "With the id of a member, the command lists the keys that the cluster knows, with "
                "their names, and marks the one in your key file. If there is a directory of this "
                "name, it lists the key files there. Without an argument, it lists the directory "
                "of your own key file.",
     .examples = "conclave key list alice\nconclave key list\nconclave key list ./keys\n",
     .words_max = 1,
     .run = run_list},
    {.verb = "request",
     .summary = "Make a key for another device, and print the request to add it",
     .usage = "MEMBER [--name NAME] [--key FILE] [--passphrase]",
     .details = "Run it on the new device. It makes a key file and prints one line. Give this line "
                "to `conclave key add` on a device of the same member whose key is in force, or "
                "paste it into the web pages there. It has no secrets. If the key file exists, the "
                "request is for its key.",
     .examples = "conclave key request alice --name laptop\n"
                 "conclave key request alice --name phone --key ./phone.key\n",
     .options = key_device_request_options,
     .words_min = 1,
     .words_max = 1,
     .run = key_device_request},
    {.verb = "add",
     .summary = "Add the key of another device of yours",
     .usage = "REQUEST [--yes]",
     .details =
         "REQUEST is the line that `conclave key request` or a web page printed on the other "
         "device. From then on both keys sign for you. Only add a key that you made "
         "yourself: whoever has it can vote as you.",
     .examples = "conclave key add conclave-key~1~alice~...\n",
     .options = key_device_add_options,
     .words_min = 1,
     .words_max = 1,
     .run = key_device_add},
    {.verb = "remove",
     .summary = "Remove a key of yours, for example of a lost device",
     .usage = "NAME|KEY [--member ID] [--reason TEXT]",
     .details =
         "The key signs nothing more, and cannot be added again. What it signed before stays "
         "valid. A chair can remove a key of another member with --member. The last key of a "
         "member cannot be removed: `conclave member revoke` ends a membership.",
     .examples = "conclave key remove phone --reason lost\n"
                 "conclave key remove laptop --member bob\n",
     .options = key_device_remove_options,
     .words_min = 1,
     .words_max = 1,
     .run = key_device_remove},
};

const struct command_group cli_group_key = {"key", "Make and show keys, one for each device",
                                            key_commands, COMMANDS_COUNT(key_commands)};
