/* conclave proposal submit --from: submits the proposals in a folder or list that are not in the
 * cluster yet.
 *
 * The happy path is: read and check all files -> compare them with the cluster's proposals ->
 * submit the missing ones, many at a time. The failure modes are: files with problems (all problems
 * are reported and nothing is submitted), and an interrupted submission (the same command then
 * submits the others). */
#include "commands/proposals/proposal_list.h"

#include <stdio.h>
#include <string.h>

#include "common/codec/writer.h"
#include "import/origin.h"
#include "import/requests.h"
#include "shared/session/submit_many.h"
#include "shell/frame/warnings.h"
#include "common/json/convert.h"
#include "shared/proposals/consent.h"
#include "commands/proposals/effect_options.h"
#include "client/constitution/effect_preview.h"

struct submission {
    struct drafts drafts;
    struct draft **missing; /* drafts to submit, in the order of the files */
    size_t count, missing_count;
    json_t *standings; /* status of each proposal in the cluster (proposal_replaces_note) */
};

static struct slice body_of(const struct submission *submission, const struct draft *draft)
{
    return slice_of(submission->drafts.text.data + draft->body, draft->body_size);
}

/* --- Existing proposals --- */

/* Marks the draft of an existing proposal as submitted. Reports a problem if it differs, because
 * the command does not change proposals. */
static void compare_proposal(struct submission *submission, struct answer proposal)
{
    struct draft *draft =
        proposal_drafts_find(&submission->drafts, proposal.scope, answer_text(proposal, "id"));
    if (draft == NULL) {
        return;
    }
    uint8_t own[SHA256_BYTES];
    uint8_t submitted[SHA256_BYTES];
    draft->is_submitted = true;
    sha256(body_of(submission, draft), own);
    const char *option =
        convert_hex_parse(answer_text(proposal, "sha256"), submitted, sizeof submitted) &&
                memcmp(own, submitted, sizeof own) != 0
            ? "file"
        : !answer_is(proposal, "title", draft->about.title) ? "title"
        : draft->about.category[0] != '\0' &&
                !answer_is(proposal, "category", draft->about.category)
            ? "category"
            : nullptr;
    if (option != nullptr) {
        submission->drafts.problems.file = draft->file;
        problems_add(&submission->drafts.problems, draft->line,
                     "proposal %s already exists with another %s: change it with `conclave "
                     "proposal revise %s --%s ...`, give this one another id, or remove it here",
                     draft->about.id, strcmp(option, "file") == 0 ? "text" : option,
                     draft->about.id, option);
    }
}

/* Compares the drafts with all proposals in the cluster. Returns 0, or the exit status. */
static int find_proposals(struct submission *submission)
{
    struct cli *cli = submission->drafts.cli;
    struct pager proposals = pager_open(cli_source(cli), "id", "proposal.list");
    pager_foreach (proposal, &proposals) {
        compare_proposal(submission, proposal);
        proposal_replaces_note(submission->standings, proposal);
    }
    return proposals.code == CONCLAVE_OK ? 0 : cli->status;
}

/* --- Submitting --- */

static void write_about(const struct submission *submission, const struct draft *draft,
                        struct body *body)
{
    const char *category = draft->about.category;
    body_text(body, "id", draft->about.id);
    body_text(body, "title", draft->about.title);
    body_text(body, "category", category[0] == '\0' ? NULL : category);
    proposal_replaces_write(&draft->about.replaces, body);
    body_text(body, "track", args_text(&submission->drafts.cli->args, "track"));
    if (submission->drafts.is_imported) {
        struct scope scope = {.parent = &submission->drafts.cli->scope};
        body_json(body, "imported", origin_field(&scope, draft->about.author, draft->about.date));
        scope_clear(&scope);
    }
}

static void write_draft(const void *context, size_t i, struct body *body)
{
    const struct submission *submission = context;
    write_about(submission, submission->missing[i], body);
    body_key(body, "body");
    codec_write_string(&body->pairs, body_of(submission, submission->missing[i]));
}

static void write_without_text(const void *context, size_t i, struct body *body)
{
    const struct submission *submission = context;
    write_about(submission, submission->missing[i], body);
    body_text(body, "body", "-");
}

