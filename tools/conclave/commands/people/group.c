/* conclave group: shows groups, and adds and removes their holders. */
#include "client/answer/pager.h"
#include "client/constitution/removal.h"
#include "client/report/compose.h"
#include "client/words/election.h"
#include "client/words/group.h"
#include "shared/session/listing.h"
#include "shared/session/member_id.h"
#include "commands/people/member_words.h"
#include "shell/frame/warnings.h"

static const char *size_cell(struct answer group, void *context)
{
    (void)context;
    return words_group(group);
}

static int run_list(struct cli *cli)
{
    static const struct listing_column columns[] = {
        {"GROUP", OUTPUT_LEFT, "{id}"},
        {"TITLE", OUTPUT_SHRINK | OUTPUT_RARE, "{title}"},
        {"HOLDERS", OUTPUT_WRAP, .text = size_cell},
        {"POWERS", OUTPUT_WRAP | OUTPUT_RARE, "{powers:list}"},
        {NULL},
    };
    static const struct listing listing = {.method = "group.list",
                                           .cursor = "id",
                                           .schema = "groups",
                                           .nothing = "no groups",
                                           .columns = columns};
    return listing_show(cli, &listing, NULL);
}

static const char *status_cell(struct answer holder, void *context)
{
    (void)context;
    if (answer_has(holder, "inactive_since")) {
        return answer_format(holder, "inactive since {inactive_since:time}");
    }
    if (!answer_has(holder, "active")) {
        return "suspended";
    }
    return answer_u64(holder, "missed") > 0 ? answer_format(holder, "missed votes: {missed}") : "";
}

static int list_holders(struct cli *cli)
{
    static const struct listing_column columns[] = {
        {"MEMBER", OUTPUT_LEFT, "{id}"},
        {"NAME", OUTPUT_SHRINK, "{name}"},
        {"WEIGHT", OUTPUT_RIGHT, "{weight}"},
        {"AFFILIATION", OUTPUT_SHRINK | OUTPUT_RARE, "{affiliation}"},
        {"STATUS", OUTPUT_RARE, .text = status_cell},
        {"TERM ENDS", OUTPUT_RARE, "{until:time}"},
        {"SUCCESSOR", OUTPUT_RARE, "{successor}"},
        {NULL},
    };
    static const struct listing listing = {.method = "group.holders",
                                           .cursor = "id",
                                           .schema = "holders",
                                           .nothing = "no holders",
                                           .columns = columns};
    return listing_show(cli, &listing, PARAMS(param_text("group", args_word(&cli->args, 0))));
}

/* Adds all holders to the JSON of a group. Returns false if a query failed. */
static bool add_holders(struct cli *cli, struct answer group)
{
    struct answer members = compose_array(&cli->scope);
    struct pager holders = pager_open(cli_source(cli), "id", "group.holders",
                                      PARAMS(param_text("group", answer_text(group, "id"))));
    pager_foreach (holder, &holders) {
        compose_add_value(members, holder);
    }
    compose_set(group, PARAMS(compose_value("members", members)));
    return holders.code == CONCLAVE_OK;
}

static int run_show(struct cli *cli)
{
    const struct output *output = &cli->output;
    struct answer group =
        cli_ask(cli, "group.get", PARAMS(param_text("group", args_word(&cli->args, 0))));
    if (group.json != NULL && output->json && !add_holders(cli, group)) {
        return cli->status;
    }
    if (cli_printed(cli, "group", group)) {
        return cli->status;
    }
    output_field(output, "group", answer_text(group, "id"));
    output_field(output, "title", answer_text(group, "title"));
    output_field(output, "holders", words_group(group));
    output_field(output, "election", words_next_election(group));
    answer_foreach (power, group, "powers") {
        output_field(output, power_index == 0 ? "each can" : "",
                     words_named_power(power.scope, answer_text(power, "")));
    }
    output_print(output, OUTPUT_PLAIN, "\n");
    return list_holders(cli);
}

/* Changes the classes or roles of each member, which is the way without a constitution. Returns the
 * last reply, and stops at the first failure. */
static struct answer change_labels(struct cli *cli, const char *verb, struct answer members)
{
    const char *group = scope_safe(&cli->scope, args_word(&cli->args, 0));
    struct answer labels = words_list(&cli->scope);
    struct answer reply = answer_borrow(&cli->scope, NULL);
    words_add(labels, group);
    cli->status = answer_count(members, "") == 0 || args_given(&cli->args, "reason")
                      ? cli_usage(cli, "--all and --reason need a constitution")
                      : 0;
    answer_foreach (id, members, "") {
        struct param of_member = param_text("id", answer_text(id, ""));
        struct answer member = cli->status == 0 ? cli_ask(cli, "member.get", PARAMS(of_member))
                                                : answer_borrow(&cli->scope, NULL);
        if (member.json == NULL) {
            return member;
        }
        const char *field = scope_format(&cli->scope, "%s_%s", verb,
                                         member_words_is_role(member, group) ? "roles" : "classes");
        reply = cli_submit(cli, "member.update", PARAMS(of_member, param_json(field, labels.json)));
    }
    return reply;
}

