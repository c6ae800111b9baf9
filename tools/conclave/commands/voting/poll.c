/* conclave poll: opens, closes, cancels and shows polls. */

#include "client/words/account.h"
#include "client/words/hidden.h"
#include "client/words/meeting.h"
#include "client/words/outcome.h"
#include "client/words/restore.h"
#include "client/words/time.h"
#include "shared/session/listing.h"
#include "shared/session/own_clock.h"
#include "shared/session/session.h"
#include "shell/arguments/until.h"
#include "shared/discussion/discussion.h"
#include "shared/proposals/consent.h"
#include "commands/proposals/standing.h"
#include "commands/voting/closing.h"
#include "shared/counts/count.h"
#include "commands/voting/poll_hidden.h"
#include "commands/voting/poll_open.h"
#include "shared/hidden/vote_hidden.h"
#include "shared/receipts/lost.h"

static enum output_style style_of_state(struct answer poll)
{
    return answer_is(poll, "state", "open")        ? OUTPUT_ACCENT
           : answer_is(poll, "state", "cancelled") ? OUTPUT_DIM
                                                   : OUTPUT_PLAIN;
}

/* Prints the outcome of each question, and which options won. The reply has pairs of a question and
 * its outcome. */
static void print_closed(struct cli *cli, const char *poll, struct answer reply)
{
    const struct output *output = &cli->output;
    struct answer decisions =
        cli_ask(cli, "decision.list",
                PARAMS(param_text("poll", poll), param_number("limit", LIMIT_PAGE_ITEMS)),
                .is_quiet = true, .is_fresh = true);
    answer_foreach (closed, reply, "result.decisions") {
        const char *question = answer_text(closed, "0");
        const char *outcome = answer_text(closed, "1");
        const char *text = words_outcome(closed.scope, outcome);
        answer_foreach (decision, decisions, "items") {
            text = answer_is(decision, "question", question) ? standing_of_decision(decision)
                                                             : text;
        }
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, OUTPUT_BOLD, question);
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, count_outcome_style(outcome), text);
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

/* Waits for the trustees to open a hidden poll, and adds what they achieved to the reply of
 * poll.close: `hidden`, and the decisions if there are any. Returns the poll. */
static struct answer await_opening(struct cli *cli, const char *id, struct answer reply)
{
    struct answer poll = poll_hidden_await(cli, id);
    answer_foreach (question, poll, "questions") {
        if (!answer_is(poll, "state", "open")) {
            (void)json_array_append_new(answer_at(reply, "result.decisions").json,
                                        json_pack("[s, s]", answer_text(question, "question"),
                                                  answer_text(question, "verdict.outcome")));
        }
    }
    (void)json_object_set(reply.json, "hidden", answer_at(poll, "hidden").json);
    return poll;
}

/* Prints the count of a first round, and what the poll waits for. */
static void print_undecided(const struct output *output, struct answer poll)
{
    answer_foreach (question, poll, "questions") {
        if (answer_is(poll, "state", "open") && words_uncounted(question)[0] == '\0') {
            count_print_in(output, question, poll, false);
        }
    }
    poll_hidden_print_progress(output, poll);
}

static int run_close(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    TRY(closing_confirm(cli, id));
    struct answer reply = cli_submit(cli, "poll.close", PARAMS(param_text("id", id)));
    struct answer poll = answer_borrow(&cli->scope, NULL);
    if (reply.json != NULL && answer_count(reply, "result.decisions") == 0) {
        poll = await_opening(cli, id, reply);
    }
    if (reply.json != NULL && !cli->output.json && !cli->output.quiet) {
        print_closed(cli, id, reply);
        print_undecided(&cli->output, poll);
    }
    if (reply.json != NULL) {
        lost_check_poll(cli, id, true);
    }
    const char *what =
        answer_is(poll, "hidden.phase", "open")
            ? answer_format(poll,
                            " for its first round: it is open for revisions until {closes_at:time}")
        : answer_is(poll, "state", "open") ? ", but it is not decided yet"
                                           : "";
    return cli_done(cli, reply, scope_format(&cli->scope, "closed %s%s", id, what));
}

