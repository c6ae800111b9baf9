/* See poll_open.h. */
#include "commands/voting/poll_open.h"

#include <string.h>

#include "common/base/clock.h"
#include "common/base/commas.h"
#include "shell/files/map_file.h"
#include "shared/session/own_clock.h"
#include "shared/session/session.h"
#include "shell/arguments/until.h"
#include "shell/frame/warnings.h"
#include "common/json/convert.h"
#include "commands/voting/option_titles.h"
#include "commands/voting/poll_hidden.h"
#include "commands/voting/poll_questions.h"

static void add_groups(struct cli *cli, const char *option, json_t *groups)
{
    for (size_t i = 0; i < args_count(&cli->args, option); i++) {
        const char *text = args_nth(&cli->args, option, i);
        for (struct slice group; commas_next(&text, &group);) {
            (void)json_array_append_new(groups, json_stringn((const char *)group.data, group.size));
        }
    }
}

static json_t *read_classes(struct cli *cli)
{
    bool is_given = args_given(&cli->args, "group") || args_given(&cli->args, "class");
    json_t *classes = is_given ? json_array() : NULL;
    add_groups(cli, "group", classes);
    add_groups(cli, "class", classes);
    return classes;
}

static void set_closing(json_t *poll, bool is_duration, uint64_t ms)
{
    (void)json_object_set_new(poll, is_duration ? "open_for_ms" : "closes_at",
                              json_integer((json_int_t)ms));
    (void)json_object_del(poll, is_duration ? "closes_at" : "open_for_ms");
}

static int check_duration(struct cli *cli, const char *option, const char *text, uint64_t ms)
{
    if (ms > 0 && ms <= LIMIT_POLL_DURATION_MS) {
        return 0;
    }
    return cli_usage(cli, "--%s %s: a poll is open for more than 0s and at most %llu days", option,
                     text, LIMIT_POLL_DURATION_MS / (24ull * 3600u * 1000u));
}

/* Sets the poll's deadline from --for or --until. With --until, also sets `end`. Returns 0, or the
 * exit status. */
static int read_closing(struct cli *cli, json_t *poll, struct until *end)
{
    const char *open_for = args_text(&cli->args, "for");
    const char *until = args_text(&cli->args, "until");
    uint64_t ms;
    if (open_for == NULL && until == NULL) { /* fall back to the fields in the file */
        open_for = json_string_value(json_object_get(poll, "for"));
        until = json_string_value(json_object_get(poll, "until"));
        map_file_point(cli, open_for == NULL && until == NULL ? NULL : poll,
                       until == NULL ? "for" : "until");
    }
    if (open_for != NULL && until != NULL) {
        return cli_usage(cli, "use either --for or --until, not both");
    }
    if (open_for != NULL) {
        if (!until_parse_duration(open_for, &ms)) {
            return cli_usage(cli, "--for %s: not a duration such as 90s, 1h30m or 2d", open_for);
        }
        set_closing(poll, true, ms);
        return check_duration(cli, "for", open_for, ms);
    }
    if (until != NULL) {
        if (!until_parse(until, clock_wall_ms(&clock_system), end) || end->ms > INT64_MAX) {
            return cli_usage(cli,
                             "--until %s: not a time such as " UNTIL_EXAMPLES
                             ", a day such as 2026-08-01, or a duration such as '2 days'",
                             until);
        }
        TRY(own_clock_check_zone(cli, end));
        set_closing(poll, end->kind == UNTIL_DURATION, end->ms);
        return end->kind == UNTIL_DURATION ? check_duration(cli, "until", until, end->ms) : 0;
    }
    if (json_object_get(poll, "closes_at") == NULL &&
        json_object_get(poll, "open_for_ms") == NULL) {
        return cli_usage(cli, "when does the poll close? Use --for DURATION or --until TIME");
    }
    return 0;
}

/* Fields that stay text, even if the value looks like a number. */
static const char *const text_keys[] = {
    "id",    "title",       "policy",  "proposal",    "options",  "none",
    "order", "supersedes",  "classes", "imported",    "category", "for",
    "until", "description", "hidden",  "open_within", NULL};

