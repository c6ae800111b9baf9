/* conclave delegate: lets another member's ballot count for the user, and shows delegations. */
#include <string.h>
#include <strings.h>

#include "common/base/clock.h"
#include "shared/session/listing.h"
#include "shared/session/member_id.h"
#include "shared/session/own_clock.h"
#include "shared/session/session.h"
#include "shell/arguments/until.h"
#include "shell/frame/warnings.h"

/* Describes the polls in which a delegation holds. `poll` and `category` are NULL or "" if the
 * delegation is not limited to one. */
static const char *describe_polls(struct scope *scope, const char *poll, const char *category)
{
    if (poll != NULL && poll[0] != '\0') {
        return scope_format(scope, "the poll %s", poll);
    }
    if (category != NULL && category[0] != '\0') {
        return scope_format(scope, "the category %s", category);
    }
    return "all polls";
}

/* --- Showing --- */

static const char *polls_of(struct answer delegation, void *context)
{
    (void)context;
    return describe_polls(delegation.scope, answer_text(delegation, "poll"),
                          answer_text(delegation, "category"));
}

static const char *end_of(struct answer delegation, void *context)
{
    (void)context;
    return answer_u64(delegation, "until") > 0 ? answer_format(delegation, "{until:time}") : "";
}

/* The user's own delegations and the received ones are printed in one table, so both sets of
 * columns have the same headers. */
static const struct listing_column own_columns[] = {
    {"WHO", OUTPUT_LEFT, .template = "you"},
    {"DELEGATE", OUTPUT_LEFT, .template = "{to|nobody}"},
    {"IN", OUTPUT_LEFT, .text = polls_of},
    {"UNTIL", OUTPUT_LEFT, .text = end_of},
    {0},
};

static const struct listing_column received_columns[] = {
    {"WHO", OUTPUT_LEFT, .template = "{member}"},
    {"DELEGATE", OUTPUT_LEFT, .template = "you"},
    {"IN", OUTPUT_LEFT, .text = polls_of},
    {"UNTIL", OUTPUT_LEFT, .text = end_of},
    {0},
};

/* Lists the user's own delegations, or those to the user. Returns 0 or the exit status. */
static int list(struct cli *cli, bool is_own, struct json_stream *stream,
                struct output_table *table)
{
    struct pager pager = pager_open(cli_source(cli), "place", "delegation.list",
                                    PARAMS(param_text(is_own ? "member" : "to", cli->author)));
    while (pager_next(&pager)) {
        if (cli->output.json) {
            json_stream_field(stream, "member",
                              stream->begun ? NULL
                                            : scope_json(&cli->scope, json_string(cli->author)));
            json_stream_items(stream, is_own ? "delegations" : "to_you",
                              answer_at(pager.page, "items").json);
            continue;
        }
        answer_foreach (delegation, pager.page, "items") {
            listing_add_row(table, is_own ? own_columns : received_columns, delegation, NULL);
        }
        if (!pager.is_last) {
            output_table_flush(table, &cli->output);
        }
    }
    return pager.code == CONCLAVE_OK ? 0 : cli->status;
}

