/* See task_print.h. */
#include "proposals/task_print.h"

#include <inttypes.h>
#include <string.h>

#include "common/base/clock.h"
#include "client/answer/format.h"
#include "common/json/convert.h"

#define SHOWN_TASKS   100u
#define LISTED_TASKS  5000u /* task_list_all keeps at most so many in memory */
#define SUBJECT_BYTES (sizeof "decision//" + 2u * LIMIT_ID_BYTES)
#define PLACE_BYTES   64u

/* --- The tasks in an answer --- */

/* Adds a list of tasks to the answer. */
static void extend(json_t *answer, json_t *items, bool more)
{
    if (json_object_get(answer, "tasks") == NULL) {
        (void)json_object_set_new(answer, "tasks", json_array());
    }
    (void)json_array_extend(json_object_get(answer, "tasks"), items);
    more = more || convert_bool(answer, "tasks_more");
    (void)json_object_set_new(answer, "tasks_more", json_boolean(more));
}

/* Asks for a page of tasks. A failure is not reported, because nodes of earlier releases do not
 * know the query. */
static json_t *ask(struct cli *cli, const char *on, const char *after, uint64_t limit,
                   enum conclave_code *code)
{
    struct body params;
    body_init(&params);
    body_text(&params, "on", on);
    body_text(&params, "after", after);
    body_u64(&params, "limit", limit);
    return session_try(cli, "task.list", &params, code);
}

/* Adds the tasks of `kind`/`id` to the answer. Returns false if they cannot be read. */
static bool add_tasks(struct cli *cli, json_t *answer, const char *kind, const char *id)
{
    char on[SUBJECT_BYTES];
    enum conclave_code code;
    if (id[0] == '\0') {
        return true;
    }
    (void)snprintf(on, sizeof on, "%s/%s", kind, id);
    json_t *page = ask(cli, on, NULL, SHOWN_TASKS, &code);
    if (page != NULL) {
        extend(answer, json_object_get(page, "items"), convert_bool(page, "more"));
    }
    json_decref(page);
    return code == CONCLAVE_OK || code == CONCLAVE_UNKNOWN_METHOD;
}

void task_add_to_proposal(struct cli *cli, json_t *proposal)
{
    (void)add_tasks(cli, proposal, "proposal", convert_text(proposal, "id"));
}

bool task_add_to_decision(struct cli *cli, json_t *decision)
{
    return add_tasks(cli, decision, "decision", convert_text(decision, "id")) &&
           add_tasks(cli, decision, "proposal",
                     convert_text(json_object_get(decision, "tally"), "proposal"));
}

/* --- The tasks of many decisions --- */

/* Adds each task to the array of its subject in `tasks`. An array has at most one task more than
 * are shown, which means that there are more. */
static bool sort_in(json_t *tasks, const json_t *items)
{
    size_t i;
    json_t *task;
    json_array_foreach(items, i, task)
    {
        const char *on = convert_text(task, "on");
        json_t *list = json_object_get(tasks, on);
        if (list == NULL) {
            list = json_array();
            if (json_object_set_new(tasks, on, list) != 0) {
                return false;
            }
        }
        if (json_array_size(list) <= SHOWN_TASKS && json_array_append(list, task) != 0) {
            return false;
        }
    }
    return true;
}

json_t *task_list_all(struct cli *cli)
{
    char after[PLACE_BYTES] = "";
    json_t *tasks = json_object();
    bool more = true;
    for (size_t total = 0; tasks != NULL && more;) {
        enum conclave_code code;
        json_t *page = ask(cli, NULL, after[0] == '\0' ? NULL : after, LIMIT_PAGE_ITEMS, &code);
        const json_t *items = json_object_get(page, "items");
        size_t count = json_array_size(items);
        total += count;
        if (page == NULL || total > LISTED_TASKS || !sort_in(tasks, items)) {
            json_decref(tasks);
            tasks = NULL;
        }
        more = convert_bool(page, "more") && count > 0;
        (void)snprintf(after, sizeof after, "%s",
                       count == 0 ? "" : convert_text(json_array_get(items, count - 1), "place"));
        json_decref(page);
    }
    return tasks;
}

static void add_listed(const json_t *tasks, json_t *decision, const char *kind, const char *id)
{
    char on[SUBJECT_BYTES];
    (void)snprintf(on, sizeof on, "%s/%s", kind, id);
    json_t *items = json_copy(json_object_get(tasks, on));
    bool more = json_array_size(items) > SHOWN_TASKS;
    if (more) {
        (void)json_array_remove(items, SHOWN_TASKS);
    }
    if (items != NULL) {
        extend(decision, items, more);
    }
    json_decref(items);
}

