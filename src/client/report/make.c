/* Makes the JSON object of a report. See report.h and docs/guides/REPORTS.md. */
#include <stdlib.h>

#include "client/answer/pager.h"
#include "client/report/summary/alerts.h"
#include "client/report/facts/ballots.h"
#include "client/report/compose.h"
#include "client/report/insight/forecast.h"
#include "client/report/facts/lists.h"
#include "client/report/process/process.h"
#include "client/report/summary/summary.h"
#include "common/base/numbers.h"

/* --- Measures --- */

/* Sorts the durations, and returns their median as a field. It is null if there are none. */
static struct param median_field(const char *key, struct buffer *durations)
{
    uint64_t *numbers = (uint64_t *)(void *)durations->data;
    size_t count = durations->size / sizeof *numbers;
    if (count == 0) {
        return param_json(key, json_null());
    }
    qsort(numbers, count, sizeof *numbers, compare_u64);
    uint64_t low = numbers[(count - 1) / 2];
    return param_number(key, low + (numbers[count / 2] - low) / 2);
}

/* Returns the share have/of in percent, rounded down, as a field. It is null if `of` is 0. */
static struct param percent_field(const char *key, uint64_t have, uint64_t of)
{
    return of == 0 ? param_json(key, json_null())
                   : param_number(key, (uint64_t)((unsigned __int128)have * 100u / of));
}

enum measure {
    DECISIONS,
    PASSED,
    TURNOUT,
    TIME_TO_DECISION,
    PROPOSALS,
    COMMENTS,
    PARTICIPANTS,
    REASONS,
    MEASURES
};

/* Returns the value of a measure in one period as a field. It is null if it is not known. */
static struct param measure_field(const char *key, struct counts *counts, enum measure measure)
{
    if (!counts->exists) {
        return param_json(key, json_null());
    }
    switch (measure) {
    case DECISIONS:
        return param_number(key, counts->decisions);
    case PASSED:
        return param_number(key, counts->passed);
    case TURNOUT:
        return percent_field(key, counts->voted, counts->of);
    case TIME_TO_DECISION:
        return median_field(key, &counts->durations);
    case PROPOSALS:
        return param_number(key, counts->proposals);
    case COMMENTS:
        return param_number(key, counts->comments);
    case PARTICIPANTS:
        return compose_number_or_null(key, counts->has_all_events, people_count(&counts->people));
    case REASONS:
        return percent_field(key, counts->reasons, counts->ballots);
    case MEASURES:
        break;
    }
    UNREACHABLE("measure");
}

static struct answer make_measures(struct facts *facts)
{
    static const char *const names[MEASURES][2] = {
        [DECISIONS] = {"decisions", "count"},       [PASSED] = {"passed", "count"},
        [TURNOUT] = {"turnout", "percent"},         [TIME_TO_DECISION] = {"time_to_decision", "ms"},
        [PROPOSALS] = {"proposals", "count"},       [COMMENTS] = {"comments", "count"},
        [PARTICIPANTS] = {"participants", "count"}, [REASONS] = {"reasons", "percent"},
    };
    struct answer measures = compose_array(facts->scope);
    for (enum measure i = 0; i < MEASURES; i++) {
        compose_add(measures,
                    PARAMS(param_text("name", names[i][0]), param_text("unit", names[i][1]),
                           measure_field("now", &facts->periods[PERIOD_NOW], i),
                           measure_field("before", &facts->periods[PERIOD_BEFORE], i)));
    }
    return measures;
}

/* --- Activity and people --- */

static struct answer make_activity(const struct facts *facts)
{
    const struct counts *counts = &facts->periods[PERIOD_NOW];
    struct answer activity = compose_array(facts->scope);
    for (size_t i = 0; i < counts->part_count; i++) {
        const struct counts_part *part = &counts->parts[i];
        compose_add(activity,
                    PARAMS(param_number("since", part->since_ms),
                           compose_number_or_null("ballots", counts->has_all_events, part->ballots),
                           param_number("comments", part->comments),
                           param_number("proposals", part->proposals),
                           param_number("decisions", part->decisions)));
    }
    return activity;
}

/* Adds a member who took part to `list`. Adds one who did nothing in the period to `silent`, unless
 * they could not have done anything. */
static void add_person(struct counts *counts, const msgpack_object *member, struct answer list,
                       struct answer silent)
{
    struct scope work = {.parent = list.scope};
    const struct param id = param_text("id", compose_packed_text(&work, member, "id"));
    const struct param name = param_text("name", compose_packed_text(&work, member, "name"));
    const struct person *person = people_find(&counts->people, id.text);
    if (person != NULL) {
        compose_add_long(list, PARAMS(id, name, param_number("ballots", person->ballots),
                                      param_number("of", person->of),
                                      param_number("reasons", person->reasons),
                                      param_number("open", person->open),
                                      param_number("comments", person->comments),
                                      param_number("reviews", person->reviews),
                                      param_number("proposals", person->proposals),
                                      param_number("tasks", person->tasks)));
    } else {
        const struct person *voter = people_find(&counts->silent, id.text);
        bool was_member = peek_is(member, "status", "active") &&
                          peek_at(member, "invitation") == NULL &&
                          peek_number(member, "time") < counts->since_ms;
        if (counts->has_all_events && (voter != NULL || was_member)) {
            compose_add_long(silent,
                             PARAMS(id, name, param_number("of", voter == NULL ? 0 : voter->of)));
        }
    }
    scope_clear(&work);
}

