/* Makes the JSON object of a report. See report.h and docs/guides/REPORTS.md. */
#include <stdlib.h>
#include <string.h>

#include "common/json/convert.h"
#include "client/report/alerts.h"
#include "client/report/ballots.h"
#include "client/report/insight/forecast.h"
#include "client/report/lists.h"
#include "client/report/order.h"
#include "client/report/source.h"
#include "client/report/summary.h"

/* --- Measures --- */

static int compare_numbers(const void *first, const void *second)
{
    uint64_t a = *(const uint64_t *)first;
    uint64_t b = *(const uint64_t *)second;
    return a < b ? -1 : a > b;
}

/* Sorts the durations, and returns their median. Returns JSON null if there are none. */
static json_t *make_median(struct buffer *durations)
{
    uint64_t *numbers = (uint64_t *)(void *)durations->data;
    size_t count = durations->size / sizeof *numbers;
    if (count == 0) {
        return json_null();
    }
    qsort(numbers, count, sizeof *numbers, compare_numbers);
    uint64_t low = numbers[(count - 1) / 2];
    uint64_t median = low + (numbers[count / 2] - low) / 2;
    return json_integer((json_int_t)median);
}

/* Returns the share have/of in percent, rounded down. Returns JSON null if `of` is 0. */
static json_t *make_percent(uint64_t have, uint64_t of)
{
    return of == 0 ? json_null() : json_integer((json_int_t)((unsigned __int128)have * 100u / of));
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

/* Returns the value of a measure in one period. Returns JSON null if it is not known. */
static json_t *make_value(struct counts *counts, enum measure measure)
{
    if (!counts->exists || (measure == PARTICIPANTS && !counts->has_all_events)) {
        return json_null();
    }
    switch (measure) {
    case DECISIONS:
        return json_integer((json_int_t)counts->decisions);
    case PASSED:
        return json_integer((json_int_t)counts->passed);
    case TURNOUT:
        return make_percent(counts->voted, counts->of);
    case TIME_TO_DECISION:
        return make_median(&counts->durations);
    case PROPOSALS:
        return json_integer((json_int_t)counts->proposals);
    case COMMENTS:
        return json_integer((json_int_t)counts->comments);
    case PARTICIPANTS:
        return json_integer((json_int_t)counts->people.count);
    case REASONS:
        return make_percent(counts->reasons, counts->ballots);
    case MEASURES:
        break;
    }
    UNREACHABLE("measure");
}

static json_t *make_measures(struct facts *facts)
{
    static const char *const names[MEASURES][2] = {
        [DECISIONS] = {"decisions", "count"},       [PASSED] = {"passed", "count"},
        [TURNOUT] = {"turnout", "percent"},         [TIME_TO_DECISION] = {"time_to_decision", "ms"},
        [PROPOSALS] = {"proposals", "count"},       [COMMENTS] = {"comments", "count"},
        [PARTICIPANTS] = {"participants", "count"}, [REASONS] = {"reasons", "percent"},
    };
    json_t *measures = json_array();
    bool good = measures != NULL;
    for (size_t i = 0; good && i < MEASURES; i++) {
        json_t *now = make_value(&facts->periods[PERIOD_NOW], (enum measure)i);
        json_t *before = make_value(&facts->periods[PERIOD_BEFORE], (enum measure)i);
        good = json_array_append_new(measures,
                                     json_pack("{s:s, s:s, s:o, s:o}", "name", names[i][0], "unit",
                                               names[i][1], "now", now, "before", before)) == 0;
    }
    if (!good) {
        json_decref(measures);
        return NULL;
    }
    return measures;
}

/* --- Activity and people --- */

static json_t *make_activity(const struct counts *counts)
{
    json_t *activity = json_array();
    bool good = activity != NULL;
    for (size_t i = 0; good && i < counts->part_count; i++) {
        const struct counts_part *part = &counts->parts[i];
        json_t *ballots = counts->has_all_events ? json_integer((json_int_t)part->ballots)
                                                 : json_null();
        good = json_array_append_new(activity,
                                     json_pack("{s:I, s:o, s:I, s:I, s:I}", "since",
                                               (json_int_t)part->since_ms, "ballots", ballots,
                                               "comments", (json_int_t)part->comments, "proposals",
                                               (json_int_t)part->proposals, "decisions",
                                               (json_int_t)part->decisions)) == 0;
    }
    if (!good) {
        json_decref(activity);
        return NULL;
    }
    return activity;
}

/* The context of take_member. */
struct naming {
    struct people *people;
    json_t *list;
};

static bool take_member(void *context, json_t *member)
{
    const struct naming *naming = context;
    const char *id = convert_text(member, "id");
    const struct person *person = people_find(naming->people, id);
    return person == NULL ||
           json_array_append_new(
               naming->list,
               json_pack("{s:s, s:s, s:i, s:i, s:i, s:i, s:i, s:i, s:i, s:i}", "id", id, "name",
                         convert_text(member, "name"), "ballots", (int)person->ballots, "of",
                         (int)person->of, "reasons", (int)person->reasons, "open",
                         (int)person->open, "comments", (int)person->comments, "reviews",
                         (int)person->reviews, "proposals", (int)person->proposals, "tasks",
                         (int)person->tasks)) == 0;
}

/* Returns the people who took part, with their names. They are sorted by id, like member.list. */
static json_t *make_people(struct facts *facts)
{
    struct naming naming = {.people = &facts->periods[PERIOD_NOW].people, .list = json_array()};
    if (naming.list == NULL ||
        (naming.people->count > 0 &&
         !source_list(facts->source, "member.list", json_object(), "id", take_member, &naming))) {
        json_decref(naming.list);
        return NULL;
    }
    return naming.list;
}

/* --- The report --- */

static json_t *make_open(const struct facts *facts)
{
    json_t *polls = lists_polls(facts);
    if (polls == NULL || !forecast_add(polls, facts->source)) {
        json_decref(polls);
        return NULL;
    }
    return json_pack("{s:o, s:o}", "polls", polls, "proposals", lists_proposals(facts));
}

/* Adds the summary and the alerts, which are made from the lists in the report. */
static bool add_texts(json_t *report, const struct facts *facts)
{
    return json_object_set_new(report, "summary", summary_make(facts, report)) == 0 &&
           json_object_set_new(report, "alerts", alerts_make(facts, report)) == 0;
}

static json_t *make_report(struct facts *facts, json_t *rationales, json_t *insight)
{
    const struct report_period *period = facts->period;
    const struct counts *now = &facts->periods[PERIOD_NOW];
    const struct counts *before = &facts->periods[PERIOD_BEFORE];
    json_t *report =
        json_pack("{s:{s:s, s:I, s:I, s:s*}, s:{s:I, s:I}, s:{s:I, s:I}, s:s, s:[], s:o, s:o, s:o, "
                  "s:o, s:o, s:o, "
                  "s:o, s:o, s:o, s:[], s:n}",
                  "period", "name", period->name, "since", (json_int_t)period->since_ms, "until",
                  (json_int_t)period->until_ms, "zone", period->zone, "before", "since",
                  (json_int_t)before->since_ms, "until", (json_int_t)before->until_ms, "log",
                  "index", (json_int_t)facts->index, "time", (json_int_t)facts->now_ms, "cluster",
                  convert_text(facts->cluster, "cluster"), "summary", "decided",
                  lists_decided(facts), "superseded", lists_superseded(facts), "open",
                  make_open(facts), "tasks", lists_tasks(facts), "measures", make_measures(facts),
                  "activity", make_activity(now), "people", make_people(facts), "rationales",
                  rationales, "insight", insight, "alerts", "operations");
    if (report == NULL || !add_texts(report, facts)) {
        json_decref(report);
        return NULL;
    }
    return report;
}

static bool take_admission(void *context, json_t *member)
{
    uint64_t *first_ms = context;
    uint64_t time_ms = convert_u64(member, "time");
    *first_ms = time_ms < *first_ms ? time_ms : *first_ms;
    return true;
}

/* Lets a period without a real beginning start with the log. The log begins with the admission of
 * the first chair, also in a cluster that was restored from a backup later. */
static bool find_beginning(const struct report_source *source, struct report_period *period)
{
    uint64_t first_ms = UINT64_MAX;
    if (period->since_ms >= REPORT_EARLIEST_MS) {
        return true;
    }
    if (!source_list(source, "member.list", json_object(), "id", take_admission, &first_ms)) {
        return false;
    }
    if (first_ms >= REPORT_EARLIEST_MS && first_ms < period->until_ms) {
        period->since_ms = first_ms;
    }
    return true;
}

json_t *report_make(const struct report_source *source, const struct report_period *period)
{
    ASSERT(source != NULL && period != NULL && period->name != NULL);
    struct facts facts;
    struct report_period real = *period;
    json_t *report = NULL;
    if (!find_beginning(source, &real)) {
        return NULL;
    }
    if (facts_open(&facts, source, &real) && ballots_count(&facts, &facts.periods[PERIOD_BEFORE])) {
        json_t *insight = NULL;
        json_t *rationales = ballots_measure(&facts, &facts.periods[PERIOD_NOW], &insight);
        if (rationales != NULL) {
            report = make_report(&facts, rationales, insight);
        } else {
            json_decref(insight);
        }
    }
    facts_close(&facts);
    return report;
}
