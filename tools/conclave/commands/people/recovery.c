/* conclave recovery: gives a new key to a member who has lost all keys, or stops that
 * (docs/guides/INVITATIONS.md).
 *
 * Only `request` prints a key's check letters. Officers must hear them from the member. */
#include <sodium.h>
#include <string.h>

#include "common/codec/envelope.h"
#include "common/json/convert.h"
#include "shared/session/listing.h"
#include "shared/session/member_id.h"
#include "commands/people/enrol.h"
#include "shared/keys/key.h"
#include "commands/people/key_device.h"
#include "commands/people/letters.h"

static int prove_new_key(struct cli *cli, const char *member, struct auth_key *key,
                         struct key_request *request)
{
    TRY(key_device_open(cli, member, key));
    struct answer known = enrol_whose(cli, key);
    TRY(cli->status);
    bool is_valid = answer_is(known, "state", "valid");
    if (is_valid || answer_is(known, "state", "ended") || answer_is(known, "state", "replaced")) {
        return cli_usage(cli, "%s has a key that %s: name a new file with --key FILE",
                         cli->key_path, is_valid ? "works" : "has ended");
    }
    return enrol_prove(cli, member, key, request);
}

static int run_request(struct cli *cli)
{
    const char *member = args_word(&cli->args, 0);
    struct key_request request;
    struct auth_key key = {.public_key = {0}};
    if (!envelope_id_valid(slice_of_text(member))) {
        return cli_usage(cli, "\"%s\" is not a valid id of a member", member);
    }
    int status = prove_new_key(cli, member, &key, &request);
    auth_key_wipe(&key);
    TRY(status);
    const char *text = key_request_text(&cli->scope, &request);
    const char *letters = letters_check(&cli->scope, request.key);
    if (cli->output.json) {
        output_json(&cli->output, "recovery_request",
                    json_pack("{s:s, s:s, s:s, s:s}", "request", text, "id", member,
                              "check_letters", letters, "file", cli->key_path));
        return 0;
    }
    output_field(&cli->output, "request", text);
    output_field(&cli->output, "check letters", letters);
    if (!cli->output.quiet) {
        output_print(&cli->output, OUTPUT_DIM,
                     "\nSend the request to the officers. Read the letters out when they call.\n");
    }
    return 0;
}

/* --- The officers --- */

/* Takes the request from the member's recovery that another officer has begun. */
static int find_request(struct cli *cli, const char *member, struct key_request *request)
{
    TRY(member_id_resolve_to_sign(cli, &member));
    struct answer list = cli_ask(cli, "recovery.list", PARAMS(param_text("member", member)));
    if (list.json == NULL) {
        return cli->status;
    }
    (void)snprintf(request->member, sizeof request->member, "%s", member);
    return convert_hex_parse(answer_text(list, "items.0.key"), request->key, sizeof request->key) &&
                   convert_hex_parse(answer_text(list, "items.0.proof"), request->proof,
                                     sizeof request->proof)
               ? 0
               : cli_error(cli, CONCLAVE_NOT_FOUND, "the first officer names the member's request",
                           "no officer has confirmed a key of %s", member);
}

/* Reads the first argument, and compares its key with --letters. */
static int read_request(struct cli *cli, struct key_request *request)
{
    const char *text = args_word(&cli->args, 0);
    const char *letters = args_text(&cli->args, "letters");
    const bool is_member = envelope_id_valid(slice_of_text(text));
    const char *fault = is_member ? NULL : key_request_read(request, text);
    if (fault != NULL) {
        return cli_usage(cli, "this is not a request of `conclave recovery request`: %s", fault);
    }
    if (letters == NULL) {
        return cli_usage(cli,
                         "call the member, and give the 16 letters that you hear as --letters");
    }
    if (is_member) {
        TRY(find_request(cli, text, request));
    }
    return letters_match(letters, request->key)
               ? 0
               : cli_error(cli, CONCLAVE_BAD_VALUE,
                           "ask for the letters again. If they still differ, somebody else has "
                           "made this key",
                           "these are not the check letters of the new key of %s", request->member);
}

static int run_confirm(struct cli *cli)
{
    struct key_request request = {.name = ""};
    TRY(read_request(cli, &request));
    struct answer reply =
        cli_submit(cli, "member.recover",
                   PARAMS(param_text("id", request.member),
                          param_bytes("key", slice_of(request.key, sizeof request.key)),
                          param_bytes("proof", slice_of(request.proof, sizeof request.proof))));
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "confirmed the new key of %s", request.member));
}

static int run_effect(struct cli *cli)
{
    struct key_request request = {.name = ""};
    TRY(read_request(cli, &request));
    output_print(&cli->output, OUTPUT_PLAIN,
                 "[{\"member.replace-keys\": {\"id\": \"%s\", \"key\": \"%s\", "
                 "\"proof\": \"%s\"}}]\n",
                 request.member, scope_hex(&cli->scope, slice_of(request.key, sizeof request.key)),
                 scope_hex(&cli->scope, slice_of(request.proof, sizeof request.proof)));
    return 0;
}

