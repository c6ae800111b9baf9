/* conclave comment: discusses proposals, polls, decisions and meetings. The commands that need no
 * text of their own, such as `comment resolve`, are plain ones (frame/plain.h). */
#include <inttypes.h>
#include <string.h>

#include "common/base/decimal.h"
#include "discussion/mention_warnings.h"
#include "frame/commands.h"
#include "client/answer/format.h"
#include "frame/listing.h"
#include "frame/member_id.h"
#include "frame/own_clock.h"
#include "arguments/past.h"
#include "frame/session.h"
#include "common/json/convert.h"
#include "discussion/comment_text.h"
#include "discussion/discussion.h"
#include "discussion/thread.h"

#define ABOUT_BYTES (2u * LIMIT_COMMENT_BYTES)

/* Reads the number of a comment from the first word. Returns 0 or the exit status. */
static int take_number(struct cli *cli, uint64_t *number)
{
    const char *word = args_word(&cli->args, 0);
    const char *digits = word[0] == '#' ? word + 1 : word;
    return decimal_parse_u64(digits, number) && *number > 0
               ? 0
               : cli_usage(cli, "%s is not the number of a comment, such as 12", word);
}

static json_t *get_comment(struct cli *cli, uint64_t number, bool hidden, int *status)
{
    struct body params;
    body_init(&params);
    body_u64(&params, "comment", number);
    if (hidden) {
        body_bool(&params, "hidden", true);
    }
    return session_query(cli, "comment.get", &params, status);
}

/* --- Writing --- */

/* Submits a new comment. `parent` is the comment that it answers, or NULL. */
static int submit(struct cli *cli, const char *on, const json_t *parent)
{
    struct buffer text;
    struct body body;
    json_t *reply;
    char about[ABOUT_BYTES];
    uint64_t reply_to = convert_u64(parent, "comment");
    int status = 0;
    if (parent == NULL) {
        status = session_number(cli, "reply-to", 1, UINT64_MAX - 1, 0, &reply_to);
        snprintf(about, sizeof about, "It is about %s.", on);
    } else {
        snprintf(about, sizeof about, "It answers comment %" PRIu64 " of %s:\n\n%s", reply_to,
                 convert_text(parent, "author"), convert_text(parent, "body"));
    }
    status = status == 0 ? member_id_option(cli, "voter") : status;
    if (status != 0) {
        return status;
    }
    buffer_init(&text, LIMIT_FRAME_BYTES);
    status = comment_text_take(cli, args_word(&cli->args, 1), "", about, &text);
    if (status == 0) {
        body_init(&body);
        body_text(&body, "on", on);
        body_text(&body, "body", (const char *)text.data);
        body_text(&body, "kind", args_text(&cli->args, "kind"));
        body_text(&body, "voter", args_text(&cli->args, "voter"));
        if (reply_to > 0) {
            body_u64(&body, "reply_to", reply_to);
        }
        status = session_submit(cli, "comment.add", &body, &reply);
        if (status != 0) {
            comment_text_keep(cli, &text);
        } else {
            mention_warnings_give(cli, convert_u64(json_object_get(reply, "result"), "comment"),
                                  (const char *)text.data);
        }
    }
    buffer_close(&text);
    return status == 0 ? session_done(cli, reply, "added comment %s on %s",
                                      convert_text(json_object_get(reply, "result"), "comment"), on)
                       : status;
}

static int run_add(struct cli *cli)
{
    char on[DISCUSSION_ON_BYTES];
    json_t *counts;
    int status = discussion_find(cli, args_word(&cli->args, 0), on, &counts);
    if (status == 0) {
        json_decref(counts);
        status = submit(cli, on, NULL);
    }
    return status;
}

static int run_reply(struct cli *cli)
{
    uint64_t number;
    char on[DISCUSSION_ON_BYTES];
    int status = take_number(cli, &number);
    json_t *parent = status == 0 ? get_comment(cli, number, false, &status) : NULL;
    if (parent == NULL) {
        return status;
    }
    snprintf(on, sizeof on, "%s", convert_text(parent, "on"));
    status = submit(cli, on, parent);
    json_decref(parent);
    return status;
}

static int run_edit(struct cli *cli)
{
    struct buffer text;
    struct body body;
    json_t *reply;
    uint64_t number;
    char about[DISCUSSION_ON_BYTES + 64];
    int status = take_number(cli, &number);
    json_t *comment = status == 0 ? get_comment(cli, number, true, &status) : NULL;
    if (comment == NULL) {
        return status;
    }
    buffer_init(&text, LIMIT_FRAME_BYTES);
    status = session_load_key(cli);
    if (status == 0 && strcmp(cli->author, convert_text(comment, "author")) != 0) {
        status = cli_error(cli, CONCLAVE_NOT_AUTHOR, "", "comment %" PRIu64 " is by %s, not by %s",
                           number, convert_text(comment, "author"), cli->author);
    }
    if (status == 0) {
        snprintf(about, sizeof about, "It is comment %" PRIu64 " on %s.", number,
                 convert_text(comment, "on"));
        status = comment_text_take(cli, args_word(&cli->args, 1), convert_text(comment, "body"),
                                   about, &text);
    }
    if (status == 0 && strcmp((const char *)text.data, convert_text(comment, "body")) == 0) {
        status = cli_error(cli, CONCLAVE_USAGE, "",
                           "comment %" PRIu64 " has this text already: nothing was changed",
                           number);
    }
    json_decref(comment);
    if (status == 0) {
        body_init(&body);
        body_u64(&body, "comment", number);
        body_text(&body, "body", (const char *)text.data);
        status = session_submit(cli, "comment.edit", &body, &reply);
        if (status != 0) {
            comment_text_keep(cli, &text);
        } else {
            mention_warnings_give(cli, number, (const char *)text.data);
        }
    }
    buffer_close(&text);
    return status == 0 ? session_done(cli, reply, "edited comment %" PRIu64, number) : status;
}

