/* conclave task: adds, changes and shows tasks, the action items of decisions and proposals. */
#include <string.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/decimal.h"
#include "shared/discussion/discussion.h"
#include "shared/session/member_id.h"
#include "shell/terminal/prompt.h"
#include "shared/session/own_clock.h"
#include "shared/session/session.h"
#include "shell/arguments/until.h"
#include "commands/proposals/task_print.h"

/* Writes the deadline in --due, also to `due_ms`. "none" removes it. Returns 0 or the exit
 * status. */
static int write_due(struct cli *cli, bool may_remove, struct body *body, uint64_t *due_ms)
{
    const char *text = args_text(&cli->args, "due");
    struct until until;
    uint64_t now_ms = clock_wall_ms(&clock_system);
    *due_ms = 0;
    if (text == NULL) {
        return 0;
    }
    if (may_remove && strcmp(text, "none") == 0) {
        body_u64(body, "due", 0);
        return 0;
    }
    if (!until_parse_deadline(text, now_ms, &until) || until.ms > INT64_MAX - now_ms) {
        return cli_usage(
            cli,
            "--due %s: not a day such as 2026-12-31 or friday, a time such as " UNTIL_EXAMPLES
            ", or a duration such as 'in 2 weeks'",
            text);
    }
    TRY(own_clock_check_zone(cli, &until));
    *due_ms = until.kind == UNTIL_DURATION ? now_ms + until.ms : until.ms;
    body_u64(body, "due", *due_ms);
    return 0;
}

/* Parses the task's number. Returns 0 or the exit status. */
static int parse_number(struct cli *cli, uint64_t *number)
{
    const char *text = args_word(&cli->args, 0);
    return decimal_parse_u64(text, number) && *number > 0 && *number <= UINT32_MAX
               ? 0
               : cli_usage(cli, "%s: not a task's number; `conclave task list` shows them", text);
}

/* Prints the result of a command, with the new deadline unless it is 0. */
static int finish(struct cli *cli, struct answer reply, const char *line, uint64_t due_ms)
{
    return cli_done(cli, reply,
                    scope_join(&cli->scope, ", due ", line,
                               due_ms == 0 ? "" : until_both_time(&cli->scope, due_ms)));
}

/* Writes the title from the command line, or asks for it at a terminal. */
static int write_title(struct cli *cli, struct body *body)
{
    struct prompt prompt;
    const char *title = args_word(&cli->args, 1);
    if (title != NULL) {
        body_text(body, "title", title);
        return 0;
    }
    if (isatty(STDIN_FILENO) != 1) {
        return cli_usage(cli, "say what has to be done: TITLE is missing");
    }
    prompt_open(&prompt, &cli->output, stdin);
    bool answered = prompt_line(&prompt, "What has to be done? ");
    if (answered) {
        body_text(body, "title", prompt_answer(&prompt));
    }
    int stopped = prompt_close(&prompt);
    if (stopped != 0) {
        prompt_raise(stopped);
    }
    return answered ? 0 : cli_usage(cli, "there is no answer, so no task was added");
}

/* Gives a new task its --status. That needs a second command, because task.add has no such field.
 */
static int set_first_status(struct cli *cli, struct answer added, const char *status)
{
    struct answer reply = cli_submit(cli, "task.update",
                                     PARAMS(param_number("task", answer_u64(added, "result.task")),
                                            param_text("status", status)));
    return reply.json == NULL ? cli->status : 0;
}

static int run_add(struct cli *cli)
{
    const char *status = args_text(&cli->args, "status");
    const char *on = args_word(&cli->args, 0);
    const char *owner = args_text(&cli->args, "owner");
    uint64_t due_ms;
    struct body *body = body_new(&cli->scope);
    if (body == NULL) {
        return cli_no_memory(cli);
    }
    if (status != NULL && strcmp(status, "open") != 0 && strcmp(status, "doing") != 0 &&
        strcmp(status, "done") != 0) {
        return cli_usage(cli, "--status %s: a new task is open, doing or done", status);
    }
    TRY(session_load_key(cli));
    TRY(discussion_complete(cli, &on));
    TRY(member_id_resolve(cli, &owner));
    body_text(body, "on", on);
    TRY(write_title(cli, body));
    body_text(body, "owner", owner == NULL ? cli->author : owner);
    body_text(body, "note", args_text(&cli->args, "note"));
    TRY(write_due(cli, false, body, &due_ms));
    struct answer reply = cli_submit(cli, "task.add", PARAMS(param_body(body)));
    TRY(finish(cli, reply, answer_format(reply, "added task {result.task}"), due_ms));
    return status == NULL || strcmp(status, "open") == 0 ? 0 : set_first_status(cli, reply, status);
}