/* Removes the voter's classes from `classes`. */
static void remove_classes(json_t *classes, struct answer voter)
{
    for (size_t i = json_array_size(classes); i > 0; i--) {
        if (answer_contains(voter, "classes", convert_item_text(classes, i - 1))) {
            (void)json_array_remove(classes, i - 1);
        }
    }
}

/* Warns of each class of the electorate without a member on the roll, because its name is probably
 * misspelt. A failed query is not reported, because the poll is open already. */
static void check_classes(struct cli *cli, struct answer poll, json_t **warnings)
{
    if (answer_count(poll, "classes") < 2) {
        return; /* with a single class, the cluster has already checked that it has members */
    }
    struct answer missing = answer_own(poll.scope, json_copy(answer_at(poll, "classes").json));
    struct pager roll = pager_open(cli_source(cli), "member", "poll.roll",
                                   PARAMS(param_text("id", answer_text(poll, "id"))),
                                   .is_quiet = true, .is_fresh = true);
    pager_foreach (voter, &roll) {
        remove_classes(missing.json, voter);
        if (answer_count(missing, "") == 0) {
            return;
        }
    }
    if (roll.code != CONCLAVE_OK || answer_count(roll.page, "items") == 0) {
        return;
    }
    answer_foreach (class, missing, "") {
        warnings_add(warnings, "no active member is in the group \"%s\"", answer_text(class, ""));
    }
}

/* Sets the poll's category, and whether delegations count in it. Returns 0 or the exit status. */
static int read_delegation(struct cli *cli, json_t *poll)
{
    const char *category = args_text(&cli->args, "category");
    uint64_t steps;
    TRY(cli_number(cli, "delegation-steps", 1, LIMIT_DELEGATION_STEPS, 1, &steps));
    if (category != NULL && json_object_set_new(poll, "category", json_string(category)) != 0) {
        return cli_usage(cli, "--category %s: it is not valid UTF-8", category);
    }
    if (args_given(&cli->args, "delegation") || args_given(&cli->args, "delegation-steps")) {
        (void)json_object_set_new(poll, "delegation",
                                  json_pack("{s:I}", "steps", (json_int_t)steps));
    }
    return 0;
}

/* Converts the short forms and the numbers in the poll of a file. Returns 0 or the exit status. */
static int expand_file(struct cli *cli, json_t *poll)
{
    for (const char *const *key = (const char *const[]){"sealed", "secret", NULL}; *key != NULL;
         key++) {
        map_file_flag(poll, *key);
        const json_t *flag = json_object_get(poll, *key);
        if (flag != NULL && !json_is_boolean(flag)) {
            map_file_point(cli, poll, *key);
            return cli_usage(cli, "%s must be true or false", *key);
        }
    }
    if (json_object_get(poll, "questions") != NULL && poll_questions_given(&cli->args)) {
        map_file_point(cli, poll, "questions");
        return cli_usage(cli, "the file and the command line both have questions: leave one out");
    }
    convert_restore_integers(poll, text_keys);
    map_file_flag(json_object_get(poll, "delegation"), "quorum");
    map_file_flag(poll, "time_back");
    return poll_questions_expand(cli, json_object_get(poll, "questions"));
}

/* Sets the fields that the command line gives. Returns 0 or the exit status. */
static int read_options(struct cli *cli, json_t *poll, struct until *end)
{
    const char *id = args_word(&cli->args, 0);
    const char *title = args_text(&cli->args, "title");
    (void)json_object_set_new(poll, "id", json_string(id));
    if (title != NULL && json_object_set_new(poll, "title", json_string(title)) != 0) {
        return cli_usage(cli, "--title %s: it is not valid UTF-8", title);
    }
    const char *description = args_text(&cli->args, "description");
    if (description != NULL &&
        json_object_set_new(poll, "description", json_string(description)) != 0) {
        return cli_usage(cli, "--description: it is not valid UTF-8");
    }
    if (!args_given(&cli->args, "file") || poll_questions_given(&cli->args)) {
        title = json_string_value(json_object_get(poll, "title"));
        json_t *questions = scope_json(&cli->scope, json_array());
        TRY(poll_questions_read(cli, id, title, questions));
        (void)json_object_set(poll, "questions", questions);
    }
    json_t *classes = read_classes(cli);
    if (classes != NULL) {
        (void)json_object_set_new(poll, "classes", classes);
    }
    if (args_given(&cli->args, "time-back")) {
        (void)json_object_set_new(poll, "time_back", json_true());
    }
    int status = read_delegation(cli, poll);
    status = status == 0 ? poll_hidden_read(cli, poll) : status;
    if (status == 0) {
        status = read_closing(cli, poll, end);
    }
    map_file_point(cli, NULL, NULL);
    (void)json_object_del(poll, "for");
    (void)json_object_del(poll, "until");
    return status == 0 && json_object_get(poll, "title") == NULL
               ? cli_usage(cli, "the poll has no title: use --title TEXT%s",
                           args_given(&cli->args, "file") ? ", or write `title: TEXT` in the file"
                                                          : "")
               : status;
}

