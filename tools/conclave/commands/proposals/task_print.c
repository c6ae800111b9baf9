/* See task_print.h. */
#include "commands/proposals/task_print.h"

#include <inttypes.h>

#include "common/base/clock.h"

#define SHOWN_TASKS  100u
#define LISTED_TASKS 5000u /* most tasks that task_list_all keeps in memory */

/* --- The tasks in an answer --- */

/* Appends at most SHOWN_TASKS tasks to the field `tasks` of the answer. */
static void append_tasks(struct answer answer, struct answer tasks, bool has_more)
{
    if (!answer_has(answer, "tasks")) {
        (void)json_object_set_new(answer.json, "tasks", json_array());
    }
    answer_foreach (task, tasks, "") {
        if (task_index < SHOWN_TASKS) {
            (void)json_array_append(answer_at(answer, "tasks").json, task.json);
        }
    }
    (void)json_object_set_new(answer.json, "tasks_more",
                              json_boolean(has_more || answer_has(answer, "tasks_more")));
}

/* Adds the tasks of the subject `on` ("": none) to the answer. Returns false if they cannot be
 * read. Reports no failure. */
static bool add_tasks(struct cli *cli, struct answer answer, const char *on)
{
    if (on[0] == '\0') {
        return true;
    }
    struct answer page = cli_ask(cli, "task.list",
                                 PARAMS(param_text("on", on), param_number("limit", SHOWN_TASKS)),
                                 .scope = answer.scope, .is_fresh = true, .is_quiet = true);
    if (page.json != NULL) {
        append_tasks(answer, answer_at(page, "items"), answer_has(page, "more"));
    }
    return page.json != NULL;
}

void task_add_to_proposal(struct cli *cli, struct answer proposal)
{
    (void)add_tasks(cli, proposal, answer_format(proposal, "[proposal/{id}]"));
}

bool task_add_to_decision(struct cli *cli, struct answer decision)
{
    return add_tasks(cli, decision, answer_format(decision, "[decision/{id}]")) &&
           add_tasks(cli, decision, answer_format(decision, "[proposal/{tally.proposal}]"));
}

/* --- The tasks of many decisions --- */

/* Adds a task to the array of its subject in `tasks`. An array keeps one task more than are shown,
 * as a sign that there are more. Returns false if memory runs out. */
static bool group_task(struct answer tasks, struct answer task)
{
    const char *on = answer_text(task, "on");
    if (answer_field(tasks, on).json == NULL &&
        json_object_set_new(tasks.json, on, json_array()) != 0) {
        return false;
    }
    json_t *group = answer_field(tasks, on).json;
    return json_array_size(group) > SHOWN_TASKS || json_array_append(group, task.json) == 0;
}

struct answer task_list_all(struct cli *cli)
{
    struct scope scope = {.parent = &cli->scope};
    struct answer tasks = answer_own(&scope, json_object());
    struct pager list = pager_open(cli_source(cli), "place", "task.list", .scope = &scope,
                                   .is_fresh = true, .is_quiet = true);
    size_t count = 0;
    pager_foreach (task, &list) {
        if (++count > LISTED_TASKS || !group_task(tasks, task)) {
            tasks.json = NULL;
            break;
        }
    }
    if (list.code != CONCLAVE_OK) {
        tasks.json = NULL;
    }
    tasks = answer_keep(&cli->scope, tasks);
    scope_clear(&scope);
    return tasks;
}

static void add_listed(struct answer tasks, struct answer decision, const char *on)
{
    struct answer group = answer_field(tasks, on);
    if (group.json != NULL) {
        append_tasks(decision, group, answer_count(group, "") > SHOWN_TASKS);
    }
}

void task_add_listed(struct answer tasks, struct answer decision)
{
    add_listed(tasks, decision, answer_format(decision, "decision/{id}"));
    add_listed(tasks, decision, answer_format(decision, "proposal/{tally.proposal}"));
}

