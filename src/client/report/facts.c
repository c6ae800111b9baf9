/* See facts.h. */
#include "client/report/facts.h"

#include <string.h>

#include "common/base/state_version.h"
#include "common/json/convert.h"
#include "client/report/order.h"
#include "client/report/source.h"

const json_t *facts_poll(const struct facts *facts, const char *id)
{
    return json_object_get(facts->polls, id);
}

const json_t *facts_proposal(const struct facts *facts, const char *id)
{
    return json_object_get(facts->proposals, id);
}

bool facts_is_imported(const json_t *poll)
{
    return !convert_is_null(poll, "imported");
}

bool counts_has_end_of(const struct counts *counts, const json_t *poll)
{
    return strcmp(convert_text(poll, "state"), "open") != 0 &&
           counts_has(counts, convert_u64(poll, "closed_at"));
}

static bool load_cluster(struct facts *facts)
{
    facts->cluster = facts->source->ask(facts->source->context, "cluster.get", NULL);
    facts->index = convert_u64(facts->cluster, "index");
    facts->now_ms = convert_u64(facts->cluster, "time");
    facts->has_version_4 = convert_u64(facts->cluster, "rules") >= STATE_VERSION_4;
    uint64_t created_ms = convert_u64(facts->cluster, "created");
    for (size_t i = 0; i < PERIODS; i++) {
        struct counts *counts = &facts->periods[i];
        counts->exists = counts->until_ms > created_ms && counts->since_ms <= facts->now_ms;
    }
    return facts->cluster != NULL;
}

/* Groups the decisions by poll. */
static bool group_decisions(struct facts *facts)
{
    size_t i;
    json_t *decision;
    json_array_foreach(facts->decisions, i, decision)
    {
        const char *poll = convert_text(decision, "poll");
        json_t *group = json_object_get(facts->decided, poll);
        if (group == NULL) {
            group = json_array();
            if (json_object_set_new(facts->decided, poll, group) != 0) {
                return false;
            }
        }
        if (json_array_append(group, decision) != 0) {
            return false;
        }
    }
    return true;
}

/* Returns the params for a list of all that happened in the two periods, and of the open polls.
 * With `recent`, the node finds these items by an index. Without the index, it ignores `recent`. */
static json_t *recent_params(const struct facts *facts)
{
    return json_pack("{s:I, s:I, s:b}", "since", (json_int_t)facts->periods[PERIOD_BEFORE].since_ms,
                     "until", (json_int_t)facts->period->until_ms, "recent", 1);
}

bool facts_load_proposal(const struct facts *facts, const char *id)
{
    if (id[0] == '\0' || facts_proposal(facts, id) != NULL) {
        return true;
    }
    json_t *proposal = facts->source->ask(facts->source->context, "proposal.get",
                                          json_pack("{s:s, s:b}", "id", id, "brief", 1));
    return proposal != NULL && json_object_set_new(facts->proposals, id, proposal) == 0;
}

/* Loads the proposals that were submitted in the two periods, those that are underway, and those
 * that were decided in the periods. Call this after the decisions are loaded. */
static bool load_proposals(struct facts *facts)
{
    const struct report_source *source = facts->source;
    if (!facts->has_version_4) { /* its nodes may know no filters */
        return source_list(source, "proposal.list", json_object(), "id", source_add_by_id,
                           facts->proposals);
    }
    bool good = source_list(source, "proposal.list", recent_params(facts), "id", source_add_by_id,
                            facts->proposals) &&
                source_list(source, "proposal.list", json_pack("{s:b}", "underway", 1), "id",
                            source_add_by_id, facts->proposals);
    for (size_t i = 0; good && i < json_array_size(facts->decisions); i++) {
        const json_t *tally = json_object_get(json_array_get(facts->decisions, i), "tally");
        good = facts_load_proposal(facts, convert_text(tally, "proposal"));
    }
    return good;
}

static bool load_lists(struct facts *facts)
{
    const struct report_source *source = facts->source;
    return source_list(source, "poll.list", recent_params(facts), "id", source_add_by_id,
                       facts->polls) &&
           source_list(source, "decision.list", recent_params(facts), "id", source_append,
                       facts->decisions) &&
           order_in_place(&facts->decisions, "time", "id") && group_decisions(facts) &&
           load_proposals(facts) &&
           (!facts->has_version_4 ||
            source_list(source, "task.list", json_pack("{s:b}", "unfinished", 1), "place",
                        source_append, facts->tasks));
}

/* --- Counts --- */

/* Returns the period to which a time belongs, or NULL. */
static struct counts *counts_at(struct facts *facts, uint64_t time_ms)
{
    for (size_t i = 0; i < PERIODS; i++) {
        if (counts_has(&facts->periods[i], time_ms)) {
            return &facts->periods[i];
        }
    }
    return NULL;
}

