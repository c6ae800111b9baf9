/* See meeting_occurrence.h. */
#include "commands/discussion/meeting_occurrence.h"

#include <string.h>
#include <time.h>

#include "shared/discussion/meeting_clock.h"
#include "shared/session/listing.h"
#include "shared/session/own_clock.h"
#include "shared/session/session.h"
#include "shell/frame/warnings.h"

#define DAY_BYTES     32u
#define SHOWN_DEFAULT 10u
#define HALF_WEEK_MS  (84u * UINT64_C(3600000))

/* --- Showing --- */

static enum output_style status_style(struct answer occurrence)
{
    return answer_is(occurrence, "status", "regular") ? OUTPUT_DIM : OUTPUT_ACCENT;
}

static const char *begins_cell(struct answer occurrence, void *context)
{
    (void)context;
    return answer_is(occurrence, "status", "cancelled")
               ? ""
               : until_both_time(occurrence.scope, answer_u64(occurrence, "at"));
}

static const struct listing_column columns[] = {
    {"DAY", OUTPUT_LEFT, "{day}"},
    {"STATUS", OUTPUT_LEFT, "{status}", .style = status_style},
    {"BEGINS", OUTPUT_LEFT, .text = begins_cell},
    {"REASON", OUTPUT_SHRINK, "{reason}"},
    {NULL},
};

static void print_table(const struct output *output, struct answer occurrences)
{
    struct output_table table;
    listing_table_init(&table, columns);
    answer_foreach (occurrence, occurrences, "") {
        listing_add_row(&table, columns, occurrence, NULL);
    }
    output_table_finish(&table, output, "no repetitions are coming");
}

int meeting_occurrences_run(struct cli *cli)
{
    uint64_t limit;
    TRY(cli_number(cli, "limit", 1, LIMIT_PAGE_ITEMS, SHOWN_DEFAULT, &limit));
    struct answer page = cli_ask(cli, "meeting.occurrences",
                                 PARAMS(param_text("id", args_word(&cli->args, 0)),
                                        param_text("after", args_text(&cli->args, "after")),
                                        param_number("limit", limit)));
    if (cli_printed(cli, "occurrences", page)) {
        return cli->status;
    }
    print_table(&cli->output, answer_at(page, "items"));
    return 0;
}

static bool has_ended(struct answer meeting, struct answer exception, uint64_t now_ms)
{
    uint64_t at_ms = answer_u64(exception, "at");
    return at_ms <= now_ms && now_ms - at_ms >= answer_u64(meeting, "for_ms");
}

void meeting_exceptions_print(struct cli *cli, struct answer meeting, uint64_t now_ms)
{
    struct answer coming = answer_own(meeting.scope, json_array());
    if (answer_has(meeting, "make_up")) {
        output_field(&cli->output, "make up",
                     answer_format(meeting, "it did no business on {make_up.day}: conclave meeting "
                                            "move {id} {make_up.day} --at TIME"));
    }
    answer_foreach (exception, meeting, "exceptions") {
        if (!has_ended(meeting, exception, now_ms)) {
            (void)json_array_append(coming.json, exception.json);
        }
    }
    if (answer_count(coming, "") > 0 && answer_has(meeting, "next")) {
        output_print(&cli->output, OUTPUT_BOLD, "\nExceptions\n");
        print_table(&cli->output, coming);
    }
}

/* Returns whether the meeting still has the exception `wanted`. A change of zone can shift its day
 * and its regular time, so times within half a week count as the same occurrence. */
static bool has_exception(struct answer meeting, struct answer wanted)
{
    answer_foreach (exception, meeting, "exceptions") {
        uint64_t regular_ms = answer_u64(exception, "regular");
        uint64_t wanted_ms = answer_u64(wanted, "regular");
        if (regular_ms < wanted_ms + HALF_WEEK_MS && wanted_ms < regular_ms + HALF_WEEK_MS) {
            return true;
        }
    }
    return false;
}

void meeting_exceptions_warn_lost(struct cli *cli, struct answer before, struct answer meeting,
                                  uint64_t now_ms)
{
    answer_foreach (exception, before, "exceptions") {
        const char *day = answer_text(exception, "day");
        if (!has_ended(before, exception, now_ms) && !has_exception(meeting, exception)) {
            warnings_now(cli,
                         "the occurrence of %s was %s, and this exception is dropped: check "
                         "`conclave meeting occurrences %s`",
                         day, answer_text(exception, "status"), answer_text(meeting, "id"));
        }
    }
}

/* --- Changing --- */

/* Writes the day that the user has typed as "2027-01-14". Returns 0 or the exit status. */
static int read_day(struct cli *cli, char day[DAY_BYTES])
{
    const char *text = args_word(&cli->args, 1);
    struct until until;
    struct tm parts;
    TRY(session_connect(cli));
    bool valid = until_parse(text, own_clock_cluster_ms(cli), &until) && until.whole_day;
    /* `until.ms` is the end of the day, so 12 hours earlier is about noon. */
    time_t seconds = valid ? (time_t)(until.ms / 1000u) - 12 * 3600 : 0;
    return valid && localtime_r(&seconds, &parts) != NULL &&
                   strftime(day, DAY_BYTES, "%F", &parts) > 0
               ? 0
               : cli_usage(cli, "%s: not a day such as 2027-01-14, 14.1.2027 or thursday", text);
}

/* Submits meeting.set-occurrence. `done` is the verb of the line that reports success. */
static int set(struct cli *cli, const char *wanted, const char *done)
{
    const char *id = args_word(&cli->args, 0);
    bool is_moved = args_given(&cli->args, "at");
    char day[DAY_BYTES];
    struct meeting_clock clock = {0};
    TRY(read_day(cli, day));
    if (is_moved) {
        TRY(meeting_clock_read(cli, 0, &clock));
    }
    struct answer reply = cli_submit(cli, "meeting.set-occurrence",
                                     PARAMS(param_text("id", id), param_text("day", day),
                                            param_text("status", wanted),
                                            param_text("reason", args_text(&cli->args, "reason")),
                                            param_if(is_moved, param_number("at", clock.at_ms))));
    return cli_done(cli, reply,
                    scope_join(&cli->scope, " to ",
                               scope_format(&cli->scope, "%s %s on %s", done, id, day),
                               is_moved ? until_both_time(&cli->scope, clock.at_ms) : ""));
}

int meeting_skip_run(struct cli *cli)
{
    return set(cli, "cancelled", "cancelled");
}

int meeting_move_run(struct cli *cli)
{
    return args_given(&cli->args, "at")
               ? set(cli, "moved", "moved")
               : cli_usage(cli, "say when it begins instead, such as --at 'tuesday 16:00'");
}

int meeting_restore_run(struct cli *cli)
{
    return set(cli, "regular", "restored");
}
