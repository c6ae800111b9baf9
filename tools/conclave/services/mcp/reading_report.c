/* The tool `report_get`, which summarises a period such as a week. See reading.h. */
#include <string.h>

#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "common/json/convert.h"
#include "client/report/period.h"
#include "client/report/timezone.h"
#include "client/words/words.h"
#include "client/answer/long_list.h"

#define ITEMS_MAX 20u /* most items in each list of the result */

/* Adds a list with the items that the agent may see, at most ITEMS_MAX. Adds `incomplete` if there
 * are more. `show` converts an item for the agent, or returns NULL if it is hidden. */
static void copy_list(struct agent *agent, json_t *to, const char *name, struct answer items,
                      uint64_t index,
                      json_t *(*show)(struct agent *agent, struct answer item, uint64_t index))
{
    json_t *list = scope_json(items.scope, json_array());
    size_t i = 0;
    for (; i < long_list_count(items, "") && json_array_size(list) < ITEMS_MAX; i++) {
        struct scope round = {.parent = items.scope};
        json_t *item = show(agent, long_list_item(items, i, &round), index);
        scope_clear(&round);
        if (item != NULL) {
            (void)json_array_append_new(list, item);
        }
    }
    if (json_array_size(list) > 0) {
        (void)json_object_set(to, name, list);
    }
    if (i < long_list_count(items, "")) {
        (void)json_object_set_new(to, "incomplete", json_true());
    }
}

static json_t *show_decided(struct agent *agent, struct answer item, uint64_t index)
{
    const char *subject = answer_format(item, "decision/{id}");
    if (!reading_sees_subject(agent, subject)) {
        return NULL;
    }
    json_t *shown = json_object();
    quote_words(shown, item, "id outcome proposal replaces straw in_force");
    reading_add_title(agent, shown, item, subject, index);
    quote_numbers(shown, item, "voted of constitution");
    if (answer_count(item, "voters") > 1) { /* the lines contain only ids and numbers */
        (void)json_object_set_new(shown, "could_vote",
                                  json_string(words_and(answer_at(item, "voters"))));
    }
    if (answer_count(item, "effects") > 0) {
        (void)json_object_set_new(shown, "effects", json_string("decision_get shows them"));
    }
    return shown;
}

static json_t *show_unvoted(struct agent *agent, struct answer item, uint64_t index)
{
    json_t *shown = json_object();
    quote_words(shown, item, "id");
    reading_add_title(agent, shown, item, answer_format(item, "proposal/{id}"), index);
    return shown;
}

static json_t *show_open_poll(struct agent *agent, struct answer item, uint64_t index)
{
    const char *subject = answer_format(item, "poll/{id}");
    if (!agent_sees_poll(agent, answer_text(item, "id"))) {
        return NULL;
    }
    json_t *shown = json_object();
    quote_words(shown, item, "id straw");
    reading_add_title(agent, shown, item, subject, index);
    quote_times(shown, item, "closes");
    quote_numbers(shown, item, "voted of quorum_missing");
    return shown;
}

static json_t *show_open_proposal(struct agent *agent, struct answer item, uint64_t index)
{
    const char *subject = answer_format(item, "proposal/{id}");
    json_t *shown = json_object();
    quote_words(shown, item, "id stage step passed");
    if (answer_has(item, "late")) {
        quote_words(shown, item, "late");
    }
    reading_add_title(agent, shown, item, subject, index);
    quote_times(shown, item, "due");
    return shown;
}

static json_t *show_task(struct agent *agent, struct answer item, uint64_t index)
{
    const char *subject = answer_format(item, "task/{id}");
    if (answer_has(item, "on") && !reading_sees_subject(agent, answer_text(item, "on"))) {
        return NULL;
    }
    json_t *shown = json_object();
    quote_words(shown, item, "id on owner status");
    reading_add_title(agent, shown, item, subject, index);
    quote_times(shown, item, "due");
    quote_texts(shown, item, "note", answer_text(item, "note_by"));
    return shown;
}

static json_t *show_goal(struct agent *agent, struct answer goal, uint64_t index)
{
    if (!reading_sees_subject(agent, answer_text(goal, "on"))) {
        return NULL;
    }
    json_t *shown = json_object();
    quote_words(shown, goal, "on");
    reading_add_title(agent, shown, goal, answer_text(goal, "on"), index);
    quote_times(shown, goal, "due");
    quote_numbers(shown, goal, "done of overdue");
    copy_list(agent, shown, "milestones", answer_at(goal, "milestones"), index, show_task);
    return shown;
}