/* Adds or removes members, as `verb` says. Without `members`, all holders leave. */
static struct answer change(struct cli *cli, const char *verb, struct answer members)
{
    bool is_all = answer_count(members, "") == 0;
    struct answer cluster = cli_ask(cli, "cluster.get", .is_fresh = true);
    if (!answer_has(cluster, "constitution")) {
        return cluster.json == NULL ? cluster : change_labels(cli, verb, members);
    }
    const char *kind = scope_format(&cli->scope, "group.%s", verb);
    const char *group = args_word(&cli->args, 0);
    struct answer warnings =
        removal_warnings_of(cli_source(cli), kind,
                            json_pack("{s:s, s:b, s:O}", "group", scope_safe(&cli->scope, group),
                                      "all", is_all, "members", members.json));
    struct answer reply =
        cli_submit(cli, kind,
                   PARAMS(param_text("group", group),
                          is_all ? param_flag("all", true) : param_json("members", members.json),
                          param_text("reason", args_text(&cli->args, "reason"))));
    if (reply.json != NULL && answer_count(warnings, "") > 0) {
        warnings_now(cli, "%s", words_list_join(warnings, " "));
    }
    return reply;
}

/* Returns the members that follow the group on the command line. Sets cli->status. */
static struct answer read_members(struct cli *cli)
{
    struct answer members = words_list(&cli->scope);
    cli->status = 0;
    for (size_t i = 1; cli->status == 0 && i < cli->args.word_count; i++) {
        const char *id = scope_safe(&cli->scope, args_word(&cli->args, i));
        cli->status = id[0] == '\0' ? cli_usage(cli, "the id of a member is empty")
                                    : member_id_resolve_to_sign(cli, &id);
        words_add(members, id);
    }
    return members;
}

static const char *group_name(struct cli *cli)
{
    return scope_safe(&cli->scope, args_word(&cli->args, 0));
}

static int run_add(struct cli *cli)
{
    struct answer members = read_members(cli);
    return cli->status != 0 ? cli->status
                            : cli_done(cli, change(cli, "add", members),
                                       scope_format(&cli->scope, "added %s to the group %s",
                                                    words_and(members), group_name(cli)));
}

static int run_remove(struct cli *cli)
{
    bool is_all = args_given(&cli->args, "all");
    if (is_all == (cli->args.word_count > 1)) {
        return cli_usage(cli, "either name the members who leave, or give --all");
    }
    struct answer members = read_members(cli);
    return cli->status != 0 ? cli->status
                            : cli_done(cli, change(cli, "remove", members),
                                       scope_format(&cli->scope, "removed %s from the group %s",
                                                    is_all ? "all holders" : words_and(members),
                                                    group_name(cli)));
}

static int run_resign(struct cli *cli)
{
    TRY(session_load_key(cli));
    struct answer members = words_list(&cli->scope);
    words_add(members, cli->author);
    return cli_done(cli, change(cli, "remove", members),
                    scope_format(&cli->scope, "you left the group %s", group_name(cli)));
}

#define REASON_OPTION                                                                          \
    {                                                                                          \
        .name = "reason", .argument = "TEXT", .help = "The reason, which all members can read" \
    }

static const struct args_option list_options[] = {LISTING_PAGE_OPTIONS, ARGS_END};
static const struct args_option reason_options[] = {REASON_OPTION, ARGS_END};
static const struct args_option remove_options[] = {
    {.name = "all", .help = "Remove all holders"}, REASON_OPTION, ARGS_END};

static const struct command group_commands[] = {
    {.verb = "add",
     .summary = "Add members to a group (chair, or power group:GROUP)",
     .usage = "GROUP MEMBER... [--reason TEXT]",
     .details = "A vacant seat is filled only for the rest of its term. Without the power, ask for "
                "a vote: `conclave proposal submit ... --add GROUP=MEMBER`.",
     .examples = "conclave group add architects cy dee --reason 'They wrote the design'\n",
     .options = reason_options,
     .words_min = 2,
     .words_max = 1 + LIMIT_NAMED_MEMBERS,
     .run = run_add},
    {.verb = "remove",
     .summary = "Remove members from a group (chair, or power group:GROUP)",
     .usage = "GROUP (MEMBER... | --all) [--reason TEXT]",
     .details = "Without the power, ask for a vote: `conclave proposal submit ... --remove "
                "GROUP=MEMBER`.",
     .examples = "conclave group remove architects cy\n",
     .options = remove_options,
     .words_min = 1,
     .words_max = 1 + LIMIT_NAMED_MEMBERS,
     .run = run_remove},
    {.verb = "resign",
     .summary = "Leave a group",
     .usage = "GROUP [--reason TEXT]",
     .details = "Under a constitution, holders can always resign. You return only as any other "
                "member would.",
     .examples = "conclave group resign leader --reason 'Too little time'\n",
     .options = reason_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_resign},
    {.verb = "list",
     .summary = "List the groups, with their seats and powers",
     .details = "Without a constitution, the groups are the classes and roles that members have.",
     .examples = "conclave group list\n",
     .options = list_options,
     .run = run_list},
    {.verb = "show",
     .summary = "Show a group, its powers and its holders",
     .usage = "GROUP",
     .details = "With --json, `holders` is their number, and `members` lists them.",
     .examples = "conclave group show leader\n",
     .words_min = 1,
     .words_max = 1,
     .run = run_show},
    {.verb = "holders",
     .summary = "List the holders of a group, and the ends of their terms",
     .usage = "GROUP",
     .examples = "conclave group holders council --json\n",
     .options = list_options,
     .words_min = 1,
     .words_max = 1,
     .run = list_holders},
};

const struct command_group cli_group_group = {"group", "Show groups, and change their holders",
                                              group_commands, COUNT_OF(group_commands)};
