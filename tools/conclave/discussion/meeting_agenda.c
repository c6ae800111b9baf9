/* See meeting_agenda.h.
 *
 * Each section reads one list from the cluster, and prints the items that a meeting should talk
 * about while it reads them. Only their subjects are kept, for the field `agenda` and for --set. */
#include "discussion/meeting_agenda.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#include "discussion/discussion.h"
#include "discussion/meeting_topics.h"
#include "client/answer/format.h"
#include "terminal/json_stream.h"
#include "frame/own_clock.h"
#include "frame/pages.h"
#include "arguments/past.h"
#include "frame/session.h"
#include "common/json/convert.h"
#include "proposals/track_text.h"
#include "voting/todo_item.h"

#define WEEK_MS    (7u * 24u * 3600u * UINT64_C(1000))
#define LINE_BYTES (TRACK_TEXT_BYTES + TODO_DUE_BYTES + 128u)

struct agenda {
    struct cli *cli;
    json_t *meeting; /* an answer of meeting.get, or NULL */
    uint64_t now_ms;
    uint64_t since_ms;             /* decisions since this time are topics */
    uint64_t until_ms;             /* tasks that are due before this time are topics */
    bool prints_text, prints_json; /* both are false with --set */
    struct json_stream stream;
    json_t *topics;         /* references to the first LIMIT_AGENDA subjects */
    json_t *known;          /* set of the subjects so far, except decisions of the last section */
    uint64_t subject_count; /* of all sections */
};

struct section {
    const char *name; /* in the JSON object */
    const char *heading;
    const char *method, *cursor;
    const char *label;          /* the field of an item that begins its line */
    const char *prefix, *field; /* together they are the reference to the subject of an item */
};

enum section_number {
    VOTES,
    DISCUSSIONS,
    STEPS,
    TASKS,
    DECISIONS,
    SECTIONS
};

static const struct section sections[SECTIONS] = {
    [VOTES] = {"votes", "Open votes", "poll.list", "id", "id", "poll/", "id"},
    [DISCUSSIONS] = {"discussions", "Open questions and concerns", "comment.threads", "on", "on",
                     "", "on"},
    [STEPS] = {"steps", "Proposals that are late or cannot go on", "proposal.list", "id", "id",
               "proposal/", "id"},
    [TASKS] = {"tasks", "Tasks that are overdue or due before the meeting", "task.list", "place",
               "task", "", "on"},
    [DECISIONS] = {"decisions", "Decided since the last meeting", "decision.list", "id", "id",
                   "decision/", "id"},
};

/* Prints a number as text, because the answers of the cluster have numbers as text too. */
static void print_number(struct json_stream *stream, const char *name, uint64_t number)
{
    json_t *text = json_sprintf("%" PRIu64, number);
    json_stream_field(stream, name, text);
    json_decref(text);
}

/* --- The meeting --- */

uint64_t meeting_previous(const json_t *meeting, uint64_t next_ms)
{
    uint64_t first_ms = convert_u64(meeting, "at");
    time_t seconds = (time_t)(next_ms / 1000u);
    struct tm date;
    if (json_object_get(meeting, "previous") != NULL) {
        return convert_u64(meeting, "previous");
    }
    /* Releases that do not answer `previous` have neither time zones nor exceptions. */
    if (next_ms <= first_ms) {
        return 0;
    }
    if (strcmp(convert_text(meeting, "repeat"), "weekly") == 0) {
        return next_ms - WEEK_MS;
    }
    if (gmtime_r(&seconds, &date) == NULL) {
        return 0;
    }
    date.tm_mon--; /* timegm accepts -1 as December of the year before */
    return (uint64_t)timegm(&date) * 1000u + next_ms % 1000u;
}

/* Loads the named meeting, or the one that comes next. Without one, agenda->meeting stays NULL. */
static int find_meeting(struct agenda *agenda)
{
    struct cli *cli = agenda->cli;
    struct body params;
    const char *id = args_word(&cli->args, 0);
    int status;
    body_init(&params);
    if (id != NULL) {
        body_text(&params, "id", id);
        agenda->meeting = session_query(cli, "meeting.get", &params, &status);
        return status;
    }
    body_bool(&params, "coming", true);
    body_u64(&params, "limit", 1);
    json_t *list = session_query(cli, "meeting.list", &params, &status);
    agenda->meeting = json_incref(json_array_get(json_object_get(list, "items"), 0));
    json_decref(list);
    return status;
}