/* Adds the people who took part to the long list `list`, and the others to `silent`, with their
 * names. They are sorted by id, like member.list. Returns false if a query failed. */
static bool add_people(struct facts *facts, struct answer list, struct answer silent)
{
    struct counts *counts = &facts->periods[PERIOD_NOW];
    if (people_count(&counts->people) + people_count(&counts->silent) == 0) {
        return true;
    }
    struct scope pages = {.parent = facts->scope};
    struct source_packed page = {.count = 0};
    struct pager members =
        pager_open(facts->source, "id", "member.list", .scope = &pages, .packed = &page);
    while (pager_next(&members)) {
        for (uint32_t i = 0; i < page.count; i++) {
            add_person(counts, &page.items[i], list, silent);
        }
    }
    scope_clear(&pages);
    return members.code == CONCLAVE_OK;
}

/* --- The report --- */

/* Returns a new report with only its header fields. */
static struct answer make_head(const struct facts *facts)
{
    const struct report_period *now = facts->period;
    const struct counts *earlier = &facts->periods[PERIOD_BEFORE];
    struct answer period = compose_object(
        facts->scope, PARAMS(param_text("name", now->name), param_number("since", now->since_ms),
                             param_number("until", now->until_ms), param_text("zone", now->zone)));
    struct answer before = compose_object(
        facts->scope,
        PARAMS(param_number("since", earlier->since_ms), param_number("until", earlier->until_ms)));
    struct answer log =
        compose_object(facts->scope, PARAMS(param_number("index", facts->index),
                                            compose_number_at("time", facts->cluster, "time")));
    return compose_object(facts->scope,
                          PARAMS(compose_value("period", period), compose_value("before", before),
                                 compose_value("log", log), param_number("now", facts->now_ms),
                                 compose_text_at("cluster", facts->cluster, "cluster"),
                                 param_json("summary", json_null())));
}

/* Queries the remaining facts, and adds all other fields to a report. Returns false if a query
 * failed. */
static bool add_body(struct facts *facts, struct answer report)
{
    struct answer rationales;
    struct answer insight;
    struct answer decided = compose_array(facts->scope);
    struct answer unvoted = compose_array(facts->scope);
    struct answer superseded = compose_array(facts->scope);
    struct answer people = compose_array(facts->scope);
    struct answer silent = compose_array(facts->scope);
    struct answer polls = lists_polls(facts);
    if (!ballots_count(facts, &facts->periods[PERIOD_BEFORE]) ||
        !ballots_measure(facts, &facts->periods[PERIOD_NOW], &rationales, &insight) ||
        !lists_add_decided(facts, decided) || !lists_add_unvoted(facts, unvoted) ||
        !lists_add_superseded(facts, superseded) || !forecast_add(polls, facts->source) ||
        !add_people(facts, people, silent)) {
        return false;
    }
    struct answer process = process_make(facts);
    if (process.json == NULL) {
        return false;
    }
    struct answer open = compose_object(
        facts->scope,
        PARAMS(compose_value("polls", polls), compose_value("proposals", lists_proposals(facts))));
    compose_set(report,
                PARAMS(compose_value("decided", decided), compose_value("superseded", superseded),
                       compose_value("open", open), compose_value("tasks", lists_tasks(facts)),
                       compose_value("measures", make_measures(facts)),
                       compose_value("activity", make_activity(facts)),
                       compose_value("people", people), compose_value("silent", silent),
                       compose_value("rationales", rationales), compose_value("insight", insight),
                       compose_value("process", process)));
    if (answer_count(unvoted, "") > 0) {
        compose_set(report, PARAMS(compose_value("unvoted", unvoted)));
    }
    /* The summary and the alerts are made from the lists above. */
    compose_set(report, PARAMS(compose_value("summary", summary_make(facts, report)),
                               compose_value("alerts", alerts_make(facts, report)),
                               param_json("operations", json_null())));
    return lists_add_roadmap(facts, report);
}

/* If the period begins before REPORT_EARLIEST_MS, moves its beginning to that of the log. The log
 * begins with the admission of the first chair, also in a cluster that was restored from a backup
 * later. */
static bool find_beginning(struct source *source, struct report_period *period)
{
    if (period->since_ms >= REPORT_EARLIEST_MS) {
        return true;
    }
    uint64_t first_ms = UINT64_MAX;
    struct scope pages = {.parent = source->scope};
    struct pager members = pager_open(source, "id", "member.list", .scope = &pages);
    pager_foreach (member, &members) {
        uint64_t time_ms = answer_u64(member, "time");
        first_ms = time_ms < first_ms ? time_ms : first_ms;
    }
    scope_clear(&pages);
    if (first_ms >= REPORT_EARLIEST_MS && first_ms < period->until_ms) {
        period->since_ms = first_ms;
    }
    return members.code == CONCLAVE_OK;
}

struct answer report_make(struct source *source, const struct report_period *period)
{
    ASSERT(source != NULL && period != NULL && period->name != NULL);
    struct report_period real = *period;
    struct answer report = answer_borrow(source->scope, NULL);
    /* The long lists of the report belong to `work`, so it stays until the source's scope ends. */
    struct scope *work = scope_child(source->scope);
    if (work == NULL || !find_beginning(source, &real)) {
        return report;
    }
    struct facts facts;
    if (facts_open(&facts, source, work, &real)) {
        struct answer made = make_head(&facts);
        report = add_body(&facts, made) ? made : report;
    }
    facts_close(&facts);
    return work->failed ? answer_borrow(source->scope, NULL) : report;
}
