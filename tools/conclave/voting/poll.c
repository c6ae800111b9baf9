/* conclave poll: opens, closes, cancels and shows polls. */
#include <string.h>

#include "frame/commands.h"
#include "client/answer/format.h"
#include "frame/listing.h"
#include "frame/own_clock.h"
#include "frame/session.h"
#include "arguments/until.h"
#include "common/json/convert.h"
#include "discussion/discussion.h"
#include "proposals/standing.h"
#include "voting/closing.h"
#include "voting/count.h"
#include "voting/poll_open.h"

static enum output_style style_of_state(const char *state)
{
    return strcmp(state, "open") == 0        ? OUTPUT_ACCENT
           : strcmp(state, "cancelled") == 0 ? OUTPUT_DIM
                                             : OUTPUT_PLAIN;
}

/* Prints the outcome of each question, and which options won. `closed` are pairs of a question and
 * its outcome. */
static void print_closed(struct cli *cli, const char *poll, const json_t *closed)
{
    const struct output *output = &cli->output;
    enum conclave_code code;
    struct body params;
    body_init(&params);
    body_text(&params, "poll", poll);
    body_u64(&params, "limit", LIMIT_PAGE_ITEMS);
    json_t *answer = session_try(cli, "decision.list", &params, &code);
    const json_t *decisions = json_object_get(answer, "items");
    for (size_t i = 0; i < json_array_size(closed); i++) {
        const char *question = convert_item_text(json_array_get(closed, i), 0);
        const char *outcome = convert_item_text(json_array_get(closed, i), 1);
        struct scope scope = {0};
        const char *text = outcome;
        for (size_t j = 0; j < json_array_size(decisions); j++) {
            const json_t *decision = json_array_get(decisions, j);
            if (strcmp(convert_text(decision, "question"), question) == 0) {
                text = standing_of_decision(answer_borrow(&scope, decision));
            }
        }
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, OUTPUT_BOLD, question);
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, count_outcome_style(outcome), text);
        scope_clear(&scope);
        output_print(output, OUTPUT_PLAIN, "\n");
    }
    json_decref(answer);
}

static int run_close(struct cli *cli)
{
    int status = closing_confirm(cli, args_word(&cli->args, 0));
    if (status != 0) {
        return status;
    }
    struct body body;
    body_init(&body);
    body_text(&body, "id", args_word(&cli->args, 0));
    json_t *reply;
    status = session_submit(cli, "poll.close", &body, &reply);
    if (status != 0) {
        return status;
    }
    if (!cli->output.json && !cli->output.quiet) {
        print_closed(cli, args_word(&cli->args, 0),
                     json_object_get(json_object_get(reply, "result"), "decisions"));
    }
    return session_done(cli, reply, "closed %s", args_word(&cli->args, 0));
}

static const struct listing_column list_columns[] = {
    {"ID", OUTPUT_LEFT},
    {"TITLE", OUTPUT_SHRINK},
    {"STATE", OUTPUT_LEFT},
    {"BALLOTS", OUTPUT_RIGHT},
    {"ROLL", OUTPUT_RIGHT},
    {"CLOSES", OUTPUT_LEFT},
    {NULL, 0},
};

static void add_poll(struct output_table *table, const json_t *item, void *context)
{
    (void)context;
    char closes[FORMAT_TIME_BYTES];
    const char *state = convert_text(item, "state");
    bool closed = !convert_is_null(item, "closed_at");
    format_time(convert_u64(item, closed ? "closed_at" : "closes_at"), closes);
    output_table_cell(table, convert_text(item, "id"));
    output_table_cell(table, convert_text(item, "title"));
    output_table_styled(table, style_of_state(state), state);
    output_table_cell(table, convert_text(item, "ballots"));
    output_table_cell(table, convert_text(json_object_get(item, "roll"), "heads"));
    output_table_cell(table, closes);
}

/* An open poll matches every --since. */
static struct recent_rank rank_of(const json_t *poll)
{
    bool ended = !convert_is_null(poll, "closed_at");
    return (struct recent_rank){ended, ended ? convert_u64(poll, "closed_at") : UINT64_MAX,
                                convert_u64(poll, "number")};
}

