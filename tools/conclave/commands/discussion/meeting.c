/* conclave meeting: calls, changes and shows meetings. `meeting cancel` is implemented by
 * commands/plain.h. */
#include <string.h>
#include <strings.h>
#include <time.h>

#include "client/words/time.h"
#include "common/codec/utf8.h"
#include "commands/discussion/meeting_agenda.h"
#include "shared/discussion/meeting_clock.h"
#include "commands/discussion/meeting_occurrence.h"
#include "commands/discussion/meeting_preside.h"
#include "commands/discussion/meeting_sitting.h"
#include "commands/discussion/meeting_topics.h"
#include "commands/discussion/thread.h"
#include "shared/session/listing.h"
#include "shared/session/own_clock.h"
#include "shared/session/session.h"
#include "shell/arguments/until.h"
#include "shell/frame/warnings.h"

/* --- Calling and changing --- */

#define MONTHLY_LAST_DAY 28
#define REPEAT_HELP \
    "weekly, fortnightly, monthly, quarterly, yearly, never, 'second tuesday', 'last friday' etc."

static int day_of_month(int64_t time_s)
{
    time_t seconds = (time_t)time_s;
    struct tm parts;
    return gmtime_r(&seconds, &parts) == NULL ? 0 : parts.tm_mday;
}

/* Returns whether the command sends the zone of `clock`. `before` is the meeting before an update.
 */
static bool sends_zone(const struct cli *cli, const struct meeting_clock *clock,
                       struct answer before, const char *repeat)
{
    const char *name = answer_text(before, "zone.name");
    int64_t at_s = (int64_t)(clock->at_ms / 1000u);
    if (args_given(&cli->args, "zone")) {
        return true;
    }
    if (!clock->has_zone || !args_given(&cli->args, "at")) {
        return false;
    }
    /* A monthly or quarterly meeting whose time was given in UTC stays in UTC if its local date is
     * a day that some months lack, such as the 29th. */
    bool needs_utc = (strcmp(repeat, "monthly") == 0 || strcmp(repeat, "quarterly") == 0) &&
                     !clock->is_local && day_of_month(at_s) <= MONTHLY_LAST_DAY &&
                     day_of_month(at_s + zone_offset_at(&clock->zone, at_s)) > MONTHLY_LAST_DAY;
    return name[0] == '\0' ? !needs_utc : strcmp(name, clock->zone.name) == 0;
}

static bool repeats(const char *repeat)
{
    return repeat[0] != '\0' && strcmp(repeat, "never") != 0;
}

/* Writes --repeat. A day such as "second tuesday" must be that of --at in the meeting's zone. */
static int write_repeat(struct cli *cli, uint64_t at_ms, const struct zone *zone, struct body *body)
{
    const char *text = args_text(&cli->args, "repeat");
    if (text == NULL || strchr(text, ' ') == NULL) {
        body_text(body, "repeat", text);
        return 0;
    }
    if (at_ms == 0) {
        return cli_usage(cli, "--repeat '%s': give the first such day with --at", text);
    }
    int64_t at_s = (int64_t)(at_ms / 1000u);
    bool from_end = strncasecmp(text, "last ", 5) == 0;
    const char *day =
        meeting_clock_weekday(&cli->scope, at_s + zone_offset_at(zone, at_s), from_end);
    body_text(body, "repeat", from_end ? "monthly-last-weekday" : "monthly-weekday");
    return strcasecmp(text, day) == 0 ? 0
                                      : cli_usage(cli,
                                                  "--repeat '%s': --at is the %s of its month. "
                                                  "Change --at, or repeat it " REPEAT_HELP,
                                                  text, day);
}

/* Writes the fields for --at, --zone and --repeat, and sets `at_ms`. Returns 0 or the exit status.
 */