static int run_update(struct cli *cli)
{
    const char *owner = args_text(&cli->args, "owner");
    uint64_t number, due_ms;
    struct body *body = body_new(&cli->scope);
    if (body == NULL) {
        return cli_no_memory(cli);
    }
    body_text(body, "status", args_text(&cli->args, "status"));
    body_text(body, "note", args_text(&cli->args, "note"));
    body_text(body, "title", args_text(&cli->args, "title"));
    TRY(parse_number(cli, &number));
    TRY(write_due(cli, true, body, &due_ms));
    if (owner != NULL) {
        TRY(member_id_resolve_to_sign(cli, &owner));
    }
    body_text(body, "owner", owner);
    if (body->count == 0) {
        return cli_usage(cli,
                         "nothing to change: give --status, --note, --title, --owner or --due");
    }
    struct answer reply =
        cli_submit(cli, "task.update", PARAMS(param_number("task", number), param_body(body)));
    return finish(cli, reply,
                  scope_format(&cli->scope, "updated task %s", args_word(&cli->args, 0)), due_ms);
}

static int run_list(struct cli *cli)
{
    const char *on = args_text(&cli->args, "on");
    const char *owner = args_text(&cli->args, "owner");
    if (args_given(&cli->args, "mine")) {
        if (owner != NULL) {
            return cli_usage(cli, "use either --mine or --owner, not both");
        }
        TRY(session_load_key(cli));
        owner = cli->author;
    } else {
        TRY(member_id_resolve(cli, &owner));
    }
    if (on != NULL) {
        TRY(discussion_complete(cli, &on));
    }
    bool all = args_given(&cli->args, "all");
    bool since = args_given(&cli->args, "since");
    bool overdue = args_given(&cli->args, "overdue");
    bool with_subject = on == NULL;
    bool by_change = since || (all && on == NULL && !overdue);
    const struct listing listing = {.method = "task.list",
                                    .cursor = "place",
                                    .schema = "tasks",
                                    .nothing = "no tasks",
                                    .columns = task_columns,
                                    .context = &with_subject,
                                    .is_short = true,
                                    .is_recent = by_change};
    return listing_show(
        cli, &listing,
        PARAMS(param_text("on", on), param_text("owner", owner),
               param_if(!all && !since, param_flag("unfinished", true)),
               param_if(overdue, param_number("due_before", clock_wall_ms(&clock_system)))));
}

/* Adds all changes to the task, as `history`. Returns 0 or the exit status. */
static int add_history(struct cli *cli, struct answer task)
{
    json_t *history = scope_json(task.scope, json_array());
    struct pager changes = pager_open(cli_source(cli), "change", "task.history",
                                      PARAMS(param_number("task", answer_u64(task, "task"))));
    pager_foreach (change, &changes) {
        (void)json_array_append(history, change.json);
    }
    (void)json_object_set(task.json, "history", history);
    return changes.code == CONCLAVE_OK ? 0 : cli->status;
}

/* Returns the differences between a change and the previous one, `before`, which is missing for the
 * first change. */
static const char *differences(struct answer before, struct answer change)
{
    bool has_status = before.json != NULL &&
                      !answer_is(before, "status", answer_text(change, "status"));
    bool has_owner = !answer_is(before, "owner", answer_text(change, "owner"));
    uint64_t due_ms = answer_u64(change, "due");
    const char *due = answer_u64(before, "due") == due_ms ? ""
                      : due_ms == 0                       ? "no deadline"
                                                          : answer_format(change, "due {due:time}");
    return scope_join(change.scope, ", ", has_status ? answer_text(change, "status") : "",
                      has_owner ? answer_format(change, "owner {owner}") : "", due,
                      answer_format(change, "[title: {title}]"));
}

static void print_history(const struct output *output, struct answer task)
{
    struct answer before = answer_borrow(task.scope, NULL);
    answer_foreach (change, task, "history") {
        output_print(output, OUTPUT_DIM, "\n%s  ", answer_format(change, "{time:time}"));
        output_safe(output, OUTPUT_BOLD, answer_text(change, "author"));
        output_safe(output, OUTPUT_PLAIN,
                    scope_join(task.scope, " ", change_index == 0 ? " added the task:" : ":",
                               differences(before, change)));
        output_print(output, OUTPUT_PLAIN, "\n");
        if (!answer_is(change, "note", "")) {
            output_block(output, 4, answer_text(change, "note"));
        }
        before = change;
    }
}

