/* conclave meeting: calls, changes and shows meetings. `meeting cancel` is a plain command
 * (frame/plain.h). */
#include <string.h>
#include <time.h>

#include "common/codec/utf8.h"
#include "discussion/meeting_agenda.h"
#include "discussion/meeting_clock.h"
#include "discussion/meeting_occurrence.h"
#include "discussion/meeting_topics.h"
#include "discussion/thread.h"
#include "frame/commands.h"
#include "client/answer/format.h"
#include "frame/listing.h"
#include "frame/own_clock.h"
#include "frame/session.h"
#include "arguments/until.h"
#include "frame/warnings.h"
#include "common/json/convert.h"
#include "proposals/track_text.h"

#define BEGINS_BYTES (FORMAT_TIME_BYTES + UNTIL_TEXT_BYTES + 8u)

/* --- Calling and changing --- */

#define MONTHLY_LAST_DAY 28

static int day_of_month(int64_t time_s)
{
    time_t seconds = (time_t)time_s;
    struct tm parts;
    return gmtime_r(&seconds, &parts) == NULL ? 0 : parts.tm_mday;
}

/* Returns whether the command sends the zone of `clock`. `was` is the meeting before, or NULL. */
static bool sends_zone(const struct cli *cli, const struct meeting_clock *clock, const json_t *was,
                       const char *repeat)
{
    const char *name = convert_text(json_object_get(was, "zone"), "name");
    int64_t at_s = (int64_t)(clock->at_ms / 1000u);
    if (args_given(&cli->args, "zone")) {
        return true;
    }
    if (!clock->has_zones || !args_given(&cli->args, "at")) {
        return false;
    }
    /* Scripts call monthly meetings by times in UTC whose local day not all months have. */
    bool needs_utc = strcmp(repeat, "monthly") == 0 && !clock->is_local &&
                     day_of_month(at_s) <= MONTHLY_LAST_DAY &&
                     day_of_month(at_s + zone_offset_at(&clock->zone, at_s)) > MONTHLY_LAST_DAY;
    return name[0] == '\0' ? !needs_utc : strcmp(name, clock->zone.name) == 0;
}

/* Writes the fields for --at and --zone, and sets `at_ms`. Returns 0 or the exit status. */
static int take_times(struct cli *cli, const json_t *was, struct body *body, uint64_t *at_ms)
{
    struct meeting_clock clock;
    const char *repeat = args_given(&cli->args, "repeat") ? args_text(&cli->args, "repeat")
                                                          : convert_text(was, "repeat");
    int status = meeting_clock_read(cli, convert_u64(was, "at"), &clock);
    if (status != 0) {
        return status;
    }
    *at_ms = clock.at_ms;
    if (args_given(&cli->args, "at")) {
        body_u64(body, "at", clock.at_ms);
    }
    if (sends_zone(cli, &clock, was, repeat)) {
        meeting_clock_write_zone(&clock, body);
    } else if ((strcmp(repeat, "weekly") == 0 || strcmp(repeat, "monthly") == 0) &&
               convert_is_null(was, "zone") && !zone_is_utc(&clock.zone)) {
        warnings_now(
            cli, "the meeting repeats by the day and time in UTC, not in your time zone %s: %s",
            clock.zone.name,
            clock.has_zones ? "--zone gives it a time zone"
                            : "time zones need state machine version 5 (conclave cluster upgrade)");
    }
    return 0;
}

static int take_duration(struct cli *cli, struct body *body)
{
    const char *text = args_text(&cli->args, "for");
    uint64_t for_ms;
    if (text == NULL) {
        return 0;
    }
    if (!until_parse_duration(text, &for_ms) || for_ms == 0 || for_ms > LIMIT_MEETING_MS) {
        return cli_usage(cli, "--for %s: not a duration up to a week, such as 1h or 90m", text);
    }
    body_u64(body, "for_ms", for_ms);
    return 0;
}

