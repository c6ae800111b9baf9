/* See meeting_agenda.h.
 *
 * Each section asks the cluster for one list, and keeps the items that a meeting should talk about.
 * The answer is one JSON object with the sections. The text for people and the topics for --set are
 * made from it. */
#include "discussion/meeting_agenda.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#include "discussion/discussion.h"
#include "discussion/meeting_topics.h"
#include "frame/format.h"
#include "frame/own_clock.h"
#include "frame/past.h"
#include "frame/session.h"
#include "json/convert.h"
#include "proposals/track_text.h"
#include "voting/todo_item.h"

#define WEEK_MS    (7u * 24u * 3600u * UINT64_C(1000))
#define LINE_BYTES (TRACK_TEXT_BYTES + TODO_DUE_BYTES + 128u)

struct agenda {
    struct cli *cli;
    json_t *meeting; /* an answer of meeting.get, or NULL */
    uint64_t now_ms;
    uint64_t since_ms; /* decisions since this time are topics */
    uint64_t until_ms; /* tasks that are due before this time are topics */
    json_t *answer;    /* JSON object with the sections */
};

/* Sets a number as text, because the answers of the cluster have numbers as text too. */
static void set_number(json_t *object, const char *name, uint64_t number)
{
    (void)json_object_set_new(object, name, json_sprintf("%" PRIu64, number));
}

/* --- The meeting --- */

uint64_t meeting_previous(const json_t *meeting, uint64_t next_ms)
{
    uint64_t first_ms = convert_u64(meeting, "at");
    time_t seconds = (time_t)(next_ms / 1000u);
    struct tm date;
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
    const char *since = args_text(&cli->args, "since");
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
    return since == NULL || past_parse(since, agenda->now_ms, true, &agenda->since_ms)
               ? 0
               : cli_usage(cli, "--since %s: not a time such as 2026-08-01, monday or 10d", since);
}

/* --- The sections --- */

/* Returns whether an item belongs on the agenda. A proposal does only if its step is late or cannot
 * go on. All items of the other lists do. */
static bool is_topic(const char *section, const json_t *item)
{
    const json_t *step = json_object_get(item, "step");
    const char *state = convert_text(step, "state");
    bool runs = strcmp(state, "active") == 0 || strcmp(state, "returned") == 0;
    return strcmp(section, "steps") != 0 ||
           (runs && (convert_bool(step, "late") || !convert_is_null(step, "stuck")));
}

/* Asks for a list and adds its topics as `section`. Returns 0 or the exit status. */
static int add_section(struct agenda *agenda, const char *section, const char *method,
                       const char *cursor, struct body *params)
{
    int status;
    size_t i;
    json_t *item;
    json_t *list = session_list(agenda->cli, method, params, cursor, &status);
    json_t *items = json_array();
    json_array_foreach(json_object_get(list, "items"), i, item)
    {
        if (is_topic(section, item)) {
            (void)json_array_append(items, item);
        }
    }
    (void)json_object_set_new(agenda->answer, section, items);
    json_decref(list);
    return status;
}

static int add_sections(struct agenda *agenda)
{
    struct body params;
    body_init(&params);
    body_text(&params, "state", "open");
    int status = add_section(agenda, "votes", "poll.list", "id", &params);
    if (status == 0) {
        body_init(&params);
        status = add_section(agenda, "discussions", "comment.threads", "on", &params);
    }
    if (status == 0) {
        body_init(&params);
        body_bool(&params, "underway", true);
        status = add_section(agenda, "steps", "proposal.list", "id", &params);
    }
    if (status == 0) {
        body_init(&params);
        body_bool(&params, "unfinished", true);
        body_u64(&params, "due_before", agenda->until_ms);
        status = add_section(agenda, "tasks", "task.list", "place", &params);
    }
    if (status == 0) {
        body_init(&params);
        body_u64(&params, "since", agenda->since_ms);
        body_bool(&params, "recent", true); /* the node reads only these decisions */
        status = add_section(agenda, "decisions", "decision.list", "id", &params);
    }
    return status;
}

/* --- The topics --- */

