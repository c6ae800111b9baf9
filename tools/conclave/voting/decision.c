/* conclave decision: shows decisions and their reasons. */
#include <inttypes.h>
#include <string.h>

#include "frame/commands.h"
#include "client/answer/format.h"
#include "frame/listing.h"
#include "frame/session.h"
#include "common/json/convert.h"
#include "discussion/discussion.h"
#include "proposals/standing.h"
#include "proposals/task_print.h"
#include "voting/closing.h"
#include "voting/count.h"
#include "voting/record.h"

static const struct listing_column columns[] = {
    {"DECISION", OUTPUT_LEFT}, {"OUTCOME", OUTPUT_WRAP}, {"ARITHMETIC", OUTPUT_WRAP | OUTPUT_SPARE},
    {"TITLE", OUTPUT_SHRINK},  {"TIME", OUTPUT_LEFT},    {NULL, 0},
};

static void add_row(struct output_table *table, const json_t *item, void *context)
{
    (void)context;
    char time[FORMAT_TIME_BYTES];
    struct scope scope = {0};
    const char *outcome = standing_of_decision(answer_borrow(&scope, item));
    enum output_style style = standing_decision_style(answer_borrow(&scope, item));
    format_time(convert_u64(item, "time"), time);
    output_table_cell(table, convert_text(item, "id"));
    output_table_styled(table, style, outcome);
    output_table_cell(table, convert_text(item, "text"));
    output_table_cell(table, convert_text(json_object_get(item, "tally"), "title"));
    output_table_cell(table, time);
    scope_clear(&scope);
}

static struct recent_rank rank_of(const json_t *decision)
{
    return (struct recent_rank){true, convert_u64(decision, "time"),
                                convert_u64(decision, "index")};
}

static int run_list(struct cli *cli)
{
    struct body params;
    bool in_force = args_given(&cli->args, "in-force");
    const char *poll = args_text(&cli->args, "poll");
    if (args_given(&cli->args, "overdue")) {
        return task_list_overdue_decisions(cli);
    }
    if (in_force && poll != NULL) {
        return cli_usage(cli, "--in-force lists decisions of all polls: leave out --poll");
    }
    body_init(&params);
    body_text(&params, "poll", poll);
    if (in_force) {
        body_bool(&params, "in_force", true);
    }
    /* A poll has few decisions, so all are shown. Those in force are always the newest first. */
    const struct listing listing = {.method = "decision.list",
                                    .cursor = "id",
                                    .schema = "decisions",
                                    .nothing = "no decisions",
                                    .columns = columns,
                                    .add_row = add_row,
                                    .is_short = poll == NULL || args_given(&cli->args, "since"),
                                    .is_recent = !in_force,
                                    .rank = rank_of};
    return listing_run(cli, &listing, &params);
}

static void print_roll_changes(const struct output *output, const json_t *changes)
{
    size_t i;
    const json_t *change;
    if (json_array_size(changes) == 0) {
        return;
    }
    output_print(output, OUTPUT_PLAIN,
                 "\n"
                 "Members that changed while the poll was open (the roll stayed the same):\n");
    json_array_foreach(changes, i, change)
    {
        output_print(output, OUTPUT_PLAIN, "    ");
        output_safe(output, OUTPUT_PLAIN, convert_text(change, "member"));
        output_print(output, OUTPUT_PLAIN, ": ");
        output_safe(output, OUTPUT_PLAIN, convert_text(change, "what"));
        output_print(output, OUTPUT_DIM, " (log %" PRIu64 ")\n", convert_u64(change, "index"));
    }
}

/* Prints "P-014 (repeal/P-014)", or only the decision if it is about the same matter. */
static void print_superseded(const struct output *output, const json_t *decision)
{
    char text[5u * LIMIT_ID_BYTES + 128u];
    const char *by = convert_text(decision, "superseded_by");
    const char *proposal = convert_text(decision, "replaced_by");
    (void)snprintf(text, sizeof text, proposal[0] == '\0' ? "%s%s" : "%s (%s)", proposal, by);
    output_field(output, "superseded by", text);
}

/* Prints the votes that failed to supersede the decision, one per line. */
static void print_upheld_by(const struct output *output, const json_t *votes)
{
    for (size_t i = 0; i < json_array_size(votes); i++) {
        output_field(output, i == 0 ? "upheld by" : "", convert_item_text(votes, i));
    }
}

