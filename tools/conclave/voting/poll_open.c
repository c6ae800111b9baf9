/* See poll_open.h. */
#include "voting/poll_open.h"

#include <string.h>

#include "common/base/clock.h"
#include "client/answer/format.h"
#include "files/map_file.h"
#include "frame/own_clock.h"
#include "frame/session.h"
#include "arguments/until.h"
#include "frame/warnings.h"
#include "common/json/convert.h"
#include "voting/option_titles.h"
#include "voting/poll_questions.h"

#define ROLL_PAGE_ITEMS 1000u

static json_t *take_classes(struct cli *cli)
{
    size_t count = args_count(&cli->args, "class");
    json_t *classes = count == 0 ? NULL : json_array();
    for (size_t i = 0; i < count; i++) {
        for (const char *text = args_nth(&cli->args, "class", i); *text != '\0';) {
            size_t size = strcspn(text, ",");
            if (size > 0) {
                (void)json_array_append_new(classes, json_stringn(text, size));
            }
            text += size + (text[size] == ',');
        }
    }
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
static int take_closing(struct cli *cli, json_t *poll, struct until *end)
{
    const char *open_for = args_text(&cli->args, "for");
    const char *until = args_text(&cli->args, "until");
    uint64_t ms;
    if (open_for == NULL && until == NULL) { /* a file may have them too */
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
        own_clock_warn_zone(cli, end);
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
static const char *const text_keys[] = {"id",       "title", "policy",     "proposal", "options",
                                        "none",     "order", "supersedes", "classes",  "imported",
                                        "category", "for",   "until",      NULL};

/* Returns one page of the poll's roll, or NULL. A failure is not reported, because the poll is open
 * already. */
static json_t *query_roll(struct cli *cli, const char *id, const char *after)
{
    struct body params;
    struct buffer packed;
    struct conclave_bytes answer;
    json_t *page = NULL;
    body_init(&params);
    body_text(&params, "id", id);
    body_text(&params, "after", after[0] == '\0' ? NULL : after);
    body_u64(&params, "limit", ROLL_PAGE_ITEMS);
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    if (body_finish(&params, &packed) == CONCLAVE_OK &&
        conclave_query(cli->client, "poll.roll", packed.data, packed.size, &answer) ==
            CONCLAVE_OK) {
        page = convert_packed_to_json(slice_of(answer.data, answer.size));
    }
    buffer_close(&packed);
    body_close(&params);
    return page;
}

/* Removes the classes of the members on this page from `classes`. */
static void drop_found(json_t *classes, const json_t *items)
{
    size_t i;
    const json_t *item;
    json_array_foreach(items, i, item)
    {
        const json_t *had = json_object_get(item, "classes");
        for (size_t j = 0; j < json_array_size(had); j++) {
            for (size_t k = json_array_size(classes); k > 0; k--) {
                if (json_equal(json_array_get(classes, k - 1), json_array_get(had, j))) {
                    (void)json_array_remove(classes, k - 1);
                }
            }
        }
    }
}

/* Warns of each class of the electorate without a member on the roll, because its name is probably
 * misspelt. */
static void check_classes(struct cli *cli, const char *id, const json_t *named, json_t **warnings)
{
    json_t *classes = json_copy((json_t *)(uintptr_t)named); /* json_copy does not change `named` */
    char after[LIMIT_ID_BYTES + 1] = "";
    bool more = json_array_size(classes) > 1; /* the cluster checks a single class itself */
    while (more && json_array_size(classes) > 0) {
        json_t *page = query_roll(cli, id, after);
        const json_t *items = json_object_get(page, "items");
        size_t count = json_array_size(items);
        if (count == 0) {
            json_decref(page);
            json_decref(classes);
            return;
        }
        drop_found(classes, items);
        snprintf(after, sizeof after, "%s",
                 convert_text(json_array_get(items, count - 1), "member"));
        more = convert_bool(page, "more");
        json_decref(page);
    }
    for (size_t i = 0; json_array_size(named) > 1 && i < json_array_size(classes); i++) {
        warnings_add(warnings, "no active member has the class \"%s\"",
                     convert_item_text(classes, i));
    }
    json_decref(classes);
}

/* Sets the poll's category, and whether delegations count in it. Returns 0 or the exit status. */
static int take_delegation(struct cli *cli, json_t *poll)
{
    const char *category = args_text(&cli->args, "category");
    uint64_t steps;
    int status = session_number(cli, "delegation-steps", 1, LIMIT_DELEGATION_STEPS, 1, &steps);
    if (status == 0 && category != NULL &&
        json_object_set_new(poll, "category", json_string(category)) != 0) {
        return cli_usage(cli, "--category %s: it is not valid UTF-8", category);
    }
    if (status == 0 &&
        (args_given(&cli->args, "delegation") || args_given(&cli->args, "delegation-steps"))) {
        (void)json_object_set_new(poll, "delegation",
                                  json_pack("{s:I}", "steps", (json_int_t)steps));
    }
    return status;
}

/* Takes the poll from the open file, or makes an empty one. Returns a new reference, or NULL with
 * `status` set. */
static json_t *take_file(struct cli *cli, int *status)
{
    json_t *poll = cli->source == NULL ? json_object() : json_incref(cli->source->value);
    if (poll != NULL) {
        convert_restore_integers(poll, text_keys);
        map_file_flag(json_object_get(poll, "delegation"), "quorum");
        *status = poll_questions_expand(cli, json_object_get(poll, "questions"));
    }
    if (*status != 0) {
        json_decref(poll);
        return NULL;
    }
    return poll;
}

/* Sets the fields that the command line gives. Returns 0 or the exit status. */
static int take_options(struct cli *cli, json_t *poll, struct until *end)
{
    const char *id = args_word(&cli->args, 0);
    const char *title = args_text(&cli->args, "title");
    int status = 0;
    (void)json_object_set_new(poll, "id", json_string(id));
    if (title != NULL && json_object_set_new(poll, "title", json_string(title)) != 0) {
        return cli_usage(cli, "--title %s: it is not valid UTF-8", title);
    }
    if (!args_given(&cli->args, "file") || poll_questions_given(&cli->args)) {
        title = json_string_value(json_object_get(poll, "title"));
        json_t *questions = poll_questions_take(cli, id, title, &status);
        if (questions == NULL) {
            return status;
        }
        (void)json_object_set_new(poll, "questions", questions);
    }
    json_t *classes = take_classes(cli);
    if (classes != NULL) {
        (void)json_object_set_new(poll, "classes", classes);
    }
    status = take_delegation(cli, poll);
    if (status == 0) {
        status = take_closing(cli, poll, end);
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

/* Builds the poll in the format of poll.open. Returns a new reference, or NULL with `status`
 * set. */
static json_t *take_poll(struct cli *cli, struct until *end, int *status)
{
    *status = 0;
    json_t *poll = take_file(cli, status);
    if (poll != NULL) {
        *status = take_options(cli, poll, end);
    }
    if (*status != 0) {
        json_decref(poll);
        return NULL;
    }
    return poll;
}

/* Checks the titles that the cluster has, because options for proposals get the titles of these. */
static void check_titles(struct cli *cli, const json_t *questions, json_t **warnings)
{
    struct body params;
    enum conclave_code code;
    bool has_options = false;
    for (size_t i = 0; i < json_array_size(questions); i++) {
        has_options |= json_object_get(json_array_get(questions, i), "options") != NULL;
    }
    if (!has_options) {
        return;
    }
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    json_t *poll = session_try(cli, "poll.get", &params, &code);
    if (poll == NULL) {
        warnings_add(warnings, "cannot compare the titles of the options: %s",
                     conclave_code_text(code));
    }
    option_titles_check(json_object_get(poll, "questions"), warnings);
    json_decref(poll);
}

static int open_poll(struct cli *cli)
{
    int status = 0;
    struct until end = {.kind = UNTIL_DURATION};
    json_t *poll = take_poll(cli, &end, &status);
    if (poll == NULL) {
        return status;
    }
    struct body body;
    body_init(&body);
    const char *key;
    json_t *value;
    json_object_foreach(poll, key, value)
    {
        body_json(&body, key, value);
    }
    json_t *reply;
    status = session_submit(cli, "poll.open", &body, &reply);
    if (status == 0) {
        json_t *warnings = NULL;
        check_classes(cli, args_word(&cli->args, 0), json_object_get(poll, "classes"), &warnings);
        check_titles(cli, json_object_get(poll, "questions"), &warnings);
        warnings_give(cli, warnings, reply);
    }
    json_decref(poll);
    if (status != 0) {
        return status;
    }
    const json_t *result = json_object_get(reply, "result");
    char closes[UNTIL_BOTH_BYTES];
    if (end.kind == UNTIL_DURATION) {
        format_time(convert_u64(result, "closes_at"), closes);
    } else {
        until_both_text(convert_u64(result, "closes_at"), closes);
    }
    (void)session_done(cli, reply, "opened %s: %s on the roll (weight %s), closes %s",
                       args_word(&cli->args, 0), convert_text(result, "roll"),
                       convert_text(result, "weight"), closes);
    poll_questions_explain(cli, args_word(&cli->args, 0));
    return 0;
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
