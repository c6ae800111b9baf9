/* conclave link: open links, and the requests to join that they bring
 * (docs/guides/INVITATIONS.md). */
#include <inttypes.h>

#include "shell/arguments/until.h"
#include "common/base/decimal.h"
#include "common/json/convert.h"
#include "shared/session/listing.h"
#include "commands/people/link.h"

#define DEFAULT_MAX 100u
#define DEFAULT_FOR "90d"

/* Reads --for. Returns 0 or the exit status. */
static int read_until(struct cli *cli, uint64_t *until_ms)
{
    const char *text = args_given(&cli->args, "for") ? args_text(&cli->args, "for") : DEFAULT_FOR;
    uint64_t for_ms;
    if (!until_parse_duration(text, &for_ms) || for_ms == 0 || for_ms > LIMIT_LINK_MS) {
        return cli_usage(cli, "--for %s: write a duration of at most 366d, such as 30d", text);
    }
    TRY(session_load_key(cli));
    struct answer hello = cli_ask(cli, "hello");
    *until_ms = answer_u64(hello, "time") + for_ms;
    return hello.json == NULL ? cli->status : 0;
}

static int run_open(struct cli *cli)
{
    struct link_form form;
    struct auth_key key;
    uint64_t most = 0;
    uint64_t until_ms = 0;
    TRY(cli_number(cli, "most", 1, LIMIT_LINK_ASKS, DEFAULT_MAX, &most));
    TRY(link_form_read(cli, &form));
    TRY(read_until(cli, &until_ms));
    const char *link = link_text(&cli->scope, &form, link_new(&cli->scope, &key));
    struct answer reply =
        cli_submit(cli, "link.open",
                   PARAMS(param_bytes("key", slice_of(key.public_key, sizeof key.public_key)),
                          param_number("until", until_ms), param_number("most", most),
                          param_text("name", args_text(&cli->args, "name"))));
    auth_key_wipe(&key);
    (void)json_object_set_new(reply.json, "link", json_string(link));
    if (cli_printed(cli, "reply", reply)) {
        return cli->status;
    }
    output_print(&cli->output, OUTPUT_PLAIN, "%s\n", link);
    if (cli->output.terminal && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_DIM, "\nThis is link %s. It is shown only now.\n",
                     answer_text(reply, "result.link"));
    }
    return 0;
}

static int run_close(struct cli *cli)
{
    const char *text = args_word(&cli->args, 0);
    const bool refuses = args_given(&cli->args, "refuse");
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    uint64_t number = 0;
    if (!decimal_parse_u64(text, &number) || number == 0 || number >= UINT32_MAX) {
        return cli_usage(cli, "%s is not the number of a link", text);
    }
    TRY(session_load_key(cli));
    /* The newest link comes first, so this page begins with the wanted one. */
    struct answer list = cli_ask(cli, "link.list",
                                 PARAMS(param_text("after", scope_number(&cli->scope, number + 1)),
                                        param_number("limit", 1)));
    if (list.json == NULL) {
        return cli->status;
    }
    if (answer_u64(list, "items.0.id") != number ||
        !convert_hex_parse(answer_text(list, "items.0.key"), key, sizeof key)) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "`conclave link list` shows the links",
                         "there is no link %" PRIu64, number);
    }
    struct answer reply = cli_submit(cli, "link.close",
                                     PARAMS(param_bytes("key", slice_of(key, sizeof key)),
                                            param_if(refuses, param_flag("refuse", true))));
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "closed link %" PRIu64 "%s", number,
                                 refuses ? ", and refused its requests" : ""));
}

static int run_answer(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    const char *status = args_word(&cli->args, 1);
    struct answer reply = cli_submit(cli, "member.answer",
                                     PARAMS(param_text("id", id), param_text("status", status)));
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "%s: %s", scope_safe(&cli->scope, id),
                                 scope_safe(&cli->scope, status)));
}

static int run_asks(struct cli *cli)
{
    static const struct listing_column columns[] = {
        {"ID", OUTPUT_LEFT, "{id}"},
        {"NAME", OUTPUT_SHRINK, "{name}"},
        {"LINK", OUTPUT_RIGHT, "{link}"},
        {"ASKED", OUTPUT_SPARE, "{time:time}"},
        {NULL},
    };
    const struct listing listing = {.method = "ask.list",
                                    .cursor = "id",
                                    .schema = "asks",
                                    .nothing = "nobody waits for an answer",
                                    .columns = columns};
    return listing_show(cli, &listing, NULL);
}

static int run_list(struct cli *cli)
{
    static const struct listing_column columns[] = {
        {"LINK", OUTPUT_RIGHT, "{id}"},
        {"NAME", OUTPUT_SHRINK, "{name}"},
        {"BY", OUTPUT_LEFT, "{by}"},
        {"STATE", OUTPUT_LEFT, "{state}"},
        {"ASKED", OUTPUT_LEFT, "{asked} of {most}"},
        {"UNTIL", OUTPUT_SPARE, "{until:time}"},
        {NULL},
    };
    const struct listing listing = {.method = "link.list",
                                    .cursor = "id",
                                    .schema = "links",
                                    .nothing = "no open links",
                                    .columns = columns};
    return listing_show(cli, &listing, NULL);
}

static const struct args_option open_options[] = {
    {.name = "name", .argument = "NAME", .help = "The link's name, such as poster"},
    {.name = "most", .argument = "N", .help = "How many can ask (default 100, at most 1000)"},
    {.name = "for",
     .argument = "DURATION",
     .help = "How long it lasts (default " DEFAULT_FOR ", at most 366d)"},
    LINK_SITE_OPTION,
    ARGS_END};
static const struct args_option close_options[] = {
    {.name = "refuse", .help = "Also refuse all who asked with it and still wait"}, ARGS_END};
static const struct args_option list_options[] = {LISTING_PAGE_OPTIONS, ARGS_END};

static const struct command commands[] = {
    {.verb = "open",
     .summary = "Make a link with which anybody can ask to join",
     .usage = "[--site URL]",
     .details = "The link is printed only this once. It works while you have the power `register` "
                "or `membership`, or are a chair.",
     .examples = "conclave link open --site https://vote.example.org --name poster --most 200\n",
     .options = open_options,
     .run = run_open},
    {.verb = "asks",
     .summary = "List those who have asked to join, and wait",
     .examples = "conclave link asks\n",
     .options = list_options,
     .run = run_asks},
    {.verb = "answer",
     .summary = "Admit or refuse somebody who has asked",
     .usage = "ID active|applicant|refused",
     .details = "Nobody has checked the name, so find out who asked before you give them a vote.",
     .examples = "conclave link answer m-4k7d0x2q9hbn applicant\n",
     .words_min = 2,
     .words_max = 2,
     .run = run_answer},
    {.verb = "close",
     .summary = "Close an open link",
     .usage = "NUMBER",
     .examples = "conclave link close 1 --refuse\n",
     .options = close_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_close},
    {.verb = "list",
     .summary = "List the open links, the newest first",
     .examples = "conclave link list\n",
     .options = list_options,
     .run = run_list},
};

const struct command_group cli_group_link = {"link", "Let strangers ask to join", commands,
                                             COUNT_OF(commands)};