/* Adds a topic to `topics`, unless the set `known` already has it. */
static void add_topic(json_t *topics, json_t *known, const char *prefix, const char *id)
{
    char topic[DISCUSSION_ON_BYTES];
    (void)snprintf(topic, sizeof topic, "%s%s", prefix, id);
    if (json_object_get(known, topic) == NULL) {
        (void)json_object_set_new(known, topic, json_true());
        (void)json_array_append_new(topics, json_string(topic));
    }
}

/* Sets the field `agenda`: references to the subjects of all sections, and then the texts that the
 * meeting's agenda has already. The last references are left out if there are too many. */
static void add_topics(struct agenda *agenda)
{
    static const struct {
        const char *section, *prefix, *field;
    } sections[] = {{"votes", "poll/", "id"},
                    {"discussions", "", "on"},
                    {"steps", "proposal/", "id"},
                    {"tasks", "", "on"},
                    {"decisions", "decision/", "id"}};
    json_t *topics = json_array();
    json_t *texts = json_array();
    json_t *known = json_object();
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(agenda->meeting, "agenda"), i, item)
    {
        if (!meeting_topic_is_reference(json_string_value(item))) {
            (void)json_array_append(texts, item);
        }
    }
    for (size_t j = 0; j < sizeof sections / sizeof sections[0]; j++) {
        json_array_foreach(json_object_get(agenda->answer, sections[j].section), i, item)
        {
            add_topic(topics, known, sections[j].prefix, convert_text(item, sections[j].field));
        }
    }
    json_decref(known);
    size_t room = LIMIT_AGENDA - json_array_size(texts);
    size_t left_out = json_array_size(topics) > room ? json_array_size(topics) - room : 0;
    while (json_array_size(topics) > room) {
        (void)json_array_remove(topics, json_array_size(topics) - 1);
    }
    (void)json_array_extend(topics, texts);
    json_decref(texts);
    (void)json_object_set_new(agenda->answer, "agenda", topics);
    set_number(agenda->answer, "left_out", left_out);
}

/* --- Text --- */

/* Writes what to say about an item after its title. */
static void write_line(const struct agenda *agenda, const char *section, const json_t *item,
                       char line[LINE_BYTES])
{
    char due[TODO_DUE_BYTES];
    char text[TRACK_TEXT_BYTES];
    if (strcmp(section, "votes") == 0) {
        todo_due_text(convert_u64(item, "closes_at"), agenda->now_ms, due);
        (void)snprintf(line, LINE_BYTES, "%s of %s have voted, closes %s",
                       convert_text(item, "voted"),
                       convert_text(json_object_get(item, "roll"), "heads"), due);
    } else if (strcmp(section, "discussions") == 0) {
        discussion_write_counts(item, text);
        (void)snprintf(line, LINE_BYTES, "%s", text);
    } else if (strcmp(section, "steps") == 0) {
        track_step_sentence(json_object_get(item, "step"), agenda->now_ms, text);
        (void)snprintf(line, LINE_BYTES, "%s", text);
    } else if (strcmp(section, "tasks") == 0) {
        todo_due_text(convert_u64(item, "due"), agenda->now_ms, due);
        bool late = convert_u64(item, "due") < agenda->now_ms;
        (void)snprintf(line, LINE_BYTES, "%s, %s%s", convert_text(item, "owner"),
                       late ? "" : "due ", due);
    } else {
        (void)snprintf(line, LINE_BYTES, "%s", convert_text(item, "outcome"));
    }
}

