/* conclave whoami: shows the member whose key is used, and where commands go. */
#include "commands/people/member_words.h"
#include "shared/contexts/store.h"
#include "shared/session/session.h"
#include "shell/frame/warnings.h"

static bool has_valid_key(struct answer member, const uint8_t key[AUTH_PUBLIC_KEY_BYTES])
{
    answer_foreach (entry, member, "keys") {
        if (key_answer_is(entry, key) && !answer_has(entry, "until")) {
            return true;
        }
    }
    return false;
}

static int show(struct cli *cli, const struct key_file *file)
{
    const struct output *output = &cli->output;
    struct answer member = cli_ask(cli, "member.get", PARAMS(param_text("id", file->member_id)));
    if (member.json != NULL && !has_valid_key(member, file->key.public_key)) {
        warnings_now(cli, "the cluster does not accept the key in %s for %s", cli->key_path,
                     file->member_id);
    }
    if (cli_printed(cli, "member", member)) {
        return cli->status;
    }
    struct builder endpoints = builder_begin(&cli->scope);
    for (size_t i = 0; i < cli->endpoint_count; i++) {
        builder_add_item(&endpoints, ", ", cli->endpoints[i]);
    }
    output_field(output, "id", answer_text(member, "id"));
    output_field(output, "name", answer_text(member, "name"));
    output_field(output, "status", answer_text(member, "status"));
    output_field(output, "reading", answer_has(member, "reading_ended") ? "has ended" : "");
    output_field(output, "decided by", answer_text(member, "ended_by"));
    output_field(output, "groups",
                 answer_has(member, "powers") ? answer_format(member, "{groups:list}")
                                              : member_words_groups(member, NULL));
    output_field(output, "key file", cli->key_path);
    output_field(output, "context", cli->context == NULL ? "" : cli->context->name);
    output_field(output, "endpoints", endpoints.text);
    return 0;
}

static int run_whoami(struct cli *cli)
{
    struct key_file file = {.locked = false};
    int status = key_read(cli, cli->key_path, &file); /* a locked file shows its member, too */
    if (status == 0) {
        status = show(cli, &file);
    }
    key_file_wipe(&file);
    return status;
}

static const struct command whoami_commands[] = {
    {.summary = "Show the member whose key you use, and where your commands go",
     .details = "Warns if the cluster does not accept the key. With --json, prints the member.",
     .examples = "conclave whoami\n",
     .run = run_whoami},
};

const struct command_group cli_group_whoami = {"whoami", "Show who you are signed in as",
                                               whoami_commands, 1};