static const char *end_of(struct answer poll, void *context)
{
    (void)context;
    return answer_format(poll,
                         answer_has(poll, "closed_at") ? "{closed_at:time}" : "{closes_at:time|-}");
}

static const char *state_of(struct answer poll, void *context)
{
    (void)context;
    return words_note(poll.scope, poll_hidden_state(poll), answer_text(poll, "hidden.mode"));
}

static const struct listing_column list_columns[] = {
    {"ID", OUTPUT_LEFT, .template = "{id}"},
    {"TITLE", OUTPUT_SHRINK, .text = listing_title},
    {"STATE", OUTPUT_LEFT, .text = state_of, .style = style_of_state},
    {"BALLOTS", OUTPUT_RIGHT, .template = "{ballots}"},
    {"ROLL", OUTPUT_RIGHT, .template = "{roll.heads}"},
    {"CLOSES", OUTPUT_LEFT, .text = end_of},
    {0},
};

static int run_list(struct cli *cli)
{
    static const struct listing listing = {.method = "poll.list",
                                           .cursor = "id",
                                           .schema = "polls",
                                           .nothing = "no polls",
                                           .columns = list_columns,
                                           .is_short = true,
                                           .is_recent = true};
    return listing_show(cli, &listing, PARAMS(param_text("state", args_text(&cli->args, "state"))));
}

static void print_poll(struct cli *cli, struct answer poll)
{
    const struct output *output = &cli->output;
    output_field(output, "poll", answer_text(poll, "id"));
    output_field(output, "title",
                 words_note(poll.scope, answer_text(poll, "title"), account_notes_of(poll)));
    output_field(output, "kind",
                 scope_join(poll.scope, "; ", words_hidden_kind(poll), words_poll_kind(poll)));
    output_print(output, OUTPUT_DIM, "%-14s", "state");
    output_safe(output, style_of_state(poll), poll_hidden_state(poll));
    output_print(output, OUTPUT_PLAIN, "\n");
    output_field(output, "opened",
                 answer_format(poll, "{opened_at:time} by {author|the track} (log {index})"));
    if (answer_has(poll, "closed_at")) {
        const char *early =
            words_commas(poll.scope, words_closed_early(poll), words_room_vote(poll));
        const char *cause = answer_text(poll, "closed_by");
        output_field(output, "closed",
                     scope_format(poll.scope, "%s (%s)", end_of(poll, NULL),
                                  early[0] == '\0'
                                      ? words_lookup(poll.scope, "outcome.closed_by.", cause, cause)
                                      : early));
    } else if (answer_is(poll, "hidden.phase", "opening")) {
        output_field(output, "closed", answer_format(poll, "{hidden.closed_at:time}"));
    } else if (!answer_is(poll, "hidden.phase", "preparing") ||
               answer_is(poll, "hidden.round", "1")) {
        const char *left =
            words_time_left(poll.scope, answer_u64(poll, "closes_at"), own_clock_cluster_ms(cli));
        output_field(output, "closes",
                     words_note(poll.scope, end_of(poll, NULL),
                                scope_join(poll.scope, "; ", left, words_room_vote(poll))));
    }
    output_field(output, "restored", words_list_join(words_restored(poll), "; "));
    output_field(output, "outages", words_outages(poll));
    answer_foreach (extension, poll, "extensions") {
        output_field(output, "extended",
                     answer_format(extension, "from {from:time} by {by}[: {reason}]"));
    }
    output_field(
        output, "ballots",
        answer_format(poll, "{ballots} of {roll.heads} on the roll (weight {roll.weight})"));
    poll_hidden_print(cli, poll);
    output_field(output, "recused", answer_text(poll, "recused"));
    output_field(output, "constitution", answer_format(poll, "[version {constitution}]"));
    output_field(output, "imported", answer_text(poll, "imported.source"));
    output_field(output, "  sha256", answer_text(poll, "imported.sha256"));
    output_field(output, "  date", answer_text(poll, "imported.date"));
}

