/* conclave task: adds, changes and shows tasks, which carry decisions and proposals out. */
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/decimal.h"
#include "discussion/discussion.h"
#include "frame/commands.h"
#include "client/answer/format.h"
#include "frame/member_id.h"
#include "terminal/prompt.h"
#include "frame/own_clock.h"
#include "frame/session.h"
#include "arguments/until.h"
#include "common/json/convert.h"
#include "proposals/task_print.h"

/* Writes the deadline in --due, also to `due_ms`. "none" removes it. Returns 0 or the exit
 * status. */
static int take_due(struct cli *cli, bool may_remove, struct body *body, uint64_t *due_ms)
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
    bool after_in = strncasecmp(text, "in ", 3) == 0;
    if (!until_parse(after_in ? text + 3 : text, now_ms, &until) ||
        (after_in && until.kind != UNTIL_DURATION) || until.ms > INT64_MAX - now_ms) {
        return cli_usage(
            cli,
            "--due %s: not a day such as 2026-12-31 or friday, a time such as " UNTIL_EXAMPLES
            ", or a duration such as 'in 2 weeks'",
            text);
    }
    int status = own_clock_check_zone(cli, &until);
    if (status != 0) {
        return status;
    }
    *due_ms = until.kind == UNTIL_DURATION ? now_ms + until.ms : until.ms;
    body_u64(body, "due", *due_ms);
    return 0;
}

/* Reads the task's number. Returns 0 or the exit status. */
static int take_number(struct cli *cli, struct body *body)
{
    const char *text = args_word(&cli->args, 0);
    uint64_t number;
    if (!decimal_parse_u64(text, &number) || number == 0 || number > UINT32_MAX) {
        return cli_usage(cli, "%s: not a task's number; `conclave task list` shows them", text);
    }
    body_u64(body, "task", number);
    return 0;
}

/* Takes the title from the command line, or asks for it at a terminal. */
static int take_title(struct cli *cli, struct body *body)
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

static int run_add(struct cli *cli)
{
    char on[DISCUSSION_ON_BYTES];
    struct body body;
    json_t *reply;
    const char *owner = args_text(&cli->args, "owner");
    int status = session_load_key(cli);
    status = status == 0 ? discussion_complete(cli, args_word(&cli->args, 0), on) : status;
    status = status == 0 ? member_id_resolve(cli, &owner) : status;
    if (status != 0) {
        return status;
    }
    body_init(&body);
    body_text(&body, "on", on);
    status = take_title(cli, &body);
    body_text(&body, "owner", owner == NULL ? cli->author : owner);
    body_text(&body, "note", args_text(&cli->args, "note"));
    uint64_t due_ms;
    status = status == 0 ? take_due(cli, false, &body, &due_ms) : status;
    if (status != 0) {
        body_close(&body);
        return status;
    }
    status = session_submit(cli, "task.add", &body, &reply);
    char due[UNTIL_BOTH_BYTES];
    until_both_text(due_ms, due);
    return status != 0 ? status
                       : session_done(cli, reply, "added task %s%s%s",
                                      convert_text(json_object_get(reply, "result"), "task"),
                                      due_ms == 0 ? "" : ", due ", due_ms == 0 ? "" : due);
}

static int run_update(struct cli *cli)
{
    static const char *const texts[] = {"status", "note", "title"};
    const char *owner = args_text(&cli->args, "owner");
    struct body body;
    json_t *reply;
    uint64_t due_ms = 0;
    body_init(&body);
    int status = take_number(cli, &body);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        body_text(&body, texts[i], args_text(&cli->args, texts[i]));
    }
    if (status == 0) {
        status = take_due(cli, true, &body, &due_ms);
    }
    if (status == 0 && owner != NULL) {
        status = member_id_resolve_to_sign(cli, &owner);
        body_text(&body, "owner", owner);
    }
    if (status == 0 && body.count < 2) {
        status = cli_usage(cli, "nothing to change: give --status, --note, --title, --owner or "
                                "--due");
    }
    if (status != 0) {
        body_close(&body);
        return status;
    }
    status = session_submit(cli, "task.update", &body, &reply);
    char due[UNTIL_BOTH_BYTES];
    until_both_text(due_ms, due);
    return status != 0 ? status
                       : session_done(cli, reply, "updated task %s%s%s", args_word(&cli->args, 0),
                                      due_ms == 0 ? "" : ", due ", due_ms == 0 ? "" : due);
}

static int run_list(struct cli *cli)
{
    char reference[DISCUSSION_ON_BYTES];
    struct body params;
    const char *on = args_text(&cli->args, "on");
    const char *owner = args_text(&cli->args, "owner");
    int status = 0;
    if (args_given(&cli->args, "mine")) {
        if (owner != NULL) {
            return cli_usage(cli, "use either --mine or --owner, not both");
        }
        status = session_load_key(cli);
        owner = cli->author;
    } else {
        status = member_id_resolve(cli, &owner);
    }
    if (status == 0 && on != NULL) {
        status = discussion_complete(cli, on, reference);
    }
    if (status != 0) {
        return status;
    }
    body_init(&params);
    body_text(&params, "on", on == NULL ? NULL : reference);
    body_text(&params, "owner", owner);
    bool all = args_given(&cli->args, "all");
    bool since = args_given(&cli->args, "since");
    bool overdue = args_given(&cli->args, "overdue");
    if (!all && !since) {
        body_bool(&params, "unfinished", true);
    }
    if (overdue) {
        body_u64(&params, "due_before", clock_wall_ms(&clock_system));
    }
    bool with_subject = on == NULL;
    bool by_change = since || (all && on == NULL && !overdue);
    const struct listing listing = {.method = "task.list",
                                    .cursor = "place",
                                    .schema = "tasks",
                                    .nothing = "no tasks",
                                    .columns = task_columns,
                                    .add_row = task_print_row,
                                    .context = &with_subject,
                                    .is_short = true,
                                    .is_recent = by_change};
    return listing_run(cli, &listing, &params);
}

