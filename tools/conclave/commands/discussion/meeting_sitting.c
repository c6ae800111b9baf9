/* See meeting_sitting.h. */
#include "commands/discussion/meeting_sitting.h"

#include <string.h>

#include "shell/arguments/until.h"
#include "client/report/minutes/minutes.h"
#include "client/report/timezone.h"
#include "client/answer/pager.h"
#include "client/words/meeting.h"
#include "client/words/name.h"
#include "client/words/time.h"
#include "commands/discussion/meeting_preside.h"
#include "commands/discussion/comment_text.h"
#include "shell/files/out_file.h"
#include "shared/session/own_clock.h"
#include "shared/session/session.h"

#define MINUTES_BYTES (64u * 1024u * 1024u)

/* --- Attendance --- */

static int attend(struct cli *cli, bool leaves)
{
    const char *id = args_word(&cli->args, 0);
    struct answer reply =
        cli_submit(cli, "meeting.attend",
                   PARAMS(param_text("id", id), param_if(leaves, param_flag("leave", true))));
    return cli_done(cli, reply,
                    scope_format(&cli->scope, leaves ? "you have left %s" : "you are present at %s",
                                 scope_safe(&cli->scope, id)));
}

int meeting_attend_run(struct cli *cli)
{
    return attend(cli, false);
}

int meeting_leave_run(struct cli *cli)
{
    return attend(cli, true);
}

static void print_line(const struct output *output, const char *text)
{
    output_print(output, OUTPUT_PLAIN, "  ");
    output_safe(output, OUTPUT_PLAIN, text);
    output_print(output, OUTPUT_PLAIN, "\n");
}

void meeting_sitting_print(struct cli *cli, struct answer sitting)
{
    const struct output *output = &cli->output;
    meeting_preside_print(cli, sitting);
    if (answer_count(sitting, "waiting") > 0) {
        output_print(output, OUTPUT_BOLD, "\nProposals that wait for a meeting\n");
    }
    answer_foreach (waiting, sitting, "waiting") {
        const char *obstacle =
            answer_has(waiting, "has_notice")
                ? (answer_has(waiting, "carried") ? "carried over" : "")
                : words_say(&cli->scope, "meeting.too_soon", "length",
                            words_length(&cli->scope, answer_u64(waiting, "notice_ms")));
        print_line(output, words_note(&cli->scope, answer_format(waiting, "{proposal}: {title}"),
                                      words_commas(&cli->scope, answer_text(waiting, "step"),
                                                   obstacle, words_nominations_stay(waiting))));
    }
    if (answer_has(sitting, "more_waiting")) {
        print_line(output, "and more: conclave proposal list");
    }
    if (answer_count(sitting, "elections") > 0) {
        output_print(output, OUTPUT_BOLD, "\nElections during the meeting\n");
    }
    answer_foreach (group, sitting, "elections") {
        print_line(output, answer_text(group, ""));
    }
    if (!answer_has(sitting, "arrival") ||
        answer_u64(sitting, "arrival") > own_clock_cluster_ms(cli)) {
        return;
    }
    output_print(output, OUTPUT_BOLD, "\nAttendance\n");
    print_line(output, words_present(sitting));
    answer_foreach (quorum, words_meeting_quorums(sitting), "") {
        print_line(output, answer_text(quorum, ""));
    }
    output_print(output, OUTPUT_DIM, "  to be counted as present: conclave meeting attend %s\n",
                 answer_text(sitting, "meeting"));
}

/* --- Minutes --- */

/* Finds the occurrence that began on the day that the user has typed, in the user's time zone.
 * With `held`, it need not have a record. Returns 0 or the exit status. */
static int find_occurrence(struct cli *cli, const char *text, bool held, uint64_t *at_ms)
{
    const char *id = args_word(&cli->args, 0);
    char zone[TIMEZONE_BYTES];
    struct until until;
    own_clock_zone(zone);
    TRY(session_connect(cli));
    if (!until_parse(text, own_clock_cluster_ms(cli), &until) || !until.whole_day) {
        return cli_usage(cli, "%s: not a day such as 2027-01-14 or 14.1.2027", text);
    }
    uint64_t day = timezone_day(zone, until.ms - DAY_MS / 2);
    struct pager sittings = pager_open(cli_source(cli), "id", "meeting.sittings",
                                       PARAMS(param_text("id", id), param_flag("held", held)));
    sittings.after = scope_number(&cli->scope, timezone_day_start(zone, day + 1));
    sittings.wanted = 1;
    pager_foreach (sitting, &sittings) {
        *at_ms = timezone_day(zone, answer_u64(sitting, "at")) == day ? answer_u64(sitting, "at")
                                                                      : 0;
    }
    if (sittings.code != CONCLAVE_OK || *at_ms != 0) {
        return cli->status;
    }
    return cli_error(cli, CONCLAVE_NOT_FOUND,
                     scope_format(&cli->scope, "`conclave meeting sittings %s%s` lists the days",
                                  id, held ? " --held" : ""),
                     "meeting %s %s %s", id, held ? "did not begin on" : "has no minutes of", text);
}

