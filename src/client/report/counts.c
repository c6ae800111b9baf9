/* Counts what happened in one period. See facts.h. */
#include <string.h>

#include "common/json/convert.h"
#include "client/report/facts.h"
#include "client/report/timezone.h"

#define HOUR_MS UINT64_C(3600000)
#define DAY_MS  (24 * HOUR_MS)

/* Returns the number of equal parts into which a period is divided. A part is about an hour, a day,
 * a week or 30 days long: the shortest of these that gives at most PARTS_MAX parts. */
static size_t count_parts(uint64_t length_ms)
{
    static const uint64_t units[] = {HOUR_MS, DAY_MS, 7 * DAY_MS, 30 * DAY_MS};
    uint64_t count = PARTS_MAX;
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        uint64_t parts = (length_ms + units[i] / 2) / units[i];
        if (parts <= PARTS_MAX) {
            count = parts;
            break;
        }
    }
    return count == 0 ? 1 : (size_t)count;
}

static void divide_equally(struct counts *counts)
{
    uint64_t length_ms = counts->until_ms - counts->since_ms;
    counts->part_count = count_parts(length_ms);
    for (size_t i = 0; i < counts->part_count; i++) {
        unsigned __int128 scaled = (unsigned __int128)length_ms * i + counts->part_count - 1;
        counts->parts[i].since_ms = counts->since_ms + (uint64_t)(scaled / counts->part_count);
    }
}

/* Divides the period at midnights, into parts of 1, 7, or at least 30 days of the zone. The first
 * and the last part may be shorter. */
static void divide_by_days(struct counts *counts, const char *zone)
{
    uint64_t first = timezone_day(zone, counts->since_ms);
    uint64_t days = timezone_day(zone, counts->until_ms - 1) - first + 1;
    uint64_t least = (days + PARTS_MAX - 1) / PARTS_MAX;
    uint64_t step = least == 1 ? 1 : least <= 7 ? 7 : least <= 30 ? 30 : least;
    counts->part_count = (size_t)((days + step - 1) / step);
    ASSERT(counts->part_count <= PARTS_MAX);
    counts->parts[0].since_ms = counts->since_ms;
    for (size_t i = 1; i < counts->part_count; i++) {
        counts->parts[i].since_ms = timezone_day_start(zone, first + i * step);
    }
}

bool counts_open(struct counts *counts, const char *zone, uint64_t since_ms, uint64_t until_ms)
{
    ASSERT(since_ms <= until_ms);
    *counts = (struct counts){.since_ms = since_ms,
                              .until_ms = until_ms,
                              .open_ballots = json_object(),
                              .finished = json_object()};
    if (zone != NULL && until_ms - since_ms > PARTS_MAX * HOUR_MS) {
        divide_by_days(counts, zone);
    } else {
        divide_equally(counts);
    }
    buffer_init(&counts->durations, SIZE_MAX);
    return people_open(&counts->people) && counts->open_ballots != NULL && counts->finished != NULL;
}

void counts_close(struct counts *counts)
{
    people_close(&counts->people);
    json_decref(counts->open_ballots);
    json_decref(counts->finished);
    buffer_close(&counts->durations);
}

bool counts_failed(const struct counts *counts)
{
    return counts->people.no_memory || counts->durations.status != CONCLAVE_OK;
}

bool counts_has(const struct counts *counts, uint64_t time_ms)
{
    return time_ms >= counts->since_ms && time_ms < counts->until_ms;
}

/* Returns the part of the period that contains the time. */
static struct counts_part *part_at(struct counts *counts, uint64_t time_ms)
{
    ASSERT(counts_has(counts, time_ms));
    size_t place = counts->part_count - 1;
    while (counts->parts[place].since_ms > time_ms) {
        place--;
    }
    return &counts->parts[place];
}

/* --- Events --- */

static bool add_ballot(struct counts *counts, const struct facts *facts, const json_t *event)
{
    char key[2 * LIMIT_ID_BYTES + 2];
    const char *id = convert_text(event, "poll");
    const char *member = convert_text(event, "member");
    const json_t *poll = facts_poll(facts, id);
    if (poll == NULL || facts_is_imported(poll)) {
        return true;
    }
    struct person *person = people_get(&counts->people, member);
    if (convert_u64(event, "ballot") == 1) {
        part_at(counts, convert_u64(event, "time"))->ballots++;
    }
    if (counts_has_end_of(counts, poll)) {
        return true; /* ballots.c counts this ballot */
    }
    (void)snprintf(key, sizeof key, "%s/%s", id, member);
    person->open += json_object_get(counts->open_ballots, key) == NULL;
    return json_object_set_new(counts->open_ballots, key, json_true()) == 0;
}

