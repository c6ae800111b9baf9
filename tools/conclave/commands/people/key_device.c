/* The keys of one member on several devices.
 *
 * The new device makes a key file and prints a request (`key request`). A device whose key is in
 * force adds that key (`key add`). So no secret key is ever copied. */
#include "commands/people/key_device.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/codec/envelope.h"
#include "shared/session/member_id.h"
#include "shell/terminal/prompt.h"
#include "common/json/convert.h"
#include "shared/keys/key.h"
#include "commands/people/key_request.h"
#include "shared/session/listing.h"

/* --- key request --- */

int key_device_open(struct cli *cli, const char *member, struct auth_key *key)
{
    if (access(cli->key_path, F_OK) != 0 && errno == ENOENT) {
        return key_create_asking(cli, cli->key_path, member, key);
    }
    struct key_file file = {.locked = false};
    int status = key_open(cli, cli->key_path, &file);
    if (status == 0 && strcmp(file.member_id, member) != 0) {
        status = cli_usage(cli, "%s is a key of %s, not of %s: name another file with --key FILE",
                           cli->key_path, file.member_id, member);
    }
    *key = file.key;
    key_file_wipe(&file);
    return status;
}

static int print_request(struct cli *cli, const struct key_request *request)
{
    const char *text = key_request_text(&cli->scope, request);
    const char *key = key_public_text(&cli->scope, request->key);
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    if (cli->output.json) {
        output_json(&cli->output, "key_request",
                    json_pack("{s:s, s:s, s:s, s:s, s:s}", "request", text, "id", request->member,
                              "name", request->name, "public_key", key, "file", cli->key_path));
        return 0;
    }
    output_print(&cli->output, OUTPUT_PLAIN, "%s\n", text);
    if (cli->output.terminal && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_DIM,
                     "\n"
                     "The public key is %s. On a device of %s that can vote already, run:\n"
                     "  conclave key add REQUEST\n",
                     key, request->member);
    }
    return 0;
}

int key_device_request(struct cli *cli)
{
    const char *member = args_word(&cli->args, 0);
    const char *name = args_text(&cli->args, "name");
    struct key_request request = {.name = ""};
    uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES];
    if (!envelope_id_valid(slice_of_text(member))) {
        return cli_usage(cli, "\"%s\" is not a valid id of a member", member);
    }
    if (name != NULL && strlen(name) > LIMIT_NAME_BYTES) {
        return cli_usage(cli, "--name has %zu bytes, at most %u are allowed", strlen(name),
                         LIMIT_NAME_BYTES);
    }
    (void)snprintf(request.name, sizeof request.name, "%s", name == NULL ? "" : name);
    TRY(session_cluster_id(cli, cluster));
    TRY(member_id_resolve(cli, &member));
    (void)snprintf(request.member, sizeof request.member, "%s", member);
    struct auth_key key = {.public_key = {0}};
    int status = key_device_open(cli, member, &key);
    if (status == 0 && key_request_sign(&request, &key, cluster) != CONCLAVE_OK) {
        status = cli_no_memory(cli);
    }
    auth_key_wipe(&key);
    return status == 0 ? print_request(cli, &request) : status;
}

const struct args_option key_device_request_options[] = {
    {.name = "name", .argument = "NAME", .help = "The key's name, such as laptop"},
    KEY_PASSPHRASE_OPTION,
    ARGS_END};

/* --- key add --- */

static int check_request(struct cli *cli, const struct key_request *request)
{
    uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES];
    TRY(session_load_key(cli));
    if (strcmp(request->member, cli->author) != 0) {
        return cli_usage(cli, "the request is for a key of %s, but %s is a key of %s",
                         request->member, cli->key_path, cli->author);
    }
    TRY(session_cluster_id(cli, cluster));
    if (!key_request_proven(request, cluster)) {
        return cli_error(cli, CONCLAVE_BAD_SIGNATURE,
                         "make a new request on the new device: conclave key request",
                         "the request was changed, or made for another cluster");
    }
    return 0;
}

