/* Counts the activity in one period. See facts.h. */
#include <string.h>

#include "client/report/facts/facts.h"
#include "client/report/timezone.h"
#include "client/report/compose.h"
#include "common/base/numbers.h"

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

void counts_open(struct counts *counts, struct scope *scope, const char *zone, uint64_t since_ms,
                 uint64_t until_ms)
{
    ASSERT(since_ms <= until_ms);
    *counts = (struct counts){.since_ms = since_ms,
                              .until_ms = until_ms,
                              .people = people_open(scope),
                              .silent = people_open(scope),
                              .ended_polls = names_new(scope),
                              .open_ballots = names_new(scope),
                              .finished = compose_object(scope, NULL)};
    if (zone != NULL && until_ms - since_ms > PARTS_MAX * HOUR_MS) {
        divide_by_days(counts, zone);
    } else {
        divide_equally(counts);
    }
    buffer_init(&counts->durations, SIZE_MAX);
}

void counts_close(struct counts *counts)
{
    buffer_close(&counts->durations);
}

bool counts_failed(const struct counts *counts)
{
    return counts->durations.status != CONCLAVE_OK;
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

void counts_add_ballot(struct counts *counts, const struct facts *facts,
                       const msgpack_object *event, struct scope *scope)
{
    const char *id = compose_packed_text(scope, event, "poll");
    const char *member = compose_packed_text(scope, event, "member");
    bool has_ended = names_find(counts->ended_polls, id) != NAMES_NONE;
    if (!has_ended) {
        struct answer poll = facts_poll(facts, id, scope);
        if (poll.json == NULL || facts_is_imported(poll)) {
            return;
        }
        has_ended = counts_has_end_of(counts, poll) && names_add_new(counts->ended_polls, id);
    }
    struct person *person = people_get(&counts->people, member);
    if (peek_number(event, "ballot") == 1) {
        part_at(counts, peek_number(event, "time"))->ballots++;
    }
    /* The ballots of polls that ended in the period are counted by ballots.c. */
    if (!has_ended) {
        person->open += names_add_new(counts->open_ballots, scope_join(scope, "/", id, member));
    }
}

/* Adds the task to the finished ones, or removes it if it was opened again. So after the last event
 * only tasks remain that were done at the end of the period. */
static void change_task(const struct counts *counts, struct answer event)
{
    const char *number = answer_format(event, "{task}");
    if (answer_is(event, "status", "done")) {
        compose_set(counts->finished, PARAMS(compose_text_at(number, event, "owner")));
    } else {
        /* Fails harmlessly if the task was not finished. */
        (void)json_object_del(counts->finished.json, number);
    }
}

void counts_add_event(struct counts *counts, struct answer event)
{
    if (answer_is(event, "type", "comment.added")) {
        counts->comments++;
        part_at(counts, answer_u64(event, "time"))->comments++;
        people_get(&counts->people, answer_text(event, "author"))->comments++;
    } else if (answer_is(event, "type", "proposal.reviewed")) {
        people_get(&counts->people, answer_text(event, "member"))->reviews++;
    } else if (answer_is(event, "type", "task.added")) {
        counts->tasks_added++;
    } else if (answer_is(event, "type", "task.changed")) {
        change_task(counts, event);
    }
}

void counts_add_tasks(struct counts *counts)
{
    const char *task;
    json_t *owner;
    json_object_foreach(counts->finished.json, task, owner)
    {
        people_get(&counts->people, json_string_value(owner))->tasks++;
    }
}

/* --- Decisions, proposals and polls --- */

/* Adds the time from submission to the first decision on a proposal. */
static void add_duration(struct counts *counts, const struct facts *facts, struct answer decision)
{
    struct answer tally = answer_at(decision, "tally");
    struct answer proposal = facts_proposal(facts, answer_text(tally, "proposal"), tally.scope);
    uint64_t submitted_ms = answer_u64(proposal, "time");
    uint64_t decided_ms = answer_u64(decision, "time");
    if (proposal.json != NULL && !answer_has(tally, "supersedes") && submitted_ms <= decided_ms) {
        uint64_t duration_ms = decided_ms - submitted_ms;
        buffer_append(&counts->durations, &duration_ms, sizeof duration_ms);
    }
}

void counts_add_decision(struct counts *counts, const struct facts *facts, struct answer decision)
{
    const char *outcome = answer_text(decision, "outcome");
    if (strcmp(outcome, "cancelled") == 0) {
        return;
    }
    if (facts_is_imported(facts_poll(facts, answer_text(decision, "poll"), decision.scope))) {
        counts->imported++;
        return;
    }
    if (answer_has(decision, "straw")) {
        counts->straw++;
        return;
    }
    counts->decisions++;
    counts->passed += strcmp(outcome, "passed") == 0;
    part_at(counts, answer_u64(decision, "time"))->decisions++;
    add_duration(counts, facts, decision);
}

void counts_add_proposal(struct counts *counts, const struct facts *facts, struct answer proposal)
{
    if (facts_is_imported(facts_poll(facts, answer_text(proposal, "poll"), proposal.scope))) {
        return;
    }
    if (answer_has(proposal, "election")) {
        return;
    }
    /* A nomination or an amendment is a contribution of its author, but no new matter. */
    people_get(&counts->people, answer_text(proposal, "author"))->proposals++;
    if (!answer_has(proposal, "attachment")) {
        counts->proposals++;
        part_at(counts, answer_u64(proposal, "time"))->proposals++;
    }
}

void counts_add_poll(struct counts *counts, struct answer poll)
{
    if (answer_is(poll, "state", "cancelled")) {
        counts->cancelled++;
    } else if (!facts_is_imported(poll)) {
        counts->voted += answer_u64(poll, "voted");
        counts->of += answer_u64(poll, "roll.heads");
    }
}