static int run_list(struct cli *cli)
{
    static const struct listing listing = {.method = "poll.list",
                                           .cursor = "id",
                                           .schema = "polls",
                                           .nothing = "no polls",
                                           .columns = list_columns,
                                           .add_row = add_poll,
                                           .is_short = true,
                                           .is_recent = true,
                                           .rank = rank_of};
    struct body params;
    body_init(&params);
    body_text(&params, "state", args_text(&cli->args, "state"));
    return listing_run(cli, &listing, &params);
}

static void print_poll(struct cli *cli, const json_t *poll)
{
    const struct output *output = &cli->output;
    char time[FORMAT_TIME_BYTES];
    char text[FORMAT_TIME_BYTES + CLOSING_TEXT_BYTES + 8];
    char early[CLOSING_TEXT_BYTES];
    const json_t *roll = json_object_get(poll, "roll");
    const char *state = convert_text(poll, "state");
    output_field(output, "poll", convert_text(poll, "id"));
    output_field(output, "title", convert_text(poll, "title"));
    output_print(output, OUTPUT_DIM, "%-14s", "state");
    output_safe(output, style_of_state(state), state);
    output_print(output, OUTPUT_PLAIN, "\n");
    format_time(convert_u64(poll, "opened_at"), time);
    const char *author = convert_text(poll, "author"); /* empty if the cluster opened the poll */
    snprintf(text, sizeof text, "%s by %s (log %s)", time, author[0] == '\0' ? "the track" : author,
             convert_text(poll, "index"));
    output_field(output, "opened", text);
    if (convert_is_null(poll, "closed_at")) {
        uint64_t closes_ms = convert_u64(poll, "closes_at");
        uint64_t now_ms = own_clock_cluster_ms(cli);
        char left[FORMAT_DURATION_BYTES];
        format_time(closes_ms, time);
        format_duration(closes_ms > now_ms ? closes_ms - now_ms : 0, left);
        snprintf(text, sizeof text, "%s (%s left)", time, left);
        output_field(output, "closes", text);
    } else {
        format_time(convert_u64(poll, "closed_at"), time);
        closing_early_text(poll, early);
        snprintf(text, sizeof text, "%s (%.*s)", time, (int)CLOSING_TEXT_BYTES,
                 early[0] == '\0' ? convert_text(poll, "closed_by") : early);
        output_field(output, "closed", text);
    }
    snprintf(text, sizeof text, "%s of %s on the roll (weight %s)", convert_text(poll, "ballots"),
             convert_text(roll, "heads"), convert_text(roll, "weight"));
    output_field(output, "ballots", text);
    const json_t *imported = json_object_get(poll, "imported");
    output_field(output, "imported", convert_text(imported, "source"));
    output_field(output, "  sha256", convert_text(imported, "sha256"));
}

static int run_show(struct cli *cli)
{
    struct body params;
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    int status;
    json_t *poll = session_query(cli, "poll.get", &params, &status);
    if (poll == NULL) {
        return status;
    }
    if (cli->output.json) {
        output_json(&cli->output, "poll", poll);
        return 0;
    }
    print_poll(cli, poll);
    discussion_print_poll(cli, answer_borrow(&cli->scope, poll));
    bool final = strcmp(convert_text(poll, "state"), "open") != 0;
    size_t i;
    const json_t *question;
    json_array_foreach(json_object_get(poll, "questions"), i, question)
    {
        output_print(&cli->output, OUTPUT_PLAIN, "\n");
        count_print(&cli->output, question, final);
        count_wording(&cli->output, question);
    }
    count_delegation(&cli->output, poll, final);
    json_decref(poll);
    return 0;
}

static const struct listing_column roll_columns[] = {
    {"MEMBER", OUTPUT_LEFT},
    {"WEIGHT", OUTPUT_RIGHT},
    {"VOTES", OUTPUT_LEFT},
    {"HAS VOTED", OUTPUT_LEFT},
    {"CLASSES", OUTPUT_WRAP},
    {"EXPERT IN", OUTPUT_WRAP},
    {NULL, 0},
};