static int run_show(struct cli *cli)
{
    struct answer poll =
        cli_ask(cli, "poll.get", PARAMS(param_text("id", args_word(&cli->args, 0))));
    lost_check_poll(cli, args_word(&cli->args, 0), answer_is(poll, "state", "closed"));
    if (cli_printed(cli, "poll", poll)) {
        return cli->status;
    }
    bool final = !answer_is(poll, "state", "open");
    print_poll(cli, poll);
    discussion_print_poll(cli, poll);
    if (answer_has(poll, "description")) {
        output_print(&cli->output, OUTPUT_PLAIN, "\n");
        output_block(&cli->output, 2, answer_text(poll, "description"));
    }
    answer_foreach (question, poll, "questions") {
        output_print(&cli->output, OUTPUT_PLAIN, "\n");
        count_print_in(&cli->output, question, poll, final);
        count_wording(&cli->output, question);
        if (!final) {
            TRY(consent_print_plan(cli, answer_at(question, "effects")));
        }
        if (!final) {
            TRY(consent_print_options(cli, question));
        }
    }
    count_delegation(&cli->output, poll, final);
    return 0;
}

static const char *right_of(struct answer voter, void *context)
{
    (void)context;
    return answer_has(voter, "elector") ? "yes" : "reviews only";
}

static const char *has_voted(struct answer voter, void *context)
{
    (void)context;
    if (answer_has(voter, "void") && !answer_has(voter, "voted")) {
        return answer_format(voter, "void ({void})[, by {carried_by}]");
    }
    return answer_has(voter, "voted")           ? "yes"
           : answer_is(voter, "carried_by", "") ? "no"
                                                : answer_format(voter, "by {carried_by}");
}

static enum output_style style_of_voter(struct answer voter)
{
    return answer_has(voter, "voted") ? OUTPUT_GOOD : OUTPUT_DIM;
}

static const struct listing_column roll_columns[] = {
    {"MEMBER", OUTPUT_LEFT, .template = "{member}"},
    {"WEIGHT", OUTPUT_RIGHT, .template = "{weight}"},
    {"VOTES", OUTPUT_LEFT, .text = right_of},
    {"HAS VOTED", OUTPUT_LEFT, .text = has_voted, .style = style_of_voter},
    {"GROUPS", OUTPUT_WRAP, .template = "{classes:list}"},
    {"EXPERT IN", OUTPUT_WRAP, .template = "{domains:list}"},
    {0},
};

static bool is_missing(struct answer voter, void *context)
{
    (void)context;
    return answer_has(voter, "elector") && !answer_has(voter, "voted");
}

static int run_roll(struct cli *cli)
{
    bool missing = args_given(&cli->args, "missing");
    const struct listing listing = {.method = "poll.roll",
                                    .cursor = "member",
                                    .schema = "roll",
                                    .nothing = missing ? "everybody has voted"
                                                       : "nobody is on the roll",
                                    .columns = roll_columns,
                                    .is_shown = missing ? is_missing : NULL};
    return listing_show(cli, &listing, PARAMS(param_text("id", args_word(&cli->args, 0))));
}

static const struct args_option roll_options[] = {
    {.name = "missing", .help = "Show only members who may vote and have not voted"},
    LISTING_PAGE_OPTIONS,
    ARGS_END};