/* Adds all changes to the task, as `history`. Returns 0 or the exit status. */
static int add_history(struct cli *cli, json_t *task)
{
    json_t *history = json_array();
    bool more = true;
    (void)json_object_set_new(task, "history", history);
    while (more) {
        int status;
        struct body params;
        body_init(&params);
        body_u64(&params, "task", convert_u64(task, "task"));
        body_u64(&params, "after", json_array_size(history));
        json_t *page = session_query(cli, "task.history", &params, &status);
        if (page == NULL) {
            return status;
        }
        (void)json_array_extend(history, json_object_get(page, "items"));
        more = convert_bool(page, "more");
        json_decref(page);
    }
    return 0;
}

/* Prints "NAME VALUE", after a comma unless it is the first change in the line. */
static void print_value(const struct output *output, bool *first, const char *name,
                        const char *value)
{
    output_print(output, OUTPUT_PLAIN, *first ? " %s" : ", %s", name);
    output_safe(output, OUTPUT_PLAIN, value);
    *first = false;
}

/* Prints the differences between a change and the previous one, `before`, which is NULL for the
 * first change. */
static void print_differences(const struct output *output, const json_t *before,
                              const json_t *change)
{
    static const char *const names[] = {"status", "owner"};
    uint64_t due_ms = convert_u64(change, "due");
    const char *title = convert_text(change, "title");
    bool first = true;
    for (size_t i = before == NULL ? 1 : 0; i < 2; i++) {
        const char *value = convert_text(change, names[i]);
        if (strcmp(convert_text(before, names[i]), value) != 0) {
            print_value(output, &first, i == 0 ? "" : "owner ", value);
        }
    }
    if (convert_u64(before, "due") != due_ms) {
        char due[FORMAT_TIME_BYTES];
        format_time(due_ms, due);
        print_value(output, &first, due_ms == 0 ? "no deadline" : "due ", due_ms == 0 ? "" : due);
    }
    if (title[0] != '\0') {
        print_value(output, &first, "title: ", title);
    }
}

static void print_history(const struct output *output, const json_t *history)
{
    size_t i;
    const json_t *change;
    json_array_foreach(history, i, change)
    {
        char time[FORMAT_TIME_BYTES];
        const char *note = convert_text(change, "note");
        format_time(convert_u64(change, "time"), time);
        output_print(output, OUTPUT_DIM, "\n%s  ", time);
        output_safe(output, OUTPUT_BOLD, convert_text(change, "author"));
        output_print(output, OUTPUT_PLAIN, i == 0 ? " added the task:" : ":");
        print_differences(output, i == 0 ? NULL : json_array_get(history, i - 1), change);
        output_print(output, OUTPUT_PLAIN, "\n");
        if (note[0] != '\0') {
            output_block(output, 4, note);
        }
    }
}

static int run_show(struct cli *cli)
{
    struct body params;
    body_init(&params);
    int status = take_number(cli, &params);
    if (status != 0) {
        body_close(&params);
        return status;
    }
    json_t *task = session_query(cli, "task.get", &params, &status);
    if (task == NULL) {
        return status;
    }
    status = add_history(cli, task);
    if (status != 0) {
        json_decref(task);
        return status;
    }
    const struct output *output = &cli->output;
    if (output->json) {
        output_json(output, "task", task);
        return 0;
    }
    char due[FORMAT_TIME_BYTES];
    format_time(convert_u64(task, "due"), due);
    output_field(output, "task", convert_text(task, "task"));
    output_field(output, "title", convert_text(task, "title"));
    output_field(output, "on", convert_text(task, "on"));
    output_field(output, "owner", convert_text(task, "owner"));
    output_field(output, "status", convert_text(task, "status"));
    output_field(output, "due", due);
    print_history(output, json_object_get(task, "history"));
    json_decref(task);
    return 0;
}

static const struct args_option add_options[] = {
    {.name = "owner", .argument = "ID", .help = "The member who does it (default: you)"},
    {.name = "due",
     .argument = "TIME",
     .help = "The deadline: a day, a time such as " UNTIL_EXAMPLES ", or "
             "a duration such as 'in 2 weeks'"},
    {.name = "note", .argument = "TEXT", .help = "More about it"},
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
     .usage = "SUBJECT [TITLE] [--owner ID] [--due TIME] [--note TEXT]",
     .details = SUBJECT_HELP
     " Chairs and the proposal's author add tasks for active members "
     "and applicants. Other members add tasks for themselves. Without TITLE, asks for it.",
     .examples = "conclave task add minutes-0004/P-001 'Publish the rules' --owner bob --due "
                 "2030-12-31\n"
                 "conclave task add P-001 'Write the tests' --due 'in 2 weeks'\n",
     .options = add_options,
     .words_min = 1,
     .words_max = 2,
     .run = run_add},
    {.verb = "update",
     .summary = "Change a task (its owner, a chair or the proposal's author)",
     .usage = "N [--status STATUS] [--note TEXT] [--title TEXT] [--owner ID] [--due TIME]",
     .details = "The owner cannot give the task to another member. A task that is done or dropped "
                "can only be opened again, with --status open or doing.",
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
                                             task_commands, COMMANDS_COUNT(task_commands)};
