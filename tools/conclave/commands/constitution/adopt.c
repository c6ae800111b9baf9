/* See adopt.h. */
#include "commands/constitution/adopt.h"

#include <string.h>

#include "client/constitution/planner.h"
#include "commands/constitution/defaults.h"
#include "shared/constitutions/rules_file.h"
#include "shared/constitutions/plan_print.h"
#include "shared/session/session.h"
#include "shell/frame/warnings.h"
#include "shared/proposals/consent.h"

struct adoption {
    struct rules_file draft;
    struct answer in_force; /* of constitution.get; missing if there is none */
    struct answer plan;
    bool has_base; /* the cluster takes `base`, and the user has not asked for one exact file */
};

static int ask_in_force(struct cli *cli, struct adoption *adoption)
{
    struct answer *in_force = &adoption->in_force;
    *in_force = cli_ask(cli, "constitution.get", .may_be_missing = true);
    adoption->has_base = in_force->json != NULL && !args_given(&cli->args, "replaces");
    return in_force->json != NULL || cli_source(cli)->code == CONCLAVE_NOT_FOUND ? 0 : cli->status;
}

static int check_replaces(struct cli *cli, struct answer in_force)
{
    const char *wanted = args_text(&cli->args, "replaces");
    const char *hash = answer_text(in_force, "sha256");
    if (wanted == NULL || (wanted[0] != '\0' && strncmp(hash, wanted, strlen(wanted)) == 0)) {
        return 0;
    }
    return cli_error(cli, CONCLAVE_BAD_VALUE, "`conclave constitution list` shows the versions",
                     "--replaces %s: the constitution in force is %s", wanted,
                     in_force.json == NULL ? "none" : hash);
}

/* Reads and checks the file, and makes its plan. Returns 0 or the exit status. */
static int prepare(struct cli *cli, struct adoption *adoption, bool signs)
{
    bool has_file = adoption->draft.path != NULL;
    if (has_file) {
        TRY(rules_file_read(cli, &adoption->draft));
    }
    if (signs) {
        TRY(session_load_key(cli));
    }
    TRY(ask_in_force(cli, adoption));
    if (signs) {
        TRY(check_replaces(cli, adoption->in_force));
    }
    struct answer before = answer_at(adoption->in_force, "file");
    if (has_file) {
        TRY(rules_file_check(cli, &adoption->draft));
    }
    if (!has_file && before.json == NULL) {
        return cli_usage(cli, "name a file, because the cluster has no constitution");
    }
    const char *revised = args_text(&cli->args, "revise");
    adoption->plan = planner_make(cli_source(cli), before, has_file ? adoption->draft.file : before,
                                  revised == NULL ? "" : revised);
    if (has_file && adoption->plan.json != NULL) {
        defaults_warn_of_dates(adoption->plan, before, adoption->draft.file);
    }
    return adoption->plan.json != NULL ? 0 : cli->scope.failed ? cli_no_memory(cli) : cli->status;
}

static int run(struct cli *cli, int (*finish)(struct cli *cli, const struct adoption *adoption),
               bool signs)
{
    struct adoption adoption = {.in_force = answer_borrow(&cli->scope, NULL)};
    rules_file_init(&adoption.draft, args_word(&cli->args, 0));
    int status = prepare(cli, &adoption, signs);
    status = status == 0 ? finish(cli, &adoption) : status;
    rules_file_close(&adoption.draft);
    return status;
}

static int finish_plan(struct cli *cli, const struct adoption *adoption)
{
    (void)json_object_set_new(adoption->plan.json, "replaces",
                              json_deep_copy(adoption->in_force.json == NULL
                                                 ? json_null()
                                                 : answer_at(adoption->in_force, "sha256").json));
    if (cli_printed(cli, "plan", adoption->plan)) {
        return cli->status;
    }
    plan_print(&cli->output, adoption->plan, args_given(&cli->args, "all"));
    return 0;
}

int adopt_run_plan(struct cli *cli)
{
    return run(cli, finish_plan, false);
}

/* --- Signing --- */

static int print_plan(struct cli *cli, const struct output *output, struct answer plan)
{
    (void)cli;
    plan_print(output, plan, false);
    output_print(output, OUTPUT_PLAIN, "\n");
    return 0;
}

static struct answer plan_lines(struct cli *cli, struct answer plan)
{
    (void)cli;
    return planner_summary(plan);
}

int adopt_confirm(struct cli *cli, struct answer plan, const char *question)
{
    const struct consent consent = {.subject = plan,
                                    .print = print_plan,
                                    .lines = plan_lines,
                                    .question = question,
                                    .flags = "--yes",
                                    .why = "the file changes the rules",
                                    .what = "the plan"};
    return consent_obtain(cli, &consent);
}

/* Returns the body of constitution.apply, or NULL if memory runs out. Omits the file's text if it
 * does not fit into a command that has `other_bytes` too. */
static struct body *apply_body(struct cli *cli, const struct adoption *adoption, size_t other_bytes)
{
    const struct rules_file *draft = &adoption->draft;
    struct body *body = body_new(&cli->scope);
    if (body != NULL && !rules_file_write(draft, adoption->in_force, other_bytes, body)) {
        warnings_now(cli, "%s is too large to be stored with its comments: keep your copy",
                     draft->path);
    }
    if (body != NULL && adoption->has_base) {
        body_u64(body, "base", answer_u64(adoption->in_force, "version"));
    }
    return body;
}