static int run_show(struct cli *cli)
{
    uint64_t number;
    TRY(parse_number(cli, &number));
    struct answer task = cli_ask(cli, "task.get", PARAMS(param_number("task", number)));
    if (task.json == NULL || add_history(cli, task) != 0 || cli_printed(cli, "task", task)) {
        return cli->status;
    }
    const struct output *output = &cli->output;
    output_field(output, "task", answer_text(task, "task"));
    output_field(output, "title", answer_text(task, "title"));
    output_field(output, "on", answer_text(task, "on"));
    output_field(output, "owner", answer_text(task, "owner"));
    output_field(output, "status", answer_text(task, "status"));
    output_field(output, "due", answer_format(task, "{due:time|-}"));
    print_history(output, task);
    return 0;
}

static const struct args_option add_options[] = {
    {.name = "owner", .argument = "ID", .help = "The member who does it (default: you)"},
    {.name = "due",
     .argument = "TIME",
     .help = "The deadline: a day, a time such as " UNTIL_EXAMPLES ", or "
             "a duration such as 'in 2 weeks' or 'in 6 months'"},
    {.name = "note", .argument = "TEXT", .help = "More about it"},
    {.name = "status",
     .argument = "STATUS",
     .help = "open (default), doing or done; set by a second command, after the task is added"},
    ARGS_END};

static const struct args_option update_options[] = {
    {.name = "status", .argument = "STATUS", .help = "open, doing, done or dropped"},
    {.name = "note", .argument = "TEXT", .help = "What happened, for the history"},
    {.name = "title", .argument = "TEXT", .help = "A new title"},
    {.name = "owner", .argument = "ID", .help = "Another owner"},
    {.name = "due", .argument = "TIME", .help = "Another deadline, or none"},
    ARGS_END};

static const struct args_option list_options[] = {
    {.name = "mine", .help = "Only your tasks"},
    {.name = "owner", .argument = "ID", .help = "Only tasks of this member"},
    {.name = "on",
     .argument = "SUBJECT",
     .help = "Only tasks of this decision, proposal or meeting"},
    {.name = "overdue", .help = "Only tasks whose deadline has passed"},
    LISTING_OPTIONS("Show all tasks, also those that are done or dropped",
                    "Show the tasks that changed since this time, also finished ones"),
    ARGS_END};

#define SUBJECT_HELP                                                                   \
    "SUBJECT is a decision, POLL/QUESTION, or the id of a proposal or a meeting. The " \
    "full forms are decision/POLL/QUESTION, proposal/ID and meeting/ID."

static const struct command task_commands[] = {
    {.verb = "add",
     .summary = "Add a task that carries out a decision, a proposal or what a meeting agreed on",
     .usage = "SUBJECT [TITLE] [--owner ID] [--due TIME] [--note TEXT] [--status STATUS]",
     .details = SUBJECT_HELP
     " Chairs (under a constitution: managers, and holders of the power moderate) and the "
     "proposal's author add tasks for active members "
     "and applicants. Other members add tasks for themselves. Without TITLE, asks for it.",
     .examples = "conclave task add minutes-0004/P-001 'Publish the rules' --owner bob --due "
                 "2030-12-31\n"
                 "conclave task add P-001 'Write the tests' --due 'in 2 weeks'\n",
     .options = add_options,
     .words_min = 1,
     .words_max = 2,
     .run = run_add},
    {.verb = "update",
     .summary = "Change a task (its owner, or who can give tasks)",
     .usage = "N [--status STATUS] [--note TEXT] [--title TEXT] [--owner ID] [--due TIME]",
     .details = "The owner cannot give the task to another member. A task that is done or dropped "
                "can only be opened again, with --status open or doing.",
     .manual = "The proposal's author, chairs, managers and holders of the power moderate can "
               "give tasks.",
     .examples = "conclave task update 3 --status done --note 'Published on the website'\n",
     .options = update_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_update},
    {.verb = "list",
     .summary = "List the tasks that are not finished, the earliest deadline first",
     .usage = "[--mine | --owner ID] [--on SUBJECT] [--overdue] [--all | --since TIME] [--limit N]",
     .details = SUBJECT_HELP
     " With --all or --since, finished tasks follow, and both kinds are sorted "
     "by their latest change.",
     .examples = "conclave task list --mine\nconclave task list --on P-001 --all\n",
     .options = list_options,
     .run = run_list},
    {.verb = "show",
     .summary = "Show a task with its history",
     .usage = "N",
     .examples = "conclave task show 3\n",
     .words_min = 1,
     .words_max = 1,
     .run = run_show},
};

const struct command_group cli_group_task = {"task",
                                             "Add and update tasks, which carry out decisions",
                                             task_commands, COUNT_OF(task_commands)};
