/* See ledger.h. */
#include "services/agent/ledger.h"

#include <string.h>

#include "services/notify/plan.h"
#include "shared/todo/todo_item.h"

#define ITEMS_MAX     20000u /* the most items to remember while the list is incomplete */
#define DOUBLINGS_MAX 10u

static const char *key_of(struct answer item)
{
    return scope_format(item.scope, "%s %s%s", answer_format(item, "{kind} {on} {id} {revision}"),
                        scope_number(item.scope, plan_since_ms(item)),
                        answer_has(item, "begun") ? " begun" : "");
}

static enum ledger_rank rank_of_items(struct answer items)
{
    static const char *const steps[] = {"review", "discuss", "revise", "repeat",
                                        "report", "plan",    "apply",  "stuck"};
    enum ledger_rank rank = LEDGER_TALK;
    answer_foreach (item, items, "") {
        for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
            rank = answer_is(item, "kind", steps[i]) ? LEDGER_PROPOSAL : rank;
        }
    }
    return todo_count_votes(items) > 0 ? LEDGER_VOTE : rank;
}

/* Sets a field, and takes the reference to `value`. */
static void set(struct answer object, const char *key, json_t *value)
{
    if (json_object_set_new(object.json, key, value) != 0) {
        scope_fail(object.scope);
    }
}

static void append(struct answer array, json_t *value)
{
    if (json_array_append_new(array.json, value) != 0) {
        scope_fail(array.scope);
    }
}

