/* conclave decision: shows decisions and their reasons. */
#include <inttypes.h>
#include <string.h>

#include "client/words/account.h"
#include "client/words/hidden.h"
#include "client/words/outcome.h"
#include "client/words/restore.h"
#include "shared/session/listing.h"
#include "shared/session/session.h"
#include "shared/discussion/discussion.h"
#include "commands/proposals/standing.h"
#include "commands/proposals/task_print.h"
#include "shared/ballots/answer_line.h"
#include "shared/counts/count.h"
#include "commands/voting/decision_check.h"
#include "commands/voting/force.h"
#include "commands/voting/decision_document.h"
#include "shared/receipts/lost.h"

static const char *outcome_of(struct answer decision, void *context)
{
    (void)context;
    return standing_of_decision(decision);
}

static const char *title_of(struct answer decision, void *cli)
{
    struct account account = account_of_decision(decision, WORDS_IDS_AND_TITLES);
    (void)account_read(&account, cli_source(cli), ACCOUNT_TITLE);
    return listing_noted(decision.scope, account_notes(&account),
                         answer_text(decision, "tally.title"));
}

static const struct listing_column columns[] = {
    {"DECISION", OUTPUT_LEFT, .template = "{id}"},
    {"OUTCOME", OUTPUT_WRAP, .text = outcome_of, .style = standing_decision_style},
    {"ARITHMETIC", OUTPUT_WRAP | OUTPUT_SPARE, .template = "{text}"},
    {"TITLE", OUTPUT_SHRINK, .text = title_of},
    {"TIME", OUTPUT_LEFT, .template = "{time:time}"},
    {"IMPORTED", OUTPUT_SHRINK | OUTPUT_RARE, .text = standing_origin},
    {0},
};

/* Returns whether any proposal is in force without a vote. That needs a constitution. */
static bool has_unvoted(struct cli *cli)
{
    struct answer cluster = cli_ask(cli, "cluster.get", .is_quiet = true);
    if (!answer_has(cluster, "constitution")) {
        return false;
    }
    struct pager proposals = pager_open(cli_source(cli), "id", "proposal.list",
                                        PARAMS(param_flag("unvoted", true)), .is_quiet = true);
    pager_foreach (proposal, &proposals) {
        return proposal.json != NULL;
    }
    return false;
}

static int list_unvoted(struct cli *cli)
{
    static const struct listing_column unvoted[] = {
        {"PROPOSAL", OUTPUT_LEFT, .template = "{id}"},
        {"TRACK", OUTPUT_LEFT, .template = "{track}"},
        {"TITLE", OUTPUT_SHRINK, .template = "{title}"},
        {"ENACTED", OUTPUT_LEFT, .template = "{standing.enacted:time}"},
        {0},
    };
    const struct listing listing = {.method = "proposal.list",
                                    .cursor = "id",
                                    .schema = "proposals",
                                    .nothing = "no proposals",
                                    .columns = unvoted,
                                    .is_short = true,
                                    .is_recent = true};
    output_print(&cli->output, OUTPUT_PLAIN, "\nIn force without a vote:\n");
    return listing_show(cli, &listing, PARAMS(param_flag("unvoted", true)));
}

static int run_list(struct cli *cli)
{
    bool in_force = args_given(&cli->args, "in-force");
    const char *poll = args_text(&cli->args, "poll");
    if (args_given(&cli->args, "overdue")) {
        return task_list_overdue_decisions(cli);
    }
    if (in_force && poll != NULL) {
        return cli_usage(cli, "--in-force lists decisions of all polls: leave out --poll");
    }
    bool adds_unvoted = in_force && !cli->output.json && !args_given(&cli->args, "after") &&
                        has_unvoted(cli);
    /* With --poll, show all decisions instead of only the latest, because a poll has few. With
     * --in-force, the query already returns the newest first. */
    const struct listing listing = {.method = "decision.list",
                                    .cursor = "id",
                                    .schema = "decisions",
                                    .nothing = adds_unvoted ? "no decisions by a vote"
                                                            : "no decisions",
                                    .columns = columns,
                                    .context = cli,
                                    .is_short = poll == NULL || args_given(&cli->args, "since"),
                                    .is_recent = !in_force};
    TRY(listing_show(
        cli, &listing,
        PARAMS(param_text("poll", poll), param_if(in_force, param_flag("in_force", true)))));
    return adds_unvoted ? list_unvoted(cli) : 0;
}

