/* conclave proposal: submits, changes and shows proposals. */
#include <string.h>
#include <unistd.h>

#include "common/codec/utf8.h"
#include "frame/commands.h"
#include "terminal/editor.h"
#include "client/answer/format.h"
#include "frame/listing.h"
#include "frame/session.h"
#include "common/json/convert.h"
#include "discussion/discussion.h"
#include "proposals/proposal_diff.h"
#include "proposals/proposal_list.h"
#include "proposals/proposal_review.h"
#include "proposals/replaces.h"
#include "proposals/standing.h"
#include "proposals/task_print.h"
#include "proposals/track_print.h"

/* Returns whether a file needs no conversion to be the proposal's body. The proposal then has the
 * file's SHA-256. */
static bool is_plain_text(const struct buffer *text)
{
    struct slice bytes = slice_of(text->data, text->size);
    return text->size == 0 ||
           (memchr(text->data, '\0', text->size) == NULL && codec_utf8_valid(bytes));
}

/* Appends the text of --body TEXT or --file FILE to `text`. Sets `*given` if there is such an
 * option. */
static int take_body(struct cli *cli, struct buffer *text, bool *given)
{
    const char *body = args_text(&cli->args, "body");
    const char *file = args_text(&cli->args, "file");
    if (body != NULL && file != NULL) {
        return cli_usage(cli, "use either --body or --file, not both");
    }
    *given = body != NULL || file != NULL;
    if (body != NULL) {
        buffer_append(text, body, strlen(body));
    } else if (file != NULL) {
        int status = session_read_file(cli, file, LIMIT_PROPOSAL_BODY_BYTES, text);
        return status != 0 || is_plain_text(text) ? status : session_decode_text(cli, file, text);
    }
    return 0;
}

/* Returns whether the command names nothing to change, so that the editor opens. */
static bool wants_editor(const struct cli *cli)
{
    static const char *const names[] = {"title", "category", "body", "file", "replaces"};
    bool given = false;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        given = given || args_given(&cli->args, names[i]);
    }
    return !given && isatty(STDIN_FILENO) == 1;
}

/* Compares two texts, ignoring line ends after the last line, because editors add one. */
static bool is_same_text(struct slice a, struct slice b)
{
    while (a.size > 0 && a.data[a.size - 1] == '\n') {
        a.size--;
    }
    while (b.size > 0 && b.data[b.size - 1] == '\n') {
        b.size--;
    }
    return slice_equal(a, b);
}

/* Opens the present text of the proposal in the editor. */
static int edit_body(struct cli *cli, struct buffer *text)
{
    struct body params;
    char problem[EDITOR_PROBLEM_BYTES];
    int status;
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    json_t *proposal = session_query(cli, "proposal.get", &params, &status);
    if (proposal == NULL) {
        return status;
    }
    const char *before = convert_text(proposal, "body");
    buffer_append(text, before, strlen(before));
    if (text->status != CONCLAVE_OK) {
        status = cli_error(cli, text->status, NULL, "%s", conclave_code_text(text->status));
    } else if (!editor_edit(text, problem)) {
        status = cli_error(cli, CONCLAVE_IO, "", "%s", problem);
    } else if (is_same_text(buffer_slice(text), slice_of_text(before))) {
        status = cli_usage(cli, "you have not changed the text, so nothing was revised");
    }
    json_decref(proposal);
    return status;
}

static int submit(struct cli *cli, const char *kind, bool all_needed)
{
    const char *id = args_word(&cli->args, 0);
    const char *title = args_text(&cli->args, "title");
    struct buffer text;
    struct body body;
    struct proposal_replaces replaces = {0};
    buffer_init(&text, LIMIT_FRAME_BYTES);
    body_init(&body);
    bool given = false;
    bool edited = !all_needed && wants_editor(cli);
    int status = edited ? edit_body(cli, &text) : take_body(cli, &text, &given);
    given = given || edited;
    if (status == 0) {
        status = proposal_replaces_take(cli, args_text(&cli->args, "file"), buffer_slice(&text),
                                        &replaces);
    }
    buffer_append(&text, "", 1);
    if (status == 0 && all_needed && (title == NULL || !given)) {
        status = cli_usage(cli, "--title and one of --body and --file are needed");
    }
    if (status == 0 && text.size > 1 && memchr(text.data, '\0', text.size - 1) != NULL) {
        status = cli_usage(cli, "the text has a NUL character, which is not allowed");
    }
    json_t *reply = NULL;
    if (status == 0) {
        body_text(&body, "id", id);
        body_text(&body, "title", title);
        body_text(&body, "category", args_text(&cli->args, "category"));
        body_text(&body, "track", args_text(&cli->args, "track"));
        body_text(&body, "body", given ? (const char *)text.data : NULL);
        proposal_replaces_write(&replaces, &body);
        status = body.count < 2 ? cli_usage(cli, "nothing to revise: give --title, --category, "
                                                 "--body, --file or --replaces")
                                : session_submit(cli, kind, &body, &reply);
        if (status != 0 && edited) {
            editor_keep(&cli->output, "proposals", slice_of(text.data, text.size - 1));
        }
    }
    body_close(&body);
    buffer_close(&text);
    if (status != 0) {
        return status;
    }
    return session_done(cli, reply, "%s %s, revision %s", all_needed ? "submitted" : "revised", id,
                        convert_text(json_object_get(reply, "result"), "revision"));
}

