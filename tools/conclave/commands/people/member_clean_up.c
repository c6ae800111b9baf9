/* See member_clean_up.h. */
#include "commands/people/member_clean_up.h"

#include <string.h>

#include "shared/session/member_id.h"
#include "shared/session/past.h"
#include "shared/session/submit_many.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"
#include "shared/session/session.h"
#include "shell/frame/warnings.h"

const struct args_option member_clean_up_options[] = {
    {.name = "since", .argument = "TIME", .help = "The start of the period, such as 2h or monday"},
    {.name = "reason", .argument = "TEXT", .help = "The reason, which everybody can read"},
    {.name = "check", .help = "Show what would be removed, without changing anything"},
    ARGS_END};

/* The steps, in their order. A proposal can only be withdrawn after its poll has ended. Dropping a
 * task, or hiding or resolving a concern, could advance a proposal to its vote, so these steps come
 * last. */
enum step {
    POLLS,
    PROPOSALS,
    TASKS,
    COMMENTS,
    CONCERNS, /* only under a constitution, where a hidden concern stays open */
    STEPS
};

static const struct {
    const char *name, *done;
    /* the command that is sent, and two of its fields */
    const char *kind, *id_field, *reason_field;
} steps[STEPS] = {
    [POLLS] = {"polls", "cancelled", "poll.cancel", "id", "reason"},
    [PROPOSALS] = {"proposals", "withdrawn", "proposal.withdraw", "id", "reason"},
    [TASKS] = {"tasks", "dropped", "task.update", "task", "note"},
    [COMMENTS] = {"comments", "hidden", "comment.hide", "comment", "reason"},
    [CONCERNS] = {"concerns", "resolved", "comment.resolve", "comment", NULL},
};

struct clean_up {
    struct cli *cli;
    const char *member, *reason;
    uint64_t since_ms;
    struct answer found;  /* maps each step's name to the ids (or numbers, as texts) to act on */
    struct answer signer; /* under a constitution, the member who cleans up; otherwise missing */
    size_t concerns_left; /* those that the signer may not resolve */
    enum step step;       /* the step whose commands are being sent */
};

static json_t *found_for(const struct clean_up *work, enum step step)
{
    return answer_field(work->found, steps[step].name).json;
}

static int add_found(struct clean_up *work, enum step step, const char *id)
{
    return json_array_append_new(found_for(work, step), json_string(id)) == 0
               ? 0
               : cli_no_memory(work->cli);
}

static bool is_by_member(const struct clean_up *work, struct answer object)
{
    return answer_is(object, "author", work->member);
}

/* --- Finding --- */

/* Reads a proposal, poll or member, without its long texts. */
static struct answer ask_brief(struct clean_up *work, struct scope *scope, const char *method,
                               const char *id)
{
    return cli_ask(work->cli, method, PARAMS(param_text("id", id), param_flag("brief", true)),
                   .scope = scope);
}

/* Returns whether the signer is among the managers of a proposal's track. */
static bool manages(const struct clean_up *work, struct answer proposal)
{
    answer_foreach (group, proposal, "step.managers") {
        if (answer_is(group, "", "members") ||
            answer_contains(work->signer, "groups", answer_text(group, ""))) {
            return true;
        }
    }
    return false;
}

/* Adds a proposal and its poll if the member submitted it, even if it has another author now. Skips
 * it if a chair has opened its poll. Returns 0 or the exit status. */
static int add_if_submitted(struct clean_up *work, struct answer listed)
{
    const char *id = answer_text(listed, "id");
    struct answer proposal = ask_brief(work, listed.scope, "proposal.get", id);
    if (!is_by_member(work, answer_at(proposal, "history.0"))) {
        return proposal.json == NULL ? work->cli->status : 0;
    }
    if (work->signer.json != NULL) { /* a rejection also cancels the poll */
        return manages(work, proposal) ? add_found(work, PROPOSALS, id) : 0;
    }
    if (answer_is(listed, "stage", "voting")) {
        struct answer poll = ask_brief(work, listed.scope, "poll.get", answer_text(listed, "poll"));
        if (poll.json == NULL || !answer_is(poll, "author", "")) {
            return poll.json == NULL ? work->cli->status : 0;
        }
        TRY(add_found(work, POLLS, answer_text(poll, "id")));
    }
    return add_found(work, PROPOSALS, id);
}