static int write_times(struct cli *cli, struct answer before, struct body *body, uint64_t *at_ms)
{
    struct meeting_clock clock;
    const char *repeat = args_given(&cli->args, "repeat") ? args_text(&cli->args, "repeat")
                                                          : answer_text(before, "repeat");
    TRY(meeting_clock_read(cli, answer_u64(before, "at"), &clock));
    *at_ms = clock.at_ms;
    if (args_given(&cli->args, "at")) {
        body_u64(body, "at", clock.at_ms);
    }
    if (sends_zone(cli, &clock, before, repeat)) {
        meeting_clock_write_zone(&clock, body);
        return write_repeat(cli, clock.at_ms, &clock.zone, body);
    }
    if (repeats(repeat) && !answer_has(before, "zone") && !zone_is_utc(&clock.zone)) {
        warnings_now(cli,
                     "the meeting repeats by the day and time in UTC, not in your time zone %s: "
                     "--zone gives it a time zone",
                     clock.zone.name);
    }
    if (!zone_of_meeting(before, &clock.zone)) {
        clock.zone = (struct zone){0};
    }
    return write_repeat(cli, clock.at_ms, &clock.zone, body);
}

static int write_duration(struct cli *cli, struct body *body)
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
static int add_topics(struct cli *cli, const char *option, json_t *agenda)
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

/* Asks for the meeting that the command names. */
static struct answer ask_meeting(struct cli *cli)
{
    return cli_ask(cli, "meeting.get", PARAMS(param_text("id", args_word(&cli->args, 0))));
}

/* Like ask_meeting, but ignores --stale and reports no failure. */
static struct answer try_meeting(struct cli *cli)
{
    return cli_ask(cli, "meeting.get", PARAMS(param_text("id", args_word(&cli->args, 0))),
                   .is_fresh = true, .is_quiet = true);
}

/* Makes the agenda from --agenda, or else from the meeting's present topics, and appends the topics
 * in --add. Leaves `agenda` unchanged without these options. Returns 0 or the exit status. */
static int make_agenda(struct cli *cli, struct answer *agenda)
{
    if (args_given(&cli->args, "agenda")) {
        *agenda = answer_own(&cli->scope, json_array());
        TRY(add_topics(cli, "agenda", agenda->json));
    } else if (args_given(&cli->args, "add")) {
        struct answer meeting = ask_meeting(cli);
        *agenda = answer_at(meeting, "agenda");
        if (meeting.json == NULL) {
            TRY(cli->status);
        }
    }
    return add_topics(cli, "add", agenda->json);
}

/* Returns "2026-12-28 16:00:00Z", followed by the user's local time if that differs. */
static const char *begins_text(struct scope *scope, uint64_t time_ms)
{
    return scope_join(scope, ", here ", scope_time(scope, time_ms),
                      until_local_time(scope, time_ms));
}

/* Reads the meeting after a change of its times, and warns of the exceptions that it has lost.
 * Returns its local time, or "". The command has succeeded, so a failure here is not an error. */
static const char *check_new_times(struct cli *cli, struct answer before)
{
    struct answer meeting = try_meeting(cli);
    if (meeting.json != NULL) {
        meeting_exceptions_warn_lost(cli, before, meeting, own_clock_cluster_ms(cli));
    }
    return answer_has(meeting, "repeat") || args_given(&cli->args, "zone")
               ? meeting_clock_text(meeting)
               : "";
}

