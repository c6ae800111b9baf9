/* See plan.h. */
#include "services/notify/plan.h"

#include "common/base/numbers.h"
#include "shared/todo/todo_item.h"

/* A meeting and its first change are told at once. Each further change waits twice as long. */
#define CHANGES_AT_ONCE  2u
#define CHANGE_PAUSE_MS  (HOUR_MS / 4)
#define CHANGE_DOUBLINGS 4u

/* How long before a deadline a member is reminded. */
static const uint64_t reminders_ms[] = {DAY_MS, HOUR_MS};

struct planning {
    uint64_t now_ms;
    uint64_t quiet_until_ms; /* end of the current quiet hours; 0: none now */
    uint64_t digest_next_ms; /* UINT64_MAX: no digests */
    bool is_digest;          /* a digest is due now */
    struct plan *plan;
};

static void wake_at(struct planning *planning, uint64_t time_ms)
{
    planning->plan->wake_ms = min_u64(planning->plan->wake_ms, time_ms);
}

/* Returns the time of the latest reminder that is due now and came after `told_ms`, or 0. Sets
 * `next_ms` to the time of the next reminder, or to UINT64_MAX. */
static uint64_t find_reminder(uint64_t due_ms, uint64_t told_ms, uint64_t now_ms, uint64_t *next_ms)
{
    uint64_t last_ms = 0;
    *next_ms = UINT64_MAX;
    for (size_t i = 0; i < sizeof reminders_ms / sizeof reminders_ms[0]; i++) {
        uint64_t at_ms = due_ms > reminders_ms[i] ? due_ms - reminders_ms[i] : 0;
        if (at_ms > now_ms) {
            *next_ms = at_ms < *next_ms ? at_ms : *next_ms;
        } else if (at_ms > told_ms && due_ms > now_ms) {
            last_ms = at_ms;
        }
    }
    return last_ms;
}

/* Returns what to tell about an item: "new", "reminder", "waits", or NULL for nothing now. */
static const char *decide(struct planning *planning, struct answer item, bool is_known,
                          uint64_t told_ms)
{
    uint64_t due_ms = answer_u64(item, "due");
    uint64_t next_ms;
    /* The deadline, or UINT64_MAX if there is none or it has passed. */
    uint64_t end_ms = due_ms > planning->now_ms ? due_ms : UINT64_MAX;
    uint64_t reminder_ms =
        find_reminder(todo_is_reminded(item) ? due_ms : 0, told_ms, planning->now_ms, &next_ms);
    bool has_digests = planning->digest_next_ms != UINT64_MAX;
    if (planning->is_digest) {
        return "waits";
    }
    if (!has_digests) {
        wake_at(planning, next_ms);
    }
    if (is_known && (has_digests || reminder_ms == 0)) {
        return NULL;
    }
    if (has_digests && end_ms > planning->digest_next_ms && !todo_is_meeting(item)) {
        return NULL;
    }
    if (planning->quiet_until_ms != 0 && end_ms > planning->quiet_until_ms) {
        wake_at(planning, planning->quiet_until_ms);
        return NULL;
    }
    return is_known ? "reminder" : "new";
}

uint64_t plan_since_ms(struct answer item)
{
    return answer_u64(item, todo_is_meeting(item) ? "due" : "since");
}

/* Returns when a changed meeting may be told again: at the latest halfway to its old or new time.
 */
static uint64_t change_time(struct answer item, struct answer former)
{
    uint64_t told_ms = answer_u64(former, "1");
    uint64_t count = answer_u64(former, "3");
    if (count < CHANGES_AT_ONCE) {
        return 0;
    }
    uint64_t begins_ms = min_u64(answer_u64(item, "due"), answer_u64(former, "0"));
    return min_u64(told_ms +
                       (CHANGE_PAUSE_MS << min_u64(count - CHANGES_AT_ONCE, CHANGE_DOUBLINGS)),
                   (told_ms + begins_ms) / 2);
}

/* Adds an item to the message if the member should be told of it now. Also records what the member
 * was told. Returns false if there is no memory. */
static bool plan_item(struct planning *planning, struct answer item, const struct plan_told *told)
{
    struct plan *plan = planning->plan;
    const char *key = answer_format(item, answer_is(item, "kind", "moved") ? "meeting {on} {id}"
                                                                           : "{kind} {on} {id}");
    uint64_t since_ms = plan_since_ms(item);
    struct answer former = answer_field(answer_borrow(item.scope, told->items), key);
    uint64_t told_ms = answer_u64(former, "1");
    bool has_changed = answer_has(former, "2")
                           ? answer_u64(former, "2") != answer_u64(item, "since")
                           : todo_is_meeting(item) &&
                                 answer_u64(item, "since") > told_ms; /* of an earlier release */
    bool is_known = former.json != NULL && answer_u64(former, "0") == since_ms && !has_changed;
    if (!is_known && change_time(item, former) > planning->now_ms) {
        wake_at(planning, change_time(item, former));
        return json_object_set(plan->told.items, key, former.json) == 0;
    }
    const char *change = decide(planning, item, is_known, is_known ? told_ms : 0);
    if (change == NULL) {
        return !is_known || json_object_set(plan->told.items, key, former.json) == 0;
    }
    uint64_t count = !is_known && planning->now_ms < told_ms + DAY_MS ? answer_u64(former, "3") + 1
                                                                      : 1;
    json_t *copy = scope_json(item.scope, json_copy(item.json));
    return json_object_set_new(copy, "change", json_string(change)) == 0 &&
           json_array_append(plan->items, copy) == 0 &&
           json_object_set_new(plan->told.items, key,
                               json_pack(todo_is_meeting(item) ? "[I, I, I, I]" : "[I, I]",
                                         (json_int_t)since_ms, (json_int_t)planning->now_ms,
                                         (json_int_t)answer_u64(item, "since"),
                                         (json_int_t)count)) == 0;
}

bool plan_make(const struct recipient *recipient, struct answer answer,
               const struct plan_told *told, uint64_t now_ms, struct plan *plan)
{
    ASSERT(recipient != NULL && answer.json != NULL && told != NULL && plan != NULL);
    *plan = (struct plan){.items = json_array(), .wake_ms = UINT64_MAX};
    plan->told = (struct plan_told){.items = json_object(), .digest_ms = told->digest_ms};
    struct planning planning = {.now_ms = now_ms, .digest_next_ms = UINT64_MAX, .plan = plan};
    if (recipient->quiet.from != recipient->quiet.until &&
        hours_contain(&recipient->quiet, now_ms)) {
        planning.quiet_until_ms = hours_next(recipient->quiet.until, now_ms);
    }
    if (recipient->digest != RECIPIENT_NO_DIGEST) {
        planning.is_digest = told->digest_ms == 0 ||
                             hours_next(recipient->digest, told->digest_ms) <= now_ms;
        plan->told.digest_ms = planning.is_digest ? now_ms : told->digest_ms;
        planning.digest_next_ms = hours_next(recipient->digest, plan->told.digest_ms);
        wake_at(&planning, planning.digest_next_ms);
    }
    /* The answer has only the first items of a long list. Keep what the member was told about the
     * others. */
    bool done =
        plan->items != NULL && plan->told.items != NULL &&
        (!answer_has(answer, "more") || json_object_update(plan->told.items, told->items) == 0);
    answer_foreach (item, answer, "items") {
        done = done && plan_item(&planning, item, told);
    }
    return done && !answer.scope->failed;
}

void plan_close(struct plan *plan)
{
    json_decref(plan->items);
    json_decref(plan->told.items);
    *plan = (struct plan){.items = NULL};
}