/* The texts were checked as they were read. Without them, one trial reaches the author's quota. */
static int check_drafts(struct cli *cli, struct submit_many commands)
{
    commands.write = write_without_text;
    return submit_many_check(cli, &commands);
}

static const char *name_draft(const void *context, size_t i)
{
    return ((const struct submission *)context)->missing[i]->about.id;
}

/* Compares a draft with a proposal of the same id that somebody else has submitted since
 * find_proposals. */
static int compare_late_proposal(void *context, size_t i)
{
    struct submission *submission = context;
    struct cli *cli = submission->drafts.cli;
    struct scope scope = {.parent = &cli->scope};
    struct answer proposal = cli_ask(
        cli, "proposal.get", PARAMS(param_text("id", name_draft(context, i))), .scope = &scope);
    int status = proposal.json == NULL ? cli->status : 0;
    if (status == 0) {
        compare_proposal(submission, proposal);
    }
    scope_clear(&scope);
    return status;
}

/* Collects the drafts to submit. */
static void find_missing(struct submission *submission)
{
    submission->missing_count = 0;
    for (size_t i = 0; i < submission->count; i++) {
        struct draft *draft = drafts_at(&submission->drafts, i);
        if (!draft->is_submitted) {
            submission->missing[submission->missing_count++] = draft;
        }
    }
}

/* Prints the submitted proposals or, with `checks`, the proposals that would be submitted. */
static int report(struct submission *submission, bool checks)
{
    struct drafts *drafts = &submission->drafts;
    const struct output *output = &drafts->cli->output;
    size_t present = submission->count - submission->missing_count;
    json_t *proposals = scope_json(&drafts->cli->scope, json_array());
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "ID", OUTPUT_LEFT);
    output_table_column(&table, "TITLE", OUTPUT_SHRINK);
    output_table_column(&table, "CATEGORY", OUTPUT_SHRINK);
    output_table_column(&table, "AUTHOR", OUTPUT_SHRINK | OUTPUT_RARE);
    output_table_column(&table, "DATE", OUTPUT_LEFT | OUTPUT_RARE);
    output_table_column(&table, "FILE", OUTPUT_SHRINK);
    for (size_t i = 0; i < submission->missing_count; i++) {
        const struct draft *draft = submission->missing[i];
        output_table_cell(&table, draft->about.id);
        output_table_cell(&table, draft->about.title);
        output_table_cell(&table, draft->about.category);
        output_table_cell(&table, draft->about.author);
        output_table_cell(&table, draft->about.date);
        output_table_cell(&table, draft->file);
        json_t *origin = NULL;
        if (drafts->is_imported) {
            origin = origin_field(&drafts->cli->scope, draft->about.author, draft->about.date);
        }
        (void)json_array_append_new(
            proposals, json_pack("{s:s, s:s, s:s, s:s, s:O*}", "id", draft->about.id, "title",
                                 draft->about.title, "category", draft->about.category, "file",
                                 draft->file, "imported", origin));
    }
    json_t *warnings = drafts->warnings;
    drafts->warnings = NULL;
    if (output->json) {
        json_t *answer = json_pack("{s:O, s:o}", "proposals", proposals, "submitted_already",
                                   json_sprintf("%zu", present));
        output_table_drop(&table);
        warnings_give(drafts->cli, warnings, answer);
        output_json(output, checks ? "check" : "submitted", answer);
        return 0;
    }
    warnings_give(drafts->cli, warnings, NULL);
    if (output->quiet) {
        output_table_drop(&table);
        return 0;
    }
    if (submission->missing_count > 0) {
        output_table_finish(&table, output, "");
    } else {
        output_table_drop(&table);
    }
    output_print(output, OUTPUT_PLAIN, "%s %zu %s", checks ? "would submit" : "submitted",
                 submission->missing_count,
                 submission->missing_count == 1 ? "proposal" : "proposals");
    output_print(output, OUTPUT_PLAIN, present == 0 ? "\n" : "; %zu %s there already\n", present,
                 present == 1 ? "was" : "were");
    return 0;
}

