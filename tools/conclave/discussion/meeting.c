/* conclave meeting: calls, changes and shows meetings. `meeting cancel` is a plain command
 * (frame/plain.h). */
#include <inttypes.h>
#include <string.h>
#include <strings.h>

#include "codec/utf8.h"
#include "discussion/meeting_agenda.h"
#include "discussion/meeting_topics.h"
#include "discussion/thread.h"
#include "frame/commands.h"
#include "frame/format.h"
#include "frame/listing.h"
#include "frame/own_clock.h"
#include "frame/session.h"
#include "frame/until.h"
#include "json/convert.h"
#include "proposals/track_text.h"

#define BEGINS_BYTES (FORMAT_TIME_BYTES + UNTIL_TEXT_BYTES + 8u)

/* --- Calling and changing --- */

/* Writes the time in --at to `body` and to `at_ms`. Returns 0 or the exit status. */
static int take_beginning(struct cli *cli, struct body *body, uint64_t *at_ms)
{
    const char *text = args_text(&cli->args, "at");
    struct until until;
    if (text == NULL) {
        return 0;
    }
    int status = session_connect(cli);
    if (status != 0) {
        return status;
    }
    uint64_t now_ms = own_clock_cluster_ms(cli);
    bool after_in = strncasecmp(text, "in ", 3) == 0;
    if (!until_parse(after_in ? text + 3 : text, now_ms, &until) ||
        (after_in && until.kind != UNTIL_DURATION) || until.ms > INT64_MAX - now_ms) {
        return cli_usage(cli,
                         "--at %s: not a time such as 'monday 16:00', '31.12.2026 16:00', "
                         "2026-12-31T16:00 (UTC), or "
                         "'in 2 hours'",
                         text);
    }
    if (until.whole_day) {
        return cli_usage(cli, "--at %s: the time of day is missing, as in '%s 16:00'", text, text);
    }
    status = own_clock_check_zone(cli, &until);
    if (status != 0) {
        return status;
    }
    *at_ms = until.kind == UNTIL_DURATION ? now_ms + until.ms : until.ms;
    body_u64(body, "at", *at_ms);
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

/* Prints the topics of the new agenda, and then the result of the command. */
static int finish(struct cli *cli, json_t *reply, const char *done, uint64_t at_ms,
                  const json_t *agenda)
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
    if (at_ms > 0) {
        write_begins(at_ms, begins);
    }
    return session_done(cli, reply, "%s %s%s%s", done, args_word(&cli->args, 0),
                        at_ms > 0 ? ", which begins " : "", begins);
}

/* Writes the options that call and update share, and submits the command. */
static int submit(struct cli *cli, const char *kind, const char *done, struct body *body)
{
    uint64_t at_ms = 0;
    json_t *agenda = NULL;
    json_t *reply;
    int status = take_beginning(cli, body, &at_ms);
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
        status = cli_usage(cli, "nothing to change: give --title, --at, --for, --repeat, --place, "
                                "--agenda or --add");
    }
    if (status == 0) {
        status = session_submit(cli, kind, body, &reply);
        status = status == 0 ? finish(cli, reply, done, at_ms, agenda) : status;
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
    return submit(cli, "meeting.call", "called", &body);
}

static int run_update(struct cli *cli)
{
    struct body body;
    body_init(&body);
    body_text(&body, "id", args_word(&cli->args, 0));
    body_text(&body, "title", args_text(&cli->args, "title"));
    return submit(cli, "meeting.update", "changed", &body);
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
    char text[BEGINS_BYTES + LIMIT_ID_BYTES];
    output_field(output, "meeting", convert_text(meeting, "id"));
    output_field(output, "title", convert_text(meeting, "title"));
    output_field(output, "state", state_of(meeting, now_ms));
    output_field(output, "reason", convert_text(meeting, "reason"));
    write_begins(convert_u64(meeting, convert_is_null(meeting, "next") ? "at" : "next"), text);
    output_field(output, "begins", text);
    track_duration_text(convert_u64(meeting, "for_ms"), lasts);
    output_field(output, "lasts", lasts);
    output_field(output, "repeats", convert_text(meeting, "repeat"));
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
    json_t *topics = meeting_topics(cli, json_object_get(meeting, "agenda"), &status);
    if (topics != NULL) {
        (void)json_object_set_new(meeting, "topics", topics);
        status = print_with_notes(cli, meeting);
    }
    json_decref(meeting);
    return status;
}

/* --- The commands --- */

#define AT_OPTION                                                                                \
    {                                                                                            \
        .name = "at", .argument = "TIME",                                                        \
        .help = "When it begins: 'monday 16:00' in your time zone, 2026-12-31T16:00 in UTC, or " \
                "'in 2 hours'"                                                                   \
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
    PLACE_OPTION,
    {.name = "agenda", .argument = "TOPIC", .help = "A topic; again for more", .repeatable = true},
    ARGS_END};

static const struct args_option update_options[] = {
    {.name = "title", .argument = "TEXT", .help = "The new title"},
    AT_OPTION,
    {.name = "for", .argument = "DURATION", .help = "How long it lasts"},
    REPEAT_OPTION,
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

#define TOPIC_DETAILS                                                                         \
    "TOPIC is the id of a proposal, a poll or a meeting, POLL/QUESTION for a decision, or a " \
    "text. "

static const struct command meeting_commands[] = {
    {.verb = "call",
     .summary = "Call a meeting (chairs)",
     .usage = "ID TITLE --at TIME [--for DURATION] [--repeat WORD] [--place TEXT] [--agenda "
              "TOPIC]...",
     .details = TOPIC_DETAILS "A meeting that repeats keeps its time in UTC, also when clocks "
                              "change to summer time.",
     .examples = "conclave meeting call weekly 'Weekly meeting' --at 'monday 16:00' --repeat "
                 "weekly --agenda P-001 --agenda Holidays\n",
     .options = call_options,
     .words_min = 2,
     .words_max = 2,
     .run = run_call},
    {.verb = "update",
     .summary = "Change a meeting (chairs)",
     .usage = "ID [--title TEXT] [--at TIME] [--for DURATION] [--repeat WORD] [--place TEXT] "
              "[--agenda TOPIC]... [--add TOPIC]...",
     .details = TOPIC_DETAILS "--at moves all repetitions.",
     .examples = "conclave meeting update weekly --at 'tuesday 15:00'\n"
                 "conclave meeting update weekly --add 'Summer party'\n",
     .options = update_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_update},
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