/* Sets the times that limit which decisions and tasks are topics. */
static int take_times(struct agenda *agenda)
{
    struct cli *cli = agenda->cli;
    uint64_t next_ms = convert_u64(agenda->meeting, "next");
    if (agenda->meeting != NULL && next_ms == 0) {
        return cli_error(cli, CONCLAVE_WRONG_STAGE, "`conclave meeting list` shows those that come",
                         "meeting \"%s\" is over or was cancelled",
                         convert_text(agenda->meeting, "id"));
    }
    uint64_t previous_ms = agenda->meeting == NULL ? 0 : meeting_previous(agenda->meeting, next_ms);
    uint64_t week_ago_ms = agenda->now_ms < WEEK_MS ? 0 : agenda->now_ms - WEEK_MS;
    agenda->since_ms = previous_ms == 0 ? week_ago_ms : previous_ms;
    agenda->until_ms = agenda->meeting == NULL    ? agenda->now_ms + WEEK_MS
                       : next_ms < agenda->now_ms ? agenda->now_ms
                                                  : next_ms;
    return past_take_at(cli, "since", agenda->now_ms, true, &agenda->since_ms);
}

/* --- The topics --- */

/* Counts the subject of an item, and adds it to the topics, unless an earlier item had it. */
static void add_topic(struct agenda *agenda, enum section_number section, const json_t *item)
{
    char topic[DISCUSSION_ON_BYTES];
    (void)snprintf(topic, sizeof topic, "%s%s", sections[section].prefix,
                   convert_text(item, sections[section].field));
    if (json_object_get(agenda->known, topic) != NULL) {
        return;
    }
    if (section != DECISIONS) { /* there can be many, and no later item repeats one */
        (void)json_object_set_new(agenda->known, topic, json_true());
    }
    if (agenda->subject_count++ < LIMIT_AGENDA) {
        (void)json_array_append_new(agenda->topics, json_string(topic));
    }
}

/* Appends the texts that the meeting's agenda has already to the topics. Removes the last
 * references if there is no room. Returns the number of subjects that are left out. */
static uint64_t finish_topics(struct agenda *agenda)
{
    size_t references = json_array_size(agenda->topics);
    size_t i;
    json_t *topic;
    json_array_foreach(json_object_get(agenda->meeting, "agenda"), i, topic)
    {
        if (!meeting_topic_is_reference(json_string_value(topic))) {
            (void)json_array_append(agenda->topics, topic);
        }
    }
    while (references > 0 && json_array_size(agenda->topics) > LIMIT_AGENDA) {
        (void)json_array_remove(agenda->topics, --references);
    }
    return agenda->subject_count - references;
}

/* --- Text --- */

/* Writes what to say about an item after its title. */
static void write_line(const struct agenda *agenda, enum section_number section, const json_t *item,
                       char line[LINE_BYTES])
{
    char due[TODO_DUE_BYTES];
    char text[TRACK_TEXT_BYTES];
    if (section == VOTES) {
        todo_due_text(convert_u64(item, "closes_at"), agenda->now_ms, due);
        (void)snprintf(line, LINE_BYTES, "%s of %s have voted, closes %s",
                       convert_text(item, "voted"),
                       convert_text(json_object_get(item, "roll"), "heads"), due);
    } else if (section == DISCUSSIONS) {
        discussion_write_counts(item, text);
        (void)snprintf(line, LINE_BYTES, "%s", text);
    } else if (section == STEPS) {
        track_step_sentence(json_object_get(item, "step"), agenda->now_ms, text);
        (void)snprintf(line, LINE_BYTES, "%s", text);
    } else if (section == TASKS) {
        todo_due_text(convert_u64(item, "due"), agenda->now_ms, due);
        bool late = convert_u64(item, "due") < agenda->now_ms;
        (void)snprintf(line, LINE_BYTES, "%s, %s%s", convert_text(item, "owner"),
                       late ? "" : "due ", due);
    } else {
        (void)snprintf(line, LINE_BYTES, "%s", convert_text(item, "outcome"));
    }
}

static void print_item(const struct agenda *agenda, enum section_number section, const json_t *item)
{
    const struct output *output = &agenda->cli->output;
    const json_t *titled = section == DECISIONS ? json_object_get(item, "tally") : item;
    char line[LINE_BYTES];
    write_line(agenda, section, item, line);
    output_print(output, OUTPUT_PLAIN, "  ");
    output_safe(output, OUTPUT_ACCENT, convert_text(item, sections[section].label));
    output_print(output, OUTPUT_PLAIN, "  ");
    output_safe(output, OUTPUT_PLAIN, convert_text(titled, "title"));
    output_print(output, OUTPUT_PLAIN, ": ");
    output_safe(output, OUTPUT_PLAIN, line);
    output_print(output, OUTPUT_PLAIN, "\n");
}

/* Prints what comes before the sections. */
static void print_head(struct agenda *agenda)
{
    const struct output *output = &agenda->cli->output;
    if (agenda->prints_json) {
        json_stream_field(&agenda->stream, "meeting",
                          agenda->meeting == NULL ? json_null() : agenda->meeting);
        print_number(&agenda->stream, "since", agenda->since_ms);
    } else if (agenda->prints_text && agenda->meeting != NULL) {
        char next[TODO_DUE_BYTES];
        todo_due_text(convert_u64(agenda->meeting, "next"), agenda->now_ms, next);
        output_safe(output, OUTPUT_BOLD, convert_text(agenda->meeting, "title"));
        output_print(output, OUTPUT_PLAIN, ", %s\n", next);
    }
}

