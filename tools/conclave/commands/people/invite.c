/* conclave invite: makes members, each with a link by which they join.
 *
 * The links of a command are printed as soon as it is accepted, because nobody else has them. */
#include <string.h>

#include "shell/arguments/until.h"
#include "common/codec/writer.h"
#include "shell/frame/cli.h"
#include "shell/frame/warnings.h"
#include "commands/people/invite_list.h"
#include "commands/people/invite_mail.h"
#include "commands/people/link.h"

#define PEOPLE_IN_COMMAND 100u
#define LINK_MAX_MS       (UINT64_C(90) * 86400000u)

struct inviting {
    struct cli *cli;
    struct link_form form;
    struct answer people;
    uint64_t until_ms; /* 0: the cluster's default */
    json_t *warnings;
    bool has_mailer; /* false once it has failed */
    size_t invited;
};

/* Reads --for. Returns 0 or the exit status. */
static int read_until(struct inviting *inviting)
{
    struct cli *cli = inviting->cli;
    const char *text = args_text(&cli->args, "for");
    uint64_t for_ms;
    if (text == NULL) {
        return 0;
    }
    if (!until_parse_duration(text, &for_ms) || for_ms == 0 || for_ms > LINK_MAX_MS) {
        return cli_usage(cli, "--for %s: write a duration of at most 90d, such as 14d", text);
    }
    struct answer hello = cli_ask(cli, "hello");
    inviting->until_ms = answer_u64(hello, "time") + for_ms;
    return hello.json == NULL ? cli->status : 0;
}

/* Gives the person a secret, and writes them as an item of `people`. */
static void write_person(struct buffer *pairs, struct answer person)
{
    static const char *const fields[] = {"id", "name", "kind", "status"};
    uint32_t count = answer_has(person, "again") ? 1 : sizeof fields / sizeof fields[0];
    struct auth_key key;
    if (json_object_set_new(person.json, "secret", json_string(link_new(person.scope, &key))) !=
        0) {
        scope_fail(person.scope);
    }
    struct codec_map map = codec_map_begin(pairs);
    for (uint32_t i = 0; i < count; i++) {
        codec_write_text(pairs, fields[i]);
        codec_write_text(pairs, answer_text(person, fields[i]));
    }
    codec_write_text(pairs, "link");
    codec_write_bytes(pairs, slice_of(key.public_key, sizeof key.public_key));
    codec_map_end(map);
    auth_key_wipe(&key);
}

/* Replaces the person's secret by the link, and prints it. */
static void hand_over(const struct inviting *inviting, struct answer person)
{
    struct cli *cli = inviting->cli;
    const char *link = link_text(person.scope, &inviting->form, answer_text(person, "secret"));
    bool is_mailed = answer_has(person, "mailed");
    (void)json_object_del(person.json, "secret");
    (void)json_object_set_new(person.json, "link", is_mailed ? json_null() : json_string(link));
    if (cli->output.json || is_mailed) {
        return;
    }
    /* A single link stands alone, so that it can be piped to `conclave join`. */
    output_print(&cli->output, OUTPUT_PLAIN, "%s%s\n",
                 cli->args.word_count == 0 ? "" : answer_format(person, "{name}\t"), link);
}

static int invite_some(struct inviting *inviting, struct answer people)
{
    struct cli *cli = inviting->cli;
    struct body *body = body_new(&cli->scope);
    if (body == NULL) {
        return cli_no_memory(cli);
    }
    body_key(body, "people");
    codec_write_array(&body->pairs, (uint32_t)answer_count(people, ""));
    answer_foreach (person, people, "") {
        write_person(&body->pairs, person);
    }
    struct answer reply = cli_submit(
        cli, "member.invite",
        PARAMS(param_body(body),
               param_if(inviting->until_ms != 0, param_number("until", inviting->until_ms))));
    if (reply.json == NULL) {
        return cli->status;
    }
    inviting->has_mailer = inviting->has_mailer &&
                           invite_mail(cli, inviting->form.site, people, &inviting->warnings);
    answer_foreach (person, people, "") {
        hand_over(inviting, person);
        inviting->invited++;
    }
    return fflush(cli->output.file) == 0
               ? 0
               : cli_error(cli, CONCLAVE_IO, "--again makes new links", "links were not written");
}