static void add_voter(struct output_table *table, const json_t *item, void *context)
{
    (void)context;
    bool voted = convert_bool(item, "voted");
    const char *carried_by = convert_text(item, "carried_by");
    char delegate[sizeof "by " + LIMIT_ID_BYTES];
    char lists[2][LIMIT_CLASSES * (LIMIT_LABEL_BYTES + 2) + 1] = {"", ""};
    const char *const keys[2] = {"classes", "domains"};
    for (int which = 0; which < 2; which++) {
        const json_t *list = json_object_get(item, keys[which]);
        for (size_t j = 0; j < json_array_size(list) && j < LIMIT_CLASSES; j++) {
            size_t used = strlen(lists[which]);
            snprintf(lists[which] + used, sizeof lists[which] - used, "%s%s", j == 0 ? "" : ", ",
                     convert_item_text(list, j));
        }
    }
    output_table_cell(table, convert_text(item, "member"));
    output_table_cell(table, convert_text(item, "weight"));
    output_table_cell(table, convert_bool(item, "elector") ? "yes" : "reviews only");
    (void)snprintf(delegate, sizeof delegate, "by %s", carried_by);
    output_table_styled(table, voted ? OUTPUT_GOOD : OUTPUT_DIM,
                        voted                   ? "yes"
                        : carried_by[0] != '\0' ? delegate
                                                : "no");
    output_table_cell(table, lists[0]);
    output_table_cell(table, lists[1]);
}

static bool is_missing(const json_t *voter)
{
    return convert_bool(voter, "elector") && !convert_bool(voter, "voted");
}

static int run_roll(struct cli *cli)
{
    bool missing = args_given(&cli->args, "missing");
    const struct listing listing = {.method = "poll.roll",
                                    .cursor = "member",
                                    .schema = "roll",
                                    .nothing = missing ? "everybody has voted"
                                                       : "nobody is on the roll",
                                    .columns = roll_columns,
                                    .add_row = add_voter,
                                    .is_shown = missing ? is_missing : NULL};
    struct body params;
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    return listing_run(cli, &listing, &params);
}

static const struct args_option roll_options[] = {
    {.name = "missing", .help = "Show only members who may vote and have not voted"},
    PAGES_OPTIONS,
    ARGS_END};

static const struct args_option open_options[] = {
    {.name = "title", .argument = "TEXT", .help = "The poll's title"},
    {.name = "question",
     .argument = "SPEC",
     .help = "A question: ID[,policy=ID][,proposal=ID][,supersedes=POLL/QUESTION][,title=TEXT]; "
             "the title comes last and may have commas; repeat the option for more questions",
     .repeatable = true},
    {.name = "proposal",
     .argument = "ID",
     .help = "Add a question about this proposal, with the same id; can be repeated",
     .repeatable = true},
    {.name = "option",
     .argument = "ID[=TITLE]",
     .help = "An option to choose, such as fox='A red fox'; without a title, the proposal with "
             "this id, if there is one",
     .repeatable = true},
    {.name = "winners",
     .argument = "N",
     .help = "How many options win (default 1)",
     .repeatable = true},
    {.name = "none",
     .argument = "TITLE",
     .help = "What it means to choose none of the options, such as 'Keep the old logo'",
     .repeatable = true},
    {.name = "order",
     .argument = "ORDER",
     .help = "shuffled: each voter sees the options in another order; fixed: as listed here, the "
             "default if all ids begin with a digit, as dates and amounts do",
     .repeatable = true},
    {.name = "policy",
     .argument = "ID",
     .help = "The policy for questions that do not name one (default simple-majority, or approval "
             "with options)"},
    {.name = "for",
     .argument = "DURATION",
     .help = "How long the poll is open, such as 90s, 1h30m or 2d"},
    {.name = "until",
     .argument = "TIME",
     .help = "The last moment to vote: " UNTIL_EXAMPLES
             "; the end of a day in your time zone (2026-08-01, friday); or '2 days'"},
    {.name = "class",
     .argument = "CLASS",
     .help = "Let only members with one of these classes vote (default: all active members)",
     .repeatable = true},
    {.name = "category",
     .argument = "NAME",
     .help = "The poll's category, for which members can have a delegate"},
    {.name = "delegation",
     .help = "Let delegates vote for members who do not vote themselves. These votes do not "
             "count for the quorum, unless the poll's --file says `delegation: {quorum: true}`"},
    {.name = "delegation-steps",
     .argument = "N",
     .help = "Also let delegates pass votes on, up to N steps (default 1)"},
    {.name = "file",
     .argument = "FILE",
     .help = "Read the poll from a YAML or JSON file, in the format of poll.open in "
             "docs/reference/PROTOCOL.md; `for` and `until` are possible too"},
    ARGS_END};