/* --- Reading --- */

/* Writes the filters of comment.list. Returns 0 or the exit status. */
static int take_filters(struct cli *cli, const char *on, struct body *params)
{
    const char *since = args_text(&cli->args, "since");
    uint64_t since_ms = 0;
    uint64_t last;
    int status = session_number(cli, "last", 1, UINT64_MAX - 1, 0, &last);
    if (status == 0 && since != NULL) {
        status = past_take_at(cli, "since", own_clock_cluster_ms(cli), true, &since_ms);
    }
    if (status != 0) {
        return status;
    }
    body_text(params, "on", on);
    if (since != NULL) {
        body_u64(params, "since", since_ms);
    }
    if (last > 0) {
        body_u64(params, "last", last);
    }
    if (args_given(&cli->args, "open")) {
        body_bool(params, "open", true);
    }
    if (args_given(&cli->args, "hidden")) {
        body_bool(params, "hidden", true);
    }
    return 0;
}

static void print_counts(const struct output *output, const char *on, const json_t *counts)
{
    char text[DISCUSSION_COUNTS_BYTES];
    discussion_write_counts(counts, text);
    output_safe(output, OUTPUT_BOLD, on);
    output_print(output, OUTPUT_PLAIN, ": %s\n", text);
}

/* Shows the numbers of one subject's thread, and those of its comments that the filters want. */
static int list(struct cli *cli, const char *on, const json_t *counts)
{
    struct pages pages;
    struct json_stream stream;
    pages_open(&pages, cli, "comment.list", "comment", NULL);
    pages_take_options(&pages);
    if (pages.status == 0) {
        pages.status = take_filters(cli, on, &pages.params);
    }
    json_stream_open(&stream, &cli->output, "comments");
    for (bool is_first = true; pages_next(&pages); is_first = false) {
        if (cli->output.json) {
            listing_print_json(&stream, pages.page, pages.is_last);
            continue;
        }
        if (is_first) {
            print_counts(&cli->output, on, counts);
        }
        pages.status = thread_print_page(cli, pages.items);
    }
    int status = pages_close(&pages);
    return cli->output.json ? json_stream_close(&stream, status) : status;
}

/* Shows the threads of the proposals that a poll asks about. */
static int list_proposals(struct cli *cli, const char *poll)
{
    struct body params;
    int status;
    size_t i;
    const json_t *question;
    body_init(&params);
    body_text(&params, "id", poll);
    json_t *answer = session_query(cli, "poll.get", &params, &status);
    json_array_foreach(json_object_get(answer, "questions"), i, question)
    {
        char name[DISCUSSION_ON_BYTES];
        char on[DISCUSSION_ON_BYTES];
        json_t *counts = NULL;
        if (status != 0 || convert_is_null(question, "proposal")) {
            continue;
        }
        snprintf(name, sizeof name, "proposal/%s", convert_text(question, "proposal"));
        status = discussion_find(cli, name, on, &counts);
        if (status == 0) {
            output_print(&cli->output, OUTPUT_PLAIN, "\n");
            status = list(cli, on, counts);
        }
        json_decref(counts);
    }
    json_decref(answer);
    return status;
}

static int run_list(struct cli *cli)
{
    char on[DISCUSSION_ON_BYTES];
    json_t *counts;
    int status = discussion_find(cli, args_word(&cli->args, 0), on, &counts);
    if (status != 0) {
        return status;
    }
    status = list(cli, on, counts);
    json_decref(counts);
    bool poll = strncmp(on, "poll/", sizeof "poll/" - 1) == 0;
    return status == 0 && poll && !cli->output.json ? list_proposals(cli, on + sizeof "poll/" - 1)
                                                    : status;
}

static int run_show(struct cli *cli)
{
    uint64_t number;
    int status = take_number(cli, &number);
    json_t *comment =
        status == 0 ? get_comment(cli, number, args_given(&cli->args, "hidden"), &status) : NULL;
    if (comment == NULL) {
        return status;
    }
    if (cli->output.json) {
        output_json(&cli->output, "comment", comment);
        return 0;
    }
    const struct output *output = &cli->output;
    const json_t *versions = json_object_get(comment, "versions");
    output_field(output, "on", convert_text(comment, "on"));
    output_print(output, OUTPUT_PLAIN, "\n");
    thread_print_comment(output, comment, 0, true, own_clock_cluster_ms(cli));
    for (size_t i = json_array_size(versions); i > 1; i--) {
        const json_t *version = json_array_get(versions, i - 2);
        char time[FORMAT_TIME_BYTES];
        format_time(convert_u64(version, "time"), time);
        output_print(output, OUTPUT_DIM, "\nearlier text of %s\n", time);
        thread_print_text(output, 4, convert_text(version, "body"));
    }
    json_decref(comment);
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
     "concerns are open until you or a chair resolve them. " TEXT_DETAILS,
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
                                                comment_commands, COMMANDS_COUNT(comment_commands)};