static void print_roll_changes(const struct output *output, struct answer decision)
{
    answer_foreach (change, decision, "roll_changes") {
        if (change_index == 0) {
            output_print(
                output, OUTPUT_PLAIN,
                "\n"
                "Members that changed while the poll was open (the roll stayed the same):\n");
        }
        output_safe(output, OUTPUT_PLAIN, answer_format(change, "    {member}: {what}"));
        output_print(output, OUTPUT_DIM, " (log %" PRIu64 ")\n", answer_u64(change, "index"));
    }
}

static void print_voters(const struct output *output, struct answer decision)
{
    answer_foreach (line, words_voters(decision), "") {
        output_field(output, line_index == 0 ? "could vote" : "", answer_text(line, ""));
    }
}

#define CHANGED_SHOWN 50u

/* Returns the answer to a question in a list of a ballot's answers, or "-". */
static const char *find_answer(struct answer ballot, const char *list, const char *question)
{
    answer_foreach (answer, ballot, list) {
        if (answer_is(answer, "q", question)) {
            return answer_line(answer);
        }
    }
    return "-";
}

/* Prints the members who changed their answer in the second round. Returns the exit status. */
static int print_changes(struct cli *cli, struct answer decision)
{
    const char *question = answer_text(decision, "question");
    uint64_t changed = answer_u64(decision, "hidden.changed");
    uint64_t shown = 0;
    if (changed == 0) {
        output_field(&cli->output, "changed", answer_has(decision, "hidden.first") ? "nobody" : "");
        return 0;
    }
    struct pager ballots = pager_open(
        cli_source(cli), "member", "ballot.list",
        PARAMS(param_text("poll", answer_text(decision, "poll")), param_flag("brief", true)));
    pager_foreach (ballot, &ballots) {
        const char *first = find_answer(ballot, "first", question);
        const char *last = find_answer(ballot, "answers", question);
        if (answer_has(ballot, "changed") && strcmp(first, last) != 0) {
            output_field(&cli->output, shown++ == 0 ? "changed" : "",
                         scope_format(ballot.scope, "%s: from %s to %s",
                                      answer_text(ballot, "member"), first, last));
        }
        if (shown == CHANGED_SHOWN && shown < changed) {
            output_field(
                &cli->output, "",
                answer_format(decision, "{hidden.changed} in all: conclave ballot list {poll}"));
            break;
        }
    }
    return ballots.code == CONCLAVE_OK ? 0 : cli->status;
}

static void print_statement(const struct output *output, const char *name, struct answer statement)
{
    if (answer_has(statement, "")) {
        output_print(output, OUTPUT_PLAIN, "\n");
        output_field(output, name, answer_format(statement, "by {by}, {time:time}"));
        output_block(output, 2, answer_text(statement, "text"));
    }
}