/* Adds the topics in an option to `agenda`. Returns 0 or the exit status. */
static int take_topics(struct cli *cli, const char *option, json_t *agenda)
{
    int status = 0;
    for (size_t i = 0; i < args_count(&cli->args, option) && status == 0; i++) {
        const char *text = args_nth(&cli->args, option, i);
        if (!codec_utf8_valid(slice_of_text(text))) {
            return cli_usage(cli, "--%s: topic %zu is not valid UTF-8", option, i + 1);
        }
        status = text[0] == '\0' ? 0 : meeting_topic_add(cli, text, agenda);
    }
    return status == 0 && json_array_size(agenda) > LIMIT_AGENDA
               ? cli_usage(cli, "an agenda has at most %u topics", LIMIT_AGENDA)
               : status;
}

static json_t *get_meeting(struct cli *cli, const char *id, int *status)
{
    struct body params;
    body_init(&params);
    body_text(&params, "id", id);
    return session_query(cli, "meeting.get", &params, status);
}

/* Returns the meeting of the command line, or NULL. Prints no error. */
static json_t *try_meeting(struct cli *cli, enum conclave_code *code)
{
    struct body params;
    body_init(&params);
    body_text(&params, "id", args_word(&cli->args, 0));
    return session_try(cli, "meeting.get", &params, code);
}

/* Makes the agenda: the topics in --agenda, or those that the meeting has, and the topics in --add.
 * Sets `agenda` to NULL if neither option was given. */
static int take_agenda(struct cli *cli, json_t **agenda)
{
    int status = 0;
    *agenda = NULL;
    if (!args_given(&cli->args, "agenda") && !args_given(&cli->args, "add")) {
        return 0;
    }
    if (args_given(&cli->args, "agenda")) {
        *agenda = json_array();
        status = take_topics(cli, "agenda", *agenda);
    } else {
        json_t *meeting = get_meeting(cli, args_word(&cli->args, 0), &status);
        *agenda = json_incref(json_object_get(meeting, "agenda"));
        json_decref(meeting);
    }
    return status == 0 ? take_topics(cli, "add", *agenda) : status;
}

/* Writes "2026-12-28 16:00:00Z", followed by the user's local time if that differs. */
static void write_begins(uint64_t next_ms, char text[BEGINS_BYTES])
{
    char time[FORMAT_TIME_BYTES];
    char local[UNTIL_TEXT_BYTES];
    format_time(next_ms, time);
    until_local_text(next_ms, local);
    (void)snprintf(text, BEGINS_BYTES, "%s%s%s", time, local[0] == '\0' ? "" : ", here ", local);
}

/* Reads the meeting after a change of its times. Warns of exceptions that it has lost, and writes
 * its local time to `text`. The command has succeeded, so a failure here is not an error. */
static void look_again(struct cli *cli, const json_t *was, char text[MEETING_CLOCK_TEXT_BYTES])
{
    enum conclave_code code;
    json_t *meeting = try_meeting(cli, &code);
    if (meeting != NULL) {
        meeting_exceptions_warn_lost(cli, was, meeting, own_clock_cluster_ms(cli));
    }
    if (!convert_is_null(meeting, "repeat") || args_given(&cli->args, "zone")) {
        meeting_clock_text(meeting, text);
    }
    json_decref(meeting);
}

/* Prints the topics of the new agenda, and then the result of the command. `local` is a text of
 * meeting_clock_text. */
static int finish(struct cli *cli, json_t *reply, const char *done, uint64_t at_ms,
                  const char *local, const json_t *agenda)
{
    char begins[BEGINS_BYTES] = "";
    size_t i;
    const json_t *topic;
    if (!cli->output.json && !cli->output.quiet) {
        json_array_foreach(agenda, i, topic)
        {
            output_print(&cli->output, OUTPUT_PLAIN, "%3zu. ", i + 1);
            const char *text = json_string_value(topic);
            /* A word with a digit looks like an id, so the user should know that it became a
             * text. */
            bool is_id = strpbrk(text, "0123456789") != NULL && strpbrk(text, " /") == NULL;
            output_safe(&cli->output, OUTPUT_PLAIN, text);
            output_print(&cli->output, OUTPUT_DIM, "%s\n",
                         is_id ? "  (a text, because nothing has this id)" : "");
        }
    }
    if (local[0] != '\0' && !cli->output.json && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "takes place ");
        output_safe(&cli->output, OUTPUT_PLAIN, local);
        output_print(&cli->output, OUTPUT_PLAIN, "\n");
    }
    if (at_ms > 0) {
        write_begins(at_ms, begins);
    }
    return session_done(cli, reply, "%s %s%s%s", done, args_word(&cli->args, 0),
                        at_ms > 0 ? ", which begins " : "", begins);
}

