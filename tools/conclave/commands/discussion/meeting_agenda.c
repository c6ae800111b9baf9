/* See meeting_agenda.h.
 *
 * Each section reads one list from the cluster, and prints the items that a meeting should talk
 * about while it reads them. Only their subjects are kept, for the field `agenda` and for --set. */
#include "commands/discussion/meeting_agenda.h"

#include <inttypes.h>
#include <time.h>

#include "client/words/account.h"
#include "client/words/figures.h"
#include "client/words/outcome.h"
#include "client/words/step.h"
#include "client/words/time.h"
#include "common/base/plural.h"
#include "shared/discussion/discussion.h"
#include "commands/discussion/meeting_topics.h"
#include "shell/terminal/json_stream.h"
#include "shared/session/own_clock.h"
#include "shared/session/past.h"
#include "shared/session/session.h"

#define WEEK_MS (7u * 24u * 3600u * UINT64_C(1000))

struct agenda {
    struct cli *cli;
    struct answer meeting; /* missing if no meeting is coming */
    uint64_t now_ms;
    uint64_t since_ms;             /* decisions made since this time go on the agenda */
    uint64_t until_ms;             /* tasks that are due before this time go on the agenda */
    bool prints_text, prints_json; /* both are false with --set */
    struct json_stream stream;
    json_t *topics; /* references to the first LIMIT_AGENDA subjects */
    json_t *known;  /* set of the subjects seen so far, to skip repeats; lacks those of DECISIONS */
    uint64_t subject_count; /* number of distinct subjects in all sections */
};

struct section {
    const char *name; /* the section's key in the JSON output */
    const char *heading;
    const char *method, *cursor;
    const char *label; /* the field of an item that begins its line */
    const char *topic; /* the template of the reference to an item's subject */
};

enum section_number {
    VOTES,
    DISCUSSIONS,
    STEPS,
    TASKS,
    DECISIONS,
    UNVOTED, /* only under a constitution */
    SECTIONS
};

static const struct section sections[SECTIONS] = {
    [VOTES] = {"votes", "Open votes", "poll.list", "id", "id", "poll/{id}"},
    [DISCUSSIONS] = {"discussions", "Open questions and concerns", "comment.threads", "on", "on",
                     "{on}"},
    [STEPS] = {"steps", "Proposals that are late or cannot go on", "proposal.list", "id", "id",
               "proposal/{id}"},
    [TASKS] = {"tasks", "Tasks that are overdue or due before the meeting", "task.list", "place",
               "task", "{on}"},
    [DECISIONS] = {"decisions", "Decided since the last meeting", "decision.list", "id", "id",
                   "decision/{id}"},
    [UNVOTED] = {"unvoted", "Enacted without a vote since the last meeting", "proposal.list", "id",
                 "id", "proposal/{id}"},
};

/* Prints a number as text, because the answers of the cluster have numbers as text too. */
static void print_number(struct agenda *agenda, const char *name, uint64_t number)
{
    json_stream_field(&agenda->stream, name,
                      scope_json(&agenda->cli->scope, json_sprintf("%" PRIu64, number)));
}

/* --- The meeting --- */

uint64_t meeting_previous(struct answer meeting, uint64_t next_ms)
{
    uint64_t first_ms = answer_u64(meeting, "at");
    time_t seconds = (time_t)(next_ms / 1000u);
    struct tm date;
    if (answer_at(meeting, "previous").json != NULL) {
        return answer_u64(meeting, "previous");
    }
    /* The answer lacks `previous`. Releases without that field have neither time zones nor
     * exceptions, so the time can be computed here. */
    if (next_ms <= first_ms) {
        return 0;
    }
    if (answer_is(meeting, "repeat", "weekly")) {
        return next_ms - WEEK_MS;
    }
    if (gmtime_r(&seconds, &date) == NULL) {
        return 0;
    }
    date.tm_mon--; /* timegm accepts -1 as December of the year before */
    return (uint64_t)timegm(&date) * 1000u + next_ms % 1000u;
}

/* Loads the named meeting, or else the next one if there is one. Returns 0 or the exit status. */
static int find_meeting(struct agenda *agenda)
{
    struct cli *cli = agenda->cli;
    const char *id = args_word(&cli->args, 0);
    struct answer answer =
        id != NULL ? cli_ask(cli, "meeting.get", PARAMS(param_text("id", id)))
                   : cli_ask(cli, "meeting.list",
                             PARAMS(param_flag("coming", true), param_number("limit", 1)));
    agenda->meeting = answer_at(answer, id != NULL ? "" : "items.0");
    return answer.json == NULL ? cli->status : 0;
}

