/* conclave delegate: lets another member's ballot count for the user, and shows delegations. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "common/base/clock.h"
#include "frame/commands.h"
#include "client/answer/format.h"
#include "frame/listing.h"
#include "frame/member_id.h"
#include "frame/own_clock.h"
#include "frame/session.h"
#include "arguments/until.h"
#include "frame/warnings.h"
#include "common/json/convert.h"

#define SCOPE_BYTES (LIMIT_ID_BYTES + sizeof "the category ")
#define UNTIL_BYTES (UNTIL_BOTH_BYTES + sizeof " until ")

/* Writes the scope that --poll and --category name. */
static void write_scope(const char *poll, const char *category, char text[SCOPE_BYTES])
{
    if (poll != NULL && poll[0] != '\0') {
        (void)snprintf(text, SCOPE_BYTES, "the poll %s", poll);
    } else if (category != NULL && category[0] != '\0') {
        (void)snprintf(text, SCOPE_BYTES, "the category %s", category);
    } else {
        (void)snprintf(text, SCOPE_BYTES, "all polls");
    }
}

/* --- Showing --- */

static const struct listing_column columns[] = {
    {"WHO", OUTPUT_LEFT},
    {"DELEGATE", OUTPUT_LEFT},
    {"IN", OUTPUT_LEFT},
    {"UNTIL", OUTPUT_LEFT},
    {NULL, 0},
};

/* `yours` is true for the user's own delegations. */
static void add_row(struct output_table *table, const json_t *item, bool yours)
{
    char scope[SCOPE_BYTES];
    char until[FORMAT_TIME_BYTES] = "";
    const char *to = convert_text(item, "to");
    write_scope(convert_text(item, "poll"), convert_text(item, "category"), scope);
    if (convert_u64(item, "until") > 0) {
        format_time(convert_u64(item, "until"), until);
    }
    output_table_cell(table, yours ? "you" : convert_text(item, "member"));
    output_table_cell(table, !yours ? "you" : to[0] == '\0' ? "nobody" : to);
    output_table_cell(table, scope);
    output_table_cell(table, until);
}

/* Lists the user's own delegations, or those to the user. Returns 0 or the exit status. */
static int list(struct cli *cli, bool yours, struct json_stream *stream, struct output_table *table)
{
    struct pages pages;
    pages_open(&pages, cli, "delegation.list", "place", NULL);
    body_text(&pages.params, yours ? "member" : "to", cli->author);
    while (pages_next(&pages)) {
        if (cli->output.json) {
            json_t *member = stream->begun ? NULL : json_string(cli->author);
            json_stream_field(stream, "member", member);
            json_decref(member);
            json_stream_items(stream, yours ? "delegations" : "to_you", pages.items);
            continue;
        }
        for (size_t i = 0; i < json_array_size(pages.items); i++) {
            add_row(table, json_array_get(pages.items, i), yours);
        }
        if (!pages.is_last) {
            output_table_flush(table, &cli->output);
        }
    }
    return pages_close(&pages);
}

static int show(struct cli *cli)
{
    struct json_stream stream;
    struct output_table table;
    json_stream_open(&stream, &cli->output, "delegations");
    listing_table_init(&table, columns);
    int status = session_load_key(cli);
    status = status == 0 ? list(cli, true, &stream, &table) : status;
    status = status == 0 ? list(cli, false, &stream, &table) : status;
    if (cli->output.json || status != 0) {
        output_table_drop(&table);
        return json_stream_close(&stream, status);
    }
    output_table_finish(&table, &cli->output, "you have no delegate, and nobody delegates to you");
    return 0;
}

/* --- Changing --- */

/* Writes the last moment in force, if --until was given, and sets `end` to " until TIME" or "".
 * Returns 0 or the exit status. */
static int write_until(struct cli *cli, struct body *body, char end[UNTIL_BYTES])
{
    const char *text = args_text(&cli->args, "until");
    struct until until;
    end[0] = '\0';
    if (text == NULL) {
        return 0;
    }
    if (!until_parse(text, clock_wall_ms(&clock_system), &until)) {
        return cli_usage(
            cli,
            "--until %s: not a day such as 2026-08-01 or friday, a time such as " UNTIL_EXAMPLES
            ", or a duration such as '2 weeks'",
            text);
    }
    int status = own_clock_check_zone(cli, &until);
    if (status == 0 && until.kind == UNTIL_DURATION) {
        status = session_connect(cli);
        until.ms += status == 0 ? own_clock_cluster_ms(cli) : 0;
    }
    char time[UNTIL_BOTH_BYTES];
    until_both_text(until.ms, time);
    (void)snprintf(end, UNTIL_BYTES, " until %s", time);
    body_u64(body, "until", until.ms);
    return status;
}

/* Warns if the delegate's vote cannot count for the user in this poll, and returns whether it can.
 */
static bool check_poll(struct cli *cli, const char *id, const char *to, json_t **warnings)
{
    struct body params;
    enum conclave_code code;
    body_init(&params);
    body_text(&params, "id", id);
    json_t *poll = session_try(cli, "poll.get", &params, &code);
    body_init(&params);
    body_text(&params, "id", id);
    body_text(&params, "member", to);
    json_t *roll = session_try(cli, "poll.roll", &params, &code);
    bool counts = poll == NULL || !convert_is_null(poll, "delegation");
    bool votes = roll == NULL ||
                 convert_bool(json_array_get(json_object_get(roll, "items"), 0), "elector");
    if (!counts) {
        warnings_add(warnings, "the poll %s does not count delegated votes, so vote yourself", id);
    } else if (!votes) {
        warnings_add(warnings,
                     "%s has no vote in the poll %s: choose another delegate, or vote yourself", to,
                     id);
    }
    json_decref(poll);
    json_decref(roll);
    return counts && votes;
}

