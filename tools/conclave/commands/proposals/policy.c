/* conclave policy: creates and shows policies. */
#include <stdio.h>

#include "client/words/formula.h"
#include "client/words/rule.h"
#include "shared/session/listing.h"
#include "shell/files/map_file.h"
#include "shared/session/session.h"
#include "shell/frame/warnings.h"
#include "common/json/convert.h"
#include "commands/people/member_search.h"
#include "commands/proposals/version_list.h"

/* Fields of a policy that stay text, even if the value looks like a number. */
static const char *const text_keys[] = {"title",  "for",      "method", "base",   "class",
                                        "domain", "sections", "mode",   "revote", "unranked",
                                        "tie",    "by",       NULL};

/* Warns if no active member has the policy's veto class, or is an expert in the policy's domain.
 * The policy is valid, but the veto or review has no effect until a member has the label. */
static void warn_of_nobody(struct cli *cli, const char *id, struct answer policy,
                           struct answer reply)
{
    struct member_search searches[2];
    size_t count = 0;
    json_t *warnings = NULL;
    if (!answer_is(policy, "veto.class", "")) {
        searches[count++] = (struct member_search){.label = answer_text(policy, "veto.class")};
    }
    if (!answer_is(policy, "experts.domain", "")) {
        searches[count++] = (struct member_search){
            .is_role = true, .label = answer_format(policy, "expert:{experts.domain}")};
    }
    if (member_search(cli, searches, count) != 0) {
        return; /* the policy is stored already, so the command has succeeded */
    }
    for (const struct member_search *search = searches; search < searches + count; search++) {
        const char *near = search->near == NULL
                               ? ""
                               : scope_format(&cli->scope, " (somebody is in %s)", search->near);
        if (!search->found) {
            warnings_add(&warnings,
                         "policy %s: no active member is in the group %s%s: add one with "
                         "`conclave group add %s MEMBER`",
                         id, search->label, near, search->label);
        }
    }
    warnings_give(cli, warnings, reply.json);
}

static int run_put(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    struct map_file file;
    int status = map_file_open(cli, &file, args_word(&cli->args, 1), text_keys);
    if (status != 0) {
        map_file_close(cli, &file);
        return status;
    }
    /* Accept the output of `policy show --json`, which has the policy in the field `policy`. */
    json_t *inner = json_object_get(file.value, "policy");
    json_t *policy = json_is_object(inner) ? inner : file.value;
    convert_restore_integers(policy, text_keys);
    map_file_flag(policy, "none");
    struct answer reply =
        cli_submit(cli, "policy.put", PARAMS(param_text("id", id), param_json("policy", policy)));
    if (reply.json != NULL) {
        warn_of_nobody(cli, id, answer_borrow(&cli->scope, policy), reply);
    }
    map_file_close(cli, &file);
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "policy %s is now version %s", id,
                                 answer_text(reply, "result.version")));
}

static int run_list(struct cli *cli)
{
    static const struct version_list list = {.method = "policy.list",
                                             .items = "policies",
                                             .item = "policy",
                                             .column = "RULE",
                                             .describe = words_formula};
    return version_list_run(cli, &list);
}

static int run_show(struct cli *cli)
{
    struct answer version = version_ask(cli, "policy.get");
    if (cli_printed(cli, "policy", version)) {
        return cli->status;
    }
    const struct output *output = &cli->output;
    output_field(output, "policy", answer_text(version, "id"));
    output_field(output, "version", answer_text(version, "version"));
    output_field(output, "title", answer_text(version, "policy.title"));
    output_field(output, "for", answer_text(version, "policy.for"));
    output_field(output, "changed", version_origin(version));
    struct answer policy = answer_at(version, "policy");
    struct answer topics = words_policy_topics(policy);
    const char *topic;
    json_t *text;
    output_field(output, "method", answer_text(policy, "method"));
    json_object_foreach(topics.json, topic, text)
    {
        output_field(output, topic, json_string_value(text));
    }
    return 0;
}

static const struct args_option show_options[] = {
    {.name = "version-number",
     .argument = "N",
     .help = "The version to show (default: the newest)"},
    ARGS_END};

static const struct args_option list_options[] = {LISTING_PAGE_OPTIONS, ARGS_END};

static const struct command policy_commands[] = {
    {.verb = "put",
     .summary = "Create a policy, or its next version (chair, without a constitution)",
     .usage = "ID FILE",
     .details =
         "FILE (- for standard input) has the fields of a policy (docs/reference/PROTOCOL.md) in "
         "YAML or JSON, or the output of `conclave policy show --json`. Existing "
         "polls keep the version that was valid when they opened.",
     .manual = "Warns if the group with the veto, or that of the experts, has no member.",
     .examples = "conclave policy put hive-60 policy.json\n"
                 "echo '{\"method\":\"score\",\"min\":1,\"max\":10,\"pass\":[60,100,\">=\"]}' | "
                 "conclave policy put hive-60 -\n",
     .words_min = 2,
     .words_max = 2,
     .run = run_put},
    {.verb = "list",
     .summary = "List all policies with their newest version",
     .examples = "conclave policy list\n",
     .options = list_options,
     .run = run_list},
    {.verb = "show",
     .summary = "Show a policy",
     .usage = "ID [--version-number N]",
     .examples = "conclave policy show simple-majority\n"
                 "conclave policy show hive-60 --version-number 1 --json\n",
     .options = show_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_show},
};

const struct command_group cli_group_policy = {"policy",
                                               "Create and show policies: the rules for decisions",
                                               policy_commands, COUNT_OF(policy_commands)};