static bool changes_times(const struct cli *cli)
{
    return args_given(&cli->args, "at") || args_given(&cli->args, "zone") ||
           args_given(&cli->args, "repeat");
}

/* Writes the options that call and update share, and submits the command. `was` is the meeting
 * before a change of its times, or NULL. */
static int submit(struct cli *cli, const char *kind, const char *done, const json_t *was,
                  struct body *body)
{
    char local[MEETING_CLOCK_TEXT_BYTES] = "";
    uint64_t at_ms = 0;
    json_t *agenda = NULL;
    json_t *reply;
    int status = changes_times(cli) ? take_times(cli, was, body, &at_ms) : 0;
    if (status == 0) {
        status = take_duration(cli, body);
    }
    if (status == 0) {
        status = take_agenda(cli, &agenda);
    }
    body_text(body, "repeat", args_text(&cli->args, "repeat"));
    body_text(body, "place", args_text(&cli->args, "place"));
    body_json(body, "agenda", agenda);
    if (status == 0 && body->count < 2) {
        status = cli_usage(cli, "nothing to change: give --title, --at, --for, --repeat, --zone, "
                                "--place, --agenda or --add");
    }
    if (status == 0) {
        status = session_submit(cli, kind, body, &reply);
        if (status == 0 && changes_times(cli)) {
            look_again(cli, was, local);
        }
        status = status == 0 ? finish(cli, reply, done, at_ms, local, agenda) : status;
    } else {
        body_close(body);
    }
    json_decref(agenda);
    return status;
}

static int run_call(struct cli *cli)
{
    struct body body;
    if (!args_given(&cli->args, "at")) {
        return cli_usage(cli, "say when it begins, such as --at 'monday 16:00'");
    }
    body_init(&body);
    body_text(&body, "id", args_word(&cli->args, 0));
    body_text(&body, "title", args_word(&cli->args, 1));
    if (!args_given(&cli->args, "for")) {
        body_u64(&body, "for_ms", 3600000u);
    }
    return submit(cli, "meeting.call", "called", NULL, &body);
}

static int run_update(struct cli *cli)
{
    struct body body;
    enum conclave_code code = CONCLAVE_OK;
    int status = changes_times(cli) ? session_connect(cli) : 0;
    json_t *was = status == 0 && changes_times(cli) ? try_meeting(cli, &code) : NULL;
    /* An unknown meeting is left to the refusal of the command, which says more. */
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        was = get_meeting(cli, args_word(&cli->args, 0), &status);
    }
    if (status == 0) {
        body_init(&body);
        body_text(&body, "id", args_word(&cli->args, 0));
        body_text(&body, "title", args_text(&cli->args, "title"));
        status = submit(cli, "meeting.update", "changed", was, &body);
    }
    json_decref(was);
    return status;
}

/* --- Showing --- */

/* Returns "coming", "running", "over" or "cancelled". */
static const char *state_of(const json_t *meeting, uint64_t now_ms)
{
    return strcmp(convert_text(meeting, "status"), "cancelled") == 0 ? "cancelled"
           : convert_is_null(meeting, "next")                        ? "over"
           : convert_u64(meeting, "next") <= now_ms                  ? "running"
                                                                     : "coming";
}

static const struct listing_column columns[] = {
    {"ID", OUTPUT_LEFT},     {"TITLE", OUTPUT_SHRINK},
    {"STATE", OUTPUT_LEFT},  {"BEGINS", OUTPUT_LEFT},
    {"LASTS", OUTPUT_LEFT},  {"REPEATS", OUTPUT_LEFT},
    {"PLACE", OUTPUT_SPARE}, {NULL, 0},
};