/* Returns false if two delegations name different polls (or categories), because they never apply
 * to the same poll then. NULL and "" mean that a delegation names none. */
static bool overlaps(const char *id, const char *other, int compare(const char *, const char *))
{
    return id == NULL || id[0] == '\0' || other[0] == '\0' || compare(id, other) == 0;
}

/* Warns if the delegate delegates to the user in the same polls. */
static void check_circle(struct cli *cli, const char *to, json_t **warnings)
{
    struct body params;
    enum conclave_code code;
    body_init(&params);
    body_text(&params, "member", to);
    json_t *theirs = session_try(cli, "delegation.list", &params, &code);
    size_t i;
    const json_t *item;
    json_array_foreach(json_object_get(theirs, "items"), i, item)
    {
        const char *poll = convert_text(item, "poll");
        const char *category = convert_text(item, "category");
        if (strcmp(convert_text(item, "to"), cli->author) == 0 &&
            overlaps(args_text(&cli->args, "poll"), poll, strcmp) &&
            overlaps(args_text(&cli->args, "category"), category, strcasecmp)) {
            char scope[SCOPE_BYTES];
            write_scope(poll, category, scope);
            warnings_add(warnings,
                         "you are also the delegate of %s in %s: if neither of you votes, nobody "
                         "votes for you",
                         to, scope);
            break;
        }
    }
    json_decref(theirs);
}

static int set(struct cli *cli, struct body *body, const char *to, const char *scope)
{
    const char *poll = args_text(&cli->args, "poll");
    char end[UNTIL_BYTES];
    bool counts = true;
    json_t *warnings = NULL;
    json_t *reply;
    int status = write_until(cli, body, end);
    if (status == 0) {
        status = member_id_resolve_to_sign(cli, &to);
    }
    if (status != 0) {
        body_close(body);
        return status;
    }
    if (to != NULL) {
        body_text(body, "to", to);
    } else {
        body_json(body, "to", json_null());
    }
    status = session_submit(cli, "delegation.set", body, &reply);
    if (status != 0) {
        return status;
    }
    if (to != NULL) {
        check_circle(cli, to, &warnings);
        counts = poll == NULL || check_poll(cli, poll, to, &warnings);
    }
    warnings_give(cli, warnings, reply);
    if (to == NULL) {
        return session_done(cli, reply, "nobody votes for you in %s%s", scope, end);
    }
    return counts ? session_done(cli, reply, "%s votes for you in %s%s, unless you vote yourself",
                                 to, scope, end)
                  : session_done(cli, reply, "%s is now your delegate in %s%s", to, scope, end);
}

static int run(struct cli *cli)
{
    const char *to = args_word(&cli->args, 0);
    const char *poll = args_text(&cli->args, "poll");
    const char *category = args_text(&cli->args, "category");
    bool nobody = args_given(&cli->args, "nobody");
    bool ends = args_given(&cli->args, "end");
    char scope[SCOPE_BYTES];
    struct body body;
    if ((to != NULL) + nobody + ends > 1) {
        return cli_usage(cli, "name a delegate, or use --nobody or --end, but only one of these");
    }
    if (poll != NULL && category != NULL) {
        return cli_usage(cli, "use either --poll or --category: a delegation is for one of them");
    }
    if (to == NULL && !nobody && !ends) {
        return poll == NULL && category == NULL && !args_given(&cli->args, "until")
                   ? show(cli)
                   : cli_usage(cli, "name the delegate, such as `conclave delegate bob`, or use "
                                    "--nobody or --end");
    }
    if (ends && args_given(&cli->args, "until")) {
        return cli_usage(cli, "--end ends the delegation now, so it takes no --until");
    }
    write_scope(poll, category, scope);
    body_init(&body);
    body_text(&body, "poll", poll);
    body_text(&body, "category", category);
    if (!ends) {
        return set(cli, &body, to, scope);
    }
    json_t *reply;
    int status = session_submit(cli, "delegation.end", &body, &reply);
    return status != 0 ? status : session_done(cli, reply, "ended your delegation in %s", scope);
}

static const struct args_option options[] = {
    {.name = "poll", .argument = "ID", .help = "Only in this poll"},
    {.name = "category", .argument = "NAME", .help = "Only in polls of this category"},
    {.name = "until",
     .argument = "TIME",
     .help = "When the delegation expires: 2026-08-01, friday, 'friday 17:00' or '2 weeks'"},
    {.name = "nobody",
     .help = "Have no delegate in this poll or category, although you have one in others"},
    {.name = "end", .help = "End a delegation, so that one for more polls can hold again"},
    ARGS_END};

static const struct command commands[] = {
    {.summary = "Let another member vote for you when you do not vote",
     .usage = "[MEMBER | --nobody | --end] [--poll ID | --category NAME] [--until TIME]",
     .details =
         "The delegate's ballot then counts for you too, in polls that allow delegations. Your own "
         "ballot always takes precedence. A delegation for one poll comes before one for a "
         "category, and that before one for all polls. All members can see delegations.\n\n"
         "Without arguments, the command shows your delegates, and who delegates to you.",
     .examples = "conclave delegate bob\n"
                 "conclave delegate bob --category technical --until '2 weeks'\n"
                 "conclave delegate --nobody --poll lunch\n"
                 "conclave delegate --end --category technical\n"
                 "conclave delegate\n",
     .options = options,
     .words_max = 1,
     .run = run},
};

const struct command_group cli_group_delegate = {
    "delegate", "Let another member vote for you when you do not vote", commands,
    COMMANDS_COUNT(commands)};
