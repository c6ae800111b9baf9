/* See facts.h. */
#include "client/report/facts/facts.h"

#include "client/answer/pager.h"
#include "client/report/compose.h"
#include "client/report/process/process.h"
#include "common/json/convert.h"

struct answer facts_poll(const struct facts *facts, const char *id, struct scope *scope)
{
    return shelf_last(&facts->polls, id, scope);
}

struct answer facts_proposal(const struct facts *facts, const char *id, struct scope *scope)
{
    return shelf_last(&facts->proposals, id, scope);
}

bool facts_is_imported(struct answer poll)
{
    return answer_has(poll, "imported");
}

bool facts_is_procedure(const struct facts *facts, struct answer decision)
{
    const char *id = answer_text(decision, "tally.proposal");
    return answer_has(facts_proposal(facts, id, decision.scope), "attachment");
}

bool counts_has_end_of(const struct counts *counts, struct answer poll)
{
    return !answer_is(poll, "state", "open") && counts_has(counts, answer_u64(poll, "closed_at"));
}

static bool load_cluster(struct facts *facts)
{
    facts->cluster = source_ask(facts->source, "cluster.get", .scope = facts->scope);
    facts->index = answer_u64(facts->cluster, "index");
    facts->now_ms = facts->period->now_ms != 0 ? facts->period->now_ms
                                               : answer_u64(facts->cluster, "time");
    uint64_t created_ms = answer_u64(facts->cluster, "created");
    for (size_t i = 0; i < PERIODS; i++) {
        struct counts *counts = &facts->periods[i];
        counts->exists = counts->until_ms > created_ms && counts->since_ms <= facts->now_ms;
    }
    return facts->cluster.json != NULL;
}

/* Where the items of a list are kept. One of the fields is set. */
struct target {
    const struct shelf *by_id;
    struct answer long_list;
};

static bool load_list(const struct facts *facts, struct target into, const char *cursor,
                      const char *method, const struct param *params)
{
    struct scope pages = {.parent = facts->scope};
    struct source_packed page = {.count = 0};
    struct pager items =
        pager_open(facts->source, cursor, method, params, .scope = &pages, .packed = &page);
    while (pager_next(&items)) {
        for (uint32_t i = 0; i < page.count; i++) { /* a whole page as JSON takes megabytes */
            struct scope round = {.parent = &pages};
            struct answer item = answer_own(&round, convert_to_json(&page.items[i]));
            if (into.by_id != NULL) {
                shelf_add(into.by_id, answer_text(item, "id"), item);
            } else {
                long_list_add(into.long_list, item.json);
            }
            scope_clear(&round);
        }
    }
    scope_clear(&pages);
    return items.code == CONCLAVE_OK;
}

/* Loads the items of the two periods, and for poll.list also the open polls. With `recent`, the
 * node finds these items by an index. Without the index, it ignores `recent`. */
static bool load_recent(const struct facts *facts, struct target into, const char *method)
{
    return load_list(facts, into, "id", method,
                     PARAMS(param_number("since", facts->periods[PERIOD_BEFORE].since_ms),
                            param_number("until", facts->period->until_ms),
                            param_flag("recent", true)));
}

/* Loads the decisions, and groups them by poll. */
static bool load_decisions(const struct facts *facts)
{
    if (!load_recent(facts, (struct target){.long_list = facts->decisions}, "decision.list")) {
        return false;
    }
    compose_sort(facts->decisions, "time", "id");
    long_list_foreach (decision, facts->decisions, "") {
        shelf_add(&facts->decided, answer_text(decision, "poll"), decision);
    }
    return true;
}

bool facts_load_proposal(const struct facts *facts, const char *id)
{
    if (id[0] == '\0' || shelf_has(&facts->proposals, id)) {
        return true;
    }
    if (facts->scope->failed) { /* the shelf may have lost the proposal */
        return false;
    }
    struct scope work = {.parent = facts->scope};
    struct answer proposal = source_ask(facts->source, "proposal.get",
                                        PARAMS(param_text("id", id), param_flag("brief", true)),
                                        .scope = &work);
    bool good = proposal.json != NULL;
    if (good) {
        shelf_add(&facts->proposals, id, proposal);
    }
    scope_clear(&work);
    return good;
}

/* Loads the proposals that were submitted in the two periods, those that are underway, and those
 * that were decided in the periods. Call this after the decisions are loaded. */
static bool load_proposals(const struct facts *facts)
{
    const struct target proposals = {.by_id = &facts->proposals};
    bool good =
        load_recent(facts, proposals, "proposal.list") &&
        load_list(facts, proposals, "id", "proposal.list", PARAMS(param_flag("underway", true)));
    long_list_foreach (decision, facts->decisions, "") {
        good = good && facts_load_proposal(facts, answer_text(decision, "tally.proposal"));
    }
    return good;
}