/* Shows the effects that the drafts get from their tracks. Returns 0 if they may be signed. */
static int confirm(struct submission *submission, const struct submit_many *commands)
{
    struct cli *cli = submission->drafts.cli;
    struct source *source = cli_source(cli);
    struct answer file = effect_preview_file(source);
    if (file.json == NULL) {
        return source->code == CONCLAVE_OK ? 0 : cli->status;
    }
    TRY(session_load_key(cli));
    int status = args_given(&cli->args, "yes") ? 0 : check_drafts(cli, *commands);
    for (size_t i = 0; status == 0 && i < submission->missing_count; i++) {
        const struct draft *draft = submission->missing[i];
        struct scope round = {.parent = &cli->scope};
        struct answer command =
            answer_own(&round, json_pack("{s:s, s:s*}", "category", draft->about.category, "track",
                                         args_text(&cli->args, "track")));
        status = consent_ask(cli,
                             effect_preview(answer_keep(&round, file), command,
                                            answer_borrow(&round, NULL), cli->author),
                             scope_format(&round, "Submit %s?", draft->about.id), "--yes");
        scope_clear(&round);
    }
    return status;
}

static int submit(struct submission *submission)
{
    struct cli *cli = submission->drafts.cli;
    const struct submit_many commands = {.kind = "proposal.submit",
                                         .count = submission->missing_count,
                                         .context = submission,
                                         .write = write_draft,
                                         .name = name_draft,
                                         .on_repeated = compare_late_proposal};
    if (args_given(&cli->args, "check")) {
        TRY(check_drafts(cli, commands));
        return report(submission, true);
    }
    size_t accepted = 0;
    int status = commands.count == 0 ? 0 : confirm(submission, &commands);
    status = commands.count == 0 || status != 0 ? status : submit_many(cli, &commands, &accepted);
    if (status != 0 && accepted > 0 && !cli->output.json) {
        (void)fprintf(cli->output.error,
                      "hint: %zu of %zu were submitted; the same command submits the others\n",
                      accepted, commands.count);
    }
    TRY(status);
    TRY(problems_report(cli, &submission->drafts.problems, "the others were submitted"));
    find_missing(submission); /* leaves out drafts that others have submitted meanwhile */
    return report(submission, false);
}

/* Reports the drafts that replace a proposal which is not in force. */
static int check_replaces(struct submission *submission)
{
    struct problems *problems = &submission->drafts.problems;
    for (size_t i = 0; i < submission->missing_count; i++) {
        const struct draft *draft = submission->missing[i];
        problems->file = draft->file;
        proposal_replaces_check(&draft->about.replaces, submission->standings, draft->line,
                                problems);
    }
    return problems_report(submission->drafts.cli, problems, "nothing was submitted");
}

static int run(struct submission *submission, const char *path)
{
    struct cli *cli = submission->drafts.cli;
    TRY(proposal_drafts_read(&submission->drafts, path, args_text(&cli->args, "metadata")));
    TRY(problems_report(cli, &submission->drafts.problems, "nothing was submitted"));
    submission->count = drafts_count(&submission->drafts);
    submission->missing =
        scope_allocate(&cli->scope, submission->count + 1, sizeof(struct draft *));
    if (submission->missing == NULL) {
        return cli_no_memory(cli);
    }
    TRY(find_proposals(submission));
    find_missing(submission);
    if (submission->drafts.is_imported && submission->missing_count > 0) {
        TRY(import_check_order(cli));
    }
    TRY(check_replaces(submission));
    return submit(submission);
}

int proposal_list_submit(struct cli *cli)
{
    static const char *const single[] = {"title", "category", "body", "file", "replaces"};
    for (size_t i = 0; i < sizeof single / sizeof single[0]; i++) {
        if (args_given(&cli->args, single[i])) {
            return cli_usage(cli, "--%s is for a single proposal: write it in the files",
                             single[i]);
        }
    }
    if (effect_options_given(cli) != NULL) {
        return cli_usage(cli, "--%s is for a single proposal", effect_options_given(cli));
    }
    if (args_word(&cli->args, 0) != NULL) {
        return cli_usage(cli, "--from submits all proposals in the folder or list: remove %s",
                         args_word(&cli->args, 0));
    }
    struct submission submission = {
        .drafts = {.cli = cli, .is_imported = args_given(&cli->args, "imported")},
        .standings = scope_json(&cli->scope, json_object())};
    int status = run(&submission, args_text(&cli->args, "from"));
    proposal_drafts_close(&submission.drafts);
    return status;
}
