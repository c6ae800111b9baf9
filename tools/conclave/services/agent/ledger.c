/* See ledger.h. */
#include "services/agent/ledger.h"

#include <string.h>

#include "common/base/numbers.h"
#include "services/mcp/arguments.h"
#include "services/notify/plan.h"
#include "shared/todo/todo_item.h"

#define ITEMS_MAX     20000u /* the most items to remember while the list is incomplete */
#define DOUBLINGS_MAX 20u
#define NEWS_WAIT_MS  3600000u
#define LAST_TRY_MS   30000u /* with less time left, no pause is shortened for another run */
#define LEAN_ITEMS    20u

const char *ledger_key(struct answer item)
{
    return scope_format(item.scope, "%s %s%s", answer_format(item, "{kind} {on} {id} {revision}"),
                        scope_number(item.scope, plan_since_ms(item)),
                        answer_has(item, "begun") ? " begun" : "");
}

enum ledger_rank ledger_rank_of(struct answer item)
{
    static const char steps[] = "review discuss ready revise repeat report plan apply stuck";
    return todo_is_vote(item) && !answer_has(item, "straw")  ? LEDGER_VOTE
           : arguments_has(steps, answer_text(item, "kind")) ? LEDGER_PROPOSAL
                                                             : LEDGER_TALK;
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

/* --- The budget --- */

/* Drops the runs before the present period. If the clock was set back, a run in the future counts
 * from now on. */
static bool forget_runs(struct answer ledger, const struct ledger_rules *rules, uint64_t now_ms)
{
    struct answer kept = answer_own(ledger.scope, json_array());
    answer_foreach (run, ledger, "runs") {
        uint64_t start_ms = min_u64(answer_u64(run, "0"), now_ms);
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
    for (unsigned rank = plan->rank; rank <= LEDGER_VOTE; rank++) {
        uint64_t share_ms = share_free_ms(ledger, rules, rank);
        free_ms = share_ms > free_ms ? share_ms : free_ms;
    }
    plan->is_allowed = free_ms == 0;
    plan->is_reserved = answer_count(ledger, "runs") < rules->runs;
    plan->resumes_ms = free_ms;
    plan->wake_ms = plan->is_allowed ? plan->wake_ms : min_u64(plan->wake_ms, free_ms);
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
        const char *key = ledger_key(item);
        json_t *record = answer_field(known, key).json;
        if (record != NULL) {
            set(kept, key, json_incref(record));
        }
    }
    set(ledger, "items", json_incref(kept.json));
    return json_object_size(kept.json) != count;
}

/* Returns the time by which a pause that begins at `from_ms` must end, so that a quarter of the
 * time until the item's deadline is left. */
static uint64_t latest_ms(const struct ledger_rules *rules, struct answer item, uint64_t from_ms)
{
    uint64_t due_ms = answer_u64(item, "due");
    return due_ms > from_ms + min_u64(rules->retry_ms, LAST_TRY_MS)
               ? due_ms - (due_ms - from_ms) / 4
               : UINT64_MAX;
}

/* Returns whether `time_ms` has come. Otherwise the plan wakes then. */
static bool has_come(struct ledger_plan *plan, uint64_t time_ms, uint64_t now_ms)
{
    plan->wake_ms = time_ms > now_ms ? min_u64(plan->wake_ms, time_ms) : plan->wake_ms;
    return time_ms <= now_ms;
}

static bool is_finished(const struct ledger_rules *rules, struct answer item, struct answer record)
{
    bool is_done = answer_has(record, "done");
    if (answer_has(record, "was_news") && !answer_is(item, "demand", "news")) {
        return false;
    }
    return rules->attempts > 0 ? is_done || answer_u64(record, "attempts") >= rules->attempts
                               : is_done && !answer_is(item, "demand", "duty");
}

/* Adds the item to the plan if it is due. Returns whether it is a reason to start a run. */
static bool plan_item(struct answer ledger, const struct ledger_rules *rules, struct answer item,
                      uint64_t now_ms, struct ledger_plan *plan)
{
    struct answer record = answer_field(answer_at(ledger, "items"), ledger_key(item));
    if (is_finished(rules, item, record) ||
        (rules->is_lean && answer_is(item, "demand", "owner"))) {
        return false;
    }
    if (answer_u64(record, "ended") > now_ms) { /* the clock was set back */
        set(record, "ended", json_integer((json_int_t)now_ms));
        plan->has_changed = true;
    }
    uint64_t attempts = answer_u64(record, "attempts");
    uint64_t ended_ms = answer_u64(record, "ended");
    bool is_retry = attempts > 0 && rules->attempts == 0;
    bool is_urgent = rules->attempts == 0 &&
                     has_come(plan, latest_ms(rules, item, ended_ms), now_ms);
    /* An item in its pause joins no run, or a few mentions could use up a vote's attempts while the
     * model's provider is down. */
    if (!is_urgent && !has_come(plan, ended_ms + answer_u64(record, "pause"), now_ms)) {
        return false;
    }
    struct answer copy = answer_own(item.scope, json_copy(item.json));
    set(copy, "attempt", json_string(scope_number(item.scope, attempts + 1)));
    append(plan->items, json_incref(copy.json));
    if (answer_is(item, "demand", "news")) {
        uint64_t since_ms = answer_u64(item, "since");
        uint64_t due_ms = answer_u64(item, "due");
        uint64_t halfway_ms = due_ms == 0 ? UINT64_MAX : (since_ms + due_ms) / 2;
        return !rules->is_lean &&
               has_come(plan, min_u64(since_ms + NEWS_WAIT_MS, halfway_ms), now_ms);
    }
    enum ledger_rank rank = ledger_rank_of(item);
    if (is_retry && !is_urgent) {
        rank = rank == LEDGER_VOTE ? LEDGER_PROPOSAL : LEDGER_TALK;
    }
    plan->rank = rank > plan->rank ? rank : plan->rank;
    return true;
}

struct ledger_plan ledger_plan(struct answer ledger, const struct ledger_rules *rules,
                               struct answer list, uint64_t now_ms)
{
    ASSERT(ledger.json != NULL && rules->runs > 0);
    struct ledger_plan plan = {.items = answer_own(list.scope, json_array()),
                               .wake_ms = UINT64_MAX};
    size_t counts[LEDGER_VOTE + 1] = {0}; /* for each rank, so that talk cannot displace a review */
    bool has_reason = false;
    plan.has_changed = forget_items(ledger, list);
    plan.has_changed = forget_runs(ledger, rules, now_ms) || plan.has_changed;
    answer_foreach (item, list, "items") {
        enum ledger_rank rank = ledger_rank_of(item);
        bool has_room = !rules->is_lean || rank == LEDGER_VOTE || counts[rank] < LEAN_ITEMS;
        if (has_room && plan_item(ledger, rules, item, now_ms, &plan)) {
            counts[rank]++;
            has_reason = true;
        }
    }
    if (has_reason) {
        check_budget(ledger, rules, &plan);
    } else {
        (void)json_array_clear(plan.items.json);
    }
    return plan;
}

static uint64_t count_done(struct answer ledger, struct answer item)
{
    struct answer record = answer_field(answer_at(ledger, "items"), ledger_key(item));
    return answer_has(record, "was_news") ? 0 : answer_u64(record, "done");
}

static void set_record(struct answer ledger, struct answer item, uint64_t attempts,
                       uint64_t ended_ms, uint64_t pause_ms, uint64_t done)
{
    set(answer_at(ledger, "items"), ledger_key(item),
        json_pack("{s:I, s:I, s:I, s:o, s:b}", "attempts", (json_int_t)attempts, "ended",
                  (json_int_t)ended_ms, "pause", (json_int_t)pause_ms, "done",
                  done > 0 ? json_integer((json_int_t)done) : json_false(), "was_news",
                  answer_is(item, "demand", "news")));
}

/* Returns the pause after so many failures. */
static uint64_t pause_after(const struct ledger_rules *rules, uint64_t failures)
{
    return failures == 0 ? 0 : rules->retry_ms << min_u64(failures - 1, DOUBLINGS_MAX);
}

void ledger_begin(struct answer ledger, const struct ledger_plan *plan, uint64_t now_ms)
{
    struct answer items = plan->items;
    struct scope *scope = ledger.scope;
    uint64_t number = answer_u64(ledger, "count") + 1;
    set(ledger, "count", json_integer((json_int_t)number));
    append(answer_at(ledger, "runs"), json_pack("[I, i]", (json_int_t)now_ms, (int)plan->rank));
    answer_foreach (item, items, "") {
        set_record(ledger, item, answer_u64(item, "attempt"), 0, 0, count_done(ledger, item));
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
        uint64_t done = count_done(ledger, item);
        /* A run that declines a duty costs all its tokens, so it doubles the pause twice. */
        uint64_t failures = is_attempt ? attempt + done : outcome == LEDGER_OUTAGE ? outages : 0;
        set_record(ledger, item, is_attempt ? attempt : attempt - 1, now_ms,
                   pause_after(rules, failures), outcome == LEDGER_DONE ? done + 1 : done);
    }
    set(ledger, "outages", json_integer(outcome == LEDGER_OUTAGE ? (json_int_t)(outages + 1) : 0));
    (void)json_object_del(ledger.json, "running");
}