/* Sets the times that limit which decisions and tasks are topics. */
static int set_period(struct agenda *agenda)
{
    struct cli *cli = agenda->cli;
    uint64_t next_ms = answer_u64(agenda->meeting, "next");
    if (agenda->meeting.json != NULL && next_ms == 0) {
        return cli_error(cli, CONCLAVE_WRONG_STAGE, "`conclave meeting list` shows those that come",
                         "meeting \"%s\" is over or was cancelled",
                         answer_text(agenda->meeting, "id"));
    }
    uint64_t previous_ms =
        agenda->meeting.json == NULL ? 0 : meeting_previous(agenda->meeting, next_ms);
    uint64_t week_ago_ms = agenda->now_ms < WEEK_MS ? 0 : agenda->now_ms - WEEK_MS;
    agenda->since_ms = previous_ms == 0 ? week_ago_ms : previous_ms;
    agenda->until_ms = agenda->meeting.json == NULL ? agenda->now_ms + WEEK_MS
                       : next_ms < agenda->now_ms   ? agenda->now_ms
                                                    : next_ms;
    return past_read_option_at(cli, "since", agenda->now_ms, true, &agenda->since_ms);
}

/* --- The topics --- */

/* Counts the subject of an item, and adds it to the topics, unless an earlier item had it. */
static void add_topic(struct agenda *agenda, enum section_number section, struct answer item)
{
    const char *topic = answer_format(item, sections[section].topic);
    if (json_object_get(agenda->known, topic) != NULL) {
        return;
    }
    /* Do not remember decisions: there can be many, and no later item repeats them. */
    if (section != DECISIONS) {
        (void)json_object_set_new(agenda->known, topic, json_true());
    }
    if (agenda->subject_count++ < LIMIT_AGENDA) {
        (void)json_array_append_new(agenda->topics, json_string(topic));
    }
}

/* Appends the free-text topics of the meeting's current agenda to `topics`. Drops the last
 * references if the agenda would be too long. Returns the number of subjects that are left out. */
static uint64_t finish_topics(struct agenda *agenda)
{
    size_t references = json_array_size(agenda->topics);
    answer_foreach (topic, agenda->meeting, "agenda") {
        if (!meeting_topic_is_reference(answer_text(topic, ""))) {
            (void)json_array_append(agenda->topics, topic.json);
        }
    }
    while (references > 0 && json_array_size(agenda->topics) > LIMIT_AGENDA) {
        (void)json_array_remove(agenda->topics, --references);
    }
    return agenda->subject_count - references;
}

/* --- Text --- */

static const char *due_text(const struct agenda *agenda, struct answer item, const char *path)
{
    return words_deadline(item.scope, answer_u64(item, path), agenda->now_ms);
}

/* Returns the text that follows the title of an item. */
static const char *remark(const struct agenda *agenda, enum section_number section,
                          struct answer item)
{
    switch (section) {
    case VOTES:
        return words_commas(
            item.scope,
            words_voted(item.scope, answer_u64(item, "voted"), answer_u64(item, "roll.heads")),
            words_say(item.scope, "time.closes", "time", due_text(agenda, item, "closes_at")));
    case DISCUSSIONS:
        return discussion_counts_text(item);
    case STEPS:
        return words_step(answer_at(item, "step"), agenda->now_ms);
    case TASKS:
        return words_commas(
            item.scope, answer_text(item, "owner"),
            answer_u64(item, "due") < agenda->now_ms
                ? due_text(agenda, item, "due")
                : words_say(item.scope, "time.due", "time", due_text(agenda, item, "due")));
    case UNVOTED:
        return scope_time(item.scope, answer_u64(item, "standing.enacted"));
    default:
        return words_verdict(answer_at(item, "tally"), answer_text(item, "outcome"));
    }
}

static const char *title_of(const struct agenda *agenda, enum section_number section,
                            struct answer item)
{
    if (section != DECISIONS) {
        return words_note(item.scope, answer_text(item, "title"), account_notes_of(item));
    }
    struct account account = account_of_decision(item, WORDS_IDS_AND_TITLES);
    (void)account_read(&account, cli_source(agenda->cli), ACCOUNT_TITLE);
    return account_title(&account);
}

static void print_item(const struct agenda *agenda, enum section_number section, struct answer item)
{
    const struct output *output = &agenda->cli->output;
    output_print(output, OUTPUT_PLAIN, "  ");
    output_safe(output, OUTPUT_ACCENT, answer_text(item, sections[section].label));
    output_print(output, OUTPUT_PLAIN, "  ");
    output_safe(output, OUTPUT_PLAIN, title_of(agenda, section, item));
    output_print(output, OUTPUT_PLAIN, ": ");
    output_safe(output, OUTPUT_PLAIN, remark(agenda, section, item));
    output_print(output, OUTPUT_PLAIN, "\n");
}

/* Prints what comes before the sections. */
static void print_head(struct agenda *agenda)
{
    const struct output *output = &agenda->cli->output;
    if (agenda->prints_json) {
        json_stream_field(&agenda->stream, "meeting",
                          agenda->meeting.json == NULL ? json_null() : agenda->meeting.json);
        print_number(agenda, "since", agenda->since_ms);
    } else if (agenda->prints_text && agenda->meeting.json != NULL) {
        output_safe(output, OUTPUT_BOLD, answer_text(agenda->meeting, "title"));
        output_print(output, OUTPUT_PLAIN, ", %s\n", due_text(agenda, agenda->meeting, "next"));
    }
}