static int print_decision(struct cli *cli, struct answer decision)
{
    const struct output *output = &cli->output;
    const char *outcome = answer_text(decision, "outcome");
    const char *early = words_closed_early(decision);
    struct account account = account_of_decision(decision, WORDS_IDS_AND_TITLES);
    if (!account_read(&account, cli_source(cli), ACCOUNT_TEXT)) {
        return cli_query_failure(cli, cli_source(cli)->code);
    }
    output_field(output, "decision", answer_text(decision, "id"));
    output_print(output, OUTPUT_DIM, "%-14s", "outcome");
    output_safe(output, count_outcome_style(outcome),
                words_verdict(answer_at(decision, "tally"), outcome));
    output_print(output, OUTPUT_PLAIN, "\n");
    output_field(
        output, "kind",
        scope_join(decision.scope, "; ", words_hidden_kind(decision), words_poll_kind(decision)));
    output_field(output, "arithmetic", answer_text(decision, "text"));
    output_field(output, "decided", answer_format(decision, "{time:time} (log {index})"));
    output_field(output, "imported", account_origin(decision));
    output_field(output, "constitution", answer_format(decision, "[version {constitution}]"));
    output_field(output, "in force", words_force(decision));
    if (answer_has(decision, "constitution") && account_since_ms(&account) != 0) {
        output_field(output, "enacted", scope_time(decision.scope, account_since_ms(&account)));
    }
    print_voters(output, decision);
    answer_foreach (line, words_hidden_faults(decision), "") {
        output_field(output, line_index == 0 ? "ballots" : "", answer_text(line, ""));
    }
    output_field(output, "first round", words_hidden_first(decision, WORDS_IDS_AND_TITLES));
    int status = print_changes(cli, decision);
    output_field(output, "poll", early);
    output_field(output, "restored", words_list_join(words_restored(decision), "; "));
    output_field(output, "outages", words_outages(decision));
    output_field(output, "reason", answer_text(decision, "reason"));
    /* `replaced_by` is set only if the later decision is about another proposal. */
    output_field(output, "superseded by",
                 answer_format(decision, answer_is(decision, "replaced_by", "")
                                             ? "{superseded_by}"
                                             : "{replaced_by} ({superseded_by})"));
    answer_foreach (vote, decision, "upheld_by") {
        output_field(output, vote_index == 0 ? "upheld by" : "", answer_text(vote, ""));
    }
    discussion_print(cli, "decision", answer_text(decision, "id"));
    output_print(output, OUTPUT_PLAIN, "\n");
    count_print_noted(output, answer_at(decision, "tally"), account_notes(&account));
    count_delegation(output, decision, true);
    if (account_text(&account)[0] != '\0') {
        output_print(output, OUTPUT_DIM, "\n%s\n",
                     words_capital(decision.scope, account_text_heading(&account)));
        output_block(output, 2, account_text(&account));
    }
    print_statement(output, "statement", answer_at(decision, "statement"));
    answer_foreach (earlier, decision, "earlier_statements") {
        print_statement(output, "earlier", earlier);
    }
    print_roll_changes(output, decision);
    task_print_of(output, decision);
    return status;
}

/* Gives every decision the field `in_force`, which nodes have only under a constitution. */
static int add_force(struct cli *cli, struct answer decision)
{
    bool in_force;
    enum conclave_code code = force_of_decision(cli_source(cli), decision, &in_force);
    if (code != CONCLAVE_OK) {
        return cli_query_failure(cli, code);
    }
    return json_object_set_new(decision.json, "in_force", json_boolean(in_force)) == 0
               ? 0
               : cli_no_memory(cli);
}

static int run_show(struct cli *cli)
{
    const char *format = args_text(&cli->args, "format");
    const char *first = args_word(&cli->args, 0); /* "POLL/QUESTION", or only the poll */
    const char *second = args_word(&cli->args, 1);
    size_t size = strcspn(first, "/");
    if (format != NULL && (strcmp(format, "madr") != 0 || cli->output.json)) {
        return cli_usage(cli, "--format %s: the only format is madr, without --json", format);
    }
    if (size > LIMIT_ID_BYTES || (first[size] == '/') == (second != NULL)) {
        return cli_usage(
            cli, "name the decision as POLL/QUESTION: `conclave decision list` shows the names");
    }
    struct answer decision =
        cli_ask(cli, "decision.get",
                PARAMS(param_text("poll", scope_copy(&cli->scope, slice_of(first, size))),
                       param_text("question", second == NULL ? first + size + 1 : second)));
    lost_check_poll(cli, scope_copy(&cli->scope, slice_of(first, size)), decision.json != NULL);
    if (decision.json == NULL) {
        return cli->status;
    }
    if (format != NULL) {
        return decision_document_show(cli, decision);
    }
    if (cli->output.json) {
        TRY(add_force(cli, decision));
    }
    (void)task_add_to_decision(cli, decision);
    return cli_printed(cli, "decision", decision) ? 0 : print_decision(cli, decision);
}