/* Prints the topics of the new agenda, and the local time unless it is "". */
static void print_changes(const struct output *output, struct answer agenda, const char *local)
{
    answer_foreach (topic, agenda, "") {
        const char *text = answer_text(topic, "");
        /* A word with a digit looks like an id, so tell the user that it was stored as plain text,
         * not as a reference. */
        bool is_id = strpbrk(text, "0123456789") != NULL && strpbrk(text, " /") == NULL;
        output_print(output, OUTPUT_PLAIN, "%3zu. ", topic_index + 1);
        output_safe(output, OUTPUT_PLAIN, text);
        output_print(output, OUTPUT_DIM, "%s\n",
                     is_id ? "  (a text, because nothing has this id)" : "");
    }
    if (local[0] != '\0') {
        output_print(output, OUTPUT_PLAIN, "takes place ");
        output_safe(output, OUTPUT_PLAIN, local);
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

static bool changes_times(const struct cli *cli)
{
    return args_given(&cli->args, "at") || args_given(&cli->args, "zone") ||
           args_given(&cli->args, "repeat");
}

/* Submits `fields` and the options that call and update share. `before` is the meeting before a
 * change of its times, and otherwise missing. */
static int submit(struct cli *cli, const char *kind, const char *done, struct answer before,
                  const struct param *fields)
{
    struct scope *scope = &cli->scope;
    struct answer agenda = answer_borrow(scope, NULL);
    uint64_t at_ms = 0;
    struct body *body = body_new(scope);
    if (body == NULL) {
        return cli_no_memory(cli);
    }
    params_write(fields, body);
    if (changes_times(cli)) {
        TRY(write_times(cli, before, body, &at_ms));
    }
    TRY(write_duration(cli, body));
    TRY(make_agenda(cli, &agenda));
    body_text(body, "place", args_text(&cli->args, "place"));
    body_json(body, "agenda", agenda.json);
    if (body->count < 2) {
        return cli_usage(cli, "nothing to change: give --title, --at, --for, --repeat, --zone, "
                              "--place, --agenda or --add");
    }
    struct answer reply = cli_submit(cli, kind, PARAMS(param_body(body)));
    if (reply.json == NULL) {
        return cli->status;
    }
    const char *local = changes_times(cli) ? check_new_times(cli, before) : "";
    if (!cli->output.json && !cli->output.quiet) {
        print_changes(&cli->output, agenda, local);
    }
    return cli_done(cli, reply,
                    scope_join(scope, ", which begins ",
                               scope_format(scope, "%s %s", done, args_word(&cli->args, 0)),
                               at_ms > 0 ? begins_text(scope, at_ms) : ""));
}

static int run_call(struct cli *cli)
{
    if (!args_given(&cli->args, "at")) {
        return cli_usage(cli, "say when it begins, such as --at 'monday 16:00'");
    }
    return submit(
        cli, "meeting.call", "called", answer_borrow(&cli->scope, NULL),
        PARAMS(param_text("id", args_word(&cli->args, 0)),
               param_text("title", args_word(&cli->args, 1)),
               param_text("group", args_text(&cli->args, "group")),
               param_if(!args_given(&cli->args, "for"), param_number("for_ms", 3600000u))));
}

static int run_update(struct cli *cli)
{
    struct answer before = answer_borrow(&cli->scope, NULL);
    if (changes_times(cli)) {
        /* For an unknown meeting, the cluster's refusal of the command has the better message. */
        before = cli_ask(cli, "meeting.get", PARAMS(param_text("id", args_word(&cli->args, 0))),
                         .is_fresh = true, .may_be_missing = true);
        if (before.json == NULL && cli_source(cli)->code != CONCLAVE_NOT_FOUND) {
            return cli->status;
        }
    }
    return submit(cli, "meeting.update", "changed", before,
                  PARAMS(param_text("id", args_word(&cli->args, 0)),
                         param_text("title", args_text(&cli->args, "title"))));
}

/* --- Showing --- */

/* Returns "coming", "running", "over" or "cancelled". */
static const char *state_of(struct answer meeting, uint64_t now_ms)
{
    return answer_is(meeting, "status", "cancelled") ? "cancelled"
           : !answer_has(meeting, "next")            ? "over"
           : answer_u64(meeting, "next") <= now_ms   ? "running"
                                                     : "coming";
}

/* Returns the beginning of the next occurrence, or of the first one if none is coming. */
static uint64_t begins_ms(struct answer meeting)
{
    return answer_u64(meeting, answer_has(meeting, "next") ? "next" : "at");
}

static const char *state_cell(struct answer meeting, void *cli)
{
    return state_of(meeting, own_clock_cluster_ms(cli));
}

static enum output_style state_style(struct answer meeting)
{
    return answer_has(meeting, "next") ? OUTPUT_ACCENT : OUTPUT_DIM;
}

static const char *begins_cell(struct answer meeting, void *cli)
{
    (void)cli;
    return scope_time(meeting.scope, begins_ms(meeting));
}

static const char *lasts_cell(struct answer meeting, void *cli)
{
    (void)cli;
    return words_length_short(meeting.scope, answer_u64(meeting, "for_ms"));
}

static const struct listing_column columns[] = {
    {"ID", OUTPUT_LEFT, "{id}"},
    {"TITLE", OUTPUT_SHRINK, "{title}"},
    {"STATE", OUTPUT_LEFT, .text = state_cell, .style = state_style},
    {"BEGINS", OUTPUT_LEFT, .text = begins_cell},
    {"LASTS", OUTPUT_LEFT, .text = lasts_cell},
    {"REPEATS", OUTPUT_LEFT, "{repeat}"},
    {"PLACE", OUTPUT_SPARE, "{place}"},
    {NULL},
};

static int run_list(struct cli *cli)
{
    bool all = args_given(&cli->args, "all") || args_given(&cli->args, "since");
    const struct listing listing = {.method = "meeting.list",
                                    .cursor = "id",
                                    .schema = "meetings",
                                    .nothing = all ? "no meetings" : "no meeting is coming",
                                    .columns = columns,
                                    .context = cli,
                                    .is_short = true,
                                    .is_recent = all};
    return listing_show(cli, &listing, PARAMS(param_if(!all, param_flag("coming", true))));
}

static void print_meeting(struct cli *cli, struct answer meeting, struct answer sitting)
{
    const struct output *output = &cli->output;
    output_field(output, "meeting", answer_text(meeting, "id"));
    output_field(output, "title", answer_text(meeting, "title"));
    const char *state = state_of(meeting, own_clock_cluster_ms(cli));
    uint64_t at_ms = begins_ms(meeting);
    if (answer_has(sitting, "overtime_until") && answer_is(sitting, "state", "running")) {
        state = answer_format(sitting,
                              "in overtime: its last item can go on until {overtime_until:time}");
        at_ms = answer_u64(sitting, "at");
    }
    output_field(output, "state", state);
    output_field(output, "reason", answer_text(meeting, "reason"));
    output_field(output, "begins", begins_text(meeting.scope, at_ms));
    output_field(output, "lasts", lasts_cell(meeting, cli));
    output_field(output, "repeats", answer_text(meeting, "repeat"));
    output_field(output, "local", meeting_clock_text(meeting));
    output_field(output, "place", answer_text(meeting, "place"));
    output_field(output, "group", answer_text(meeting, "group"));
    output_field(output, "called", answer_format(meeting, "{time:time} by {author}"));
    output_field(
        output, "set by",
        answer_has(meeting, "movable")
            ? scope_format(meeting.scope, "the constitution: officers can move it by up to %s",
                           words_length(meeting.scope, answer_u64(meeting, "movable")))
        : answer_is(meeting, "origin", "constitution")
            ? "the constitution: only an amendment can move or cancel it"
        : answer_is(meeting, "origin", "effect") ? "a vote: only another vote can move or cancel it"
                                                 : "");
}

/* Prints the meeting without its notes. */
static void print_head(struct cli *cli, struct answer meeting, bool has_notes)
{
    const struct output *output = &cli->output;
    const char *id = answer_text(meeting, "id");
    struct answer topics = answer_at(meeting, "topics");
    struct answer sitting =
        cli_ask(cli, "meeting.sitting", PARAMS(param_text("id", id)), .is_quiet = true);
    print_meeting(cli, meeting, sitting);
    meeting_exceptions_print(cli, meeting, own_clock_cluster_ms(cli));
    output_print(output, OUTPUT_BOLD, "\nAgenda\n");
    meeting_topics_print(output, topics);
    if (answer_count(topics, "") == 0) {
        output_print(output, OUTPUT_DIM, "  none; conclave meeting agenda %s proposes one\n", id);
    }
    meeting_sitting_print(cli, sitting);
    output_print(output, OUTPUT_BOLD, "\nNotes\n");
    if (!has_notes) {
        output_print(output, OUTPUT_DIM, "  none; conclave comment add meeting/%s writes some\n",
                     id);
    }
}

/* Prints the meeting with its notes, which are the comments on it. Returns the exit status. */
static int print_with_notes(struct cli *cli, struct answer meeting)
{
    struct json_stream stream;
    int status = 0;
    struct pager notes =
        pager_open(cli_source(cli), "comment", "comment.list",
                   PARAMS(param_text("on", answer_format(meeting, "meeting/{id}")),
                          param_if(!cli->output.json, param_number("last", THREAD_LATEST))));
    json_stream_open(&stream, &cli->output, "meeting");
    for (bool is_first = true; status == 0 && pager_next(&notes); is_first = false) {
        struct answer items = answer_at(notes.page, "items");
        if (cli->output.json) {
            json_stream_fields(&stream, is_first ? meeting.json : NULL);
            json_stream_items(&stream, "notes", items.json);
            continue;
        }
        if (is_first) {
            print_head(cli, meeting, answer_count(items, "") > 0);
            thread_print_omitted(&cli->output, items);
        }
        status = thread_print_page(cli, items);
    }
    status = notes.code == CONCLAVE_OK ? status : cli->status;
    return cli->output.json ? json_stream_close(&stream, status) : status;
}

static int run_show(struct cli *cli)
{
    struct answer meeting = ask_meeting(cli);
    if (meeting.json == NULL) {
        return cli->status;
    }
    if (!cli->output.json) {
        meeting_clock_warn_outdated(cli, meeting, own_clock_cluster_ms(cli));
    }
    struct answer topics = meeting_topics(cli, answer_at(meeting, "agenda"));
    if (topics.json == NULL) {
        return cli->status;
    }
    (void)json_object_set(meeting.json, "topics", topics.json);
    return print_with_notes(cli, meeting);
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
#define REPEAT_OPTION                                             \
    {                                                             \
        .name = "repeat", .argument = "WORD", .help = REPEAT_HELP \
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
    {.name = "group",
     .argument = "GROUP",
     .help = "The group of the constitution that meets (default: all members)"},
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
    {.name = "set", .help = "Write the topics as the meeting's agenda (chair, or power meetings)"},
    ARGS_END};

static const struct args_option occurrences_options[] = {
    {.name = "limit", .argument = "N", .help = "Show N occurrences (default: 10)"},
    {.name = "after", .argument = "DAY", .help = "Start after this day, such as 2027-01-14"},
    ARGS_END};

static const struct args_option minutes_options[] = {
    {.name = "format",
     .argument = "FORM",
     .help = "markdown or html (default: html if FILE ends with .html)"},
    {.name = "out", .argument = "FILE", .help = "Write to this file, and replace it as a whole"},
    {.name = "revision", .argument = "N", .help = "With this earlier revision of the written text"},
    ARGS_END};

static const struct args_option write_options[] = {
    {.name = "day", .argument = "DAY", .help = "When it began (default: the latest occurrence)"},
    {.name = "file",
     .argument = "FILE",
     .help = "Read the text from this file (- for standard input)"},
    {.name = "base", .argument = "N", .help = "The latest revision, which TEXT or FILE corrects"},
    ARGS_END};

static const struct args_option skip_options[] = {REASON_OPTION, ARGS_END};

static const struct args_option move_options[] = {
    AT_OPTION, ZONE_OPTION("The time zone of --at (default: yours)"), REASON_OPTION, ARGS_END};

static const struct args_option adjourn_options[] = {
    AT_OPTION, ZONE_OPTION("The time zone of --at (default: yours)"), ARGS_END};

#define DAY_DETAILS                                                                             \
    "DAY is the regular day of the occurrence in the meeting's time zone, such as 2027-01-14, " \
    "14.1.2027 or thursday. `conclave meeting occurrences` lists these days."

#define TOPIC_DETAILS                                                                         \
    "TOPIC is the id of a proposal, a poll or a meeting, POLL/QUESTION for a decision, or a " \
    "text. "

static const struct command meeting_commands[] = {
    {.verb = "call",
     .summary = "Call a meeting (chair, or power meetings)",
     .usage = "ID TITLE --at TIME [--for DURATION] [--repeat WORD] [--zone ZONE] [--place TEXT] "
              "[--group GROUP] [--agenda TOPIC]...",
     .details = TOPIC_DETAILS "A meeting that repeats keeps its local time, also when clocks "
                              "change to summer time.",
     .examples = "conclave meeting call weekly 'Weekly meeting' --at 'monday 16:00' --repeat "
                 "weekly --agenda P-001 --agenda Holidays\n",
     .options = call_options,
     .words_min = 2,
     .words_max = 2,
     .run = run_call},
    {.verb = "update",
     .summary = "Change a meeting (chair, or power meetings)",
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
     .summary = "Cancel one occurrence of a meeting (chair, or power meetings)",
     .usage = "ID DAY [--reason TEXT]",
     .details = DAY_DETAILS,
     .examples = "conclave meeting skip weekly 2027-03-29 --reason Easter\n",
     .options = skip_options,
     .words_min = 2,
     .words_max = 2,
     .run = meeting_skip_run},
    {.verb = "move",
     .summary = "Move one occurrence of a meeting (chair, or power meetings)",
     .usage = "ID DAY --at TIME [--zone ZONE] [--reason TEXT]",
     .details = DAY_DETAILS,
     .examples = "conclave meeting move weekly monday --at 'tuesday 15:00'\n",
     .options = move_options,
     .words_min = 2,
     .words_max = 2,
     .run = meeting_move_run},
    {.verb = "restore",
     .summary = "Give an occurrence its regular time again (chair, or power meetings)",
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
    {.verb = "attend",
     .summary = "Say that you are at a meeting",
     .usage = "ID",
     .details = "Only under a constitution, from 30 minutes before the meeting until its end. You "
                "count as present in its votes until you leave.",
     .examples = "conclave meeting attend weekly\n",
     .words_min = 1,
     .words_max = 1,
     .run = meeting_attend_run},
    {.verb = "leave",
     .summary = "Say that you leave a meeting before its end",
     .usage = "ID",
     .examples = "conclave meeting leave weekly\n",
     .words_min = 1,
     .words_max = 1,
     .run = meeting_leave_run},
    MEETING_PRESIDE_COMMANDS,
    {.verb = "adjourn",
     .summary = "Close a meeting, and call its continuation (power preside)",
     .usage = "ID --at TIME [--zone NAME]",
     .examples = "conclave meeting adjourn annual --at '2027-04-06 19:00'\n",
     .options = adjourn_options,
     .words_min = 1,
     .words_max = 1,
     .run = meeting_adjourn_run},
    {.verb = "minutes",
     .summary = "Show the minutes of a meeting: the written text, and the record",
     .usage = "ID [DAY] [--format FORM] [--out FILE] [--revision N]",
     .details =
         "Lists the attendance, agenda, motions, amendments and results of the meeting on DAY, "
         "or of the latest one. The HTML is a single file, styled for printing.",
     .examples = "conclave meeting minutes weekly\n"
                 "conclave meeting minutes weekly 2027-01-12 --out minutes.html\n",
     .options = minutes_options,
     .words_min = 1,
     .words_max = 2,
     .run = meeting_minutes_run},
    {.verb = "write-minutes",
     .summary = "Write or correct the minutes (power minutes, or else meetings)",
     .usage = "ID [TEXT | --file FILE] [--day DAY] [--base N]",
     .details = "Without a text, opens the latest revision in your editor. Name guests and members "
                "without a device in it, because nobody can record another's attendance.",
     .examples = "conclave meeting write-minutes weekly --day 2027-01-12 --file minutes.md\n",
     .options = write_options,
     .words_min = 1,
     .words_max = 2,
     .run = meeting_write_minutes_run},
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

const struct command_group cli_group_meeting = {"meeting",
                                                "Call and attend meetings, and write their minutes",
                                                meeting_commands, COUNT_OF(meeting_commands)};
