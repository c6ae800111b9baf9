/* The tool `report_get`, which summarises a period such as a week. See reading.h. */
#include <inttypes.h>
#include <string.h>

#include "agents/quote.h"
#include "agents/reading.h"
#include "common/json/convert.h"
#include "client/report/period.h"
#include "client/report/timezone.h"

#define ITEMS_MAX 20u /* in each list */

/* Adds a list with the items that the agent may see, at most ITEMS_MAX. Adds `incomplete` if there
 * are more. `show` converts an item for the agent, or returns NULL if it is hidden. `index` is that
 * of reading_ask. */
static void copy_list(struct agent *agent, json_t *to, const char *name, const json_t *items,
                      uint64_t index,
                      json_t *(*show)(struct agent *agent, const json_t *item, uint64_t index))
{
    json_t *list = json_array();
    size_t i = 0;
    for (; i < json_array_size(items) && json_array_size(list) < ITEMS_MAX; i++) {
        json_t *item = show(agent, json_array_get(items, i), index);
        if (item != NULL) {
            (void)json_array_append_new(list, item);
        }
    }
    if (json_array_size(list) > 0) {
        (void)json_object_set(to, name, list);
    }
    if (i < json_array_size(items)) {
        (void)json_object_set_new(to, "incomplete", json_true());
    }
    json_decref(list);
}

/* Adds the title of a subject, as a quote of the member who wrote it. */
static void add_title(struct agent *agent, json_t *shown, const char *subject, const json_t *item,
                      uint64_t index)
{
    char author[READING_AUTHOR_BYTES];
    reading_author(agent, subject, index, author);
    quote_texts(shown, item, "title", author);
}

static json_t *show_decided(struct agent *agent, const json_t *item, uint64_t index)
{
    char subject[sizeof "decision/" + 2 * (LIMIT_ID_BYTES + 1)];
    (void)snprintf(subject, sizeof subject, "decision/%s", convert_text(item, "id"));
    if (!reading_sees_subject(agent, subject)) {
        return NULL;
    }
    json_t *shown = json_object();
    quote_words(shown, item, "id outcome proposal replaces");
    add_title(agent, shown, subject, item, index);
    quote_numbers(shown, item, "voted of");
    return shown;
}

static json_t *show_open_poll(struct agent *agent, const json_t *item, uint64_t index)
{
    char subject[sizeof "poll/" + LIMIT_ID_BYTES];
    if (!agent_sees_poll(agent, convert_text(item, "id"))) {
        return NULL;
    }
    json_t *shown = json_object();
    (void)snprintf(subject, sizeof subject, "poll/%s", convert_text(item, "id"));
    quote_words(shown, item, "id");
    add_title(agent, shown, subject, item, index);
    quote_times(shown, item, "closes");
    quote_numbers(shown, item, "voted of quorum_missing");
    return shown;
}

static json_t *show_open_proposal(struct agent *agent, const json_t *item, uint64_t index)
{
    char subject[sizeof "proposal/" + LIMIT_ID_BYTES];
    json_t *shown = json_object();
    (void)snprintf(subject, sizeof subject, "proposal/%s", convert_text(item, "id"));
    quote_words(shown, item, "id stage step");
    if (convert_bool(item, "late")) {
        quote_words(shown, item, "late");
    }
    add_title(agent, shown, subject, item, index);
    quote_times(shown, item, "due");
    return shown;
}

static json_t *show_overdue(struct agent *agent, const json_t *item, uint64_t index)
{
    char subject[32];
    if (!reading_sees_subject(agent, convert_text(item, "on"))) {
        return NULL;
    }
    json_t *shown = json_object();
    (void)snprintf(subject, sizeof subject, "task/%" PRIu64, convert_u64(item, "id"));
    quote_words(shown, item, "id on owner status");
    add_title(agent, shown, subject, item, index);
    quote_times(shown, item, "due");
    return shown;
}

/* Adds the statistics of the period, and for comparison those of the previous period. */
static void add_measures(json_t *shown, const json_t *report)
{
    const json_t *measures = json_object_get(report, "measures");
    json_t *list = json_array();
    for (size_t i = 0; i < json_array_size(measures); i++) {
        const json_t *measure = json_array_get(measures, i);
        if (!convert_is_null(measure, "now")) {
            json_t *item = json_object();
            quote_words(item, measure, "name unit");
            quote_numbers(item, measure, "now before");
            (void)json_array_append_new(list, item);
        }
    }
    (void)json_object_set_new(shown, "measures", list);
}

static json_t *show_report(struct agent *agent, const json_t *report, uint64_t index)
{
    const json_t *open = json_object_get(report, "open");
    const json_t *tasks = json_object_get(report, "tasks");
    json_t *shown = json_object();
    quote_times(shown, json_object_get(report, "period"), "since until");
    copy_list(agent, shown, "decided", json_object_get(report, "decided"), index, show_decided);
    copy_list(agent, shown, "open_polls", json_object_get(open, "polls"), index, show_open_poll);
    copy_list(agent, shown, "open_proposals", json_object_get(open, "proposals"), index,
              show_open_proposal);
    copy_list(agent, shown, "overdue_tasks", json_object_get(tasks, "items"), index, show_overdue);
    if (agent->polls == NULL) {
        add_measures(shown, report);
    } else {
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
    json_t *cluster = agent_ask(agent, "cluster.get", NULL, result);
    if (cluster == NULL) {
        return;
    }
    uint64_t last_ms = convert_u64(cluster, "time");
    uint64_t index = convert_u64(cluster, "index");
    json_decref(cluster);
    if (!period_parse(name[0] == '\0' ? "week" : name, zone, last_ms + 1, &period, &is_length)) {
        agent_fail(result,
                   "`period` must be day, week, month, quarter, all, or such as 2026-12-24, "
                   "2026-W52, 2026-12 or 2026-Q4");
        return;
    }
    if (period.since_ms > last_ms) {
        agent_fail(result, "this period has not begun");
        return;
    }
    struct source source = *agent_source(agent, result);
    source.follows_first = true;
    struct answer report = report_make(&source, &period);
    if (report.json != NULL) {
        result->value = show_report(agent, report.json, index);
    } else if (result->outcome != MCP_FAILED) {
        agent_fail(result, "%s", conclave_code_text(CONCLAVE_NO_MEMORY));
    }
}