/* --- The sections --- */

static void write_params(const struct agenda *agenda, enum section_number section,
                         struct body *params)
{
    if (section == VOTES) {
        body_text(params, "state", "open");
    } else if (section == STEPS) {
        body_bool(params, "underway", true);
    } else if (section == TASKS) {
        body_bool(params, "unfinished", true);
        body_u64(params, "due_before", agenda->until_ms);
    } else if (section == DECISIONS) {
        body_u64(params, "since", agenda->since_ms);
        body_bool(params, "recent", true); /* the node reads only these decisions */
    }
}

/* Returns whether an item belongs on the agenda. A proposal does only if its step is late or cannot
 * go on. All items of the other lists do. */
static bool is_topic(enum section_number section, const json_t *item)
{
    const json_t *step = json_object_get(item, "step");
    const char *state = convert_text(step, "state");
    bool runs = strcmp(state, "active") == 0 || strcmp(state, "returned") == 0;
    return section != STEPS ||
           (runs && (convert_bool(step, "late") || !convert_is_null(step, "stuck")));
}

/* Reads and prints a section. Returns 0 or the exit status. */
static int read_section(struct agenda *agenda, enum section_number section)
{
    struct pages pages;
    bool has_heading = false;
    pages_open(&pages, agenda->cli, sections[section].method, sections[section].cursor, NULL);
    write_params(agenda, section, &pages.params);
    if (agenda->prints_json) {
        json_stream_array(&agenda->stream, sections[section].name);
    }
    while (pages_next(&pages)) {
        for (size_t i = 0; i < json_array_size(pages.items); i++) {
            const json_t *item = json_array_get(pages.items, i);
            if (!is_topic(section, item)) {
                continue;
            }
            add_topic(agenda, section, item);
            if (agenda->prints_json) {
                json_stream_item(&agenda->stream, item);
            } else if (agenda->prints_text) {
                if (!has_heading) {
                    output_print(&agenda->cli->output, OUTPUT_BOLD, "\n%s\n",
                                 sections[section].heading);
                }
                has_heading = true;
                print_item(agenda, section, item);
            }
        }
    }
    return pages_close(&pages);
}

/* --- The command --- */

/* Writes the topics as the agenda of the meeting. */
static int set_agenda(struct agenda *agenda, uint64_t left_out)
{
    struct cli *cli = agenda->cli;
    struct body body;
    json_t *reply;
    if (agenda->meeting == NULL) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "`conclave meeting call` calls one",
                         "no meeting is coming whose agenda could be set");
    }
    body_init(&body);
    body_text(&body, "id", convert_text(agenda->meeting, "id"));
    body_json(&body, "agenda", agenda->topics);
    int status = session_submit(cli, "meeting.update", &body, &reply);
    if (status != 0) {
        return status;
    }
    char rest[LINE_BYTES] = "";
    if (left_out > 0) {
        (void)snprintf(rest, sizeof rest, "; there was no room for %" PRIu64 " more", left_out);
    }
    return session_done(cli, reply, "%s has an agenda of %zu topics%s",
                        convert_text(agenda->meeting, "id"), json_array_size(agenda->topics), rest);
}

static int propose(struct agenda *agenda)
{
    struct cli *cli = agenda->cli;
    int status = find_meeting(agenda);
    if (status == 0) {
        status = take_times(agenda);
    }
    if (status == 0) {
        print_head(agenda);
    }
    for (int section = 0; status == 0 && section < SECTIONS; section++) {
        status = read_section(agenda, (enum section_number)section);
    }
    if (status != 0) {
        return status;
    }
    uint64_t left_out = finish_topics(agenda);
    if (args_given(&cli->args, "set")) {
        return set_agenda(agenda, left_out);
    }
    if (agenda->prints_json) {
        json_stream_field(&agenda->stream, "agenda", agenda->topics);
        print_number(&agenda->stream, "left_out", left_out);
    } else if (agenda->subject_count == 0) {
        output_print(&cli->output, OUTPUT_PLAIN,
                     "Nothing to talk about: no open votes, questions or concerns, nothing is "
                     "late, and nothing was decided.\n");
    }
    return 0;
}

int meeting_agenda_run(struct cli *cli)
{
    int status = session_connect(cli);
    if (status != 0) {
        return status;
    }
    bool prints = !args_given(&cli->args, "set");
    struct agenda agenda = {.cli = cli,
                            .now_ms = own_clock_cluster_ms(cli),
                            .prints_text = prints && !cli->output.json,
                            .prints_json = prints && cli->output.json,
                            .topics = json_array(),
                            .known = json_object()};
    json_stream_open(&agenda.stream, &cli->output, "agenda");
    status = propose(&agenda);
    json_decref(agenda.meeting);
    json_decref(agenda.topics);
    json_decref(agenda.known);
    return agenda.prints_json ? json_stream_close(&agenda.stream, status) : status;
}