static bool load_lists(const struct facts *facts)
{
    return load_recent(facts, (struct target){.by_id = &facts->polls}, "poll.list") &&
           load_decisions(facts) && load_proposals(facts) &&
           load_list(facts, (struct target){.long_list = facts->tasks}, "place", "task.list",
                     PARAMS(param_flag("unfinished", true)));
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

/* Adds the poll of an event or a proposal to `polls`, if it is missing there because it ended after
 * the period. */
static bool load_poll(const struct facts *facts, const char *id, struct scope *scope)
{
    if (id[0] == '\0' || shelf_has(&facts->polls, id)) {
        return true;
    }
    if (facts->scope->failed) { /* the shelf may have lost the poll */
        return false;
    }
    struct answer poll =
        source_ask(facts->source, "poll.get", PARAMS(param_text("id", id)), .scope = scope);
    /* Skip a poll that ended before both periods. An item in the periods can name such a poll only
     * if the log time was set back. */
    bool ended_before = !answer_is(poll, "state", "open") &&
                        answer_u64(poll, "closed_at") < facts->periods[PERIOD_BEFORE].since_ms;
    if (poll.json != NULL && !ended_before) {
        shelf_add(&facts->polls, id, poll);
    }
    return poll.json != NULL;
}

/* Loads the polls about the proposals of both periods, because imported ones are not counted. */
static bool load_polls_of_proposals(struct facts *facts)
{
    shelf_foreach (proposal, &facts->proposals) {
        if (counts_at(facts, answer_u64(proposal, "time")) != NULL &&
            !load_poll(facts, answer_text(proposal, "poll"), proposal.scope)) {
            return false;
        }
    }
    return true;
}

static bool count_event(struct facts *facts, const msgpack_object *packed, struct scope *scope)
{
    struct counts *counts = counts_at(facts, peek_number(packed, "time"));
    if (counts == NULL || peek_number(packed, "index") > facts->index) {
        return true;
    }
    if (peek_is(packed, "type", "ballot.in")) { /* most events, so they do not become JSON */
        bool good = load_poll(facts, compose_packed_text(scope, packed, "poll"), scope);
        counts_add_ballot(counts, facts, packed, scope);
        return good;
    }
    struct answer event = answer_own(scope, convert_to_json(packed));
    counts_add_event(counts, event);
    if (counts == &facts->periods[PERIOD_NOW]) {
        process_note_event(facts, event);
        if (answer_is(event, "type", "proposal.enacted")) {
            long_list_add(facts->enacted, event.json);
        } else if (answer_is(event, "type", "task.changed") && answer_is(event, "status", "done")) {
            long_list_add(facts->done, event.json);
        }
    }
    return true;
}

static bool count_events(struct facts *facts)
{
    struct scope pages = {.parent = facts->scope};
    struct source_packed page = {.count = 0};
    struct pager events = pager_open(facts->source, "", "event.list",
                                     PARAMS(param_number("until", facts->period->until_ms)),
                                     .scope = &pages, .packed = &page);
    events.start = param_number("since", facts->periods[PERIOD_BEFORE].since_ms);
    uint64_t stored_ms = UINT64_MAX; /* the log time since which events are stored */
    bool good = true;
    while (good && pager_next(&events)) {
        stored_ms = answer_u64(events.page, "stored_since");
        facts->traces.has_repairs = answer_has(events.page, "repairs_since") &&
                                    answer_u64(events.page, "repairs_since") <=
                                        facts->period->since_ms;
        for (uint32_t i = 0; good && i < page.count; i++) {
            struct scope round = {.parent = &pages};
            good = count_event(facts, &page.items[i], &round);
            scope_clear(&round);
        }
    }
    scope_clear(&pages);
    for (size_t i = 0; i < PERIODS; i++) {
        counts_add_tasks(&facts->periods[i]);
        facts->periods[i].has_all_events = facts->periods[i].since_ms >= stored_ms;
    }
    return good && events.code == CONCLAVE_OK;
}

static void count_objects(struct facts *facts)
{
    shelf_foreach (poll, &facts->polls) {
        struct counts *counts = counts_at(facts, answer_u64(poll, "closed_at"));
        if (counts != NULL && counts_has_end_of(counts, poll)) {
            counts_add_poll(counts, poll);
        }
    }
    shelf_foreach (proposal, &facts->proposals) {
        struct counts *counts = counts_at(facts, answer_u64(proposal, "time"));
        if (counts != NULL) {
            counts_add_proposal(counts, facts, proposal);
        }
    }
    long_list_foreach (decision, facts->decisions, "") {
        struct counts *counts = counts_at(facts, answer_u64(decision, "time"));
        if (counts != NULL) {
            counts_add_decision(counts, facts, decision);
        }
    }
}

bool facts_open(struct facts *facts, struct source *source, struct scope *scope,
                const struct report_period *period)
{
    ASSERT(period->since_ms < period->until_ms);
    uint64_t length_ms = period->until_ms - period->since_ms;
    uint64_t before_ms = length_ms < period->since_ms ? period->since_ms - length_ms : 0;
    *facts = (struct facts){.source = source,
                            .scope = scope,
                            .period = period,
                            .decisions = compose_array(scope),
                            .decided = shelf_open(scope),
                            .polls = shelf_open(scope),
                            .proposals = shelf_open(scope),
                            .tasks = compose_array(scope),
                            .enacted = compose_array(scope),
                            .done = compose_array(scope),
                            .traces = {.indexes = spill_new(scope),
                                       .events = shelf_open(scope),
                                       .transfers = compose_object(scope, NULL),
                                       .accepted = shelf_open(scope),
                                       .granted = shelf_open(scope)}};
    counts_open(&facts->periods[PERIOD_NOW], scope, period->zone, period->since_ms,
                period->until_ms);
    counts_open(&facts->periods[PERIOD_BEFORE], scope, NULL, before_ms, period->since_ms);
    if (scope->failed || !load_cluster(facts) || !load_lists(facts) ||
        !load_polls_of_proposals(facts) || !count_events(facts)) {
        return false;
    }
    count_objects(facts);
    return true;
}

void facts_close(struct facts *facts)
{
    for (size_t i = 0; i < PERIODS; i++) {
        if (counts_failed(&facts->periods[i])) {
            scope_fail(facts->scope);
        }
        counts_close(&facts->periods[i]);
    }
}