/* Prints a section with a heading. Returns whether it has items. */
static bool print_section(const struct agenda *agenda, const char *section, const char *heading)
{
    const struct output *output = &agenda->cli->output;
    const json_t *items = json_object_get(agenda->answer, section);
    size_t i;
    const json_t *item;
    if (json_array_size(items) == 0) {
        return false;
    }
    output_print(output, OUTPUT_BOLD, "\n%s\n", heading);
    json_array_foreach(items, i, item)
    {
        char line[LINE_BYTES];
        bool is_task = strcmp(section, "tasks") == 0;
        write_line(agenda, section, item, line);
        output_print(output, OUTPUT_PLAIN, "  ");
        output_safe(output, OUTPUT_ACCENT,
                    convert_text(item, is_task                               ? "task"
                                       : strcmp(section, "discussions") == 0 ? "on"
                                                                             : "id"));
        output_print(output, OUTPUT_PLAIN, "  ");
        const json_t *tally =
            json_object_get(item, "tally"); /* only decisions have one, with the title */
        output_safe(output, OUTPUT_PLAIN, convert_text(tally == NULL ? item : tally, "title"));
        output_print(output, OUTPUT_PLAIN, ": ");
        output_safe(output, OUTPUT_PLAIN, line);
        output_print(output, OUTPUT_PLAIN, "\n");
    }
    return true;
}

static void print(const struct agenda *agenda)
{
    static const struct {
        const char *section, *heading;
    } sections[] = {{"votes", "Open votes"},
                    {"discussions", "Open questions and concerns"},
                    {"steps", "Proposals that are late or cannot go on"},
                    {"tasks", "Tasks that are overdue or due before the meeting"},
                    {"decisions", "Decided since the last meeting"}};
    const struct output *output = &agenda->cli->output;
    bool any = false;
    if (agenda->meeting != NULL) {
        char next[TODO_DUE_BYTES];
        todo_due_text(convert_u64(agenda->meeting, "next"), agenda->now_ms, next);
        output_safe(output, OUTPUT_BOLD, convert_text(agenda->meeting, "title"));
        output_print(output, OUTPUT_PLAIN, ", %s\n", next);
    }
    for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++) {
        any = print_section(agenda, sections[i].section, sections[i].heading) || any;
    }
    if (!any) {
        output_print(output, OUTPUT_PLAIN,
                     "Nothing to talk about: no open votes, questions or concerns, nothing is "
                     "late, and nothing was decided.\n");
    }
}

/* --- The command --- */

/* Writes the topics as the agenda of the meeting. */
static int set_agenda(struct agenda *agenda)
{
    struct cli *cli = agenda->cli;
    struct body body;
    json_t *reply;
    const json_t *topics = json_object_get(agenda->answer, "agenda");
    const char *left_out = convert_text(agenda->answer, "left_out");
    if (agenda->meeting == NULL) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "`conclave meeting call` calls one",
                         "no meeting is coming whose agenda could be set");
    }
    body_init(&body);
    body_text(&body, "id", convert_text(agenda->meeting, "id"));
    body_json(&body, "agenda", topics);
    int status = session_submit(cli, "meeting.update", &body, &reply);
    if (status != 0) {
        return status;
    }
    bool all = strcmp(left_out, "0") == 0;
    return session_done(cli, reply, "%s has an agenda of %zu topics%s%s%s",
                        convert_text(agenda->meeting, "id"), json_array_size(topics),
                        all ? "" : "; there was no room for ", all ? "" : left_out,
                        all ? "" : " more");
}

static int propose(struct agenda *agenda)
{
    struct cli *cli = agenda->cli;
    int status = find_meeting(agenda);
    if (status == 0) {
        status = take_times(agenda);
    }
    if (status == 0) {
        (void)json_object_set(agenda->answer, "meeting",
                              agenda->meeting == NULL ? json_null() : agenda->meeting);
        set_number(agenda->answer, "since", agenda->since_ms);
        status = add_sections(agenda);
    }
    if (status != 0) {
        return status;
    }
    add_topics(agenda);
    if (args_given(&cli->args, "set")) {
        return set_agenda(agenda);
    }
    if (cli->output.json) {
        output_json(&cli->output, "agenda", json_incref(agenda->answer));
    } else {
        print(agenda);
    }
    return 0;
}

int meeting_agenda_run(struct cli *cli)
{
    int status = session_connect(cli);
    if (status != 0) {
        return status;
    }
    struct agenda agenda = {
        .cli = cli, .now_ms = own_clock_cluster_ms(cli), .answer = json_object()};
    status = propose(&agenda);
    json_decref(agenda.meeting);
    json_decref(agenda.answer);
    return status;
}