static bool is_in_force(const struct adoption *adoption)
{
    return json_equal(adoption->draft.file.json, answer_at(adoption->in_force, "file").json);
}

static int finish_apply(struct cli *cli, const struct adoption *adoption)
{
    bool is_first = adoption->in_force.json == NULL;
    struct body *body = apply_body(cli, adoption, 0);
    if (body == NULL) {
        return cli_no_memory(cli);
    }
    body_text(body, "reason", args_text(&cli->args, "reason"));
    TRY(consent_check(cli, "constitution.apply", PARAMS(param_body(body))));
    TRY(adopt_confirm(cli, adoption->plan,
                      is_first ? "Adopt it? A cluster cannot go back to having no constitution."
                               : "Replace the constitution?"));
    struct answer reply = cli_submit(cli, "constitution.apply", PARAMS(param_body(body)));
    (void)json_object_set(reply.json, "plan", adoption->plan.json);
    return cli_done(
        cli, reply,
        answer_format(reply, "version {result.version} of the constitution is in force"));
}

int adopt_run_apply(struct cli *cli)
{
    return run(cli, finish_apply, true);
}

/* Sets `id` to amendment-N with the first free N. Returns 0 or the exit status. */
static int find_free_id(struct cli *cli, const char **id)
{
    struct pager proposals = pager_open(cli_source(cli), "id", "proposal.list");
    json_t *taken = scope_json(&cli->scope, json_object());
    const char *prefix = "amendment-";
    proposals.after = prefix;
    proposals.page_items = 100;
    pager_foreach (proposal, &proposals) {
        if (strncmp(answer_text(proposal, "id"), prefix, strlen(prefix)) != 0) {
            break;
        }
        (void)json_object_set_new(taken, answer_text(proposal, "id"), json_true());
    }
    size_t number = 0;
    do {
        *id = scope_format(&cli->scope, "%s%zu", prefix, ++number);
    } while (json_object_get(taken, *id) != NULL);
    return proposals.code == CONCLAVE_OK ? 0 : cli->status;
}

static int submit(struct cli *cli, const struct adoption *adoption, const char *id)
{
    bool revises = args_given(&cli->args, "revise");
    const char *title = args_text(&cli->args, "title");
    const char *reason = args_text(&cli->args, "reason");
    struct body *apply = apply_body(cli, adoption, reason == NULL ? 0 : strlen(reason));
    struct body *effects = body_new(&cli->scope);
    if (apply == NULL || effects == NULL ||
        rules_file_write_amendment(apply, effects) != CONCLAVE_OK) {
        return cli_no_memory(cli);
    }
    if (!revises) {
        title = title == NULL ? "Amend the constitution" : title;
        reason = reason == NULL ? "" : reason;
    }
    struct answer file = answer_at(adoption->in_force, "file");
    const char *track = planner_amending_track(file);
    /* A track with categories takes no proposal without one. */
    struct answer rules = answer_field(answer_at(file, "tracks"), track);
    const char *category = answer_text(answer_item(answer_at(rules, "categories"), 0), "");
    const char *kind = revises ? "proposal.revise" : "proposal.submit";
    const struct param *fields =
        PARAMS(param_text("id", id), param_text("title", title), param_text("body", reason),
               param_if(!revises, param_text("track", track)),
               param_if(!revises && category[0] != '\0', param_text("category", category)),
               param_body(effects));
    TRY(consent_check(cli, kind, fields));
    TRY(adopt_confirm(cli, adoption->plan, "Propose this amendment?"));
    struct answer reply = cli_submit(cli, kind, fields);
    (void)json_object_set(reply.json, "plan", adoption->plan.json);
    (void)json_object_set_new(reply.json, "proposal", json_string(id));
    return cli_done(
        cli, reply,
        scope_safe(&cli->scope, scope_format(&cli->scope, "%s %s on the track %s",
                                             revises ? "revised" : "submitted", id, track)));
}

static int finish_propose(struct cli *cli, const struct adoption *adoption)
{
    const char *id = args_text(&cli->args, args_given(&cli->args, "revise") ? "revise" : "id");
    if (adoption->in_force.json == NULL) {
        return cli_error(cli, CONCLAVE_NOT_FOUND,
                         "a chair adopts the first one with `conclave constitution apply FILE`",
                         "the cluster has no constitution to amend");
    }
    if (is_in_force(adoption)) {
        return cli_error(cli, CONCLAVE_USAGE, "edit the file first",
                         "%s has the same rules as the constitution in force",
                         adoption->draft.path);
    }
    if (id == NULL) {
        TRY(find_free_id(cli, &id));
    }
    return submit(cli, adoption, id);
}

int adopt_run_propose(struct cli *cli)
{
    if (args_given(&cli->args, "revise") && args_given(&cli->args, "id")) {
        return cli_usage(cli, "--revise names the proposal, so leave out --id");
    }
    return run(cli, finish_propose, true);
}
