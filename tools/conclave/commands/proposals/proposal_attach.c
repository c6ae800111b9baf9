/* See proposal_attach.h. */
#include "commands/proposals/proposal_attach.h"

#include <string.h>
#include <unistd.h>

#include "client/words/attached.h"
#include "client/words/name.h"
#include "client/words/step.h"
#include "common/codec/utf8.h"
#include "shared/session/listing.h"
#include "shared/proposals/consent.h"
#include "commands/proposals/effect_options.h"
#include "commands/proposals/standing.h"
#include "commands/proposals/submission.h"

#define IDS_TRIED      100u
#define ATTACHED_SHOWN 40u

/* clang-format off */
#define ATTACH_OPTIONS                                                                          \
    {.name = "title", .argument = "TEXT", .help = "The title"},                                 \
    {.name = "file", .argument = "FILE",                                                        \
     .help = "Read the text from this file (- for standard input)"},                            \
    {.name = "id", .argument = "ID", .help = "The new id (default: made from MAIN)"},              \
    {.name = "track", .argument = "ID", .help = "The track, if several fit"},                   \
    CONSENT_OPTION
/* clang-format on */

const struct args_option proposal_text_options[] = {
    {.name = "body", .argument = "TEXT", .help = "The whole new text"},
    MAIN_TITLE_OPTION,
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

/* Returns the command that attaches to a proposal on one of the tracks in its `debate.takes`. */
static const char *command_for(struct answer proposal, struct answer taken)
{
    const char *kind = answer_text(taken, "kind");
    const char *track = answer_text(taken, "track");
    bool is_motion = strcmp(kind, "motion") == 0;
    unsigned alike = 0;
    answer_foreach (other, proposal, "debate.takes") {
        alike += answer_is(other, "kind", kind);
    }
    const char *words = is_motion                         ? "motion {id}"
                        : strcmp(kind, "amendment") == 0  ? "amend {id}"
                        : strcmp(kind, "nomination") == 0 ? "nominate {id} MEMBER"
                        : strcmp(kind, "candidacy") == 0  ? "nominate {id} YOURSELF"
                                                          : "rival {id}";
    return scope_join(taken.scope, " ", "conclave proposal", answer_format(proposal, words),
                      !is_motion && alike > 1 ? "--track" : "",
                      is_motion || alike > 1 ? track : "");
}

/* Reports that no track in `debate.takes` fits, and lists the commands that would work. */
static int refuse_kind(struct cli *cli, struct answer proposal, const char *kind)
{
    const char *id = answer_text(proposal, "id");
    struct builder commands = builder_begin(&cli->scope);
    answer_foreach (taken, proposal, "debate.takes") {
        builder_add_item(&commands, "`, `", command_for(proposal, taken));
    }
    if (answer_count(proposal, "debate.takes") == 0) {
        return cli_error(cli, CONCLAVE_WRONG_STAGE,
                         scope_format(&cli->scope,
                                      "that is possible only during some discussions: see "
                                      "`conclave proposal show %s`",
                                      id),
                         "nothing can be attached to %s now", id);
    }
    return cli_error(cli, CONCLAVE_WRONG_STAGE,
                     scope_format(&cli->scope, "you can use `%s`", commands.text),
                     "%s takes no such %s now", id, kind);
}

/* Chooses the track for a new attached proposal of this `kind`, among those that the main proposal
 * accepts now. `to` is the target of a motion, and otherwise NULL. Returns 0 or the exit status. */
static int find_taken(struct cli *cli, struct answer proposal, const char *kind, const char *to,
                      struct answer *found)
{
    const char *named = args_text(&cli->args, "track");
    struct builder tracks = builder_begin(&cli->scope);
    size_t count = 0;
    answer_foreach (taken, proposal, "debate.takes") {
        /* Members can also nominate themselves. */
        bool fits = (answer_is(taken, "kind", kind) ||
                     (strcmp(kind, "candidacy") == 0 && answer_is(taken, "kind", "nomination"))) &&
                    (named == NULL || answer_is(taken, "track", named));
        if (fits && to != NULL && answer_is(taken, "track", to)) {
            *found = taken;
            return 0;
        }
        if (fits && (to == NULL || answer_is(taken, "to", to))) {
            *found = taken;
            count++;
            builder_add_item(&tracks, ", ", answer_text(taken, "track"));
        }
    }
    return count == 0  ? refuse_kind(cli, proposal, kind)
           : count > 1 ? cli_usage(cli, "choose with --track among %s", tracks.text)
                       : 0;
}

static struct answer ask_brief(struct cli *cli, const char *id, bool is_quiet)
{
    return cli_ask(cli, "proposal.get", PARAMS(param_text("id", id), param_flag("brief", true)),
                   .is_fresh = true, .is_quiet = is_quiet);
}

/* Returns an unused id. It contains a member's id, so that two authors do not race for it. */
static const char *new_id(struct cli *cli, const char *main_id, const char *member)
{
    /* The member comes first, because ids that begin with "election." are reserved. */
    const char *stem = scope_format(&cli->scope, "%.24s-%.32s", member, main_id);
    const char *id = stem;
    for (unsigned number = 2; number <= IDS_TRIED && ask_brief(cli, id, true).json != NULL;
         number++) {
        id = scope_format(&cli->scope, "%s-%u", stem, number);
    }
    return id;
}

/* Minutes and pages put "Amendment" or "Nomination" before a title, so it must not repeat them.
 * Members read it there and in mails, so it has no ids. */
static const char *default_title(struct cli *cli, struct answer taken, struct answer proposal,
                                 const char *member)
{
    struct scope *scope = taken.scope;
    const char *about = answer_text(proposal, "title");
    const char *kind = words_capital(scope, words_attached_kind(taken));
    /* The name of a step says less than the track's title, such as "Treat it as urgent". */
    if (answer_is(taken, "kind", "motion") && !answer_is(taken, "title", "") &&
        words_id(scope, "attached.motion.", answer_text(taken, "to")) == NULL) {
        kind = words_of_title(scope, answer_text(taken, "title"));
    }
    const char *title = scope_format(scope, "%s: %s", kind, about);
    if (answer_is(taken, "kind", "amendment")) {
        title = words_say(scope, "attached.title.amendment", "main", about);
    }
    if (member != NULL) {
        title = answer_text(
            cli_ask(cli, "member.get", PARAMS(param_text("id", member)), .is_quiet = true), "name");
        title = title[0] == '\0' ? member : title;
    }
    return scope_copy(scope, codec_utf8_whole(slice_of(title, strnlen(title, LIMIT_TITLE_BYTES))));
}

static int attach(struct cli *cli, const char *kind, const char *to, struct submission submission)
{
    TRY(session_load_key(cli));
    submission.main = args_word(&cli->args, 0);
    submission.is_new = true;
    struct answer proposal = ask_brief(cli, submission.main, false);
    struct answer taken = answer_borrow(&cli->scope, NULL);
    uint64_t newest = answer_u64(proposal, "revision");
    TRY(proposal.json == NULL ? cli->status : find_taken(cli, proposal, kind, to, &taken));
    uint64_t read = submission.main_revision != 0 ? submission.main_revision : newest;
    TRY(cli_number(cli, "revision", 1, newest, read, &submission.main_revision));
    submission.track = answer_text(taken, "track");
    submission.id = args_text(&cli->args, "id");
    if (submission.id == NULL) {
        submission.id = new_id(cli, submission.main,
                               submission.member != NULL ? submission.member : cli->author);
    }
    if (strcmp(kind, "option") != 0) { /* voters tell rival texts apart by their titles */
        submission.title = default_title(cli, taken, proposal, submission.member);
    }
    submission.member = answer_is(taken, "kind", "candidacy") ? NULL : submission.member;
    return submission_send(cli, &submission);
}

int proposal_amend_main(struct cli *cli)
{
    bool has_text = args_given(&cli->args, "body") || args_given(&cli->args, "file");
    if (!has_text && args_given(&cli->args, "main-title")) { /* the text stays */
        struct answer proposal = cli_ask(cli, "proposal.get",
                                         PARAMS(param_text("id", args_word(&cli->args, 0))),
                                         .is_fresh = true);
        return proposal.json == nullptr
                   ? cli->status
                   : attach(cli, "amendment", nullptr,
                            (struct submission){.text = answer_text(proposal, "body"),
                                                .main_revision = answer_u64(proposal, "revision")});
    }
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
    TRY(session_load_key(cli));
    if (cli_ask(cli, "member.get", PARAMS(param_text("id", member)), .is_fresh = true).json ==
        NULL) {
        return cli->status;
    }
    return attach(cli, strcmp(member, cli->author) == 0 ? "candidacy" : "nomination", NULL,
                  (struct submission){.text = "", .member = member});
}

/* --- Showing --- */

void proposal_print_attachment(struct cli *cli, struct answer proposal)
{
    const struct output *output = &cli->output;
    output_field(output, "is", words_attachment(proposal));
    if (answer_is(proposal, "attachment.kind", "amendment")) {
        output_field(output, "",
                     answer_format(proposal, "what it changes: conclave proposal diff {id}"));
    }
    output_field(output, "waits for", words_debate_awaits(proposal));
    answer_foreach (taken, proposal, "debate.takes") {
        output_field(output, taken_index == 0 ? "takes" : "",
                     scope_format(&cli->scope, "%s: %s", words_attached_kind(taken),
                                  command_for(proposal, taken)));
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
