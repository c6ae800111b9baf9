/* See key_spare.h. */
#include "commands/people/key_spare.h"

#include <sodium.h>
#include <unistd.h>

#include "common/auth/derived_key.h"
#include "commands/people/enrol.h"
#include "commands/people/key_device.h"
#include "commands/people/link.h"
#include "shell/terminal/prompt.h"

/* Registers a spare key of the author, and wipes it. */
static struct answer submit_spare(struct cli *cli, const char *purpose, struct auth_key *key,
                                  bool hands_over)
{
    struct key_request request;
    int status = session_load_key(cli);
    status = status == 0 ? enrol_prove(cli, cli->author, key, &request) : status;
    auth_key_wipe(key);
    if (status != 0) {
        cli->status = status;
        return (struct answer){.scope = &cli->scope};
    }
    return cli_submit(cli, "member.add-key",
                      PARAMS(param_bytes("key", slice_of(request.key, sizeof request.key)),
                             param_bytes("proof", slice_of(request.proof, sizeof request.proof)),
                             param_text("spare", purpose),
                             param_if(hands_over, param_flag("hands_over", true))));
}

/* Registers a spare key, wipes it, and prints `secret` as the field `purpose`. */
static int add_spare(struct cli *cli, const char *purpose, struct auth_key *key, const char *secret,
                     const char *advice, bool hands_over)
{
    struct answer reply = submit_spare(cli, purpose, key, hands_over);
    (void)json_object_set_new(reply.json, purpose, json_string(secret));
    if (cli_printed(cli, "reply", reply)) {
        return cli->status;
    }
    output_print(&cli->output, OUTPUT_PLAIN, "%s\n", secret);
    if (cli->output.terminal && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_DIM, "\n%s\n", advice);
    }
    return 0;
}

/* Sets `has` to whether the author has a recovery code. */
static int has_code(struct cli *cli, bool *has)
{
    TRY(session_load_key(cli));
    struct answer member = cli_ask(cli, "member.get", PARAMS(param_text("id", cli->author)));
    *has = false;
    answer_foreach (spare, member, "spares") {
        *has = *has || answer_is(spare, "purpose", "code");
    }
    return member.json == NULL ? cli->status : 0;
}

/* Shows a new code, and lets it end the old one only when its owner has kept it. Wipes `key`. */
static int replace_code(struct cli *cli, struct auth_key *key, const char *code)
{
    output_print(&cli->output, OUTPUT_PLAIN,
                 "%s\n\nThis code is shown only now. Whoever has it can sign in as you.\n", code);
    if (!prompt_agrees(&cli->output, "Have you kept it? Then it replaces your old code. [y/N]: ")) {
        auth_key_wipe(key);
        output_print(&cli->output, OUTPUT_PLAIN,
                     "Nothing was sent. Your old code still works, and the new one does not.\n");
        return conclave_code_exit_status(CONCLAVE_IO);
    }
    return cli_done(cli, submit_spare(cli, "code", key, false), "the new code works now");
}

int key_spare_code(struct cli *cli)
{
    uint8_t secret[LETTERS_SECRET_BYTES];
    struct auth_key key;
    bool must_ask = false;
    if (cli->output.terminal && !cli->output.json && isatty(STDIN_FILENO)) {
        TRY(has_code(cli, &must_ask));
    }
    randombytes_buf(secret, sizeof secret);
    auth_key_derive(&key, "code", slice_of(secret, sizeof secret));
    const char *code = letters_code(&cli->scope, secret);
    sodium_memzero(secret, sizeof secret);
    if (must_ask) {
        return replace_code(cli, &key, code);
    }
    return add_spare(cli, "code", &key, code,
                     "It is shown only now. Whoever has it can sign in as you.", false);
}

int key_spare_link(struct cli *cli)
{
    struct link_form form;
    struct auth_key key;
    TRY(link_form_read(cli, &form));
    const char *link = link_text(&cli->scope, &form, link_new(&cli->scope, &key));
    return add_spare(cli, "link", &key, link, "It signs in as you, once.",
                     args_given(&cli->args, "hand-over"));
}

int key_spare_handover(struct cli *cli, const struct link_form *form, const char **link)
{
    struct auth_key key;
    *link = link_text(&cli->scope, form, link_new(&cli->scope, &key));
    (void)submit_spare(cli, "link", &key, true);
    return cli->status;
}

const struct args_option key_spare_link_options[] = {
    LINK_SITE_OPTION,
    {.name = "hand-over", .help = "Using the link ends the key with which you make it"},
    ARGS_END};

/* --- key restore --- */

/* Adds the key in the key file, unless an earlier run has done so. */
static int sign_in(struct cli *cli, const char *member, const struct auth_key *code,
                   const struct auth_key *device)
{
    struct key_request request;
    struct answer own = enrol_whose(cli, device);
    struct body *more = body_new(&cli->scope);
    if (cli->status != 0 || more == NULL) {
        return more == NULL ? cli_no_memory(cli) : cli->status;
    }
    if (own.json != NULL) {
        return cli_usage(cli, "%s has a key that %s: name a new file with --key FILE",
                         cli->key_path, answer_is(own, "state", "valid") ? "works" : "has ended");
    }
    TRY(enrol_prove(cli, member, device, &request));
    body_text(more, "device", args_text(&cli->args, "name"));
    struct answer reply = enrol_submit(cli, "member.sign-in", member, code, &request, more);
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "%s can sign with %s", member,
                                 scope_safe(&cli->scope, cli->key_path)));
}

static int restore(struct cli *cli, const struct auth_key *code)
{
    struct answer whose = enrol_whose(cli, code);
    if (cli->status != 0) {
        return cli->status;
    }
    if (whose.json == NULL) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "check the endpoints",
                         "this cluster does not know the code");
    }
    if (!answer_is(whose, "state", "valid")) {
        return cli_error(cli, CONCLAVE_KEY_REVOKED, "use your newest code", "%s",
                         answer_format(whose, "the code has ended[ at {since:time}]"));
    }
    struct auth_key device = {.public_key = {0}};
    int status = key_device_open(cli, answer_text(whose, "member"), &device);
    status = status == 0 ? sign_in(cli, answer_text(whose, "member"), code, &device) : status;
    auth_key_wipe(&device);
    return status;
}

int key_spare_restore(struct cli *cli)
{
    struct auth_key code;
    TRY(enrol_read_code(cli, &code));
    int status = restore(cli, &code);
    auth_key_wipe(&code);
    return status;
}
