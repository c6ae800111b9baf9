/* conclave join: becomes a member with a link, or signs in with one. */
#include <errno.h>
#include <sodium.h>
#include <string.h>

#include "common/base/whole_file.h"
#include "shared/session/target.h"
#include "commands/people/enrol.h"
#include "commands/people/joining.h"
#include "shared/keys/key.h"
#include "shell/files/directory.h"

/* Returns true if the command goes to the address in the link. A link for the web pages gives way
 * to any endpoints that the user has set, and one for programs only to an option or a context. */
static bool follows_link(const struct cli *cli, const struct link *link)
{
    bool has_own = link->is_for_pages ? target_names_endpoints(cli) || cli->uses_host
                                      : args_given(&cli->args, "endpoint") || cli->context != NULL;
    return link->nodes[0] != '\0' && !has_own;
}

/* Takes the endpoints and the CA from the link. */
static int follow_link(struct cli *cli, const struct link *link)
{
    int status = cli_set_endpoints(cli, link->nodes);
    cli->ca = link->is_for_pages ? cli->ca : NULL;
    if (status != 0 || link->ca.size == 0) {
        return status;
    }
    /* The name has the hash, so that the link of another cluster replaces no CA in use. */
    uint8_t digest[AUTH_SHA256_BYTES];
    auth_sha256(link->ca, digest);
    cli->ca = scope_format(&cli->settings, "%s-ca-%s.pem", cli->key_path,
                           scope_hex(&cli->scope, slice_of(digest, 8)));
    return directory_make_parents(cli->ca) &&
                   whole_file_write(cli->ca, link->ca, 0644, WHOLE_FILE_REPLACE)
               ? 0
               : cli_error(cli, CONCLAVE_IO, "", "%s cannot be written: %s", cli->ca,
                           strerror(errno));
}

/* Prints what has become of the key, of which `whose` is the answer. */
static int report(struct cli *cli, const struct link *link, struct answer whose,
                  const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    const struct output *output = &cli->output;
    const char *letters = letters_check(&cli->scope, key);
    const char *endpoints = link->is_for_pages && !follows_link(cli, link) ? "" : link->nodes;
    bool waits = answer_is(whose, "state", "waiting");
    if (output->json) {
        output_json(output, "joined",
                    json_pack("{s:s, s:s, s:s, s:b, s:s, s:s, s:s?}", "id",
                              answer_text(whose, "member"), "name", answer_text(whose, "name"),
                              "file", cli->key_path, "waits", waits, "check_letters", letters,
                              "endpoints", endpoints, "ca", cli->ca));
        return 0;
    }
    if (output->quiet) {
        return 0;
    }
    output_print(output, OUTPUT_PLAIN, "%s\n",
                 answer_format(whose, waits ? "{name} ({member}) waits for an officer of {assembly}"
                                            : "joined {assembly} as {name} ({member})"));
    output_field(output, "key file", cli->key_path);
    if (waits) {
        output_field(output, "check letters", letters);
    }
    if (follows_link(cli, link)) {
        output_print(output, OUTPUT_DIM, "\nFurther commands need these variables:\n");
        output_print(output, OUTPUT_PLAIN, "CONCLAVE_ENDPOINTS=%s\n", endpoints);
        if (cli->ca != NULL) {
            output_print(output, OUTPUT_PLAIN, "CONCLAVE_CA=%s\n", cli->ca);
        }
    }
    return 0;
}

static int join(struct cli *cli, const struct joining *joining)
{
    struct auth_key device = {.public_key = {0}};
    struct answer own = {.json = NULL};
    int status = joining_finish(cli, joining, &device, &own);
    status = status == 0 ? report(cli, &joining->link, own, device.public_key) : status;
    auth_key_wipe(&device);
    return status;
}

static int dispute(struct cli *cli, const struct joining *joining)
{
    struct answer reply = enrol_submit(cli, "member.dispute", answer_text(joining->whose, "member"),
                                       &joining->key, NULL, NULL);
    return cli_done(cli, reply, "all members are told that somebody else has used your invitation");
}

static int use_link(struct cli *cli, struct joining *joining)
{
    const char *line = "";
    TRY(enrol_read_secret(cli, "the link", &line));
    const char *fault = link_read(&cli->scope, line, &joining->link);
    if (fault != NULL) {
        return cli_usage(cli, "this is not a link to join: %s", fault);
    }
    if (follows_link(cli, &joining->link)) {
        TRY(follow_link(cli, &joining->link));
    }
    TRY(joining_begin(cli, joining));
    return args_given(&cli->args, "dispute") ? dispute(cli, joining) : join(cli, joining);
}

static int run(struct cli *cli)
{
    struct joining joining = {.link = {.nodes = ""},
                              .name_option = "name",
                              .name = args_text(&cli->args, "name"),
                              .device = args_text(&cli->args, "device")};
    if (cli->args.word_count > 0) {
        return cli_usage(cli, "give the link on standard input, because others can see arguments");
    }
    int status = use_link(cli, &joining);
    sodium_memzero(&joining, sizeof joining);
    return status;
}

static const struct args_option options[] = {
    {.name = "name",
     .argument = "NAME",
     .help = "Your name: for an open link, or to correct the invitation"},
    {.name = "device", .argument = "NAME", .help = "The key's name, such as laptop"},
    {.name = "dispute", .help = "Report that somebody else has used your invitation"},
    KEY_PASSPHRASE_OPTION,
    ARGS_END};

static const struct command commands[] = {
    {.summary = "Join with an invitation's link",
     .usage = "[--key FILE] [--name NAME] [--passphrase]",
     .details =
         "Reads the link from standard input, and writes the key file. Unlike `conclave login`, it "
         "stores no context. Without endpoints, it uses the gateway or the nodes that the link "
         "names. For an AI agent, its operator joins, so that the "
         "link is never in a prompt. After an interruption, run the same command again.",
     .examples = "conclave join\nconclave join --key aria.key < aria.link\n",
     .options = options,
     .words_max = 1,
     .run = run}};

const struct command_group cli_group_join = {"join", "Join with an invitation's link", commands, 1};
