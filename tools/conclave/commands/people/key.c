/* conclave key: makes, shows and lists key files. key_device.c has the commands that manage a
 * member's keys in the cluster. */
#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "common/codec/envelope.h"
#include "shell/frame/cli.h"
#include "common/json/convert.h"
#include "shared/session/session.h"
#include "commands/people/key_device.h"
#include "commands/people/key_spare.h"

#define KEYS_LISTED_MAX 1000u

/* Returns the public facts about a key file, for --json. */
static json_t *describe(struct cli *cli, const char *path, const char *id,
                        const struct auth_key *key, bool locked)
{
    return json_pack("{s:s, s:s, s:s, s:s, s:b}", "file", path, "id", id, "public_key",
                     key_public_text(&cli->scope, key->public_key), "key",
                     scope_hex(&cli->scope, slice_of(key->public_key, sizeof key->public_key)),
                     "locked", locked);
}

static void print_key(struct cli *cli, const char *id, const struct auth_key *key, bool locked)
{
    const struct output *output = &cli->output;
    if (output->json) {
        output_json(output, "key", describe(cli, cli->key_path, id, key, locked));
        return;
    }
    output_field(output, "id", id);
    output_field(output, "public key", key_public_text(&cli->scope, key->public_key));
    output_field(output, "file", cli->key_path);
    output_field(output, "locked", locked ? "with a passphrase" : "no");
}

static int run_new(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    TRY(key_create_asking(cli, cli->key_path, id, &cli->key));
    print_key(cli, id, &cli->key, args_given(&cli->args, "passphrase"));
    if (!cli->output.json && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_DIM,
                     "\n"
                     "To admit you, a chair (or whoever the constitution names) runs:\n"
                     "  conclave member admit %s --public-key %s --kind person\n"
                     "For an AI agent, the kind is model.\n",
                     id, key_public_text(&cli->scope, cli->key.public_key));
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
    TRY(key_read(cli, cli->key_path, &file));
    if (!cli->output.json && args_given(&cli->args, "public")) {
        output_print(&cli->output, OUTPUT_PLAIN, "%s\n",
                     key_public_text(&cli->scope, file.key.public_key));
    } else {
        print_key(cli, file.member_id, &file.key, file.locked);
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
    int status = key_open(cli, path, &file);
    if (status == 0) {
        status = relock(cli, path, &file);
    }
    if (status == 0 && cli->output.json) {
        output_json(
            &cli->output, "key",
            describe(cli, path, file.member_id, &file.key, !args_given(&cli->args, "remove")));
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
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Reads the names in a directory, except hidden ones, in sorted order. Returns their number. */
static size_t read_names(struct scope *scope, DIR *directory, const char *names[KEYS_LISTED_MAX])
{
    size_t count = 0;
    const struct dirent *entry;
    while (count < KEYS_LISTED_MAX && (entry = readdir(directory)) != NULL) {
        if (entry->d_name[0] != '.') {
            names[count++] = scope_copy(scope, slice_of_text(entry->d_name));
        }
    }
    qsort(names, count, sizeof *names, compare_names);
    return count;
}

/* Prints the files that are key files. */
static void print_files(struct cli *cli, const char *directory, const char *const *names,
                        size_t count)
{
    json_t *items = scope_json(&cli->scope, json_array());
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "ID", OUTPUT_LEFT);
    output_table_column(&table, "PUBLIC KEY", OUTPUT_LEFT);
    output_table_column(&table, "LOCKED", OUTPUT_LEFT);
    output_table_column(&table, "FILE", OUTPUT_LEFT);
    for (size_t i = 0; i < count; i++) {
        const char *path = scope_format(&cli->scope, "%s/%s", directory, names[i]);
        struct key_file file;
        if (key_file_read(path, &file) == CONCLAVE_OK) {
            (void)json_array_append_new(
                items, describe(cli, path, file.member_id, &file.key, file.locked));
            output_table_cell(&table, file.member_id);
            output_table_cell(&table, key_public_text(&cli->scope, file.key.public_key));
            output_table_cell(&table, file.locked ? "yes" : "no");
            output_table_cell(&table, path);
            key_file_wipe(&file);
        }
    }
    if (cli->output.json) {
        output_table_drop(&table);
        output_json(&cli->output, "keys", json_pack("{s:O}", "items", items));
    } else {
        output_table_finish(&table, &cli->output, "no keys; make a key with `conclave key new ID`");
    }
}

static int run_list(struct cli *cli)
{
    const char *given = args_word(&cli->args, 0);
    const char *slash = strrchr(cli->key_path, '/');
    const char *path =
        given != NULL ? given
        : slash == NULL
            ? "."
            : scope_copy(&cli->scope, slice_of(cli->key_path, (size_t)(slash - cli->key_path)));
    DIR *directory = opendir(path);
    if (directory == NULL && errno == ENOENT && given != NULL &&
        envelope_id_valid(slice_of_text(given))) {
        return key_device_list(cli, given);
    }
    if (directory == NULL && (errno != ENOENT || given != NULL)) {
        return cli_error(cli, errno == ENOENT ? CONCLAVE_NOT_FOUND : CONCLAVE_IO, "", "%s: %s",
                         path, strerror(errno));
    }
    const char *names[KEYS_LISTED_MAX] = {0};
    size_t count = 0;
    if (directory != NULL) {
        count = read_names(&cli->scope, directory, names);
        (void)closedir(directory);
    }
    print_files(cli, path, names, count);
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
    {.verb = "code",
     .summary = "Make a recovery code, for the loss of all your devices",
     .details = "The code is shown only once: print it or save it. A new code ends the old one.",
     .examples = "conclave key code\n",
     .run = key_spare_code},
    {.verb = "restore",
     .summary = "Make a key for this device with your recovery code",
     .usage = "[--name NAME] [--key FILE] [--passphrase]",
     .details = "Reads the code from standard input. The code stays valid. Afterwards, remove the "
                "key of a lost device with `conclave key remove`.",
     .examples = "conclave key restore --name laptop\n",
     .options = key_device_request_options,
     .run = key_spare_restore},
    {.verb = "link",
     .summary = "Print a link that signs you in once, in a browser or with `conclave join`",
     .usage = "[--site URL]",
     .details = "A new link ends the old one.",
     .examples = "conclave key link --site https://vote.example.org\n",
     .options = key_spare_link_options,
     .run = key_spare_link},
    {.verb = "remove",
     .summary = "Remove a key of yours, for example of a lost device",
     .usage = "NAME|KEY [--member ID] [--reason TEXT]",
     .details =
         "The key signs nothing more, and cannot be added again. What it signed before stays "
         "valid. Without a constitution, a chair can remove a key of another member with --member. "
         "The last key of a "
         "member cannot be removed: `conclave member revoke` ends a membership.",
     .examples = "conclave key remove phone --reason lost\n"
                 "conclave key remove laptop --member bob\n",
     .options = key_device_remove_options,
     .words_min = 1,
     .words_max = 1,
     .run = key_device_remove},
};

const struct command_group cli_group_key = {"key", "Make and show keys, one for each device",
                                            key_commands, COUNT_OF(key_commands)};
