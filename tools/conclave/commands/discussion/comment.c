/* conclave comment: discusses proposals, polls, decisions and meetings. The commands that take no
 * comment text, such as `comment resolve`, are implemented by commands/plain.h. */
#include <inttypes.h>
#include <string.h>

#include "common/base/decimal.h"
#include "shared/discussion/mention_warnings.h"
#include "shared/session/listing.h"
#include "shared/session/member_id.h"
#include "shared/session/own_clock.h"
#include "shared/session/past.h"
#include "shared/session/session.h"
#include "commands/discussion/comment_text.h"
#include "shared/discussion/discussion.h"
#include "commands/discussion/thread.h"

/* Asks for the comment whose number is the first word. Sets cli->status after a failure. */
static struct answer ask_comment(struct cli *cli, bool with_hidden)
{
    const char *word = args_word(&cli->args, 0);
    uint64_t number;
    if (!decimal_parse_u64(word + (word[0] == '#'), &number) || number == 0) {
        cli->status = cli_usage(cli, "%s is not the number of a comment, such as 12", word);
        return answer_borrow(&cli->scope, NULL);
    }
    return cli_ask(
        cli, "comment.get",
        PARAMS(param_number("comment", number), param_if(with_hidden, param_flag("hidden", true))));
}

/* --- Writing --- */

/* Submits a new comment. `reply_to` is the comment that it answers, or 0. `about` is the note in
 * the editor. */
static int submit(struct cli *cli, const char *on, uint64_t reply_to, const char *about)
{
    const char *text;
    TRY(member_id_option(cli, "voter"));
    TRY(comment_text_read(cli, "", about, &text));
    struct answer reply =
        cli_submit(cli, "comment.add",
                   PARAMS(param_text("on", on), param_text("body", text),
                          param_text("kind", args_text(&cli->args, "kind")),
                          param_text("voter", args_text(&cli->args, "voter")),
                          param_if(reply_to > 0, param_number("reply_to", reply_to))));
    if (reply.json == NULL) {
        comment_text_keep(cli, slice_of_text(text));
        return cli->status;
    }
    mention_warnings_give(cli, answer_u64(reply, "result.comment"), text);
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "added comment %s on %s",
                                 answer_text(reply, "result.comment"), on));
}

static int run_add(struct cli *cli)
{
    struct discussion subject;
    uint64_t reply_to;
    TRY(discussion_find(cli, &cli->scope, args_word(&cli->args, 0), &subject));
    TRY(cli_number(cli, "reply-to", 1, UINT64_MAX - 1, 0, &reply_to));
    return submit(cli, subject.on, reply_to,
                  scope_format(&cli->scope, "It is about %s.", subject.on));
}

static int run_reply(struct cli *cli)
{
    struct answer parent = ask_comment(cli, false);
    if (parent.json == NULL) {
        return cli->status;
    }
    return submit(cli, answer_text(parent, "on"), answer_u64(parent, "comment"),
                  answer_format(parent, "It answers comment {comment} of {author}:\n\n{body}"));
}

static int run_edit(struct cli *cli)
{
    struct answer comment = ask_comment(cli, true);
    uint64_t number = answer_u64(comment, "comment");
    const char *text;
    TRY(comment.json == NULL ? cli->status : session_load_key(cli));
    if (!answer_is(comment, "author", cli->author)) {
        return cli_error(cli, CONCLAVE_NOT_AUTHOR, "", "comment %" PRIu64 " is by %s, not by %s",
                         number, answer_text(comment, "author"), cli->author);
    }
    TRY(comment_text_read(cli, answer_text(comment, "body"),
                          answer_format(comment, "It is comment {comment} on {on}."), &text));
    if (answer_is(comment, "body", text)) {
        return cli_error(cli, CONCLAVE_USAGE, "",
                         "comment %" PRIu64 " has this text already: nothing was changed", number);
    }
    struct answer reply = cli_submit(
        cli, "comment.edit", PARAMS(param_number("comment", number), param_text("body", text)));
    if (reply.json == NULL) {
        comment_text_keep(cli, slice_of_text(text));
        return cli->status;
    }
    mention_warnings_give(cli, number, text);
    return cli_done(cli, reply, answer_format(comment, "edited comment {comment}"));
}

