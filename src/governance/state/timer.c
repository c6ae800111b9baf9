/* See timer.h. */
#include "governance/state/timer.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/state/parts.h"

/* Time, kind and number; without the byte of the key space. */
#define TIMER_KEY_BYTES (8u + 1u + 4u)

/* A timer that was set aside runs again this much later, so the nodes can be upgraded first. */
#define AGAIN_AFTER_MS (UINT64_C(24) * 3600 * 1000)

static void timer_key(struct key *key, const struct timer *timer)
{
    key_of_u64(key, KEY_TIMER, timer->run_ms);
    key_u8(key, timer->kind);
    key_u32(key, timer->number);
}

enum conclave_code timer_set(struct machine_context *context, uint64_t due_ms, enum timer_kind kind,
                             uint32_t number)
{
    ASSERT(context->head.state_version >= STATE_VERSION_4 && due_ms < UINT64_MAX);
    const struct timer timer = {.run_ms = due_ms + 1, .kind = (uint8_t)kind, .number = number};
    struct key key;
    timer_key(&key, &timer);
    return store_put_empty(context->transaction, &key);
}

enum conclave_code timer_clear(struct machine_context *context, uint64_t due_ms,
                               enum timer_kind kind, uint32_t number)
{
    ASSERT(due_ms < UINT64_MAX);
    const struct timer timer = {.run_ms = due_ms + 1, .kind = (uint8_t)kind, .number = number};
    struct key key;
    timer_key(&key, &timer);
    return store_remove_if_present(context->transaction, &key);
}

void timer_scan(struct scan *scan)
{
    struct key prefix;
    key_begin(&prefix, KEY_TIMER);
    scan_begin(scan, &prefix);
}

enum conclave_code timer_scan_next(struct kv_transaction *transaction, struct scan *scan,
                                   struct timer *timer)
{
    struct slice rest;
    TRY(scan_next(transaction, scan, &rest, NULL));
    if (rest.size != TIMER_KEY_BYTES) {
        return CONCLAVE_CORRUPT;
    }
    *timer = (struct timer){
        .run_ms = load_be64(rest.data), .kind = rest.data[8], .number = load_be32(rest.data + 9)};
    return CONCLAVE_OK;
}

enum conclave_code timer_next(struct kv_transaction *transaction, uint64_t *due_ms)
{
    struct scan scan;
    struct timer timer;
    timer_scan(&scan);
    TRY(timer_scan_next(transaction, &scan, &timer));
    *due_ms = timer.run_ms;
    return CONCLAVE_OK;
}

enum conclave_code timer_count_due(struct kv_transaction *transaction, uint64_t now_ms,
                                   uint32_t max, uint32_t *count)
{
    struct scan scan;
    struct timer timer;
    timer_scan(&scan);
    enum conclave_code code = CONCLAVE_OK;
    *count = 0;
    while (*count < max) {
        code = timer_scan_next(transaction, &scan, &timer);
        if (code != CONCLAVE_OK || timer.run_ms > now_ms) {
            break;
        }
        (*count)++;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code call_handler(struct machine_context *context, const struct timer *timer)
{
    switch (timer->kind) {
#define CALL_HANDLER(kind_, function_) \
    case (kind_):                      \
        return function_(context, timer->number);
        TIMER_HANDLERS(CALL_HANDLER)
#undef CALL_HANDLER
    default:
        return CONCLAVE_CORRUPT;
    }
}

/* Handles a timer that was set aside. Under a constitution no chair can do its work by hand, and
 * votes may wait for it. */
static enum conclave_code make_up_for(struct machine_context *context, const struct timer *timer)
{
    if (!has_constitution(context)) {
        return CONCLAVE_SET_ASIDE;
    }
    if (timer->kind == TIMER_STEP) {
        return track_timer_step_lost(context, timer->number);
    }
    uint64_t again_ms = context->head.time_ms + AGAIN_AFTER_MS;
    TRY(timer_set(context, again_ms, (enum timer_kind)timer->kind, timer->number));
    return timer_set(context, again_ms, TIMER_VOTES, 0);
}

void timer_add_load(struct machine_context *context, uint32_t load)
{
    context->timer_load += context->in_timer ? load : 0;
}

enum conclave_code timer_run_due(struct machine_context *context, uint32_t max, uint32_t *ran)
{
    struct scan scan;
    struct timer timer;
    *ran = 0;
    while (*ran < max && !context->timer_built_roll && context->timer_load < TIMER_LOAD_MAX) {
        timer_scan(&scan); /* again from the start, because a handler may set an earlier timer */
        enum conclave_code code = timer_scan_next(context->transaction, &scan, &timer);
        if (code == CONCLAVE_NOT_FOUND ||
            (code == CONCLAVE_OK && timer.run_ms > context->head.time_ms)) {
            break;
        }
        if (code == CONCLAVE_OK) {
            struct key key;
            timer_key(&key, &timer);
            code = MUTANT(timer_runs_twice) && *ran > 0 ? CONCLAVE_OK
                                                        : store_remove(context->transaction, &key);
        }
        if (code == CONCLAVE_OK) {
            code = part_begin(context, PART_TIMER, context->parts->timer_count++, slice_of("", 0));
            context->in_timer = true;
            if (code == CONCLAVE_OK) {
                code = call_handler(context, &timer);
            } else if (code == CONCLAVE_SET_ASIDE) {
                code = make_up_for(context, &timer);
            }
            code = part_end(context, code);
            context->in_timer = false;
        }
        if (store_failed(code)) {
            return code;
        }
        (*ran)++;
    }
    return CONCLAVE_OK;
}