static bool add_comment(struct counts *counts, const struct facts *facts, const json_t *event)
{
    (void)facts;
    counts->comments++;
    part_at(counts, convert_u64(event, "time"))->comments++;
    people_get(&counts->people, convert_text(event, "author"))->comments++;
    return true;
}

static bool add_review(struct counts *counts, const struct facts *facts, const json_t *event)
{
    (void)facts;
    people_get(&counts->people, convert_text(event, "member"))->reviews++;
    return true;
}

static bool add_task(struct counts *counts, const struct facts *facts, const json_t *event)
{
    (void)facts;
    (void)event;
    counts->tasks_added++;
    return true;
}

/* Adds the task to the finished ones, or removes it if it was opened again. So after the last event
 * only tasks remain that were done at the end of the period. */
static bool change_task(struct counts *counts, const struct facts *facts, const json_t *event)
{
    (void)facts;
    char number[24];
    (void)snprintf(number, sizeof number, "%llu", (unsigned long long)convert_u64(event, "task"));
    if (strcmp(convert_text(event, "status"), "done") == 0) {
        return json_object_set(counts->finished, number, json_object_get(event, "owner")) == 0;
    }
    (void)json_object_del(counts->finished, number); /* fails if the task was not finished */
    return true;
}

bool counts_add_event(struct counts *counts, const struct facts *facts, const json_t *event)
{
    static const struct {
        const char *type;
        bool (*add)(struct counts *, const struct facts *, const json_t *);
    } types[] = {{"ballot.in", add_ballot},
                 {"comment.added", add_comment},
                 {"proposal.reviewed", add_review},
                 {"task.added", add_task},
                 {"task.changed", change_task}};
    const char *type = convert_text(event, "type");
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        if (strcmp(type, types[i].type) == 0) {
            return types[i].add(counts, facts, event);
        }
    }
    return true;
}

void counts_add_tasks(struct counts *counts)
{
    const char *task;
    json_t *owner;
    json_object_foreach(counts->finished, task, owner)
    {
        people_get(&counts->people, json_string_value(owner))->tasks++;
    }
}

/* --- Decisions, proposals and polls --- */

/* Adds the time from submission to the first decision on a proposal. */
static void add_duration(struct counts *counts, const struct facts *facts, const json_t *decision)
{
    const json_t *tally = json_object_get(decision, "tally");
    const json_t *proposal = facts_proposal(facts, convert_text(tally, "proposal"));
    uint64_t submitted_ms = convert_u64(proposal, "time");
    uint64_t decided_ms = convert_u64(decision, "time");
    if (proposal != NULL && convert_is_null(tally, "supersedes") && submitted_ms <= decided_ms) {
        uint64_t duration_ms = decided_ms - submitted_ms;
        buffer_append(&counts->durations, &duration_ms, sizeof duration_ms);
    }
}

void counts_add_decision(struct counts *counts, const struct facts *facts, const json_t *decision)
{
    const char *outcome = convert_text(decision, "outcome");
    if (strcmp(outcome, "cancelled") == 0) {
        return;
    }
    if (facts_is_imported(facts_poll(facts, convert_text(decision, "poll")))) {
        counts->imported++;
        return;
    }
    counts->decisions++;
    counts->passed += strcmp(outcome, "passed") == 0;
    part_at(counts, convert_u64(decision, "time"))->decisions++;
    add_duration(counts, facts, decision);
}

void counts_add_proposal(struct counts *counts, const struct facts *facts, const json_t *proposal)
{
    if (facts_is_imported(facts_poll(facts, convert_text(proposal, "poll")))) {
        return;
    }
    counts->proposals++;
    part_at(counts, convert_u64(proposal, "time"))->proposals++;
    people_get(&counts->people, convert_text(proposal, "author"))->proposals++;
}

void counts_add_poll(struct counts *counts, const json_t *poll)
{
    if (strcmp(convert_text(poll, "state"), "cancelled") == 0) {
        counts->cancelled++;
    } else if (!facts_is_imported(poll)) {
        counts->voted += convert_u64(poll, "voted");
        counts->of += convert_u64(json_object_get(poll, "roll"), "heads");
    }
}