static int show(struct cli *cli)
{
    struct json_stream stream;
    struct output_table table;
    json_stream_open(&stream, &cli->output, "delegations");
    listing_table_init(&table, own_columns);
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

/* Parses --until, the last moment at which the delegation holds. Returns 0 or the exit status. */
static int parse_until(struct cli *cli, const char *text, uint64_t *until_ms)
{
    struct until until;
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
    *until_ms = until.ms;
    return status;
}

/* Refuses a delegate whose vote cannot count for the user in this poll. Returns 0 or the exit
 * status. */
static int check_poll(struct cli *cli, const char *id, const char *to)
{
    struct answer poll =
        cli_ask(cli, "poll.get", PARAMS(param_text("id", id)), .is_quiet = true, .is_fresh = true);
    struct answer roll = cli_ask(cli, "poll.roll",
                                 PARAMS(param_text("id", id), param_text("member", to)),
                                 .is_quiet = true, .is_fresh = true);
    if (poll.json != NULL && !answer_has(poll, "delegation")) {
        return cli_error(cli, CONCLAVE_BAD_VALUE, "",
                         "the poll %s does not count delegated votes, so vote yourself", id);
    }
    if (roll.json != NULL && !answer_has(roll, "items.0.elector")) {
        return cli_error(cli, CONCLAVE_NOT_ON_ROLL, "",
                         "%s has no vote in the poll %s: choose another delegate, or vote yourself",
                         to, id);
    }
    return 0;
}

/* Refuses a delegate under a constitution whose votes count no delegations, unless an open poll
 * does. Without a constitution, any new poll may count them. Returns 0 or the exit status. */
static int check_constitution(struct cli *cli)
{
    if (!answer_has(cli_ask(cli, "cluster.get", .is_quiet = true), "constitution")) {
        return 0;
    }
    struct pager tracks = pager_open(cli_source(cli), "id", "track.list");
    pager_foreach (track, &tracks) {
        answer_foreach (step, track, "track.steps") {
            if (answer_at(step, "delegation").json != NULL) {
                return 0;
            }
        }
    }
    if (tracks.code != CONCLAVE_OK) {
        return cli->status;
    }
    struct pager polls =
        pager_open(cli_source(cli), "id", "poll.list", PARAMS(param_text("state", "open")));
    pager_foreach (poll, &polls) {
        if (answer_has(poll, "delegation")) {
            return 0;
        }
    }
    return polls.code != CONCLAVE_OK
               ? cli->status
               : cli_error(cli, CONCLAVE_BAD_VALUE, "",
                           "no vote under the constitution counts delegations, so vote yourself");
}

/* Returns false if two delegations name different polls (or categories), because they never apply
 * to the same poll then. NULL and "" mean that a delegation names none. */
static bool overlaps(const char *id, const char *other, int compare(const char *, const char *))
{
    return id == NULL || id[0] == '\0' || other[0] == '\0' || compare(id, other) == 0;
}

/* Warns if the delegate delegates to the user in the same polls. */
static void check_cycle(struct cli *cli, const char *to, json_t **warnings)
{
    struct answer theirs = cli_ask(cli, "delegation.list", PARAMS(param_text("member", to)),
                                   .is_quiet = true, .is_fresh = true);
    answer_foreach (delegation, theirs, "items") {
        if (answer_is(delegation, "to", cli->author) &&
            overlaps(args_text(&cli->args, "poll"), answer_text(delegation, "poll"), strcmp) &&
            overlaps(args_text(&cli->args, "category"), answer_text(delegation, "category"),
                     strcasecmp)) {
            warnings_add(warnings,
                         "you are also the delegate of %s in %s: if neither of you votes, nobody "
                         "votes for you",
                         to, polls_of(delegation, NULL));
            return;
        }
    }
}

/* Sets the delegate `to`, or nobody if it is NULL. */
static int set(struct cli *cli, const char *to, const char *poll, const char *category)
{
    struct scope *scope = &cli->scope;
    const char *until = args_text(&cli->args, "until");
    uint64_t until_ms = 0;
    if (until != NULL) {
        TRY(parse_until(cli, until, &until_ms));
    }
    TRY(member_id_resolve_to_sign(cli, &to));
    if (to != NULL) {
        TRY(poll != NULL ? check_poll(cli, poll, to) : check_constitution(cli));
    }
    struct answer reply =
        cli_submit(cli, "delegation.set",
                   PARAMS(param_text("poll", poll), param_text("category", category),
                          param_if(until != NULL, param_number("until", until_ms)),
                          to == NULL ? param_json("to", json_null()) : param_text("to", to)));
    if (reply.json == NULL) {
        return cli->status;
    }
    const char *extent = describe_polls(scope, poll, category);
    if (until != NULL) {
        extent = scope_format(scope, "%s until %s", extent, until_both_time(scope, until_ms));
    }
    if (to == NULL) {
        return cli_done(cli, reply, scope_format(scope, "nobody votes for you in %s", extent));
    }
    json_t *warnings = NULL;
    check_cycle(cli, to, &warnings);
    warnings_give(cli, warnings, reply.json);
    const char *proviso = poll == NULL ? ". This works only in polls that allow delegation" : "";
    return cli_done(cli, reply,
                    scope_format(scope, "%s votes for you in %s, unless you vote yourself%s", to,
                                 extent, proviso));
}

static int run(struct cli *cli)
{
    const char *to = args_word(&cli->args, 0);
    const char *poll = args_text(&cli->args, "poll");
    const char *category = args_text(&cli->args, "category");
    bool nobody = args_given(&cli->args, "nobody");
    bool ends = args_given(&cli->args, "end");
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
    if (!ends) {
        return set(cli, to, poll, category);
    }
    struct answer reply = cli_submit(
        cli, "delegation.end", PARAMS(param_text("poll", poll), param_text("category", category)));
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "ended your delegation in %s",
                                 describe_polls(&cli->scope, poll, category)));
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
    COUNT_OF(commands)};