static const struct args_option open_options[] = {
    {.name = "title", .argument = "TEXT", .help = "The poll's title"},
    {.name = "description", .argument = "TEXT", .help = "What voters should know, in Markdown"},
    {.name = "question",
     .argument = "SPEC",
     .help = "A question: ID[,policy=ID][,proposal=ID][,supersedes=POLL/QUESTION][,title=TEXT]; "
             "the title comes last and may have commas; repeat the option for more questions",
     .repeatable = true},
    {.name = "proposal",
     .argument = "ID",
     .help = "Add a question about this proposal, with the same id; can be repeated",
     .repeatable = true},
    {.name = "option",
     .argument = "ID[=TITLE]",
     .help = "An option to choose, such as fox='A red fox'; without a title, the proposal with "
             "this id, if there is one",
     .repeatable = true},
    {.name = "candidate",
     .argument = "MEMBER",
     .help = "An option that is a member, who can then withdraw from the poll",
     .repeatable = true},
    {.name = "winners",
     .argument = "N",
     .help = "How many options win (default 1)",
     .repeatable = true},
    {.name = "none",
     .argument = "TITLE",
     .help = "What it means to choose none of the options, such as 'Keep the old logo'",
     .repeatable = true},
    {.name = "order",
     .argument = "ORDER",
     .help = "shuffled: each voter sees the options in another order; fixed: as listed here, the "
             "default if all ids begin with a digit, as dates and amounts do",
     .repeatable = true},
    {.name = "policy",
     .argument = "ID",
     .help = "The policy for questions that do not name one (default simple-majority, or approval "
             "with options, or else the constitution's plainest)"},
    {.name = "for",
     .argument = "DURATION",
     .help = "How long the poll is open, such as 90s, 1h30m or 2d"},
    {.name = "until",
     .argument = "TIME",
     .help = "The last moment to vote: " UNTIL_EXAMPLES
             "; the end of a day in your time zone (2026-08-01, friday); or '2 days'"},
    {.name = "group",
     .argument = "GROUP",
     .help = "Let only holders of one of these groups vote (default: all active members). Without "
             "a constitution, chair and expert:DOMAIN cannot be named",
     .repeatable = true},
    {.name = "class", .argument = "GROUP", .help = "The same as --group", .repeatable = true},
    {.name = "category",
     .argument = "NAME",
     .help = "The poll's category, for which members can have a delegate"},
    {.name = "delegation",
     .help = "Let delegates vote for members who do not vote themselves. These votes do not "
             "count for the quorum, unless the poll's --file says `delegation: {quorum: true}`"},
    {.name = "delegation-steps",
     .argument = "N",
     .help = "Also let delegates pass votes on, up to N steps (default 1)"},
    {.name = "sealed", .help = "Hide answers and reasons until the close, and then publish them"},
    {.name = "secret", .help = "Publish only the count, and never who answered what"},
    {.name = "second",
     .argument = "DURATION",
     .help = "Seal the poll. Once its ballots are public, let each voter revise within this time"},
    {.name = "least",
     .argument = "N",
     .help = "Count a secret poll only if it has at least N ballots (default 3)"},
    {.name = "open-within",
     .argument = "DURATION",
     .help =
         "How long a sealed or secret poll waits for its trustees after the close (default 7d)"},
    {.name = "time-back",
     .help = "Needless from state machine version 8 on, where an outage extends every poll"},
    {.name = "file",
     .argument = "FILE",
     .help = "Read the poll from a YAML or JSON file, in the format of poll.open in "
             "docs/reference/PROTOCOL.md; `for`, `until`, `sealed`, `secret`, `open_within` and a "
             "duration for `second` are possible too"},
    ARGS_END};

static const struct args_option extend_options[] = {
    {.name = "for", .argument = "DURATION", .help = "How much longer the poll is open, such as 2d"},
    {.name = "until", .argument = "TIME", .help = "The new last moment to vote: " UNTIL_EXAMPLES},
    {.name = "reason", .argument = "TEXT", .help = "The reason, shown with the poll"},
    ARGS_END};

static const struct args_option close_options[] = {
    {.name = "yes",
     .letter = 'y',
     .help = "Close it before its deadline without asking; without a terminal, it is needed unless "
             "all have voted"},
    ARGS_END};

static const struct args_option list_options[] = {
    {.name = "state", .argument = "STATE", .help = "open, closed or cancelled"},
    LISTING_OPTIONS("Show all polls", "Show only polls that are open, or ended since this time"),
    LISTING_AFTER_OPTION,
    ARGS_END};

#define ONE_ID .usage = "ID", .words_min = 1, .words_max = 1

