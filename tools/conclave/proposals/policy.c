/* conclave policy: creates and shows policies. */
#include <stdio.h>
#include <string.h>

#include "frame/commands.h"
#include "client/answer/format.h"
#include "frame/listing.h"
#include "files/map_file.h"
#include "frame/session.h"
#include "frame/warnings.h"
#include "common/json/convert.h"
#include "people/member_search.h"
#include "proposals/rule.h"
#include "proposals/version_list.h"

/* Fields of a policy that stay text, even if the value looks like a number. */
static const char *const text_keys[] = {"title",  "for",      "method", "base",   "class",
                                        "domain", "sections", "mode",   "revote", "unranked",
                                        "tie",    "by",       NULL};

/* Warns if no active member has the policy's veto class, or is an expert in the policy's domain.
 * The policy is valid, but the veto or review has no effect until a member has the label. */
static int warn_of_nobody(struct cli *cli, const char *id, const json_t *policy, json_t **warnings)
{
    struct member_search searches[2];
    size_t count = 0;
    const char *class = convert_text(json_object_get(policy, "veto"), "class");
    const char *domain = convert_text(json_object_get(policy, "experts"), "domain");
    if (class[0] != '\0') {
        searches[count] = (struct member_search){.role = false};
        (void)snprintf(searches[count++].label, sizeof searches->label, "%s", class);
    }
    if (domain[0] != '\0') {
        searches[count] = (struct member_search){.role = true};
        (void)snprintf(searches[count++].label, sizeof searches->label, "expert:%.*s",
                       (int)(LIMIT_LABEL_BYTES - sizeof "expert:" + 1), domain);
    }
    int status = member_search(cli, searches, count);
    for (size_t i = 0; i < count && status == 0; i++) {
        const struct member_search *search = &searches[i];
        if (!search->found) {
            const char *what = search->role ? "role" : "class";
            warnings_add(warnings,
                         "policy %s: no active member has the %s %s%s%s%s: assign it with "
                         "`conclave member update ID --add-%s %s`",
                         id, what, search->label, search->near[0] == '\0' ? "" : " (somebody has ",
                         search->near, search->near[0] == '\0' ? "" : ")", what, search->label);
        }
    }
    return status;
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
    /* Accept the output of `policy show --json`, which has the policy in a member. */
    json_t *inner = json_object_get(file.value, "policy");
    json_t *policy = json_is_object(inner) ? inner : file.value;
    convert_restore_integers(policy, text_keys);
    map_file_flag(policy, "none");
    struct body body;
    body_init(&body);
    body_text(&body, "id", id);
    body_json(&body, "policy", policy);
    json_t *reply;
    json_t *warnings = NULL;
    status = session_submit(cli, "policy.put", &body, &reply);
    if (status == 0) {
        /* The policy is stored already, so a failure to search the members is ignored. */
        (void)warn_of_nobody(cli, id, policy, &warnings);
        warnings_give(cli, warnings, reply);
    }
    map_file_close(cli, &file);
    if (status != 0) {
        return status;
    }
    return session_done(cli, reply, "policy %s is now version %s", id,
                        convert_text(json_object_get(reply, "result"), "version"));
}

static int run_list(struct cli *cli)
{
    static const struct version_list list = {.method = "policy.list",
                                             .items = "policies",
                                             .item = "policy",
                                             .column = "RULE",
                                             .describe = rule_summary};
    return version_list_run(cli, &list);
}

static int run_show(struct cli *cli)
{
    struct body params;
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    uint64_t version;
    int status = session_number(cli, "version-number", 1, UINT32_MAX, 0, &version);
    if (status != 0) {
        body_close(&params);
        return status;
    }
    if (version > 0) {
        body_u64(&params, "version", version);
    }
    json_t *answer = session_query(cli, "policy.get", &params, &status);
    if (answer == NULL) {
        return status;
    }
    if (cli->output.json) {
        output_json(&cli->output, "policy", answer);
        return 0;
    }
    const json_t *policy = json_object_get(answer, "policy");
    char time[FORMAT_TIME_BYTES];
    char put[160];
    format_time(convert_u64(answer, "time"), time);
    snprintf(put, sizeof put, "by %s, %s (log %s)", convert_text(answer, "author"), time,
             convert_text(answer, "index"));
    output_field(&cli->output, "policy", convert_text(answer, "id"));
    output_field(&cli->output, "version", convert_text(answer, "version"));
    output_field(&cli->output, "title", convert_text(policy, "title"));
    output_field(&cli->output, "for", convert_text(policy, "for"));
    output_field(&cli->output, "changed", convert_text(answer, "author")[0] == '\0' ? "" : put);
    rule_print(&cli->output, policy);
    json_decref(answer);
    return 0;
}

static const struct args_option show_options[] = {
    {.name = "version-number",
     .argument = "N",
     .help = "The version to show (default: the newest)"},
    ARGS_END};

static const struct args_option list_options[] = {PAGES_OPTIONS, ARGS_END};

static const struct command policy_commands[] = {
    {.verb = "put",
     .summary = "Create a policy, or its next version (chairs only)",
     .usage = "ID FILE",
     .details =
         "FILE (- for standard input) has the fields of a policy (docs/reference/PROTOCOL.md) in "
         "YAML or JSON, or the output of `conclave policy show --json`. Existing "
         "polls keep the version that was valid when they opened.",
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
                                               policy_commands, COMMANDS_COUNT(policy_commands)};