static const struct args_option close_options[] = {
    {.name = "yes", .letter = 'y', .help = "Do not ask for confirmation"}, ARGS_END};

static const struct args_option list_options[] = {
    {.name = "state", .argument = "STATE", .help = "open, closed or cancelled"},
    LISTING_OPTIONS("Show all polls", "Show only polls that are open, or ended since this time"),
    LISTING_AFTER_OPTION,
    ARGS_END};

#define ONE_ID .usage = "ID", .words_min = 1, .words_max = 1

static const struct command poll_commands[] = {
    {.verb = "open",
     .summary = "Open a poll (chairs only)",
     .usage = "ID --title TEXT (--option ID[=TITLE]... | --question SPEC | --proposal ID)... "
              "(--for DURATION | --until TIME)",
     .details =
         "With --option, members choose among the options. The policy says how: `approval` "
         "(approve any number), `ranked` (rank them), `seats` (several winners that mirror "
         "the voters), or one of your own. --option, --winners, --none and --order belong "
         "to the --question before them. Without --question, the poll's title is the "
         "question.\n\n"
         "The voters, their weights and the policies are fixed when the poll opens. Days "
         "and times of day in --until are in your time zone (TZ), except in the form '2026-12-31 "
         "17:00', which is UTC unless it has an offset. The output shows the closing time in both.",
     .examples = "conclave poll open lunch --title Lunch --question pizza,title='Pizza?' --for 1h\n"
                 "conclave poll open logo --title 'Which logo?' --option fox='A fox' \\\n"
                 "  --option owl='An owl' --policy ranked --for 2d\n"
                 "conclave poll open leads --title 'Two leads' --option ada --option ben \\\n"
                 "  --option cyd --winners 2 --policy seats --until friday\n"
                 "conclave poll open minutes-0004 --title 'Minutes 0004' --proposal P-001 \\\n"
                 "  --proposal P-002 --policy super-majority-80 --until 2026-08-01T12:00:00Z\n"
                 "conclave poll open minutes-0005 --file poll.json\n",
     .options = open_options,
     .words_min = 1,
     .words_max = 1,
     .run = poll_open_run},
    {.verb = "close",
     .summary = "Close a poll now and decide it (chairs only)",
     .details = "If the poll's time is not over, the command asks for confirmation on a terminal. "
                "The decisions record who closed the poll early.",
     .examples = "conclave poll close lunch\nconclave poll close lunch --yes\n",
     .options = close_options,
     ONE_ID,
     .run = run_close},
    {.verb = "list",
     .summary = "List the polls: the open ones, then those that ended last",
     .details = LISTING_DETAILS,
     .examples = "conclave poll list\nconclave poll list --since 7d\n"
                 "conclave poll list --state open --json\n",
     .options = list_options,
     .run = run_list},
    {.verb = "show",
     .summary = "Show a poll, its questions and their current results",
     .examples = "conclave poll show minutes-0004\n",
     ONE_ID,
     .run = run_show},
    {.verb = "roll",
     .summary = "List the members who may vote in a poll, and who has voted",
     .examples = "conclave poll roll minutes-0004\nconclave poll roll minutes-0004 --missing\n",
     .options = roll_options,
     ONE_ID,
     .run = run_roll},
};

const struct command_group cli_group_poll = {"poll", "Open, close and show polls", poll_commands,
                                             COMMANDS_COUNT(poll_commands)};