/* `context` is the struct cli. */
static void add_row(struct output_table *table, const json_t *meeting, void *context)
{
    uint64_t now_ms = own_clock_cluster_ms(context);
    char begins[FORMAT_TIME_BYTES];
    char lasts[FORMAT_DURATION_BYTES];
    bool comes = !convert_is_null(meeting, "next");
    format_time(convert_u64(meeting, comes ? "next" : "at"), begins);
    track_duration_text(convert_u64(meeting, "for_ms"), lasts);
    output_table_cell(table, convert_text(meeting, "id"));
    output_table_cell(table, convert_text(meeting, "title"));
    output_table_styled(table, comes ? OUTPUT_ACCENT : OUTPUT_DIM, state_of(meeting, now_ms));
    output_table_cell(table, begins);
    output_table_cell(table, lasts);
    output_table_cell(table, convert_text(meeting, "repeat"));
    output_table_cell(table, convert_text(meeting, "place"));
}

static int run_list(struct cli *cli)
{
    struct body params;
    bool all = args_given(&cli->args, "all") || args_given(&cli->args, "since");
    body_init(&params);
    if (!all) {
        body_bool(&params, "coming", true);
    }
    const struct listing listing = {.method = "meeting.list",
                                    .cursor = "id",
                                    .schema = "meetings",
                                    .nothing = all ? "no meetings" : "no meeting is coming",
                                    .columns = columns,
                                    .add_row = add_row,
                                    .context = cli,
                                    .is_short = true,
                                    .is_recent = all};
    return listing_run(cli, &listing, &params);
}

static void print_meeting(struct cli *cli, const json_t *meeting, uint64_t now_ms)
{
    const struct output *output = &cli->output;
    char time[FORMAT_TIME_BYTES];
    char lasts[FORMAT_DURATION_BYTES];
    char text[BEGINS_BYTES + MEETING_CLOCK_TEXT_BYTES];
    output_field(output, "meeting", convert_text(meeting, "id"));
    output_field(output, "title", convert_text(meeting, "title"));
    output_field(output, "state", state_of(meeting, now_ms));
    output_field(output, "reason", convert_text(meeting, "reason"));
    write_begins(convert_u64(meeting, convert_is_null(meeting, "next") ? "at" : "next"), text);
    output_field(output, "begins", text);
    track_duration_text(convert_u64(meeting, "for_ms"), lasts);
    output_field(output, "lasts", lasts);
    output_field(output, "repeats", convert_text(meeting, "repeat"));
    meeting_clock_text(meeting, text);
    output_field(output, "local", text);
    output_field(output, "place", convert_text(meeting, "place"));
    format_time(convert_u64(meeting, "time"), time);
    (void)snprintf(text, sizeof text, "%s by %s", time, convert_text(meeting, "author"));
    output_field(output, "called", text);
}

/* Prints all but the notes. */
static void print_head(struct cli *cli, const json_t *meeting, bool has_notes)
{
    const struct output *output = &cli->output;
    const char *id = convert_text(meeting, "id");
    const json_t *topics = json_object_get(meeting, "topics");
    print_meeting(cli, meeting, own_clock_cluster_ms(cli));
    meeting_exceptions_print(cli, meeting, own_clock_cluster_ms(cli));
    output_print(output, OUTPUT_BOLD, "\nAgenda\n");
    meeting_topics_print(output, topics);
    if (json_array_size(topics) == 0) {
        output_print(output, OUTPUT_DIM, "  none; conclave meeting agenda %s proposes one\n", id);
    }
    output_print(output, OUTPUT_BOLD, "\nNotes\n");
    if (!has_notes) {
        output_print(output, OUTPUT_DIM, "  none; conclave comment add meeting/%s writes some\n",
                     id);
    }
}

/* Prints the meeting with its notes, which are the comments on it. Returns the exit status. */
static int print_with_notes(struct cli *cli, const json_t *meeting)
{
    char on[sizeof "meeting/" + LIMIT_ID_BYTES];
    struct body params;
    struct pages pages;
    struct json_stream stream;
    (void)snprintf(on, sizeof on, "meeting/%s", convert_text(meeting, "id"));
    body_init(&params);
    body_text(&params, "on", on);
    pages_open(&pages, cli, "comment.list", "comment", &params);
    json_stream_open(&stream, &cli->output, "meeting");
    for (bool is_first = true; pages_next(&pages); is_first = false) {
        if (cli->output.json) {
            json_stream_fields(&stream, is_first ? meeting : NULL);
            json_stream_items(&stream, "notes", pages.items);
            continue;
        }
        if (is_first) {
            print_head(cli, meeting, json_array_size(pages.items) > 0);
        }
        pages.status = thread_print_page(cli, pages.items);
    }
    int status = pages_close(&pages);
    return cli->output.json ? json_stream_close(&stream, status) : status;
}