static bool has_options(struct answer poll)
{
    answer_foreach (question, poll, "questions") {
        if (answer_has(question, "options")) {
            return true;
        }
    }
    return false;
}

/* Checks the titles of the opened poll, because the cluster gives an option for a proposal the
 * title of this proposal. */
static void check_titles(struct cli *cli, const char *id, json_t **warnings)
{
    struct answer poll =
        cli_ask(cli, "poll.get", PARAMS(param_text("id", id)), .is_quiet = true, .is_fresh = true);
    if (poll.json == NULL) {
        warnings_add(warnings, "cannot compare the titles of the options: %s",
                     conclave_code_text(cli_source(cli)->code));
    }
    option_titles_check(poll, warnings);
}

/* Opens the poll that the command line and the file, if there is one, describe. */
static int open_poll(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    struct until end = {.kind = UNTIL_DURATION};
    struct answer poll = answer_own(
        &cli->scope, cli->source == NULL ? json_object() : json_incref(cli->source->value));
    if (poll.json == NULL) {
        return cli_no_memory(cli);
    }
    TRY(expand_file(cli, poll.json));
    TRY(read_options(cli, poll.json, &end));
    struct answer reply = cli_submit(cli, "poll.open", PARAMS(param_fields(poll.json)));
    if (reply.json == NULL) {
        return cli->status;
    }
    json_t *warnings = NULL;
    check_classes(cli, poll, &warnings);
    if (has_options(poll)) {
        check_titles(cli, id, &warnings);
    }
    warnings_give(cli, warnings, reply.json);
    uint64_t closes_ms = answer_u64(reply, "result.closes_at");
    int status = cli_done(
        cli, reply,
        scope_format(&cli->scope, "opened %s: %s, closes %s", id,
                     answer_format(reply, "{result.roll} on the roll (weight {result.weight})"),
                     end.kind == UNTIL_DURATION ? scope_time(&cli->scope, closes_ms)
                                                : until_both_time(&cli->scope, closes_ms)));
    poll_questions_explain(cli, id);
    return status;
}

int poll_extend_run(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    struct until end = {.kind = UNTIL_DURATION};
    json_t *closing = scope_json(&cli->scope, json_object());
    if (closing == NULL) {
        return cli_no_memory(cli);
    }
    TRY(read_closing(cli, closing, &end));
    uint64_t closes_ms = end.ms;
    if (json_object_get(closing, "open_for_ms") != NULL) {
        struct answer poll =
            cli_ask(cli, "poll.get", PARAMS(param_text("id", id)), .is_fresh = true);
        if (poll.json == NULL) {
            return cli->status;
        }
        closes_ms = answer_u64(poll, "closes_at") +
                    (uint64_t)json_integer_value(json_object_get(closing, "open_for_ms"));
    }
    struct answer reply =
        cli_submit(cli, "poll.extend",
                   PARAMS(param_text("id", id), param_number("closes_at", closes_ms),
                          param_text("reason", args_text(&cli->args, "reason"))));
    return cli_done(
        cli, reply,
        scope_format(&cli->scope, "%s now closes %s", id, until_both_time(&cli->scope, closes_ms)));
}

int poll_open_run(struct cli *cli)
{
    const char *path = args_text(&cli->args, "file");
    if (path == NULL) {
        return open_poll(cli);
    }
    struct map_file file;
    int status = map_file_open(cli, &file, path, text_keys);
    status = status == 0 ? open_poll(cli) : status;
    map_file_close(cli, &file);
    return status;
}