/* Shows the new key, and asks for confirmation at a terminal. Returns 0 if the key is to be
 * added. */
static int confirm_key(struct cli *cli, const struct key_request *request,
                       const struct param *fields)
{
    const struct output *output = &cli->output;
    if (output->json || output->quiet) {
        return 0;
    }
    output_field(output, "member", request->member);
    output_field(output, "name", request->name[0] == '\0' ? "-" : request->name);
    output_field(output, "public key", key_public_text(&cli->scope, request->key));
    if (args_given(&cli->args, "yes") || !output->terminal || isatty(STDIN_FILENO) != 1) {
        return 0;
    }
    TRY(cli_check(cli, "member.add-key", fields));
    struct prompt prompt;
    bool yes = false;
    prompt_open(&prompt, output, stdin);
    bool answered = prompt_confirm(
        &prompt, "Whoever has this key can vote as you. Did you make it yourself? [y/N]: ", &yes);
    int signal_number = prompt_close(&prompt);
    if (answered && yes) {
        return 0;
    }
    output_print(output, OUTPUT_PLAIN, "%sThe key was not added.\n", answered ? "" : "\n");
    if (signal_number != 0) { /* end the program with the signal that was caught */
        (void)fflush(output->file);
        prompt_raise(signal_number);
    }
    return conclave_code_exit_status(CONCLAVE_IO);
}

int key_device_add(struct cli *cli)
{
    struct key_request request;
    const char *fault = key_request_read(&request, args_word(&cli->args, 0));
    if (fault != NULL) {
        return cli_usage(cli, "this is not a request of `conclave key request`: %s", fault);
    }
    TRY(check_request(cli, &request));
    const struct param *fields =
        PARAMS(param_bytes("key", slice_of(request.key, sizeof request.key)),
               param_bytes("proof", slice_of(request.proof, sizeof request.proof)),
               param_if(request.name[0] != '\0', param_text("name", request.name)));
    TRY(confirm_key(cli, &request, fields));
    struct answer reply = cli_submit(cli, "member.add-key", fields);
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "%s can sign with the new key", cli->author));
}

const struct args_option key_device_add_options[] = {
    {.name = "yes", .letter = 'y', .help = "Do not ask for confirmation"}, ARGS_END};

/* --- The keys of a member --- */

/* Reads the public key from the key file, for which no passphrase is needed. Returns false if there
 * is no such file. */
static bool read_own(const struct cli *cli, uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    struct key_file file;
    if (key_file_read(cli->key_path, &file) != CONCLAVE_OK) {
        return false;
    }
    memcpy(key, file.key.public_key, AUTH_PUBLIC_KEY_BYTES);
    key_file_wipe(&file);
    return true;
}

static const char *state_cell(struct answer key, void *context)
{
    (void)context;
    const char *state = answer_has(key, "purpose") ? "spare: {purpose}"
                                                   : "{ended|in force}[: {reason}]";
    return scope_join(key.scope, ", ", answer_format(key, state),
                      answer_has(key, "own") ? "this key file" : "");
}

static enum output_style state_style(struct answer key)
{
    return answer_has(key, "ended") ? OUTPUT_DIM : OUTPUT_GOOD;
}

