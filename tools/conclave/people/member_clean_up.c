/* See member_clean_up.h. */
#include "people/member_clean_up.h"

#include <string.h>

#include "frame/member_id.h"
#include "frame/pages.h"
#include "arguments/past.h"
#include "frame/submit_many.h"
#include "common/json/convert.h"

const struct args_option member_clean_up_options[] = {
    {.name = "since", .argument = "TIME", .help = "The start of the period, such as 2h or monday"},
    {.name = "reason", .argument = "TEXT", .help = "The reason, which everybody can read"},
    {.name = "check", .help = "Show what would be removed, without changing anything"},
    ARGS_END};

/* The steps, in their order. A proposal can only be withdrawn after its poll has ended. Dropping a
 * task or hiding a concern could move it to its vote, so these steps come last. */
enum step {
    POLLS,
    PROPOSALS,
    TASKS,
    COMMENTS,
    STEPS
};

static const struct {
    const char *name, *done;
    const char *kind, *id_field, *reason_field; /* of the command */
} steps[STEPS] = {
    [POLLS] = {"polls", "cancelled", "poll.cancel", "id", "reason"},
    [PROPOSALS] = {"proposals", "withdrawn", "proposal.withdraw", "id", "reason"},
    [TASKS] = {"tasks", "dropped", "task.update", "task", "note"},
    [COMMENTS] = {"comments", "hidden", "comment.hide", "comment", "reason"},
};

struct clean_up {
    struct cli *cli;
    const char *member, *reason;
    uint64_t since_ms;
    json_t *found;  /* the name of each step, with an array of ids or numbers as texts */
    enum step step; /* the one that is being sent */
};

static json_t *found_for(const struct clean_up *work, enum step step)
{
    return json_object_get(work->found, steps[step].name);
}

static int out_of_memory(const struct clean_up *work)
{
    return cli_error(work->cli, CONCLAVE_NO_MEMORY, NULL, "out of memory");
}

static int note(struct clean_up *work, enum step step, const char *id)
{
    return json_array_append_new(found_for(work, step), json_string(id)) == 0 ? 0
                                                                              : out_of_memory(work);
}

static bool is_by_member(const struct clean_up *work, const json_t *object)
{
    return strcmp(convert_text(object, "author"), work->member) == 0;
}

/* --- Finding --- */

/* Reads a proposal, poll or member. */
static json_t *get(struct clean_up *work, const char *method, const char *id, int *status)
{
    struct body params;
    body_init(&params);
    body_text(&params, "id", id);
    body_bool(&params, "brief", true);
    return session_query(work->cli, method, &params, status);
}

/* Notes the proposal if the member submitted it, even if it has another author now, and its poll.
 * Leaves it alone if a chair has put it to the vote in a poll of their own. */
static int take_proposal(struct clean_up *work, const json_t *listed)
{
    const char *stage = convert_text(listed, "stage");
    bool voting = strcmp(stage, "voting") == 0;
    int status = 0;
    if (convert_u64(listed, "time") < work->since_ms ||
        (!voting && strcmp(stage, "submitted") != 0 && strcmp(stage, "revision") != 0)) {
        return 0;
    }
    json_t *proposal = get(work, "proposal.get", convert_text(listed, "id"), &status);
    bool takes = is_by_member(work, json_array_get(json_object_get(proposal, "history"), 0));
    json_decref(proposal);
    if (takes && voting) {
        json_t *poll = get(work, "poll.get", convert_text(listed, "poll"), &status);
        takes = poll != NULL && convert_text(poll, "author")[0] == '\0';
        status = takes ? note(work, POLLS, convert_text(poll, "id")) : status;
        json_decref(poll);
    }
    return takes && status == 0 ? note(work, PROPOSALS, convert_text(listed, "id")) : status;
}

static int take_task(struct clean_up *work, const json_t *task)
{
    return is_by_member(work, task) && convert_u64(task, "time") >= work->since_ms
               ? note(work, TASKS, convert_text(task, "task"))
               : 0;
}

/* Passes each item of a list with this flag to `take`. */
static int find_in_list(struct clean_up *work, const char *method, const char *flag,
                        const char *cursor, int (*take)(struct clean_up *, const json_t *))
{
    struct body params;
    struct pages pages;
    body_init(&params);
    body_bool(&params, flag, true);
    pages_open(&pages, work->cli, method, cursor, &params);
    while (pages_next(&pages)) {
        for (size_t i = 0; pages.status == 0 && i < json_array_size(pages.items); i++) {
            pages.status = take(work, json_array_get(pages.items, i));
        }
    }
    return pages_close(&pages);
}

/* Updates `visible`, which maps the numbers of the member's comments to true or false. */
static int take_event(struct clean_up *work, const json_t *event, json_t *visible)
{
    const char *number = convert_text(event, "comment");
    const char *change = convert_text(event, "change");
    bool added = strcmp(convert_text(event, "type"), "comment.added") == 0;
    bool hidden = strcmp(change, "hidden") == 0;
    bool changed = json_object_get(visible, number) != NULL &&
                   (hidden || strcmp(change, "unhidden") == 0);
    if (!is_by_member(work, event) || (!added && !changed)) {
        return 0;
    }
    return json_object_set_new(visible, number, json_boolean(!hidden)) == 0 ? 0
                                                                            : out_of_memory(work);
}