/* Chooses the format by --format, or by the name of the file. Returns 0 or the exit status. */
static int choose_format(struct cli *cli, bool *is_html)
{
    const char *format = args_text(&cli->args, "format");
    const char *path = args_text(&cli->args, "out");
    if (cli->output.json && (format != NULL || path != NULL)) {
        return cli_usage(cli, "--json excludes --format and --out");
    }
    const char *extension = path == NULL || strrchr(path, '.') == NULL ? "" : strrchr(path, '.');
    *is_html = format != NULL ? strcmp(format, "html") == 0
                              : strcmp(extension, ".html") == 0 || strcmp(extension, ".htm") == 0;
    return format == NULL || *is_html || strcmp(format, "markdown") == 0
               ? 0
               : cli_usage(cli, "--format %s: not markdown or html", format);
}

static int put_minutes(struct cli *cli, struct answer minutes, bool is_html)
{
    const char *path = args_text(&cli->args, "out");
    struct buffer text;
    int status = 0;
    buffer_init(&text, MINUTES_BYTES);
    (is_html ? meeting_minutes_write_html : meeting_minutes_write_markdown)(minutes, &text);
    if (text.status != CONCLAVE_OK) {
        status = cli_error(cli, text.status, NULL, "cannot write the minutes");
    } else if (path == NULL) {
        (void)fwrite(text.data, 1, text.size, cli->output.file);
    } else if ((status = out_file_write(cli, path, buffer_slice(&text), NULL)) == 0 &&
               !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "wrote %s\n", path);
    }
    buffer_close(&text);
    return status;
}

int meeting_minutes_run(struct cli *cli)
{
    char zone[TIMEZONE_BYTES];
    struct meeting_minutes_request request = {.meeting = args_word(&cli->args, 0), .zone = zone};
    bool is_html = false;
    own_clock_zone(zone);
    TRY(choose_format(cli, &is_html));
    TRY(cli_number(cli, "revision", 1, UINT32_MAX, 0, &request.revision));
    TRY(session_connect(cli));
    if (args_word(&cli->args, 1) != NULL) {
        TRY(find_occurrence(cli, args_word(&cli->args, 1), false, &request.at_ms));
    }
    words_use_names(&cli->scope, cli_source(cli));
    words_begin_document(&cli->scope, cli_source(cli));
    struct answer minutes = meeting_minutes_make(cli_source(cli), &request);
    if (minutes.json == NULL && cli->status == 0) {
        return cli_error(cli, CONCLAVE_NO_MEMORY, NULL, "cannot make the minutes");
    }
    if (minutes.json != NULL && request.revision > answer_u64(minutes, "written.revision")) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "without --revision you get the latest",
                         "these minutes have no revision %s", args_text(&cli->args, "revision"));
    }
    return cli_printed(cli, "minutes", minutes) ? cli->status : put_minutes(cli, minutes, is_html);
}

/* Finds the occurrence of --day, or else the last that has begun. Returns 0 or the exit status. */
static int find_held(struct cli *cli, const char *id, uint64_t *at_ms)
{
    if (args_given(&cli->args, "day")) {
        return find_occurrence(cli, args_text(&cli->args, "day"), true, at_ms);
    }
    struct answer page =
        cli_ask(cli, "meeting.sittings",
                PARAMS(param_text("id", id), param_flag("held", true), param_number("limit", 1)));
    *at_ms = answer_u64(page, "items.0.at");
    return page.json == NULL || *at_ms != 0
               ? cli->status
               : cli_error(cli, CONCLAVE_NOT_FOUND, "", "meeting %s has not begun yet", id);
}

int meeting_write_minutes_run(struct cli *cli)
{
    static const struct text_kind kind = {"text", LIMIT_PROPOSAL_BODY_BYTES};
    const char *id = args_word(&cli->args, 0);
    struct answer shown = answer_borrow(&cli->scope, NULL); /* the revision in the editor */
    const char *text;
    uint64_t at_ms = 0;
    uint64_t base;
    TRY(find_held(cli, id, &at_ms));
    if (args_word(&cli->args, 1) == NULL && !args_given(&cli->args, "file")) {
        shown = cli_ask(
            cli, "meeting.revisions",
            PARAMS(param_text("id", id), param_number("at", at_ms), param_number("limit", 1)));
        TRY(cli->status);
    }
    const char *about = scope_format(&cli->scope, "the minutes of %s of %s", id,
                                     until_both_time(&cli->scope, at_ms));
    TRY(cli_number(cli, "base", 0, UINT32_MAX, answer_u64(shown, "items.0.id"), &base));
    TRY(comment_text_read_as(cli, &kind, answer_text(shown, "items.0.text"), about, &text));
    struct answer reply = cli_submit(cli, "meeting.write-minutes",
                                     PARAMS(param_text("id", id), param_number("at", at_ms),
                                            param_text("text", text), param_number("base", base)));
    if (reply.json == NULL) {
        comment_text_keep(cli, slice_of_text(text));
    }
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "wrote revision %s of %s",
                                 answer_text(reply, "result.revision"), about));
}