/* --- The sections --- */

/* Returns whether an item belongs on the agenda. A proposal does only if its step is late or stuck,
 * or if it was enacted recently. Items of the other sections always do. */
static bool is_topic(const struct agenda *agenda, enum section_number section, struct answer item)
{
    if (section == UNVOTED) {
        return answer_u64(item, "standing.enacted") >= agenda->since_ms;
    }
    return section != STEPS || ((answer_is(item, "step.state", "active") ||
                                 answer_is(item, "step.state", "returned")) &&
                                (answer_has(item, "step.late") || answer_has(item, "step.stuck")));
}

/* Reads and prints a section. Returns 0 or the exit status. */
static int read_section(struct agenda *agenda, enum section_number section)
{
    struct cli *cli = agenda->cli;
    bool has_heading = false;
    /* With `recent`, the node reads only the decisions after `since`. */
    struct pager items =
        pager_open(cli_source(cli), sections[section].cursor, sections[section].method,
                   PARAMS(param_if(section == VOTES, param_text("state", "open")),
                          param_if(section == STEPS, param_flag("underway", true)),
                          param_if(section == UNVOTED, param_flag("unvoted", true)),
                          param_if(section == TASKS, param_flag("unfinished", true)),
                          param_if(section == TASKS, param_number("due_before", agenda->until_ms)),
                          param_if(section == DECISIONS, param_number("since", agenda->since_ms)),
                          param_if(section == DECISIONS, param_flag("recent", true))));
    if (agenda->prints_json) {
        json_stream_array(&agenda->stream, sections[section].name);
    }
    pager_foreach (item, &items) {
        if (!is_topic(agenda, section, item)) {
            continue;
        }
        add_topic(agenda, section, item);
        if (agenda->prints_json) {
            json_stream_item(&agenda->stream, item.json);
        } else if (agenda->prints_text) {
            if (!has_heading) {
                output_print(&cli->output, OUTPUT_BOLD, "\n%s\n", sections[section].heading);
            }
            has_heading = true;
            print_item(agenda, section, item);
        }
    }
    return items.code == CONCLAVE_OK ? 0 : cli->status;
}

/* --- The command --- */

/* Writes the topics as the agenda of the meeting. */
static int set_agenda(struct agenda *agenda, uint64_t left_out)
{
    struct cli *cli = agenda->cli;
    if (agenda->meeting.json == NULL) {
        return cli_error(cli, CONCLAVE_NOT_FOUND, "`conclave meeting call` calls one",
                         "no meeting is coming whose agenda could be set");
    }
    struct answer reply = cli_submit(cli, "meeting.update",
                                     PARAMS(param_text("id", answer_text(agenda->meeting, "id")),
                                            param_json("agenda", agenda->topics)));
    struct builder line = builder_begin(&cli->scope);
    builder_format(&line, "%s has an agenda of " PLURAL_FORMAT, answer_text(agenda->meeting, "id"),
                   PLURAL(json_array_size(agenda->topics), "topic", "topics"));
    if (left_out > 0) {
        builder_format(&line, "; there was no room for %" PRIu64 " more", left_out);
    }
    return cli_done(cli, reply, line.text);
}

static int propose(struct agenda *agenda)
{
    struct cli *cli = agenda->cli;
    TRY(find_meeting(agenda));
    TRY(set_period(agenda));
    print_head(agenda);
    bool is_bound = answer_has(cli_ask(cli, "cluster.get", .is_quiet = true), "constitution");
    for (int section = 0; section < (is_bound ? SECTIONS : UNVOTED); section++) {
        TRY(read_section(agenda, (enum section_number)section));
    }
    uint64_t left_out = finish_topics(agenda);
    if (args_given(&cli->args, "set")) {
        return set_agenda(agenda, left_out);
    }
    if (agenda->prints_json) {
        json_stream_field(&agenda->stream, "agenda", agenda->topics);
        print_number(agenda, "left_out", left_out);
    } else if (agenda->subject_count == 0) {
        output_print(&cli->output, OUTPUT_PLAIN,
                     "Nothing to talk about: no open votes, questions or concerns, nothing is "
                     "late, and nothing was decided.\n");
    }
    return 0;
}

int meeting_agenda_run(struct cli *cli)
{
    TRY(session_connect(cli));
    bool prints = !args_given(&cli->args, "set");
    struct agenda agenda = {.cli = cli,
                            .now_ms = own_clock_cluster_ms(cli),
                            .prints_text = prints && !cli->output.json,
                            .prints_json = prints && cli->output.json,
                            .topics = scope_json(&cli->scope, json_array()),
                            .known = scope_json(&cli->scope, json_object())};
    json_stream_open(&agenda.stream, &cli->output, "agenda");
    int status = propose(&agenda);
    return agenda.prints_json ? json_stream_close(&agenda.stream, status) : status;
}