static int run_show(struct cli *cli)
{
    int status;
    json_t *meeting = get_meeting(cli, args_word(&cli->args, 0), &status);
    if (meeting == NULL) {
        return status;
    }
    if (!cli->output.json) {
        meeting_clock_warn_outdated(cli, meeting, own_clock_cluster_ms(cli));
    }
    json_t *topics = meeting_topics(cli, json_object_get(meeting, "agenda"), &status);
    if (topics != NULL) {
        (void)json_object_set_new(meeting, "topics", topics);
        status = print_with_notes(cli, meeting);
    }
    json_decref(meeting);
    return status;
}

/* --- The commands --- */

#define AT_OPTION                                                     \
    {                                                                 \
        .name = "at", .argument = "TIME",                             \
        .help = "When it begins: " UNTIL_EXAMPLES ", or 'in 2 hours'" \
    }
#define ZONE_OPTION(help_)                                  \
    {                                                       \
        .name = "zone", .argument = "ZONE", .help = (help_) \
    }
#define REASON_OPTION                                                              \
    {                                                                              \
        .name = "reason", .argument = "TEXT", .help = "Why; everybody can read it" \
    }
#define REPEAT_OPTION                                                            \
    {                                                                            \
        .name = "repeat", .argument = "WORD", .help = "weekly, monthly or never" \
    }
#define PLACE_OPTION                                                                     \
    {                                                                                    \
        .name = "place", .argument = "TEXT", .help = "Where it is: an address or a link" \
    }

static const struct args_option call_options[] = {
    AT_OPTION,
    {.name = "for", .argument = "DURATION", .help = "How long it lasts (default: 1h)"},
    REPEAT_OPTION,
    ZONE_OPTION("The time zone of the meeting and of --at, such as Europe/Berlin (default: yours)"),
    PLACE_OPTION,
    {.name = "agenda", .argument = "TOPIC", .help = "A topic; again for more", .repeatable = true},
    ARGS_END};

static const struct args_option update_options[] = {
    {.name = "title", .argument = "TEXT", .help = "The new title"},
    AT_OPTION,
    {.name = "for", .argument = "DURATION", .help = "How long it lasts"},
    REPEAT_OPTION,
    ZONE_OPTION(
        "Another time zone for the meeting and for --at, or the same one to renew its rules"),
    PLACE_OPTION,
    {.name = "agenda",
     .argument = "TOPIC",
     .help = "A topic of the new agenda; again for more, or '' for none",
     .repeatable = true},
    {.name = "add",
     .argument = "TOPIC",
     .help = "A topic after those that the agenda has; again for more",
     .repeatable = true},
    ARGS_END};

static const struct args_option list_options[] = {
    LISTING_OPTIONS("Show all meetings, also past and cancelled ones, the latest first",
                    "Show the coming meetings, and those that ended since this time"),
    {.name = "after", .argument = "ID", .help = "Start after this meeting; with --all, sort by id"},
    ARGS_END};

static const struct args_option agenda_options[] = {
    {.name = "since",
     .argument = "TIME",
     .help = "Decisions from then on are topics (default: since the last meeting)"},
    {.name = "set", .help = "Write the topics as the meeting's agenda (chairs)"},
    ARGS_END};

static const struct args_option occurrences_options[] = {
    {.name = "limit", .argument = "N", .help = "Show N occurrences (default: 10)"},
    {.name = "after", .argument = "DAY", .help = "Start after this day, such as 2027-01-14"},
    ARGS_END};

static const struct args_option skip_options[] = {REASON_OPTION, ARGS_END};

static const struct args_option move_options[] = {
    AT_OPTION, ZONE_OPTION("The time zone of --at (default: yours)"), REASON_OPTION, ARGS_END};

