/* See meeting_occurrence.h. */
#include "discussion/meeting_occurrence.h"

#include <string.h>
#include <time.h>

#include "discussion/meeting_clock.h"
#include "frame/listing.h"
#include "frame/own_clock.h"
#include "frame/session.h"
#include "frame/warnings.h"
#include "common/json/convert.h"

#define DAY_BYTES     32u
#define SHOWN_DEFAULT 10u
#define HALF_WEEK_MS  (84u * UINT64_C(3600000))

/* --- Showing --- */

static const struct listing_column columns[] = {
    {"DAY", OUTPUT_LEFT},
    {"STATUS", OUTPUT_LEFT},
    {"BEGINS", OUTPUT_LEFT},
    {"REASON", OUTPUT_SHRINK},
    {NULL, 0},
};

static void print_table(const struct output *output, const json_t *occurrences)
{
    struct output_table table;
    size_t i;
    const json_t *occurrence;
    listing_table_init(&table, columns);
    json_array_foreach(occurrences, i, occurrence)
    {
        char begins[UNTIL_BOTH_BYTES] = "";
        const char *status = convert_text(occurrence, "status");
        if (strcmp(status, "cancelled") != 0) {
            until_both_text(convert_u64(occurrence, "at"), begins);
        }
        output_table_cell(&table, convert_text(occurrence, "day"));
        output_table_styled(&table, strcmp(status, "regular") == 0 ? OUTPUT_DIM : OUTPUT_ACCENT,
                            status);
        output_table_cell(&table, begins);
        output_table_cell(&table, convert_text(occurrence, "reason"));
    }
    output_table_finish(&table, output, "no repetitions are coming");
}

int meeting_occurrences_run(struct cli *cli)
{
    struct body params;
    uint64_t limit;
    int status = session_number(cli, "limit", 1, LIMIT_PAGE_ITEMS, SHOWN_DEFAULT, &limit);
    if (status != 0) {
        return status;
    }
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    body_text(&params, "after", args_text(&cli->args, "after"));
    body_u64(&params, "limit", limit);
    json_t *page = session_query(cli, "meeting.occurrences", &params, &status);
    if (page != NULL && cli->output.json) {
        output_json(&cli->output, "occurrences", json_incref(page));
    } else if (page != NULL) {
        print_table(&cli->output, json_object_get(page, "items"));
    }
    json_decref(page);
    return status;
}

static bool has_ended(const json_t *meeting, const json_t *exception, uint64_t now_ms)
{
    uint64_t at_ms = convert_u64(exception, "at");
    return at_ms <= now_ms && now_ms - at_ms >= convert_u64(meeting, "for_ms");
}

void meeting_exceptions_print(struct cli *cli, const json_t *meeting, uint64_t now_ms)
{
    json_t *coming = json_array();
    size_t i;
    json_t *exception;
    json_array_foreach(json_object_get(meeting, "exceptions"), i, exception)
    {
        if (!has_ended(meeting, exception, now_ms)) {
            (void)json_array_append(coming, exception);
        }
    }
    if (json_array_size(coming) > 0 && !convert_is_null(meeting, "next")) {
        output_print(&cli->output, OUTPUT_BOLD, "\nExceptions\n");
        print_table(&cli->output, coming);
    }
    json_decref(coming);
}

/* Returns whether the meeting still has an exception. In another zone its day and its regular time
 * can differ, but by less than the week between two occurrences. */
static bool has_exception(const json_t *meeting, const json_t *wanted)
{
    size_t i;
    const json_t *exception;
    json_array_foreach(json_object_get(meeting, "exceptions"), i, exception)
    {
        uint64_t regular_ms = convert_u64(exception, "regular");
        uint64_t wanted_ms = convert_u64(wanted, "regular");
        if (regular_ms < wanted_ms + HALF_WEEK_MS && wanted_ms < regular_ms + HALF_WEEK_MS) {
            return true;
        }
    }
    return false;
}

void meeting_exceptions_warn_lost(struct cli *cli, const json_t *was, const json_t *meeting,
                                  uint64_t now_ms)
{
    size_t i;
    const json_t *exception;
    json_array_foreach(json_object_get(was, "exceptions"), i, exception)
    {
        const char *day = convert_text(exception, "day");
        if (!has_ended(was, exception, now_ms) && !has_exception(meeting, exception)) {
            warnings_now(cli,
                         "the occurrence of %s was %s, and this exception is dropped: check "
                         "`conclave meeting occurrences %s`",
                         day, convert_text(exception, "status"), convert_text(meeting, "id"));
        }
    }
}

/* --- Changing --- */

/* Writes the day that the user has typed as "2027-01-14". Returns 0 or the exit status. */
static int take_day(struct cli *cli, char day[DAY_BYTES])
{
    const char *text = args_word(&cli->args, 1);
    struct until until;
    struct tm parts;
    int status = session_connect(cli);
    if (status != 0) {
        return status;
    }
    bool valid = until_parse(text, own_clock_cluster_ms(cli), &until) && until.whole_day;
    time_t seconds = valid ? (time_t)(until.ms / 1000u) - 12 * 3600 : 0; /* about noon */
    return valid && localtime_r(&seconds, &parts) != NULL &&
                   strftime(day, DAY_BYTES, "%F", &parts) > 0
               ? 0
               : cli_usage(cli, "%s: not a day such as 2027-01-14, 14.1.2027 or thursday", text);
}

/* Submits meeting.set-occurrence. `done` is the verb of the line that reports success. */
static int set(struct cli *cli, const char *wanted, const char *done)
{
    const char *id = args_word(&cli->args, 0);
    char day[DAY_BYTES];
    char begins[UNTIL_BOTH_BYTES] = "";
    struct meeting_clock clock = {0};
    struct body body;
    json_t *reply;
    int status = take_day(cli, day);
    if (status == 0 && args_given(&cli->args, "at")) {
        status = meeting_clock_read(cli, 0, &clock);
    }
    if (status != 0) {
        return status;
    }
    body_init(&body);
    body_text(&body, "id", id);
    body_text(&body, "day", day);
    body_text(&body, "status", wanted);
    body_text(&body, "reason", args_text(&cli->args, "reason"));
    if (args_given(&cli->args, "at")) {
        body_u64(&body, "at", clock.at_ms);
        until_both_text(clock.at_ms, begins);
    }
    status = session_submit(cli, "meeting.set-occurrence", &body, &reply);
    return status != 0 ? status
                       : session_done(cli, reply, "%s %s on %s%s%s", done, id, day,
                                      begins[0] == '\0' ? "" : " to ", begins);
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