static const struct command poll_commands[] = {
    {.verb = "open",
     .summary = "Open a poll (chair, or power polls)",
     .usage = "ID --title TEXT [--option ID[=TITLE]... | --question SPEC | --proposal ID]... "
              "(--for DURATION | --until TIME)",
     .details =
         "For a quick question, give --policy yes-or-no, choose-one, choose-several or rank: most "
         "votes win, without a quorum. `conclave policy list` shows the other policies, such as "
         "`approval`, `ranked` and `seats`. --option, --winners, --none and --order belong "
         "to the --question before them. Without --question, the poll's title is the "
         "question.\n\n"
         "Under a constitution this is a straw poll: it names no proposal and is never in "
         "force.\n\n"
         "--sealed and --secret need the cluster's trustees (docs/guides/HIDDEN_VOTES.md). Members "
         "vote as always, and their programs encrypt the ballots.\n\n"
         "The voters, their weights and the policies are fixed when the poll opens. A time without "
         "an offset is in your time zone (TZ). The output shows the closing time in UTC too.",
     .manual = "The command warns if a --group has no active member, if two options have the same "
               "title, and if this machine's clock is more than a second off. The poll closes by "
               "the cluster's time. See TIMES.",
     .examples = "conclave poll open lunch --title Lunch --question pizza,title='Pizza?' --for 1h\n"
                 "conclave poll open day --title 'Which day?' --option Monday --option Friday \\\n"
                 "  --policy choose-one --for 2d\n"
                 "conclave poll open logo --title 'Which logo?' --option fox='A fox' \\\n"
                 "  --option owl='An owl' --policy ranked --for 2d\n"
                 "conclave poll open leads --title 'Two leads' --option ada --option ben \\\n"
                 "  --option cyd --winners 2 --policy seats --until friday\n"
                 "conclave poll open minutes-0004 --title 'Minutes 0004' --proposal P-001 \\\n"
                 "  --proposal P-002 --policy super-majority-80 --until 'friday 17:00'\n"
                 "conclave poll open budget --title 'Raise the budget?' --question raise \\\n"
                 "  --sealed --for 2d --second 1d\n"
                 "conclave poll open minutes-0005 --file poll.json\n",
     .options = open_options,
     .words_min = 1,
     .words_max = 1,
     .run = poll_open_run},
    {.verb = "extend",
     .summary = "Give an open poll a later deadline (chair, power polls, or manager)",
     .usage = "ID (--for DURATION | --until TIME) [--reason TEXT]",
     .details = "A poll can be extended 3 times. A binding vote under a constitution can be "
                "extended once, by a manager, and only as far as `extend` in its track allows.",
     .examples = "conclave poll extend lunch --for 2d --reason 'Many are on holiday'\n",
     .options = extend_options,
     .words_min = 1,
     .words_max = 1,
     .run = poll_extend_run},
    {.verb = "close",
     .summary = "Close a poll now and decide it (chair, or power polls)",
     .details =
         "If the poll's time is not over, the command asks for confirmation on a terminal. "
         "The decisions record who closed the poll early.\n\n"
         "For a sealed or secret poll, the command waits up to --timeout for the trustees to "
         "open it. If too few answer, it names those that are missing, and the poll is "
         "decided when they return. A secret poll closes early only if all have voted.",
     .examples = "conclave poll close lunch\nconclave poll close lunch --yes\n",
     .options = close_options,
     ONE_ID,
     .run = run_close},
    {.verb = "list",
     .summary = "List the polls: the open ones, then those that ended last",
     .details = LISTING_DETAILS,
     .examples = "conclave poll list\nconclave poll list --since 7d\n"
                 "conclave poll list --state open --json\n",
     .options = list_options,
     .run = run_list},
    {.verb = "show",
     .summary = "Show a poll, its questions and their current results",
     .examples = "conclave poll show minutes-0004\n",
     ONE_ID,
     .run = run_show},
    {.verb = "key",
     .summary = "Check the key of a sealed or secret poll, and show its trustees",
     .details = "Makes the checks that `conclave vote` makes before it encrypts a ballot. Members "
                "who see the same fingerprint have the same trustees.",
     .examples = "conclave poll key budget\n",
     ONE_ID,
     .run = vote_hidden_run_key},
    {.verb = "roll",
     .summary = "List the members who may vote in a poll, and who has voted",
     .examples = "conclave poll roll minutes-0004\nconclave poll roll minutes-0004 --missing\n",
     .options = roll_options,
     ONE_ID,
     .run = run_roll},
};

const struct command_group cli_group_poll = {"poll", "Open, close and show polls", poll_commands,
                                             COUNT_OF(poll_commands)};
