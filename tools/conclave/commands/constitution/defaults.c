/* See defaults.h. */
#include "commands/constitution/defaults.h"

#include <string.h>

#include "client/answer/fields.h"
#include "client/words/words.h"
#include "commands/constitution/template.h"
#include "shared/session/session.h"
#include "shell/frame/warnings.h"

/* Sets `why` if the active members cannot hold a secret vote. Returns 0 or the exit status. */
static int find_obstacle(struct cli *cli, struct answer file, const char **why)
{
    struct answer named = cli_ask(cli, "trustee.list");
    if (named.json == NULL) {
        return cli->status;
    }
    if (answer_at(file, "trustees").json != NULL ? answer_count(file, "trustees") == 0
                                                 : answer_u64(named, "need") == 0) {
        *why = "the cluster has no trustees (docs/guides/HIDDEN_VOTES.md)";
        return 0;
    }
    size_t count = 0;
    uint64_t weight = 0;
    struct pager members =
        pager_open(cli_source(cli), "id", "member.list", PARAMS(param_text("status", "active")));
    pager_foreach (member, &members) {
        if (count++ > 0 && weight != answer_u64(member, "weight")) {
            *why = "the members have unequal weights";
        }
        weight = answer_u64(member, "weight");
    }
    if (count < LIMIT_SECRET_LEAST || count > LIMIT_HIDDEN_ROLL) {
        *why = scope_format(&cli->scope, "secret ones need %u to %u members", LIMIT_SECRET_LEAST,
                            LIMIT_HIDDEN_ROLL);
    }
    return members.code == CONCLAVE_OK ? 0 : cli->status;
}

int defaults_settle_secrecy(struct cli *cli, struct rules_file *draft, struct answer before)
{
    const char *text = scope_copy(&cli->scope, buffer_slice(&draft->text));
    const char *why = NULL;
    if (strstr(text, RULES_FILE_IF_POSSIBLE) == NULL) {
        return 0;
    }
    /* An amendment of something else must not end the secrecy that is in force. */
    bool stays = false;
    answer_foreach_field (name, policy, before, "policies") {
        stays = stays || answer_is(policy, "hidden", "secret");
    }
    answer_foreach_field (name, track, before, "tracks") {
        answer_foreach (step, track, "steps") {
            stays = stays || answer_is(step, "hidden", "secret");
        }
    }
    TRY(stays ? 0 : find_obstacle(cli, draft->file, &why));
    struct answer secret = draft->file;
    rules_file_close(draft);
    rules_file_init(draft, draft->path);
    TRY(rules_file_take(cli, draft, rules_file_settled(&cli->scope, text, why == NULL)));
    if (why != NULL && !json_equal(secret.json, draft->file.json)) {
        warnings_now(cli, "the elections of %s will be PUBLIC, because %s", draft->path, why);
    }
    return 0;
}

static bool has_date(struct answer file, const char *name, struct answer meeting)
{
    return answer_u64(answer_field(answer_at(file, "meetings"), name), "at") ==
           answer_u64(meeting, "at");
}

void defaults_warn_of_dates(struct answer plan, struct answer before, struct answer file)
{
    struct answer names = words_list(plan.scope);
    for (const struct template_file *each = template_files; each->name != NULL; each++) {
        struct rules_file sample;
        struct problems problems = {.file = each->name};
        rules_file_init(&sample, each->name);
        buffer_append(&sample.text, each->text, strlen(each->text));
        bool is_read = answer_has(file, "meetings") &&
                       rules_file_parse(&sample, plan.scope, &problems);
        answer_foreach_field (name, meeting, file, "meetings") {
            if (is_read && has_date(sample.file, name, meeting) &&
                !has_date(before, name, meeting) && !answer_contains(names, "", name)) {
                words_add(names, name);
            }
        }
        problems_close(&problems);
        rules_file_close(&sample);
    }
    if (answer_count(names, "") > 0) {
        const char *text = words_say(plan.scope, "plan.warn.sample", "names", words_and(names));
        (void)json_array_insert_new(answer_at(plan, "warnings").json, 0, json_string(text));
    }
}