static int invite_all(struct inviting *inviting)
{
    size_t count = answer_count(inviting->people, "");
    while (inviting->invited < count) {
        struct answer some = answer_own(&inviting->cli->scope, json_array());
        for (size_t i = inviting->invited; i < count && i < inviting->invited + PEOPLE_IN_COMMAND;
             i++) {
            (void)json_array_append(some.json, answer_item(inviting->people, i).json);
        }
        if (answer_count(some, "") == 0) {
            return cli_no_memory(inviting->cli);
        }
        TRY(invite_some(inviting, some));
    }
    return 0;
}

/* Also prints after a failure, because the links so far must not get lost. */
static void report(struct inviting *inviting, bool is_check)
{
    struct cli *cli = inviting->cli;
    size_t count = answer_count(inviting->people, "");
    if (cli->output.json) {
        for (size_t left = count; !is_check && left > inviting->invited; left--) {
            (void)json_array_remove(inviting->people.json, left - 1);
        }
        json_t *result = json_pack("{s:O}", "items", inviting->people.json);
        warnings_give(cli, inviting->warnings, result);
        output_json(&cli->output, is_check ? "invitation_check" : "invitations", result);
        return;
    }
    warnings_give(cli, inviting->warnings, NULL);
    for (size_t i = 0; is_check && i < count; i++) {
        output_print(&cli->output, OUTPUT_PLAIN, "%s\n",
                     answer_format(answer_item(inviting->people, i), "{name}\t{address}"));
    }
    if (!cli->output.quiet) {
        (void)fprintf(
            cli->output.error, "%s %zu%s\n", is_check ? "would invite" : "invited",
            is_check ? count : inviting->invited,
            is_check || inviting->invited == count ? "" : "; the same command invites the others");
    }
}

static int run(struct cli *cli)
{
    struct inviting inviting = {.cli = cli};
    bool is_one = args_given(&cli->args, "name") || args_given(&cli->args, "id") ||
                  args_given(&cli->args, "mail");
    if (is_one == (cli->args.word_count > 0)) {
        return cli_usage(cli, "name a list, or describe one person with --name");
    }
    TRY(link_form_read(cli, &inviting.form));
    TRY(session_load_key(cli));
    TRY(read_until(&inviting));
    inviting.people = invite_list_read(cli, &inviting.warnings);
    if (inviting.people.json == NULL) {
        json_decref(inviting.warnings);
        return cli->status;
    }
    bool is_check = args_given(&cli->args, "check");
    inviting.has_mailer = inviting.form.site != NULL;
    int status = is_check ? 0 : invite_all(&inviting);
    if (status != 0 && inviting.invited == 0) {
        json_decref(inviting.warnings);
    } else {
        report(&inviting, is_check);
    }
    return status;
}

static const struct args_option options[] = {
    {.name = "name", .argument = "NAME", .help = "Invite one person. Names stay in the log"},
    {.name = "id", .argument = "ID", .help = "That person's id (default: a random one)"},
    {.name = "mail", .argument = "ADDRESS", .help = "That person's mail address"},
    {.name = "kind", .argument = "KIND", .help = "person (default), model or service"},
    {.name = "status", .argument = "STATUS", .help = "active (default) or applicant"},
    {.name = "for",
     .argument = "DURATION",
     .help = "How long links last (default 30d, at most 90d)"},
    LINK_SITE_OPTION,
    {.name = "again", .help = "Give new links to those who have not joined"},
    {.name = "check", .help = "Show who would be invited, without inviting anybody"},
    ARGS_END};

static const struct command commands[] = {
    {.summary = "Invite people or programs by links",
     .usage = "LIST | --name NAME [--site URL]",
     .details = "LIST is CSV, YAML or JSON, with the columns name and email, and perhaps id, kind "
                "and status. Members are left out, so the same command continues after an "
                "interruption. With --site, the mailer there sends the links to those who have an "
                "address. All other links are printed, only this once. Whoever has a link can join "
                "as that member.",
     .manual = "--kind and --status apply where the list has none. Links without a site name the "
               "nodes and their CA.",
     .examples = "conclave invite people.csv --site https://vote.example.org\n"
                 "conclave invite --name Aria --id aria --kind model > aria.link\n",
     .options = options,
     .words_max = 1,
     .run = run}};

const struct command_group cli_group_invite = {"invite", "Invite people or programs by links",
                                               commands, 1};