/* --- Reading --- */

/* Writes the filters of comment.list. Returns 0 or the exit status. */
static int write_filters(struct cli *cli, const char *on, struct body *params)
{
    const char *since = args_text(&cli->args, "since");
    uint64_t since_ms = 0;
    uint64_t last;
    TRY(cli_number(cli, "last", 1, UINT64_MAX - 1, 0, &last));
    if (since != NULL) {
        TRY(past_read_option_at(cli, "since", own_clock_cluster_ms(cli), true, &since_ms));
    }
    params_write(PARAMS(param_text("on", on),
                        param_if(since != NULL, param_number("since", since_ms)),
                        param_if(last > 0, param_number("last", last)),
                        param_if(args_given(&cli->args, "open"), param_flag("open", true)),
                        param_if(args_given(&cli->args, "hidden"), param_flag("hidden", true))),
                 params);
    return 0;
}

/* Prints the numbers of comments on a subject, and the comments that pass the filters. */
static int list(struct cli *cli, const struct discussion *subject)
{
    struct json_stream stream;
    struct pager comments = pager_open(cli_source(cli), "comment", "comment.list");
    TRY(comments.code != CONCLAVE_OK ? cli->status : listing_read_options(cli, &comments));
    TRY(write_filters(cli, subject->on, comments.params));
    json_stream_open(&stream, &cli->output, "comments");
    int status = 0;
    for (bool is_first = true; status == 0 && pager_next(&comments); is_first = false) {
        if (cli->output.json) {
            listing_print_json(&stream, comments.page.json, comments.is_last);
            continue;
        }
        if (is_first) {
            output_safe(&cli->output, OUTPUT_BOLD, subject->on);
            output_print(&cli->output, OUTPUT_PLAIN, ": %s\n",
                         discussion_counts_text(subject->counts));
        }
        status = thread_print_page(cli, answer_at(comments.page, "items"));
    }
    status = comments.code == CONCLAVE_OK ? status : cli->status;
    return cli->output.json ? json_stream_close(&stream, status) : status;
}

/* Shows the threads of the proposals that a poll asks about. */
static int list_proposals(struct cli *cli, const char *id)
{
    struct answer poll = cli_ask(cli, "poll.get", PARAMS(param_text("id", id)));
    answer_foreach (question, poll, "questions") {
        if (!answer_has(question, "proposal")) {
            continue;
        }
        struct discussion subject;
        TRY(discussion_find(cli, &cli->scope, answer_format(question, "proposal/{proposal}"),
                            &subject));
        output_print(&cli->output, OUTPUT_PLAIN, "\n");
        TRY(list(cli, &subject));
    }
    return poll.json == NULL ? cli->status : 0;
}

static int run_list(struct cli *cli)
{
    struct discussion subject;
    TRY(discussion_find(cli, &cli->scope, args_word(&cli->args, 0), &subject));
    TRY(list(cli, &subject));
    bool is_poll = strncmp(subject.on, "poll/", strlen("poll/")) == 0;
    return is_poll && !cli->output.json ? list_proposals(cli, subject.on + strlen("poll/")) : 0;
}

static int run_show(struct cli *cli)
{
    struct answer comment = ask_comment(cli, args_given(&cli->args, "hidden"));
    if (cli_printed(cli, "comment", comment)) {
        return cli->status;
    }
    const struct output *output = &cli->output;
    output_field(output, "on", answer_text(comment, "on"));
    output_print(output, OUTPUT_PLAIN, "\n");
    thread_print_comment(output, comment, 0, true, own_clock_cluster_ms(cli));
    for (size_t i = answer_count(comment, "versions"); i > 1; i--) {
        struct answer version = answer_item(answer_at(comment, "versions"), i - 2);
        output_print(output, OUTPUT_DIM, "\nearlier text of %s\n",
                     answer_format(version, "{time:time}"));
        thread_print_text(output, 4, version, "body");
    }
    return 0;
}

#define FILE_OPTION                                                   \
    {                                                                 \
        .name = "file", .argument = "FILE",                           \
        .help = "Read the text from this file (- for standard input)" \
    }