int key_device_list(struct cli *cli, const char *id)
{
    static const struct listing_column columns[] = {
        {"NAME", OUTPUT_SHRINK, "{name}"},
        {"PUBLIC KEY", OUTPUT_LEFT, "{public_key}"},
        {"SINCE", OUTPUT_LEFT, "log {from}"},
        {"STATE", OUTPUT_WRAP, .text = state_cell, .style = state_style},
        {NULL},
    };
    TRY(member_id_resolve(cli, &id));
    struct answer member = cli_ask(cli, "member.get", PARAMS(param_text("id", id)));
    if (member.json == NULL) {
        return cli->status;
    }
    uint8_t own[AUTH_PUBLIC_KEY_BYTES];
    bool has_own = read_own(cli, own);
    struct output_table table;
    listing_table_init(&table, columns);
    answer_foreach (key, member, "keys") {
        (void)json_object_set_new(key.json, "public_key", json_string(key_answer_text(key)));
        (void)json_object_set_new(key.json, "own",
                                  json_boolean(has_own && key_answer_is(key, own)));
        listing_add_row(&table, columns, key, NULL);
    }
    answer_foreach (key, member, "spares") {
        (void)json_object_set_new(key.json, "public_key", json_string(key_answer_text(key)));
        listing_add_row(&table, columns, key, NULL);
    }
    if (cli->output.json) {
        output_table_drop(&table);
        output_json(&cli->output, "member_keys",
                    json_pack("{s:s, s:O, s:O*}", "id", id, "items", answer_at(member, "keys").json,
                              "spares", answer_at(member, "spares").json));
    } else {
        output_table_finish(&table, &cli->output, "no keys");
    }
    return 0;
}

/* --- key remove --- */

/* Returns whether the text identifies the key: by its name, its purpose, or its public key in one
 * of two forms. */
static bool is_named(struct answer key, const char *text)
{
    uint8_t wanted[AUTH_PUBLIC_KEY_BYTES];
    bool is_key = auth_public_key_parse(text, wanted) == CONCLAVE_OK ||
                  convert_hex_parse(text, wanted, sizeof wanted);
    return answer_is(key, "name", text) || answer_is(key, "purpose", text) ||
           (is_key && key_answer_is(key, wanted));
}

/* Counts the keys in force in a list of `member` that the text identifies, and copies the last. */
static unsigned count_named(struct answer member, const char *list, const char *text,
                            uint8_t found[AUTH_PUBLIC_KEY_BYTES])
{
    unsigned count = 0;
    answer_foreach (key, member, list) {
        if (!answer_has(key, "ended") && is_named(key, text) &&
            convert_hex_parse(answer_text(key, "key"), found, AUTH_PUBLIC_KEY_BYTES)) {
            count++;
        }
    }
    return count;
}

/* Finds the key in force with this name or public key. */
static int find_key(struct cli *cli, const char *owner, const char *text,
                    uint8_t found[AUTH_PUBLIC_KEY_BYTES])
{
    struct answer answer = cli_ask(cli, "member.get", PARAMS(param_text("id", owner)));
    if (answer.json == NULL) {
        return cli->status;
    }
    unsigned count = count_named(answer, "keys", text, found) +
                     count_named(answer, "spares", text, found);
    const char *hint = scope_format(&cli->scope, "`conclave key list %s` shows the keys", owner);
    if (count == 0) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, hint, "%s has no key \"%s\" in force", owner,
                         text);
    }
    return count == 1 ? 0
                      : cli_error(cli, CONCLAVE_USAGE, hint,
                                  "%s has %u keys with the name \"%s\": name the public key", owner,
                                  count, text);
}

int key_device_remove(struct cli *cli)
{
    const char *text = args_word(&cli->args, 0);
    const char *member = args_text(&cli->args, "member");
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    TRY(session_load_key(cli));
    TRY(member_id_resolve(cli, &member));
    const char *owner = member == NULL ? cli->author : member;
    TRY(find_key(cli, owner, text, key));
    bool is_own = memcmp(key, cli->key.public_key, sizeof key) == 0;
    struct answer reply =
        cli_submit(cli, "member.remove-key",
                   PARAMS(param_bytes("key", slice_of(key, sizeof key)), param_text("id", member),
                          param_text("reason", args_text(&cli->args, "reason"))));
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "removed a key of %s%s", owner,
                                 is_own ? ": the one of this key file" : ""));
}

const struct args_option key_device_remove_options[] = {
    {.name = "member",
     .argument = "ID",
     .help = "Remove a key of this member, as a chair without a constitution"},
    {.name = "reason", .argument = "TEXT", .help = "The reason, stored in the log"},
    ARGS_END};