/* Reads the decision's name, "POLL/QUESTION" or two words. */
static int take_id(struct cli *cli, struct body *params)
{
    const char *first = args_word(&cli->args, 0);
    const char *second = args_word(&cli->args, 1);
    char poll[LIMIT_ID_BYTES + 1];
    size_t size = strcspn(first, "/");
    if (size > LIMIT_ID_BYTES || (first[size] == '/') == (second != NULL)) {
        return cli_usage(
            cli, "name the decision as POLL/QUESTION: `conclave decision list` shows the names");
    }
    snprintf(poll, sizeof poll, "%.*s", (int)size, first);
    body_text(params, "poll", poll);
    body_text(params, "question", second == NULL ? first + size + 1 : second);
    return 0;
}

static int run_show(struct cli *cli)
{
    struct body params;
    const char *format = args_text(&cli->args, "format");
    if (format != NULL && (strcmp(format, "madr") != 0 || cli->output.json)) {
        return cli_usage(cli, "--format %s: the only format is madr, without --json", format);
    }
    body_init(&params);
    int status = take_id(cli, &params);
    if (status != 0) {
        body_close(&params);
        return status;
    }
    json_t *answer = session_query(cli, "decision.get", &params, &status);
    if (answer == NULL) {
        return status;
    }
    if (format != NULL) {
        return record_show(cli, answer);
    }
    (void)task_add_to_decision(cli, answer_borrow(&cli->scope, answer));
    if (cli->output.json) {
        output_json(&cli->output, "decision", answer);
        return 0;
    }
    const struct output *output = &cli->output;
    const char *outcome = convert_text(answer, "outcome");
    char time[FORMAT_TIME_BYTES];
    char decided[96];
    char early[CLOSING_TEXT_BYTES];
    format_time(convert_u64(answer, "time"), time);
    snprintf(decided, sizeof decided, "%s (log %" PRIu64 ")", time, convert_u64(answer, "index"));
    output_field(output, "decision", convert_text(answer, "id"));
    output_print(output, OUTPUT_DIM, "%-14s", "outcome");
    output_safe(output, count_outcome_style(outcome), outcome);
    output_print(output, OUTPUT_PLAIN, "\n");
    output_field(output, "arithmetic", convert_text(answer, "text"));
    output_field(output, "decided", decided);
    closing_early_text(answer, early);
    output_field(output, "poll", early);
    output_field(output, "reason", convert_text(answer, "reason"));
    print_superseded(output, answer);
    print_upheld_by(output, json_object_get(answer, "upheld_by"));
    discussion_print(cli, "decision", convert_text(answer, "id"));
    output_print(output, OUTPUT_PLAIN, "\n");
    count_print(output, json_object_get(answer, "tally"), true);
    count_delegation(output, answer, true);
    print_roll_changes(output, json_object_get(answer, "roll_changes"));
    task_print_of(output, answer_borrow(&cli->scope, answer));
    json_decref(answer);
    return 0;
}

static const struct args_option list_options[] = {
    {.name = "poll", .argument = "POLL", .help = "Show only the decisions of this poll"},
    {.name = "in-force",
     .help = "Show what holds today: decisions that passed and were not superseded, newest first"},
    {.name = "overdue", .help = "Show the decisions with a task whose deadline has passed"},
    LISTING_OPTIONS("Show all decisions", "Show only decisions since this time"),
    LISTING_AFTER_OPTION,
    ARGS_END};

static const struct args_option show_options[] = {
    {.name = "format", .argument = "madr", .help = "Print a decision record in Markdown (MADR 4)"},
    ARGS_END};

static const struct command decision_commands[] = {
    {.verb = "list",
     .summary = "List the decisions, the newest first",
     .details = LISTING_DETAILS,
     .examples = "conclave decision list --in-force\n"
                 "conclave decision list --since monday\n"
                 "conclave decision list --poll minutes-0004 --json\n",
     .options = list_options,
     .run = run_list},
    {.verb = "show",
     .summary = "Show a decision with the rule and its arithmetic",
     .usage = "POLL/QUESTION [--format madr]",
     .examples = "conclave decision show minutes-0004/P-001\n",
     .options = show_options,
     .words_min = 1,
     .words_max = 2,
     .run = run_show},
    {.verb = "export",
     .summary = "Write a decision record in Markdown for each decision",
     .usage = "DIR",
     .details = "The records have the form of MADR 4, and are ready for a git repository. The next "
                "export writes only the records that changed. Other files stay as they are.",
     .examples = "conclave decision export docs/decisions\n",
     .words_min = 1,
     .words_max = 1,
     .run = record_run_export},
};

const struct command_group cli_group_decision = {"decision", "Show decisions and their reasons",
                                                 decision_commands,
                                                 COMMANDS_COUNT(decision_commands)};