#define KIND_OPTION                                                  \
    {                                                                \
        .name = "kind", .argument = "KIND",                          \
        .help = "comment (default), question, suggestion or concern" \
    }
#define HIDDEN_OPTION                                                      \
    {                                                                      \
        .name = "hidden", .help = "Also show the texts of hidden comments" \
    }

static const struct args_option add_options[] = {
    KIND_OPTION,
    FILE_OPTION,
    {.name = "reply-to", .argument = "N", .help = "The number of the comment that it answers"},
    {.name = "voter", .argument = "ID", .help = "On a poll: the voter whose reasons it answers"},
    ARGS_END};
static const struct args_option reply_options[] = {KIND_OPTION, FILE_OPTION, ARGS_END};
static const struct args_option edit_options[] = {FILE_OPTION, ARGS_END};
static const struct args_option show_options[] = {HIDDEN_OPTION, ARGS_END};
static const struct args_option list_options[] = {
    {.name = "open", .help = "Show only open questions and concerns"},
    {.name = "since",
     .argument = "TIME",
     .help = "Show only comments since then: 2h, yesterday, monday, 2026-08-01"},
    {.name = "last", .argument = "N", .help = "Show only the N latest comments"},
    HIDDEN_OPTION,
    {.name = "limit", .argument = "N", .help = "Show at most N comments (default: all)"},
    {.name = "after", .argument = "N", .help = "Start after the comment with this number"},
    ARGS_END};

#define SUBJECT_DETAILS                                                                          \
    "SUBJECT is the id of a proposal, a poll or a meeting, or POLL/QUESTION for a decision. If " \
    "several have the same id, write proposal/ID, poll/ID or meeting/ID. "
#define TEXT_DETAILS "Without TEXT and --file, your editor opens."

static const struct command comment_commands[] = {
    {.verb = "add",
     .summary = "Comment on a proposal, poll, decision or meeting",
     .usage = "SUBJECT [TEXT] [--kind KIND] [--file FILE] [--reply-to N] [--voter ID]",
     .details = SUBJECT_DETAILS
     "The text is Markdown, with 16 KiB at most. @ID mentions a member, "
     "who then finds the comment in their to-do list. Questions and "
     "concerns are open until you, a chair or a manager resolve them. " TEXT_DETAILS,
     .manual = "A mention that reaches nobody gets a warning.",
     .examples = "conclave comment add P-001 'I like it.'\n"
                 "conclave comment add P-001 --kind question 'Who pays for it, @bob?'\n"
                 "conclave comment add lunch --voter bob 'Why only on Mondays?'\n",
     .options = add_options,
     .words_min = 1,
     .words_max = 2,
     .run = run_add},
    {.verb = "reply",
     .summary = "Answer a comment",
     .usage = "N [TEXT] [--kind KIND] [--file FILE]",
     .details = TEXT_DETAILS,
     .examples = "conclave comment reply 12 'The treasury does.'\n",
     .options = reply_options,
     .words_min = 1,
     .words_max = 2,
     .run = run_reply},
    {.verb = "edit",
     .summary = "Change the text of your comment",
     .usage = "N [TEXT] [--file FILE]",
     .details = "Earlier texts stay readable. " TEXT_DETAILS,
     .examples = "conclave comment edit 12 'The treasury pays.'\n",
     .options = edit_options,
     .words_min = 1,
     .words_max = 2,
     .run = run_edit},
    {.verb = "list",
     .summary = "Show the discussion of a proposal, poll, decision or meeting",
     .usage = "SUBJECT [--open] [--since TIME] [--last N] [--hidden]",
     .details = SUBJECT_DETAILS "Replies are indented below the comment that they answer. After "
                                "the thread of a poll come those of its proposals.",
     .examples = "conclave comment list P-001\n"
                 "conclave comment list P-001 --open\n"
                 "conclave comment list P-001 --since yesterday\n",
     .options = list_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_list},
    {.verb = "show",
     .summary = "Show a comment with its earlier texts",
     .usage = "N [--hidden]",
     .examples = "conclave comment show 12\n",
     .options = show_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_show},
};

const struct command_group cli_group_comment = {"comment",
                                                "Discuss proposals, polls, decisions and meetings",
                                                comment_commands, COUNT_OF(comment_commands)};