static int run_submit(struct cli *cli)
{
    if (args_given(&cli->args, "from")) {
        return proposal_list_submit(cli);
    }
    if (args_given(&cli->args, "check") || args_given(&cli->args, "metadata")) {
        return cli_usage(cli,
                         "--check and --metadata need a folder or list of proposals: --from PATH");
    }
    if (args_word(&cli->args, 0) == NULL) {
        return cli_usage(cli, "name the proposal, or a folder of proposals with --from PATH");
    }
    return submit(cli, "proposal.submit", true);
}

static int run_revise(struct cli *cli)
{
    return submit(cli, "proposal.revise", false);
}

static const struct listing_column columns[] = {
    {"ID", OUTPUT_LEFT},
    {"TITLE", OUTPUT_SHRINK},
    {"CATEGORY", OUTPUT_WRAP | OUTPUT_SPARE},
    {"AUTHOR", OUTPUT_LEFT},
    {"REV", OUTPUT_RIGHT | OUTPUT_SPARE},
    {"STAGE", OUTPUT_WRAP},
    {"POLL", OUTPUT_SPARE},
    {"STEP", OUTPUT_WRAP | OUTPUT_RARE},
    {NULL, 0},
};

/* `context` is the struct cli. */
static void add_row(struct output_table *table, const json_t *item, void *context)
{
    char stage[STANDING_TEXT_BYTES];
    enum output_style style = standing_text(item, stage);
    output_table_cell(table, convert_text(item, "id"));
    output_table_cell(table, convert_text(item, "title"));
    output_table_cell(table, convert_text(item, "category"));
    output_table_cell(table, convert_text(item, "author"));
    output_table_cell(table, convert_text(item, "revision"));
    output_table_styled(table, style, stage);
    output_table_cell(table, convert_text(item, "poll"));
    track_print_cell(context, table, item);
}

static struct recent_rank rank_of(const json_t *proposal)
{
    const char *stage = convert_text(proposal, "stage");
    bool ended = strcmp(stage, "accepted") == 0 || strcmp(stage, "rejected") == 0 ||
                 strcmp(stage, "withdrawn") == 0;
    return (struct recent_rank){ended, convert_u64(proposal, "time"),
                                convert_u64(proposal, "number")};
}

static int run_list(struct cli *cli)
{
    const struct listing listing = {.method = "proposal.list",
                                    .cursor = "id",
                                    .schema = "proposals",
                                    .nothing = "no proposals",
                                    .columns = columns,
                                    .add_row = add_row,
                                    .context = cli,
                                    .is_short = true,
                                    .is_recent = true,
                                    .rank = rank_of};
    struct body params;
    body_init(&params);
    body_text(&params, "stage", args_text(&cli->args, "stage"));
    return listing_run(cli, &listing, &params);
}

static void print_history(const struct output *output, const json_t *history)
{
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "REV", OUTPUT_RIGHT);
    output_table_column(&table, "TIME", OUTPUT_LEFT);
    output_table_column(&table, "AUTHOR", OUTPUT_LEFT);
    output_table_column(&table, "TITLE", OUTPUT_SHRINK);
    output_table_column(&table, "SHA-256", OUTPUT_SHRINK);
    size_t i;
    const json_t *item;
    char time[FORMAT_TIME_BYTES];
    json_array_foreach(history, i, item)
    {
        format_time(convert_u64(item, "time"), time);
        output_table_cell(&table, convert_text(item, "revision"));
        output_table_cell(&table, time);
        output_table_cell(&table, convert_text(item, "author"));
        output_table_cell(&table, convert_text(item, "title"));
        output_table_cell(&table, convert_text(item, "sha256"));
    }
    output_table_finish(&table, output, "no history");
}

static int run_show(struct cli *cli)
{
    struct body params;
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    uint64_t revision;
    int status = session_number(cli, "revision", 1, LIMIT_REVISIONS, 0, &revision);
    if (status != 0) {
        body_close(&params);
        return status;
    }
    if (revision > 0) {
        body_u64(&params, "revision", revision);
    }
    json_t *answer = session_query(cli, "proposal.get", &params, &status);
    if (answer == NULL) {
        return status;
    }
    task_add_to_proposal(cli, answer);
    if (cli->output.json) {
        output_json(&cli->output, "proposal", answer);
        return 0;
    }
    const struct output *output = &cli->output;
    output_field(output, "proposal", convert_text(answer, "id"));
    output_field(output, "title", convert_text(answer, "title"));
    output_field(output, "category", convert_text(answer, "category"));
    output_field(output, "author", convert_text(answer, "author"));
    standing_print(output, answer);
    track_print_field(cli, answer);
    output_field(output, "revision", convert_text(answer, "revision"));
    output_field(output, "poll", convert_text(answer, "poll"));
    output_field(output, "sha256", convert_text(answer, "sha256"));
    discussion_print(cli, "proposal", convert_text(answer, "id"));
    output_print(output, OUTPUT_PLAIN, "\n");
    output_block(output, 2, convert_text(answer, "body"));
    output_print(output, OUTPUT_PLAIN, "\n");
    print_history(output, json_object_get(answer, "history"));
    task_print_of(output, answer);
    json_decref(answer);
    return 0;
}