void task_add_listed(const json_t *tasks, json_t *decision)
{
    add_listed(tasks, decision, "decision", convert_text(decision, "id"));
    add_listed(tasks, decision, "proposal",
               convert_text(json_object_get(decision, "tally"), "proposal"));
}

/* --- Printing --- */

void task_print_of(const struct output *output, const json_t *answer)
{
    const json_t *tasks = json_object_get(answer, "tasks");
    if (json_array_size(tasks) == 0) {
        return;
    }
    output_print(output, OUTPUT_PLAIN, "\n");
    struct output_table table;
    bool with_subject = false;
    listing_table_init(&table, task_columns);
    for (size_t i = 0; i < json_array_size(tasks); i++) {
        task_print_row(&table, json_array_get(tasks, i), &with_subject);
    }
    output_table_finish(&table, output, "");
    if (convert_bool(answer, "tasks_more")) {
        output_print(output, OUTPUT_DIM, "there are more: conclave task list --all --on ");
        output_safe(output, OUTPUT_DIM, convert_text(json_array_get(tasks, 0), "on"));
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

static bool is_finished(const char *status)
{
    return strcmp(status, "done") == 0 || strcmp(status, "dropped") == 0;
}

static enum output_style style_of_status(const char *status)
{
    return strcmp(status, "done") == 0    ? OUTPUT_GOOD
           : strcmp(status, "doing") == 0 ? OUTPUT_ACCENT
           : is_finished(status)          ? OUTPUT_DIM
                                          : OUTPUT_PLAIN;
}

const struct listing_column task_columns[] = {
    {"TASK", OUTPUT_RIGHT},
    {"TITLE", OUTPUT_SHRINK},
    {"OWNER", OUTPUT_LEFT},
    {"STATUS", OUTPUT_LEFT},
    {"DUE", OUTPUT_LEFT},
    {"ON", OUTPUT_RARE},
    {NULL, 0},
};

void task_print_row(struct output_table *table, const json_t *task, void *with_subject)
{
    char due[FORMAT_TIME_BYTES];
    const char *status = convert_text(task, "status");
    uint64_t due_ms = convert_u64(task, "due");
    bool overdue = !is_finished(status) && due_ms != 0 && due_ms < clock_wall_ms(&clock_system);
    format_time(due_ms, due);
    output_table_cell(table, convert_text(task, "task"));
    output_table_cell(table, convert_text(task, "title"));
    output_table_cell(table, convert_text(task, "owner"));
    output_table_styled(table, overdue ? OUTPUT_BAD : style_of_status(status),
                        overdue ? "overdue" : status);
    output_table_cell(table, due);
    output_table_cell(table, *(const bool *)with_subject ? convert_text(task, "on") : "");
}

/* --- Decisions with overdue tasks --- */

static const struct listing_column overdue_columns[] = {
    {"DECISION", OUTPUT_LEFT},  {"TITLE", OUTPUT_SHRINK},   {"FINISHED", OUTPUT_RIGHT},
    {"DUE SINCE", OUTPUT_LEFT}, {"TASKS ON", OUTPUT_SPARE}, {NULL, 0},
};

static void add_overdue(struct output_table *table, const json_t *item, void *context)
{
    (void)context;
    char due[FORMAT_TIME_BYTES];
    char finished[48];
    uint64_t tasks = convert_u64(item, "tasks");
    (void)snprintf(finished, sizeof finished, "%" PRIu64 " of %" PRIu64,
                   tasks - convert_u64(item, "unfinished"), tasks);
    format_time(convert_u64(item, "due"), due);
    output_table_cell(table, convert_text(item, "id"));
    output_table_cell(table, convert_text(item, "title"));
    output_table_cell(table, finished);
    output_table_styled(table, OUTPUT_BAD, due);
    output_table_cell(table, convert_text(item, "on"));
}

int task_list_overdue_decisions(struct cli *cli)
{
    static const char *const others[] = {"poll", "after", "in-force", "since", "recent"};
    static const struct listing listing = {.method = "decision.overdue",
                                           .cursor = "place",
                                           .schema = "decisions",
                                           .nothing = "no decision has an overdue task",
                                           .columns = overdue_columns,
                                           .add_row = add_overdue};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        if (args_given(&cli->args, others[i])) {
            return cli_usage(cli, "--overdue lists decisions of all polls: it takes only --limit");
        }
    }
    struct body params;
    body_init(&params);
    body_u64(&params, "due_before", clock_wall_ms(&clock_system));
    return listing_run(cli, &listing, &params);
}