static int run_state(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    size_t size = strcspn(id, "/");
    if (id[size] != '/') {
        return cli_usage(
            cli, "name the decision as POLL/QUESTION: `conclave decision list` shows the names");
    }
    struct answer reply =
        cli_submit(cli, "decision.state",
                   PARAMS(param_text("poll", scope_copy(&cli->scope, slice_of(id, size))),
                          param_text("question", id + size + 1),
                          param_text("text", args_word(&cli->args, 1))));
    return cli_done(cli, reply, scope_format(&cli->scope, "stated the outcome of %s", id));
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
     .manual = "With --in-force, the proposals that were enacted without a vote follow.",
     .examples = "conclave decision list --in-force\n"
                 "conclave decision list --since monday\n"
                 "conclave decision list --poll minutes-0004 --json\n",
     .options = list_options,
     .run = run_list},
    {.verb = "show",
     .summary = "Show a decision with the rule and its arithmetic",
     .usage = "POLL/QUESTION|PROPOSAL [--format madr]",
     .examples = "conclave decision show minutes-0004/P-001\n",
     .options = show_options,
     .words_min = 1,
     .words_max = 2,
     .run = run_show},
    {.verb = "check",
     .summary = "Prove that a decision is in force, and say so by the exit status",
     .usage = "POLL/QUESTION|PROPOSAL [--wait DURATION] [--sha256 HASH] [--track ID] "
              "[--category NAME] [--winner OPTION]",
     .details = "Replays the log up to a checkpoint that a majority of the nodes has signed, so "
                "no node or gateway can invent a decision or a text. Exit status: 0 if it is in "
                "force; 10 if it has failed, or was cancelled or withdrawn; 11 if it is "
                "superseded; 12 if it is open, or not enacted yet; 13 if it is in force with "
                "another text, track, category or winner. Any other status means that the check "
                "itself has failed. "
                "Without --fresh, an endpoint can hide a repeal by showing an older checkpoint. "
                "The next check continues this replay, unless CONCLAVE_CACHE is off.",
     .examples = "conclave decision check lunch/pizza && order-pizza\n"
                 "conclave decision check P-007 --wait 2h --fresh\n",
     .options = decision_check_options,
     .words_min = 1,
     .words_max = 1,
     .run = decision_check_run},
    {.verb = "state",
     .summary = "Say what an outcome means (chair, or power moderate)",
     .usage = "POLL/QUESTION|PROPOSAL TEXT",
     .details = "The statement is shown beside the result, and never changes it. A further one "
                "corrects it, and the earlier ones stay visible. The opener of a straw poll "
                "needs no power.",
     .examples = "conclave decision state lunch/pizza 'Bob orders on Friday.'\n",
     .words_min = 2,
     .words_max = 2,
     .run = run_state},
    {.verb = "export",
     .summary = "Write a decision record in Markdown for each decision",
     .usage = "DIR",
     .details = "The records have the form of MADR 4, and are ready for a git repository. The next "
                "export writes only the records that changed. Other files stay as they are.",
     .manual = "The record of lunch/pizza is lunch~pizza.md. The command stops if another file "
               "has the name of a record.",
     .examples = "conclave decision export docs/decisions\n",
     .words_min = 1,
     .words_max = 1,
     .run = decision_document_run_export},
};

const struct command_group cli_group_decision = {"decision", "Show decisions and their reasons",
                                                 decision_commands, COUNT_OF(decision_commands)};
