/* See proposal_attach.h. */
#include "proposals/proposal_attach.h"

#include <string.h>
#include <unistd.h>

#include "client/words/attached.h"
#include "client/words/step.h"
#include "frame/listing.h"
#include "proposals/consent.h"
#include "proposals/effect_options.h"
#include "proposals/standing.h"
#include "proposals/submission.h"

#define IDS_TRIED      100u
#define ATTACHED_SHOWN 40u

/* clang-format off */
#define ATTACH_OPTIONS                                                                          \
    {.name = "title", .argument = "TEXT", .help = "Its title"},                                 \
    {.name = "file", .argument = "FILE",                                                        \
     .help = "Read the text from this file (- for standard input)"},                            \
    {.name = "id", .argument = "ID", .help = "Its id (default: one made from MAIN)"},           \
    {.name = "track", .argument = "ID", .help = "Its track, if several fit"},                   \
    CONSENT_OPTION
/* clang-format on */

const struct args_option proposal_text_options[] = {
    {.name = "body", .argument = "TEXT", .help = "The whole new text"},
    {.name = "revision",
     .argument = "N",
     .help = "The revision of MAIN that you have read; refused if there is a newer one"},
    ATTACH_OPTIONS,
    WRITTEN_EFFECT_OPTIONS,
    {.name = "no-effects", .help = "Give the new text no effects"},
    ARGS_END};

const struct args_option proposal_reason_options[] = {
    {.name = "body", .argument = "TEXT", .help = "Your reasons"}, ATTACH_OPTIONS, ARGS_END};

/* --- Attaching --- */

/* Returns the command that attaches a proposal on this item of `debate.takes`. */
static const char *command_for(struct answer taken, const char *main_id)
{
    struct scope *scope = taken.scope;
    if (answer_is(taken, "kind", "motion")) {
        return scope_format(scope, "conclave proposal motion %s %s", main_id,
                            answer_text(taken, "track"));
    }
    if (answer_is(taken, "kind", "nomination") || answer_is(taken, "kind", "candidacy")) {
        return scope_format(scope, "conclave proposal nominate %s %s", main_id,
                            answer_is(taken, "kind", "candidacy") ? "YOURSELF" : "MEMBER");
    }
    return scope_format(scope, "conclave proposal %s %s",
                        answer_is(taken, "kind", "amendment") ? "amend" : "rival", main_id);
}

/* Finds the item of `debate.takes` that the command means. `to` is NULL except for a motion. Sets
 * cli->status if there is none, or more than one. */
static struct answer find_taken(struct cli *cli, struct answer proposal, const char *kind,
                                const char *to)
{
    const char *id = answer_text(proposal, "id");
    const char *named = args_text(&cli->args, "track");
    struct answer found = answer_borrow(&cli->scope, NULL);
    struct builder tracks = builder_begin(&cli->scope);
    size_t count = 0;
    answer_foreach (taken, proposal, "debate.takes") {
        bool nominates = strcmp(kind, "candidacy") == 0 && answer_is(taken, "kind", "nomination");
        if (!answer_is(taken, "kind", kind) && !nominates) {
            continue;
        }
        if (to != NULL && answer_is(taken, "track", to)) {
            return taken;
        }
        if ((to == NULL || answer_is(taken, "to", to)) &&
            (named == NULL || answer_is(taken, "track", named))) {
            found = taken;
            count++;
            builder_add_item(&tracks, ", ", answer_text(taken, "track"));
        }
    }
    if (count > 1) {
        cli->status = cli_usage(cli, "choose with --track among %s", tracks.text);
    } else if (count == 0) {
        cli->status = cli_error(
            cli, CONCLAVE_WRONG_STAGE,
            scope_format(&cli->scope, "`conclave proposal show %s` lists what it takes", id),
            "%s takes %s now", id,
            answer_count(proposal, "debate.takes") == 0
                ? "no amendments, motions or options"
                : scope_format(&cli->scope, "no such %s", kind));
    }
    return count == 1 ? found : answer_borrow(&cli->scope, NULL);
}

/* Returns an unused id. It contains a member's id, so that two authors never choose the same. */
static const char *new_id(struct cli *cli, const char *main_id, const char *member)
{
    /* The cluster keeps ids that begin with "election." for itself. */
    const char *stem = scope_format(&cli->scope, "%.24s-%.32s", member, main_id);
    const char *id = stem;
    for (unsigned number = 2; number <= IDS_TRIED; number++) {
        if (cli_ask(cli, "proposal.get", PARAMS(param_text("id", id), param_flag("brief", true)),
                    .is_fresh = true, .is_quiet = true)
                .json == NULL) {
            break;
        }
        id = scope_format(&cli->scope, "%s-%u", stem, number);
    }
    return id;
}

/* Minutes and pages put "Amendment" or "Nomination" before a title, so it must not repeat them. */
static const char *default_title(struct answer taken, const struct submission *submission)
{
    struct scope *scope = taken.scope;
    if (answer_is(taken, "kind", "amendment")) {
        return words_say(scope, "attached.title.amendment", "main", submission->main);
    }
    if (submission->member != NULL) {
        return words_say(scope, "attached.title.candidacy", "member", submission->member, "main",
                         submission->main);
    }
    return scope_format(scope, "%s: %s", words_capital(scope, words_attached_kind(taken)),
                        submission->main);
}