static int check_proposal(struct clean_up *work, struct answer listed)
{
    bool is_undecided = answer_is(listed, "stage", "submitted") ||
                        answer_is(listed, "stage", "revision") ||
                        answer_is(listed, "stage", "voting");
    if (!is_undecided || answer_u64(listed, "time") < work->since_ms) {
        return 0;
    }
    struct scope scope = {.parent = listed.scope};
    int status = add_if_submitted(work, answer_borrow(&scope, listed.json));
    scope_clear(&scope);
    return status;
}

static int check_task(struct clean_up *work, struct answer task)
{
    return is_by_member(work, task) && answer_u64(task, "time") >= work->since_ms
               ? add_found(work, TASKS, answer_text(task, "task"))
               : 0;
}

/* Queries a list with the parameter `flag` set, and calls `check` for each item. */
static int find_in_list(struct clean_up *work, const char *method, const char *flag,
                        const char *cursor, int (*check)(struct clean_up *, struct answer))
{
    struct pager items =
        pager_open(cli_source(work->cli), cursor, method, PARAMS(param_flag(flag, true)));
    pager_foreach (item, &items) {
        TRY(check(work, item));
    }
    return items.code == CONCLAVE_OK ? 0 : work->cli->status;
}

/* Updates `visible`, which maps the numbers of the member's comments to true or false. */
static int track_comment(struct clean_up *work, struct answer event, json_t *visible)
{
    const char *number = answer_text(event, "comment");
    const char *change = answer_text(event, "change");
    bool added = answer_is(event, "type", "comment.added");
    bool hidden = strcmp(change, "hidden") == 0;
    bool changed = json_object_get(visible, number) != NULL &&
                   (hidden || strcmp(change, "unhidden") == 0);
    if (!is_by_member(work, event) || (!added && !changed)) {
        return 0;
    }
    return json_object_set_new(visible, number, json_boolean(!hidden)) == 0
               ? 0
               : cli_no_memory(work->cli);
}

/* Finds comments in the stored events, because no query lists them by author. */
static int find_comments(struct clean_up *work)
{
    struct cli *cli = work->cli;
    json_t *visible = scope_json(&cli->scope, json_object());
    struct pager events = pager_open(cli_source(cli), "", "event.list");
    events.start = param_number("since", work->since_ms);
    pager_foreach (event, &events) {
        TRY(track_comment(work, event, visible));
    }
    if (events.code != CONCLAVE_OK) {
        return cli->status;
    }
    const char *number;
    const json_t *is_visible;
    json_object_foreach(visible, number, is_visible)
    {
        if (json_is_true(is_visible)) {
            TRY(add_found(work, COMMENTS, number));
        }
    }
    return 0;
}

/* Asks the cluster whether the signer may resolve a concern. That is the same for all concerns of
 * one member about one proposal. Returns 0 or the exit status. */
static int may_resolve(struct clean_up *work, struct answer concern, bool *may)
{
    struct buffer *body = scope_buffer(concern.scope, LIMIT_COMMAND_BYTES);
    if (body == NULL) {
        return cli_no_memory(work->cli);
    }
    codec_write_map(body, 1);
    codec_write_text(body, "comment");
    codec_write_u64(body, answer_u64(concern, "comment"));
    struct answer check = cli_ask(work->cli, "command.check",
                                  PARAMS(param_text("author", work->cli->author),
                                         param_text("kind", steps[CONCERNS].kind),
                                         param_bytes("body", buffer_slice(body))),
                                  .scope = concern.scope, .is_fresh = true, .is_quiet = true);
    enum conclave_code code = cli_source(work->cli)->code;
    *may = check.json != NULL && !answer_has(check, "refusal");
    return check.json != NULL ? 0 : cli_query_failure(work->cli, code);
}

/* Adds the member's open concerns about one subject, also those that are hidden already. */
static int check_thread(struct clean_up *work, struct answer thread)
{
    bool is_checked = false;
    bool may = false;
    if (answer_u64(thread, "concerns") == 0) {
        return 0;
    }
    struct pager open =
        pager_open(cli_source(work->cli), "comment", "comment.list",
                   PARAMS(param_text("on", answer_text(thread, "on")), param_flag("open", true)));
    pager_foreach (comment, &open) {
        if (!is_by_member(work, comment) || !answer_is(comment, "kind", "concern") ||
            answer_u64(comment, "time") < work->since_ms) {
            continue;
        }
        if (!is_checked) {
            TRY(may_resolve(work, comment, &may));
            is_checked = true;
        }
        if (may) {
            TRY(add_found(work, CONCERNS, answer_text(comment, "comment")));
        } else {
            work->concerns_left++;
        }
    }
    return open.code == CONCLAVE_OK ? 0 : work->cli->status;
}