static json_t *show_act(struct agent *agent, struct answer line, uint64_t index)
{
    (void)agent;
    (void)index;
    json_t *shown = json_object();
    quote_words(shown, line, "by command");
    (void)json_object_set_new(shown, "text", quote_pieces(line.scope, answer_text(line, "text")));
    quote_numbers(shown, line, "acts");
    quote_times(shown, line, "last");
    return shown;
}

/* Adds a list for each topic, so that many acts of one kind do not push the others out. */
static void add_process(struct agent *agent, json_t *shown, struct answer report, uint64_t index)
{
    static const char *const topics[] = {"rules", "members", "votes", "other"};
    struct answer process = answer_own(report.scope, json_object());
    for (size_t i = 0; i < sizeof topics / sizeof topics[0]; i++) {
        struct answer lines = answer_own(report.scope, json_array());
        long_list_foreach (line, report, "process.lines") {
            if (answer_is(line, "topic", topics[i])) {
                long_list_add(lines, line.json);
            }
        }
        copy_list(agent, process.json, topics[i], lines, index, show_act);
    }
    if (!answer_has(report, "process.has_events") || !answer_has(report, "process.has_repairs") ||
        answer_u64(report, "process.archived") > 0) {
        (void)json_object_set_new(process.json, "incomplete", json_true());
    }
    if (answer_count(process, "") > 0) {
        (void)json_object_set(shown, "process", process.json);
    }
}

/* Adds the statistics of the period, and for comparison those of the previous period. */
static void add_measures(json_t *shown, struct answer report)
{
    json_t *list = json_array();
    answer_foreach (measure, report, "measures") {
        if (answer_has(measure, "now")) {
            json_t *item = json_object();
            quote_words(item, measure, "name unit");
            quote_numbers(item, measure, "now before");
            (void)json_array_append_new(list, item);
        }
    }
    (void)json_object_set_new(shown, "measures", list);
}

static json_t *show_report(struct agent *agent, struct answer report, uint64_t index)
{
    json_t *shown = json_object();
    quote_times(shown, answer_at(report, "period"), "since until");
    copy_list(agent, shown, "decided", answer_at(report, "decided"), index, show_decided);
    copy_list(agent, shown, "enacted_without_vote", answer_at(report, "unvoted"), index,
              show_unvoted);
    copy_list(agent, shown, "open_polls", answer_at(report, "open.polls"), index, show_open_poll);
    copy_list(agent, shown, "open_proposals", answer_at(report, "open.proposals"), index,
              show_open_proposal);
    copy_list(agent, shown, "overdue_tasks", answer_at(report, "tasks.items"), index, show_task);
    copy_list(agent, shown, "roadmap", answer_at(report, "roadmap"), index, show_goal);
    quote_words(shown, report, answer_has(report, "more_goals") ? "more_goals" : "");
    if (agent->polls == NULL) {
        add_process(agent, shown, report, index);
        add_measures(shown, report);
    } else {
        (void)json_object_set_new(shown, "process",
                                  json_string("left out, because it can name hidden polls"));
        (void)json_object_set_new(shown, "measures",
                                  json_string("left out, because they count hidden polls too"));
    }
    return shown;
}

void reading_report_get(struct agent *agent, const struct agent_tool *tool,
                        const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    const char *name = convert_text(call->arguments, "period");
    struct report_period period;
    bool is_length;
    const char *zone = json_string_value(json_object_get(call->arguments, "zone"));
    if (zone != NULL && !timezone_known(zone)) {
        agent_fail(result, "`zone` must be a time zone such as Europe/Berlin, or +05:30");
        return;
    }
    struct answer cluster = agent_ask(agent, result, "cluster.get");
    struct source *source = agent_source(agent, result);
    uint64_t now_ms = period_ask_now(source, cluster);
    if (now_ms == 0) {
        return;
    }
    if (!period_parse(name[0] == '\0' ? "week" : name, zone, now_ms + 1, &period, &is_length)) {
        agent_fail(result,
                   "`period` must be day, week, month, quarter, all, or such as 2026-12-24, "
                   "2026-W52, 2026-12 or 2026-Q4");
        return;
    }
    if (period.since_ms > now_ms) {
        agent_fail(result, "this period has not begun");
        return;
    }
    period.now_ms = now_ms;
    source->follows_first = true;
    struct answer report = report_make(source, &period);
    if (report.json != NULL) {
        result->value = show_report(agent, report, answer_u64(cluster, "index"));
    } else if (result->outcome != MCP_FAILED) {
        agent_fail(result, "%s", conclave_code_text(CONCLAVE_NO_MEMORY));
    }
}