/* --- The owner --- */

static int load_code(struct cli *cli, struct auth_key *key, const char **member)
{
    TRY(enrol_read_code(cli, key));
    struct answer whose = enrol_whose(cli, key);
    *member = answer_text(whose, "member");
    return whose.json != NULL || cli->status != 0
               ? cli->status
               : cli_error(cli, CONCLAVE_NOT_FOUND, "check the endpoints",
                           "this cluster does not know the code");
}

static int load_device(struct cli *cli, struct auth_key *key, const char **member)
{
    int status = session_load_key(cli);
    *key = cli->key;
    *member = scope_copy(&cli->scope, slice_of_text(cli->author));
    return status;
}

static int run_stop(struct cli *cli)
{
    struct auth_key key = {.public_key = {0}};
    const char *member = "";
    int status = args_given(&cli->args, "code") ? load_code(cli, &key, &member)
                                                : load_device(cli, &key, &member);
    if (status == 0) {
        status = cli_done(cli, enrol_submit(cli, "member.stop", member, &key, NULL, NULL),
                          scope_format(&cli->scope, "stopped the recovery of %s", member));
    }
    auth_key_wipe(&key);
    return status;
}

/* --- The list --- */

static const char *officers_cell(struct answer recovery, void *context)
{
    (void)context;
    const char *officers = "";
    answer_foreach (confirmation, recovery, "confirmations") {
        const char *form = !answer_is(confirmation, "key", answer_text(recovery, "key"))
                               ? "{by} (another key)"
                           : answer_has(confirmation, "counts") ? "{by}"
                                                                : "{by} (does not count)";
        officers = scope_join(recovery.scope, ", ", officers, answer_format(confirmation, form));
    }
    return officers;
}

static int run_list(struct cli *cli)
{
    static const struct listing_column columns[] = {
        {"MEMBER", OUTPUT_LEFT, "{id}"},
        {"STATE", OUTPUT_LEFT, "{state}"},
        {"UNTIL", OUTPUT_LEFT, "{until:time}"},
        {"CONFIRMED", OUTPUT_SPARE, "{confirmed} of {needed}"},
        {"OFFICERS", OUTPUT_WRAP, .text = officers_cell},
        {NULL},
    };
    const struct listing listing = {.method = "recovery.list",
                                    .cursor = "id",
                                    .schema = "recoveries",
                                    .nothing = "no recoveries",
                                    .columns = columns};
    return listing_show(cli, &listing, NULL);
}

static const struct args_option request_options[] = {KEY_PASSPHRASE_OPTION, ARGS_END};
static const struct args_option letters_options[] = {
    {.name = "letters",
     .argument = "LETTERS",
     .help = "The check letters that the member has read out to you"},
    ARGS_END};
static const struct args_option stop_options[] = {
    {.name = "code", .help = "Sign with a recovery code, from standard input"}, ARGS_END};
static const struct args_option list_options[] = {LISTING_PAGE_OPTIONS, ARGS_END};

static const struct command commands[] = {
    {.verb = "request",
     .summary = "Make a new key, and a request for the officers",
     .usage = "MEMBER",
     .details = "With another device or a recovery code you need no officers: see `conclave key`.",
     .examples = "conclave recovery request mira --key ~/.config/conclave/new-key\n",
     .options = request_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_request},
    {.verb = "confirm",
     .summary = "Confirm a member's new key, as an officer",
     .usage = "REQUEST|MEMBER --letters LETTERS",
     .details = "Call the member, and never take the letters from a message. After the first "
                "officer, the member's id is enough. Once enough officers have confirmed, a public "
                "wait begins.",
     .examples = "conclave recovery confirm mira --letters 7K2M-QX9D-04TB-HW6R\n",
     .options = letters_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_confirm},
    {.verb = "stop",
     .summary = "Stop a recovery of your account that you did not ask for",
     .details = "It works until 30 days after the wait, also with a key that a chair has removed.",
     .examples = "conclave recovery stop\nconclave recovery stop --code\n",
     .options = stop_options,
     .run = run_stop},
    {.verb = "effect",
     .summary = "Print the effect by which a vote replaces all keys of a member",
     .usage = "REQUEST|MEMBER --letters LETTERS",
     .details = "Only a vote helps if a thief has one of the member's keys. Give the output to "
                "`conclave proposal submit --effects`.",
     .examples = "conclave recovery effect mira --letters 7K2M-QX9D-04TB-HW6R > effects.json\n",
     .options = letters_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_effect},
    {.verb = "list",
     .summary = "List the recoveries",
     .examples = "conclave recovery list\n",
     .options = list_options,
     .run = run_list},
};

const struct command_group cli_group_recovery = {
    "recovery", "Get back an account whose keys are lost", commands, COUNT_OF(commands)};