#define PROPOSAL_OPTIONS                                                                         \
    {.name = "replaces",                                                                         \
     .argument = "ID",                                                                           \
     .repeatable = true,                                                                         \
     .help = "A proposal in force that this one supersedes if it is accepted; can be repeated. " \
             "none: replace nothing"},                                                           \
        {.name = "title", .argument = "TEXT", .help = "The title"},                              \
        {.name = "category", .argument = "TEXT", .help = "The category"},                        \
        {.name = "body", .argument = "TEXT", .help = "The text of the proposal"},                \
    {                                                                                            \
        .name = "file", .argument = "FILE",                                                      \
        .help = "Read the text from this file (- for standard input)"                            \
    }

static const struct args_option submit_options[] = {
    {.name = "from",
     .argument = "PATH",
     .help = "Submit all proposals in a folder of Markdown files, or in a JSON, YAML or CSV list"},
    {.name = "metadata",
     .argument = "FILE",
     .help = "With --from: a JSON, YAML or CSV file with the ids, titles and categories"},
    {.name = "check",
     .help = "With --from: show what would be submitted, without submitting anything"},
    {.name = "track",
     .argument = "ID",
     .help = "The track (default: the one for the category, or direct)"},
    PROPOSAL_OPTIONS,
    ARGS_END};
static const struct args_option revise_options[] = {PROPOSAL_OPTIONS, ARGS_END};

static const struct args_option list_options[] = {
    {.name = "stage",
     .argument = "STAGE",
     .help = "submitted, voting, accepted, rejected, revision or withdrawn"},
    LISTING_OPTIONS("Show all proposals", "Show only proposals submitted since this time"),
    LISTING_AFTER_OPTION,
    ARGS_END};

static const struct args_option show_options[] = {
    {.name = "revision", .argument = "N", .help = "The revision to show (default: the newest)"},
    ARGS_END};

static const struct command proposal_commands[] = {
    {.verb = "submit",
     .summary = "Submit a proposal",
     .usage = "(ID --title TEXT (--body TEXT | --file FILE) [--category TEXT] "
              "[--replaces ID]... | "
              "--from PATH [--metadata FILE] [--check]) [--track ID]",
     .details = "With --from, a Markdown file's id, title and category come from the first of "
                "these sources that has them: the metadata (--metadata, or proposals.json in the "
                "folder), the front matter, lines such as **Title**: ... below the heading, and "
                "the heading and file name. The text is the whole file. A line such as replaces: "
                "P-010 in the front matter has the effect of --replaces. The command first checks "
                "all files. If there are errors, it reports all of them and submits nothing. "
                "Existing proposals are skipped, so you can repeat an interrupted command.",
     .examples =
         "conclave proposal submit P-001 --title 'Use BLAKE3' --file p-001.md\n"
         "conclave proposal submit P-002 --title 'Meet weekly' --body 'On Mondays.'\n"
         "conclave proposal submit P-014 --title 'Repeal P-010' --body '...' --replaces P-010\n"
         "conclave proposal submit --from proposals\n",
     .options = submit_options,
     .words_min = 0,
     .words_max = 1,
     .run = run_submit},
    {.verb = "revise",
     .summary = "Revise a proposal that is not being voted on (its author or a chair)",
     .usage = "ID [--title TEXT] [--category TEXT] [--body TEXT | --file FILE] [--replaces ID]...",
     .details = "Without options, your editor opens with the present text.",
     .examples = "conclave proposal revise P-001 --file p-001.md\n",
     .options = revise_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_revise},
    PROPOSAL_DIFF_COMMAND,
    PROPOSAL_REVIEW_COMMAND,
    {.verb = "list",
     .summary = "List the proposals: the undecided ones first, and the newest first",
     .details = LISTING_DETAILS,
     .examples = "conclave proposal list\nconclave proposal list --since 7d\n"
                 "conclave proposal list --stage accepted --json\n",
     .options = list_options,
     .run = run_list},
    {.verb = "show",
     .summary = "Show a proposal with its text and history",
     .usage = "ID [--revision N]",
     .examples = "conclave proposal show P-001\nconclave proposal show P-001 --revision 1\n",
     .options = show_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_show},
};

const struct command_group cli_group_proposal = {"proposal", "Submit, revise and show proposals",
                                                 proposal_commands,
                                                 COMMANDS_COUNT(proposal_commands)};