/* Finds comments in the stored events, because no query lists them by author. */
static int find_comments(struct clean_up *work)
{
    json_t *visible = json_object();
    struct body params;
    int status = 0;
    body_init(&params);
    body_u64(&params, "since", work->since_ms);
    for (bool more = true; more;) {
        body_u64(&params, "limit", LIMIT_PAGE_ITEMS);
        json_t *page = session_query(work->cli, "event.list", &params, &status);
        const json_t *events = json_object_get(page, "items");
        for (size_t i = 0; status == 0 && i < json_array_size(events); i++) {
            status = take_event(work, json_array_get(events, i), visible);
        }
        more = status == 0 && convert_bool(page, "more");
        if (more) {
            body_init(&params);
            body_u64(&params, "from", convert_item_u64(json_object_get(page, "next"), 0));
            body_u64(&params, "position", convert_item_u64(json_object_get(page, "next"), 1));
        }
        json_decref(page);
    }
    const char *number;
    const json_t *is_visible;
    json_object_foreach(visible, number, is_visible)
    {
        status = status == 0 && json_is_true(is_visible) ? note(work, COMMENTS, number) : status;
    }
    json_decref(visible);
    return status;
}

static int find(struct clean_up *work)
{
    int status = 0;
    json_decref(get(work, "member.get", work->member, &status));
    if (status == 0) {
        status = find_in_list(work, "proposal.list", "underway", "id", take_proposal);
    }
    if (status == 0) {
        status = find_in_list(work, "task.list", "unfinished", "place", take_task);
    }
    return status == 0 ? find_comments(work) : status;
}

/* --- Removing --- */

static const char *name_item(const void *context, size_t i)
{
    const struct clean_up *work = context;
    return convert_item_text(found_for(work, work->step), i);
}

static void write_command(const void *context, size_t i, struct body *body)
{
    const struct clean_up *work = context;
    if (work->step == POLLS || work->step == PROPOSALS) {
        body_text(body, steps[work->step].id_field, name_item(work, i));
    } else {
        body_u64(body, steps[work->step].id_field,
                 convert_item_u64(found_for(work, work->step), i));
    }
    body_text(body, "status", work->step == TASKS ? "dropped" : NULL);
    body_text(body, steps[work->step].reason_field, work->reason);
}

static int report_changed(void *context, size_t i)
{
    const struct clean_up *work = context;
    return cli_error(work->cli, CONCLAVE_WRONG_STAGE, "run the command again",
                     "%s: %s has changed meanwhile", steps[work->step].name, name_item(work, i));
}

static int remove_found(struct clean_up *work)
{
    int status = 0;
    for (work->step = POLLS; status == 0 && work->step < STEPS; work->step++) {
        const struct submit_many commands = {.kind = steps[work->step].kind,
                                             .count = json_array_size(found_for(work, work->step)),
                                             .context = work,
                                             .write = write_command,
                                             .repeated = work->step == POLLS ? CONCLAVE_POLL_CLOSED
                                                                             : CONCLAVE_WRONG_STAGE,
                                             .name = name_item,
                                             .taken = report_changed};
        size_t accepted;
        status = commands.count == 0 ? 0 : submit_many(work->cli, &commands, &accepted);
    }
    return status;
}

static void report(const struct clean_up *work, bool checks)
{
    const struct output *output = &work->cli->output;
    if (output->json) {
        output_json(output, "clean_up", json_incref(work->found));
        return;
    }
    for (enum step step = POLLS; step < STEPS && (checks || !output->quiet); step++) {
        output_print(output, OUTPUT_PLAIN, "%s %s%s: %zu\n", steps[step].name,
                     checks ? "that would be " : "", steps[step].done,
                     json_array_size(found_for(work, step)));
    }
}

int member_clean_up(struct cli *cli)
{
    struct clean_up work = {
        .cli = cli, .member = args_word(&cli->args, 0), .reason = args_text(&cli->args, "reason")};
    bool checks = args_given(&cli->args, "check");
    if (args_text(&cli->args, "since") == NULL || (work.reason == NULL && !checks)) {
        return cli_error(cli, CONCLAVE_USAGE,
                         "conclave member clean-up ID --since 2h --reason TEXT",
                         "--since is needed, and --reason or --check");
    }
    int status = past_take(cli, "since", true, &work.since_ms);
    if (status == 0) {
        status = member_id_resolve(cli, &work.member);
    }
    if (status != 0) {
        return status;
    }
    work.found = json_pack("{s:[], s:[], s:[], s:[]}", steps[POLLS].name, steps[PROPOSALS].name,
                           steps[TASKS].name, steps[COMMENTS].name);
    status = work.found == NULL ? out_of_memory(&work) : find(&work);
    if (status == 0 && !checks) {
        status = remove_found(&work);
    }
    if (status == 0) {
        report(&work, checks);
    }
    json_decref(work.found);
    return status;
}