/* --- Printing --- */

void task_print_of(const struct output *output, struct answer answer)
{
    if (answer_count(answer, "tasks") == 0) {
        return;
    }
    output_print(output, OUTPUT_PLAIN, "\n");
    struct output_table table;
    bool with_subject = false;
    listing_table_init(&table, task_columns);
    answer_foreach (task, answer, "tasks") {
        listing_add_row(&table, task_columns, task, &with_subject);
    }
    output_table_finish(&table, output, "");
    if (answer_has(answer, "tasks_more")) {
        output_print(output, OUTPUT_DIM, "there are more: conclave task list --all --on ");
        output_safe(output, OUTPUT_DIM, answer_text(answer, "tasks.0.on"));
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

static bool is_overdue(struct answer task)
{
    uint64_t due_ms = answer_u64(task, "due");
    return !answer_is(task, "status", "done") && !answer_is(task, "status", "dropped") &&
           due_ms != 0 && due_ms < clock_wall_ms(&clock_system);
}

static const char *status_cell(struct answer task, void *context)
{
    (void)context;
    return is_overdue(task) ? "overdue" : answer_text(task, "status");
}

static enum output_style status_style(struct answer task)
{
    return is_overdue(task)                       ? OUTPUT_BAD
           : answer_is(task, "status", "done")    ? OUTPUT_GOOD
           : answer_is(task, "status", "doing")   ? OUTPUT_ACCENT
           : answer_is(task, "status", "dropped") ? OUTPUT_DIM
                                                  : OUTPUT_PLAIN;
}

static const char *subject_cell(struct answer task, void *with_subject)
{
    return *(const bool *)with_subject ? answer_text(task, "on") : "";
}

const struct listing_column task_columns[] = {
    {"TASK", OUTPUT_RIGHT, "{task}"},
    {"TITLE", OUTPUT_SHRINK, "{title}"},
    {"OWNER", OUTPUT_LEFT, "{owner}"},
    {"STATUS", OUTPUT_LEFT, .text = status_cell, .style = status_style},
    {"DUE", OUTPUT_LEFT, "{due:time|-}"},
    {"ON", OUTPUT_RARE, .text = subject_cell},
    {NULL},
};

/* --- Decisions with overdue tasks --- */

static const char *decision_cell(struct answer item, void *context)
{
    (void)context;
    return answer_format(item, answer_is(item, "poll", "") ? "{id} (no vote)" : "{id}");
}

static const char *finished_cell(struct answer item, void *context)
{
    (void)context;
    uint64_t tasks = answer_u64(item, "tasks");
    return scope_format(item.scope, "%" PRIu64 " of %" PRIu64,
                        tasks - answer_u64(item, "unfinished"), tasks);
}

static enum output_style overdue_style(struct answer item)
{
    (void)item;
    return OUTPUT_BAD;
}

static const struct listing_column overdue_columns[] = {
    {"DECISION", OUTPUT_LEFT, .text = decision_cell},
    {"TITLE", OUTPUT_SHRINK, "{title}"},
    {"FINISHED", OUTPUT_RIGHT, .text = finished_cell},
    {"DUE SINCE", OUTPUT_LEFT, "{due:time|-}", .style = overdue_style},
    {"TASKS ON", OUTPUT_SPARE, "{on}"},
    {NULL},
};

int task_list_overdue_decisions(struct cli *cli)
{
    static const char *const others[] = {"poll", "after", "in-force", "since", "recent"};
    static const struct listing listing = {.method = "decision.overdue",
                                           .cursor = "place",
                                           .schema = "decisions",
                                           .nothing = "no decision has an overdue task",
                                           .columns = overdue_columns};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        if (args_given(&cli->args, others[i])) {
            return cli_usage(cli, "--overdue lists decisions of all polls: it takes only --limit");
        }
    }
    return listing_show(cli, &listing,
                        PARAMS(param_number("due_before", clock_wall_ms(&clock_system))));
}
