/* conclave notice: shows the notices of a constitution, and marks them as read. */
#include <inttypes.h>

#include "client/words/notice.h"
#include "common/base/decimal.h"
#include "shared/session/listing.h"
#include "shared/session/session.h"

static const char *words_cell(struct answer notice, void *context)
{
    (void)context;
    return words_notice(notice);
}

static const struct listing_column columns[] = {
    {"NOTICE", OUTPUT_RIGHT, "{number}"},
    {"TIME", OUTPUT_SPARE, "{time:time}"},
    {"WHAT HAPPENED", OUTPUT_WRAP, .text = words_cell},
    {NULL},
};

static int run_list(struct cli *cli)
{
    const char *member = NULL;
    bool is_unread = args_given(&cli->args, "unread");
    if (is_unread) {
        TRY(session_own_id(cli, &member));
    }
    const struct listing listing = {.method = "notice.list",
                                    .cursor = "id",
                                    .schema = "notices",
                                    .nothing = is_unread ? "no unread notices" : "no notices",
                                    .columns = columns};
    return listing_show(
        cli, &listing,
        PARAMS(param_text("unread", member),
               param_if(args_given(&cli->args, "recent"), param_flag("recent", true))));
}

/* Prints the member's unread notices, and sets `last` to the number of the last one, or to 0.
 * Returns 0 or the exit status. */
static int print_unread(struct cli *cli, uint64_t *last)
{
    const struct output *output = &cli->output;

    struct pager notices = pager_open(cli_source(cli), "id", "notice.list",
                                      PARAMS(param_text("unread", cli->author)), .is_fresh = true);
    *last = 0;
    pager_foreach (notice, &notices) {
        *last = answer_u64(notice, "number");
        if (!output->quiet) {
            output_print(output, OUTPUT_DIM, "%5" PRIu64 "  ", *last);
            output_words(output, 7, words_notice(notice));
        }
    }
    return notices.code == CONCLAVE_OK ? 0 : cli->status;
}

static int run_acknowledge(struct cli *cli)
{
    const char *number = args_word(&cli->args, 0);
    uint64_t through = 0;
    if (number != NULL && (!decimal_parse_u64(number, &through) || through == 0)) {
        return cli_usage(cli, "%s is not the number of a notice", number);
    }
    if (number == NULL && cli->output.json) {
        return cli_usage(cli, "with --json, name the latest notice that you have read");
    }
    TRY(session_load_key(cli));
    if (number == NULL) {
        TRY(print_unread(cli, &through));
    }
    if (through == 0) {
        if (!cli->output.quiet) {
            output_print(&cli->output, OUTPUT_PLAIN, "no unread notices\n");
        }
        return 0;
    }
    return cli_done(
        cli, cli_submit(cli, "notice.acknowledge", PARAMS(param_number("through", through))),
        scope_format(&cli->scope, "marked the notices up to %" PRIu64 " as read", through));
}

static const struct args_option list_options[] = {
    {.name = "unread", .help = "Show only the notices that you have not acknowledged"},
    {.name = "recent", .help = "Show the newest first"},
    LISTING_PAGE_OPTIONS,
    ARGS_END};

static const struct command notice_commands[] = {
    {.verb = "list",
     .summary = "List the notices, the oldest first",
     .details = "Under a constitution, a notice tells all members of each change of the rules, the "
                "members and the groups, and of each act of a manager.",
     .examples = "conclave notice list --unread\nconclave notice list --recent --limit 10\n",
     .options = list_options,
     .run = run_list},
    {.verb = "acknowledge",
     .summary = "Show your unread notices, and take them off your to-do list",
     .usage = "[NUMBER]",
     .details = "With NUMBER, marks the notices up to this one as read, without showing them.",
     .examples = "conclave notice acknowledge\nconclave notice acknowledge 12\n",
     .words_max = 1,
     .run = run_acknowledge},
};

const struct command_group cli_group_notice = {
    "notice", "Read what was done to the rules, members and groups", notice_commands,
    COUNT_OF(notice_commands)};