static uint64_t least(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

/* --- The budget --- */

/* Drops the runs before the present period. If the clock was set back, a run in the future counts
 * from now on. */
static bool forget_runs(struct answer ledger, const struct ledger_rules *rules, uint64_t now_ms)
{
    struct answer kept = answer_own(ledger.scope, json_array());
    answer_foreach (run, ledger, "runs") {
        uint64_t start_ms = least(answer_u64(run, "0"), now_ms);
        if (now_ms - start_ms < rules->period_ms) {
            append(kept,
                   json_pack("[I, I]", (json_int_t)start_ms, (json_int_t)answer_u64(run, "1")));
        }
    }
    bool has_changed = json_equal(kept.json, answer_at(ledger, "runs").json) == 0;
    set(ledger, "runs", json_incref(kept.json));
    return has_changed;
}

/* Returns when the runs up to this rank are fewer than their share, or 0 if they are already. */
static uint64_t share_free_ms(struct answer ledger, const struct ledger_rules *rules, unsigned rank)
{
    static const uint64_t quarters[] = {
        [LEDGER_TALK] = 2, [LEDGER_PROPOSAL] = 3, [LEDGER_VOTE] = 4};
    uint64_t share = rules->runs * quarters[rank] / 4;
    uint64_t count = 0;
    struct answer runs = answer_at(ledger, "runs");
    for (size_t i = answer_count(runs, ""); i-- > 0;) {
        struct answer run = answer_item(runs, i);
        if (answer_u64(run, "1") <= rank && ++count >= share) {
            return answer_u64(run, "0") + rules->period_ms;
        }
    }
    return 0;
}

static void check_budget(struct answer ledger, const struct ledger_rules *rules,
                         struct ledger_plan *plan)
{
    uint64_t free_ms = 0;
    for (unsigned rank = rank_of_items(plan->items); rank <= LEDGER_VOTE; rank++) {
        uint64_t share_ms = share_free_ms(ledger, rules, rank);
        free_ms = share_ms > free_ms ? share_ms : free_ms;
    }
    plan->is_allowed = free_ms == 0;
    plan->is_reserved = answer_count(ledger, "runs") < rules->runs;
    plan->resumes_ms = free_ms;
    plan->wake_ms = plan->is_allowed ? plan->wake_ms : least(plan->wake_ms, free_ms);
}

/* --- Items --- */

/* Drops the items that have left the list. An incomplete list does not show which these are. */
static bool forget_items(struct answer ledger, struct answer list)
{
    struct answer known = answer_at(ledger, "items");
    size_t count = json_object_size(known.json);
    if (count > 0 && count < ITEMS_MAX && answer_has(list, "more")) {
        return false;
    }
    struct answer kept = answer_own(ledger.scope, json_object());
    answer_foreach (item, list, "items") {
        const char *key = key_of(item);
        json_t *record = answer_field(known, key).json;
        if (record != NULL) {
            set(kept, key, json_incref(record));
        }
    }
    set(ledger, "items", json_incref(kept.json));
    return json_object_size(kept.json) != count;
}

struct ledger_plan ledger_plan(struct answer ledger, const struct ledger_rules *rules,
                               struct answer list, uint64_t now_ms)
{
    ASSERT(ledger.json != NULL && rules->runs > 0 && rules->attempts > 0);
    struct ledger_plan plan = {.items = answer_own(list.scope, json_array()),
                               .wake_ms = UINT64_MAX};
    plan.has_changed = forget_items(ledger, list);
    plan.has_changed = forget_runs(ledger, rules, now_ms) || plan.has_changed;
    answer_foreach (item, list, "items") {
        struct answer record = answer_field(answer_at(ledger, "items"), key_of(item));
        uint64_t attempts = answer_u64(record, "attempts");
        if (answer_has(record, "done") || attempts >= rules->attempts) {
            continue;
        }
        if (answer_u64(record, "ended") > now_ms) { /* the clock was set back */
            set(record, "ended", json_integer((json_int_t)now_ms));
            plan.has_changed = true;
        }
        /* An item in its pause joins no run, or a few mentions could use up a vote's attempts while
         * the model's provider is down. */
        uint64_t retry_ms = answer_u64(record, "ended") + answer_u64(record, "pause");
        if (retry_ms > now_ms) {
            plan.wake_ms = least(plan.wake_ms, retry_ms);
            continue;
        }
        struct answer copy = answer_own(list.scope, json_copy(item.json));
        set(copy, "attempt", json_string(scope_number(list.scope, attempts + 1)));
        append(plan.items, json_incref(copy.json));
    }
    if (answer_count(plan.items, "") > 0) {
        check_budget(ledger, rules, &plan);
    }
    return plan;
}

static void set_record(struct answer ledger, struct answer item, uint64_t attempts,
                       uint64_t ended_ms, uint64_t pause_ms, bool is_done)
{
    set(answer_at(ledger, "items"), key_of(item),
        json_pack("{s:I, s:I, s:I, s:b}", "attempts", (json_int_t)attempts, "ended",
                  (json_int_t)ended_ms, "pause", (json_int_t)pause_ms, "done", is_done));
}

/* Returns the pause after so many failures. */
static uint64_t pause_after(const struct ledger_rules *rules, uint64_t failures)
{
    return failures == 0 ? 0 : rules->retry_ms << least(failures - 1, DOUBLINGS_MAX);
}

void ledger_begin(struct answer ledger, struct answer items, uint64_t now_ms)
{
    struct scope *scope = ledger.scope;
    uint64_t number = answer_u64(ledger, "count") + 1;
    set(ledger, "count", json_integer((json_int_t)number));
    append(answer_at(ledger, "runs"),
           json_pack("[I, i]", (json_int_t)now_ms, (int)rank_of_items(items)));
    answer_foreach (item, items, "") {
        set_record(ledger, item, answer_u64(item, "attempt"), 0, 0, false);
    }
    set(ledger, "running",
        json_pack("{s:s, s:s, s:O}", "run", scope_number(scope, number), "started",
                  scope_number(scope, now_ms), "items", items.json));
}

void ledger_end(struct answer ledger, const struct ledger_rules *rules, enum ledger_outcome outcome,
                uint64_t now_ms)
{
    uint64_t outages = answer_u64(ledger, "outages");
    bool is_attempt = outcome == LEDGER_DONE || outcome == LEDGER_FAILED;
    answer_foreach (item, ledger, "running.items") {
        uint64_t attempt = answer_u64(item, "attempt");
        uint64_t failures = outcome == LEDGER_FAILED   ? attempt
                            : outcome == LEDGER_OUTAGE ? outages
                                                       : 0;
        set_record(ledger, item, is_attempt ? attempt : attempt - 1, now_ms,
                   pause_after(rules, failures), outcome == LEDGER_DONE);
    }
    set(ledger, "outages", json_integer(outcome == LEDGER_OUTAGE ? (json_int_t)(outages + 1) : 0));
    (void)json_object_del(ledger.json, "running");
}
