/* See schedule.h. */
#include "services/notify/schedule.h"

#include "common/base/clock.h"
#include "common/base/duration.h"

#define LIST_GAP_MS    1000u /* least time between two reads of the same to-do list */
#define REFRESH_MS     60000u
#define REFRESH_GAP_MS 500u /* least time between two refreshes */
#define DRIFT_MS       100u /* a larger change of the cluster's clock moves all deadlines */

bool schedule_reserve(struct schedule *schedule, size_t count)
{
    return deadlines_reserve(&schedule->due, NULL, count) == CONCLAVE_OK &&
           deadlines_reserve(&schedule->read, NULL, count) == CONCLAVE_OK;
}

void schedule_close(struct schedule *schedule)
{
    deadlines_close(&schedule->due, NULL);
    deadlines_close(&schedule->read, NULL);
}

/* Returns the monotonic time at which a member must be served, because of an event or a scheduled
 * time. A member who waits for a command is looked at again soon. */
static uint64_t due_ms(const struct schedule *schedule, const struct served *member,
                       uint64_t now_ms)
{
    if (!deliver_is_possible(schedule->delivery, member)) {
        return now_ms + SCHEDULE_COMMANDS_MS;
    }
    uint64_t cluster_ms = delivery_now_ms(schedule->delivery);
    uint64_t next_ms = deliver_next_ms(member);
    uint64_t at_ms = next_ms >= INT64_MAX    ? DEADLINE_NEVER
                     : next_ms <= cluster_ms ? now_ms
                                             : now_ms + (next_ms - cluster_ms);
    if (member->concerned_at_ms != 0 && member->concerned_at_ms + SCHEDULE_JOIN_MS < at_ms) {
        at_ms = member->concerned_at_ms + SCHEDULE_JOIN_MS;
    }
    uint64_t least_ms = member->read_at_ms == 0 ? 0 : member->read_at_ms + LIST_GAP_MS;
    return at_ms > least_ms ? at_ms : least_ms;
}

void schedule_update(struct schedule *schedule, struct served *member)
{
    member->due.owner = member;
    member->refresh.owner = member;
    if (member->read_at_ms != 0) { /* of members who are due together, the last served goes last */
        member->due.order = (uint32_t)(schedule->delivery->count + member->read_at_ms / 1000);
    }
    deadlines_set(&schedule->due, &member->due, due_ms(schedule, member, monotonic_now_ms()));
    deadlines_set(&schedule->read, &member->refresh, member->read_at_ms);
}

static int64_t cluster_ahead_ms(const struct schedule *schedule)
{
    return (int64_t)(delivery_now_ms(schedule->delivery) - monotonic_now_ms());
}

void schedule_update_all(struct schedule *schedule)
{
    schedule->cluster_ahead_ms = cluster_ahead_ms(schedule);
    for (size_t i = 0; i < schedule->delivery->count; i++) {
        struct served *member = schedule->delivery->members[i];
        member->due.order = (uint32_t)i;
        schedule_update(schedule, member);
    }
}

void schedule_remove(struct schedule *schedule, struct served *member)
{
    deadlines_set(&schedule->due, &member->due, DEADLINE_NEVER);
    deadlines_set(&schedule->read, &member->refresh, DEADLINE_NEVER);
}

static uint64_t refresh_ms(const struct schedule *schedule)
{
    return schedule->refresh_ms > 0 ? schedule->refresh_ms : REFRESH_MS;
}

static struct served *next_refresh(struct schedule *schedule, uint64_t now_ms)
{
    const struct deadline *oldest = deadlines_before(&schedule->read, DEADLINE_NEVER);
    if (oldest == NULL || now_ms < schedule->refresh_next_ms) {
        return NULL;
    }
    bool is_old = now_ms >= oldest->time_ms + refresh_ms(schedule) ||
                  oldest->time_ms < schedule->jumped_ms;
    if (!is_old || !deliver_is_possible(schedule->delivery, oldest->owner)) {
        return NULL;
    }
    schedule->refresh_next_ms = now_ms + REFRESH_GAP_MS;
    return oldest->owner;
}

struct served *schedule_next(struct schedule *schedule)
{
    uint64_t drift_ms = duration_size(cluster_ahead_ms(schedule) - schedule->cluster_ahead_ms);
    if (drift_ms > DRIFT_MS) {
        schedule_update_all(schedule);
    }
    uint64_t now_ms = monotonic_now_ms();
    if (drift_ms > refresh_ms(schedule)) {
        schedule->jumped_ms = now_ms; /* the monotonic clock stands still while a laptop sleeps */
    }
    /* A deadline can be too early, because deliver.c also postpones other members. */
    for (struct deadline *first; (first = deadlines_before(&schedule->due, now_ms + 1)) != NULL;) {
        uint64_t at_ms = due_ms(schedule, first->owner, now_ms);
        if (at_ms <= now_ms) {
            return first->owner;
        }
        deadlines_set(&schedule->due, first, at_ms);
    }
    return next_refresh(schedule, now_ms);
}