#define DAY_DETAILS                                                                             \
    "DAY is the regular day of the occurrence in the meeting's time zone, such as 2027-01-14, " \
    "14.1.2027 or thursday. `conclave meeting occurrences` lists these days."

#define TOPIC_DETAILS                                                                         \
    "TOPIC is the id of a proposal, a poll or a meeting, POLL/QUESTION for a decision, or a " \
    "text. "

static const struct command meeting_commands[] = {
    {.verb = "call",
     .summary = "Call a meeting (chairs)",
     .usage = "ID TITLE --at TIME [--for DURATION] [--repeat WORD] [--zone ZONE] [--place TEXT] "
              "[--agenda TOPIC]...",
     .details = TOPIC_DETAILS "A meeting that repeats keeps its local time, also when clocks "
                              "change to summer time.",
     .examples = "conclave meeting call weekly 'Weekly meeting' --at 'monday 16:00' --repeat "
                 "weekly --agenda P-001 --agenda Holidays\n",
     .options = call_options,
     .words_min = 2,
     .words_max = 2,
     .run = run_call},
    {.verb = "update",
     .summary = "Change a meeting (chairs)",
     .usage = "ID [--title TEXT] [--at TIME] [--for DURATION] [--repeat WORD] [--zone ZONE] "
              "[--place TEXT] [--agenda TOPIC]... [--add TOPIC]...",
     .details = TOPIC_DETAILS "--at moves all repetitions, and `conclave meeting move` only "
                              "one. A meeting without a time zone gets yours with --at.",
     .examples = "conclave meeting update weekly --at 'tuesday 15:00'\n"
                 "conclave meeting update weekly --add 'Summer party'\n",
     .options = update_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_update},
    {.verb = "occurrences",
     .summary = "List the coming occurrences of a meeting that repeats",
     .usage = "ID [--limit N] [--after DAY]",
     .examples = "conclave meeting occurrences weekly\n",
     .options = occurrences_options,
     .words_min = 1,
     .words_max = 1,
     .run = meeting_occurrences_run},
    {.verb = "skip",
     .summary = "Cancel one occurrence of a meeting (chairs)",
     .usage = "ID DAY [--reason TEXT]",
     .details = DAY_DETAILS,
     .examples = "conclave meeting skip weekly 2027-03-29 --reason Easter\n",
     .options = skip_options,
     .words_min = 2,
     .words_max = 2,
     .run = meeting_skip_run},
    {.verb = "move",
     .summary = "Move one occurrence of a meeting (chairs)",
     .usage = "ID DAY --at TIME [--zone ZONE] [--reason TEXT]",
     .details = DAY_DETAILS,
     .examples = "conclave meeting move weekly monday --at 'tuesday 15:00'\n",
     .options = move_options,
     .words_min = 2,
     .words_max = 2,
     .run = meeting_move_run},
    {.verb = "restore",
     .summary = "Give a cancelled or moved occurrence its regular time again (chairs)",
     .usage = "ID DAY",
     .details = DAY_DETAILS,
     .examples = "conclave meeting restore weekly 2027-03-29\n",
     .words_min = 2,
     .words_max = 2,
     .run = meeting_restore_run},
    {.verb = "agenda",
     .summary = "Propose an agenda: what is open, late or decided",
     .usage = "[ID] [--since TIME] [--set]",
     .details = "Without ID, for the meeting that comes next. --set keeps the topics of the "
                "present agenda that are texts.",
     .examples = "conclave meeting agenda\nconclave meeting agenda weekly --set\n",
     .options = agenda_options,
     .words_max = 1,
     .run = meeting_agenda_run},
    {.verb = "list",
     .summary = "List the coming meetings, the soonest first",
     .usage = "[--all | --since TIME] [--limit N]",
     .examples = "conclave meeting list\nconclave meeting list --since 30d\n",
     .options = list_options,
     .run = run_list},
    {.verb = "show",
     .summary = "Show a meeting with its agenda and notes",
     .usage = "ID",
     .examples = "conclave meeting show weekly\n",
     .words_min = 1,
     .words_max = 1,
     .run = run_show},
};

const struct command_group cli_group_meeting = {"meeting", "Call meetings and plan their agendas",
                                                meeting_commands, COMMANDS_COUNT(meeting_commands)};