/* Adds a poll that ended after the period to `polls`. Does nothing if the poll is there already, or
 * `id` is empty. */
static bool load_poll(struct facts *facts, const char *id)
{
    if (id[0] == '\0' || facts_poll(facts, id) != NULL) {
        return true;
    }
    json_t *poll =
        facts->source->ask(facts->source->context, "poll.get", json_pack("{s:s}", "id", id));
    bool ended_before = strcmp(convert_text(poll, "state"), "open") !=
                            0 && /* log time was set back */
                        convert_u64(poll, "closed_at") < facts->periods[PERIOD_BEFORE].since_ms;
    bool good = poll != NULL && (ended_before || json_object_set(facts->polls, id, poll) == 0);
    json_decref(poll);
    return good;
}

/* Loads the polls about the proposals of both periods, because imported ones are not counted. */
static bool load_polls_of_proposals(struct facts *facts)
{
    const char *id;
    json_t *proposal;
    json_object_foreach(facts->proposals, id, proposal)
    {
        if (counts_at(facts, convert_u64(proposal, "time")) != NULL &&
            !load_poll(facts, convert_text(proposal, "poll"))) {
            return false;
        }
    }
    return true;
}

static bool take_event(void *context, json_t *event)
{
    struct facts *facts = context;
    struct counts *counts = counts_at(facts, convert_u64(event, "time"));
    if (counts == NULL || convert_u64(event, "index") > facts->index) {
        return true;
    }
    bool is_ballot = strcmp(convert_text(event, "type"), "ballot.in") == 0;
    return (!is_ballot || load_poll(facts, convert_text(event, "poll"))) &&
           counts_add_event(counts, facts, event);
}

static bool count_events(struct facts *facts)
{
    uint64_t stored_ms = UINT64_MAX;
    if (facts->has_version_4 &&
        !source_events(facts->source, facts->periods[PERIOD_BEFORE].since_ms,
                       facts->period->until_ms, &stored_ms, take_event, facts)) {
        return false;
    }
    for (size_t i = 0; i < PERIODS; i++) {
        counts_add_tasks(&facts->periods[i]);
        facts->periods[i].has_all_events = facts->periods[i].since_ms >= stored_ms;
    }
    return true;
}

static void count_objects(struct facts *facts)
{
    const char *id;
    json_t *object;
    size_t i;
    struct counts *counts;
    json_object_foreach(facts->polls, id, object)
    {
        counts = counts_at(facts, convert_u64(object, "closed_at"));
        if (counts != NULL && counts_has_end_of(counts, object)) {
            counts_add_poll(counts, object);
        }
    }
    json_object_foreach(facts->proposals, id, object)
    {
        counts = counts_at(facts, convert_u64(object, "time"));
        if (counts != NULL) {
            counts_add_proposal(counts, facts, object);
        }
    }
    json_array_foreach(facts->decisions, i, object)
    {
        counts = counts_at(facts, convert_u64(object, "time"));
        if (counts != NULL) {
            counts_add_decision(counts, facts, object);
        }
    }
}

bool facts_open(struct facts *facts, const struct report_source *source,
                const struct report_period *period)
{
    ASSERT(period->since_ms < period->until_ms);
    uint64_t length_ms = period->until_ms - period->since_ms;
    uint64_t before_ms = length_ms < period->since_ms ? period->since_ms - length_ms : 0;
    *facts = (struct facts){.source = source,
                            .period = period,
                            .decisions = json_array(),
                            .decided = json_object(),
                            .polls = json_object(),
                            .proposals = json_object(),
                            .tasks = json_array()};
    bool good =
        counts_open(&facts->periods[PERIOD_NOW], period->zone, period->since_ms, period->until_ms);
    good = counts_open(&facts->periods[PERIOD_BEFORE], NULL, before_ms, period->since_ms) && good;
    good = good && facts->decisions != NULL && facts->decided != NULL && facts->polls != NULL &&
           facts->proposals != NULL && facts->tasks != NULL && load_cluster(facts) &&
           load_lists(facts) && load_polls_of_proposals(facts) && count_events(facts);
    if (good) {
        count_objects(facts);
    }
    return good && !counts_failed(&facts->periods[PERIOD_NOW]) &&
           !counts_failed(&facts->periods[PERIOD_BEFORE]);
}

void facts_close(struct facts *facts)
{
    for (size_t i = 0; i < PERIODS; i++) {
        counts_close(&facts->periods[i]);
    }
    json_decref(facts->cluster);
    json_decref(facts->decisions);
    json_decref(facts->decided);
    json_decref(facts->polls);
    json_decref(facts->proposals);
    json_decref(facts->tasks);
}