static int attach(struct cli *cli, const char *kind, const char *to, struct submission submission)
{
    int status = session_load_key(cli);
    submission.main = args_word(&cli->args, 0);
    submission.is_new = true;
    if (status != 0) {
        return status;
    }
    struct answer proposal = cli_ask(
        cli, "proposal.get", PARAMS(param_text("id", submission.main), param_flag("brief", true)),
        .is_fresh = true);
    struct answer taken = proposal.json == NULL ? proposal : find_taken(cli, proposal, kind, to);
    if (taken.json == NULL) {
        return cli->status;
    }
    submission.main_revision = answer_u64(proposal, "revision");
    if (args_given(&cli->args, "revision") &&
        (status = session_number(cli, "revision", 1, LIMIT_REVISIONS, 0,
                                 &submission.main_revision)) != 0) {
        return status;
    }
    submission.track = answer_text(taken, "track");
    submission.id = args_text(&cli->args, "id");
    if (submission.id == NULL) {
        submission.id = new_id(cli, submission.main,
                               submission.member != NULL ? submission.member : cli->author);
    }
    if (strcmp(kind, "option") != 0) { /* voters tell rival texts apart by their titles */
        submission.title = default_title(taken, &submission);
    }
    submission.member = answer_is(taken, "kind", "candidacy") ? NULL : submission.member;
    return submission_send(cli, &submission);
}

int proposal_amend_main(struct cli *cli)
{
    bool has_text = args_given(&cli->args, "body") || args_given(&cli->args, "file");
    if (!has_text && isatty(STDIN_FILENO) != 1) {
        return cli_usage(cli, "give the whole new text with --body or --file");
    }
    return attach(cli, "amendment", NULL,
                  (struct submission){.edited = has_text ? NULL : args_word(&cli->args, 0)});
}

int proposal_motion(struct cli *cli)
{
    return attach(cli, "motion", args_word(&cli->args, 1), (struct submission){.text = ""});
}

int proposal_rival(struct cli *cli)
{
    return attach(cli, "option", NULL, (struct submission){.text = NULL});
}

int proposal_nominate(struct cli *cli)
{
    const char *member = args_word(&cli->args, 1);
    int status = session_load_key(cli);
    return status != 0 ? status
                       : attach(cli, strcmp(member, cli->author) == 0 ? "candidacy" : "nomination",
                                NULL, (struct submission){.text = "", .member = member});
}

/* --- Showing --- */

/* Returns whether the command for an item of `debate.takes` would fit another item too. */
static bool needs_track(struct answer proposal, struct answer taken)
{
    unsigned alike = 0;
    answer_foreach (other, proposal, "debate.takes") {
        alike += answer_is(other, "kind", answer_text(taken, "kind"));
    }
    return alike > 1 && !answer_is(taken, "kind", "motion");
}

void proposal_print_attachment(struct cli *cli, struct answer proposal)
{
    const struct output *output = &cli->output;
    const char *id = answer_text(proposal, "id");
    output_field(output, "is", words_attachment(proposal));
    if (answer_is(proposal, "attachment.kind", "amendment")) {
        output_field(output, "",
                     answer_format(proposal, "what it changes: conclave proposal diff {id}"));
    }
    output_field(output, "waits for", words_debate_awaits(proposal));
    answer_foreach (taken, proposal, "debate.takes") {
        const char *command = command_for(taken, id);
        if (needs_track(proposal, taken)) {
            command =
                scope_format(&cli->scope, "%s --track %s", command, answer_text(taken, "track"));
        }
        output_field(output, taken_index == 0 ? "takes" : "",
                     scope_format(&cli->scope, "%s: %s", words_attached_kind(taken), command));
    }
}

static const char *kind_cell(struct answer proposal, void *context)
{
    (void)context;
    return words_attached_kind(answer_at(proposal, "attachment"));
}

static const char *state_cell(struct answer proposal, void *context)
{
    (void)context;
    return !words_is_undecided(proposal)               ? standing_text(proposal)
           : answer_has(proposal, "attachment.queued") ? "waits for its turn"
                                                       : words_step(answer_at(proposal, "step"), 0);
}

void proposal_print_attached(struct cli *cli, struct answer proposal)
{
    static const struct listing_column columns[] = {
        {"ATTACHED", OUTPUT_LEFT, "{id}"},
        {"KIND", OUTPUT_WRAP, .text = kind_cell},
        {"TITLE", OUTPUT_SHRINK, "{title}"},
        {"AUTHOR", OUTPUT_LEFT | OUTPUT_SPARE, "{author}"},
        {"STATE", OUTPUT_WRAP, .text = state_cell, .style = standing_style},
        {NULL},
    };
    if (!answer_has(proposal, "debate")) {
        return;
    }
    struct answer page = cli_ask(cli, "proposal.list",
                                 PARAMS(param_text("main", answer_text(proposal, "id")),
                                        param_number("limit", ATTACHED_SHOWN)));
    if (answer_count(page, "items") == 0) {
        return;
    }
    struct output_table table;
    listing_table_init(&table, columns);
    answer_foreach (item, page, "items") {
        listing_add_row(&table, columns, item, NULL);
    }
    output_table_finish(&table, &cli->output, "");
    if (answer_has(page, "more")) {
        output_print(&cli->output, OUTPUT_DIM, "more: conclave proposal list --to %s\n",
                     answer_text(proposal, "id"));
    }
    output_print(&cli->output, OUTPUT_PLAIN, "\n");
}