static int find_concerns(struct clean_up *work)
{
    struct pager threads = pager_open(cli_source(work->cli), "on", "comment.threads");
    pager_foreach (thread, &threads) {
        TRY(check_thread(work, thread));
    }
    if (threads.code != CONCLAVE_OK) {
        return work->cli->status;
    }
    if (work->concerns_left > 0) {
        warnings_now(work->cli,
                     "concerns that you may not resolve stay open: %zu. The managers of a proposal "
                     "can resolve them, and anybody once %s is removed",
                     work->concerns_left, work->member);
    }
    return 0;
}

static int find_signer(struct clean_up *work)
{
    TRY(session_load_key(work->cli));
    work->signer = ask_brief(work, &work->cli->scope, "member.get", work->cli->author);
    return work->signer.json == NULL ? work->cli->status : 0;
}

static int find(struct clean_up *work)
{
    struct answer member = ask_brief(work, &work->cli->scope, "member.get", work->member);
    if (member.json == NULL) {
        return work->cli->status;
    }
    if (answer_has(member, "powers")) {
        TRY(find_signer(work));
        TRY(find_concerns(work));
    }
    TRY(find_in_list(work, "proposal.list", "underway", "id", check_proposal));
    TRY(find_in_list(work, "task.list", "unfinished", "place", check_task));
    return find_comments(work);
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
    if (steps[work->step].reason_field != NULL) {
        body_text(body, steps[work->step].reason_field, work->reason);
    }
}

static int report_changed(void *context, size_t i)
{
    const struct clean_up *work = context;
    return cli_error(work->cli, CONCLAVE_WRONG_STAGE, "run the command again",
                     "%s: %s has changed meanwhile", steps[work->step].name, name_item(work, i));
}

/* Under a constitution, nobody withdraws the proposal of another member, but managers reject it. */
static bool rejects(const struct clean_up *work, enum step step)
{
    return step == PROPOSALS && work->signer.json != NULL;
}

static int remove_found(struct clean_up *work, bool checks)
{
    int status = 0;
    for (work->step = POLLS; status == 0 && work->step < STEPS; work->step++) {
        size_t count = json_array_size(found_for(work, work->step));
        const struct submit_many commands = {
            .kind = rejects(work, work->step) ? "proposal.reject" : steps[work->step].kind,
            .count = checks && count > 0 ? 1 : count,
            .context = work,
            .write = write_command,
            .repeated = work->step == POLLS ? CONCLAVE_POLL_CLOSED : CONCLAVE_WRONG_STAGE,
            .name = name_item,
            .on_repeated = report_changed};
        size_t accepted;
        /* The commands of a step need the same right. A proposal may still have its poll. */
        bool is_early = checks && work->step == PROPOSALS &&
                        json_array_size(found_for(work, POLLS)) > 0;
        status = count == 0 || is_early ? 0
                 : checks               ? submit_many_check(work->cli, &commands)
                                        : submit_many(work->cli, &commands, &accepted);
    }
    return status;
}

static void report(const struct clean_up *work, bool checks)
{
    const struct output *output = &work->cli->output;
    if (output->json) {
        output_json(output, "clean_up", json_incref(work->found.json));
        return;
    }
    const enum step end = work->signer.json != NULL ? STEPS : CONCERNS;
    for (enum step step = POLLS; step < end && (checks || !output->quiet); step++) {
        output_print(output, OUTPUT_PLAIN, "%s %s%s: %zu\n", steps[step].name,
                     checks ? "that would be " : "",
                     rejects(work, step) ? "rejected" : steps[step].done,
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
    TRY(past_read_option(cli, "since", true, &work.since_ms));
    TRY(member_id_resolve(cli, &work.member));
    work.found =
        answer_own(&cli->scope, json_pack("{s:[], s:[], s:[], s:[], s:[]}", steps[POLLS].name,
                                          steps[PROPOSALS].name, steps[TASKS].name,
                                          steps[COMMENTS].name, steps[CONCERNS].name));
    if (work.found.json == NULL) {
        return cli_no_memory(cli);
    }
    TRY(find(&work));
    work.reason = work.reason == NULL ? "a check" : work.reason;
    TRY(remove_found(&work, checks));
    report(&work, checks);
    return 0;
}
